//! Ctrl-C during a write or its confirming reads. An error from a create taints the object.

use super::hostile::{PLAIN, TEA, cup, tea};
use crate::declaration::*;
use crate::mock::{Answer, Front, Mock, answer, assert_silent, text};
use tfsdk::Context;
use tokio_util::sync::CancellationToken;

static CUP: Resource =
    cup(&PLAIN
        .find(&get("/cups").among(&[("name", "name")]))
        .then(&[after_either(
            put("/cups/{id}/pin").body(Body::Only(&["pin"])),
        )]));
const ID: &str = r#"{"id": "7"}"#;

/// Terraform stops during the request `moment`. Writes return `written`.
async fn stopped_at(
    moment: &'static str,
    written: &'static str,
    read: fn() -> Answer,
) -> (Front, Mock) {
    let stop = CancellationToken::new();
    let context = Context::new(stop.clone());
    let mock = Mock::start(move |call| {
        if call.line == moment {
            stop.cancel();
        }
        match call.line.as_str() {
            "GET /cups" if stop.is_cancelled() => answer(200, format!("[{TEA}]")),
            "GET /cups" => answer(200, "[]"),
            "GET /cups/7" => read(),
            _ => answer(200, written),
        }
    })
    .await;
    (
        Front {
            context,
            ..Front::new(&CUP, &mock).await
        },
        mock,
    )
}

#[tokio::test]
async fn an_accepted_create_is_still_identified_and_read() {
    for (moment, written) in [("POST /cups", ID), ("POST /cups", ""), ("GET /cups/7", ID)] {
        let (front, _mock) = stopped_at(moment, written, || answer(200, TEA)).await;
        let created = front.create(&[("name", "Tea".into())]).await;
        assert_silent(&created.diagnostics);
        assert_eq!(created.state(), Some(&tea(&front)));
    }
}

#[tokio::test]
async fn a_read_that_takes_too_long_leaves_a_warning() {
    let slow = || answer(200, TEA).after(60_000);
    let (front, _mock) = stopped_at("GET /cups/7", ID, slow).await;
    let created = front.create(&[("name", "Tea".into())]).await;
    assert_eq!(created.state(), Some(&tea(&front)));

    let (front, _mock) = stopped_at("PATCH /cups/7", "", slow).await;
    let given = [("id", "7".into()), ("name", "Mate".into())];
    let updated = front
        .update(&tea(&front), &given[1..], front.object(&given))
        .await;
    assert_eq!(updated.state, front.object(&given));
    for diagnostics in [created.diagnostics, updated.diagnostics] {
        assert!(!diagnostics.has_errors() && text(&diagnostics).contains("accepted every request"));
    }
}

#[tokio::test]
async fn only_a_write_that_was_not_sent_taints() {
    const PIN: &str = "PUT /cups/7/pin";
    for (moment, is_complete) in [("POST /cups", false), (PIN, true)] {
        let (front, mock) = stopped_at(moment, TEA, || answer(200, TEA)).await;
        let created = front
            .create(&[("name", "Tea".into()), ("pin", "1".into())])
            .await;
        assert!(created.state().is_some());
        assert_eq!(created.diagnostics.has_errors(), !is_complete);
        assert_eq!(
            mock.lines().iter().any(|line| line.starts_with(PIN)),
            is_complete
        );
    }
}

#[tokio::test]
async fn an_operation_that_ends_at_once_still_gives_the_id() {
    static TRACKED: Resource = cup(&PLAIN.waits(&[operation_in_header("Operation-Location")
        .field("done")
        .done(&["true"])]));
    let stop = CancellationToken::new();
    let context = Context::new(stop.clone());
    let mock = Mock::start(move |call| {
        stop.cancel();
        match call.line.as_str() {
            "POST /cups" => answer(202, "").header("operation-location", "/job"),
            "GET /job" => answer(200, r#"{"done": true, "resource": "/cups/7"}"#),
            _ => answer(200, TEA),
        }
    })
    .await;
    let front = Front {
        context,
        ..Front::new(&TRACKED, &mock).await
    };
    let created = front.create(&[("name", "Tea".into())]).await;
    assert_silent(&created.diagnostics);
    assert_eq!(created.state(), Some(&tea(&front)));
}

//! Operations that are forgotten or cannot be read, and waits that end before the calls that follow them.

use super::hostile::{PLAIN, TEA, cup, tea};
use crate::declaration::*;
use crate::mock::{Answer, Front, Mock, answer, assert_silent, text};
use tfsdk::resource::{CreateResponse, ReadRequest, ReadResponse};
use tfsdk::{Context, Value};
use tokio_util::sync::CancellationToken;

const TRACKED: Binding = PLAIN.waits(&[operation_in_header("Operation-Location")
    .after(&[Step::Create, Step::Update, Step::Delete])
    .field("done")
    .done(&["true"])
    .error("error")
    .every(1)]);
static CUP: Resource = cup(&TRACKED.then(&[after_either(
    put("/cups/{id}/pin").body(Body::Only(&["pin"])),
)]));

fn begun(body: &str) -> Answer {
    answer(202, body).header("operation-location", "/job")
}

/// Terraform stops at the first look at the operation, which hangs; later ones are answered by `status`.
async fn stopped(declaration: &'static Resource, body: &'static str, status: u16) -> Front {
    let stop = CancellationToken::new();
    let context = Context::new(stop.clone());
    let mock = Mock::start(move |call| match (call.line.as_str(), call.before) {
        ("GET /job", 0) => {
            stop.cancel();
            answer(202, "").after(60_000)
        }
        ("GET /job", _) => answer(status, ""),
        ("GET /cups", _) => answer(200, format!("[{TEA}]")),
        ("GET /cups/7", _) => answer(200, TEA),
        _ => begun(body),
    })
    .await;
    Front {
        context,
        ..Front::new(declaration, &mock).await
    }
}

async fn next_run(front: &Front, made: &CreateResponse) -> ReadResponse {
    let mut response = ReadResponse {
        state: made.state().cloned(),
        private: made.private.clone(),
        ..ReadResponse::default()
    };
    let request = ReadRequest {
        context: &Context::default(),
        prior: made.state().unwrap(),
        identity: &Value::Null,
    };
    front.resource.read(request, &mut response).await;
    response
}

#[tokio::test]
async fn a_create_that_stops_before_its_last_call_is_no_success() {
    let front = stopped(&CUP, TEA, 202).await;
    let made = front
        .create(&[("name", "Tea".into()), ("pin", "1".into())])
        .await;
    assert!(made.diagnostics.has_errors());
    assert_eq!(made.state(), Some(&tea(&front)));
}

#[tokio::test]
async fn an_update_that_stops_stores_nothing_that_was_not_sent() {
    let front = stopped(&CUP, "", 202).await;
    let given = [
        ("id", "7".into()),
        ("name", "Mate".into()),
        ("pin", "1".into()),
    ];
    let changed = front
        .update(&tea(&front), &given[1..], front.object(&given))
        .await;
    assert_eq!(changed.state, front.object(&given[..2]));
    assert!(changed.diagnostics.has_errors());
}

#[tokio::test]
async fn an_operation_that_is_refused_later_does_not_block_every_plan() {
    let front = stopped(&CUP, TEA, 403).await;
    let made = front.create(&[("name", "Tea".into())]).await;
    let read = next_run(&front, &made).await;
    assert!(!read.diagnostics.has_errors() && text(&read.diagnostics).contains("403"));
    assert_eq!(read.state, Some(tea(&front)));
}

#[tokio::test]
async fn the_object_of_a_forgotten_operation_is_looked_for_or_told_of() {
    static FOUND: Resource = cup(&TRACKED.find(&get("/cups").among(&[("name", "name")])));
    let front = stopped(&FOUND, "", 404).await;
    let made = front.create(&[("name", "Tea".into())]).await;
    assert_eq!(next_run(&front, &made).await.state, Some(tea(&front)));

    let front = stopped(&CUP, "", 404).await;
    let made = front.create(&[("name", "Tea".into())]).await;
    assert!(text(&next_run(&front, &made).await.diagnostics).contains("look it up"));
}

#[tokio::test]
async fn a_deletion_is_not_done_because_its_operation_tells_nothing() {
    static UNDECLARED: Resource = cup(&PLAIN);
    for (declaration, status, body) in [(&CUP, 404, ""), (&UNDECLARED, 200, "<html>Sign in</html>")]
    {
        for is_there in [true, false] {
            let mock = Mock::start(move |call| match call.line.as_str() {
                "GET /job" => answer(status, body),
                "GET /cups/7" => answer(if is_there { 200 } else { 404 }, TEA),
                _ => begun(""),
            })
            .await;
            let front = Front::new(declaration, &mock).await;
            assert_eq!(
                front.delete(&tea(&front)).await.has_errors(),
                is_there,
                "{status}"
            );
        }
    }
}

#[tokio::test]
async fn false_may_be_left_out_and_is_no_error() {
    let mock = Mock::start(|call| match (call.line.as_str(), call.before) {
        ("GET /job", 0) => answer(200, r#"{"name": "job"}"#),
        ("GET /job", _) => answer(200, r#"{"done": true, "error": false}"#),
        _ => begun(""),
    })
    .await;
    let front = Front::new(&CUP, &mock).await;
    assert_silent(&front.delete(&tea(&front)).await);
    assert_eq!(mock.lines().len(), 3);
}

#[tokio::test]
async fn a_wait_does_not_sleep_through_its_time() {
    let mock = Mock::start(|call| match call.line.as_str() {
        "GET /job" => answer(200, r#"{"done": true}"#),
        _ => begun("").header("retry-after", "86400"),
    })
    .await;
    let front = Front::new(&CUP, &mock).await;
    assert_silent(&front.delete(&tea(&front)).await);
}

#[tokio::test]
async fn a_successor_is_stored_whatever_fails_after_it() {
    for status in [200, 202] {
        let mock = Mock::start(move |call| match call.line.as_str() {
            "PATCH /cups/7" if status == 202 => begun(r#"{"id": "8"}"#),
            "PATCH /cups/7" => answer(200, r#"{"id": "8"}"#),
            _ => answer(403, ""),
        })
        .await;
        let front = Front::new(&CUP, &mock).await;
        let given = [("name", "Mate".into()), ("pin", "1".into())];
        let changed = front
            .update(&tea(&front), &given, front.plan(&front.object(&given)))
            .await;
        assert!(changed.diagnostics.has_errors());
        // Beside an operation, the id may be that of the operation.
        let id = if status == 202 { "7" } else { "8" };
        assert_eq!(changed.state.attribute("id"), Some(&id.into()));
    }
}

//! Servers that lie or mislead: no object is lost, and none is left over without a word.

use crate::declaration::*;
use crate::mock::{Front, Mock, answer, assert_silent, text};
use std::time::Duration;
use tfsdk::Value;

static CUP: &[Attribute] = &[
    string("id").computed(),
    string("name").required(),
    string("pin").optional().not_returned(),
];
pub(crate) const PLAIN: Binding = Binding::new()
    .create(post("/cups").body(Body::Only(&["name"])))
    .read(get("/cups/{id}"))
    .update(patch("/cups/{id}").body(Body::Only(&["name"])))
    .delete(delete("/cups/{id}"))
    .import_id("{id}");
pub(crate) const TEA: &str = r#"{"id": "7", "name": "Tea"}"#;

pub(crate) const fn cup(binding: &'static Binding) -> Resource {
    Resource::new("kiosk_cup", CUP, binding)
}

pub(super) fn tea(front: &Front) -> Value {
    front.object(&[("id", "7".into()), ("name", "Tea".into())])
}

static BY_ID: Resource = cup(&PLAIN);
static LISTED: Resource = cup(&PLAIN.read(
    get("/cups")
        .unwraps("/items")
        .among(&[("id", "id")])
        .pages(&page_number("page", 1).total("/total")),
));

#[tokio::test]
async fn adopting_does_not_wait_for_its_own_lock() {
    static BOTH: Resource = cup(&PLAIN
        .lock("adopted")
        .on_conflict(OnConflict::Adopt)
        .find(&get("/cups").among(&[("name", "name")])));
    let mock = Mock::start(|call| match call.line.as_str() {
        "GET /cups" => answer(200, format!("[{TEA}]")),
        _ => answer(200, TEA),
    })
    .await;
    let front = Front::new(&BOTH, &mock).await;
    let given = [("name", "Tea".into())];
    let made = tokio::time::timeout(Duration::from_secs(60), front.create(&given));
    assert_eq!(made.await.unwrap().state(), Some(&tea(&front)));
}

#[tokio::test]
async fn an_error_that_comes_as_a_success_is_neither_an_object_nor_an_empty_list() {
    for declaration in [&BY_ID, &LISTED] {
        for body in [
            r#"{"error": "closed today"}"#,
            r#"{"success": false, "items": null, "message": "closed today"}"#,
        ] {
            let mock = Mock::start(move |_| answer(200, body)).await;
            let front = Front::new(declaration, &mock).await;
            let read = front.read(&tea(&front)).await;
            assert_eq!(read.state, Some(tea(&front)), "{body}");
            assert!(text(&read.diagnostics).contains("closed today"));
        }
    }
}

#[tokio::test]
async fn a_list_that_ends_before_its_total_loses_no_object() {
    const FIRST: &str = r#"{"items": [{"id": "1"}], "total": 2}"#;
    for (status, second) in [(200, FIRST), (404, "")] {
        let mock = Mock::start(move |call| match call.line.as_str() {
            "GET /cups?page=1" => answer(200, FIRST),
            _ => answer(status, second),
        })
        .await;
        let front = Front::new(&LISTED, &mock).await;
        let read = front.read(&tea(&front)).await;
        assert!(read.diagnostics.has_errors(), "{status}");
        assert_eq!(read.state, Some(tea(&front)));
    }
}

#[tokio::test]
async fn an_object_that_slips_to_a_page_already_read_is_not_gone() {
    let mock = Mock::start(|call| match (call.line.as_str(), call.before) {
        ("GET /cups?page=1", 0) => answer(200, r#"{"items": [{"id": "1"}], "total": 2}"#),
        ("GET /cups?page=1", _) => answer(200, format!(r#"{{"items": [{TEA}], "total": 1}}"#)),
        _ => answer(200, r#"{"items": [], "total": 1}"#),
    })
    .await;
    let front = Front::new(&LISTED, &mock).await;
    let read = front.read(&tea(&front)).await;
    assert_silent(&read.diagnostics);
    assert_eq!(read.state, Some(tea(&front)));
}

#[tokio::test]
async fn a_search_by_post_is_repeated_like_any_read() {
    static SEARCHED: Resource = cup(&PLAIN.read(post("/search").among(&[("id", "id")])));
    let mock = Mock::start(|call| match call.before {
        0 => answer(502, ""),
        _ => answer(200, format!("[{TEA}]")),
    })
    .await;
    let front = Front::new(&SEARCHED, &mock).await;
    assert_silent(&front.read(&tea(&front)).await.diagnostics);
}

#[tokio::test]
async fn a_location_is_an_id_only_where_it_names_an_item() {
    for (status, location, said) in [
        (303, "/cups/7", ""),
        (303, "/login", "may still have applied the request"),
        (302, "/cups/7", "may still have applied the request"),
        (201, "/cups/", "probably exists"),
        (201, "https://elsewhere.invalid/login", "probably exists"),
    ] {
        let mock = Mock::start(move |call| match call.line.as_str() {
            "POST /cups" => answer(status, "").header("location", location),
            "GET /cups/7" => answer(200, TEA),
            _ => answer(404, ""),
        })
        .await;
        let front = Front::new(&BY_ID, &mock).await;
        let made = front.create(&[("name", "Tea".into())]).await;
        let text = text(&made.diagnostics);
        assert!(
            text.contains(said) && text.is_empty() == said.is_empty(),
            "{location}: {text}"
        );
        assert_eq!(made.state().cloned(), said.is_empty().then(|| tea(&front)));
    }
}

#[tokio::test]
async fn a_refused_repetition_does_not_hide_the_attempt_before_it() {
    static KEYED: Resource = cup(&PLAIN.create(post("/cups").idempotency_key("Idempotency-Key")));
    for status in [400, 409, 429] {
        let mock =
            Mock::start(move |call| answer(if call.before == 0 { 504 } else { status }, "")).await;
        let front = Front::new(&KEYED, &mock).await;
        let text = text(&front.create(&[("name", "Tea".into())]).await.diagnostics);
        assert!(
            text.contains("may have applied an earlier attempt"),
            "{text}"
        );
    }
}

#[tokio::test]
async fn a_pause_of_any_size_is_not_taken_for_none() {
    for pause in ["99999999999999999999999999", "3600.5"] {
        let mock = Mock::start(move |_| answer(429, "").header("retry-after", pause)).await;
        let front = Front::new(&BY_ID, &mock).await;
        assert!(text(&front.read(&tea(&front)).await.diagnostics).contains("asks to wait"));
        assert_eq!(mock.lines().len(), 1);
    }
}

#[tokio::test]
async fn a_small_answer_cannot_fill_the_memory() {
    let mock = Mock::start(|_| {
        answer(
            200,
            format!(r#"{{"items": [{}0]}}"#, "1e16000,".repeat(5000)),
        )
    })
    .await;
    let front = Front::new(&LISTED, &mock).await;
    assert!(text(&front.read(&tea(&front)).await.diagnostics).contains("too many values"));
}

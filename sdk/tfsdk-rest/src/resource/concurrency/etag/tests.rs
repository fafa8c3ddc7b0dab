//! Recovery from rejected writes.

use crate::declaration::{
    Attribute, Binding, Body, IfMatch, Resource, delete, get, integer, patch, string,
};
use crate::mock::{Answer, Front, Mock, answer, assert_silent, text};

static CUP: &[Attribute] = &[
    string("id").computed(),
    string("name").required(),
    string("note").optional(),
    integer("revision").computed(),
];
const READ: Binding = Binding::new().read(get("/cups/{id}"));
static TAGGED: Resource = cup(&READ
    .update(patch("/cups/{id}").if_match(IfMatch::Known))
    .delete(delete("/cups/{id}").if_match(IfMatch::Known)));

const fn cup(binding: &'static Binding) -> Resource {
    Resource::new("kiosk_cup", CUP, binding)
}

fn stored(name: &str, note: Option<&str>, revision: usize) -> Answer {
    let body = serde_json::json!({"id": "7", "name": name, "note": note, "revision": revision});
    answer(200, body.to_string()).header("etag", format!("\"{revision}\""))
}

/// Refreshes the cup, removes its note, and returns the diagnostics.
async fn remove_note(resource: &'static Resource, mock: &Mock) -> String {
    let front = Front::new(resource, mock).await;
    let prior = front
        .read(&front.object(&[("id", "7".into())]))
        .await
        .state
        .unwrap();
    let given = [("id", "7".into()), ("name", "Tea".into())];
    let plan = front.plan(&front.object(&given));
    text(&front.update(&prior, &given[1..], plan).await.diagnostics)
}

/// The `If-Match` of each write.
fn conditions(mock: &Mock) -> Vec<String> {
    let writes = mock
        .calls()
        .into_iter()
        .filter(|call| !call.line.starts_with("GET"));
    writes
        .map(|call| {
            call.headers
                .get("if-match")
                .map_or("", |tag| str::from_utf8(tag.as_bytes()).unwrap())
                .to_owned()
        })
        .collect()
}

#[tokio::test]
async fn a_tag_that_is_not_ascii_is_sent_back() {
    let mock = Mock::start(|call| {
        let note = call.line.starts_with("GET").then_some("hot");
        stored("Tea", note, 0).header("etag", "\"thé\"")
    })
    .await;
    remove_note(&TAGGED, &mock).await;
    assert_eq!(conditions(&mock), ["\"thé\""]);
}

#[tokio::test]
async fn a_stale_write_is_retried_only_if_no_managed_attribute_changed() {
    for (name, sent) in [("Tea", &["\"0\"", "\"1\""][..]), ("Coffee", &["\"0\""])] {
        let mock = Mock::start(move |call| match (&call.line[..3], call.before) {
            ("GET", 0) => stored("Tea", Some("hot"), 0),
            ("GET", _) => stored(name, Some("hot"), 1),
            (_, 0) => answer(412, ""),
            _ => stored("Tea", None, 2),
        })
        .await;
        let errors = remove_note(&TAGGED, &mock).await;
        assert_eq!(conditions(&mock), sent);
        match name {
            "Tea" => assert_eq!(errors, ""),
            _ => assert!(errors.ends_with("outside Terraform: `name`."), "{errors}"),
        }
    }
}

#[tokio::test]
async fn retries_end_although_the_version_keeps_moving() {
    let mock = Mock::start(|call| match &call.line[..3] {
        "GET" => stored("Tea", Some("hot"), call.before),
        _ => answer(412, ""),
    })
    .await;
    assert!(remove_note(&TAGGED, &mock).await.contains("412"));
    assert_eq!(conditions(&mock).len(), 6);
}

#[tokio::test]
async fn a_parent_is_deleted_after_its_child_moved_its_etag() {
    let mock = Mock::start(|call| match &call.line[..3] {
        "GET" => stored("Tea", None, call.before),
        _ if call.headers["if-match"] == "\"1\"" => answer(204, ""),
        _ => answer(412, ""),
    })
    .await;
    let front = Front::new(&TAGGED, &mock).await;
    let read = front.read(&front.object(&[("id", "7".into())])).await;
    assert_silent(&front.delete(&read.state.unwrap()).await);
    assert_eq!(conditions(&mock), ["\"0\"", "\"1\""]);
}

#[tokio::test]
async fn a_version_in_the_body_is_renewed_too() {
    static VERSIONED: Resource =
        cup(&READ.update(patch("/cups/{id}").if_match(IfMatch::Field("revision"))));
    let mock = Mock::start(|call| match &call.line[..3] {
        "GET" => stored("Tea", Some("hot"), call.before.min(1)),
        _ if call.body.contains(r#""revision":1"#) => stored("Tea", None, 2),
        _ => answer(409, ""),
    })
    .await;
    assert_eq!(remove_note(&VERSIONED, &mock).await, "");
    assert_eq!(conditions(&mock).len(), 2);
}

#[tokio::test]
async fn a_weak_etag_is_checked_by_a_read_and_sent_only_on_demand() {
    for (name, is_demanded, sent) in [
        ("Tea", false, &[""][..]),
        ("Tea", true, &["", "W/\"1\""]),
        ("Coffee", false, &[]),
    ] {
        let mock = Mock::start(move |call| match (&call.line[..3], call.before) {
            ("GET", 0) => stored("Tea", Some("hot"), 0).header("etag", "W/\"0\""),
            ("GET", _) => stored(name, Some("hot"), 1).header("etag", "W/\"1\""),
            (_, 0) if is_demanded => answer(428, ""),
            _ => stored("Tea", None, 2),
        })
        .await;
        let errors = remove_note(&TAGGED, &mock).await;
        assert_eq!(errors.is_empty(), name == "Tea", "{errors}");
        assert_eq!(conditions(&mock), sent);
    }
}

#[tokio::test]
async fn a_rejected_retry_of_a_json_patch_succeeds_if_the_first_attempt_was_applied() {
    static PATCHED: Resource = cup(&READ.update(patch("/cups/{id}").body(Body::JsonPatch)));
    for note in [None, Some("hot")] {
        let mock = Mock::start(move |call| match (&call.line[..3], call.before) {
            ("GET", 0) => stored("Tea", Some("hot"), 0),
            ("GET", _) => stored("Tea", note, 1),
            (_, 0) => answer(504, ""),
            _ => answer(422, "cannot remove /note"),
        })
        .await;
        let errors = remove_note(&PATCHED, &mock).await;
        assert_eq!(errors.is_empty(), note.is_none(), "{errors}");
    }
}

#[tokio::test]
async fn a_tag_that_no_refresh_has_stored_still_guards_the_write() {
    for (name, sent) in [("Tea", &["\"1\""][..]), ("Coffee", &[])] {
        let mock = Mock::start(move |call| match (&call.line[..3], call.before) {
            ("GET", 0) => stored("Tea", None, 0),
            ("GET", _) => stored(name, None, 1),
            _ => answer(204, ""),
        })
        .await;
        let front = Front::new(&TAGGED, &mock).await;
        let prior = front.object(&[
            ("id", "7".into()),
            ("name", "Tea".into()),
            ("revision", 0.into()),
        ]);
        assert!(front.read(&prior).await.private.is_empty());
        assert_eq!(front.delete(&prior).await.has_errors(), sent.is_empty());
        assert_eq!(conditions(&mock), sent);
    }
}

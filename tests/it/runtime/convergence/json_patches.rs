//! A JSON Patch adds the missing parents of a value, and empties none that exists.

use super::api::{Response, Store, api, document};
use super::mismatches::text;
use super::writes::{mapping, written};
use serde_json::{Value as Json, json};

/// Applies each `add` as RFC 6902 says. Responses lack `login`.
fn patching(store: &mut Store, line: &str, body: &Json) -> Response {
    let mut widget = store.widgets.get("w1").cloned().unwrap_or_default();
    for command in body.as_array().into_iter().flatten() {
        let (parent, last) = command["path"].as_str().unwrap().rsplit_once('/').unwrap();
        let value = command["value"].clone();
        match widget.pointer_mut(parent) {
            Some(Json::Object(members)) => drop(members.insert(last.to_owned(), value)),
            Some(Json::Array(all)) => all.insert(last.parse().unwrap(), value),
            _ => return (422, json!({"message": "the patch does not apply"})),
        }
    }
    let body = if body.is_array() { &widget } else { body };
    let (status, mut shown) = store.respond(line, body);
    shown.as_object_mut().map(|all| all.remove("login"));
    (status, shown)
}

#[tokio::test]
async fn a_missing_parent_is_added_first() {
    let mut document = document("patch", json!({}));
    let members = json!({"op": text(), "path": text(), "value": {}});
    let commands = json!({"type": "array", "items": {"type": "object", "properties": members}});
    document["paths"]["/widgets/{id}"]["patch"]["requestBody"]["content"] =
        json!({"application/json-patch+json": {"schema": commands}});
    let shown = |place| format!("{{undocumented: true, from: {place}, to: {place}}}");
    let unread = "{undocumented: true, read: never, to: login.pin}".to_owned();
    for (entry, top, before, after, requests) in [
        (
            shown("timing.delay"),
            "timing",
            Json::Null,
            json!({"delay": "5s"}),
            1,
        ),
        (
            shown("timing.delay"),
            "timing",
            json!({"theirs": 1}),
            json!({"theirs": 1, "delay": "5s"}),
            1,
        ),
        (
            shown("timing.open.delay"),
            "timing",
            Json::Null,
            json!({"open": {"delay": "5s"}}),
            1,
        ),
        (
            shown("timing.open.delay"),
            "timing",
            json!({"theirs": 1}),
            json!({"theirs": 1, "open": {"delay": "5s"}}),
            1,
        ),
        (shown("delays.0"), "delays", Json::Null, json!(["5s"]), 1),
        (unread.clone(), "login", Json::Null, json!({"pin": "5s"}), 2),
        (
            unread,
            "login",
            json!({"theirs": 1}),
            json!({"theirs": 1, "pin": "5s"}),
            1,
        ),
    ] {
        let mapping = mapping(&format!("{{attributes: {{delay: {entry}}}}}"));
        let mut api = api(&document, &mapping, patching).await;
        api.converges(&json!({"name": "a"})).await;
        api.set(top, before);
        api.lines();
        api.converges(&json!({"name": "a", "delay": "5s"})).await;
        assert_eq!(api.first()[top], after, "{entry}");
        assert_eq!(written(&api).len(), requests, "{entry}");
    }
}

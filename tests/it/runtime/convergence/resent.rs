//! A value that an update sends twice, and the later write of an element of the same object.

use super::api::{Response, Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};

const RULE: &str = "acme_rule.r";
const MAPPING: &str = "resources: {widget: {update: 'PATCH /widgets/{id}', attributes: {rules: {ignore: true}}}, \
    rule: {element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}}}";

/// Ignores a `PATCH` without `name`, so that the provider repeats it with all arguments.
fn needing_the_name(store: &mut Store, line: &str, body: &Json) -> Response {
    if line.starts_with("PATCH") && body["name"].is_null() {
        return store.respond(line, &json!({}));
    }
    store.respond(line, body)
}

#[tokio::test]
async fn the_write_of_an_element_repeats_only_what_its_parent_has_changed() {
    let rule = json!({"type": "object", "required": ["name"], "properties": {"name": text()}});
    let properties = json!({
        "labels": {"type": "object", "additionalProperties": text()},
        "rules": {"type": "array", "items": rule},
    });
    let mut document = document("patch", properties);
    let item = &mut document["paths"]["/widgets/{id}"];
    item["put"] = item["patch"].clone();
    item["patch"]["requestBody"]["content"]["application/json"]["schema"]["required"] = json!([]);
    let mut api = api(&document, MAPPING, needing_the_name).await;
    let widget = |tier| json!({"name": "a", "labels": {"tier": tier, "owner": "us"}});
    api.converges(&widget("old")).await;

    let rule = json!({"widget_id": "w1", "name": "r"});
    let plan = api.core.plan(RULE, rule.clone()).await.unwrap();
    api.apply(&widget("new")).await;
    let lines = api.lines();
    let updates = lines.iter().filter(|line| line.starts_with("PATCH"));
    assert_eq!(updates.count(), 2, "{lines:?}");

    // The element's read lacks the new `tier`, and has two changes of someone else.
    api.set("labels", json!({"tier": "old", "owner": "them"}));
    api.set("name", json!("theirs"));
    api.core.apply_plan(&plan, rule).await.unwrap();
    let expected = json!({
        "id": "w1", "name": "theirs", "labels": {"tier": "new", "owner": "them"}, "rules": [{"name": "r"}],
    });
    assert_eq!(api.first(), expected);
}

//! A literal name is used only if it is proven free.

use crate::live::shop::{Response, Shop};
use serde_json::{Value as Json, json};

/// Policies are created by a `PUT` at their name, or else by a `POST` that has it.
fn document(is_put: bool, has_read: bool) -> String {
    let body = |schema: Json| json!({"description": "", "content": {"application/json": {"schema": schema}}});
    let text = json!({"type": "string"});
    let policy = json!({"type": "object", "required": ["name"], "properties": {"name": text, "description": text}});
    let read = json!({"responses": {"200": body(policy.clone())}});
    let mut write = read.clone();
    write["requestBody"] = body(policy.clone());
    let mut all =
        json!({"get": {"responses": {"200": body(json!({"type": "array", "items": policy}))}}});
    let mut one = json!({
        "parameters": [{"name": "name", "in": "path", "required": true, "schema": text}],
        "put": write,
        "delete": {"responses": {"204": {"description": ""}}},
    });
    if has_read {
        one["get"] = read;
    }
    if !is_put {
        all["post"] = write;
    }
    let paths = json!({"/policies": all, "/policies/{name}": one});
    json!({"openapi": "3.0.3", "info": {"title": "Shop", "version": "1"}, "paths": paths})
        .to_string()
}

/// Whether a run writes anything if the read of `default` and the list respond so.
fn writes(document: &str, mapping: &str, read: &Response, list: &Response) -> bool {
    let (read, list) = (read.clone(), list.clone());
    let shop = Shop::start(move |call| match (call.method, call.path) {
        ("GET", "/policies") => list.clone(),
        ("GET", _) => read.clone(),
        _ => (401, json!({"message": "this ends the run"})),
    });
    shop.project.write("openapi.yaml", document);
    shop.project.write("mapping.yaml", mapping);
    let overrides = "resources: {shop_policy: {create: {name: default}}}";
    shop.project.write("overrides.yaml", overrides);
    let report = shop
        .project
        .json("policy --fix --overrides overrides.yaml", 1);
    assert_ne!(report["requests"], 0, "{report}");
    !shop.writes().is_empty()
}

const PLAIN: &str = "resources: {policy: {at: /policies}}";

#[test]
fn only_a_read_that_means_absence_frees_a_name() {
    let (error, no_list) = (json!({"error": "unknown parameter"}), (405, Json::Null));
    for document in [document(true, true), document(false, true)] {
        for (read, is_free) in [
            ((404, Json::Null), true),
            ((400, error.clone()), false),
            ((403, error.clone()), false),
            ((422, error.clone()), false),
            ((500, error.clone()), false),
            ((200, json!({})), false),
        ] {
            assert_eq!(
                writes(&document, PLAIN, &read, &no_list),
                is_free,
                "{read:?}"
            );
        }
        let gone =
            "resources: {policy: {at: /policies, gone: [{status: 400, body: no such policy}]}}";
        let missing = (400, json!({"error": "no such policy"}));
        assert!(writes(&document, gone, &missing, &no_list));
        assert!(!writes(&document, gone, &(400, error.clone()), &no_list));
    }
}

#[test]
fn only_a_complete_list_with_all_names_frees_a_name() {
    let (other, unreadable) = (json!([{"name": "other"}]), (400, Json::Null));
    for document in [document(true, true), document(true, false)] {
        for (list, is_free) in [
            (json!([]), true),
            (other.clone(), true),
            (json!([{"name": "Default"}]), false),
            (json!([{"id": 7}]), false),
            (json!({"default": {"description": "theirs"}}), false),
            (json!({"message": "try again"}), false),
            (json!({"items": [], "total": 3}), false),
            (json!({"items": other, "truncated": true}), false),
        ] {
            let found = writes(&document, PLAIN, &unreadable, &(200, list.clone()));
            assert_eq!(found, is_free, "{list}");
        }
    }
    let listed = (200, json!([{"name": "default"}]));
    assert!(!writes(
        &document(true, true),
        PLAIN,
        &(404, Json::Null),
        &listed
    ));
    assert!(!writes(
        &document(true, true),
        PLAIN,
        &(403, Json::Null),
        &(200, other)
    ));
}

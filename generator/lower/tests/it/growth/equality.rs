//! A lock keeps a lenient comparison, because a stricter one would show differences in plans.

use super::model;
use crate::model::Equality;
use serde_json::{Value, json};

fn document(grant: Value) -> String {
    let grants = json!({"type": "array", "items": {"type": "object", "properties": grant}});
    let id = json!({"type": "string", "readOnly": true});
    let role = json!({"type": "object", "properties": {"id": id, "grants": grants}});
    let body = json!({"description": "OK", "content": {"application/json": {"schema": role}}});
    let write = json!({"requestBody": body, "responses": {"200": body}});
    let item = json!({
        "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
        "get": {"responses": {"200": body}},
        "put": write,
        "delete": {"responses": {"204": {"description": "Deleted"}}},
    });
    let paths = json!({"/roles": {"post": write}, "/roles/{id}": item});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
        .to_string()
}

#[test]
fn a_list_stays_unordered_when_its_elements_change() {
    let text = json!({"type": "string"});
    let unordered = "version: 7\nresources: {role: {attributes: {grants: {order: ignore}}}}";
    let mut lock = model(&document(json!({"action": text})), unordered, None).unwrap();
    // As if an earlier release had inferred it.
    let role = lock.resources.get_mut("acme_role").unwrap();
    role.attributes.get_mut("grants").unwrap().reasons.clear();

    let grown = document(json!({"action": text, "target": text}));
    let new = model(&grown, "", Some(&lock)).unwrap();
    let grants = &new.resources["acme_role"].attributes["grants"];
    assert_eq!(grants.equality, Equality::Unordered);
}

//! Objects whose id is in the query or the body.

use crate::live::shop::{Call, Response, Shop};
use serde_json::{Value as Json, json};

/// An API with one `POST` for each verb, which takes the id as `key` describes.
fn document(key: &Json, update: &Json) -> String {
    let body = |schema: &Json| json!({"content": {"application/json": {"schema": schema}}});
    let input = json!({"name": {"type": "string"}, "description": {"type": "string"}});
    let mut shelf = json!({"type": "object", "required": ["name"], "properties": input});
    let create = json!({"requestBody": body(&shelf)});
    let mut change = shelf.clone();
    shelf["properties"]["id"] = json!({"type": "integer"});
    if key.get("requestBody").is_some() {
        change = shelf.clone();
        change["required"] = json!(["id", "name"]);
    }
    let mut update = update.clone();
    update["requestBody"] = body(&change);
    let operations = [
        ("Create", create),
        ("Get", key.clone()),
        ("Update", update),
        ("Delete", key.clone()),
    ];
    let paths = operations.map(|(verb, mut operation)| {
        operation["operationId"] = format!("{verb}Shelf").into();
        operation["responses"] = json!({"200": body(&shelf)});
        operation["responses"]["200"]["description"] = "One.".into();
        (format!("/{verb}Shelf"), json!({"post": operation}))
    });
    let paths: Json = paths.into_iter().collect();
    json!({"openapi": "3.0.3", "info": {"title": "Shop", "version": "1"}, "paths": paths})
        .to_string()
}

/// Translates such a request to the shop's own paths.
fn respond(call: &mut Call) -> Response {
    let in_query = call
        .query
        .strip_prefix("id=")
        .and_then(|id| id.parse().ok());
    let (method, path) = match (call.path, in_query.or(call.body["id"].as_u64())) {
        ("/CreateShelf", _) => ("POST", "/shelves".to_owned()),
        (_, None) => return (400, json!({"message": "id must be a number"})),
        ("/GetShelf", Some(id)) => ("GET", format!("/shelves/{id}")),
        ("/UpdateShelf", Some(id)) => ("PATCH", format!("/shelves/{id}")),
        (_, Some(id)) => ("DELETE", format!("/shelves/{id}")),
    };
    (call.method, call.path) = (method, path.leak());
    call.usual()
}

fn documents() -> [String; 2] {
    let id = json!({"type": "integer"});
    let in_query =
        json!({"parameters": [{"name": "id", "in": "query", "required": true, "schema": id}]});
    let schema = json!({"type": "object", "required": ["id"], "properties": {"id": id}});
    let in_body = json!({"requestBody": {"content": {"application/json": {"schema": schema}}}});
    [
        document(&in_query, &in_query),
        document(&in_body, &json!({})),
    ]
}

#[test]
fn an_id_outside_the_path_addresses_the_object() {
    for document in documents() {
        let shop = Shop::start(respond);
        shop.project.write("openapi.yaml", &document);
        assert_eq!(shop.project.json("", 0)["passed"], 1);
        shop.assert_untouched();
    }
}

#[test]
fn a_foreign_id_outside_the_path_gets_no_write_and_the_real_object_is_deleted() {
    for document in documents() {
        let shop = Shop::start(|call| match respond(call) {
            (201, object) => (201, json!({"id": 1, "number": object["id"]})),
            other => other,
        });
        shop.project.write("openapi.yaml", &document);
        assert_eq!(shop.project.json("", 1)["leftovers"], json!([]));
        shop.assert_untouched();
    }
}

//! No path parameter gets the key of one object where it stands for another.

use super::model;
use crate::model::{Operation, Origin, Presence, Provider, Resource};
use serde_json::{Value, json};

/// Crates at `/crates/{crateId}`, with the further `calls` and string `properties`.
fn document(calls: &[&str], properties: &[&str]) -> String {
    let string = json!({"type": "string"});
    let mut all = json!({"id": {"type": "string", "readOnly": true}, "name": string});
    all["tags"] = json!({"type": "array", "items": string, "readOnly": true});
    properties
        .iter()
        .for_each(|name| all[name] = string.clone());
    let object = json!({"type": "object", "properties": all});
    let content = |schema: &Value| json!({"description": "It", "content": {"application/json": {"schema": schema}}});
    let own = [
        "POST /crates",
        "GET /crates/{crateId}",
        "PUT /crates/{crateId}",
        "DELETE /crates/{crateId}",
    ];
    let mut paths = json!({});
    for (method, path) in own
        .iter()
        .chain(calls)
        .filter_map(|call| call.split_once(' '))
    {
        let mut operation = json!({"responses": {"200": content(&object)}});
        match method {
            "GET" if path.ends_with("/crates") => {
                operation["responses"]["200"] = content(&json!({"type": "array", "items": object}));
            }
            "GET" if path.ends_with("/rating") => {
                operation["responses"]["200"] =
                    content(&json!({"type": "object", "properties": {"stars": string}}));
            }
            "POST" | "PUT" if !path.ends_with("/notify") => {
                operation["requestBody"] = content(&object)
            }
            _ => {}
        }
        let names = path
            .split('{')
            .filter_map(|rest| Some(rest.split_once('}')?.0));
        let declare =
            |name| json!({"name": name, "in": "path", "required": true, "schema": string});
        operation["parameters"] = names.map(declare).collect();
        paths[path][method.to_lowercase()] = operation;
    }
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
        .to_string()
}

fn mapping(entry: &str) -> String {
    format!("generate: {{resources: listed}}\nresources:\n  crate: {{at: /crates, {entry}}}")
}

fn the_crate(provider: &Provider) -> &Resource {
    &provider.resources["acme_crate"]
}

/// The attributes in the path of the request for `call`.
fn filled(provider: &Provider, call: &str) -> String {
    let resource = the_crate(provider);
    let mut all = (resource.operations.steps().into_iter().flatten())
        .chain(&resource.find)
        .chain(resource.operations.then.iter().map(|then| &then.call));
    let found: &Operation = all.find(|one| one.call() == call).expect(call);
    Vec::from_iter(found.path_parameters.values().cloned()).join(" ")
}

/// Each kind of request at a maker, with the entry that names it as `CALL`.
const AT_MAKER: [(&str, &str); 6] = [
    (
        "POST /makers/{makerId}/notify",
        "then: [{when: create, call: CALL}]",
    ),
    (
        "DELETE /makers/{makerId}/cache",
        "then: [{when: before_delete, call: CALL}]",
    ),
    (
        "GET /makers/{makerId}/rating",
        "read: ['GET /crates/{crateId}', CALL]",
    ),
    (
        "GET /makers/{makerId}/crates",
        "find: {list: CALL, where: {name: name}}",
    ),
    ("PUT /makers/{makerId}/crates", "update: CALL"),
    ("DELETE /makers/{makerId}", "delete: CALL"),
];

fn naming(entry: &str, call: &str) -> String {
    mapping(&entry.replace("CALL", &format!("'{call}'")))
}

#[test]
fn the_key_of_another_object_comes_from_its_attribute_or_stops_the_run() {
    for (call, entry) in AT_MAKER {
        let mapping = naming(entry, call);
        let error = model(&document(&[call], &[]), &mapping, None).expect_err(call);
        assert!(error.contains("/makers/{makerId}"), "{error}");
        let provider = model(&document(&[call], &["maker_id"]), &mapping, None).expect(call);
        assert_eq!(filled(&provider, call), "maker_id");
        assert_eq!(the_crate(&provider).origin("maker_id"), Origin::Argument);
    }
}

#[test]
fn the_mapping_may_send_the_key_anywhere() {
    for (call, entry) in AT_MAKER {
        let mapping = naming(entry, &call.replace("makerId", "id"));
        let provider = model(&document(&[call], &[]), &mapping, None).expect(call);
        assert_eq!(filled(&provider, call), "id");
    }
}

#[test]
fn a_lock_that_sends_the_key_to_another_object_is_overruled_or_stops() {
    let (call, entry) = AT_MAKER[0];
    for properties in [&[][..], &["maker_id"]] {
        let document = document(&[call], properties);
        let lock =
            model(&document, &naming(entry, "POST /makers/{id}/notify"), None).expect("a lock");
        match model(&document, &naming(entry, call), Some(&lock)) {
            Ok(provider) => assert_eq!(filled(&provider, call), "maker_id"),
            Err(error) => assert!(
                properties.is_empty() && error.contains("{makerId}"),
                "{error}"
            ),
        }
    }
}

#[test]
fn a_parameter_that_is_named_after_the_object_gets_its_key() {
    for call in [
        "POST /queue/{crate_id}/notify",
        "POST /crate-alerts/{key}/notify",
    ] {
        let provider =
            model(&document(&[call], &[]), &naming(AT_MAKER[0].1, call), None).expect(call);
        assert_eq!(filled(&provider, call), "id");
    }
}

#[test]
fn an_element_does_not_fill_the_key_of_another_object() {
    let calls = [
        "POST /makers/{makerId}/tags",
        "DELETE /crates/{crateId}/tags/{tag}",
    ];
    let entry = format!(
        "members: {{tags: {{add: '{}', remove: '{}'}}}}",
        calls[0], calls[1]
    );
    assert!(model(&document(&calls, &[]), &mapping(&entry), None).is_err());
}

#[test]
fn what_ends_the_path_of_a_create_need_not_be_the_key() {
    for (call, arguments) in [
        ("POST /crates/shelf/{shelf_id}", "shelf_id"),
        ("POST /crates/shelf/{id}", "shelf_id"),
        ("POST /shelves/{id}", "shelf_id"),
        ("POST /crates/{shelf_id}", "shelf_id"),
        (
            "POST /barns/{barn_id}/crates/shelf/{shelf_id}",
            "barn_id shelf_id",
        ),
        ("POST /crates/{name}", "name"),
        ("POST /crates/create/{name}", "name"),
    ] {
        let provider =
            model(&document(&[call], &[]), &naming("create: CALL", call), None).expect(call);
        let resource = the_crate(&provider);
        assert_eq!(filled(&provider, call), arguments, "{call}");
        assert_eq!(resource.key().map(String::as_str), Some("id"), "{call}");
        assert_eq!(
            resource.attributes["id"].presence,
            Presence::Computed,
            "{call}"
        );
    }
}

#[test]
fn a_create_cannot_send_a_key_that_the_server_assigns() {
    let entry =
        "create: 'PUT /crates/{id}', read: 'GET /crates/{id}', attributes: {id: {computed: true}}";
    let error = model(&document(&[], &[]), &mapping(entry), None).expect_err("no id yet");
    assert!(error.contains("has not assigned yet"), "{error}");
}

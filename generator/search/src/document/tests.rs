//! Which operations a search may try.

use super::{Family, families};
use gen_model::diagnostic::Sink;
use gen_model::source::Sources;
use serde_json::{Value as Json, json};

/// Each line is a method, a path and the properties of the body, with `!` after a required one.
fn found(lines: &[&str]) -> Vec<Family> {
    let mut paths = json!({});
    for line in lines {
        let words = Vec::from_iter(line.split(' '));
        let names = words[2..].iter().map(|one| one.trim_end_matches('!'));
        let properties: Json = names
            .map(|name| (name, json!({"type": "string"})))
            .collect();
        let required = Vec::from_iter(words.iter().filter_map(|one| one.strip_suffix('!')));
        let parameters = words[1].split(['{', '}']).skip(1).step_by(2);
        let parameters = parameters.map(|name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}}));
        let mut operation = json!({"parameters": Vec::from_iter(parameters), "responses": {"200": {"description": ""}}});
        if words.len() > 2 {
            let schema = json!({"type": "object", "properties": properties, "required": required});
            operation["requestBody"] = json!({"content": {"application/json": {"schema": schema}}});
        }
        paths[words[1]][words[0].to_lowercase()] = operation;
    }
    of(paths)
}

fn of(paths: Json) -> Vec<Family> {
    let document =
        json!({"openapi": "3.0.3", "info": {"title": "T", "version": "1"}, "paths": paths});
    let sources = Sources::default();
    let file = sources
        .add("api.json".as_ref(), document.to_string())
        .unwrap();
    let api = gen_input::openapi::load(sources, file, &mut Sink::default()).unwrap();
    families(&api, |_| true)
}

fn tried(lines: &[&str]) -> Vec<String> {
    let complete = found(lines).into_iter().filter(Family::is_complete);
    let calls = |family: Family| Vec::from_iter(family.operations().map(|one| one.call()));
    complete.flat_map(calls).collect()
}

const KILNS: [&str; 3] = [
    "POST /kilns/add name! note size fuel",
    "POST /kilns/get id!",
    "POST /kilns/remove id!",
];

#[test]
fn no_action_is_tried() {
    for action in [
        "POST /kilns/fire id!",
        "POST /kilns/fire id! note",
        "POST /kilns/grant name! perm",
        "POST /kilns/delete_all reason!",
        "POST /kilns/purge reason!",
        "POST /kilns/get_or_create name!",
        "POST /kilns/apply_fuel_price id!",
        "POST /kilns/retire id!",
        "POST /kilns/{id}",
        "POST /kilns/{id} event",
        "DELETE /kilns/{id}/ash",
        "POST /kilns/update name note",
    ] {
        assert_eq!(
            tried(&[&KILNS[..], &[action]].concat()),
            tried(&KILNS),
            "{action}"
        );
    }
    assert_eq!(tried(&KILNS).len(), 3);
}

#[test]
fn no_create_is_tried_without_a_read_and_a_delete_that_needs_the_key() {
    for [read, delete] in [
        ["POST /kilns/get id!", "POST /kilns/cool id!"],
        ["POST /kilns/get id!", "POST /kilns/remove id"],
        ["POST /kilns/get id!", "DELETE /kilns"],
        ["POST /kilns/get id!", "POST /kilns/removeShelves id!"],
        ["POST /kilns/get id!", "POST /kilns/remove/shelves id!"],
        ["POST /kilns/get id!", "POST /kilns/purge id!"],
        ["POST /kilns/open id!", "POST /kilns/remove id!"],
    ] {
        assert_eq!(
            tried(&[KILNS[0], read, delete]),
            [""; 0],
            "{read}, {delete}"
        );
    }
}

#[test]
fn a_create_and_an_update_need_no_known_verb_if_they_take_the_arguments() {
    let lines = [
        "POST /kilns/mint name! note size fuel",
        "POST /kilns/get id!",
        "POST /kilns/tweak id! name note size fuel",
        "POST /kilns/remove id!",
    ];
    let calls = lines.map(|line| Vec::from_iter(line.split(' ').take(2)).join(" "));
    assert_eq!(tried(&lines), calls);
}

#[test]
fn a_verb_is_a_noun_where_it_names_a_collection() {
    let calls = ["POST /list", "GET /list/{id}", "DELETE /list/{id}"];
    assert_eq!(tried(&["POST /list name", calls[1], calls[2]]), calls);
}

#[test]
fn a_body_of_any_shape_is_accepted() {
    let string = json!({"type": "string"});
    for schema in [
        string.clone(),
        json!({"type": "array"}),
        json!({"type": "array", "items": string}),
        json!({"oneOf": [string, {"type": "array", "items": string}]}),
        json!({}),
    ] {
        let operation = json!({"post": {"requestBody": {"content": {"application/json": {"schema": schema}}}, "responses": {}}});
        let paths = ["add", "get", "update", "remove"]
            .map(|verb| (format!("/kilns/{verb}"), operation.clone()));
        for family in of(paths.into_iter().collect()) {
            let guess = crate::guess(&family, &|_| "name".to_owned());
            assert_eq!(guess.is_some(), family.is_complete(), "{schema}");
        }
    }
}

//! The writes of a create keep what the object already has, as those of an update do.

use super::api::{Response, Store, api, content, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};

/// A create chooses a `zone` and an undocumented `theme`, and ignores `pinned`. An update replaces the object.
fn choosing(store: &mut Store, line: &str, body: &Json) -> Response {
    store.editing(line, body, |widget| {
        *widget = match line.starts_with("POST") {
            true => json!({"name": body["name"], "zone": "north", "note": "welcome", "theme": "dark", "pinned": false}),
            false => body.clone(),
        };
        widget["id"] = json!("w1");
    })
}

/// Only the update takes `pinned`.
fn completed_by(method: &str) -> Json {
    let mut document = document(
        method,
        json!({"zone": text(), "note": text(), "pinned": {"type": "boolean"}}),
    );
    let schema = &mut document["paths"]["/widgets"]["post"]["requestBody"]["content"]["application/json"]
        ["schema"];
    schema["properties"]
        .as_object_mut()
        .unwrap()
        .remove("pinned");
    document
}

#[tokio::test]
async fn a_full_update_after_the_create_keeps_what_the_server_chose() {
    let repaired = document(
        "put",
        json!({"zone": text(), "note": text(), "pinned": {"type": "boolean"}}),
    );
    for document in [completed_by("put"), repaired] {
        let mut api = api(&document, "", choosing).await;
        api.converges(&json!({"name": "a", "pinned": true})).await;
        let expected = json!({"id": "w1", "name": "a", "zone": "north", "note": "welcome", "theme": "dark", "pinned": true});
        assert_eq!(api.first(), expected);
    }
}

#[tokio::test]
async fn a_new_object_has_no_values_for_a_partial_update_to_lose() {
    let mut api = api(&completed_by("patch"), "", choosing).await;
    api.converges(&json!({"name": "a", "pinned": true})).await;
}

fn singleton(method: &str) -> Json {
    let properties = json!({"note": text(), "motto": text(), "version": {"type": "integer"}});
    let body = content(&json!({"type": "object", "properties": properties}));
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {"/widget": {
        "get": {"responses": {"200": body}},
        method: {"requestBody": body, "responses": {"200": body}},
    }}})
}

#[tokio::test]
async fn the_first_write_of_a_singleton_has_its_version_and_names_what_it_erases() {
    let mapping = "resources: {widget: {at: /widget, etag: {field: version}, attributes: {version: {computed: true}}}}";
    for method in ["put", "patch"] {
        let mut api = api(&singleton(method), mapping, |store, line, body| {
            if !line.starts_with("GET") {
                if body["version"] != store.count {
                    return (409, json!({"message": "changed since it was read"}));
                }
                store.count += 1;
            }
            match store.count {
                0 => (200, json!({"version": 0, "motto": "theirs"})),
                version => (200, json!({"version": version, "note": "ours"})),
            }
        })
        .await;
        let error = api.fails(&json!({"note": "ours"})).await;
        assert!(error.contains("For `motto`"), "{method}: {error}");
        assert_eq!(api.store().count, 1);
    }
}

#[tokio::test]
async fn the_first_write_of_a_singleton_stops_for_the_unread_secret_of_an_object_that_it_replaces()
{
    let mail = json!({"type": "object", "properties": {"host": text(), "password": {"type": "string", "writeOnly": true}}});
    let body = content(&json!({"type": "object", "properties": {"name": text(), "mail": mail}}));
    for (method, host, config, stops) in [
        ("patch", "a", json!({"mail": {"host": "b"}}), true),
        ("put", "a", json!({"name": "b"}), true),
        ("patch", "a", json!({"name": "b"}), false),
        ("patch", "", json!({"mail": {"host": "b"}}), false),
        (
            "patch",
            "a",
            json!({"mail": {"host": "b", "password": "ours"}}),
            false,
        ),
    ] {
        let mut document = singleton(method);
        document["paths"] = json!({"/widgets/w1": {
            "get": {"responses": {"200": body}}, method: {"requestBody": body, "responses": {"200": body}},
        }});
        let mut api = api(
            &document,
            "resources: {widget: {at: /widgets/w1}}",
            Store::respond,
        )
        .await;
        api.store().respond(
            "POST /widgets",
            &json!({"name": "a", "mail": {"host": host}}),
        );
        if stops {
            api.stops(&config, "`mail.password`").await;
        } else {
            assert_eq!(api.apply(&config).await, "", "{method} {config}");
        }
    }
}

/// Both stored durations read as 16 units, and only `ttl` is configured.
#[tokio::test]
async fn a_singletons_configured_value_is_exact_if_its_to_needs_a_value_of_the_server() {
    let integer = json!({"type": "integer"});
    let properties = json!({"ttl": integer, "grace": integer, "unit": integer});
    let body = content(&json!({"type": "object", "properties": properties}));
    let mut document = singleton("put");
    document["paths"]["/widget"] = json!({
        "get": {"responses": {"200": body}},
        "put": {"requestBody": body, "responses": {"200": body}},
    });
    let from = json!({"jq": ".unit as $unit | (.ttl, .grace) |= (. / $unit | floor)"});
    for unit in ["$current.unit", "($current.unit // 1)"] {
        let to = format!("$current + . | (.ttl, .grace | numbers) *= {unit}");
        let write = json!({"to": {"jq": to}, "from": from});
        let mapping = json!({"resources": {"widget": {
            "at": "/widget",
            "read": {"from": from},
            "create": write,
            "update": write,
        }}});
        let mut api = api(&document, &mapping.to_string(), |store, _, body| {
            if !body.is_null() {
                store.widgets.insert("w1".to_owned(), body.clone());
            }
            (200, store.widgets["w1"].clone())
        })
        .await;
        let stored = json!({"ttl": 1005, "grace": 1005, "unit": 60});
        api.store().widgets.insert("w1".to_owned(), stored);
        api.converges(&json!({"ttl": 16})).await;
        assert_eq!(api.first(), json!({"ttl": 960, "grace": 1005, "unit": 60}));
    }
}

/// The configuration has no `unit`, so neither `to` can be evaluated with the configuration as `$current`.
#[tokio::test]
async fn a_singletons_configured_value_is_exact_if_its_to_fails_on_the_configuration_alone() {
    let integer = json!({"type": "integer"});
    let unit = json!({"type": "integer", "readOnly": true});
    let body = content(&json!({"type": "object", "properties": {"ttl": integer, "unit": unit}}));
    let mut document = singleton("put");
    document["paths"]["/widget"] = json!({
        "get": {"responses": {"200": body}},
        "put": {"requestBody": body, "responses": {"200": body}},
    });
    let from = json!({"jq": ".ttl = (.ttl / .unit | floor)"});
    let write = json!({"to": {"jq": ".ttl = .ttl * $current.unit"}, "from": from});
    let of_attribute = json!({"to": {"jq": ". * $current.unit"}, "from": {"jq": ". / 60 | floor"}});
    for widget in [
        json!({"at": "/widget", "read": {"from": from}, "create": write, "update": write}),
        json!({"at": "/widget", "attributes": {"ttl": of_attribute}}),
    ] {
        let mapping = json!({"resources": {"widget": widget}});
        let mut api = api(&document, &mapping.to_string(), |store, _, body| {
            if !body.is_null() {
                let stored = json!({"ttl": body["ttl"], "unit": 60});
                store.widgets.insert("w1".to_owned(), stored);
            }
            (200, store.widgets["w1"].clone())
        })
        .await;
        // It reads as 16 too, and its hidden 45 seconds must not come back.
        let stored = json!({"ttl": 1005, "unit": 60});
        api.store().widgets.insert("w1".to_owned(), stored);
        api.converges(&json!({"ttl": 16})).await;
        assert_eq!(api.first(), json!({"ttl": 960, "unit": 60}), "{mapping}");
    }
}

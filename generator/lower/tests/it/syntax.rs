//! A line of an earlier `version` keeps its written meaning, and the version changes nothing else.

use crate::model::{Argument, Provider};
use crate::slow::growth::model;
use serde_json::{Value, json};

fn document() -> String {
    let string = json!({"type": "string"});
    let properties = json!({"id": {"type": "string", "readOnly": true}, "name": string});
    let boat = json!({"description": "A boat", "content": {"application/json": {"schema": {"properties": properties}}}});
    let done = json!({"responses": {"200": {"description": "Done"}}});
    let paths = json!({
        "/login": {"post": done},
        "/boats": {"post": {"requestBody": boat, "responses": {"200": boat}}},
        "/boats/{id}": {
            "parameters": [{"name": "id", "in": "path", "required": true, "schema": string}],
            "get": {"responses": {"200": boat}},
            "delete": done,
        },
    });
    json!({"openapi": "3.0.3", "info": {"title": "Marina", "version": "1"}, "paths": paths})
        .to_string()
}

fn lowered(
    version: Option<u8>,
    mut mapping: Value,
    lock: Option<&Provider>,
) -> Result<Provider, String> {
    if let Some(version) = version {
        mapping["version"] = version.into();
    }
    model(&document(), &mapping.to_string(), lock)
}

fn reading(read: Value) -> Value {
    json!({"resources": {"boat": {"read": read}}})
}

#[test]
fn every_version_gives_the_same_model() {
    let today = lowered(None, json!({}), None).unwrap();
    for version in 1..=7 {
        assert_eq!(lowered(Some(version), json!({}), None).unwrap(), today);
    }
}

#[test]
fn an_undocumented_envelope_with_a_dot_was_one_property() {
    let mapping = reading(json!({"unwrap": "odata.value", "undocumented": true}));
    let unwraps = |version, lock| {
        let provider = lowered(version, mapping.clone(), lock).unwrap();
        provider.resources["acme_boat"]
            .operations
            .read
            .clone()
            .unwrap()
            .unwraps
    };
    assert_eq!(unwraps(Some(3), None), "/odata.value");
    assert_eq!(unwraps(Some(4), None), "/odata/value");
    assert_eq!(unwraps(None, None), "/odata/value");
    let lock = lowered(Some(3), mapping.clone(), None).unwrap();
    assert_eq!(unwraps(None, Some(&lock)), "/odata.value");
}

#[test]
fn a_name_in_braces_was_text_unless_an_attribute_has_it() {
    let mapping = |fields| reading(json!({"query": {"fields": fields, "key": "{id}"}}));
    let lock = lowered(Some(3), mapping("{edges}"), None).unwrap();
    let escaped = lowered(Some(7), mapping("\\{edges}"), None).unwrap();
    let unversioned = lowered(None, mapping("{edges}"), Some(&lock)).unwrap();
    for provider in [lock, escaped, unversioned] {
        let read = provider.resources["acme_boat"].operations.read.as_ref();
        for query in [
            &read.unwrap().query,
            &provider.data_sources["acme_boat"].read.query,
        ] {
            assert_eq!(query["fields"], Argument::Constant("{edges}".to_owned()));
            assert_eq!(query["key"], Argument::Attribute("id".to_owned()));
        }
    }
    let error = lowered(Some(4), mapping("{edges}"), None).unwrap_err();
    assert!(error.contains("edges"), "{error}");
}

#[test]
fn the_dotted_names_of_a_login_were_single_properties() {
    let login = json!({"call": "POST /login", "undocumented": true, "names": {"username": "user.name"}, "token": "data.token"});
    for (version, sent, token) in [
        (5, r#"\"user.name\""#, "/data.token"),
        (6, r#"\"user\":{"#, "/data.token"),
        (7, r#"\"user\":{"#, "/data/token"),
    ] {
        let provider = lowered(
            Some(version),
            json!({"provider": {"auth": {"login": login}}}),
            None,
        )
        .unwrap();
        let text = serde_json::to_string(&provider.extensions).unwrap();
        assert!(
            text.contains(sent) && text.contains(token),
            "{version}: {text}"
        );
    }
}

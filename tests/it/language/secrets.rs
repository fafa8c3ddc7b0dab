//! No key that changes the shape of a value uncovers a secret inside it.

use super::*;
use crate::runtime::convergence::api::document as widgets;
use generator::model::AttributeMap;

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

fn with_login(login: Json) -> Json {
    let other = object(json!({"code": {"type": "string"}}));
    widgets("put", json!({"login": login, "other": other}))
}

/// Whether the attribute at `address`, or one that contains it, is sensitive.
fn hides(attributes: &AttributeMap, address: &str) -> bool {
    let outer = address.match_indices('.').map(|(at, _)| &address[..at]);
    let mut all = outer.chain([address]);
    all.any(|one| attributes.find(one).is_some_and(|one| one.sensitive))
}

#[track_caller]
fn assert_hidden(document: &Json, mapping: &str, address: &str) -> Provider {
    let model = regenerated(None, document, mapping);
    let sources = model.data_sources.values().map(|one| &one.attributes);
    assert_eq!(model.data_sources.len(), 2, "{mapping}");
    for attributes in sources.chain([&model.resources["acme_widget"].attributes]) {
        assert!(hides(attributes, address), "{mapping}{attributes:#?}");
    }
    model
}

#[test]
fn no_type_uncovers_a_secret() {
    let text = json!({"type": "string"});
    let marked = json!({"type": "string", "format": "password"});
    let secrets = [
        ("db", json!({"code": marked}), ""),
        (
            "db",
            json!({"admin": object(json!({"password": text}))}),
            "",
        ),
        (
            "db",
            json!({"code": text}),
            "{match: '*:**.code', sensitive: true},",
        ),
        ("credential", json!({"value": text}), ""),
    ];
    for (name, members, rule) in secrets {
        let document = with_login(object(json!({"host": text, name: object(members)})));
        let stated = format!("object({{{name} = json}})");
        let types = ["dynamic", "json", "map(json)", "list(json)", &stated];
        for of in types {
            let entry = mapping(4, &format!("attributes: {{login: {{type: '{of}'}}}}"));
            let by_entry = format!("{entry}rules: [{rule}]");
            let by_rule = format!("rules: [{rule} {{match: '*:login', type: '{of}'}}]");
            for mapping in [by_entry, by_rule] {
                assert_hidden(&document, &mapping, &format!("login.{name}"));
            }
        }
    }
}

#[test]
fn the_mapping_may_show_it() {
    let document = with_login(object(json!({"password": {"type": "string"}})));
    let entry = "attributes: {login: {type: dynamic, sensitive: false}}";
    let model = regenerated(None, &document, &mapping(4, entry));
    assert!(!hides(&model.resources["acme_widget"].attributes, "login"));
}

#[test]
fn flat_variants_hide_a_property_that_is_a_secret_in_one() {
    let variant = |kind: &str, format: &str| {
        let mut variant = object(json!({
            "kind": {"type": "string", "enum": [kind]},
            "value": {"type": "string", "format": format},
            kind: {"type": "string"},
        }));
        variant["required"] = json!(["kind"]);
        variant
    };
    let document =
        with_login(json!({"oneOf": [variant("open", "text"), variant("shut", "password")]}));
    let flat = mapping(4, "attributes: {login: {variants: flat}}");
    let model = assert_hidden(&document, &flat, "login.value");
    assert!(!hides(
        &model.resources["acme_widget"].attributes,
        "login.open"
    ));
    let other = mapping(4, "attributes: {name: {type: json}}");
    let model = regenerated(None, &document, &other);
    assert!(!hides(
        &model.resources["acme_widget"].attributes,
        "login.open.value"
    ));
}

#[test]
fn an_expanded_secret_stays_hidden() {
    let node = json!({"$ref": "#/components/schemas/Node"});
    let mut document = with_login(node.clone());
    document["components"]["schemas"]["Node"] =
        object(json!({"label": {"type": "string"}, "secret": node}));
    let deeper = mapping(4, "attributes: {login: {max_depth: 2}}");
    assert_hidden(&document, &deeper, "login.secret.label");
}

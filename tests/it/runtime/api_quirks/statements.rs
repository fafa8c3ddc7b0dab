//! A mapping line does what it says, and only that.

use super::widgets::{api, body, document, model, outline, parameters, widget};
use crate::runtime::convergence::api::{self as live, Store};
use generator::model::{Presence, Sign};
use serde_json::{Value as Json, json};

#[test]
fn a_rule_for_several_resources_takes_no_property_of_another_attribute() {
    let own = json!({"id": "string", "name!": "string", "grants": ["string"]});
    let mut both = document(&own, &own);
    let sent = json!({"name!": "string", "set_grants": ["string"]});
    let other = document(&sent, &own);
    both["paths"]["/gadgets"] = other["paths"]["/widgets"].clone();
    both["paths"]["/gadgets/{id}"] = other["paths"]["/widgets/{id}"].clone();
    let plain = model(&both, "").0;
    for keys in ["from: grants", "from: grants, to: {jq: sort}"] {
        let rules = format!("rules: [{{match: '*:set_grants', {keys}}}]");
        let ruled = model(&both, &rules).0;
        let gadget = outline(&ruled.resources["acme_gadget"]);
        assert_eq!(gadget, "id name set_grants<grants");
        let widget = &ruled.resources["acme_widget"];
        assert_eq!(outline(widget), outline(&plain.resources["acme_widget"]));
        assert!(widget.expressions().is_empty());
    }
    let renamed = widget(
        own.clone(),
        own,
        "rules: [{match: '*:rights', rename_from: grants}]",
    );
    assert_eq!(outline(&renamed), "id name rights<grants");
}

#[test]
fn only_a_line_that_names_the_id_makes_it_an_argument() {
    let fields = json!({"id": "integer", "name!": "string", "theme": "string"});
    for (pattern, presence) in [
        ("widget:*", Presence::Computed),
        ("*:**", Presence::Computed),
        ("widget:id", Presence::OptionalComputed),
        ("*:{id,theme}", Presence::OptionalComputed),
    ] {
        let rules = format!("rules: [{{match: '{pattern}', default: server}}]");
        let resource = widget(fields.clone(), fields.clone(), &rules);
        assert_eq!(resource.attributes["id"].presence, presence, "{pattern}");
    }
}

#[test]
fn an_id_beside_the_envelope_gets_an_attribute_of_its_own() {
    let sent = body(&json!({"name!": "string", "memory": "integer", "copies": "integer"}));
    let returned = body(&json!({"metadata": {"guid": "string", "url": "string"},
        "entity": {"name": "string", "memory": "integer", "copies": "integer", "yard_url": "string"}}));
    let write = json!({"requestBody": sent, "responses": {"201": returned}});
    let document = api(json!({
        "/workers": {"post": write},
        "/workers/{guid}": {"parameters": parameters(&["guid"]), "put": write,
            "get": {"responses": {"200": returned}}, "delete": {"responses": {"204": {"description": ""}}}},
    }));
    let mapping = "resources: {worker: {at: /workers, id: /metadata/guid}}";
    let provider = model(&document, mapping).0;
    let worker = &provider.resources["acme_worker"];
    assert_eq!(worker.import, ["guid"]);
    assert_eq!(worker.attributes["guid"].presence, Presence::Computed);
    assert!(!worker.attributes["name"].replaces);
}

/// The attribute that a widget waits for with these `attributes`, and the messages.
fn awaited(attributes: &str) -> (Option<String>, String) {
    let status = json!({"type": "string", "readOnly": true, "enum": ["creating", "running", "stopped", "failed"]});
    let sent = json!({"name!": "string", "power": "string"});
    let returned = json!({"id": "string", "name": "string", "status": {"=": status}});
    let mapping = format!("resources: {{widget: {{attributes: {attributes}}}}}");
    let (provider, messages) = model(&document(&sent, &returned), &mapping);
    let mut waits = provider.resources["acme_widget"].waiting.waits.iter();
    let name = waits.find_map(|wait| match &wait.sign {
        Sign::Attribute(name) => Some(name.clone()),
        _ => None,
    });
    (name, messages)
}

#[test]
fn the_wait_follows_the_status_to_another_attribute() {
    for (attributes, name) in [
        ("{power: {from: status}}", "power"),
        ("{situation: {from: status}}", "situation"),
        ("{status: {rename: situation}}", "situation"),
    ] {
        let (found, messages) = awaited(attributes);
        assert_eq!(found.as_deref(), Some(name), "{attributes}");
        assert!(!messages.contains("does not wait"), "{messages}");
    }
}

#[test]
fn a_line_that_loses_the_wait_warns() {
    for attributes in [
        "{status: {ignore: true}}",
        r#"{power: {from: {at: status, jq: 'if . == "running" then "on" else "off" end'}}}"#,
    ] {
        let (found, messages) = awaited(attributes);
        assert_eq!(found, None, "{attributes}");
        assert!(messages.contains("does not wait"), "{messages}");
    }
}

#[test]
fn a_type_beside_to_keeps_the_read_of_a_reference() {
    let sent = json!({"name!": "string", "editors": ["integer"]});
    let returned = json!({"id": "string", "name": "string", "editors": [{"id": "integer", "login": "string"}]});
    let plain = outline(&widget(sent.clone(), returned.clone(), ""));
    let mapping = "resources: {widget: {attributes: {editors: {to: editors, type: set(integer)}}}}";
    assert_eq!(outline(&widget(sent, returned, mapping)), plain);
}

/// The body of an update of `mode` alone, with these keys in the resource's entry.
async fn patch_with(keys: &str) -> Json {
    let text = json!({"type": "string"});
    let secret = json!({"type": "string", "writeOnly": true});
    let properties = json!({"mode": text, "target": text, "note": text, "password": secret});
    let respond = |store: &mut Store, line: &str, body: &Json| {
        let response = store.respond(line, body);
        if line.starts_with("PATCH") {
            store.widgets.get_mut("w1").unwrap()["sent"] = body.clone();
        }
        response
    };
    let mapping = format!("resources: {{widget: {{{keys}}}}}");
    let mut api = live::api(&live::document("patch", properties), &mapping, respond).await;
    for mode in ["fill", "drain"] {
        let config =
            json!({"name": "a", "mode": mode, "target": "tank", "note": "n", "password": "s3cret"});
        api.apply(&config).await;
    }
    api.first()["sent"].take()
}

#[tokio::test]
async fn an_unchanged_value_that_an_expression_adds_is_sent() {
    for (keys, added) in [
        ("update: {to: {jq: '.'}}", json!({})),
        (
            "update: {to: {jq: '.target = $plan.target'}}",
            json!({"target": "tank"}),
        ),
        (
            "to: {jq: '. + {target: \"tank\"}'}",
            json!({"target": "tank"}),
        ),
        (
            "update: {to: {jq: '.target = $current.target | .note |= ascii_downcase'}}",
            json!({"target": "tank"}),
        ),
        (
            "update: {to: {jq: '.password = $plan.password'}}",
            json!({"password": "s3cret"}),
        ),
    ] {
        let mut wanted = added;
        (wanted["name"], wanted["mode"]) = (json!("a"), json!("drain"));
        assert_eq!(patch_with(keys).await, wanted, "{keys}");
    }
}

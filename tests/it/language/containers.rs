//! A key on a list, set, map or object reaches its members, or `gen` warns that it does not.

use super::*;
use crate::runtime::convergence::api::{content, document as widgets};
use generator::model::{Kind, Returned};
use tfsdk_testing::Action;

fn containers() -> [Json; 4] {
    let text = json!({"type": "string"});
    let limit = json!({"type": "object", "properties": {"unit": text}});
    let properties = json!({"effect": text, "note": text, "password": text, "limit": limit});
    let rule = json!({"type": "object", "properties": properties});
    [
        json!({"type": "array", "items": rule}),
        json!({"type": "array", "uniqueItems": true, "items": rule}),
        json!({"type": "object", "additionalProperties": rule}),
        rule,
    ]
}

/// A document whose requests have `rules`, and whose responses do not.
fn only_sent(rules: &Json) -> Json {
    let mut document = widgets("put", json!({}));
    let request =
        json!({"type": "object", "properties": {"name": {"type": "string"}, "rules": rules}});
    document["paths"]["/widgets"]["post"]["requestBody"] = content(&request);
    document["paths"]["/widgets/{id}"]["put"]["requestBody"] = content(&request);
    document
}

#[test]
fn read_always_reaches_members_except_secrets() {
    let own = "rules.note: {read: never}";
    for (rules, version) in containers().iter().zip([1, 2, 3, 4]) {
        let by_entry = mapping(
            version,
            &format!("attributes: {{rules: {{read: always}}, {own}}}"),
        );
        let by_rule = mapping(version, &format!("attributes: {{{own}}}"))
            + "rules: [{match: '*:rules', read: always}]";
        for mapping in [by_entry, by_rule] {
            let model = regenerated(None, &only_sent(rules), &mapping);
            let attributes = &model.resources["acme_widget"].attributes;
            let is_read = |name| {
                attributes.find(&format!("rules.{name}")).unwrap().returned == Returned::Always
            };
            let all = ["effect", "limit.unit", "note", "password"].map(is_read);
            assert_eq!(all, [true, true, false, false], "{mapping}");
        }
    }
}

#[tokio::test]
async fn a_change_of_a_member_is_drift() {
    let mapping = mapping(4, "attributes: {rules: {read: always}}");
    let mut api = api(
        &only_sent(&containers()[0]),
        &mapping,
        |store, line, body| store.respond(line, body),
    )
    .await;
    let config = json!({"name": "a", "rules": [{"effect": "deny"}]});
    api.converges(&config).await;
    api.set("rules", json!([{"effect": "allow"}]));
    assert_eq!(api.plan(&config).await.action, Action::Update);
}

#[test]
fn an_undocumented_member_is_added_to_each_element() {
    let [list, set, map, _] = containers();
    let lists = json!({"type": "object", "additionalProperties": list});
    let maps = json!({"type": "array", "items": map});
    for rules in [list, set, map, lists, maps] {
        let document = widgets("put", json!({"rules": rules}));
        let [plain, added] = ["", "attributes: {rules.tint: {undocumented: true}}"].map(|entry| {
            let model = regenerated(None, &document, &mapping(4, entry));
            model.resources["acme_widget"].attributes["rules"]
                .kind
                .clone()
        });
        let is_map = |kind: &Kind| matches!(kind, Kind::Map(_));
        assert_eq!(is_map(&plain), is_map(&added), "{rules}");
        let members = added.object().unwrap();
        assert!(
            members.contains_key("tint") && members.contains_key("effect"),
            "{rules}"
        );
    }
}

#[test]
fn an_argument_with_only_computed_members_is_a_warning() {
    for mut rules in containers() {
        rules["readOnly"] = json!(true);
        let document = widgets("put", json!({"rules": rules}));
        let warns = |entries: &str| {
            let messages = lowered(
                &document,
                &mapping(4, &format!("attributes: {{{entries}}}")),
            )
            .1;
            messages
                .iter()
                .any(|one| one.message.contains("members stay read-only"))
        };
        assert!(warns("rules: {optional: true}") && warns("rules: {default: server}"));
        assert!(!warns("rules: {undocumented: true}"));
        assert!(!warns(
            "rules: {optional: true}, rules.effect: {optional: true}"
        ));
    }
}

#[test]
fn a_refused_set_names_the_members_in_the_way() {
    let lamp = json!({"type": "object", "required": ["watts"], "properties":
        {"watts": {"type": "integer"}, "serial": {"type": "string", "readOnly": true}}});
    let row = json!({"type": "object", "required": ["name", "lamp"], "properties":
        {"name": {"type": "string"}, "lamp": lamp, "lit": {"type": "boolean", "default": false}}});
    let document = widgets("put", json!({"rows": {"type": "array", "items": row}}));
    let mapping = mapping(7, "attributes: {rows: {type: set}}");
    let (model, messages) = lowered_after(None, &document, &mapping);
    let text = format!("{messages:?}");
    let members = "`lamp.serial` is computed, `lit` gets a default if it is omitted";
    assert!(model.is_none() && text.contains(members), "{text}");
    assert!(text.contains("{type: map, order: {key: name}}"), "{text}");
}

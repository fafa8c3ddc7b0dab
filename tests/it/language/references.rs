//! `type: reference`: an object that the document spells out in requests is sent as its id.

use super::schemas::{errors, served, writes};
use super::*;
use crate::runtime::convergence::api::Store;
use tfsdk_testing::Action;

const RULE: &str =
    "version: 4\nrules: [{match: '*:**', where: {$ref: '{Brief,Nested}*'}, type: reference}]";

/// Requests describe a site, a tenant and tags by their names and slugs. `rules` are the widget's own objects.
fn inventory() -> Json {
    let mut document = document("crud /widgets WidgetRequest=name! Widget=id,name");
    let text = json!({"type": "string"});
    let request = json!({"type": "object", "required": ["name", "slug"], "properties": {"name": text, "slug": text}});
    let mut response = request.clone();
    response["properties"]["id"] = json!({"type": "integer", "readOnly": true});
    let rule = json!({"type": "object", "properties": {"id": text, "action": text}});
    let schemas = &mut document["components"]["schemas"];
    for (end, other) in [("Request", request), ("", response)] {
        let mut named = |name: &str| {
            schemas[format!("{name}{end}")] = other.clone();
            json!({"$ref": format!("#/components/schemas/{name}{end}")})
        };
        let properties = [
            ("site", named("BriefSite")),
            (
                "tenant",
                json!({"allOf": [named("BriefTenant")], "nullable": true}),
            ),
            (
                "tags",
                json!({"type": "array", "items": named("NestedTag")}),
            ),
            ("rules", json!({"type": "array", "items": rule})),
        ];
        for (name, schema) in properties {
            schemas[format!("Widget{end}")]["properties"][name] = schema;
        }
    }
    schemas["WidgetRequest"]["required"] = json!(["name", "site"]);
    document
}

/// Takes an id or a slug, and returns the object.
fn expanding(store: &mut Store, line: &str, body: &Json) -> Response {
    fn expand(key: &mut Json) {
        let id = key
            .as_i64()
            .or_else(|| key.as_str()?.strip_prefix('s')?.parse().ok());
        match key {
            Json::Array(all) => all.iter_mut().for_each(expand),
            Json::Null => {}
            _ => {
                *key = json!({"id": id.unwrap(), "name": "n", "slug": format!("s{}", id.unwrap())})
            }
        }
    }
    store.editing(line, body, |widget| {
        for name in ["site", "tenant", "tags"] {
            expand(&mut widget[name]);
        }
    })
}

fn names(mapping: &str) -> String {
    let model = lowered(&inventory(), mapping).0.unwrap();
    Vec::from_iter(model.resources["acme_widget"].attributes.keys().cloned()).join(" ")
}

#[tokio::test]
async fn one_rule_turns_all_references_into_ids() {
    let by_keyword =
        "version: 4\nrules: [{match: '*:*', where: {required: slug}, type: reference}]";
    for mapping in [RULE, by_keyword] {
        assert_eq!(names(mapping), "id name rules site_id tag_ids tenant_id");
        let mut api = served(&inventory(), mapping, expanding).await;
        let configs = [
            json!({"name": "a", "site_id": 1, "tenant_id": 2, "tag_ids": [3, 4]}),
            json!({"name": "a", "site_id": 5, "tag_ids": [4]}),
        ];
        let [created, updated] = writes(&mut api, &configs).await;
        assert_eq!(
            [&created["tenant"]["id"], &created["tags"][1]["id"]],
            [2, 4]
        );
        assert_eq!(
            (&updated["site"]["id"], &updated["tenant"]),
            (&json!(5), &Json::Null)
        );
        api.set("site", json!({"id": 9}));
        assert_eq!(api.plan(&configs[1]).await.action, Action::Update);
    }
}

#[tokio::test]
async fn an_entry_names_its_reference_and_may_choose_another_key() {
    let entry = "attributes: {site: {type: reference}, tenant_id: {type: reference}, tag_slugs: {type: reference(slug)}}";
    let mut api = served(&inventory(), &mapping(4, entry), expanding).await;
    let configs = [1, 2].map(
        |id| json!({"name": "a", "site": id, "tenant_id": id, "tag_slugs": [format!("s{id}")]}),
    );
    assert_eq!(writes(&mut api, &configs).await[1]["tags"][0]["id"], 2);
}

#[test]
fn other_keys_reach_the_id_from_the_rule_and_from_its_own_entry() {
    let mapping = "version: 4\nrules: [{match: '*:{site,tenant}', type: reference, replace: true}]
resources: {widget: {attributes: {tenant_id: {required: true}}}}";
    let (model, messages) = lowered(&inventory(), mapping);
    assert_eq!(messages, []);
    let attributes = &model.unwrap().resources["acme_widget"].attributes;
    assert!(attributes["site_id"].replaces && attributes["tenant_id"].replaces);
    assert_eq!(
        attributes["tenant_id"].presence,
        generator::model::Presence::Required
    );
}

#[test]
fn a_reference_that_fits_nothing_is_an_error() {
    for (mapping, part) in [
        (
            RULE.replace("Brief,Nested", "Short,Slim"),
            "no attribute with these keywords",
        ),
        (
            RULE.replace("reference", "reference(uuid)"),
            "objects with `uuid`",
        ),
        (
            mapping(4, "attributes: {site: {type: reference(uuid)}}"),
            "a reference needs",
        ),
        (
            mapping(4, "attributes: {site: {type: reference, from: site.id}}"),
            "contradict",
        ),
    ] {
        let text = errors(&inventory(), &mapping);
        assert!(text.contains(part), "{mapping}: {text}");
    }
}

//! `equal` with an expression: values with the same canonical form cause no diff, request or replacement.

use super::api::{Api, Store, api, document};
use crate::runtime::api_quirks::widgets::{messages, model};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn properties() -> Json {
    let text = json!({"type": "string"});
    let ids = json!({"type": "array", "items": {"type": "integer"}});
    let rule = json!({"type": "object", "required": ["host"],
        "properties": {"host": text, "serial": {"type": "integer", "readOnly": true}}});
    json!({"engine": text, "zone": text, "size": {"type": "integer"}, "readers": ids, "writers": ids,
        "hosts": {"type": "array", "items": text}, "rules": {"type": "array", "items": rule}})
}

fn mapping(entry: &str) -> String {
    format!("version: 7\nresources:\n  widget: {entry}")
}

/// `stores` is what the server does to a widget in each write.
async fn start(entry: &str, stores: fn(&mut Json)) -> Api {
    let respond =
        move |store: &mut Store, line: &str, body: &Json| store.editing(line, body, stores);
    api(&document("patch", properties()), &mapping(entry), respond).await
}

fn add_minor(widget: &mut Json) {
    let engine = widget["engine"].as_str().unwrap();
    if !engine.contains('.') {
        widget["engine"] = json!(format!("{engine}.4"));
    }
}

fn add_writers(widget: &mut Json) {
    let lists = [&widget["readers"], &widget["writers"]];
    let mut all: Vec<_> = lists
        .into_iter()
        .filter_map(Json::as_array)
        .flatten()
        .cloned()
        .collect();
    all.sort_by_key(Json::as_u64);
    all.dedup();
    widget["readers"] = json!(all);
}

const MAJOR: &str = r#"{attributes: {engine: {replace: true, equal: {jq: 'split(".")[0]'}}}}"#;
const READERS: &str = "{equal: {jq: '{readers: (.readers + .writers | unique)}'}}";

#[tokio::test]
async fn a_minor_release_replaces_nothing_and_a_major_one_does() {
    let mut api = start(MAJOR, add_minor).await;
    let config = json!({"name": "a", "engine": "16"});
    api.converges(&config).await;
    api.import("w1").await;
    api.stays_settled(&config).await;
    let upgraded = json!({"name": "b", "engine": "17"});
    api.plan(&upgraded).await.expect(Action::Replace);
}

#[tokio::test]
async fn another_form_after_a_write_fails() {
    let mut api = start(MAJOR, |widget| widget["engine"] = json!("160.4")).await;
    let error = api.fails(&json!({"name": "a", "engine": "16"})).await;
    assert!(error.contains("`engine`"), "{error}");
}

#[tokio::test]
async fn a_failed_expression_is_named_without_the_value() {
    let entry = "{attributes: {engine: {equal: {jq: 'tonumber | floor'}}}}";
    let mut api = start(entry, |widget| widget["engine"] = json!("s3cret")).await;
    let error = api.fails(&json!({"name": "a", "engine": "16"})).await;
    assert!(error.contains("The expression at `equal`"), "{error}");
    assert!(!error.contains("s3cret"), "{error}");
}

#[tokio::test]
async fn a_name_that_the_server_qualifies_by_another_argument_is_equal() {
    let entry = r#"{equal: {jq: '.zone as $zone | {name: (.name | rtrimstr("." + $zone))}'}}"#;
    let mut api = start(entry, |widget| {
        let [name, zone] = ["name", "zone"].map(|key| widget[key].as_str().unwrap());
        let short = name.split('.').next().unwrap();
        widget["name"] = json!(format!("{short}.{zone}"));
    })
    .await;
    let config = json!({"name": "www", "zone": "test"});
    api.converges(&config).await;
    api.import("w1").await;
    api.plan(&config).await.expect(Action::NoOp);
    api.set("name", json!("www.other"));
    api.plan(&config).await.expect(Action::Update);
}

#[tokio::test]
async fn a_removed_writer_loses_access_although_readers_are_unset() {
    let mut api = start(READERS, add_writers).await;
    for writer in [2, 3] {
        let config = json!({"name": "a", "writers": [writer]});
        api.converges(&config).await;
        assert_eq!(api.first()["readers"], json!([writer]));
    }
}

#[tokio::test]
async fn a_respelled_list_needs_no_request_and_no_replacement() {
    let entry =
        "{attributes: {hosts: {replace: true, equal: {jq: 'map(ascii_downcase) | unique'}}}}";
    let mut api = start(entry, |_| {}).await;
    api.converges(&json!({"name": "a", "hosts": ["b", "a"]}))
        .await;
    let respelled = json!({"name": "a", "hosts": ["A", "B", "a"]});
    api.stays_settled(&respelled).await;
    assert_eq!(api.ids(), ["w1"]);
    assert_eq!(api.first()["hosts"], json!(["b", "a"]));
}

#[tokio::test]
async fn the_members_of_elements_keep_their_spelling_and_get_their_outputs() {
    for entry in [
        r#"{attributes: {rules.host: {equal: {jq: 'rtrimstr(".local")'}}}}"#,
        r#"{attributes: {rules: {equal: {jq: 'map(.host | rtrimstr(".local"))'}}}}"#,
    ] {
        let mut api = start(entry, |widget| {
            for rule in widget["rules"].as_array_mut().unwrap() {
                let short = rule["host"].as_str().unwrap().trim_end_matches(".local");
                *rule = json!({"host": format!("{short}.local"), "serial": 1});
            }
        })
        .await;
        let config = json!({"name": "a", "rules": [{"host": "web"}, {"host": "mail"}]});
        api.converges(&config).await;
        api.import("w1").await;
        api.stays_settled(&config).await;
    }
}

#[test]
fn a_wrong_line_is_refused_with_its_fix() {
    let document = document("patch", properties());
    let of = |name: &str, equal: &str| format!("{{attributes: {{{name}: {{equal: {equal}}}}}}}");
    let joint = |jq: &str| format!("{{equal: {{jq: '{jq}'}}}}");
    for (entry, fix) in [
        (of("engine", "ascii_downcase"), "equal: {jq: 'EXPRESSION'}"),
        (of("engine", "{jq: floor}"), "begin with `tonumber |`"),
        (
            of("size", "{jq: ascii_downcase}"),
            "begin with `tostring |`",
        ),
        (of("hosts", "{jq: ascii_downcase}"), "`map(…)`"),
        (of("engine", "{jq: '. == \"a\"'}"), "true or false"),
        (of("engine", "{jq: '1'}"), "all values would be equal"),
        (of("id", "{jq: ascii_downcase}"), "remove `equal`"),
        (
            of("readers", "{jq: '.readers + .writers'}"),
            "up to the resource",
        ),
        (
            of("readers", "{jq: '. + $plan.writers'}"),
            "for the resource",
        ),
        (joint(".readers += .writer"), "did you mean `writers`?"),
        (joint("{reader: .readers}"), "did you mean `readers`?"),
        (joint(".readers == .writers"), "true or false"),
        (joint(". as $all | $all.readers"), "return an object"),
        (joint(".readers + .writers | unique"), "return an object"),
        (joint("{host: .host}"), "a member of `rules`"),
        (of("readers", "{jq: '. + .writers'}"), "up to the resource"),
        (joint("ascii_downcase"), "return an object"),
        (joint("del(.zone)"), "to ignore one"),
        ("{equal: similar}".to_owned(), "in `attributes`"),
    ] {
        let found = messages(&document, &mapping(&entry));
        assert!(found.contains(fix), "{entry}: {found}");
    }
}

#[test]
fn a_wildcard_skips_the_types_that_its_expression_does_not_take() {
    let rules = "rules: [{match: '*:*', equal: {jq: ascii_downcase}}]";
    let (provider, _) = model(&document("patch", properties()), rules);
    let attributes = provider.resources["acme_widget"].attributes.iter();
    let compared: Vec<_> = attributes
        .filter(|(_, attribute)| attribute.has_canonical_form())
        .map(|(name, _)| name.as_str())
        .collect();
    assert_eq!(compared, ["engine", "name", "zone"]);
    assert!(provider.features().any(|feature| feature == "jq"));
}

#[test]
fn only_a_new_expression_is_a_compatible_change() {
    let document = document("patch", properties());
    let [without, with] = ["{}", READERS].map(|entry| model(&document, &mapping(entry)).0);
    for (old, new, is_breaking) in [(&without, &with, false), (&with, &without, true)] {
        let changes = generator::evolve::diff(old, new);
        let found: Vec<_> = changes
            .iter()
            .map(|change| (change.attribute.as_str(), change.breaking))
            .collect();
        assert_eq!(found, [("readers", is_breaking), ("writers", is_breaking)]);
    }
}

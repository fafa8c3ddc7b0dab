//! Outputs that change only with some arguments: `volatile: {with: name}`.

use super::WIDGET;
use super::api::{Api, api, document};
use super::mismatches::text;
use super::writes::mapping;
use serde_json::{Value as Json, json};
use std::sync::atomic::{AtomicU32, Ordering};
use tfsdk_testing::{changes, unknown};

const UNKNOWN: &str = "(known after apply)";

fn properties() -> Json {
    let output = json!({"type": "string", "readOnly": true});
    let rule = json!({"type": "object", "required": ["name"], "properties": {
        "id": output, "label": output, "name": text(), "port": {"type": "integer"}}});
    json!({"note": text(), "size": {"type": "integer", "default": 3}, "handle": output,
        "password": {"type": "string", "format": "password"}, "rules": {"type": "array", "items": rule}})
}

/// The server derives `handle` from `source`, and a rule's `label` from its port. Rules get new ids whenever they are sent.
async fn deriving(source: &'static str, attributes: &str) -> Api {
    let next_id = AtomicU32::new(0);
    let entry = mapping(&format!("{{attributes: {{{attributes}}}}}"));
    api(
        &document("patch", properties()),
        &entry,
        move |store, line, body| {
            store.editing(line, body, |widget| {
                let sum: u32 = widget[source].to_string().bytes().map(u32::from).sum();
                widget["handle"] = json!(format!("h{sum}"));
                if widget["size"].is_null() {
                    widget["size"] = json!(3);
                }
                if body["rules"].is_array() {
                    for rule in widget["rules"].as_array_mut().unwrap() {
                        rule["id"] = json!(format!("r{}", next_id.fetch_add(1, Ordering::Relaxed)));
                        rule["label"] = json!(format!("p{}", rule["port"]));
                    }
                }
            })
        },
    )
    .await
}

async fn planned(api: &mut Api, config: &Json) -> Json {
    changes::json(&api.plan(config).await.planned)
}

fn state(api: &Api) -> Json {
    api.core.state(WIDGET).unwrap().json()
}

/// Applies `config`, and returns whether its plan has kept `handle`.
async fn keeps_handle(api: &mut Api, config: Json) -> bool {
    let is_kept = planned(api, &config).await["handle"] != UNKNOWN;
    api.converges(&config).await;
    assert_eq!(state(api)["handle"], api.first()["handle"], "{config}");
    is_kept
}

#[tokio::test]
async fn only_a_change_of_its_argument_makes_an_output_unknown() {
    let mut api = deriving("name", "handle: {volatile: {with: name}}").await;
    api.converges(&json!({"name": "a", "size": 5})).await;
    assert!(keeps_handle(&mut api, json!({"name": "a", "size": 5, "note": "x"})).await);
    // Only the provider, and not the framework, sees this removal as a change.
    assert!(keeps_handle(&mut api, json!({"name": "a", "note": "x"})).await);
    assert!(!keeps_handle(&mut api, json!({"name": "b", "note": "x"})).await);
    api.import("w1").await;
    assert!(keeps_handle(&mut api, json!({"name": "b", "note": "y"})).await);

    let other = planned(&mut api, &json!({"name": "b", "note": unknown()})).await;
    assert_eq!(other["handle"], api.first()["handle"]);
    let own = planned(&mut api, &json!({"name": unknown(), "note": "y"})).await;
    assert_eq!(own["handle"], UNKNOWN);
}

#[tokio::test]
async fn a_removal_is_a_change_and_a_renamed_argument_has_either_name() {
    for name in ["size", "volume"] {
        let lines = format!("size: {{rename: volume}}, handle: {{volatile: {{with: {name}}}}}");
        let mut api = deriving("size", &lines).await;
        api.converges(&json!({"name": "a", "volume": 5})).await;
        assert!(keeps_handle(&mut api, json!({"name": "b", "volume": 5})).await);
        assert!(!keeps_handle(&mut api, json!({"name": "b"})).await);
    }
}

#[tokio::test]
async fn a_write_only_argument_changes_with_its_version() {
    let handle = "handle: {volatile: {with: password}}";
    for (line, secret, version) in [
        ("{write_only: twin}", "password_wo", "password_wo_version"),
        ("{write_only: true, version: turn}", "password", "turn"),
    ] {
        let mut api = deriving("password", &format!("{handle}, password: {line}")).await;
        let config = |name, value, number| json!({"name": name, secret: value, version: number});
        api.converges(&config("a", "first one", 1)).await;
        assert!(keeps_handle(&mut api, config("b", "first one", 1)).await);
        assert!(!keeps_handle(&mut api, config("b", "second one", 2)).await);
    }
}

#[tokio::test]
async fn a_member_follows_its_list_or_its_own_element() {
    let members =
        "rules.id: {volatile: {with: rules}}, rules.label: {volatile: {with: rules.port}}";
    let list: fn(u32) -> Json =
        |port| json!([{"name": "a", "port": 1}, {"name": "b", "port": port}]);
    let map: fn(u32) -> Json = |port| json!({"a": {"port": 1}, "b": {"port": port}});
    let shapes = [
        ("{order: {key: name}}", list),
        ("{order: ignore}", list),
        ("{type: map, order: {key: name}}", map),
    ];
    for (shape, rules) in shapes {
        let mut api = deriving("name", &format!("{members}, rules: {shape}")).await;
        api.converges(&json!({"name": "a", "rules": rules(2)}))
            .await;
        let renamed = json!({"name": "b", "rules": rules(2)});
        assert_eq!(
            planned(&mut api, &renamed).await["rules"],
            state(&api)["rules"],
            "{shape}"
        );

        let edited = json!({"name": "a", "rules": rules(3)});
        let plan = planned(&mut api, &edited).await["rules"].to_string();
        assert_eq!(plan.matches(UNKNOWN).count(), 3, "{shape}: {plan}");
        assert!(plan.contains(r#""label":"p1""#), "{shape}: {plan}");
        api.apply(&edited).await;
        let stored = state(&api)["rules"].to_string();
        assert!(
            stored.contains("r2") && stored.contains("r3"),
            "{shape}: {stored}"
        );
    }
}

#[tokio::test]
async fn a_false_line_fails_one_apply_and_leaves_the_true_value() {
    let mut api = deriving("note", "handle: {volatile: {with: name}}").await;
    api.converges(&json!({"name": "a", "note": "x"})).await;
    let config = json!({"name": "a", "note": "y"});
    let error = api.fails(&config).await;
    assert!(
        error.contains("has changed `handle`") && error.contains("volatile: true"),
        "{error}"
    );
    assert_eq!(state(&api)["handle"], api.first()["handle"]);
    assert_eq!(state(&api)["note"], "y");
    api.converges(&config).await;
}

#[tokio::test]
async fn a_change_of_others_since_the_plan_is_no_error() {
    let mut api = deriving("password", "handle: {volatile: {with: name}}").await;
    api.converges(&json!({"name": "a"})).await;
    let config = json!({"name": "a", "note": "x"});
    let plan = api.plan(&config).await;
    api.set("password", json!("theirs"));
    api.set("handle", json!("moved"));
    api.core.apply_plan(&plan, config).await.unwrap();
}

#[tokio::test]
async fn a_wildcard_skips_a_resource_without_the_argument() {
    let rules = "rules: [{match: '*:handle', volatile: {with: name}}, \
                 {match: '*:handle', volatile: {with: title}, description: A handle.}]";
    let respond = |store: &mut super::api::Store, line: &str, body: &Json| {
        store.editing(line, body, |widget| widget["handle"] = json!("h"))
    };
    let mut api = api(&document("patch", properties()), rules, respond).await;
    api.converges(&json!({"name": "a"})).await;
    assert!(keeps_handle(&mut api, json!({"name": "a", "note": "x"})).await);
    assert!(!keeps_handle(&mut api, json!({"name": "b", "note": "x"})).await);
}

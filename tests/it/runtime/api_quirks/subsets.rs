//! Imports of a document of which the configuration states only a part.

use crate::runtime::convergence::api::{Api, Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

async fn imported(update: &str, schema: &Json, address: &str, stored: Json) -> Api {
    let mapping =
        format!("resources: {{widget: {{attributes: {{{address}: {{equal: subset}}}}}}}}");
    let mut api = api(
        &document(update, json!({"it": schema})),
        &mapping,
        Store::respond,
    )
    .await;
    api.store()
        .respond("POST /widgets", &json!({"name": "a", "it": stored}));
    api.import("w1").await;
    api
}

fn config(it: Json) -> Json {
    json!({"name": "a", "it": it})
}

/// A schema, the address of the document in it, and its value with a document.
type Place = (Json, &'static str, fn(Json) -> Json);

#[tokio::test]
async fn an_import_has_an_empty_plan_only_if_the_server_has_every_stated_member() {
    let free = json!({"type": "object"});
    let outer = json!({"type": "object", "properties": {"spec": free}});
    let places: [Place; 3] = [
        (free, "it", |one| one),
        (outer.clone(), "it.spec", |one| json!({"spec": one})),
        (
            json!({"type": "array", "items": outer}),
            "it.spec",
            |one| json!([{"spec": one}]),
        ),
    ];
    let stored = json!({"a": 1, "b": {"c": [1, 2], "d": true}, "revision": 7});
    for (schema, address, place) in places {
        for update in ["put", "patch"] {
            let mut api = imported(update, &schema, address, place(stored.clone())).await;
            for (stated, action) in [
                (json!({"a": 1, "b": {"c": [1, 2]}}), Action::NoOp),
                (json!({"a": 2}), Action::Update),
                (json!({"a": 1, "e": false}), Action::Update),
                (json!({"b": {"c": [1]}}), Action::Update),
                (json!({"b": {"d": null}}), Action::Update),
            ] {
                let plan = api.plan(&config(place(stated.to_string().into()))).await;
                assert_eq!(plan.action, action, "{address}: {stated}");
            }
        }
    }
}

#[tokio::test]
async fn later_changes_of_an_imported_subset_are_seen() {
    let mut api = imported(
        "put",
        &json!({"type": "object"}),
        "it",
        json!({"a": 1, "b": 2}),
    )
    .await;
    let mut config = config(json!(r#"{"a":1}"#));
    api.set("it", json!({"a": 1, "b": 3, "c": 4}));
    api.plan(&config).await.expect_empty();
    api.set("it", json!({"a": 5, "b": 3}));
    assert_eq!(api.plan(&config).await.action, Action::Update);
    api.set("it", json!({"a": 1, "b": 3}));
    config["name"] = json!("b");
    api.converges(&config).await;
    assert_eq!(api.first()["name"], "b");
}

//! Servers on which null, an empty value and a default stand for each other.

use super::api::{Api, Store, api, document};
use serde_json::json;
use tfsdk_testing::Action;

/// The server ignores null for `enabled`, except that a widget without that flag gets `default`.
async fn with_flag(method: &str, default: bool) -> Api {
    let document = document(
        method,
        json!({"enabled": {"type": "boolean", "nullable": true}}),
    );
    api(&document, "version: 5", move |store, line, body| {
        let mut body = body.clone();
        if let Some(properties) = body.as_object_mut() {
            properties.retain(|_, value| !value.is_null());
        }
        store.editing(line, &body, |widget| {
            widget["enabled"] = json!(widget["enabled"].as_bool().unwrap_or(default));
        })
    })
    .await
}

#[tokio::test]
async fn a_removed_flag_that_stays_true_stays_a_diff() {
    for method in ["put", "patch"] {
        let (mut api, unset) = (with_flag(method, true).await, json!({"name": "a"}));
        api.converges(&json!({"name": "a", "enabled": true})).await;
        for _ in 0..2 {
            assert!(api.fails(&unset).await.contains("still returns a value"));
            assert_eq!(api.plan(&unset).await.action, Action::Update, "{method}");
        }
        assert_eq!(api.first()["enabled"], true);
        api.converges(&json!({"name": "b", "enabled": false})).await;
        assert_eq!(api.first()["enabled"], false);
    }
}

#[tokio::test]
async fn a_removed_flag_that_is_not_back_at_its_known_default_stays_a_diff() {
    let (mut api, unset) = (with_flag("patch", false).await, json!({"name": "a"}));
    api.converges(&unset).await;
    api.converges(&json!({"name": "a", "enabled": true})).await;
    for _ in 0..2 {
        assert!(api.fails(&unset).await.contains("still returns a value"));
    }
    assert_eq!(api.plan(&unset).await.action, Action::Update);
}

#[tokio::test]
async fn an_added_key_of_a_json_value_is_drift_unless_it_is_null() {
    let document = document("put", json!({"data": {"type": "object"}}));
    let mut api = api(&document, "version: 5", Store::respond).await;
    let config = json!({"name": "a", "data": r#"{"a":1}"#});
    api.converges(&config).await;
    for (added, action) in [(json!(null), Action::NoOp), (json!(2), Action::Update)] {
        api.set("data", json!({"a": 1, "b": added}));
        assert_eq!(api.plan(&config).await.action, action);
    }
}

#[tokio::test]
async fn configured_empty_values_need_one_update_after_an_import() {
    let text = json!({"type": "string"});
    let document = document(
        "put",
        json!({"note": text, "tags": {"type": "array", "items": text}}),
    );
    let mut api = api(&document, "version: 5", Store::respond).await;
    let config = json!({"name": "a", "note": "", "tags": []});
    api.converges(&config).await;
    api.import("w1").await;
    assert_eq!(api.plan(&json!({"name": "a"})).await.action, Action::NoOp);
    assert_eq!(api.plan(&config).await.action, Action::Update);
    api.converges(&config).await;
}

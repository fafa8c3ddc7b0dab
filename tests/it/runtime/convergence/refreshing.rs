//! Terraform counts any change that a refresh makes as drift, also one of the private data.

use super::WIDGET;
use super::api::{Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::value::to_json;

#[tokio::test]
async fn the_private_data_of_every_release_stays_and_updates_keep_undocumented_members() {
    for private in [
        None,
        Some(""),
        Some(r#"{"endpoint":"q83vEjRWeJCr","etag":null,"underway":null}"#),
        Some(
            r#"{"endpoint":"q83vEjRWeJCr","undocumented":true,"unread_since":"1700000000000000"}"#,
        ),
    ] {
        let mut api = api(&document("put", json!({})), "", Store::respond).await;
        api.apply(&json!({"name": "a"})).await;
        api.set("networks", json!(["10.0.0.0/8"]));
        let mut stored = api.core.state(WIDGET).unwrap().clone();
        stored.private = private.map_or(stored.private, Into::into);
        api.core.set_state(WIDGET, Some(stored.clone()));
        api.core.refresh(WIDGET).await.unwrap();
        assert_eq!(api.core.state(WIDGET), Some(&stored));
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["networks"], json!(["10.0.0.0/8"]));
    }
}

/// The server fills in the `note` of the configured rule, which the state hides. That of someone else's rule is drift.
#[tokio::test]
async fn a_second_refresh_keeps_the_state_of_a_list_that_others_have_changed() {
    let text = json!({"type": "string"});
    let rule = json!({"type": "object", "properties": {"port": text, "note": text}});
    let own = json!({"port": "8", "note": "auto"});
    let foreign = json!({"port": "1", "note": "auto"});
    let shown = json!({"port": "8", "note": null});
    for is_set in [false, true] {
        for (drifts, expected) in [
            (vec![json!([foreign, own])], json!([foreign, shown])),
            (vec![json!([]), json!([foreign])], json!([foreign])),
        ] {
            let rules = json!({"type": "array", "uniqueItems": is_set, "items": rule});
            let document = document("put", json!({"rules": rules}));
            let mut api = api(&document, "", |store, line, body| {
                store.editing(line, body, |widget| {
                    widget["rules"][0]["note"] = json!("auto");
                })
            })
            .await;
            let config = json!({"name": "a", "rules": [{"port": "8"}]});
            api.converges(&config).await;
            for rules in drifts {
                api.set("rules", rules);
                api.core.refresh(WIDGET).await.unwrap();
            }
            let first = api.core.state(WIDGET).cloned();
            api.core.refresh(WIDGET).await.unwrap();
            assert_eq!(api.core.state(WIDGET), first.as_ref());

            let prior = to_json(&api.plan(&config).await.prior);
            let mut rules = serde_json::from_str::<Json>(&prior).unwrap()["rules"].take();
            (rules.as_array_mut().unwrap()).sort_by_key(|rule| rule["port"].to_string());
            assert_eq!(rules, expected);
            api.converges(&config).await;
        }
    }
}

//! Under `own: listed`, a dropped element is removed if the server clears it, although reads go on naming it.

use super::api::{Api, api, document};
use super::hidden_parts::map_of;
use super::unconverted::mapping;
use serde_json::{Value as Json, json};

/// A server that lists `host` and `port`, and gives one that a write omits the value `unset`.
async fn relay(keys: &str, unset: Json) -> Api {
    let text = json!({"type": "string"});
    let setting = json!({"type": "object", "required": ["name"], "properties": {"name": text, "value": text}});
    let document = document(
        "put",
        json!({"settings": {"type": "array", "items": setting}}),
    );
    api(&document, &mapping(keys), move |store, line, body| {
        store.editing(line, body, |widget| {
            let sent = widget["settings"].as_array().cloned().unwrap_or_default();
            widget["settings"] = json!(["host", "port"].map(|name| {
                let setting = sent.iter().find(|setting| setting["name"] == name);
                setting
                    .cloned()
                    .unwrap_or_else(|| json!({"name": name, "value": unset}))
            }));
        })
    })
    .await
}

const LISTED: &str = "attributes: {settings: {own: listed, order: {key: name}}}";

fn settings(names: &[&str]) -> Json {
    let settings = names
        .iter()
        .map(|name| json!({"name": name, "value": "set"}));
    json!({"name": "a", "settings": settings.collect::<Json>()})
}

#[tokio::test]
async fn an_element_without_its_value_is_removed_and_can_come_back() {
    for unset in [Json::Null, json!("")] {
        let mut api = relay(LISTED, unset.clone()).await;
        api.converges(&settings(&["host", "port"])).await;
        api.converges(&settings(&["host"])).await;
        assert_eq!(api.first()["settings"][1]["value"], unset);
        api.converges(&settings(&["host", "port"])).await;
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.first()["settings"][0]["value"], unset);
    }
}

#[tokio::test]
async fn an_element_that_keeps_its_value_is_not() {
    let mut api = relay(LISTED, json!("set")).await;
    api.converges(&settings(&["host", "port"])).await;
    let error = api.fails(&settings(&["host"])).await;
    assert!(error.contains("settings"), "{error}");
}

#[tokio::test]
async fn an_entry_of_a_map_is_removed_if_it_is_empty() {
    let document = document("put", json!({"settings": map_of("string")}));
    let mapping = mapping("attributes: {settings: {own: listed}}");
    let mut api = api(&document, &mapping, |store, line, body| {
        store.editing(line, body, |widget| {
            let port = widget["settings"]["port"].as_str().unwrap_or_default();
            widget["settings"]["port"] = json!(port);
        })
    })
    .await;
    api.converges(&json!({"name": "a", "settings": {"host": "h", "port": "1"}}))
        .await;
    api.converges(&json!({"name": "a", "settings": {"host": "h"}}))
        .await;
    assert_eq!(api.first()["settings"], json!({"host": "h", "port": ""}));
}

#[tokio::test]
async fn a_new_element_overwrites_no_value_of_others() {
    let mut api = relay(LISTED, Json::Null).await;
    api.converges(&settings(&["host"])).await;
    let with_port =
        |value| json!([{"name": "host", "value": "set"}, {"name": "port", "value": value}]);
    api.set("settings", with_port("theirs"));
    let error = api.fails(&settings(&["host", "port"])).await;
    assert!(error.contains("already has one"), "{error}");
    assert_eq!(api.first()["settings"], with_port("theirs"));

    api.converges(&json!({"name": "a", "settings": with_port("theirs")}))
        .await;
    api.converges(&settings(&["host", "port"])).await;
    assert_eq!(api.first()["settings"], with_port("set"));
}

//! A new release of the provider gives a create-only secret a version.

use super::WIDGET;
use super::api::{Api, api, document, text_of};
use super::writes::{hiding, password};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// An object that was created with the password `first`, which the state has.
async fn upgraded() -> Api {
    let mut document = document("patch", json!({"password": password()}));
    let update = "/paths/~1widgets~1{id}/patch/requestBody/content/application~1json/schema";
    document.pointer_mut(update).unwrap()["properties"] = json!({"name": {"type": "string"}});
    let mut api = api(&document, "", hiding).await;
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    let versioned = "resources: {widget: {attributes: {password: {write_only: true, version: password_version}}}}";
    api.next_run(&document, versioned, &[WIDGET.to_owned()])
        .await;
    api
}

#[tokio::test]
async fn a_value_that_differs_from_the_stored_one_replaces_the_object() {
    for version in [Json::Null, json!(1)] {
        let mut api = upgraded().await;
        let config = json!({"name": "a", "password": "second", "password_version": version});
        api.converges(&config).await;
        assert_eq!(api.ids(), ["w2"], "{version}");
        assert_eq!(api.store().widgets["w2"]["password"], "second");
    }
}

#[tokio::test]
async fn the_stored_value_keeps_the_object_without_a_warning() {
    for version in [Json::Null, json!(1)] {
        let mut api = upgraded().await;
        let mut config = json!({"name": "a", "password": "first", "password_version": version});
        assert_eq!(text_of(&api.plan(&config).await.warnings), "");
        api.converges(&config).await;
        assert_eq!(api.ids(), ["w1"], "{version}");
        let private = &api.core.state(WIDGET).unwrap().private;
        assert!(!String::from_utf8_lossy(private).contains("first"));

        config["password"] = json!("second");
        config["password_version"] = json!(version.as_u64().map(|version| version + 1));
        api.plan(&config).await.expect(Action::Replace);
    }
}

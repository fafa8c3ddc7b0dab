//! Terraform counts any change that a refresh makes as drift, also one of the private data.

use super::WIDGET;
use super::api::{Store, api, document};
use serde_json::json;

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

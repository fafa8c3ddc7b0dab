//! An update takes nothing from the configuration that `ignore_changes` has kept out of its plan.

use super::api::{Store, api, document};
use super::mismatches::text;
use super::writes::{hiding, mapping, password};
use serde_json::{Value as Json, json};

fn ignoring(mut config: Json, address: &str) -> Json {
    config["lifecycle"] = json!({"ignore_changes": [address]});
    config
}

#[tokio::test]
async fn an_imported_password_survives_its_placeholder() {
    let document = document("patch", json!({"note": text(), "password": password()}));
    for entry in [
        "{}",
        "{write_only: true}",
        "{write_only: true, version: round}",
    ] {
        let mapping = mapping(&format!("{{attributes: {{password: {entry}}}}}"));
        let mut api = api(&document, &mapping, hiding).await;
        api.converges(&json!({"name": "a", "password": "the real one"}))
            .await;
        api.import("w1").await;
        let config = json!({"name": "a", "note": "new", "password": "placeholder"});
        api.converges(&ignoring(config, "password")).await;
        assert_eq!(api.first()["note"], "new", "{entry}");
        assert_eq!(api.first()["password"], "the real one", "{entry}");
    }
}

#[tokio::test]
async fn a_full_update_stops_since_it_cannot_keep_an_ignored_write_only_value() {
    let document = document("put", json!({"password": password()}));
    let mapping = mapping("{attributes: {password: {write_only: true}}}");
    let mut api = api(&document, &mapping, hiding).await;
    let config = |name| ignoring(json!({"name": name, "password": "first"}), "password");
    api.converges(&config("a")).await;
    api.stops(&config("b"), "`password`").await;
}

#[tokio::test]
async fn an_ignored_value_may_be_added_or_removed() {
    let properties = json!({"note": text(), "size": {"type": "integer"}});
    for method in ["put", "patch"] {
        let mut api = api(&document(method, properties.clone()), "", Store::respond).await;
        api.converges(&json!({"name": "a", "note": "kept"})).await;
        api.converges(&ignoring(json!({"name": "b"}), "note")).await;
        let config = json!({"name": "c", "note": "kept", "size": 3});
        api.converges(&ignoring(config, "size")).await;
        assert_eq!(
            api.first(),
            json!({"id": "w1", "name": "c", "note": "kept"})
        );
    }
}

#[tokio::test]
async fn a_versioned_value_is_cleared_as_the_mapping_says_unless_it_is_ignored() {
    let document = document("patch", json!({"password": password()}));
    for (clear, cleared) in [("send_null", Json::Null), ("send_empty", json!(""))] {
        let entry = format!("{{write_only: true, version: round, clear: {clear}}}");
        let mapping = mapping(&format!("{{attributes: {{password: {entry}}}}}"));
        let mut api = api(&document, &mapping, hiding).await;
        let config = json!({"name": "a", "password": "open sesame"});
        api.converges(&config).await;
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.first()["password"], cleared);
        api.converges(&config).await;
        api.converges(&ignoring(config, "password")).await;
        assert_eq!(api.first()["password"], "open sesame");
    }
}

//! States that another branch of the provider has written, with the same schema version and other steps.

use super::{core, drinks};
use generator::model::Provider;
use serde_json::{Value as Json, json};
use tfsdk_testing::Instance;

const PROPERTIES: &str = "colour: {type: string}, token: {type: string, writeOnly: true}";

fn renaming(previous: &Provider, renames: &str) -> Provider {
    drinks(
        Some(previous),
        PROPERTIES,
        &format!("attributes: {{{renames}}}"),
    )
}

/// A state of version 1 as `model` reads it, without a refresh.
async fn read(model: &Provider, state: Json) -> Result<Json, String> {
    let mut model = model.clone();
    let drink = model.resources.get_mut("bar_drink").expect("a drink");
    drink.operations.read = None;
    let mut core = core(&model, "http://127.0.0.1:1").await;
    let stored = Instance {
        schema_version: 1,
        attributes: state.to_string(),
        private: Default::default(),
        tainted: false,
    };
    core.set_state("bar_drink.a", Some(stored));
    let refreshed = core.refresh("bar_drink.a").await;
    refreshed.map_err(|failure| failure.to_string())?;
    Ok(core.state("bar_drink.a").expect("a state").json())
}

#[tokio::test]
async fn after_a_merge_a_state_gets_the_steps_that_it_has_skipped() {
    let ours = renaming(&drinks(None, PROPERTIES, ""), "token: {rename: api_token}");
    let merged = renaming(&ours, "token: {rename: key}, colour: {rename: color}");
    let theirs = json!({"id": "1", "color": "red", "token": "once"});
    assert_eq!(
        read(&merged, theirs).await,
        Ok(json!({"id": "1", "color": "red", "key": "once"}))
    );
    let renamed = json!({"id": "1", "colour": "red", "secret": "once"});
    let error = read(&merged, renamed).await.unwrap_err();
    assert!(
        error.contains("lacks `key`") && !error.contains("once"),
        "{error}"
    );
}

/// Terraform removes the unknown attributes from such a state before the provider sees it.
#[tokio::test]
async fn a_state_of_the_same_version_is_refused_rather_than_lose_what_only_it_has() {
    let first = drinks(None, PROPERTIES, "");
    for renames in ["token: {rename: key}", "colour: {rename: color}"] {
        let error = read(&renaming(&first, renames), json!({"id": "1"}))
            .await
            .unwrap_err();
        assert!(error.contains("another history"), "{error}");
    }
    let ours = renaming(&first, "colour: {rename: color}");
    // A refresh restores the colour, and the other state is from before `token` was added.
    for state in [
        json!({"id": "1", "token": "once"}),
        json!({"id": "1", "color": "red"}),
    ] {
        assert_eq!(
            read(&ours, state.clone()).await.unwrap()["token"],
            state["token"]
        );
    }
}

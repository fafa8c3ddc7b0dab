//! A 403 that the mapping lists under `gone` counts only if nothing shows a lost permission.

use super::WIDGET;
use super::api::{Api, Response, Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::Refreshed;

const MAPPING: &str = "defaults: {gone: [404, {status: 403, body: access denied}]}";

fn denial() -> Response {
    (403, json!({"message": "access denied"}))
}

/// Returns 403 for a missing widget, and for the paths of `denied` once `store.count` is set.
fn denying(denied: fn(&str) -> bool) -> impl Fn(&mut Store, &str, &Json) -> Response {
    move |store, line, body| {
        let (_, path) = line.split_once(' ').unwrap();
        match () {
            () if store.count > 0 && denied(path) => denial(),
            () if !path.contains("/widgets") => (200, json!([])),
            () => match store.respond(&line.replace("/shelves/s", ""), body) {
                (404, _) => denial(),
                other => other,
            },
        }
    }
}

/// Widgets below a shelf.
fn nested() -> Json {
    let mut document = document("put", json!({}));
    let shelf =
        json!({"name": "shelf", "in": "path", "required": true, "schema": {"type": "string"}});
    let paths = document["paths"].as_object().unwrap().clone();
    let below = paths.into_iter().map(|(path, mut item)| {
        let own = item["parameters"].as_array().cloned().unwrap_or_default();
        item["parameters"] = [vec![shelf.clone()], own].concat().into();
        (format!("/shelves/{{shelf}}{path}"), item)
    });
    document["paths"] = below.collect();
    document
}

async fn denied_after_create(document: &Json, config: Json, denied: fn(&str) -> bool) -> Api {
    let mut api = api(document, MAPPING, denying(denied)).await;
    api.converges(&config).await;
    api.store().count = 1;
    api
}

async fn assert_kept(api: &mut Api, why: &str) {
    let error = api.core.refresh(WIDGET).await.unwrap_err().to_string();
    assert!(error.contains("403") && error.contains(why), "{error}");
    assert!(api.core.state(WIDGET).is_some());
}

#[tokio::test]
async fn the_list_decides() {
    let (document, config) = (document("put", json!({})), json!({"name": "a"}));
    let mut api = denied_after_create(&document, config, |path| path != "/widgets").await;
    assert_kept(&mut api, "list still has the object").await;
    api.store().widgets.clear();
    assert_eq!(api.core.refresh(WIDGET).await.unwrap(), Refreshed::Gone);
}

#[tokio::test]
async fn an_object_stays_if_every_path_is_denied() {
    for (document, config) in [
        (document("put", json!({})), json!({"name": "a"})),
        (nested(), json!({"name": "a", "shelf": "s"})),
    ] {
        let mut api = denied_after_create(&document, config, |_| true).await;
        assert_kept(&mut api, "are denied too").await;
        api.store().count = 0;
        assert_eq!(
            api.core.refresh(WIDGET).await.unwrap(),
            Refreshed::Unchanged
        );
    }
}

#[tokio::test]
async fn an_object_is_gone_with_its_parent_if_a_path_above_responds() {
    let config = json!({"name": "a", "shelf": "s"});
    let mut api = denied_after_create(&nested(), config, |path| path != "/shelves").await;
    assert_eq!(api.core.refresh(WIDGET).await.unwrap(), Refreshed::Gone);
}

#[tokio::test]
async fn without_a_list_the_mapping_decides() {
    let mut document = document("put", json!({}));
    let collection = document["paths"]["/widgets"].as_object_mut().unwrap();
    collection.remove("get");
    let mut api = denied_after_create(&document, json!({"name": "a"}), |_| true).await;
    assert_eq!(api.core.refresh(WIDGET).await.unwrap(), Refreshed::Gone);
}

#[tokio::test]
async fn a_denied_delete_of_a_listed_object_fails() {
    let (document, config) = (document("put", json!({})), json!({"name": "a"}));
    let mut api = api(&document, MAPPING, denying(|path| path != "/widgets")).await;
    api.converges(&config).await;
    let mut plan = api.plan(&config).await;
    plan.action = tfsdk_testing::Action::Delete;
    api.store().count = 1;
    assert!(api.core.apply_plan(&plan, config.clone()).await.is_err());
    assert!(api.core.state(WIDGET).is_some());
    api.store().widgets.clear();
    api.core.apply_plan(&plan, config).await.unwrap();
}

//! Responses of 404 and 403, weighed against the list and the age of the object.

use super::WIDGET;
use super::api::{Response, Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// The next `store.count` requests for an item get `status`.
fn hiding(status: u16) -> impl Fn(&mut Store, &str, &Json) -> Response {
    move |store, line, body| {
        if line.contains("/widgets/") && store.count > 0 {
            store.count -= 1;
            return (status, json!({"message": "no such widget"}));
        }
        store.respond(line, body)
    }
}

#[tokio::test]
async fn a_list_that_has_the_object_outweighs_a_404() {
    let mut api = api(&document("put", json!({})), "", hiding(404)).await;
    let config = json!({"name": "a"});
    api.converges(&config).await;
    api.store().count = usize::MAX;
    let mut plan = api.plan(&config).await;
    plan.expect_empty();
    plan.action = Action::Delete;
    let error = api
        .core
        .apply_plan(&plan, config.clone())
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("list still has the object"), "{error}");
    api.store().widgets.clear();
    assert_eq!(api.plan(&config).await.action, Action::Create);
}

#[tokio::test]
async fn a_new_object_is_waited_for_without_a_list() {
    let mut document = document("put", json!({}));
    document["paths"]["/widgets"]
        .as_object_mut()
        .unwrap()
        .remove("get");
    // The default is 15 seconds of real time, so only the longer limit has to outlast pauses.
    let patient = "resources: {widget: {consistency: {read_retry: 10m}}}";
    for (mapping, missed_reads) in [("", 1), (patient, 3)] {
        let mut api = api(&document, mapping, hiding(404)).await;
        let config = json!({"name": "a"});
        api.apply(&config).await;
        api.store().count = missed_reads;
        api.plan(&config).await.expect_empty();
        api.store().count = usize::MAX;
        api.lines();
        assert_eq!(api.plan(&config).await.action, Action::Create);
        assert_eq!(api.lines(), ["GET /widgets/w1"]);
    }
}

#[tokio::test]
async fn the_update_that_completes_a_create_tolerates_404() {
    let mut document = document("patch", json!({"colour": text()}));
    let schema = document.pointer_mut(
        "/paths/~1widgets/post/requestBody/content/application~1json/schema/properties",
    );
    schema.unwrap().as_object_mut().unwrap().remove("colour");
    let mut api = api(&document, "", hiding(404)).await;
    api.store().count = 2;
    api.converges(&json!({"name": "a", "colour": "red"})).await;
}

#[tokio::test]
async fn no_list_settles_a_403() {
    for is_complete in [true, false] {
        let mut api = api(
            &document("put", json!({})),
            "",
            move |store, line, body| match line {
                "GET /widgets" if !is_complete => (403, json!({})),
                _ => hiding(403)(store, line, body),
            },
        )
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.store().count = usize::MAX;
        assert!(api.core.refresh(WIDGET).await.is_err());
        api.store().widgets.clear();
        assert!(api.core.refresh(WIDGET).await.is_err());
        assert!(api.core.state(WIDGET).is_some());
    }
}

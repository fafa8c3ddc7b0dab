//! Lifecycles of objects whose id is in the query or the body, on servers that accept only the documented request.

use super::WIDGET;
use super::api::{Api, Response, Store, api};
use crate::generation::inference::conventions::document;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const REST: &str = "post /widgets New=name!,size Widget=id,name,size
                    get /widgets/{id} - Widget=id,name,size
                    delete /widgets/{id} - -";

/// `as_rest` translates a request for the store; `None` if it is not in the API's style.
async fn converges(
    calls: &str,
    as_rest: impl Fn(&str, &Json) -> Option<(String, Json)> + Send + 'static,
) {
    let mut document = document(calls);
    document["info"]["title"] = json!("Acme");
    let respond = move |store: &mut Store, line: &str, body: &Json| -> Response {
        match as_rest(line, body) {
            Some((line, body)) => store.respond(&line, &body),
            None => (400, json!({"message": format!("unexpected {line} {body}")})),
        }
    };
    let mut api = api(&document, "", respond).await;
    api.converges(&json!({"name": "a", "size": "small"})).await;
    let config = json!({"name": "b", "size": "large"});
    assert_eq!(api.plan(&config).await.action, Action::Update);
    api.converges(&config).await;
    assert_eq!(
        api.first(),
        json!({"id": "w1", "name": "b", "size": "large"})
    );
    api.set("size", json!("drifted"));
    api.converges(&config).await;
    assert_eq!(api.first()["size"], "large");
    api.import("w1").await;
    assert_eq!(api.plan(&config).await.action, Action::NoOp);
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(api.ids(), [""; 0]);
}

/// A REST API with an update of another style.
async fn updates(call: &str, values: impl Fn(&str, &Json) -> Option<Json> + Send + 'static) {
    converges(&format!("{REST}\n{call}"), move |line, body| {
        match line.starts_with("PUT") {
            true => Some(("PATCH /widgets/w1".to_owned(), values(line, body)?)),
            false => Some((line.to_owned(), body.clone())),
        }
    })
    .await;
}

#[tokio::test]
async fn every_request_may_be_a_post_with_the_id_in_its_body() {
    let calls = "post /widgets.create name!,size Widget=id,name,size
                 post /widgets.info widgetId! Widget=id,name,size
                 post /widgets.update widgetId!,name,size Widget=id,name,size
                 post /widgets.delete widgetId! -";
    converges(calls, |line, body| {
        let mut values = body.clone();
        let id = values.as_object_mut()?.remove("widgetId");
        let method = match (line, &id) {
            ("POST /widgets.create", None) => return Some(("POST /widgets".to_owned(), values)),
            ("POST /widgets.info", _) if values == json!({}) => "GET",
            ("POST /widgets.update", _) => "PATCH",
            ("POST /widgets.delete", _) if values == json!({}) => "DELETE",
            _ => return None,
        };
        Some((format!("{method} /widgets/{}", id?.as_str()?), values))
    })
    .await;
}

#[tokio::test]
async fn an_update_may_take_a_list_of_objects() {
    updates(
        "put /widgets *id!,name,size,note - Update widgets",
        |_, body| Some(body[0].clone()).filter(|one| one["id"] == "w1" && body[1].is_null()),
    )
    .await;
}

#[tokio::test]
async fn an_update_may_take_the_id_beside_an_envelope() {
    updates("put /widgets widgetId!,change@New -", |_, body| {
        (body["widgetId"] == "w1").then(|| body["change"].clone())
    })
    .await;
}

#[tokio::test]
async fn an_update_may_take_its_values_in_the_query() {
    updates("put /widgets/{id}?name&size - -", |line, body| {
        let query = line
            .strip_prefix("PUT /widgets/w1?")
            .filter(|_| body.is_null())?;
        query.split('&').map(|pair| pair.split_once('=')).collect()
    })
    .await;
}

#[tokio::test]
async fn an_update_without_a_schema_gets_the_body_of_the_create() {
    updates("put /widgets/{id} - - Update a widget", |_, body| {
        Some(body.clone()).filter(Json::is_object)
    })
    .await;
}

const UNRELATED_NAMES: &str = "post /CreateWidget name! widgetId
                               post /GetWidget widgetId! id,name
                               post /DeleteWidget ids[]! -";

/// An API whose create returns `created`.
async fn with_unrelated_names(created: Json) -> Api {
    let mut document = document(UNRELATED_NAMES);
    document["info"]["title"] = json!("Acme");
    api(&document, "", move |store, line, body| {
        let item = |method: &str, id: &Json| format!("{method} /widgets/{}", id.as_str().unwrap());
        match line {
            "POST /CreateWidget" => (store.respond("POST /widgets", body).0, created.clone()),
            "POST /GetWidget" => store.respond(&item("GET", &body["widgetId"]), body),
            _ => store.respond(&item("DELETE", &body["ids"][0]), body),
        }
    })
    .await
}

#[tokio::test]
async fn each_operation_may_have_its_own_name_for_the_id() {
    let mut api = with_unrelated_names(json!({"widgetId": "w1"})).await;
    api.converges(&json!({"name": "a"})).await;
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(api.ids(), [""; 0]);
}

#[tokio::test]
async fn no_request_is_sent_without_the_id() {
    let mut api = with_unrelated_names(json!({})).await;
    let error = api.try_apply(&json!({"name": "a"})).await.unwrap_err();
    assert!(error.contains("lacks `id`"), "{error}");
    assert_eq!(api.lines(), ["POST /CreateWidget"]);
}

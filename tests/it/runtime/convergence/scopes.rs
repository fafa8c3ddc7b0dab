//! `provider.parameters` with `in`: a default for a property of the body, or for a query parameter.

use super::WIDGET;
use super::api::{Api, api};
use crate::language::{lowered_after, regenerated};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const MAPPING: &str = "provider: {parameters: {org_id: {in: [body, query]}}}";

fn document(create: &str, update: &str, query: &str) -> Json {
    let widget = if create.contains("orgId") {
        "W=id,name,orgId"
    } else {
        "W=id,name"
    };
    let mut document = crate::generation::inference::conventions::document(&format!(
        "post /widgets{query} {create} {widget}\nget /widgets{query} - *{widget}\nget /widgets/{{id}}{query} - {widget}
         patch /widgets/{{id}}{query} {update} {widget}\ndelete /widgets/{{id}}{query} - -"
    ));
    document["info"]["title"] = json!("Acme");
    document
}

async fn serve(document: &Json) -> Api {
    api(document, MAPPING, |store, line, body| {
        store.respond(line.split('?').next().unwrap(), body)
    })
    .await
}

async fn default_to(api: &mut Api, org: Option<&str>) {
    let block = json!({"endpoint": api.server.url, "org_id": org});
    api.core.configure(block).await.unwrap();
}

#[tokio::test]
async fn a_default_in_the_body_acts_like_a_configured_value() {
    for (update, action) in [("name,orgId", Action::Update), ("name", Action::Replace)] {
        let (mut api, config) = (
            serve(&document("name!,orgId!", update, "")).await,
            json!({"name": "a"}),
        );
        let error = api.core.plan(WIDGET, config.clone()).await.unwrap_err();
        assert!(error.to_string().contains("ACME_ORG_ID"), "{error}");
        default_to(&mut api, Some("north")).await;
        api.converges(&config).await;
        assert_eq!(api.first()["orgId"], "north");
        default_to(&mut api, None).await;
        api.import("w1").await;
        api.plan(&config).await.expect(Action::NoOp);
        default_to(&mut api, Some("south")).await;
        api.plan(&json!({"name": "a", "org_id": "north"}))
            .await
            .expect(Action::NoOp);
        api.plan(&config).await.expect(action);
        api.converges(&config).await;
        assert_eq!(
            api.store().widgets.values().next().unwrap()["orgId"],
            "south"
        );
    }
}

#[tokio::test]
async fn an_optional_value_needs_no_default() {
    for document in [
        document("name!,orgId", "name", ""),
        document("name!", "name", "?orgId"),
    ] {
        let mut api = serve(&document).await;
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.first(), json!({"id": "w1", "name": "a"}));
        assert_eq!(api.lines()[..2], ["GET /widgets", "POST /widgets"]);
    }
}

#[tokio::test]
async fn every_request_has_the_default_in_its_query() {
    for query in ["?orgId", "?orgId!"] {
        let mut api = serve(&document("name!", "name", query)).await;
        default_to(&mut api, Some("north")).await;
        api.converges(&json!({"name": "a"})).await;
        for id in ["w1", "name:a"] {
            api.import(id).await;
            api.plan(&json!({"name": "a"})).await.expect(Action::NoOp);
        }
        api.converges(&json!({"name": "b"})).await;
        for (source, arguments) in [
            ("acme_widget", json!({"name": "b"})),
            ("acme_widget", json!({"id": "w1"})),
            ("acme_widgets", json!({})),
        ] {
            api.core.read_data_source(source, arguments).await.unwrap();
        }
        api.core.destroy(WIDGET).await.unwrap();
        let lines = api.lines();
        assert!(
            lines.iter().all(|line| line.ends_with("?orgId=north")),
            "{lines:?}"
        );
    }
}

#[tokio::test]
async fn a_lookup_stays_in_the_default_scope_and_an_id_does_not() {
    let mut api = serve(&document("name!,orgId!", "name", "")).await;
    for org in ["north", "south"] {
        api.store()
            .respond("POST /widgets", &json!({"name": "a", "orgId": org}));
    }
    default_to(&mut api, Some("south")).await;
    for (arguments, import, org) in [
        (json!({"name": "a"}), "name:a", "south"),
        (
            json!({"name": "a", "org_id": "north"}),
            "name:a,org_id:north",
            "north",
        ),
        (json!({"id": "w1"}), "w1", "north"),
    ] {
        let found = api
            .core
            .read_data_source("acme_widget", arguments)
            .await
            .unwrap();
        api.import(import).await;
        let state = api.core.state(WIDGET).unwrap().json();
        assert_eq!([&found["org_id"], &state["org_id"]], [org; 2]);
        assert_eq!(found["id"], state["id"]);
    }
}

#[test]
fn only_in_asks_for_it_also_under_the_lock() {
    for document in [
        document("name!,orgId!", "name", ""),
        document("name!", "name", "?orgId"),
    ] {
        for mapping in [
            "provider: {parameters: {org_id: {}}}",
            &MAPPING.replace("org_id", "org"),
        ] {
            let (model, messages) = lowered_after(None, &document, mapping);
            assert!(
                model.is_none() && messages[0].message.contains("`in`"),
                "{messages:?}"
            );
        }
        let before = regenerated(None, &document, "version: 4");
        let [fresh, locked] = [None, Some(&before)]
            .map(|lock| regenerated(lock, &document, MAPPING).resources["acme_widget"].clone());
        assert_eq!(locked.from_provider["org_id"], "org_id");
        assert_eq!(locked.operations, fresh.operations);
        assert_eq!(locked.attributes["org_id"], fresh.attributes["org_id"]);
    }
}

#[tokio::test]
async fn a_scope_in_the_query_locates_the_object_in_lists_imports_and_plans() {
    for query in ["?orgId", "?orgId!"] {
        let (mut api, config) = (
            serve(&document("name!", "name", query)).await,
            json!({"name": "a"}),
        );
        default_to(&mut api, Some("north")).await;
        api.converges(&config).await;
        let listed = api
            .core
            .list("acme_widget", json!({}), tfsdk_testing::Objects::Omitted, 9)
            .await;
        assert_eq!(listed.unwrap().len(), 1);
        default_to(&mut api, Some("south")).await;
        api.plan(&config).await.expect(Action::Replace);
        api.import("org_id:north,id:w1").await;
        assert_eq!(api.lines().pop().unwrap(), "GET /widgets/w1?orgId=north");
    }
}

#[tokio::test]
async fn a_first_default_leaves_existing_objects_alone() {
    for document in [
        document("name!", "name", "?orgId"),
        document("name!,orgId", "name", ""),
        document("name!,orgId", "name,orgId", ""),
    ] {
        let mut api = serve(&document).await;
        api.converges(&json!({"name": "a"})).await;
        default_to(&mut api, Some("north")).await;
        api.plan(&json!({"name": "a"})).await.expect(Action::NoOp);
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.core.state(WIDGET).unwrap().get("/org_id"), Json::Null);
        assert_eq!(api.first(), json!({"id": "w1", "name": "b"}));
        assert!(api.lines().iter().all(|line| !line.contains("north")));
    }
}

#[tokio::test]
async fn an_import_claims_no_scope_that_its_read_cannot_confirm() {
    let mut document = document("name!", "name", "");
    let create = &mut document["paths"]["/widgets"]["post"]["requestBody"]["content"];
    create["application/json"]["schema"]["properties"]["orgId"] = json!({"type": "string"});
    let mut api = serve(&document).await;
    api.store().respond("POST /widgets", &json!({"name": "a"}));
    default_to(&mut api, Some("north")).await;
    api.import("w1").await;
    api.plan(&json!({"name": "a"})).await.expect(Action::NoOp);
    assert_eq!(api.core.state(WIDGET).unwrap().get("/org_id"), Json::Null);
}

#[tokio::test]
async fn a_scope_in_the_query_and_the_body_of_an_update_replaces_the_object() {
    for query in ["?orgId", "?orgId!"] {
        let document = document("name!,orgId", "name,orgId", query);
        let mut api = serve(&document).await;
        default_to(&mut api, Some("north")).await;
        api.converges(&json!({"name": "a"})).await;
        let moved = json!({"name": "a", "org_id": "south"});
        api.plan(&moved).await.expect(Action::Replace);
        default_to(&mut api, Some("south")).await;
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.ids(), ["w2"]);
        assert!(
            api.lines()
                .iter()
                .all(|line| !line.ends_with("w1?orgId=south"))
        );

        let mut lock = regenerated(None, &document, MAPPING);
        let widget = lock.resources.get_mut("acme_widget").unwrap();
        widget.attributes.get_mut("org_id").unwrap().replaces = false;
        let locked = regenerated(Some(&lock), &document, MAPPING);
        assert!(locked.resources["acme_widget"].attributes["org_id"].replaces);
    }
}

#[tokio::test]
async fn such_a_scope_replaces_the_object_also_without_a_default() {
    let document = document("name!,orgId", "name,orgId", "?orgId!");
    let mut api = api(&document, "", |store, line, body| {
        store.respond(line.split('?').next().unwrap(), body)
    })
    .await;
    api.converges(&json!({"name": "a", "org_id": "north"}))
        .await;
    let moved = json!({"name": "a", "org_id": "south"});
    api.plan(&moved).await.expect(Action::Replace);
}

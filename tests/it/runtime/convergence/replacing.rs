//! Plans that replace an object only for a proven change.

use super::api::{Store, api, content, document, text_of};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

#[tokio::test]
async fn a_secret_that_an_import_could_not_read_replaces_nothing() {
    for (name, shown) in [
        ("password", json!(null)),
        ("password", json!("")),
        ("password", json!("********")),
        ("password", json!("$2b$10$abcdef")),
        ("signing_key", json!(null)),
    ] {
        let mut api = api(&document("", json!({name: text()})), "", Store::respond).await;
        api.store().widgets.insert(
            "old".to_owned(),
            json!({"id": "old", "name": "a", name: shown}),
        );
        api.import("old").await;
        let config = json!({"name": "a", name: "first secret"});
        assert!(
            api.apply(&config)
                .await
                .contains("only a create can send it"),
            "{shown}"
        );
        api.plan(&config).await.expect(Action::NoOp);
        assert!(
            api.lines().iter().all(|line| line.starts_with("GET")),
            "{shown}"
        );
        assert_eq!(
            api.plan(&json!({"name": "a", name: "second secret"}))
                .await
                .action,
            Action::Replace,
            "{shown}"
        );
    }
}

#[tokio::test]
async fn a_secret_that_is_known_to_differ_replaces() {
    let mut api = api(
        &document("", json!({"password": text()})),
        "",
        Store::respond,
    )
    .await;
    let config = json!({"name": "a", "password": "new secret"});
    api.converges(&json!({"name": "a"})).await;
    assert_eq!(api.plan(&config).await.action, Action::Replace);
    api.set("password", json!("old secret"));
    api.import("w1").await;
    assert_eq!(api.plan(&config).await.action, Action::Replace);
}

fn header() -> Json {
    json!([{"name": "X-Caller", "in": "header", "required": true, "schema": text()}])
}

#[tokio::test]
async fn a_header_of_the_create_replaces_nothing_and_says_that_it_is_not_sent() {
    let mut document = document("put", json!({}));
    document["paths"]["/widgets"]["post"]["parameters"] = header();
    let mut api = api(&document, "", Store::respond).await;
    api.converges(&json!({"name": "a", "x_caller": "ann"}))
        .await;
    let plan = api.plan(&json!({"name": "a", "x_caller": "bob"})).await;
    assert!(text_of(&plan.expect(Action::Update).warnings).contains("only changes the state"));
}

#[tokio::test]
async fn a_header_of_the_read_replaces_only_if_it_selects_another_object() {
    let mut document = document("put", json!({}));
    for (path, method) in [
        ("/widgets", "post"),
        ("/widgets/{id}", "get"),
        ("/widgets/{id}", "put"),
        ("/widgets/{id}", "delete"),
    ] {
        document["paths"][path][method]["parameters"] = header();
    }
    // The second read of a plan is the one with the new header.
    let mut api = api(&document, "", |store, line, body| {
        match store.count.checked_sub(1) {
            Some(0) => (404, json!({})),
            left => {
                store.count = left.unwrap_or_default();
                store.respond(line, body)
            }
        }
    })
    .await;
    api.core.allow_identity_changes();
    api.converges(&json!({"name": "a", "x_caller": "ann"}))
        .await;
    api.converges(&json!({"name": "a", "x_caller": "bob"}))
        .await;
    assert_eq!(api.ids(), ["w1"]);
    api.store().count = 2;
    assert_eq!(
        api.plan(&json!({"name": "a", "x_caller": "cy"}))
            .await
            .action,
        Action::Replace
    );
}

#[tokio::test]
async fn a_replacement_names_an_update_that_the_provider_does_not_use() {
    let mut document = document("", json!({}));
    let operation = json!({"requestBody": content(&json!({"type": "array", "items": text()})), "responses": {"204": {"description": ""}}});
    document["paths"]["/widgets/{id}"]["patch"] = operation;
    for (mapping, is_named) in [("", true), ("ignore: ['PATCH /widgets/{id}']", false)] {
        let mut api = api(&document, mapping, Store::respond).await;
        api.converges(&json!({"name": "a"})).await;
        let plan = api.plan(&json!({"name": "b"})).await;
        assert_eq!(
            text_of(&plan.expect(Action::Replace).warnings).contains("PATCH /widgets/{id}"),
            is_named,
            "{mapping}"
        );
    }
}

#[tokio::test]
async fn another_letter_case_after_an_import_replaces_nothing() {
    let mut api = api(&document("", json!({"zone": text()})), "", Store::respond).await;
    api.store().widgets.insert(
        "old".to_owned(),
        json!({"id": "old", "name": "a", "zone": "eu"}),
    );
    api.import("old").await;
    let [other, same] = ["us", "EU"].map(|zone| json!({"name": "a", "zone": zone}));
    assert_eq!(api.plan(&other).await.action, Action::Replace);
    api.converges(&same).await;
    assert_eq!(api.ids(), ["old"]);
}

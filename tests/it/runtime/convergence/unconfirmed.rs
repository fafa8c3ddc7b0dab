//! A value that a failed update may have stored, or that responses omit, is not forgotten.

use super::WIDGET;
use super::api::{Response, Store, api, content, document};
use super::mismatches::text;
use super::writes::{hiding, mapping, password, plan_warning};
use serde_json::{Value as Json, json};

/// Stores each write, and then fails it while `count` is 1.
fn failing_late(store: &mut Store, line: &str, body: &Json) -> Response {
    let response = hiding(store, line, body);
    match store.count == 1 && !line.starts_with("GET") {
        true => (500, json!({"message": "the audit log is full"})),
        false => response,
    }
}

#[tokio::test]
async fn a_reverted_secret_warns_until_an_update_clears_it() {
    let document = document("patch", json!({"password": password()}));
    let mut api = api(&document, "", failing_late).await;
    api.converges(&json!({"name": "a"})).await;
    api.store().count = 1;
    let added = json!({"name": "a", "password": "open sesame"});
    api.try_apply(&added).await.unwrap_err();
    api.store().count = 0;
    assert_eq!(plan_warning(&mut api, &added).await, "");
    let warning = plan_warning(&mut api, &json!({"name": "a"})).await;
    assert!(
        warning.contains("`password` is not configured"),
        "{warning}"
    );
    api.converges(&json!({"name": "b"})).await;
    assert!(api.first()["password"].as_str().is_none_or(str::is_empty));
}

#[tokio::test]
async fn a_reverted_removal_of_a_secret_warns_until_an_update_sends_it() {
    let document = document("patch", json!({"password": password()}));
    let mut api = api(&document, "", failing_late).await;
    let config = |name| json!({"name": name, "password": "open sesame"});
    api.converges(&config("a")).await;
    api.store().count = 1;
    api.try_apply(&json!({"name": "a"})).await.unwrap_err();
    api.store().count = 0;
    let warning = plan_warning(&mut api, &config("a")).await;
    assert!(warning.contains("`password` may not have"), "{warning}");
    api.converges(&config("b")).await;
    assert_eq!(api.first()["password"], "open sesame");
}

#[tokio::test]
async fn a_reverted_number_returns_to_the_servers_choice() {
    let document = document("patch", json!({"size": {"type": "integer"}}));
    let mut api = api(&document, "", failing_late).await;
    api.converges(&json!({"name": "a"})).await;
    api.store().count = 1;
    let added = json!({"name": "a", "size": 20});
    api.try_apply(&added).await.unwrap_err();
    api.store().count = 0;
    api.converges(&json!({"name": "a"})).await;
    assert_eq!(api.first()["size"], Json::Null);
}

#[tokio::test]
async fn a_list_that_responses_omit_is_cleared_unless_it_is_ignored() {
    let topics = json!({"type": "array", "items": text()});
    let document = document("patch", json!({"topics": topics}));
    let omitting = |store: &mut Store, line: &str, body: &Json| {
        let (status, mut widget) = store.respond(line, body);
        widget.as_object_mut().map(|all| all.remove("topics"));
        (status, widget)
    };
    let ignoring =
        json!({"name": "b", "topics": ["a"], "lifecycle": {"ignore_changes": ["topics"]}});
    for (config, stored) in [(json!({"name": "b"}), json!([])), (ignoring, json!(["a"]))] {
        let mut api = api(&document, "", omitting).await;
        api.apply(&json!({"name": "a", "topics": ["a"]})).await;
        assert!(plan_warning(&mut api, &config).await.contains("`topics`"));
        api.converges(&config).await;
        assert_eq!(api.first()["topics"], stored);
    }
}

#[tokio::test]
async fn the_state_has_the_first_of_two_requests_if_the_second_fails() {
    let mut document = document("patch", json!({"note": text(), "password": password()}));
    let update = "/paths/~1widgets~1{id}/patch/requestBody/content/application~1json/schema";
    let schema = document.pointer_mut(update).unwrap();
    schema["maxProperties"] = json!(1);
    schema["required"] = json!([]);
    let mut api = api(&document, &mapping("{}"), |store, line, body| {
        match line.starts_with("PATCH") && body["name"].is_string() {
            true => (422, json!({"message": "that name is taken"})),
            false => hiding(store, line, body),
        }
    })
    .await;
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    let error = api
        .try_apply(&json!({"name": "b", "password": "second"}))
        .await;
    assert!(error.unwrap_err().contains("have updated `password`"));
    let state = api.core.state(WIDGET).unwrap().json();
    assert_eq!([&state["name"], &state["password"]], ["a", "second"]);
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    assert_eq!(api.first()["password"], "first");
}

#[tokio::test]
async fn the_state_follows_a_rename_that_was_stored_and_failed() {
    let mut document = document("patch", json!({}));
    let mut item = document["paths"]
        .as_object_mut()
        .unwrap()
        .remove("/widgets/{id}")
        .unwrap();
    item["parameters"][0]["name"] = json!("name");
    item["patch"]["requestBody"] =
        content(&json!({"type": "object", "properties": {"name": text()}}));
    document["paths"]["/widgets/{name}"] = item;
    let mut api = api(&document, "", |store, line, body| {
        let name = store.widgets.get("w1").and_then(|one| one["name"].as_str());
        match line.split_once(" /widgets/") {
            Some((method, own)) if Some(own) == name => {
                failing_late(store, &format!("{method} /widgets/w1"), body)
            }
            _ => store.respond(line, body),
        }
    })
    .await;
    api.core.allow_identity_changes();
    api.converges(&json!({"name": "a"})).await;
    api.store().count = 1;
    api.try_apply(&json!({"name": "b"})).await.unwrap_err();
    api.store().count = 0;
    api.converges(&json!({"name": "a"})).await;
    assert_eq!(api.ids(), ["w1"]);
    assert_eq!(api.first()["name"], "a");
}

#[tokio::test]
async fn a_refresh_that_shows_a_secret_confirms_it() {
    let token = json!({"type": "string", "format": "password"});
    let mut api = api(
        &document("patch", json!({"token": token})),
        "",
        failing_late,
    )
    .await;
    api.converges(&json!({"name": "a", "token": "first"})).await;
    api.store().count = 1;
    let config = json!({"name": "a", "token": "second"});
    api.try_apply(&config).await.unwrap_err();
    api.store().count = 0;
    let plan = api.plan(&config).await;
    assert_eq!(super::api::text_of(&plan.warnings), "");
    plan.expect_empty();
}

#[tokio::test]
async fn the_removal_of_a_value_that_responses_omit_is_an_update_by_itself() {
    let time = json!({"type": "string", "format": "date-time", "readOnly": true});
    let topics = json!({"type": "array", "items": text()});
    let document = document("patch", json!({"topics": topics, "updated_at": time}));
    let omitting = |store: &mut Store, line: &str, body: &Json| {
        let stamp = |widget: &mut Json| widget["updated_at"] = json!("2020-01-01T00:00:00Z");
        let (status, mut widget) = store.editing(line, body, stamp);
        widget.as_object_mut().map(|all| all.remove("topics"));
        (status, widget)
    };
    let ignoring =
        json!({"name": "a", "topics": ["a"], "lifecycle": {"ignore_changes": ["topics"]}});
    for (config, stored) in [(json!({"name": "a"}), json!([])), (ignoring, json!(["a"]))] {
        let mut api = api(&document, "", omitting).await;
        api.apply(&json!({"name": "a", "topics": ["a"]})).await;
        api.converges(&config).await;
        assert_eq!(api.first()["topics"], stored);
    }
}

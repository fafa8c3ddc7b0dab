//! Imported objects, of which the provider has not seen what the server fills in.

use super::WIDGET;
use super::api::{Store, api, document};
use super::mismatches::{text, widget};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

#[tokio::test]
async fn an_import_turns_off_no_flag_that_is_often_on() {
    let flag = json!({"type": "boolean"});
    let properties = json!({"active": flag, "has_wiki": flag, "admin": flag, "visibility": text()});
    let mut w = widget("patch", properties, "", |_| {}).await;
    *w.on_server() = json!({"id": "1", "active": true, "has_wiki": false, "visibility": "public"});
    w.core.import(WIDGET, "1").await.unwrap();
    assert_eq!(w.next(&json!({})).await, Action::NoOp);
    for flag in ["admin", "has_wiki"] {
        w.on_server()[flag] = json!(true);
        assert_eq!(w.next(&json!({})).await, Action::Update, "{flag}");
        w.converges(json!({})).await;
        assert_eq!(w.last_write(), json!({flag: false}));
    }
}

#[tokio::test]
async fn an_imported_key_that_cannot_be_removed_stays_a_diff() {
    let labels = json!({"labels": {"type": "object", "additionalProperties": text()}});
    let mut w = widget("put", labels, "", |one| {
        one["labels"] = json!({"system": "yes"})
    })
    .await;
    w.on_server()["labels"] = json!({"system": "yes"});
    w.core.import(WIDGET, "1").await.unwrap();
    let error = w.core.apply(WIDGET, json!({})).await.unwrap_err();
    assert!(error.to_string().contains("`labels`"), "{error}");
    assert_eq!(w.next(&json!({})).await, Action::Update);
}

/// The document has `role` in no response, and no update.
fn with_unreturned_role() -> Json {
    let mut document = document("", json!({}));
    let create =
        &mut document["paths"]["/widgets"]["post"]["requestBody"]["content"]["application/json"];
    create["schema"]["properties"]["role"] = text();
    document
}

#[tokio::test]
async fn a_value_that_is_never_returned_is_reported_if_the_read_shows_another() {
    for (shown, is_reported) in [
        (json!({"role": "owner"}), true),
        (json!({"roleName": "owner"}), true),
        (json!({"roles": ["reader", "owner"]}), true),
        (
            json!({"access": {"role": {"id": 1, "name": "owner"}}}),
            true,
        ),
        (json!({"role": "READER"}), false),
        (json!({"role": {"id": 2, "name": "reader"}}), false),
        (json!({"creator": {"id": 9, "role": "owner"}}), false),
        (json!({}), false),
    ] {
        let mut api = api(&with_unreturned_role(), "", Store::respond).await;
        api.store().widgets.insert("w1".to_owned(), shown.clone());
        api.set("id", json!("w1"));
        api.set("name", json!("a"));
        api.import("w1").await;
        let config = json!({"name": "a", "role": "reader"});
        if is_reported {
            // The state does not get the value, so the next apply checks it again.
            for _ in 0..2 {
                let error = api.fails(&config).await;
                let is_named = error.contains("`role`") && !error.contains("reader");
                assert!(is_named, "{shown}: {error}");
            }
        } else {
            api.converges(&config).await;
        }
        assert_eq!(api.ids(), ["w1"]);
    }
}

#[tokio::test]
async fn a_namesake_that_belongs_to_something_else_is_not_reported() {
    let mut document = document(
        "",
        json!({"mode": text(), "type": {"type": "string", "readOnly": true}}),
    );
    let create =
        &mut document["paths"]["/widgets"]["post"]["requestBody"]["content"]["application/json"];
    create["schema"]["properties"]["source"] = json!({"type": "object", "properties": {"type": text(), "mode": text(),
            "alias": text(), "server": text(), "protocol": text()}});
    let mut api = api(&document, "", Store::respond).await;
    let stored = json!({"id": "w1", "name": "a", "mode": "fast", "type": "container"});
    api.store().widgets.insert("w1".to_owned(), stored);
    api.import("w1").await;
    let config = json!({"name": "a", "mode": "fast", "source": {"type": "image", "mode": "pull"}});
    api.converges(&config).await;
}

#[tokio::test]
async fn imported_settings_keep_their_unconfigured_values() {
    let properties =
        json!({"motto": text(), "note": text(), "hours": {"type": "integer", "default": 8}});
    let body = super::api::content(&json!({"type": "object", "properties": properties}));
    let mut document = document("", json!({}));
    document["paths"] = json!({"/settings": {
        "get": {"responses": {"200": body}},
        "patch": {"requestBody": body, "responses": {"200": body}},
    }});

    let stored = json!({"motto": "m", "note": "theirs", "hours": 12});
    let mut api = api(&document, "", move |_, _, _| (200, stored.clone())).await;
    api.core
        .import("acme_settings.s", "settings")
        .await
        .unwrap();
    let plan = api
        .core
        .plan("acme_settings.s", json!({"motto": "m"}))
        .await
        .unwrap();
    assert_eq!(plan.action, Action::NoOp);
}

#[tokio::test]
async fn an_imported_number_stays_when_it_is_removed_unless_it_is_only_optional() {
    let document = document("patch", json!({"size": {"type": "integer"}}));
    let optional = "resources: {widget: {attributes: {size: {optional: true}}}}";
    for (mapping, stored) in [("", json!(7)), (optional, json!(null))] {
        let mut api = api(&document, mapping, Store::respond).await;
        let config = json!({"name": "a", "size": 7});
        api.converges(&config).await;
        api.import("w1").await;
        api.plan(&config).await.expect_empty();
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.first()["size"], stored, "{mapping}");
    }
}

#[tokio::test]
async fn an_imported_sensitive_map_is_removed_only_in_a_later_run() {
    let map = json!({"type": "object", "additionalProperties": text()});
    for (name, is_removable) in [("variables", true), ("passwords", false)] {
        let document = document("put", json!({name: map}));
        let mapping = json!({"resources": {"widget": {"attributes": {name: {"sensitive": true, "optional": true}}}}});
        let mut api = api(&document, &mapping.to_string(), Store::respond).await;
        api.converges(&json!({"name": "a", name: {"key": "open sesame"}}))
            .await;
        api.import("w1").await;
        // After an `import` block, Terraform plans without another read.
        let generated = json!({"name": "a"});
        let planned = api
            .core
            .plan_without_refresh(WIDGET, generated.clone())
            .await;
        assert!(planned.is_err(), "{name}");
        let later = api.core.plan(WIDGET, generated).await;
        assert_eq!(later.is_ok(), is_removable, "{name}");
    }
}

#[tokio::test]
async fn an_import_resets_no_enum_to_its_unspecified_value() {
    let values = ["GRADE_UNSPECIFIED", "LOW", "HIGH"];
    let grade = json!({"type": "string", "enum": values, "default": values[0]});
    let mut api = api(
        &document("patch", json!({"grade": grade})),
        "",
        Store::respond,
    )
    .await;
    api.converges(&json!({"name": "a", "grade": "LOW"})).await;
    api.import("w1").await;
    api.stays_settled(&json!({"name": "a"})).await;
    assert_eq!(api.first()["grade"], "LOW");
}

#[tokio::test]
async fn with_default_and_clear_only_a_removal_resets_a_value() {
    let properties =
        json!({"size": {"type": "integer"}, "hidden": {"type": "boolean"}, "alias": text()});
    let mapping = "version: 7\nresources: {widget: {attributes: {size: {default: 19, clear: reset}, \
                   hidden: {default: false, clear: reset}, alias: {default: server, clear: send_empty}}}}";
    let mut w = widget("patch", properties, mapping, |_| {}).await;
    *w.on_server() = json!({"id": "1", "size": 23, "hidden": true, "alias": "old"});
    w.core.import(WIDGET, "1").await.unwrap();
    assert_eq!(w.next(&json!({})).await, Action::NoOp);
    w.on_server()["size"] = json!(24);
    assert_eq!(w.next(&json!({})).await, Action::NoOp);

    w.converges(json!({"size": 7, "hidden": true, "alias": "new"}))
        .await;
    w.converges(json!({})).await;
    assert_eq!(
        w.last_write(),
        json!({"size": 19, "hidden": false, "alias": ""})
    );

    w.on_server()["size"] = json!(30);
    w.converges(json!({})).await;
    assert_eq!(w.on_server()["size"], 19);
}

#[tokio::test]
async fn an_object_with_default_and_clear_keeps_the_members_that_were_never_configured() {
    let members =
        json!({"most": {"type": "integer", "nullable": true}, "strict": {"type": "boolean"}});
    let properties = json!({"quotas": {"type": "object", "properties": members}});
    let mapping =
        "version: 7\nresources: {widget: {attributes: {quotas: {default: {}, clear: reset}}}}";
    let mut w = widget("patch", properties, mapping, |_| {}).await;
    *w.on_server() = json!({"id": "1", "quotas": {"most": 5, "strict": true}});
    w.core.import(WIDGET, "1").await.unwrap();
    assert_eq!(w.next(&json!({})).await, Action::NoOp);

    w.converges(json!({"quotas": {"most": 7}})).await;
    w.converges(json!({})).await;
    let quotas = w.on_server()["quotas"].clone();
    assert_eq!(
        (&quotas["most"], &quotas["strict"]),
        (&Json::Null, &json!(true))
    );

    w.on_server()["quotas"]["most"] = json!(9);
    w.converges(json!({})).await;
    assert_eq!(w.on_server()["quotas"]["most"], Json::Null);
}

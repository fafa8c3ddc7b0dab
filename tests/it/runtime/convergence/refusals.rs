//! Responses that look like success, and values that must not be sent back.

use super::mismatches::{text, widget};
use super::{WIDGET, attach};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// `POST /v1/widgets`, and `GET` and `DELETE` at `{name}`. Responses have the schema `read`.
fn document(read: &Json) -> Json {
    let body = |schema: &Json| json!({"description": "", "content": {"application/json": {"schema": schema}}});
    let sent = json!({"type": "object", "properties": {"name": text(), "colour": text()}});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {
        "/v1/widgets": {"post": {"requestBody": body(&sent), "responses": {"200": body(read)}}},
        "/v1/widgets/{name}": {
            "parameters": [{"name": "name", "in": "path", "required": true, "schema": text()}],
            "get": {"responses": {"200": body(read)}},
            "delete": {"responses": {"200": {"description": ""}}},
        },
    }})
}

fn plain() -> Json {
    json!({"type": "object", "properties": {"name": text(), "colour": text()}})
}

#[tokio::test]
async fn a_mask_is_never_sent() {
    for mask in ["********", "s3cr...1234", "<redacted>"] {
        let mut w = widget(
            "put",
            json!({"note": text(), "password": text()}),
            "",
            |_| {},
        )
        .await;
        w.on_server()["password"] = json!(mask);
        w.core.import(WIDGET, "1").await.unwrap();
        let error = w
            .core
            .apply(WIDGET, json!({"note": "a"}))
            .await
            .err()
            .unwrap();
        assert!(error.to_string().contains("secret: `password`"), "{error}");
        assert_eq!(w.on_server()["password"], mask);
    }
}

#[tokio::test]
async fn a_string_that_the_create_ignored_is_sent_again() {
    let mut w = widget(
        "patch",
        json!({"branch": text(), "seen": text()}),
        "",
        |one| {
            if one["seen"].is_null() {
                (one["branch"], one["seen"]) = (json!("main"), json!("yes"));
            }
        },
    )
    .await;
    w.converges(json!({"branch": "release"})).await;
    assert_eq!(w.on_server()["branch"], "release");
}

#[tokio::test]
async fn a_version_that_the_server_counts_is_sent_and_may_change() {
    let properties = json!({"note": text(), "version": {"type": "integer"}});
    let mut w = widget("put", properties, "", |one| {
        one["version"] = json!(one["version"].as_i64().unwrap_or(0) + 1)
    })
    .await;
    w.converges(json!({"note": "a"})).await;
    w.converges(json!({"note": "b"})).await;
    assert_eq!(w.last_write(), json!({"note": "b", "version": 1}));
}

#[tokio::test]
async fn a_delete_that_reports_an_error_keeps_the_object() {
    let wrapped = json!({"type": "object", "properties": {"code": {"type": "integer"}, "msg": text(), "data": plain()}});
    for refusal in [
        json!({"success": false, "message": "in use"}),
        json!({"code": 500, "msg": "in use", "data": null}),
        json!({"status": "error", "message": "in use"}),
    ] {
        let api = FakeApi::scripted(move |line, _| match line {
            "DELETE /v1/widgets/a" => (200, refusal.clone()),
            "GET /v1/widgets/a" | "POST /v1/widgets" => {
                (200, json!({"code": 0, "msg": "", "data": {"name": "a"}}))
            }
            _ => (404, json!({})),
        });
        let mut core = attach(&document(&wrapped), "", &api.url).await;
        core.apply(WIDGET, json!({})).await.unwrap();
        let failure = core.destroy(WIDGET).await.unwrap_err();
        assert!(failure.to_string().contains("in use"), "{failure}");
        assert_eq!(core.state(WIDGET).unwrap().get("/name"), "a");
    }
}

#[tokio::test]
async fn a_name_that_is_taken_in_lower_case_is_not_taken_over() {
    let api = FakeApi::scripted(|line, _| match line {
        "GET /v1/widgets/ops" | "POST /v1/widgets" => {
            (200, json!({"name": "ops", "colour": "red"}))
        }
        _ => (404, json!({})),
    });
    let mut core = attach(&document(&plain()), "", &api.url).await;
    assert!(core.apply(WIDGET, json!({"name": "Ops"})).await.is_err());
    assert!(core.state(WIDGET).is_none());
}

#[tokio::test]
async fn a_resource_name_stays_whole() {
    let api = FakeApi::scripted(|line, _| match line {
        "GET /v1/widgets/7" | "POST /v1/widgets" => (200, json!({"name": "widgets/7"})),
        _ => (404, json!({})),
    });
    let mut core = attach(&document(&plain()), "", &api.url).await;
    core.apply(WIDGET, json!({})).await.unwrap();
    core.refresh(WIDGET).await.unwrap();
    assert_eq!(core.state(WIDGET).unwrap().get("/name"), "widgets/7");
    assert_eq!(
        core.plan(WIDGET, json!({})).await.unwrap().action,
        Action::NoOp
    );
}

#[tokio::test]
async fn a_shorter_secret_is_no_mask_of_the_old_one() {
    let mut w = widget("put", json!({"password": text()}), "", |_| {}).await;
    w.converges(json!({"password": "open sesame"})).await;
    w.converges(json!({"password": "open"})).await;
    w.on_server()["password"] = json!("op");
    assert_eq!(w.next(&json!({"password": "open"})).await, Action::Update);
}

#[tokio::test]
async fn a_server_that_rejects_null_still_gets_the_rest_of_an_update() {
    let properties =
        json!({"name": text(), "colour": text(), "tier": {"type": "string", "enum": ["a", "b"]}});
    let schema = json!({"type": "object", "properties": properties});
    let mut document = document(&schema);
    let mut write = document["paths"]["/v1/widgets"]["post"].clone();
    write["requestBody"]["content"]["application/json"]["schema"] = schema;
    document["paths"]["/v1/widgets"]["post"] = write.clone();
    document["paths"]["/v1/widgets/{name}"]["patch"] = write;
    let mut stored = serde_json::Map::new();
    let api = FakeApi::scripted(move |_, body| {
        let sent = body.as_object().cloned().unwrap_or_default();
        if sent.values().any(Json::is_null) {
            return (422, json!({"message": "null is not allowed"}));
        }
        stored.extend(sent);
        (200, Json::Object(stored.clone()))
    });
    let mut core = attach(&document, "", &api.url).await;
    let mut result = Ok(Vec::new());
    for config in [
        json!({"name": "a", "colour": "red", "tier": "b"}),
        json!({"name": "a", "colour": "blue"}),
    ] {
        let plan = core.plan(WIDGET, config.clone()).await.unwrap();
        result = core.apply_plan(&plan, config).await;
    }
    assert_eq!(core.state(WIDGET).unwrap().get("/colour"), "blue");
    let error = result.unwrap_err().to_string();
    assert!(error.contains("`tier`"), "{error}");
}

#[tokio::test]
async fn the_check_after_a_404_sends_no_list_filters() {
    let mut document = document(&plain());
    let list = json!({"type": "array", "items": plain()});
    document["paths"]["/v1/widgets"]["get"] = json!({
        "parameters": [{"name": "colour", "in": "query", "schema": text()}],
        "responses": {"200": {"description": "", "content": {"application/json": {"schema": list}}}},
    });
    let config = json!({"name": "a", "colour": "red"});
    let api = FakeApi::scripted(|line, body| match line {
        "POST /v1/widgets" => (200, body.clone()),
        "GET /v1/widgets/a" => (404, json!({"message": "no such widget"})),
        _ => (200, json!([])),
    });
    let mut core = attach(&document, "", &api.url).await;
    let plan = core.plan(WIDGET, config.clone()).await.unwrap();
    core.apply_plan(&plan, config).await.unwrap();
    api.take();
    core.refresh(WIDGET).await.unwrap();
    assert!(core.state(WIDGET).is_none());
    let mut lines: Vec<_> = api.take_lines();
    lines.retain(|line| line != "GET /v1/widgets/a");
    assert_eq!(lines, ["GET /v1/widgets"]);
}

//! Refusals that no corrected value mends, and objects that have lapsed.

use super::*;

fn deleting_inactive(message: &'static str) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match line {
        "POST /widgets/w1/deactivate" => {
            store.respond("PATCH /widgets/w1", &json!({"enabled": false}))
        }
        "DELETE /widgets/w1" if store.widgets["w1"]["enabled"] == true => {
            (400, json!({"message": message}))
        }
        _ => store.respond(line, body),
    }
}

async fn destroy_enabled(api: &mut Api) -> String {
    api.apply(&json!({"name": "a", "enabled": true})).await;
    api.core
        .destroy(WIDGET)
        .await
        .map_or_else(|why| why.to_string(), |_| String::new())
}

#[tokio::test]
async fn deleted_only_inactive_by_a_flag_or_an_operation() {
    let mut document = document("patch", json!({"enabled": of_type("boolean")}));
    let server = deleting_inactive("an active widget cannot be deleted");
    let problem = cures(
        (&document, ""),
        server.clone(),
        destroy_enabled,
        "enabled: false",
    )
    .await;
    assert!(problem.contains("Apply `enabled = false`"), "{problem}");
    let item = document["paths"]["/widgets/{id}"].clone();
    document["paths"]["/widgets/{id}/deactivate"] =
        json!({"parameters": item["parameters"], "post": item["delete"]});
    cures((&document, ""), server, destroy_enabled, "/deactivate").await;
}

#[tokio::test]
async fn deleted_only_inactive_lookalike_in_use() {
    let document = document("patch", json!({"enabled": of_type("boolean")}));
    no_line(
        (&document, ""),
        deleting_inactive("it is used by an active rack"),
        destroy_enabled,
    )
    .await;
}

fn shapes() -> Json {
    let variant = |kind, size: &str| json!({"type": "object", "required": ["kind"], "properties": {"kind": {"type": "string", "enum": [kind]}, size: of_type("integer")}});
    with(
        "put",
        json!({"oneOf": [variant("round", "radius"), variant("square", "side")], "discriminator": {"propertyName": "kind"}}),
    )
}

fn refusing_updates(message: &'static str) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match line.starts_with("PUT") {
        true => (400, json!({"message": message})),
        false => store.respond(line, body),
    }
}

fn switch() -> [Json; 2] {
    with_it([
        json!({"round": {"radius": 1}}),
        json!({"square": {"side": 2}}),
    ])
}

#[tokio::test]
async fn fixed_variant_is_replaced() {
    let problem = cures_applies(
        (&shapes(), ""),
        refusing_updates("the kind differs"),
        &switch(),
        "when: unset",
    )
    .await;
    assert!(
        problem.contains("-replace") && !problem.contains("Correct"),
        "{problem}"
    );
}

#[tokio::test]
async fn fixed_variant_lookalike_with_a_wrong_value() {
    no_line_for(
        (&shapes(), ""),
        refusing_updates("side is too small"),
        &switch(),
    )
    .await;
}

const FLAT: &str = "attributes: {it: {variants: flat}}";

fn flat_switch() -> [Json; 2] {
    with_it([
        json!({"kind": "round", "radius": 1}),
        json!({"kind": "square", "side": 2}),
    ])
}

#[tokio::test]
async fn fixed_discriminator_is_replaced() {
    cures_applies(
        (&shapes(), FLAT),
        refusing_updates("the kind differs"),
        &flat_switch(),
        "replace: true",
    )
    .await;
}

#[tokio::test]
async fn fixed_discriminator_lookalike_with_a_wrong_value() {
    no_line_for(
        (&shapes(), FLAT),
        refusing_updates("side is too small"),
        &flat_switch(),
    )
    .await;
}

fn with_statuses() -> Json {
    let status =
        json!({"type": "string", "readOnly": true, "enum": ["open", "expired", "declined"]});
    document("put", json!({"status": status, "last_run_status": status}))
}

async fn plan_with_status(api: &mut Api, status: &str) -> String {
    api.apply(&named("a")).await;
    api.set("last_run_status", json!(status));
    api.converges(&named("a")).await;
    api.set("status", json!(status));
    unless_planned(api, &named("a"), Action::Create).await
}

#[tokio::test]
async fn lapsed_is_created_again() {
    let problem = cures(
        (&with_statuses(), ""),
        Store::respond,
        async |api| plan_with_status(api, "expired").await,
        "soft_delete",
    )
    .await;
    assert!(
        problem.contains("`status` is \"expired\"") && problem.contains("-replace"),
        "{problem}"
    );
}

#[tokio::test]
async fn lapsed_lookalike_that_somebody_declined() {
    no_line((&with_statuses(), ""), Store::respond, async |api| {
        plan_with_status(api, "declined").await
    })
    .await;
}

#[tokio::test]
async fn new_id_lookalike_of_an_object_that_was_deleted_meanwhile() {
    let server = |store: &mut Store, line: &str, body: &Json| match line.starts_with("PUT") {
        true => {
            store.widgets.clear();
            (204, Json::Null)
        }
        false => store.respond(line, body),
    };
    let configs = with_it([json!("x"), json!("y")]);
    let problem = no_line_for((&with("put", of_type("string")), ""), server, &configs).await;
    assert!(problem.contains("terraform state rm"), "{problem}");
}

/// Gives each widget a `score`, and rejects a request that has one with `message`.
fn scoring(message: &'static str) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match body.get("score") {
        Some(_) => (400, json!({"message": message})),
        None => store.editing(line, body, |widget| widget["score"] = json!(3)),
    }
}

#[tokio::test]
async fn needs_body_where_the_server_keeps_what_is_omitted() {
    let (document, configs) = (
        with("put", of_type("string")),
        with_it([json!("x"), json!("y")]),
    );
    cures_applies(
        (&document, ""),
        scoring("malformed"),
        &configs,
        "body: changed",
    )
    .await;
}

#[tokio::test]
async fn needs_body_lookalike_is_about_an_argument() {
    let (document, configs) = (
        with("put", of_type("string")),
        with_it([json!("x"), json!("y")]),
    );
    no_line_for((&document, ""), scoring("`it` is too short"), &configs).await;
}

/// Shows a mask for `it`, which someone else has set, and keeps it if a request omits it.
fn masking(store: &mut Store, line: &str, body: &Json) -> Response {
    store.editing(line, body, |widget| widget["it"] = json!("********"))
}

#[tokio::test]
async fn kept_by_omission_lets_the_update_pass() {
    let document = with("put", json!({"type": "string", "format": "password"}));
    let configs = [json!({"name": "a"}), json!({"name": "b"})];
    cures_applies((&document, ""), masking, &configs, "kept_by: omission").await;
}

#[tokio::test]
async fn kept_by_lookalike_is_another_failure_of_the_update() {
    let document = with("put", json!({"type": "string", "format": "password"}));
    let configs = with_it([json!("open sesame"), json!("short")]);
    let server = |store: &mut Store, line: &str, body: &Json| match body["it"] == "short" {
        true => (400, json!({"message": "`it` is too short"})),
        false => masking(store, line, body),
    };
    no_line_for((&document, ""), server, &configs).await;
}

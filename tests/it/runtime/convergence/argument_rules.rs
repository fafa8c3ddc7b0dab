//! Rules between arguments (`jq` and `message`) fail the plan, and point at an argument.

use super::api::{Api, Store, api, document};
use super::mismatches::text;
use super::writes::mapping;
use serde_json::{Value as Json, json};

const AT_MOST: &str = "relations: [{jq: '.least <= .most', message: too many}]";

async fn with(entry: &str) -> Api {
    let number = json!({"type": "integer"});
    let range = json!({"type": "object", "properties": {"from": number, "to": number}});
    let properties = json!({"least": number, "most": number, "mode": text(),
        "password": {"type": "string", "format": "password"}, "ranges": {"type": "array", "items": range}});
    api(
        &document("put", properties),
        &mapping(entry),
        Store::respond,
    )
    .await
}

fn named(mut config: Json) -> Json {
    config["name"] = json!("a");
    config
}

#[tokio::test]
async fn an_omitted_argument_has_its_default_or_is_not_compared() {
    let mut api = with(&format!("{{{AT_MOST}}}")).await;
    api.converges(&named(json!({"least": 9}))).await;
    let mut api = with(&format!(
        "{{{AT_MOST}, attributes: {{most: {{default: 5}}}}}}"
    ))
    .await;
    let error = api.refused_plan(&named(json!({"least": 9}))).await;
    assert!(
        error.contains("too many") && error.contains("least"),
        "{error}"
    );
}

#[tokio::test]
async fn a_rule_at_a_list_judges_each_element() {
    let mut api = with(
        "{attributes: {ranges: {validate: {jq: '.from <= .to and .to <= $plan.most', message: bad range, at: to}}}}",
    )
    .await;
    let config =
        |to| named(json!({"most": 9, "ranges": [{"from": 1, "to": 2}, {"from": 3, "to": to}]}));
    for to in [2, 10] {
        let error = api.refused_plan(&config(to)).await;
        assert!(
            error.contains("bad range") && error.contains("[1].to"),
            "{error}"
        );
    }
    api.converges(&config(4)).await;
}

#[tokio::test]
async fn a_rule_sees_the_twin_and_shows_no_value() {
    let mut api = with(
        r#"{attributes: {password: {write_only: twin}}, relations: [
            {jq: '.mode != "local" or .password != null', message: local needs a password},
            {jq: 'if (.password | length) == 3 then error(.password) else true end', message: weak}]}"#,
    )
    .await;
    let twin =
        |value| named(json!({"mode": "local", "password_wo": value, "password_wo_version": 1}));
    let error = api.refused_plan(&named(json!({"mode": "local"}))).await;
    assert!(error.contains("local needs a password"), "{error}");
    let error = api.refused_plan(&twin("q7x")).await;
    assert!(
        error.contains("weak") && error.contains("password_wo") && !error.contains("q7x"),
        "{error}"
    );
    api.converges(&twin("open sesame")).await;
}

#[tokio::test]
async fn an_omitted_argument_has_the_documents_default() {
    let properties =
        json!({"least": {"type": "integer"}, "most": {"type": "integer", "default": 1}});
    let entry = mapping(&format!("{{{AT_MOST}}}"));
    let mut api = api(&document("put", properties), &entry, Store::respond).await;
    let without_most = named(json!({"least": 3}));
    assert!(api.refused_plan(&without_most).await.contains("too many"));
    api.converges(&named(json!({"least": 3, "most": 4}))).await;
    assert!(api.refused_plan(&without_most).await.contains("too many"));
}

/// Its server gives `most` the value `chosen`, which the document does not state.
async fn choosing(chosen: u8, relations: &str) -> Api {
    let properties = json!({"least": {"type": "integer"}, "most": {"type": "integer"}});
    let entry = format!("{{{relations}, attributes: {{most: {{default: server}}}}}}");
    api(
        &document("put", properties),
        &mapping(&entry),
        move |store, line, body| store.editing(line, body, |widget| widget["most"] = json!(chosen)),
    )
    .await
}

#[tokio::test]
async fn an_undecided_rule_takes_the_value_that_the_plan_shows() {
    let mut api = choosing(5, AT_MOST).await;
    api.converges(&named(json!({"least": 3}))).await;
    let error = api.refused_plan(&named(json!({"least": 9}))).await;
    assert!(error.contains("too many"), "{error}");
    api.converges(&named(json!({"least": 4}))).await;
}

#[tokio::test]
async fn the_servers_choice_alone_blocks_no_update() {
    let only_one = "relations: [{jq: '.least == null or .most == null', message: only one}]";
    for relations in [AT_MOST, only_one] {
        let mut api = choosing(0, relations).await;
        api.converges(&named(json!({"least": 3}))).await;
        api.converges(&named(json!({"least": 4}))).await;
    }
}

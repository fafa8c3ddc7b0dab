//! Rules between arguments (`jq` and `message`) fail the plan, and point at an argument.

use super::api::{Api, Store, api, document};
use super::mismatches::text;
use super::writes::mapping;
use serde_json::{Value as Json, json};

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
    let rule = "relations: [{jq: '.least <= .most', message: too many}]";
    let mut api = with(&format!("{{{rule}}}")).await;
    api.converges(&named(json!({"least": 9}))).await;
    let mut api = with(&format!("{{{rule}, attributes: {{most: {{default: 5}}}}}}")).await;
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

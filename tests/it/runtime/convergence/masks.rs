//! A mask is recognised inside strings, in any spelling of its name and after a conversion. Stars in plain text are none.

use super::api::{Response, Store, api, document, text_of};
use super::hidden_parts::{at_each_level, map_of};
use super::secret_gate::masking;
use super::unconverted::{ignoring, mapping};
use serde_json::{Value as Json, json};

#[tokio::test]
async fn an_ignored_mask_is_sent_in_no_form() {
    for (to, from, shown) in [
        ("tojson", "fromjson", json!(r#"{"password":"********"}"#)),
        (
            "map_values(@base64)",
            "map_values(@base64d)",
            json!({"password": "KioqKioqKio="}),
        ),
    ] {
        for mapping in at_each_level(to, from) {
            let document = document("put", json!({"it": map_of("string")}));
            let mut api = api(&document, &mapping, Store::respond).await;
            let config = |name| ignoring(json!({"name": name, "it": {"password": "first"}}), "it");
            api.apply(&config("a")).await;
            api.set("it", shown.clone());
            api.import("w1").await;
            api.stops(&config("b"), "`it").await;
        }
    }
}

#[tokio::test]
async fn a_converted_mask_from_current_is_dropped() {
    let document = document("patch", json!({"password": {"type": "string"}}));
    let mapping = mapping("update: {to: {jq: '$current + . | .password |= @base64'}}");
    let mut api = api(&document, &mapping, masking).await;
    api.converges(&json!({"name": "a"})).await;
    api.set("password", json!("theirs"));
    api.apply(&json!({"name": "b"})).await;
    assert_eq!(api.first()["password"], "theirs");
}

#[tokio::test]
async fn a_mask_of_any_form_in_a_sibling_stops_the_write() {
    let text = json!({"type": "string"});
    let rule = json!({"type": "object", "required": ["name"], "properties": {"name": text, "filler": text}});
    let document = document("put", json!({"rules": {"type": "array", "items": rule}}));
    let mapping = "version: 5\nresources: {widget: {attributes: {rules: {ignore: true}}}, \
        rule: {element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}}}";
    for shown in [
        json!({"X-Auth": "REDACTED"}),
        json!({"clientSecret": "HIDDEN", "Authorization": "{{token}}"}),
        json!([{"name": "X-Api-Key", "value": "xxxxxx"}]),
        json!(r#"{"port": 1, "password": "****"}"#),
        json!({"target": "db://app:xxxxx@host"}),
    ] {
        let mut api = api(&document, mapping, Store::respond).await;
        api.converges(&json!({"name": "a"})).await;
        api.set(
            "rules",
            json!([{"name": "x", "filler": "***", "extra": shown}]),
        );
        let config = json!({"widget_id": "w1", "name": "y"});
        api.stops_at("acme_rule.r", &config, "extra.").await;
    }
}

#[tokio::test]
async fn stars_in_plain_text_go_back() {
    let document = document("put", json!({"footer": {"type": "string"}}));
    let mut api = api(
        &document,
        &mapping("attributes: {footer: {default: server}}"),
        Store::respond,
    )
    .await;
    api.converges(&json!({"name": "a"})).await;
    api.set("footer", json!("***"));

    api.converges(&json!({"name": "b"})).await;
    assert_eq!(
        api.first(),
        json!({"id": "w1", "name": "b", "footer": "***"})
    );
}

#[tokio::test]
async fn a_secret_that_reads_differently_after_it_was_sent_back_is_named() {
    for after in ["5f4dcc3b", "696d29e0"] {
        let mut api = api(&document("put", json!({})), "", move |store, line, body| {
            store.editing(line, body, |widget| {
                if body.get("password").is_some() {
                    widget["password"] = json!(after);
                }
            })
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.set("password", json!("5f4dcc3b"));
        let config = json!({"name": "b"});
        if after == "5f4dcc3b" {
            api.converges(&config).await;
        } else {
            let error = api.fails(&config).await;
            assert!(error.contains("had `password` as the API"), "{error}");
        }
    }
}

#[tokio::test]
async fn the_response_shows_that_the_looks_of_a_siblings_value_have_misled() {
    let text = json!({"type": "string"});
    let rule = json!({"type": "object", "required": ["name"], "properties": {"name": text, "filler": text, "password": text}});
    let document = document("put", json!({"rules": {"type": "array", "items": rule}}));
    let mapping = "version: 5\nresources: {widget: {attributes: {rules: {ignore: true}}}, \
        rule: {element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}}}";
    for (name, before, after, is_named) in [
        ("filler", "[REDACTED]", ["*****", "ours"], true),
        ("filler", "[REDACTED]", ["[REDACTED]", "ours"], false),
        ("password", "theirs", ["theirs", "ours"], false),
    ] {
        let mut api = api(&document, mapping, move |store, line, body| {
            store.editing(line, body, |widget| {
                if line.starts_with("PUT") {
                    widget["rules"] =
                        json!([{"name": "x", name: after[0]}, {"name": "y", name: after[1]}]);
                }
            })
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.set("rules", json!([{"name": "x", name: before}]));
        let config = json!({"widget_id": "w1", "name": "y", name: "ours"});
        let plan = api.core.plan("acme_rule.r", config.clone()).await.unwrap();
        match api.core.apply_plan(&plan, config).await {
            Ok(warnings) => assert!(!is_named && text_of(&warnings).is_empty(), "{before}"),
            Err(error) => assert!(
                is_named && error.to_string().contains(&format!("{name}`")),
                "{before}: {error}"
            ),
        }
    }
}

/// Shows each password as a digest that does not look like one, and keeps a password that a write omits.
fn digesting(store: &mut Store, line: &str, body: &Json) -> Response {
    let mut body = body.clone();
    let rules = body.get_mut("rules").and_then(Json::as_array_mut);
    for rule in rules.into_iter().flatten() {
        rule["password"] = match rule["password"].as_str() {
            Some(sent) => json!(String::from_iter(sent.chars().rev())),
            None => json!("kept"),
        };
    }
    store.respond(line, &body)
}

/// The state of the first release records no digest, and a plan without a refresh does not find one.
#[tokio::test]
async fn the_digest_of_a_sibling_is_not_sent_back_as_its_secret() {
    const RULE: &str = "acme_rule.r";
    let text = json!({"type": "string"});
    let rule = json!({"type": "object", "required": ["name"], "properties": {"name": text, "filler": text, "password": text}});
    let document = document("put", json!({"rules": {"type": "array", "items": rule}}));
    let config =
        |filler| json!({"widget_id": "w1", "name": "y", "password": "ours", "filler": filler});
    for (fact, is_recorded) in [("", false), ("", true), ("kept_by: omission", true)] {
        let mapping = format!(
            "resources: {{widget: {{attributes: {{rules: {{ignore: true}}}}}}, rule: {{attributes: {{password: {{{fact}}}}}, \
             element: {{of: 'GET /widgets/{{id}}', write: 'PUT /widgets/{{id}}', at: rules, key: name}}}}}}"
        );
        let mut api = api(&document, &mapping, digesting).await;
        api.converges(&json!({"name": "a"})).await;
        let plan = api.core.plan(RULE, config("old")).await.unwrap();
        api.core.apply_plan(&plan, config("old")).await.unwrap();
        if !is_recorded {
            let mut stored = api.core.state(RULE).unwrap().clone();
            stored.private = "".into();
            api.core.set_state(RULE, Some(stored));
        }
        let own = api.first()["rules"][0].clone();
        api.set("rules", json!([{"name": "x", "password": "5f4dcc3b"}, own]));

        let plan = api.core.plan_without_refresh(RULE, config("new"));
        let result = match plan.await {
            Ok(plan) => api.core.apply_plan(&plan, config("new")).await,
            Err(failure) => Err(failure),
        };
        if fact.is_empty() {
            let error = result.unwrap_err().to_string();
            // Without the record, the digest of its own secret looks like someone's change.
            let reason = if is_recorded {
                "may erase a secret"
            } else {
                "would undo a change"
            };
            assert!(error.contains(reason), "{is_recorded}: {error}");
            assert_eq!(api.first()["rules"][0]["password"], "5f4dcc3b");
            continue;
        }
        result.unwrap();
        let rules = api.first()["rules"].clone();
        assert_eq!(rules[0]["password"], "kept");
        assert_eq!(rules[1]["filler"], "new");
    }
}

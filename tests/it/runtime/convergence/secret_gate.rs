//! No body has a mask, a secret at risk is named, and its converted form is hidden, whatever expressions do.

use super::api::{Api, Response, Store, api, content, document};
use super::unconverted::{ROUNDING, ignoring, mapping};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

pub const MASK: &str = "********";

pub fn mask_passwords(json: &mut Json) {
    match json {
        Json::Array(all) => all.iter_mut().for_each(mask_passwords),
        Json::Object(all) => {
            all.values_mut().for_each(mask_passwords);
            if let Some(password @ Json::String(_)) = all.get_mut("password") {
                *password = json!(MASK);
            }
        }
        _ => {}
    }
}

pub fn masking(store: &mut Store, line: &str, body: &Json) -> Response {
    let (status, mut shown) = store.respond(line, body.get("changes").unwrap_or(body));
    mask_passwords(&mut shown);
    (status, shown)
}

fn accounts(method: &str) -> Json {
    document(
        method,
        json!({"password": {"type": "string", "format": "password"}}),
    )
}

async fn updating(method: &str, source: &str) -> Api {
    let keys = format!("update: {{to: {{jq: '{source}'}}}}");
    api(&accounts(method), &mapping(&keys), masking).await
}

#[tokio::test]
async fn a_mask_from_current_is_dropped_unless_that_erases_the_secret() {
    for method in ["patch", "put"] {
        for source in ["$current + .", "{changes: ($current + .)}"] {
            let mut api = updating(method, source).await;
            api.converges(&json!({"name": "a"})).await;
            api.set("password", json!("theirs"));
            if method == "put" {
                api.stops(&json!({"name": "b"}), "`password`").await;
            } else {
                assert_eq!(api.apply(&json!({"name": "b"})).await, "", "{source}");
            }
            assert_eq!(api.first()["password"], "theirs", "{method} {source}");
        }
    }
}

#[tokio::test]
async fn a_mask_that_the_mapping_states_is_sent() {
    let mut api = updating("patch", &format!(".keep = \"{MASK}\"")).await;
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    api.converges(&json!({"name": "b", "password": "first"}))
        .await;
    assert_eq!(api.first()["keep"], MASK);
}

#[tokio::test]
async fn the_mask_of_an_ignored_secret_is_not_sent() {
    for keys in ["", "attributes: {password: {to: {jq: '@base64'}}}"] {
        let mut api = api(&accounts("put"), &mapping(keys), masking).await;
        api.converges(&json!({"name": "a", "password": "first"}))
            .await;
        api.import("w1").await;
        let config = ignoring(json!({"name": "b", "password": "placeholder"}), "password");
        api.stops(&config, "secret: `password`").await;
    }
}

#[tokio::test]
async fn a_secret_that_an_expression_adds_is_sent_as_configured() {
    for (source, pointer) in [
        (".login = {name, password}", "/login/password"),
        (".proof = $plan.password", "/proof"),
    ] {
        let mut api = updating("patch", source).await;
        for name in ["a", "b"] {
            api.converges(&json!({"name": name, "password": "first"}))
                .await;
        }
        assert_eq!(api.first().pointer(pointer), Some(&json!("first")));
    }
}

#[tokio::test]
async fn a_secret_that_an_expression_drops_is_named() {
    let mut api = updating("patch", "{name}").await;
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    let error = api.fails(&json!({"name": "b", "password": "second"})).await;
    assert_eq!(api.first()["password"], "first");
    assert!(error.contains("`password` was not sent"), "{error}");
    let mut api = updating("put", "{name}").await;
    let config = |name| json!({"name": name, "password": "first"});
    api.converges(&config("a")).await;
    api.stops(&config("b"), "leaves the secret out").await;
}

#[tokio::test]
async fn a_patch_that_an_expression_wraps_or_converts_lacks_an_unchanged_secret() {
    for source in [
        "{changes: .}",
        "{changes: ($current + .)}",
        ".password |= ascii_downcase",
    ] {
        let mut api = updating("patch", source).await;
        let config = |name, password| json!({"name": name, "password": password});
        api.converges(&config("a", "first")).await;
        api.set("password", json!("rotated"));
        api.converges(&config("b", "first")).await;
        assert_eq!(api.first()["password"], "rotated", "{source}");
        api.converges(&config("b", "second")).await;
        assert_eq!(api.first()["password"], "second", "{source}");
    }
}

#[tokio::test]
async fn a_patch_has_an_unchanged_secret_in_what_it_replaces_or_derives_from_a_change() {
    for (source, place, sent) in [
        ("{changes: .}", "/changes/password", "first"),
        (".password = .name + .password", "/password", "bfirst"),
    ] {
        let mut api = updating("patch", source).await;
        api.converges(&json!({"name": "a", "password": "first"}))
            .await;
        api.set("changes", json!({}));
        api.apply(&json!({"name": "b", "password": "first"})).await;
        let body = super::writes::written(&api).pop().unwrap();
        assert_eq!(body.pointer(place), Some(&json!(sent)), "{source}");
    }
}

#[tokio::test]
async fn errors_hide_the_converted_form_of_a_secret() {
    let reversed = "explode | reverse | implode";
    for keys in [
        format!("attributes: {{password: {{to: {{jq: '{reversed}'}}}}}}"),
        format!("to: {{jq: '.password |= ({reversed})'}}"),
        format!("create: {{to: {{jq: '.proof = ($plan.password // \"\" | {reversed})'}}}}"),
    ] {
        let respond = |store: &mut Store, line: &str, body: &Json| match store.count {
            0 => (400, json!({"message": "visible has emases-nepo"})),
            _ => masking(store, line, body),
        };
        let mut api = api(&accounts("put"), &mapping(&keys), respond).await;
        let config = json!({"name": "visible", "password": "open-sesame"});
        let of_create = api.try_apply(&config).await.unwrap_err();
        api.store().count = 1;
        api.apply(&config).await;
        api.store().count = 0;
        let of_refresh = api.core.refresh(super::WIDGET).await.err().unwrap();
        for error in [of_create, of_refresh.to_string()] {
            assert!(
                error.contains("(value of `name`) has (sensitive)"),
                "{keys}: {error}"
            );
        }
    }
}

#[tokio::test]
async fn the_plan_fails_and_names_a_secret_that_an_import_would_lose() {
    let document = document(
        "patch",
        json!({"password": {"type": "string", "nullable": true}}),
    );
    let mut api = api(&document, "", Store::respond).await;
    api.converges(&json!({"name": "a", "password": "only copy"}))
        .await;
    api.import("w1").await;
    let plan = api.core.plan(super::WIDGET, json!({"name": "a"})).await;
    let failure = plan.err().map(|failure| failure.to_string());
    assert!(failure.is_some_and(|text| text.contains("may erase a secret: `password`")));
    assert_eq!(api.first()["password"], "only copy");
}

#[tokio::test]
async fn settings_keep_a_secret_until_it_is_configured_and_removed() {
    const SETTINGS: &str = "acme_settings.s";
    let text = json!({"type": "string", "nullable": true});
    let settings = content(&json!({"type": "object",
        "properties": {"title": text, "password": text, "ttl": {"type": "integer"}}}));
    for (method, is_masked) in [("patch", false), ("patch", true), ("put", false)] {
        let mut document = accounts("");
        document["paths"] = json!({"/settings": {"get": {"responses": {"200": settings}},
            method: {"requestBody": settings, "responses": {"200": settings}}}});
        let respond = if is_masked { masking } else { Store::respond };
        let mapping =
            format!("version: 5\nresources: {{settings: {{attributes: {{ttl: {ROUNDING}}}}}}}");
        let mut api = api(&document, &mapping, move |store, line, body| {
            respond(store, &line.replace("/settings", "/widgets/w1"), body)
        })
        .await;
        api.store()
            .respond("POST /widgets", &json!({"ttl": 90, "password": "older"}));
        api.core
            .apply(SETTINGS, json!({"title": "a"}))
            .await
            .unwrap();
        assert_eq!(api.first()["password"], "older");
        api.set("password", json!("theirs"));
        for (config, stored) in [
            (json!({"title": "b"}), json!("theirs")),
            (json!({"title": "b", "password": "own"}), json!("own")),
            (json!({"title": "b"}), Json::Null),
        ] {
            api.core.apply(SETTINGS, config.clone()).await.unwrap();
            assert_eq!(
                [&api.first()["password"], &api.first()["ttl"]],
                [&stored, &json!(90)],
                "{method} {is_masked}"
            );
            api.core
                .plan(SETTINGS, config)
                .await
                .unwrap()
                .expect(Action::NoOp);
        }
    }
}

#[tokio::test]
async fn a_new_element_stops_for_the_secret_of_a_sibling() {
    let text = json!({"type": "string"});
    let rule = json!({"type": "object", "required": ["name"],
        "properties": {"name": text, "filler": text, "password": text}});
    let document = document("put", json!({"rules": {"type": "array", "items": rule}}));
    let mapping = "version: 5\nresources: {widget: {attributes: {rules: {ignore: true}}}, \
        rule: {element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}}}";
    let mut api = api(&document, mapping, masking).await;
    api.converges(&json!({"name": "a"})).await;
    api.set(
        "rules",
        json!([{"name": "x", "filler": MASK, "password": "theirs"}]),
    );
    let config = json!({"widget_id": "w1", "name": "y"});
    api.stops_at("acme_rule.r", &config, "password`").await;
}

#[tokio::test]
async fn a_patch_stops_for_a_change_of_others_in_a_value_that_an_expression_moves() {
    let document = document("patch", json!({"note": {"type": "string"}}));
    let mapping = mapping("update: {to: {jq: '{changes: .}'}}");
    let mut api = api(&document, &mapping, masking).await;
    api.converges(&json!({"name": "a", "note": "ours"})).await;
    let config = json!({"name": "b", "note": "ours"});
    let plan = api.plan(&config).await;
    api.set("note", json!("theirs"));
    let stop = api.core.apply_plan(&plan, config).await;
    let error = stop.expect_err("a stop").to_string();
    assert!(
        error.contains("Changed outside Terraform: `note`"),
        "{error}"
    );
    assert_eq!(
        [&api.first()["name"], &api.first()["note"]],
        ["a", "theirs"]
    );
}

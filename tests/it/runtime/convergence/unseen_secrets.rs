//! A write stops for a secret that no mask gives away, if anything else does. The plan fails where it can know.

use super::WIDGET;
use super::api::{Api, Response, Store, api, content, document};
use super::mismatches::text;
use super::secret_gate::masking;
use super::writes::{hiding, mapping, password, with_part};
use serde_json::{Value as Json, json};

const RULE: &str = "acme_rule.r";
const ELEMENTS: &str = "resources: {widget: {attributes: {rules: {ignore: true}}}, \
    rule: {element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}}}";

fn readable() -> Json {
    json!({"type": "string", "format": "password"})
}

fn rules(secret: &Json, required: &[&str]) -> Json {
    let properties = json!({"name": text(), "note": text(), "password": secret});
    json!({"rules": {"type": "array", "items": {"type": "object", "required": required, "properties": properties}}})
}

/// Shows no rule's password.
fn hiding_in_rules(store: &mut Store, line: &str, body: &Json) -> Response {
    let (status, mut widget) = store.respond(line, body);
    for rule in widget
        .get_mut("rules")
        .and_then(Json::as_array_mut)
        .into_iter()
        .flatten()
    {
        rule.as_object_mut().unwrap().remove("password");
    }
    (status, widget)
}

async fn fails_plan(api: &mut Api, address: &str, config: Json, name: &str) {
    let error = api
        .core
        .plan(address, config)
        .await
        .expect_err(name)
        .to_string();
    assert!(
        error.contains(&format!("may erase a secret: `{name}`")),
        "{error}"
    );
}

#[tokio::test]
async fn a_sibling_stops_the_write_if_it_may_have_a_secret() {
    let (optional, required) = (&["name"][..], &["name", "password"][..]);
    for (required, sibling, stops) in [
        (optional, json!({"password": "is set"}), true),
        (optional, json!({"password": "(not configured)"}), true),
        (optional, json!({"password": "sunset"}), false),
        (optional, json!({"hasPassword": true}), true),
        (
            optional,
            json!({"password": "", "password_set": true}),
            true,
        ),
        (optional, json!({"has_password": false}), false),
        (optional, json!({}), false),
        (required, json!({}), true),
        (required, json!({"password": ""}), true),
        (required, json!({"password": "theirs"}), false),
    ] {
        let mut api = api(
            &document("put", rules(&readable(), required)),
            ELEMENTS,
            Store::respond,
        )
        .await;
        let mut sibling = sibling;
        sibling["name"] = json!("x");
        api.store()
            .respond("POST /widgets", &json!({"name": "a", "rules": [sibling]}));
        let own = required.contains(&"password").then_some("ours");
        let config = json!({"widget_id": "w1", "name": "y", "password": own});
        if stops {
            api.stops_at(RULE, &config, "`password`").await;
        } else {
            api.core.apply(RULE, config).await.unwrap();
            assert_eq!(api.first()["rules"][0], sibling);
        }
    }
}

#[tokio::test]
async fn the_plan_of_an_element_fails_for_a_sibling_if_reads_hide_its_own_secret() {
    for next in [json!("ours"), Json::Null] {
        let mut api = api(
            &document("put", rules(&readable(), &["name"])),
            ELEMENTS,
            hiding_in_rules,
        )
        .await;
        api.store().respond("POST /widgets", &json!({"name": "a"}));
        let config = |note, password: &Json| json!({"widget_id": "w1", "name": "y", "note": note, "password": password});
        api.core
            .apply(RULE, config("old", &json!("ours")))
            .await
            .unwrap();
        let own = api.first()["rules"][0].clone();
        api.set("rules", json!([own, {"name": "x", "password": "theirs"}]));
        fails_plan(&mut api, RULE, config("new", &next), "password").await;
    }
}

#[tokio::test]
async fn a_sibling_without_a_secret_stops_nothing_if_reads_show_the_own() {
    let mut api = api(
        &document("put", rules(&readable(), &["name"])),
        ELEMENTS,
        Store::respond,
    )
    .await;
    api.store().respond("POST /widgets", &json!({"name": "a"}));
    let config = |note| json!({"widget_id": "w1", "name": "y", "note": note, "password": "ours"});
    api.core.apply(RULE, config("old")).await.unwrap();
    let own = api.first()["rules"][0].clone();
    api.set("rules", json!([own, {"name": "x"}]));
    api.core.apply(RULE, config("new")).await.unwrap();
    assert_eq!(api.first()["rules"][0]["note"], "new");
}

#[tokio::test]
async fn an_element_that_an_expression_hides_stops_the_update_for_its_write_only_secret() {
    let filter = r#"map(select(.name != "system"))"#;
    for mapping in [
        mapping(&format!(
            "{{attributes: {{rules: {{to: {{jq: '.'}}, from: {{jq: '{filter}'}}}}}}}}"
        )),
        mapping(&format!(
            "{{to: {{jq: '.'}}, from: {{jq: '.rules |= {filter}'}}}}"
        )),
    ] {
        let mut api = api(
            &document("put", rules(&password(), &["name"])),
            &mapping,
            hiding_in_rules,
        )
        .await;
        let config = |name| json!({"name": name, "rules": [{"name": "y", "password": "ours"}, {"name": "z"}]});
        for name in ["a", "b"] {
            api.converges(&config(name)).await;
        }
        let mut all = api.first()["rules"].take();
        all.as_array_mut()
            .unwrap()
            .push(json!({"name": "system", "password": "theirs"}));
        api.set("rules", all);
        fails_plan(&mut api, WIDGET, config("c"), "rules.password").await;
    }
}

#[tokio::test]
async fn the_plan_fails_for_a_secret_that_an_expression_drops() {
    let document = document("put", json!({"password": password()}));
    let mut api = api(
        &document,
        &mapping("{update: {to: {jq: '{name}'}}}"),
        hiding,
    )
    .await;
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    fails_plan(
        &mut api,
        WIDGET,
        json!({"name": "b", "password": "first"}),
        "password",
    )
    .await;
}

#[tokio::test]
async fn the_plan_fails_for_the_secret_of_a_member() {
    let properties = rules(&readable(), &["name"]);
    let rule = properties["rules"]["items"].clone();
    let mut document = with_part(
        document("patch", properties),
        "post",
        rule["properties"].clone(),
    );
    let part = document["paths"]["/widgets/{id}/part"].clone();
    let key = json!({"name": "rule", "in": "path", "required": true, "schema": text()});
    document["paths"]["/widgets/{id}/part/{rule}"] = json!({
        "parameters": [part["parameters"][0], key],
        "put": {"requestBody": content(&rule), "responses": part["post"]["responses"]},
        "delete": {"responses": part["post"]["responses"]},
    });
    let mapping = mapping(
        "{attributes: {rules.password: {default: server}}, members: {rules: {key: name, add: 'POST /widgets/{id}/part', \
         update: 'PUT /widgets/{id}/part/{rules.name}', remove: 'DELETE /widgets/{id}/part/{rules.name}'}}}",
    );
    let mut api = api(&document, &mapping, |store, line, body| {
        match line.contains("/part") {
            true => masking(store, "PATCH /widgets/w1", &json!({"rules": [body]})),
            false => masking(store, line, body),
        }
    })
    .await;
    let config = |note| json!({"name": "a", "rules": [{"name": "r", "note": note}]});
    for note in ["old", "new"] {
        api.converges(&config(note)).await;
    }
    api.set(
        "rules",
        json!([{"name": "r", "note": "new", "password": "theirs"}]),
    );
    fails_plan(&mut api, WIDGET, config("newer"), "rules.password").await;
}

#[tokio::test]
async fn a_flag_says_whether_an_imported_object_has_its_secret() {
    for is_set in [true, false] {
        let mut api = api(
            &document("put", json!({"password": password()})),
            "",
            hiding,
        )
        .await;
        api.store().respond(
            "POST /widgets",
            &json!({"name": "a", "has_password": is_set}),
        );
        api.import("w1").await;
        match is_set {
            true => fails_plan(&mut api, WIDGET, json!({"name": "b"}), "password").await,
            false => api.converges(&json!({"name": "b"})).await,
        }
    }
}

#[tokio::test]
async fn a_full_update_stops_for_a_string_that_an_import_could_not_read() {
    let document = document("put", json!({"motto": text()}));
    let mapping = mapping("{attributes: {motto: {read: never}}}");
    let mut api = api(&document, &mapping, Store::respond).await;
    for name in ["a", "b"] {
        api.converges(&json!({"name": name})).await;
    }
    api.import("w1").await;
    let stop = api.core.plan(WIDGET, json!({"name": "c"})).await;
    let error = stop.expect_err("a stop").to_string();
    assert!(error.contains("may erase a value: `motto`"), "{error}");
    api.apply(&json!({"name": "c", "motto": ""})).await;
    api.converges(&json!({"name": "d"})).await;
    api.converges(&json!({"name": "e"})).await;
}

#[tokio::test]
async fn a_full_update_stops_for_the_secret_of_a_follow_up_only_if_it_takes_that_too() {
    let secret = json!({"password": password()});
    for (properties, line, stops) in [
        (secret.clone(), "", true),
        (secret.clone(), "kept_by: omission", false),
        (json!({}), "", false),
    ] {
        let document = with_part(document("put", properties), "put", secret.clone());
        let mapping = mapping(&format!(
            "{{then: [{{call: 'PUT /widgets/{{id}}/part', body: [password]}}], attributes: {{password: {{{line}}}}}}}"
        ));
        let mut api = api(&document, &mapping, |store, line, body| {
            match line.ends_with("/part") {
                true => hiding(store, "PATCH /widgets/w1", body),
                false => hiding(store, line, body),
            }
        })
        .await;
        let config = |name, password| json!({"name": name, "password": password});
        api.converges(&config("a", "first")).await;
        api.converges(&config("b", "second")).await;
        assert_eq!(api.first()["password"], "second");
        match stops {
            true => fails_plan(&mut api, WIDGET, config("c", "second"), "password").await,
            false => api.converges(&config("c", "second")).await,
        }
    }
}

//! An apply names each argument that it has changed although its plan showed no change.

use super::api::{Api, Store, api, content, document, text_of};
use super::mismatches::text;
use super::writes::{hiding, mapping, with_part};
use serde_json::{Value as Json, json};

/// Applies `config`, after `meanwhile` has happened since the plan. Returns the warnings.
pub(super) async fn race(api: &mut Api, config: &Json, meanwhile: impl FnOnce(&Api)) -> String {
    let plan = api.plan(config).await;
    meanwhile(api);
    api.lines();
    text_of(&api.core.apply_plan(&plan, config.clone()).await.unwrap())
}

/// The apply stops, because it would undo the change of `name` that someone has made `meanwhile`.
pub(super) async fn yields(
    api: &mut Api,
    config: &Json,
    name: &str,
    meanwhile: impl FnOnce(&Api),
) -> String {
    let plan = api.plan(config).await;
    meanwhile(api);
    let theirs = api.first();
    let result = api.core.apply_plan(&plan, config.clone()).await;
    let error = result
        .expect_err(&format!("{config} for {theirs}"))
        .to_string();
    assert!(
        error.contains(&format!("Changed outside Terraform: `{name}`")),
        "{error}"
    );
    assert_eq!(api.first(), theirs);
    error
}

fn rules() -> Json {
    let properties = json!({"name": text(), "note": text(), "action": text()});
    json!({"type": "array", "items": {"type": "object", "required": ["name"], "properties": properties}})
}

fn rule(note: &str, action: &str) -> Json {
    json!({"name": "r", "note": note, "action": action})
}

#[tokio::test]
async fn their_part_of_a_changed_value_stops_the_update() {
    let labels = json!({"type": "object", "additionalProperties": text()});
    let tags = json!({"type": "array", "items": text()});
    let properties =
        json!({"rule": rules()["items"], "rules": rules(), "labels": labels, "tags": tags});
    let config = |note| {
        let rule = rule(note, "allow");
        json!({"name": "a", "rule": rule, "rules": [rule], "labels": rule, "tags": ["kept", note]})
    };
    for method in ["put", "patch"] {
        for (address, theirs) in [
            ("rule.action", rule("old", "deny")),
            ("rules.action", json!([rule("old", "deny")])),
            ("rules", json!([rule("old", "allow"), {"name": "theirs"}])),
            ("labels", rule("old", "deny")),
            ("tags", json!(["kept", "old", "theirs"])),
            ("tags", json!(["old"])),
        ] {
            let mut api = api(&document(method, properties.clone()), "", Store::respond).await;
            api.converges(&config("old")).await;
            let property = address.split('.').next().unwrap();
            yields(&mut api, &config("new"), address, |api| {
                api.set(property, theirs)
            })
            .await;
        }
    }
}

#[tokio::test]
async fn the_stop_names_their_changes_without_values() {
    let properties = json!({"note": text(), "pin": {"type": "string", "format": "password"}});
    let mut api = api(&document("put", properties), "", Store::respond).await;
    let config = |name| json!({"name": name, "note": "ours", "pin": "first word"});
    api.converges(&config("a")).await;
    let meanwhile = |api: &Api| {
        api.set("note", json!("theirs"));
        api.set("pin", json!("second word"));
    };
    let error = yields(&mut api, &config("b"), "note`, `pin", meanwhile).await;
    assert!(
        !error.contains("theirs") && !error.contains("word"),
        "{error}"
    );
}

#[tokio::test]
async fn a_change_by_the_server_that_a_conversion_hides_is_no_difference() {
    let mapping =
        mapping("{attributes: {delay: {to: {jq: '. * 60'}, from: {jq: '. / 60 | floor'}}}}");
    let document = document("put", json!({"delay": {"type": "integer"}}));
    let mut api = api(&document, &mapping, |store, line, body| {
        store.editing(line, body, |widget| widget["delay"] = json!(60))
    })
    .await;
    api.converges(&json!({"name": "a", "delay": 1})).await;
    api.set("delay", json!(90));
    api.converges(&json!({"name": "b", "delay": 1})).await;
    assert!(api.server.take_writes().last().unwrap().contains("90"));
}

#[tokio::test]
async fn the_request_for_a_member_is_compared_too() {
    let rule_properties = rules()["items"]["properties"].clone();
    let mut document = with_part(
        document("patch", json!({"rules": rules()})),
        "post",
        rule_properties,
    );
    let part = document["paths"]["/widgets/{id}/part"].clone();
    let key = json!({"name": "rule", "in": "path", "required": true, "schema": text()});
    document["paths"]["/widgets/{id}/part/{rule}"] = json!({
        "parameters": [part["parameters"][0], key], "put": part["post"], "delete": {"responses": part["post"]["responses"]},
    });
    let mapping = mapping(
        "{members: {rules: {key: name, add: 'POST /widgets/{id}/part', \
         update: 'PUT /widgets/{id}/part/{rules.name}', remove: 'DELETE /widgets/{id}/part/{rules.name}'}}}",
    );
    let mut api = api(&document, &mapping, |store, line, body| {
        match line.contains("/part") {
            true => store.respond("PATCH /widgets/w1", &json!({"rules": [body]})),
            false => store.respond(line, body),
        }
    })
    .await;
    let config = |note| json!({"name": "a", "rules": [rule(note, "allow")]});
    api.converges(&config("old")).await;
    yields(&mut api, &config("new"), "rules.action", |api| {
        api.set("rules", json!([rule("old", "deny")]))
    })
    .await;
}

#[tokio::test]
async fn an_element_is_compared_too() {
    const RULE: &str = "acme_rule.r";
    let mapping = "resources: {widget: {attributes: {rules: {ignore: true}}}, rule: {\
        element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}, \
        attributes: {action: {from: {jq: ascii_downcase}}}}}";
    let mut api = api(
        &document("put", json!({"rules": rules()})),
        mapping,
        |store, line, body| {
            store.editing(line, body, |widget| {
                if let Some(action) = widget.pointer_mut("/rules/0/action") {
                    *action = json!("allow");
                }
            })
        },
    )
    .await;
    api.converges(&json!({"name": "a"})).await;
    let config = |note| json!({"widget_id": "w1", "name": "r", "note": note, "action": "allow"});
    api.core.apply(RULE, config("old")).await.unwrap();
    let plan = api.core.plan(RULE, config("new")).await.unwrap();
    api.set("rules", json!([rule("old", "deny")]));
    let error = api
        .core
        .apply_plan(&plan, config("new"))
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("Changed outside Terraform: `action`"),
        "{error}"
    );
    // The conversion hides this change from every plan.
    api.set("rules", json!([rule("old", "ALLOW")]));
    let warning = text_of(&api.core.apply_plan(&plan, config("new")).await.unwrap());
    assert_eq!(warning, "");
}

#[tokio::test]
async fn a_value_that_the_server_derives_stays_the_servers() {
    let nullable = json!({"type": "string", "nullable": true});
    for (method, derived, first) in [
        ("patch", "encrypted_password", json!("short")),
        ("put", "encrypted_password", json!("short")),
        ("patch", "encrypted_password", Json::Null),
        ("patch", "strength", json!("short")),
    ] {
        let document = document(method, json!({"password": nullable, derived: nullable}));
        let mut api = api(&document, "", move |store, line, body| {
            store.editing(line, body, |widget| {
                widget[derived] = json!(
                    widget["password"]
                        .as_str()
                        .map(|word| format!("v1 {}", word.len()))
                );
            })
        })
        .await;
        api.converges(&json!({"name": "a", "password": first}))
            .await;
        let config = json!({"name": "a", "password": "much longer"});
        api.apply(&config).await;
        api.plan(&config).await.expect_empty();
        assert_eq!(api.first()[derived], "v1 11");
    }
}

#[tokio::test]
async fn their_part_of_a_removed_value_or_an_edited_document_stops_the_update() {
    let labels = json!({"type": "object", "additionalProperties": text()});
    let (ours, extended) = (json!({"name": "r"}), json!({"name": "r", "note": "theirs"}));
    for (schema, old, theirs, new) in [
        (
            rules(),
            json!([ours]),
            json!([ours, {"name": "theirs"}]),
            Json::Null,
        ),
        (labels, ours.clone(), extended.clone(), Json::Null),
        (
            json!({"type": "object"}),
            json!(ours.to_string()),
            extended,
            json!(r#"{"name":"s"}"#),
        ),
    ] {
        let mut api = api(
            &document("patch", json!({"it": schema})),
            "",
            Store::respond,
        )
        .await;
        api.converges(&json!({"name": "a", "it": old})).await;
        yields(&mut api, &json!({"name": "a", "it": new}), "it", |api| {
            api.set("it", theirs)
        })
        .await;
    }
}

#[tokio::test]
async fn a_raw_object_behind_a_converted_number_goes_back_as_it_was_read() {
    let mapping = mapping(
        "{to: {jq: '.quota |= {bytes: (. * 1024)}'}, from: {jq: '.quota |= (.bytes / 1024 | floor)'}}",
    );
    let document = document("put", json!({"quota": {"type": "integer"}}));
    let mut api = api(&document, &mapping, |store, line, body| {
        store.editing(line, body, |widget| {
            widget["quota"] = json!({"bytes": 1024})
        })
    })
    .await;
    api.converges(&json!({"name": "a", "quota": 1})).await;
    api.set("quota", json!({"bytes": 2000}));
    api.converges(&json!({"name": "b", "quota": 1})).await;
    assert!(api.server.take_writes().last().unwrap().contains("2000"));
}

#[tokio::test]
async fn a_repeated_value_of_a_further_read_is_compared() {
    let mut document = document("put", json!({"note": text()}));
    let item = &mut document["paths"]["/widgets/{id}"];
    let schema = &mut item["get"]["responses"]["200"]["content"]["application/json"]["schema"];
    schema["properties"].as_object_mut().unwrap().remove("note");
    let part = content(&json!({"type": "object", "properties": {"note": text()}}));
    let read = json!({"parameters": item["parameters"], "get": {"responses": {"200": part}}});
    document["paths"]["/widgets/{id}/part"] = read;
    let mapping = mapping("{read: ['GET /widgets/{id}', 'GET /widgets/{id}/part']}");
    let mut api = api(&document, &mapping, |store, line, body| {
        store.respond(line.trim_end_matches("/part"), body)
    })
    .await;
    let config = |name| json!({"name": name, "note": "ours"});
    api.converges(&config("a")).await;
    yields(&mut api, &config("b"), "note", |api| {
        api.set("note", json!("theirs"))
    })
    .await;
}

#[tokio::test]
async fn a_full_update_keeps_a_cleared_value_and_a_rotated_secret() {
    let document = document("put", json!({"forward": text(), "relay_secret": text()}));
    let mapping =
        mapping("{attributes: {forward: {default: server}, relay_secret: {default: server}}}");
    for (name, theirs) in [
        ("forward", Json::Null),
        ("relay_secret", json!("second-word")),
    ] {
        let mut api = api(&document, &mapping, hiding).await;
        api.converges(&json!({"name": "a"})).await;
        api.set(name, json!("first-word"));
        let warning = race(&mut api, &json!({"name": "b"}), |api| {
            api.set(name, theirs.clone())
        })
        .await;
        assert_eq!(api.first()[name], theirs);
        assert_eq!(warning, "");
    }
}

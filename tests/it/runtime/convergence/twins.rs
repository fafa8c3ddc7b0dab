//! A secret with a write-only twin, in the situations that `sweep::twins` does not draw.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use super::mismatches::text;
use super::writes::{hiding, mapping};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const TWINS: &str = "rules: [{match: '*:**', write_only: twin}]\n";

fn secret() -> Json {
    json!({"type": "string", "format": "password", "minLength": 4})
}

fn twin(name: &str, value: &str, version: u8) -> Json {
    json!({"name": name, "password_wo": value, "password_wo_version": version})
}

fn state(api: &Api) -> String {
    api.core.state(WIDGET).unwrap().attributes.to_string()
}

#[tokio::test]
async fn the_twin_is_validated_as_its_secret_is() {
    let document = document("put", json!({"password": secret(), "user": text()}));
    let entry = mapping("{relations: [{requires: {user: [password]}}]}");
    let mut api = api(&document, &format!("{TWINS}{entry}"), Store::respond).await;
    for (config, expected) in [
        (
            json!({"password": "long", "password_wo": "long", "password_wo_version": 1}),
            "cannot be set together",
        ),
        (
            json!({"password_wo": "long"}),
            "must also be set: password_wo_version",
        ),
        (
            json!({"password_wo_version": 1}),
            "must also be set: password_wo",
        ),
        (
            json!({"password_wo": "q7", "password_wo_version": 1}),
            "at least 4",
        ),
        (json!({"user": "ann"}), "must also be set: password"),
    ] {
        let mut config = config;
        config["name"] = json!("a");
        let error = api.refused_plan(&config).await;
        assert!(error.contains(expected) && !error.contains("q7"), "{error}");
    }
    let mut config = twin("a", "long", 1);
    config["user"] = json!("ann");
    api.converges(&config).await;
}

#[tokio::test]
async fn a_required_secret_needs_one_of_its_arguments() {
    let document = document("put", json!({"password": secret()}));
    let entry = mapping("{attributes: {password: {required: true, write_only: twin}}}");
    let mut api = api(&document, &entry, Store::respond).await;
    let error = api.refused_plan(&json!({"name": "a"})).await;
    assert!(error.contains("Exactly one of these"), "{error}");
}

#[tokio::test]
async fn a_removed_twin_does_not_come_back_by_a_read() {
    let document = document("patch", json!({"password": secret()}));
    let mut api = api(&document, TWINS, Store::respond).await;
    api.converges(&twin("a", "open sesame", 1)).await;
    api.converges(&json!({"name": "a"})).await;
    api.set("password", json!("open sesame"));
    api.converges(&json!({"name": "b"})).await;
    assert!(!state(&api).contains("sesame"), "{}", state(&api));
}

#[tokio::test]
async fn a_removed_twin_is_cleared_although_the_server_may_generate_the_secret() {
    for update in ["put", "patch"] {
        let document = document(update, json!({"api_token": text()}));
        let mut api = api(&document, TWINS, |store, line, body| {
            store.respond(&line.replace("PUT", "PATCH"), body)
        })
        .await;
        let config = json!({"name": "a", "api_token_wo": "leaked-one", "api_token_wo_version": 1});
        api.converges(&config).await;
        for name in ["a", "b"] {
            api.converges(&json!({"name": name})).await;
            let stored = api.first()["api_token"].clone();
            assert_eq!(stored.as_str().unwrap_or_default(), "", "{update}");
        }
    }
}

#[tokio::test]
async fn an_ephemeral_value_is_left_out_where_the_server_keeps_the_secret() {
    let document = document("put", json!({"password": secret()}));
    let entry = mapping("{attributes: {password: {kept_by: omission, write_only: twin}}}");
    let mut api = api(&document, &entry, |store, line, body| {
        store.respond(&line.replace("PUT", "PATCH"), body)
    })
    .await;
    api.converges(&twin("a", "first run", 1)).await;
    api.converges(&twin("b", "second run", 1)).await;
    let mut requests = api.server.take().into_iter();
    let update = requests.find(|(line, _)| line.starts_with("PUT"));
    assert_eq!(update.unwrap().1, json!({"name": "b"}));
    assert_eq!(api.first()["password"], "first run");
}

#[tokio::test]
async fn a_partial_update_sends_no_twin_whose_version_stays() {
    let login = json!({"type": "object", "properties": {"name": text(), "password": secret()}});
    let logins = json!({"type": "array", "items": login});
    let document = document("patch", json!({"password": secret(), "logins": logins}));
    let mut api = api(&document, TWINS, Store::respond).await;
    let config = |name| {
        let mut config = twin(name, "open sesame", 1);
        config["logins"] = json!([twin("ann", "open barley", 1)]);
        config
    };
    api.converges(&config("a")).await;
    api.server.take();
    api.converges(&config("b")).await;
    let mut requests = api.server.take().into_iter();
    let update = requests.find(|(line, _)| line.starts_with("PATCH"));
    assert_eq!(update.unwrap().1, json!({"name": "b"}));
}

#[tokio::test]
async fn a_value_that_a_failed_update_may_have_stored_stays_out_of_the_state_and_is_sent_again() {
    let document = document("patch", json!({"password": secret()}));
    let mut api = api(&document, TWINS, |store, line, body| {
        let response = store.respond(line, body);
        if body["password"] == "open sesame" && store.count == 0 {
            store.count = 1;
            return (400, json!({"message": "stored, and yet refused"}));
        }
        response
    })
    .await;
    api.converges(&json!({"name": "a", "password": "first"}))
        .await;
    api.fails(&twin("a", "open sesame", 1)).await;
    api.core.refresh(WIDGET).await.unwrap();
    assert!(!state(&api).contains("sesame"), "{}", state(&api));
    api.set("password", json!("first"));
    api.converges(&twin("a", "open sesame", 1)).await;
    assert_eq!(api.first()["password"], "open sesame");
}

#[tokio::test]
async fn an_imported_object_takes_the_twin_without_a_replacement() {
    let password = json!({"type": "string", "writeOnly": true});
    let entry = mapping("{attributes: {password: {replace: true, write_only: twin}}}");
    let mut api = api(
        &document("put", json!({"password": password})),
        &entry,
        hiding,
    )
    .await;
    api.converges(&twin("a", "open sesame", 1)).await;
    api.import("w1").await;
    assert_eq!(
        api.plan(&twin("a", "open sesame", 1)).await.action,
        Action::Update
    );
    let warning = api.apply(&twin("a", "open sesame", 1)).await;
    assert!(warning.contains("only a create can send it"), "{warning}");
    api.converges(&twin("a", "open sesame", 1)).await;
    assert_eq!(
        api.plan(&twin("a", "open barley", 2)).await.action,
        Action::Replace
    );
}

#[tokio::test]
async fn only_another_value_replaces_an_object_whose_create_only_secret_leaves_the_twin() {
    let password = json!({"type": "string", "writeOnly": true});
    let document = document("put", json!({"password": password}));
    let entry = mapping("{attributes: {password: {replace: true, write_only: twin}}}");
    for is_imported in [false, true] {
        let mut api = api(&document, &entry, hiding).await;
        api.converges(&twin("a", "open sesame", 1)).await;
        if is_imported {
            api.import("w1").await;
            api.apply(&twin("a", "open sesame", 1)).await;
        }
        for (value, action) in [
            ("open sesame", Action::Update),
            ("open barley", Action::Replace),
        ] {
            let plan = api.plan(&json!({"name": "a", "password": value})).await;
            assert_eq!(plan.action, action, "{value}, imported: {is_imported}");
        }
    }
}

#[tokio::test]
async fn a_state_from_before_the_twins_plans_no_change() {
    let document = document("put", json!({"password": secret()}));
    let mut api = api(&document, "", Store::respond).await;
    let config = json!({"name": "a", "password": "open sesame"});
    api.converges(&config).await;
    api.next_run(&document, TWINS, &[WIDGET.to_owned()]).await;
    api.plan(&config).await.expect_empty();
    api.converges(&twin("a", "open sesame", 1)).await;
    assert!(!state(&api).contains("sesame"), "{}", state(&api));
}

#[tokio::test]
async fn a_twin_works_in_a_block() {
    let login = json!({"type": "object", "properties": {"name": text(), "password": secret()}});
    let entry = mapping("{attributes: {login: {block: list}}}");
    let document = document("put", json!({"login": login}));
    let mut api = api(&document, &format!("{TWINS}{entry}"), Store::respond).await;
    for (name, value, version) in [("a", "first", 1), ("b", "first", 1), ("b", "second", 2)] {
        api.converges(&json!({"name": name, "login": [twin("ann", value, version)]}))
            .await;
        assert_eq!(
            api.first()["login"],
            json!({"name": "ann", "password": value})
        );
        assert!(!state(&api).contains(value), "{}", state(&api));
    }
}

#[tokio::test]
async fn a_full_update_after_the_create_repeats_only_the_value_that_was_sent() {
    let document = document("put", json!({"password": secret()}));
    let mut api = api(&document, TWINS, hiding).await;
    api.converges(&twin("a", "open sesame", 1)).await;
    api.converges(&twin("b", "open sesame", 1)).await;
    assert_eq!(api.first()["password"], "open sesame");
    let changed = twin("c", "open barley", 1);
    api.stops(&changed, "Change `password_wo_version`").await;
}

#[tokio::test]
async fn only_a_configuration_that_uses_the_twin_needs_a_new_terraform() {
    let document = document("put", json!({"password": secret()}));
    let mut api = api(&document, TWINS, Store::respond).await;
    let config = twin("a", "open sesame", 1);
    api.core.probe_old_client(WIDGET, config).await.unwrap();
    // The probe fails if the provider accepts the configuration.
    let stored = json!({"name": "a", "password": "open sesame"});
    let accepted = api.core.probe_old_client(WIDGET, stored).await;
    assert!(matches!(
        accepted,
        Err(tfsdk_testing::Failure::Violations(_))
    ));
}

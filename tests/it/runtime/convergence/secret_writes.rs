//! An apply neither drops nor erases a secret without a warning.

use super::WIDGET;
use super::api::{Store, api, document, text_of};
use super::mismatches::text;
use super::writes::{as_merge_patch, hiding, mapping, password, plan_warning, with_part, written};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

#[tokio::test]
async fn a_versioned_value_that_no_update_takes_replaces_the_object_unless_it_was_imported() {
    let document = document("", json!({"password": password()}));
    let mapping = mapping("{attributes: {password: {write_only: true, version: round}}}");
    let mut api = api(&document, &mapping, hiding).await;
    let config = |password| json!({"name": "a", "password": password});
    api.converges(&config("first secret")).await;
    assert_eq!(
        api.plan(&config("next secret")).await.action,
        Action::Replace
    );
    api.import("w1").await;
    assert_ne!(
        api.plan(&config("next secret")).await.action,
        Action::Replace
    );
    api.converges(&config("next secret")).await;
    let plan = api.plan(&config("last secret")).await;
    assert_eq!(plan.action, Action::Update);
    assert!(text_of(&plan.warnings).contains("`password` cannot be updated"));
}

#[tokio::test]
async fn a_replaced_object_has_its_secret_only_if_that_is_proven_unchanged() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let document = document("patch", json!({"login": login}));
    let mapping = mapping("{attributes: {login.password: {write_only: true, version: round}}}");
    for round in [Json::Null, json!(1)] {
        let mut api = api(&document, &mapping, hiding).await;
        let config = |user| json!({"name": "a", "login": {"user": user, "password": "open sesame", "round": round}});
        api.converges(&config("ann")).await;
        if round.is_null() {
            api.converges(&config("bob")).await;
        } else {
            api.stops(&config("bob"), "`login.round`").await;
        }
        assert_eq!(api.first()["login"]["password"], "open sesame");
    }
}

#[tokio::test]
async fn a_full_update_after_an_import_stops_until_the_unread_secret_is_configured() {
    let mut api = api(
        &document("put", json!({"password": password()})),
        "",
        hiding,
    )
    .await;
    api.converges(&json!({"name": "a"})).await;
    assert_eq!(plan_warning(&mut api, &json!({"name": "b"})).await, "");
    api.import("w1").await;
    let error = api.refused_plan(&json!({"name": "b"})).await;
    assert!(error.contains("Configure `password`"), "{error}");
    api.apply(&json!({"name": "b", "password": ""})).await;
    api.converges(&json!({"name": "c"})).await;
}

#[tokio::test]
async fn a_secret_that_a_follow_up_renews_reaches_the_state() {
    // Only a plan that expects the new secret lets the apply succeed.
    for (method, is_expected) in [("post", true), ("put", false)] {
        let properties = json!({"scope": text(), "secret": {"type": "string", "readOnly": true}});
        let document = with_part(
            document("patch", properties),
            method,
            json!({"scope": text()}),
        );
        let call = format!("{} /widgets/{{id}}/part", method.to_uppercase());
        let entry = format!(
            "{{then: [{{when: update, call: '{call}'}}], attributes: {{secret: {{stable: {}}}}}}}",
            !is_expected
        );
        let mut api = api(&document, &mapping(&entry), |store, line, body| {
            let is_renewal = line.ends_with("/part");
            let (status, mut widget) = store.respond(
                if is_renewal {
                    "PATCH /widgets/w1"
                } else {
                    line
                },
                body,
            );
            if !body.is_null() {
                store.count += 1;
                widget["secret"] = json!(format!("secret-{}", store.count));
            }
            (status, widget)
        })
        .await;
        api.converges(&json!({"name": "a", "scope": "one"})).await;
        let config = json!({"name": "a", "scope": "two"});
        assert_eq!(
            api.try_apply(&config).await.is_ok(),
            is_expected,
            "{method}"
        );
        api.plan(&config).await.expect_empty();
        assert_eq!(api.core.state(WIDGET).unwrap().get("/secret"), "secret-2");
    }
}

#[tokio::test]
async fn an_update_that_cannot_replace_the_object_does_not_stop_for_an_unread_secret() {
    for (summary, stops) in [("Change a widget", false), ("Replaces a widget", true)] {
        let mut document = document("put", json!({"password": password()}));
        let update = &mut document["paths"]["/widgets/{id}"]["put"];
        update["summary"] = json!(summary);
        update["requestBody"]["content"]["application/json"]["schema"]["required"] = json!([]);
        let mut api = api(&document, "", hiding).await;
        api.converges(&json!({"name": "a"})).await;
        api.import("w1").await;
        if stops {
            api.stops(&json!({"name": "b"}), "`password`").await;
        } else {
            api.converges(&json!({"name": "b"})).await;
        }
    }
}

#[tokio::test]
async fn a_full_update_stops_for_a_write_only_value_that_is_no_longer_configured() {
    let document = document("put", json!({"password": password()}));
    let mapping = mapping("{attributes: {password: {write_only: true, version: round}}}");
    let mut api = api(&document, &mapping, hiding).await;
    api.converges(&json!({"name": "a", "password": "open sesame", "round": 1}))
        .await;
    api.stops(&json!({"name": "b", "round": 1}), "Change `round`")
        .await;
    api.converges(&json!({"name": "b", "round": 2})).await;
    api.converges(&json!({"name": "c", "round": 2})).await;
    assert_eq!(api.first()["password"], Json::Null);
}

#[tokio::test]
async fn a_renewed_secret_may_look_like_a_hash_and_a_masked_one_fails() {
    for (shown, stored, fails) in [
        ("$a$b$c", "$a$b$c", false),
        ("****9999", "key-1234", true),
        ("****1234", "key-1234", false),
    ] {
        let document = document(
            "patch",
            json!({"secret": {"type": "string", "readOnly": true}}),
        );
        let document = with_part(document, "post", json!({"round": text()}));
        let mapping = mapping("{then: [{when: update, call: 'POST /widgets/{id}/part'}]}");
        let mut api = api(&document, &mapping, move |store, line, body| {
            if line.ends_with("/part") {
                return (200, json!({"secret": shown}));
            }
            let (status, mut widget) = store.respond(line, body);
            if line == "POST /widgets" {
                widget["secret"] = json!("key-1234");
            }
            (status, widget)
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        let result = api.try_apply(&json!({"name": "a", "round": "two"})).await;
        let is_named = result
            .as_ref()
            .is_err_and(|error| error.contains("`secret`"));
        assert!(
            if fails {
                is_named
            } else {
                result == Ok(String::new())
            },
            "{shown}: {result:?}"
        );
        assert_eq!(api.core.state(WIDGET).unwrap().get("/secret"), stored);
    }
}

#[tokio::test]
async fn a_removed_secret_is_cleared_under_a_numeric_key() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let document = document(
        "patch",
        json!({"logins": {"type": "object", "additionalProperties": login}}),
    );
    let mut api = api(&document, "", hiding).await;
    let config = |login| json!({"name": "a", "logins": {"7": login}});
    api.converges(&config(json!({"user": "ann", "password": "open sesame"})))
        .await;
    api.converges(&config(json!({"user": "ann"}))).await;
    let sent = json!({"name": "a", "logins": {"7": {"user": "ann", "password": null}}});
    let update = api
        .server
        .take()
        .into_iter()
        .find(|(line, _)| line.starts_with("PATCH"));
    assert_eq!(update.unwrap().1, sent);
}

#[tokio::test]
async fn a_secret_is_sent_again_when_it_is_restored_after_a_server_error() {
    let document = document("patch", json!({"password": password()}));
    let mut api = api(&document, "", |store, line, body| {
        let response = hiding(store, line, body);
        if body["password"] == "next secret" {
            (500, json!({}))
        } else {
            response
        }
    })
    .await;
    let config = |password| json!({"name": "a", "password": password});
    api.converges(&config("first secret")).await;
    assert!(api.try_apply(&config("next secret")).await.is_err());
    api.converges(&config("first secret")).await;
    assert_eq!(api.first()["password"], "first secret");
}

#[tokio::test]
async fn an_update_stops_for_a_masked_secret_in_an_imported_document() {
    let document = document("put", json!({"login": {"type": "object"}}));
    let mut api = api(&document, "", Store::respond).await;
    let stored = json!({"id": "w1", "name": "a", "login": {"user": "ann", "password": "****"}});
    api.store().widgets.insert("w1".to_owned(), stored);
    api.import("w1").await;
    let config = json!({"name": "a", "login": r#"{"user":"ann"}"#});
    assert!(api.refused_plan(&config).await.contains("secret: `login`"));
}

#[tokio::test]
async fn an_imported_secret_in_a_create_only_object_warns_until_it_has_a_version() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let mapping = mapping("{attributes: {login.password: {write_only: true, version: round}}}");
    let mut api = api(&document("", json!({"login": login})), &mapping, hiding).await;
    let mut config = json!({"name": "a", "login": {"user": "ann", "password": "open sesame"}});
    api.converges(&config).await;
    api.import("w1").await;
    let plan = api.plan(&config).await;
    assert_eq!(plan.action, Action::NoOp);
    assert!(text_of(&plan.warnings).contains("`login.round`"));
    config["login"]["round"] = json!(1);
    assert_eq!(api.plan(&config).await.action, Action::Update);
    api.converges(&config).await;
}

#[tokio::test]
async fn an_update_does_not_make_an_imported_secret_a_reason_to_replace() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let mapping = mapping(
        "{attributes: {login: {replace: true}, login.password: {write_only: true, version: round}}}",
    );
    let mut api = api(
        &document("patch", json!({"login": login})),
        &mapping,
        hiding,
    )
    .await;
    let config =
        |name, password| json!({"name": name, "login": {"user": "ann", "password": password}});
    api.converges(&config("a", "first secret")).await;
    api.import("w1").await;
    api.apply(&config("b", "first secret")).await;
    let plan = api.plan(&config("b", "next secret")).await;
    assert!(text_of(&plan.expect(Action::NoOp).warnings).contains("`login.round`"));
}

#[tokio::test]
async fn a_mask_that_survives_its_removal_stays_a_diff() {
    let mapping = mapping("{attributes: {pin: {sensitive: true, optional: true}}}");
    let mut api = api(
        &document("patch", json!({"pin": text()})),
        &mapping,
        |store, line, body| store.editing(line, body, |one| one["pin"] = json!("********")),
    )
    .await;
    api.converges(&json!({"name": "a", "pin": "open sesame"}))
        .await;
    let config = json!({"name": "a"});
    for _ in 0..2 {
        assert!(api.fails(&config).await.contains("`pin`"));
        assert_eq!(api.plan(&config).await.action, Action::Update);
    }
}

#[tokio::test]
async fn removing_a_secret_does_not_hide_the_loss_of_anothers() {
    let user = json!({"type": "object", "required": ["name"], "properties": {"name": text(), "password": password()}});
    let document = document("patch", json!({"users": {"type": "array", "items": user}}));
    let mapping = mapping("{attributes: {users: {own: listed, order: {key: name}}}}");
    let mut api = api(&document, &mapping, Store::respond).await;
    let config = |user| json!({"name": "a", "users": [user]});
    api.converges(&config(json!({"name": "ann", "password": "open sesame"})))
        .await;
    let masked = ["ann", "bob"].map(|name| json!({"name": name, "password": "********"}));
    api.set("users", json!(masked));
    api.stops(&config(json!({"name": "ann"})), "`users.password`")
        .await;
}

#[tokio::test]
async fn a_merge_patch_has_null_for_the_removed_secret_of_an_entry() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let document = as_merge_patch(document(
        "patch",
        json!({"logins": {"type": "object", "additionalProperties": login}}),
    ));
    let mapping = "generate: {resources: listed}\nresources: {parent: {at: /widgets}, widget: {element: {of: 'GET /widgets/{id}', write: 'PATCH /widgets/{id}', at: logins, key: key}}}";
    let mut api = api(&document, mapping, |store, line, body| {
        store.editing(line, body, |one| {
            let login = one.pointer_mut("/logins/a").and_then(Json::as_object_mut);
            login.map(|members| members.remove("password"));
        })
    })
    .await;
    api.store()
        .widgets
        .insert("w1".to_owned(), json!({"id": "w1", "name": "a"}));
    let config = |password: Json| json!({"widget_id": "w1", "key": "a", "user": "ann", "password": password});
    api.converges(&config(json!("open sesame"))).await;
    api.converges(&config(Json::Null)).await;
    assert_eq!(
        written(&api)[1]["logins"]["a"],
        json!({"user": "ann", "password": null})
    );
}

#[tokio::test]
async fn a_hash_in_the_response_to_an_update_does_not_replace_the_secret() {
    for hash in [
        "$2a$10$N9qo8uLOickgx2ZMRZoMye",
        "sha256:9f86d081884c7d659a2feaa0",
    ] {
        let document = document(
            "patch",
            json!({"secret": {"type": "string", "readOnly": true}}),
        );
        let mapping = mapping("{attributes: {secret: {sensitive: true, read: never}}}");
        let mut api = api(&document, &mapping, move |store, line, body| {
            let (status, mut widget) = store.respond(line, body);
            match line {
                "POST /widgets" => widget["secret"] = json!("shown-only-once"),
                "PATCH /widgets/w1" => widget["secret"] = json!(hash),
                _ => {}
            }
            (status, widget)
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.converges(&json!({"name": "b"})).await;
        let state = api.core.state(WIDGET).unwrap();
        assert_eq!(state.get("/secret"), "shown-only-once", "{hash}");
    }
}

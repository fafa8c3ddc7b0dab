//! A repair or a retry overwrites no secret silently, and raises no flag that the server has lowered.

use super::WIDGET;
use super::api::{Api, Response, Store, api, document, text_of};
use super::mismatches::text;
use super::writes::{as_merge_patch, hiding, mapping, password, written};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const UNSURE: &str = "no read shows whether it has also erased";

/// Responses lack `seed` too.
fn withholding(store: &mut Store, line: &str, body: &Json) -> Response {
    let (status, mut widget) = hiding(store, line, body);
    widget.as_object_mut().map(|all| all.remove("seed"));
    (status, widget)
}

/// Its `PATCH` blanks the `note` that it omits.
fn blanking(store: &mut Store, line: &str, body: &Json) -> Response {
    if line.starts_with("PATCH") {
        store.widgets.get_mut("w1").unwrap()["note"] = json!("");
    }
    withholding(store, line, body)
}

/// Its `PATCH` needs `note`.
fn demanding(store: &mut Store, line: &str, body: &Json) -> Response {
    match line.starts_with("PATCH") && body["note"].is_null() {
        true => (422, json!({"message": "note is required"})),
        false => withholding(store, line, body),
    }
}

#[tokio::test]
async fn a_second_request_has_no_unchanged_secret() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let plain = document(
        "patch",
        json!({"note": text(), "password": password(), "seed": password(), "login": login}),
    );
    let login = json!({"user": "ann", "password": "inner secret"});
    let config = |name| json!({"name": name, "note": "n", "password": "outer secret", "seed": "x", "login": login});
    let merged = as_merge_patch(plain.clone());
    let servers = [blanking, demanding, demanding];
    for ((document, server), resets) in [&plain, &plain, &merged]
        .into_iter()
        .zip(servers)
        .zip([true, false, false])
    {
        let mut api = api(document, "", server).await;
        api.converges(&config("a")).await;
        api.set("password", json!("rotated"));
        match api.try_apply(&config("b")).await {
            Ok(warning) => assert!(warning.is_empty() && !resets, "{warning}"),
            Err(error) => assert!(error.contains(UNSURE) && resets, "{error}"),
        }
        assert_eq!(
            [&api.first()["note"], &api.first()["password"]],
            ["n", "rotated"]
        );
    }
}

#[tokio::test]
async fn neither_has_it_a_write_only_secret_nor_that_of_a_reset() {
    let document = document("patch", json!({"note": text(), "password": password()}));
    let config = |name| json!({"name": name, "note": "n", "password": "open sesame"});
    let versioned = mapping("{attributes: {password: {write_only: true, version: round}}}");
    let mut blanked = api(&document, &versioned, blanking).await;
    blanked.converges(&config("a")).await;
    blanked.set("password", json!("rotated"));
    assert!(
        blanked
            .try_apply(&config("b"))
            .await
            .unwrap_err()
            .contains(UNSURE)
    );
    assert_eq!(blanked.first()["password"], "rotated");

    let resetting = mapping("{on_destroy: {reset: {name: unused}}}");
    let mut api = api(&document, &resetting, demanding).await;
    api.converges(&config("a")).await;
    api.set("password", json!("rotated"));
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(text_of(api.core.delete_warnings()), "");
    assert_eq!(
        [&api.first()["name"], &api.first()["password"]],
        ["unused", "rotated"]
    );
}

#[tokio::test]
async fn a_second_request_has_a_secret_only_if_it_changes() {
    let secret = json!({"type": "string", "format": "password"});
    let properties = json!({"note": text(), "password": password(), "token": secret});
    let mut api = api(&document("patch", properties), "", demanding).await;
    for password in ["first secret", "next secret"] {
        let config = json!({"name": "a", "note": "n", "password": password, "token": "shown"});
        api.converges(&config).await;
    }
    assert_eq!(
        written(&api).last().unwrap(),
        &json!({"name": "a", "note": "n", "password": "next secret"})
    );
}

#[tokio::test]
async fn a_repair_sends_a_masked_secret_only_if_it_is_lost() {
    let document = document("patch", json!({"note": text(), "pin": text()}));
    let mapping = mapping("{attributes: {pin: {sensitive: true, optional: true}}}");
    for (is_lost, stored) in [(false, "rotated"), (true, "open sesame")] {
        let mut api = api(&document, &mapping, move |store, line, body| {
            if is_lost && line.starts_with("PATCH") {
                store.widgets.get_mut("w1").unwrap()["pin"] = json!("");
            }
            let (status, mut widget) = blanking(store, line, body);
            if widget["pin"].as_str().is_some_and(|pin| !pin.is_empty()) {
                widget["pin"] = json!("********");
            }
            (status, widget)
        })
        .await;
        let config = |name| json!({"name": name, "note": "n", "pin": "open sesame"});
        api.converges(&config("a")).await;
        api.set("pin", json!("rotated"));
        api.converges(&config("b")).await;
        assert_eq!([&api.first()["note"], &api.first()["pin"]], ["n", stored]);
    }
}

/// A create raises the flag at `place`, and a new name lowers it.
async fn verifying(document: &Json, place: &'static str, blanks_note: bool) -> Api {
    api(document, "", move |store, line, body| {
        let before = store.widgets.get("w1").map(|one| one["name"].clone());
        store.editing(line, body, |widget| {
            if blanks_note && body["note"].is_null() {
                widget["note"] = json!("");
            }
            if before.as_ref() != Some(&widget["name"]) {
                let steps = place.split('.');
                *steps.fold(widget, |json, step| &mut json[step]) = json!(before.is_none());
            }
        })
    })
    .await
}

#[tokio::test]
async fn an_unconfigured_flag_that_the_server_lowers_stays_lowered() {
    let (flag, nullable) = (
        json!({"type": "boolean"}),
        json!({"type": "boolean", "nullable": true}),
    );
    for (method, flag, place, blanks_note) in [
        ("patch", &flag, "verified", false),
        ("patch", &flag, "verified", true),
        ("patch", &flag, "contact.verified", false),
        ("patch", &nullable, "verified", false),
        ("patch", &nullable, "contact.verified", true),
        ("put", &flag, "verified", false),
    ] {
        let contact = json!({"type": "object", "properties": {"city": text(), "verified": flag}});
        let properties = json!({"note": text(), "verified": flag, "contact": contact});
        let mut api = verifying(&document(method, properties), place, blanks_note).await;
        let config = |name, note| json!({"name": name, "note": note, "contact": {"city": "Rome"}});
        let case = format!("{method} {flag} {place} {blanks_note}");
        api.converges(&config("a", "n")).await;
        // A server that blanks what a request omits may have reset the flag too.
        if blanks_note {
            let error = api.fails(&config("b", "n")).await;
            assert!(error.contains(&format!("`{place}`")), "{case}: {error}");
        } else {
            assert_eq!(api.apply(&config("b", "n")).await, "", "{case}");
        }
        assert_eq!(api.first()["note"], "n", "{case}");
        assert_eq!(
            api.plan(&config("b", "n")).await.action,
            Action::NoOp,
            "{case}"
        );
        api.converges(&config("b", "m")).await;
        let place = format!("/{}", place.replace('.', "/"));
        assert_ne!(api.first().pointer(&place), Some(&json!(true)), "{case}");
    }
}

#[tokio::test]
async fn a_lowered_flag_is_the_servers_unless_it_is_configured() {
    let document = document("patch", json!({"verified": {"type": "boolean"}}));
    let mut api = verifying(&document, "verified", false).await;
    api.converges(&json!({"name": "a"})).await;
    api.apply(&json!({"name": "b"})).await;
    api.set("verified", json!(true));
    api.plan(&json!({"name": "b"})).await.expect_empty();
    api.converges(&json!({"name": "c", "verified": true})).await;
    assert_eq!(api.first()["verified"], true);
}

#[tokio::test]
async fn a_removed_string_that_the_update_requires_is_emptied() {
    for method in ["put", "patch"] {
        let mut document = document(method, json!({"description": text()}));
        let body = &mut document["paths"]["/widgets/{id}"][method]["requestBody"];
        body["content"]["application/json"]["schema"]["required"] = json!(["name", "description"]);
        let mut api = api(&document, "", |store, line, body| {
            match line.starts_with('P') && !body["description"].is_string() {
                true => (422, json!({"message": "description is required"})),
                false => store.respond(line, body),
            }
        })
        .await;
        api.converges(&json!({"name": "a", "description": "old"}))
            .await;
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.first()["description"], "", "{method}");
    }
}

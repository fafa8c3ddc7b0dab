//! The facts that let a write pass which would stop for a secret, and the ordinary writes that need none.

use super::api::{Api, Response, Store, api, document};
use super::mismatches::text;
use super::writes::{hiding, mapping, password, written};
use serde_json::{Value as Json, json};

const MASK: &str = "********";

/// Masks `token`. An update replaces the widget, except that it keeps the token if the body has `keeper` for it.
async fn keeping(keeper: Json, keys: &str) -> Api {
    let respond = move |store: &mut Store, line: &str, body: &Json| -> Response {
        let mut body = body.clone();
        if line.starts_with("PUT") && body["token"] == keeper {
            body["token"] = store.widgets["w1"]["token"].clone();
        }
        let (status, mut widget) = store.respond(line, &body);
        if let Some(token) = widget.get_mut("token") {
            *token = json!(MASK);
        }
        (status, widget)
    };
    let document = document(
        "put",
        json!({"token": {"type": "string", "format": "password"}}),
    );
    let mapping = mapping(&format!("{{attributes: {{token: {{{keys}}}}}}}"));
    let mut api = api(&document, &mapping, respond).await;
    api.converges(&json!({"name": "a"})).await;
    api.set("token", json!("theirs"));
    api
}

#[tokio::test]
async fn the_error_says_that_nothing_was_sent_and_how_to_go_on() {
    let mut api = keeping(json!("never"), "").await;
    let error = api.stops(&json!({"name": "b"}), "`token`").await;
    for part in [
        "Nothing was changed",
        "Configure `token`",
        "kept_by: omission",
    ] {
        assert!(error.contains(part), "{error}");
    }
    api.converges(&json!({"name": "b", "token": "open sesame"}))
        .await;
}

#[tokio::test]
async fn kept_by_states_what_the_update_has_for_a_secret_of_others() {
    for (way, keeper) in [("omission", Json::Null), ("mask", json!(MASK))] {
        let mut api = keeping(keeper.clone(), &format!("kept_by: {way}")).await;
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(written(&api).last().unwrap()["token"], keeper);
        assert_eq!(api.first()["token"], "theirs");
        api.converges(&json!({"name": "b", "token": "open sesame"}))
            .await;
        assert_eq!(api.first()["token"], "open sesame");
    }
}

#[tokio::test]
async fn a_secret_that_is_configured_or_was_never_set_or_that_a_patch_spares_stops_nothing() {
    for (method, secret, is_imported) in [
        ("put", json!("open sesame"), false),
        ("put", Json::Null, false),
        ("patch", Json::Null, true),
    ] {
        let mut api = api(
            &document(method, json!({"password": password()})),
            "",
            hiding,
        )
        .await;
        api.converges(&json!({"name": "a", "password": secret}))
            .await;
        if is_imported {
            api.import("w1").await;
        }
        for name in ["b", "c"] {
            api.converges(&json!({"name": name, "password": secret}))
                .await;
        }
        assert_eq!(api.first()["password"], secret);
    }
}

#[tokio::test]
async fn a_write_that_has_waited_for_a_retry_reads_again() {
    let mut api = api(
        &document("put", json!({"note": text()})),
        "",
        |store, line, body| {
            if line.starts_with("PUT") && store.count == 0 {
                store.count = 1;
                store.widgets.get_mut("w1").unwrap()["theme"] = json!("dark");
                return (503, json!({"message": "try later"}));
            }
            store.respond(line, body)
        },
    )
    .await;
    api.converges(&json!({"name": "a"})).await;
    api.set("theme", json!("light"));
    api.converges(&json!({"name": "b"})).await;
    assert_eq!(api.first()["theme"], "dark");
}

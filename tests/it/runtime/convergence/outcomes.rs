//! An apply that has seen a loss or a kept removal fails, and one that has seen nothing wrong is silent.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use super::mismatches::text;
use super::writes::mapping;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// Shortens the reads for a lagging server before each error.
const IMPATIENT: &str = "{consistency: {read_retry: 1ms}}";

fn integer() -> Json {
    json!({"type": "integer"})
}

fn list_of(items: Json) -> Json {
    json!({"type": "array", "items": items})
}

/// A server that applies `edit` in every write.
async fn editing(
    document: &Json,
    mapping: &str,
    edit: impl Fn(&mut Json, &Json) + Send + 'static,
) -> Api {
    api(document, mapping, move |store, line, body| {
        store.editing(line, body, |widget| edit(widget, body))
    })
    .await
}

/// Each apply of `config` fails for `it`, and leaves a diff.
async fn keeps_failing(api: &mut Api, config: &Json) {
    for _ in 0..3 {
        let error = api.fails(config).await;
        assert!(error.contains("`it"), "{error}");
        assert_eq!(api.plan(config).await.action, Action::Update, "{error}");
    }
}

#[tokio::test]
async fn a_removed_value_that_stays_is_never_hidden_whatever_its_type() {
    let nullable = |name| json!({"type": name, "nullable": true});
    let object = json!({"type": "object", "properties": {"size": integer()}});
    for (schema, value) in [
        (integer(), json!(7)),
        (nullable("integer"), json!(7)),
        (nullable("boolean"), json!(true)),
        (nullable("string"), json!("ann")),
        (json!({"type": "string", "enum": ["a", "b"]}), json!("b")),
        (object, json!({"size": 7})),
    ] {
        for (method, is_imported) in [("put", false), ("patch", false), ("put", true)] {
            let (document, kept) = (document(method, json!({"it": schema})), value.clone());
            let keeping = move |widget: &mut Json, _: &Json| widget["it"] = kept.clone();
            let mut api = editing(&document, &mapping(IMPATIENT), keeping).await;
            let configured = json!({"name": "a", "it": value});
            api.converges(&configured).await;
            if is_imported {
                api.import("w1").await;
            }
            let removed = json!({"name": "a"});
            // After an import, no plan removes what the server may have chosen.
            if !is_imported || api.plan(&removed).await.action == Action::Update {
                keeps_failing(&mut api, &removed).await;
            }
            api.converges(&configured).await;
        }
    }
}

#[tokio::test]
async fn an_element_that_the_server_adds_again_is_never_hidden() {
    let rule = json!({"type": "object", "required": ["port"], "properties": {"port": integer()}});
    let [own, open] = [443, 22].map(|port| json!({"port": port}));
    for (items, own, open) in [(integer(), json!(443), json!(22)), (rule, own, open)] {
        let both = json!([open, own]);
        let (document, stored) = (document("put", json!({"it": list_of(items)})), both.clone());
        let adding = move |widget: &mut Json, _: &Json| widget["it"] = stored.clone();
        let mut api = editing(&document, &mapping(IMPATIENT), adding).await;
        let config = json!({"name": "a", "it": [own]});
        assert!(api.apply(&config).await.contains("added elements"));
        keeps_failing(&mut api, &config).await;
        api.converges(&json!({"name": "a", "it": both})).await;
    }
}

#[tokio::test]
async fn a_key_of_the_server_is_accepted_until_a_plan_removes_it() {
    let labels = json!({"type": "object", "additionalProperties": text()});
    let document = document("patch", json!({"it": labels}));
    let mut api = editing(&document, &mapping(IMPATIENT), |widget, _| {
        if widget["it"].is_object() {
            widget["it"]["managed"] = json!("yes");
        }
    })
    .await;
    api.converges(&json!({"name": "a"})).await;
    let config = json!({"name": "a", "it": {"team": "a"}});
    api.converges(&config).await;
    api.import("w1").await;
    keeps_failing(&mut api, &config).await;
}

#[tokio::test]
async fn values_that_an_ordinary_server_moves_cause_no_diagnostic() {
    let properties = json!({"words": integer(), "checksum": text(), "editor": text(), "status": text(),
        "verified": {"type": "boolean"}});
    for method in ["put", "patch"] {
        let document = document(method, properties.clone());
        let mut api = api(&document, "", |store, line, body| {
            store.editing(line, body, |widget| {
                let (name, is_new) = (widget["name"].to_string(), line.starts_with("POST"));
                widget["words"] = json!(name.len());
                widget["checksum"] = json!(format!("{:x}", name.len() * 7919));
                widget["verified"] = json!(is_new);
                widget["status"] = json!(is_new.then_some("new"));
                widget["editor"] = json!((!is_new).then_some("ann"));
                // The document lacks these.
                widget["verified_at"] = json!(is_new.then_some("2020-01-01T00:00:00Z"));
                widget["last_error"] = json!(is_new.then_some("not synchronised"));
            })
        })
        .await;
        for name in ["short", "much longer", "short"] {
            api.converges(&json!({"name": name})).await;
        }
    }
}

#[tokio::test]
async fn a_reset_of_an_unconfigured_value_fails_once() {
    let flag = json!({"type": "boolean"});
    let chosen = "{attributes: {deletion_protection: {default: server}}}";
    for (name, schema, entry, [default, theirs]) in [
        ("days", Some(integer()), "{}", [json!(30), json!(365)]),
        (
            "deletion_protection",
            Some(flag),
            chosen,
            [json!(false), json!(true)],
        ),
        (
            "deletion_protection",
            None,
            "{}",
            [json!(false), json!(true)],
        ),
        ("owner", None, "{}", [json!(""), json!("ann")]),
    ] {
        let properties = schema.map_or(json!({}), |schema| json!({name: schema}));
        let reset = default.clone();
        let resetting = move |widget: &mut Json, _: &Json| widget[name] = reset.clone();
        let mut api = editing(&document("patch", properties), &mapping(entry), resetting).await;
        api.converges(&json!({"name": "a"})).await;
        api.set(name, theirs);
        let config = json!({"name": "b"});
        let error = api.fails(&config).await;
        assert!(error.contains(&format!("For `{name}`")), "{error}");
        let state = api.core.state(WIDGET).unwrap().json();
        assert_eq!(state["name"], "b");
        assert!(state.get(name).is_none_or(|value| *value == default));
        api.converges(&config).await;
    }
}

#[tokio::test]
async fn a_hash_that_is_sent_back_and_hashed_again_fails_the_update() {
    let document = document("put", json!({"password": text()}));
    let mut api = editing(&document, "", |widget, _| {
        let length = widget["password"].as_str().map_or(0, str::len);
        widget["password"] = json!(format!("stored-form-of-{length}"));
    })
    .await;
    let widget = json!({"name": "a", "password": "stored-form-of-5"});
    api.store().respond("POST /widgets", &widget);
    api.import("w1").await;
    let outcome = api.try_apply(&json!({"name": "b"})).await;
    assert!(outcome.unwrap_err().contains("`password`"));
}

#[tokio::test]
async fn the_state_keeps_a_token_for_which_an_update_returns_a_digest() {
    let (hex, digest) = ("5e".repeat(32), "a7".repeat(32));
    for (token, succeeds) in [(hex, false), ("kq7Zt2Lw9Xc4".to_owned(), true)] {
        let properties = json!({"token": {"type": "string", "readOnly": true}});
        let (issued, digest) = (token.clone(), digest.clone());
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            let (status, mut widget) = store.respond(line, body);
            match line {
                "POST /widgets" => widget["token"] = json!(issued),
                "PATCH /widgets/w1" => widget["token"] = json!(digest),
                _ => {}
            }
            (status, widget)
        };
        let mut api = api(&document("patch", properties), "", respond).await;
        api.converges(&json!({"name": "a"})).await;
        let outcome = api.try_apply(&json!({"name": "b"})).await;
        assert_eq!(outcome.ok(), succeeds.then(String::new));
        assert_eq!(api.core.state(WIDGET).unwrap().get("/token"), token);
    }
}

#[tokio::test]
async fn the_state_has_the_new_ids_of_the_elements_of_a_changed_list() {
    let properties = json!({"id": {"type": "integer", "readOnly": true}, "label": text()});
    let choice = json!({"type": "object", "required": ["label"], "properties": properties});
    let document = document("patch", json!({"it": list_of(choice)}));
    let mut api = editing(&document, "", |widget, _| {
        let choices = widget["it"].as_array_mut().unwrap();
        let first_id = 100 * choices.len();
        for (choice, id) in choices.iter_mut().zip(first_id..) {
            choice["id"] = json!(id);
        }
    })
    .await;
    for labels in [&["soup", "pie"][..], &["salad", "soup", "pie"]] {
        let choices: Json = labels.iter().map(|label| json!({"label": label})).collect();
        let config = json!({"name": "a", "it": choices});
        assert_eq!(api.apply(&config).await, "");
        assert_eq!(
            api.core.state(WIDGET).unwrap().get("/it"),
            api.first()["it"]
        );
    }
}

#[tokio::test]
async fn a_listed_id_without_values_is_free_unless_the_list_has_only_ids() {
    for lists_values in [true, false] {
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            if line == "GET /widgets" && (store.widgets.is_empty() || !lists_values) {
                return (200, json!([{"id": "w1"}]));
            }
            store.respond(line, body)
        };
        let mut api = api(&document("put", json!({})), "", respond).await;
        let result = api.try_apply(&json!({"name": "a"})).await;
        assert_eq!(result.is_ok(), lists_values, "{result:?}");
    }
}

//! What a write may teach the provider, and what stays a diff.

use super::WIDGET;
use super::api::{Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn texts() -> Json {
    json!({"type": "array", "items": text()})
}

fn labels() -> Json {
    json!({"type": "object", "additionalProperties": text()})
}

/// Also merges the members of objects.
fn merging(store: &mut Store, line: &str, body: &Json) -> (u16, Json) {
    let before = store.widgets.get("w1").cloned().unwrap_or_default();
    store.editing(line, body, |widget| {
        for (name, old) in before.as_object().into_iter().flatten() {
            for (key, value) in old.as_object().into_iter().flatten() {
                if body[name].is_object() && body[name].get(key).is_none() {
                    widget[name][key] = value.clone();
                }
            }
        }
    })
}

#[tokio::test]
async fn a_change_between_plan_and_apply_is_drift_and_is_not_overwritten() {
    let access =
        json!({"type": "object", "properties": {"reason": text(), "public": {"type": "boolean"}}});
    let properties = json!({"admins": texts(), "labels": labels(), "note": text(), "open": {"type": "boolean"},
        "access": access, "options": {"type": "object"}, "title": text()});
    let before = json!({"name": "a", "admins": ["ann"], "labels": {"team": "x"}, "options": r#"{"a":1}"#, "title": "t"});
    for (planned, name, theirs) in [
        (json!({}), "admins", json!(["ann", "bob"])),
        (json!({}), "note", json!("theirs")),
        (json!({}), "title", json!("theirs")),
        (json!({}), "open", json!(true)),
        (
            json!({"labels": {"team": "y"}}),
            "labels",
            json!({"team": "y", "open": "yes"}),
        ),
        (
            json!({"options": r#"{"a":2}"#}),
            "options",
            json!({"a": 2, "open": true}),
        ),
        (
            json!({"access": {"reason": "r"}}),
            "access",
            json!({"reason": "r", "public": true}),
        ),
    ] {
        let mut api = api(&document("patch", properties.clone()), "", merging).await;
        api.converges(&before).await;
        let mut config = before.clone();
        config["name"] = json!("b");
        config
            .as_object_mut()
            .unwrap()
            .extend(planned.as_object().unwrap().clone());
        let plan = api.plan(&config).await;
        api.set(name, theirs.clone());
        // Nothing says that this `PATCH` merges the values inside a property.
        let result = api.core.apply_plan(&plan, config.clone()).await;
        let stops = matches!(name, "labels" | "options");
        assert_eq!(result.is_err(), stops, "{name}: {result:?}");
        assert_eq!(api.first()[name], theirs);
        assert_eq!(api.plan(&config).await.action, Action::Update, "{name}");
    }
}

#[tokio::test]
async fn a_key_that_an_update_adds_is_the_servers() {
    let mut api = api(
        &document("patch", json!({"labels": labels()})),
        "",
        |store, line, body| {
            store.editing(line, body, |widget| {
                if line.starts_with("PATCH") {
                    widget["labels"]["edited"] = json!("yes");
                }
            })
        },
    )
    .await;
    api.converges(&json!({"name": "a", "labels": {"a": "1"}}))
        .await;
    let config = json!({"name": "b", "labels": {"a": "1"}});
    api.converges(&config).await;
}

#[tokio::test]
async fn a_stale_response_teaches_nothing() {
    let mut api = api(
        &document("put", json!({"admins": texts()})),
        "",
        |store, line, body| {
            let old = store.widgets.get("w1").cloned();
            let (status, new) = store.respond(line, body);
            (
                status,
                old.filter(|_| line.starts_with("PUT")).unwrap_or(new),
            )
        },
    )
    .await;
    api.converges(&json!({"name": "a", "admins": ["ann"]}))
        .await;
    let config = json!({"name": "b", "admins": ["ann"]});
    let plan = api.plan(&config).await;
    api.core.apply_plan(&plan, config.clone()).await.unwrap();
    api.set("admins", json!(["ann", "bob"]));
    assert_eq!(api.plan(&config).await.action, Action::Update);
}

#[tokio::test]
async fn a_fallback_or_a_truncation_is_an_error_and_stays_a_diff() {
    for (sent, stored) in [
        ("Eruope/Rome", "UTC"),
        ("a long text", "a long"),
        ("eu-9", "eu-1"),
    ] {
        for mapping in ["version: 1", "version: 2"] {
            let mut api = api(
                &document("put", json!({"zone": text()})),
                mapping,
                move |store, line, body| {
                    store.editing(line, body, |widget| {
                        widget["zone"] =
                            json!(widget["zone"].as_str().unwrap().replace(sent, stored))
                    })
                },
            )
            .await;
            api.converges(&json!({"name": "a", "zone": "first"})).await;
            let config = json!({"name": "a", "zone": sent});
            let error = api.fails(&config).await;
            assert!(
                error.contains("`zone`") && !error.contains(stored),
                "{error}"
            );
            assert_eq!(api.core.state(WIDGET).unwrap().get("/zone"), stored);
            assert_eq!(api.plan(&config).await.action, Action::Update);
        }
    }
}

#[tokio::test]
async fn exact_means_exact() {
    let document = document("put", json!({"code": text(), "steps": texts()}));
    let respelling = |store: &mut Store, line: &str, body: &Json| {
        store.editing(line, body, |widget| {
            (widget["code"], widget["steps"]) = (json!("abc"), json!(["a", "b"]))
        })
    };
    let config = json!({"name": "a", "code": "ABC", "steps": ["b", "a"]});
    let mut lenient = api(&document, "", respelling).await;

    lenient.converges(&config).await;
    for name in ["code", "steps"] {
        let mapping =
            format!("resources: {{widget: {{attributes: {{{name}: {{equal: exact}}}}}}}}");
        let mut api = api(&document, &mapping, respelling).await;
        assert!(api.fails(&config).await.contains(&format!("`{name}")));
    }
}

#[tokio::test]
async fn a_replaced_create_only_value_fails_and_the_state_has_it() {
    let properties = json!({"region": text(), "size": {"type": "integer"}, "zones": texts()});
    for (name, sent, stored) in [
        ("region", json!("moon"), json!("earth")),
        ("size", json!(7), json!(8)),
        ("zones", json!(["a", "b"]), json!(["a"])),
    ] {
        let instead = stored.clone();
        let mut api = api(
            &document("", properties.clone()),
            "",
            move |store, line, body| {
                store.editing(line, body, |widget| widget[name] = instead.clone())
            },
        )
        .await;
        let config = json!({"name": "a", name: sent});
        assert!(api.fails(&config).await.contains("tainted"));
        let mut instance = api.core.state(WIDGET).unwrap().clone();
        instance.tainted = false;
        api.core.set_state(WIDGET, Some(instance));

        api.converges(&json!({"name": "a", name: stored})).await;
        assert_eq!(api.ids(), ["w1"]);
    }
}

#[tokio::test]
async fn a_removed_value_never_becomes_one_that_the_plan_did_not_show() {
    let properties =
        json!({"days": {"type": "integer"}, "ratio": {"type": "number"}, "mode": text()});
    for update in ["patch", "put"] {
        let mut api = api(
            &document(update, properties.clone()),
            "",
            |store, line, body| {
                let mut body = body.clone();
                body.as_object_mut()
                    .into_iter()
                    .for_each(|body| body.retain(|_, value| !value.is_null()));
                store.respond(&line.replace("PUT", "PATCH"), &body)
            },
        )
        .await;
        let mut config = json!({"name": "a", "days": 90, "ratio": 0.5, "mode": "fast"});
        api.converges(&config).await;
        let message = api.fails(&json!({"name": "a"})).await;
        assert!(
            ["`days`", "`ratio`", "`mode`"]
                .iter()
                .all(|name| message.contains(name)),
            "{message}"
        );
        config["id"] = json!("w1");
        assert_eq!(api.first(), config);
    }
}

#[tokio::test]
async fn null_keys_are_no_drift() {
    let properties = json!({"labels": labels(), "options": {"type": "object"}});
    let mut api = api(&document("patch", properties), "", Store::respond).await;
    let config = json!({"name": "a", "labels": {"a": "1"}, "options": r#"{"a":{"b":1}}"#});
    api.converges(&config).await;
    api.set("labels", json!({"a": "1", "b": null}));
    api.set("options", json!({"a": {"b": 1, "c": null}, "d": null}));
    api.plan(&config).await.expect_empty();
    api.import("w1").await;
    api.plan(&config).await.expect_empty();
    api.set("labels", json!({"a": null}));
    assert_eq!(api.plan(&config).await.action, Action::Update);
}

#[tokio::test]
async fn a_shuffled_list_is_no_drift_and_a_reordered_one_is() {
    let rules = json!({"type": "array", "items": {"type": "object", "properties": {"port": text(), "hosts": texts()}}});
    let config = json!({"name": "a", "steps": ["x", "y"], "rules": [{"port": "1", "hosts": ["a", "b"]}, {"port": "2", "hosts": ["c"]}]});
    let mut api = api(
        &document("put", json!({"steps": texts(), "rules": rules})),
        "",
        |store, line, body| {
            if let Some(rules) = store
                .widgets
                .get_mut("w1")
                .and_then(|one| one["rules"].as_array_mut())
            {
                rules.reverse();
                rules
                    .iter_mut()
                    .for_each(|rule| rule["hosts"].as_array_mut().unwrap().reverse());
            }
            store.respond(line, body)
        },
    )
    .await;
    api.converges(&config).await;
    api.lines();
    for _ in 0..2 {
        super::expect_no_drift(&mut api.core, WIDGET).await;
    }
    assert_eq!(api.lines().len(), 4, "each refresh reads twice");
    api.set("steps", json!(["y", "x"]));
    assert_eq!(api.plan(&config).await.action, Action::Update);
}

#[tokio::test]
async fn a_merge_patch_is_preferred_and_removes_by_null() {
    let mut document = document("patch", json!({"options": {"type": "object"}}));
    let offered = &mut document["paths"]["/widgets/{id}"]["patch"]["requestBody"]["content"];
    offered["application/merge-patch+json"] = offered["application/json"].clone();
    for mapping in ["version: 1", "version: 2"] {
        let mut api = api(&document, mapping, merging).await;
        api.converges(&json!({"name": "a", "options": r#"{"a":1,"b":2}"#}))
            .await;
        api.lines();
        assert_eq!(
            api.apply(&json!({"name": "a", "options": r#"{"a":1}"#}))
                .await,
            ""
        );
        let mut requests = api.server.take().into_iter();
        let (_, body) = requests
            .find(|(line, _)| line.starts_with("PATCH"))
            .unwrap();
        assert_eq!(body["options"], json!({"a": 1, "b": null}));
    }
}

#[tokio::test]
async fn a_partial_update_is_repeated_once_with_what_the_server_names() {
    let properties = json!({"path": text(), "note": text()});
    for (message, attempts) in [
        ("path must be set", 2),
        ("a field is missing", 1),
        ("name is taken", 1),
    ] {
        let mut api = api(
            &document("patch", properties.clone()),
            "",
            move |store, line, body| match line.starts_with("PATCH") && body.get("path").is_none() {
                true => (422, json!({"message": message})),
                false => store.respond(line, body),
            },
        )
        .await;
        api.converges(&json!({"name": "a", "path": "/p"})).await;
        let result = api.try_apply(&json!({"name": "b", "path": "/p"})).await;
        assert_eq!(result.is_ok(), attempts == 2, "{result:?}");
        assert_eq!(
            api.lines()
                .iter()
                .filter(|line| line.starts_with("PATCH"))
                .count(),
            attempts,
            "{message}"
        );
    }
}

#[tokio::test]
async fn a_number_that_stays_in_a_removed_object_is_named() {
    let backup =
        json!({"type": "object", "properties": {"days": {"type": "integer"}, "note": text()}});
    let mut api = api(
        &document("patch", json!({"backup": backup})),
        "",
        |store, line, body| {
            let mut body = body.clone();
            if let Some(backup) = body.get_mut("backup").filter(|_| line.starts_with("PATCH")) {
                *backup = json!({"days": 9, "note": backup["note"].as_str().unwrap_or("n")});
            }
            store.respond(line, &body)
        },
    )
    .await;
    api.converges(&json!({"name": "a", "backup": {"days": 9, "note": "n"}}))
        .await;
    let error = api.fails(&json!({"name": "a"})).await;
    assert!(error.contains("`backup`"), "{error}");
}

#[tokio::test]
async fn an_error_hides_the_password_in_a_url() {
    let mut api = api(
        &document("put", json!({"source": text()})),
        "",
        |store, line, body| store.editing(line, body, |widget| widget["source"] = json!("none")),
    )
    .await;
    let error = api
        .fails(&json!({"name": "a", "source": "postgres://ann:hunter2@db/main"}))
        .await;
    assert!(
        error.contains("`source`") && !error.contains("hunter2"),
        "{error}"
    );
}

#[tokio::test]
async fn a_read_that_lags_behind_an_update_is_repeated() {
    let mut api = api(&document("put", json!({})), "", |store, line, body| match (
        line,
        store.respond(line, body),
    ) {
        ("PUT /widgets/w1", _) => {
            store.count = 2;
            (204, Json::Null)
        }
        ("GET /widgets/w1", _) if store.count > 0 => {
            store.count -= 1;
            (200, json!({"id": "w1", "name": "a"}))
        }
        (_, response) => response,
    })
    .await;
    api.converges(&json!({"name": "a"})).await;
    api.converges(&json!({"name": "b"})).await;
}

#[tokio::test]
async fn a_list_that_a_partial_update_resets_is_restored() {
    let mut api = api(
        &document("patch", json!({"events": texts(), "note": text()})),
        "",
        |store, line, body| {
            store.editing(line, body, |widget| {
                if body["events"].is_null() {
                    widget["events"] = json!(["push"]);
                }
            })
        },
    )
    .await;
    for name in ["a", "b"] {
        api.converges(&json!({"name": name, "note": "n", "events": ["create", "push"]}))
            .await;
    }
}

#[tokio::test]
async fn a_key_of_a_map_that_the_server_chose_is_removed_or_fails_the_apply() {
    for (line, update, is_added_again) in [
        ("default: server", "put", true),
        ("clear: reset", "patch", true),
        ("default: server", "patch", false),
    ] {
        let document = document(update, json!({"labels": labels()}));
        let mapping = format!("resources: {{widget: {{attributes: {{labels: {{{line}}}}}}}}}");
        let mut w = api(&document, &mapping, move |store, line, body| {
            let (status, mut widget) = merging(store, line, body);
            if line.starts_with("POST") || is_added_again && line.starts_with('P') {
                widget["labels"]["system"] = json!("yes");
                store.widgets.insert("w1".to_owned(), widget.clone());
            }
            (status, widget)
        })
        .await;
        w.converges(&json!({"name": "a"})).await;
        let config = json!({"name": "a", "labels": {"team": "x"}});
        if is_added_again {
            for _ in 0..2 {
                let error = w.fails(&config).await;
                assert!(error.contains("`labels"), "{error}");
            }
        } else {
            w.converges(&config).await;
        }
        assert_eq!(w.first()["labels"]["system"] == "yes", is_added_again);
    }
}

//! Creates whose response does not prove which object they made, and ids that change or are reused.

use super::WIDGET;
use super::api::{Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const OLD: &str = "2020-01-01T00:00:00Z";

fn dated() -> Json {
    document(
        "put",
        json!({"note": text(), "created_at": {"type": "string", "readOnly": true}}),
    )
}

#[tokio::test]
async fn an_id_from_a_response_of_another_type_is_checked_against_the_configuration() {
    for (response, has_list) in [
        (json!({"id": "8"}), true),
        (json!({"id": "8", "name": "a", "revision": 1}), true),
        (json!({"id": "missing", "revision": 1}), true),
        (json!({"id": "8", "revision": 1}), false),
    ] {
        let (shown, foreign) = (
            response.clone(),
            json!({"id": "8", "name": "foreign", "note": "n"}),
        );
        let mut api = api(
            &document("put", json!({"note": text()})),
            "",
            move |store, line, body| match (line, store.respond(line, body)) {
                ("POST /widgets", _) => (201, shown.clone()),
                ("GET /widgets", _) if !has_list => (500, json!({})),
                (_, response) => response,
            },
        )
        .await;
        api.store().widgets.insert("8".to_owned(), foreign.clone());
        let result = api.try_apply(&json!({"name": "a", "note": "n"})).await;
        assert_eq!(
            result == Ok(String::new()),
            has_list,
            "{response}: {result:?}"
        );
        api.core.destroy(WIDGET).await.unwrap();
        assert_eq!(api.store().widgets.get("8"), Some(&foreign));
        assert_eq!(api.ids().len(), if has_list { 1 } else { 2 });
    }
}

#[tokio::test]
async fn a_get_or_create_is_noticed() {
    for (existing, is_listed) in [
        (json!({"note": "theirs", "created_at": OLD}), false),
        (
            json!({"note": "theirs", "creationTimestamp": 1_600_000_000}),
            false,
        ),
        (json!({"note": "theirs"}), true),
    ] {
        let mut api = api(&dated(), "", move |store, line, body| match line {
            "POST /widgets" => (201, store.widgets["w1"].clone()),
            "GET /widgets" if !is_listed => (200, json!([])),
            _ => store.respond(line, body),
        })
        .await;
        api.store().widgets.insert("w1".to_owned(), existing);
        api.set("id", json!("w1"));
        api.set("name", json!("a"));
        let error = api
            .try_apply(&json!({"name": "a", "note": "mine"}))
            .await
            .unwrap_err();
        assert!(error.contains("the import ID is \"w1\""), "{error}");
        assert_eq!(
            (api.core.state(WIDGET), &api.first()["note"]),
            (None, &json!("theirs"))
        );
    }
}

#[tokio::test]
async fn a_value_that_the_server_enforces_is_no_sign_of_an_existing_object() {
    let document = document("put", json!({"zone": text(), "size": {"type": "integer"}}));
    for (name, stored) in [("zone", json!("UTC")), ("size", json!(10))] {
        let mut api = api(&document, "", move |store, line, body| {
            store.editing(line, body, |widget| widget[name] = stored.clone())
        })
        .await;
        let error = api
            .fails(&json!({"name": "a", "zone": "Eruope/Rome", "size": 3}))
            .await;
        assert!(
            error.contains(&format!("for `{name}` than was planned")),
            "{error}"
        );
        assert!(api.core.state(WIDGET).is_some());
    }
}

#[tokio::test]
async fn a_create_that_fails_after_it_was_stored_gives_the_import_id() {
    for status in [500, 504] {
        let mut api = api(&dated(), "", move |store, line, body| {
            match (line, store.respond(line, body)) {
                ("POST /widgets", _) => (status, json!({})),
                (_, response) => response,
            }
        })
        .await;
        api.store()
            .widgets
            .insert("other".to_owned(), json!({"id": "other", "name": "b"}));
        let error = api.try_apply(&json!({"name": "a"})).await.unwrap_err();
        assert!(error.contains("the import ID is \"w1\"."), "{error}");
    }
}

#[tokio::test]
async fn the_old_instance_of_an_adopted_object_is_not_deleted() {
    const NEW: &str = "acme_widget.new";
    let mapping = "resources: {widget: {find: {where: {name: name}}, on_conflict: adopt}}";
    let mut api = api(&dated(), mapping, Store::respond).await;
    let config = json!({"name": "a"});
    api.converges(&config).await;
    let mut destroy = api.plan(&config).await;
    destroy.action = Action::Delete;
    api.core.apply(NEW, config.clone()).await.unwrap();
    api.core.apply_plan(&destroy, config).await.unwrap();
    assert_eq!(api.ids(), ["w1"]);
    api.core.destroy(NEW).await.unwrap();
    assert_eq!(api.ids(), [""; 0]);
}

#[tokio::test]
async fn the_warning_about_an_adopted_object_says_what_a_destroy_does() {
    for (on_destroy, effect) in [
        ("delete", "deletes the object"),
        ("forget", "only removes it from the state"),
        ("{reset: {note: unused}}", "resets some of its values"),
        ("error", "refuses to destroy it"),
    ] {
        let adopts = "find: {where: {name: name}}, on_conflict: adopt";
        let mapping = format!("resources: {{widget: {{{adopts}, on_destroy: {on_destroy}}}}}");
        let mut api = api(&dated(), &mapping, Store::respond).await;
        let existing = json!({"id": "w1", "name": "a", "created_at": OLD});
        api.store().widgets.insert("w1".to_owned(), existing);
        let warning = api.apply(&json!({"name": "a"})).await;
        assert!(warning.contains(effect), "{on_destroy}: {warning}");
    }
}

#[tokio::test]
async fn a_reused_id_is_not_the_object_and_a_renamed_object_is() {
    let mut api = api(&dated(), "", Store::respond).await;
    api.store().widgets.insert(
        "w1".to_owned(),
        json!({"id": "w1", "name": "a", "created_at": OLD}),
    );
    api.import("w1").await;
    api.set("name", json!("renamed"));
    assert_eq!(api.plan(&json!({"name": "a"})).await.action, Action::Update);
    api.set("name", json!("stranger"));
    api.set("created_at", json!("2021-01-01T00:00:00Z"));
    assert_eq!(api.plan(&json!({"name": "a"})).await.action, Action::Create);
}

#[tokio::test]
async fn an_id_that_follows_the_name_is_followed() {
    for (returns_object, has_list) in [(true, false), (false, true), (false, false)] {
        let mut document = document("patch", json!({}));
        if !has_list {
            document["paths"]["/widgets"]
                .as_object_mut()
                .unwrap()
                .remove("get");
        }
        let mut api = api(&document, "", move |store, line, body| {
            let (status, mut widget) = store.respond(line, body);
            if let Some(name) = body["name"].as_str() {
                let slug = name.to_lowercase().replace(' ', "-");
                widget["id"] = json!(slug);
                *store.widgets = [(slug, widget.clone())].into();
            }
            (
                status,
                if returns_object || !line.starts_with("PATCH") {
                    widget
                } else {
                    Json::Null
                },
            )
        })
        .await;
        api.core.allow_identity_changes();
        api.converges(&json!({"name": "Old Shop"})).await;
        api.converges(&json!({"name": "New Shop"})).await;
        assert_eq!(api.core.state(WIDGET).unwrap().get("/id"), "new-shop");
    }
}

#[tokio::test]
async fn the_mapping_can_state_that_an_id_survives_a_rename() {
    let document = document("patch", json!({}));
    for (mapping, is_known) in [
        ("", false),
        (
            "resources: {widget: {attributes: {id: {volatile: false}}}}",
            true,
        ),
    ] {
        let mut api = api(&document, mapping, |store, line, body| {
            let (status, mut widget) = store.respond(&line.replace("shop", "w1"), body);
            if widget.get("id").is_some() {
                widget["id"] = json!("shop");
            }
            (status, widget)
        })
        .await;
        api.converges(&json!({"name": "Shop"})).await;
        assert_eq!(
            api.plan(&json!({"name": "b"}))
                .await
                .planned
                .to_string()
                .contains("shop"),
            is_known
        );
        api.converges(&json!({"name": "b"})).await;
    }
}

#[tokio::test]
async fn the_name_that_reads_an_object_holds_whatever_the_response_calls_it() {
    let mut document = document("patch", json!({"note": text()}));
    let mut item = document["paths"]
        .as_object_mut()
        .unwrap()
        .remove("/widgets/{id}")
        .unwrap();
    item["parameters"][0]["name"] = json!("name");
    document["paths"]["/widgets/{name}"] = item;
    let mut api = api(&document, "", |store, line, body| {
        store.editing(line, body, |widget| widget["name"] = json!("3f0c1a52"))
    })
    .await;
    for note in ["a", "b"] {
        api.converges(&json!({"name": "w1", "note": note})).await;
    }
}

#[tokio::test]
async fn a_rename_does_not_choose_between_twins() {
    let mut api = api(&document("patch", json!({})), "", |store, line, body| {
        let (status, mut widget) = store.respond(line, body);
        if !line.starts_with("PATCH") {
            return (status, widget);
        }
        widget["id"] = json!("b-2");
        *store.widgets = [
            ("b".to_owned(), json!({"id": "b", "name": "B"})),
            ("b-2".to_owned(), widget),
        ]
        .into();
        (204, Json::Null)
    })
    .await;
    api.converges(&json!({"name": "W1"})).await;
    api.try_apply(&json!({"name": "B"})).await.unwrap_err();
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(api.ids(), ["b", "b-2"]);
}

#[tokio::test]
async fn an_old_namesake_is_not_offered_for_import() {
    let mut api = api(&dated(), "", |store, line, body| match line {
        "POST /widgets" => (500, json!({})),
        _ => store.respond(line, body),
    })
    .await;
    api.store().widgets.insert(
        "old".to_owned(),
        json!({"id": "old", "name": "a", "created_at": OLD}),
    );
    let error = api.try_apply(&json!({"name": "a"})).await.unwrap_err();
    assert!(!error.contains("\"old\""), "{error}");
}

#[tokio::test]
async fn a_slow_or_coarse_clock_loses_no_new_object() {
    let now = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs();
    for (created, note) in [(now - 3600, "other"), (now - now % 86_400, "mine")] {
        let mut api = api(&dated(), "", move |store, line, body| {
            store.editing(line, body, |widget| {
                (widget["created_at"], widget["note"]) = (json!(created.to_string()), json!(note))
            })
        })
        .await;
        let result = api.try_apply(&json!({"name": "a", "note": "mine"})).await;
        assert_eq!(result == Ok(String::new()), note == "mine", "{result:?}");
        assert!(api.core.state(WIDGET).is_some());
    }
}

#[tokio::test]
async fn an_old_object_is_kept_only_in_another_time_zone() {
    const HOUR: u64 = 3600;
    let properties = json!({"note": text(), "size": {"type": "integer"}, "created_at": {"type": "string", "readOnly": true}});
    for (status, age, (name, stored), is_kept) in [
        (200, 5 * HOUR, ("size", json!(4)), true),
        (200, 9 * HOUR + HOUR / 2, ("note", json!("default")), true),
        (200, 400, ("size", json!(3)), false),
        (200, 5 * HOUR + 900, ("size", json!(3)), false),
        (201, 400, ("note", json!("theirs")), false),
        (201, 1000 * HOUR + 400, ("size", json!(4)), false),
        (200, 400, ("note", json!("theirs")), false),
        (200, 1000 * HOUR + 400, ("size", json!(4)), false),
    ] {
        let mut api = api(
            &document("put", properties.clone()),
            "",
            move |store, line, body| {
                let created = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs() - age;
                let (usual, widget) = store.editing(line, body, |widget| {
                    (widget["created_at"], widget[name]) =
                        (json!(created.to_string()), stored.clone())
                });
                (if usual == 201 { status } else { usual }, widget)
            },
        )
        .await;
        let result = api
            .try_apply(&json!({"name": "a", "note": "mine", "size": 3}))
            .await;
        assert_eq!(
            api.core.state(WIDGET).is_some(),
            is_kept,
            "{status} {age}: {result:?}"
        );
    }
}

#[tokio::test]
async fn a_further_read_does_not_hide_a_get_or_create() {
    let mut document = document("put", json!({"note": text()}));
    let usage = json!({"type": "object", "properties": {"visits": text()}});
    document["paths"]["/widgets/{id}/usage"] = json!({"get": {
        "parameters": [{"name": "id", "in": "path", "required": true, "schema": text()}],
        "responses": {"200": {"description": "", "content": {"application/json": {"schema": usage}}}},
    }});
    let mapping = "resources: {widget: {read: ['GET /widgets/{id}', 'GET /widgets/{id}/usage']}}";
    let mut api = api(&document, mapping, |store, line, body| match line {
        "POST /widgets" => (200, store.widgets["w1"].clone()),
        "GET /widgets/w1/usage" => (200, json!({"visits": "9"})),
        _ => store.respond(line, body),
    })
    .await;
    let theirs = json!({"id": "w1", "name": "a", "note": "theirs"});
    api.store().widgets.insert("w1".to_owned(), theirs.clone());
    let outcome = api.try_apply(&json!({"name": "a", "note": "mine"})).await;
    assert!(outcome.is_err(), "{outcome:?}");
    assert_eq!(api.store().widgets["w1"], theirs);
}

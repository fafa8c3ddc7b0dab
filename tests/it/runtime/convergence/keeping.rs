//! Values that were never configured: undocumented ones, those of a singleton, of a new attribute and of an import.

use super::api::{Store, api, content, document, text_of};
use super::mismatches::text;
use super::unplanned::race;
use super::writes::mapping;
use super::{WIDGET, attach};
use serde_json::{Value as Json, json};

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

#[tokio::test]
async fn undocumented_members_survive_at_any_depth() {
    let properties = json!({"access": object(json!({"reason": text()})),
        "rules": {"type": "array", "items": object(json!({"port": text(), "note": text()}))}});
    for update in ["put", "patch"] {
        let mut api = api(&document(update, properties.clone()), "", Store::respond).await;
        api.converges(&json!({"name": "a", "access": {"reason": "r"}, "rules": [{"port": "1"}, {"port": "2"}]})).await;
        api.set("networks", json!(["10.0.0.0/8"]));
        api.set("access", json!({"reason": "r", "audited": false}));
        api.set(
            "rules",
            json!([{"port": "1"}, {"port": "2", "source": "s"}]),
        );
        api.converges(
            &json!({"name": "b", "access": {"reason": "q"}, "rules": [{"port": "2", "note": "n"}]}),
        )
        .await;
        let expected = json!({"id": "w1", "name": "b", "networks": ["10.0.0.0/8"],
            "access": {"reason": "q", "audited": false}, "rules": [{"port": "2", "note": "n", "source": "s"}]});
        assert_eq!(api.first(), expected);
    }
}

#[tokio::test]
async fn an_update_reads_the_object_once() {
    for (update, expected) in [
        ("put", &["GET /widgets/w1", "PUT /widgets/w1"][..]),
        ("patch", &["GET /widgets/w1", "PATCH /widgets/w1"]),
    ] {
        let mut api = api(&document(update, json!({})), "", Store::respond).await;
        api.apply(&json!({"name": "a"})).await;
        api.apply(&json!({"name": "b"})).await;
        assert_eq!(
            api.lines(),
            [
                &["GET /widgets", "POST /widgets", "GET /widgets/w1"],
                expected
            ]
            .concat()
        );
    }
}

#[tokio::test]
async fn a_member_is_dropped_only_if_the_server_names_it() {
    for (status, message, is_named) in [
        (400, "`revision` is read-only", true),
        (400, "malformed", false),
        (500, "oops", false),
    ] {
        let document = document("put", json!({}));
        let mut api = api(&document, "", move |store, line, body| {
            if body.get("revision").is_some() {
                return (status, json!({"message": message}));
            }
            store.count += 1;
            let revision = store.count;
            store.editing(line, body, |widget| widget["revision"] = json!(revision))
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.set("networks", json!(["n"]));
        let result = api.try_apply(&json!({"name": "b"})).await;
        assert_eq!(result.ok(), is_named.then(String::new), "{message}");
        assert_eq!(api.first()["networks"], json!(["n"]));
    }
}

/// LemonLDAP rejects the `scopeRules` of its own responses in this way.
#[tokio::test]
async fn a_name_with_a_prefix_drops_only_a_member_without_elements() {
    for (rules, is_dropped) in [(json!({}), true), (json!({"admin": "1"}), false)] {
        let document = document("put", json!({}));
        let mut api = api(&document, "", |store, line, body| {
            match body.get("scopeRules") {
                Some(_) => (
                    400,
                    json!({"message": "Attribute optionsScopeRules does not exist"}),
                ),
                None => store.respond(line, body),
            }
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.set("scopeRules", rules);
        let result = api.try_apply(&json!({"name": "b"})).await;
        assert_eq!(result.ok(), is_dropped.then(String::new));
    }
}

#[tokio::test]
async fn the_details_of_an_old_reference_are_not_sent_back() {
    let properties = json!({"roles": {"type": "array", "items": text()}, "shelf": object(json!({"id": text(), "note": text()}))});
    let mut api = api(&document("put", properties), "", Store::respond).await;
    api.converges(&json!({"name": "a", "roles": ["r"], "shelf": {"id": "top"}}))
        .await;

    api.set("shelf", json!({"id": "top", "url": "/top"}));
    api.apply(&json!({"name": "a", "roles": ["s"], "shelf": {"id": "low"}}))
        .await;
    assert_eq!(
        api.first(),
        json!({"id": "w1", "name": "a", "roles": ["s"], "shelf": {"id": "low"}})
    );
}

#[tokio::test]
async fn the_first_write_of_a_singleton_keeps_its_other_values() {
    let number = json!({"type": "integer"});
    let settings = content(&object(
        json!({"theme": text(), "motto": text(), "limit": number, "open": {"type": "boolean"},
        "mail": object(json!({"host": text(), "port": number}))}),
    ));
    let document = json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {"/settings": {
        "get": {"responses": {"200": settings}}, "put": {"requestBody": settings, "responses": {"200": settings}}}}});
    let mut expected = json!({"theme": "light", "motto": "m", "limit": 50, "open": true, "mail": {"host": "h", "port": 25}, "extra": 1});
    let mut api = api(&document, "", |store, _, body| {
        if !body.is_null() {
            store.widgets.insert("w1".to_owned(), body.clone());
        }
        (200, store.widgets["w1"].clone())
    })
    .await;
    api.store()
        .widgets
        .insert("w1".to_owned(), expected.clone());
    for theme in ["dark", "blue"] {
        let config = json!({"theme": theme, "mail": {"host": theme}});
        api.core
            .apply("acme_settings.s", config.clone())
            .await
            .unwrap();
        (expected["theme"], expected["mail"]["host"]) = (json!(theme), json!(theme));
        assert_eq!(api.first(), expected);
        api.core
            .plan("acme_settings.s", config)
            .await
            .unwrap()
            .expect_empty();
    }
}

#[tokio::test]
async fn an_attribute_that_a_regeneration_adds_keeps_its_value_and_hides_no_other_drift() {
    let rules = |properties| json!({"type": "array", "items": object(properties)});
    let old = json!({"note": text(), "rules": rules(json!({"port": text()}))});
    let new = json!({"note": text(), "rules": rules(json!({"port": text(), "source": text()})), "contact": text(),
        "encrypted": {"type": "boolean"}, "level": {"type": "integer", "default": 1}});
    let mut api = api(&document("put", old), "", Store::respond).await;
    let mut config = json!({"name": "a", "rules": [{"port": "1"}]});
    api.converges(&config).await;
    let mut stored = json!({"id": "w1", "name": "a", "rules": [{"port": "1", "source": "s"}], "contact": "ops", "encrypted": true, "level": 3});
    api.store().widgets.insert("w1".to_owned(), stored.clone());
    api.set("note", json!("drift"));

    let instance = api.core.state(WIDGET).cloned();
    api.core = attach(&document("put", new), "", &api.server.url).await;
    api.core.set_state(WIDGET, instance);
    api.converges(&config).await;
    assert_eq!(api.first(), stored);

    config["contact"] = json!("dev");
    api.converges(&config).await;
    config["contact"] = Json::Null;
    api.converges(&config).await;
    stored.as_object_mut().unwrap().remove("contact");
    assert_eq!(api.first(), stored);
}

#[tokio::test]
async fn a_plan_after_an_import_names_what_it_resets() {
    let properties = json!({"contact": text(), "encrypted": {"type": "boolean"}, "size": {"type": "integer"},
        "access": object(json!({"reason": text(), "owner": text()}))});
    let mut api = api(&document("patch", properties), "", Store::respond).await;
    let widget = json!({"id": "w1", "name": "a", "contact": "ops", "encrypted": true, "size": 3, "access": {"reason": "r", "owner": "o"}});
    api.store().widgets.insert("w1".to_owned(), widget);
    api.import("w1").await;
    let warnings = text_of(
        &api.plan(&json!({"name": "b", "access": {"reason": "q"}}))
            .await
            .warnings,
    );
    assert!(
        warnings.contains("does not set `access.owner`, `contact`, `encrypted`, so"),
        "{warnings}"
    );
    let complete = json!({"name": "b", "contact": "dev", "encrypted": true, "access": {"reason": "r", "owner": "o"}});
    assert_eq!(api.plan(&complete).await.warnings, []);
}

#[tokio::test]
async fn an_element_that_may_be_another_inherits_nothing() {
    for (required, planned, inherits) in [
        (
            json!([]),
            json!({"user": "bob", "team": "x", "level": 1}),
            false,
        ),
        (
            json!([]),
            json!({"user": "ann", "team": "x", "level": 2}),
            true,
        ),
        (
            json!(["user"]),
            json!({"user": "ann", "team": "y", "level": 1}),
            true,
        ),
        (
            json!(["user"]),
            json!({"user": "bob", "team": "x", "level": 1}),
            false,
        ),
    ] {
        let mut member =
            object(json!({"user": text(), "team": text(), "level": {"type": "integer"}}));
        member["required"] = required;
        let mut api = api(
            &document(
                "put",
                json!({"members": {"type": "array", "items": member}}),
            ),
            "",
            Store::respond,
        )
        .await;
        api.converges(&json!({"name": "a", "members": [{"user": "ann", "team": "x", "level": 1}]}))
            .await;
        api.set(
            "members",
            json!([{"user": "ann", "team": "x", "level": 1, "is_admin": true}]),
        );
        api.converges(&json!({"name": "a", "members": [planned]}))
            .await;
        assert_eq!(
            api.first()["members"][0].get("is_admin").is_some(),
            inherits,
            "{planned}"
        );
    }
}

#[tokio::test]
async fn a_secret_is_sent_back_and_a_placeholder_stops_the_update() {
    for (shown, is_sent) in [
        ("sk-...a1b2", false),
        ("xxxxxxxx", false),
        ("xxxxxxxx1234", false),
        ("{SHA}9DDw69fwqzVvbeSwWBEk5ZuyrS0=", false),
        ("pbkdf2_sha256$600$salt$9DDw69fwqzVv", false),
        ("marsha$9DDw69fwqzVvbe", true),
        ("[FILTERED]", false),
        ("$encrypted$", false),
        ("hunter2", true),
    ] {
        for (name, value) in [
            ("password", json!(shown)),
            ("mail", json!({"password": shown})),
        ] {
            let mut api = api(&document("put", json!({})), "", Store::respond).await;
            api.converges(&json!({"name": "a"})).await;
            api.set(name, value.clone());
            if is_sent {
                api.apply(&json!({"name": "b"})).await;
                assert_eq!(api.first()[name], value);
            } else {
                api.stops(&json!({"name": "b"}), &format!("`{name}`")).await;
            }
        }
    }
}

#[tokio::test]
async fn an_alias_that_undoes_the_change_is_reported_and_nothing_is_lost() {
    let document = document("put", json!({"enabled": {"type": "boolean"}}));
    let mut api = api(&document, "", |store, line, body| {
        store.editing(line, body, |widget| {
            if let Some(disabled) = body["disabled"].as_bool() {
                widget["enabled"] = json!(!disabled);
            }
            widget["disabled"] = json!(widget["enabled"] != true);
        })
    })
    .await;
    api.converges(&json!({"name": "a", "enabled": true})).await;
    api.set("audited", json!(true));
    let error = api
        .try_apply(&json!({"name": "a", "enabled": false}))
        .await
        .unwrap_err();
    assert!(error.contains("`enabled`"), "{error}");
    assert_eq!(api.first()["audited"], true);
}

#[tokio::test]
async fn a_rejected_member_that_the_server_derives_is_no_loss() {
    for (mapping, status, message) in [
        ("", 400, "unknown property state"),
        ("", 409, "state is read-only"),
    ] {
        let mut api = api(
            &document("put", json!({})),
            mapping,
            move |store, line, body| match body.get("state") {
                Some(_) => (status, json!({"message": message})),
                None => store.editing(line, body, |widget| {
                    widget["state"] = json!(if body["name"] == "a" {
                        "draft"
                    } else {
                        "edited"
                    })
                }),
            },
        )
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.converges(&json!({"name": "b"})).await;
    }
}

#[tokio::test]
async fn the_error_names_each_undocumented_mask() {
    let mut api = api(&document("put", json!({})), "", Store::respond).await;
    api.converges(&json!({"name": "a"})).await;
    let server = json!({"host": "h", "password": "********"});
    api.set("smtp", server.clone());
    api.set("relays", json!([server]));
    api.set("password", json!(""));
    api.stops(&json!({"name": "b"}), "`relays.password`, `smtp.password`.")
        .await;
}

#[tokio::test]
async fn a_value_that_equals_the_old_one_of_an_argument_is_sent_back() {
    let mut api = api(
        &document("put", json!({"contact": text()})),
        "",
        Store::respond,
    )
    .await;
    api.converges(&json!({"name": "a", "contact": "ann"})).await;
    api.set("billing_contact", json!("ann"));
    api.converges(&json!({"name": "a", "contact": "bob"})).await;
    assert_eq!(api.first()["billing_contact"], "ann");
}

#[tokio::test]
async fn a_read_that_is_older_than_the_state_is_repeated() {
    let properties =
        json!({"size": {"type": "integer"}, "updated_at": {"type": "string", "readOnly": true}});
    for entry in ["{}", "{update: {body: echo}}"] {
        let mut api = api(
            &document("put", properties.clone()),
            &mapping(entry),
            |store, line, body| match store.widgets.remove("stale") {
                Some(stale) => (200, stale),
                None => store.editing(line, body, |widget| {
                    widget["updated_at"] = json!("2026-01-01T00:00:09Z");
                    widget["size"] = json!(body["size"].as_i64().unwrap_or(50));
                }),
            },
        )
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.set("theme", json!("new"));
        let stale = json!({"id": "w1", "name": "a", "size": 10, "theme": "old", "updated_at": "2026-01-01T00:00:01Z"});
        let warning = race(&mut api, &json!({"name": "b"}), |api| {
            api.store().widgets.insert("stale".to_owned(), stale);
        })
        .await;
        assert_eq!(warning, "", "{entry}");
        assert_eq!(api.first()["size"], 50);
        assert_eq!(api.first()["theme"], "new");
    }
}

#[tokio::test]
async fn hidden_elements_do_not_come_from_an_older_read() {
    let properties = json!({"tags": {"type": "array", "items": text()}, "revision": {"type": "integer", "readOnly": true}});
    let mapping = mapping(r#"{attributes: {tags: {to: {jq: '.'}, from: {jq: '. - ["x"]'}}}}"#);
    let mut api = api(
        &document("patch", properties),
        &mapping,
        |store, line, body| match store.widgets.remove("stale") {
            Some(stale) => (200, stale),
            None => store.editing(line, body, |widget| widget["revision"] = json!(2)),
        },
    )
    .await;
    api.converges(&json!({"name": "a", "tags": ["a"]})).await;
    api.set("tags", json!(["a", "x"]));
    let stale = json!({"id": "w1", "name": "a", "tags": ["a"], "revision": 1});
    let warning = race(&mut api, &json!({"name": "a", "tags": ["b"]}), |api| {
        api.store().widgets.insert("stale".to_owned(), stale);
    })
    .await;
    assert_eq!(warning, "");
    assert_eq!(api.first()["tags"], json!(["b", "x"]));
}

#[tokio::test]
async fn no_body_is_built_from_a_read_that_stays_older_than_the_state() {
    let properties = json!({"tags": {"type": "array", "items": text()}, "revision": {"type": "integer", "readOnly": true}});
    for (method, entry) in [
        ("put", "{}"),
        ("put", "{update: {body: echo}}"),
        ("patch", "{attributes: {tags: {own: listed}}}"),
        ("patch", "{}"),
    ] {
        let document = document(method, properties.clone());
        let mut api = api(&document, &mapping(entry), |store, line, body| {
            store.editing(line, body, |widget| widget["revision"] = json!(2))
        })
        .await;
        api.converges(&json!({"name": "a", "tags": ["a"]})).await;
        let config = json!({"name": "a", "tags": ["b"]});
        let plan = api.plan(&config).await;
        api.set("revision", json!(1));
        let result = api.core.apply_plan(&plan, config).await;
        let error = result.unwrap_err().to_string();
        assert!(
            error.contains("older revision"),
            "{method} {entry}: {error}"
        );
        assert_eq!(api.first()["tags"], json!(["a"]));
    }
}

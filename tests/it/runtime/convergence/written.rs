//! A request has what users wrote, and keeps what its plan leaves alone.

use super::api::{Api, Response, Store, api, content, document};
use super::mismatches::text;
use super::writes::{hiding, mapping, password};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// A server whose `PUT` keeps what it omits.
fn merging(store: &mut Store, line: &str, body: &Json) -> Response {
    store.respond(&line.replace("PUT", "PATCH"), body)
}

/// Like `respond`, but no response has the property `name`.
fn without(
    name: &'static str,
    respond: fn(&mut Store, &str, &Json) -> Response,
) -> impl Fn(&mut Store, &str, &Json) -> Response {
    move |store, line, body| {
        let (status, mut widget) = respond(store, line, body);
        widget.as_object_mut().map(|members| members.remove(name));
        (status, widget)
    }
}

/// Only the requests have `properties`.
fn only_in_requests(properties: Json) -> Json {
    let (mut all, plain) = (document("put", properties), document("put", json!({})));
    for (path, method) in [
        ("/widgets", "post"),
        ("/widgets", "get"),
        ("/widgets/{id}", "get"),
        ("/widgets/{id}", "put"),
    ] {
        all["paths"][path][method]["responses"] = plain["paths"][path][method]["responses"].clone();
    }
    all
}

async fn import(api: &mut Api, widget: Json) {
    api.store().respond("POST /widgets", &widget);
    api.import("w1").await;
}

#[tokio::test]
async fn a_list_is_sent_as_written_whatever_its_name() {
    let strings = json!({"type": "array", "items": text()});
    let grant = json!({"type": "object", "required": ["role"], "properties": {"role": text()}});
    let properties = json!({"policy_ids": strings, "tags": strings, "grants": {"type": "array", "items": grant}});
    let mut api = api(&document("put", properties), "", Store::respond).await;
    let mut config = json!({"name": "a", "policy_ids": ["deny", "allow"], "tags": ["z", "a", "z"],
        "grants": [{"role": "z"}, {"role": "a"}]});
    api.converges(&config).await;
    for name in ["policy_ids", "tags", "grants"] {
        assert_eq!(api.first()[name], config[name]);
    }
    api.set("policy_ids", json!(["allow", "deny"]));
    assert_eq!(api.plan(&config).await.action, Action::NoOp);
    config["grants"] = json!([{"role": "a"}, {"role": "z"}]);
    api.converges(&config).await;
    assert_eq!(api.first()["grants"], config["grants"]);
}

#[tokio::test]
async fn an_added_key_stays_although_it_is_named_like_a_secret() {
    let map = json!({"type": "object", "additionalProperties": text()});
    for update in ["put", "patch"] {
        let document = document(update, json!({"settings": map}));
        let mut api = api(&document, "", |store, line, body| match line {
            "POST /widgets" => store.editing(line, body, |widget| {
                widget["settings"]["token.lifespan"] = json!("300");
            }),
            _ => store.respond(line, body),
        })
        .await;
        api.apply(&json!({"name": "a", "settings": {"pkce": "on"}}))
            .await;
        for config in [
            json!({"name": "b", "settings": {"pkce": "on"}}),
            json!({"name": "b", "settings": {"pkce": "off"}}),
        ] {
            api.converges(&config).await;
            assert_eq!(api.first()["settings"]["token.lifespan"], "300", "{update}");
        }
    }
}

#[tokio::test]
async fn an_argument_that_responses_mark_read_only_is_sent_back() {
    let mut document = document("put", json!({"source": text()}));
    let read = "/paths/~1widgets~1{id}/get/responses/200/content/application~1json/schema/properties/source";
    document.pointer_mut(read).unwrap()["readOnly"] = json!(true);
    let mut api = api(&document, "", Store::respond).await;
    import(
        &mut api,
        json!({"name": "a", "source": "git@example.test:a"}),
    )
    .await;
    api.converges(&json!({"name": "b"})).await;
    assert_eq!(api.first()["source"], "git@example.test:a");
}

#[tokio::test]
async fn an_unread_value_of_any_type_stops_only_an_object_that_others_have_set_up() {
    for (schema, value) in [
        (json!({"type": "integer"}), json!(3650)),
        (json!({"type": "boolean"}), json!(true)),
        (
            json!({"type": "string", "enum": ["long", "short"]}),
            json!("long"),
        ),
        (json!({"type": "array", "items": text()}), json!(["x"])),
        (
            json!({"type": "object", "properties": {"days": {"type": "integer"}}}),
            json!({"days": 9}),
        ),
    ] {
        let document = only_in_requests(json!({"retention": schema}));
        let mut created = api(&document, "", without("retention", Store::respond)).await;
        created.converges(&json!({"name": "a"})).await;
        created.converges(&json!({"name": "b"})).await;

        let mut imported = api(&document, "", without("retention", Store::respond)).await;
        import(&mut imported, json!({"name": "a", "retention": value})).await;
        let error = imported.refused_plan(&json!({"name": "b"})).await;
        assert!(error.contains("may erase a value: `retention"), "{error}");
        imported
            .converges(&json!({"name": "b", "retention": value}))
            .await;
        assert_eq!(imported.first()["retention"], value);
    }
}

/// An API whose update is a `POST` with the create's schema, which requires nothing and has the unread `properties`.
fn updated_by_post(properties: Json, description: &str) -> Json {
    let mut document = only_in_requests(properties);
    let create = &mut document["paths"]["/widgets"]["post"]["requestBody"];
    create["content"]["application/json"]["schema"]["required"] = json!([]);
    let body = create.clone();
    let item = document["paths"]["/widgets/{id}"].as_object_mut().unwrap();
    let mut update = item.remove("put").unwrap();
    update["requestBody"] = body;
    update["description"] = json!(description);
    item.insert("post".to_owned(), update);
    document
}

fn replacing_post(store: &mut Store, line: &str, body: &Json) -> Response {
    store.respond(&line.replace("POST /widgets/", "PUT /widgets/"), body)
}

fn partial_post(store: &mut Store, line: &str, body: &Json) -> Response {
    store.respond(&line.replace("POST /widgets/", "PATCH /widgets/"), body)
}

#[tokio::test]
async fn a_post_that_may_replace_stops_for_an_unread_value() {
    for description in [
        "",
        "Updates a widget.",
        "If `name` is omitted, the field is left unchanged.",
        "A partial update is not supported.",
        "Replaces the widget. Fields that are omitted are left unchanged in its history.",
    ] {
        let document = updated_by_post(json!({"retention": {"type": "integer"}}), description);
        let mut api = api(&document, "", without("retention", replacing_post)).await;
        import(&mut api, json!({"name": "a", "retention": 3650})).await;
        let error = api.refused_plan(&json!({"name": "b"})).await;
        assert!(
            error.contains("may erase a value: `retention`"),
            "{description}: {error}"
        );
        api.converges(&json!({"name": "b", "retention": 3650}))
            .await;
    }
}

#[tokio::test]
async fn a_post_that_the_document_shows_to_be_partial_does_not_stop() {
    let (number, flag) = (json!({"type": "integer"}), json!({"type": "boolean"}));
    let rights = json!({"type": "object", "properties": {"write": flag}});
    let plain = json!({"retention": number});
    let mut requiring_less = updated_by_post(plain.clone(), "");
    let create = "/paths/~1widgets/post/requestBody/content/application~1json/schema";
    requiring_less.pointer_mut(create).unwrap()["required"] = json!(["name"]);
    let update =
        "/paths/~1widgets~1{id}/post/requestBody/content/application~1json/schema/properties";
    let properties = requiring_less.pointer_mut(update).unwrap();
    properties.as_object_mut().unwrap().remove("id");
    for document in [
        requiring_less,
        updated_by_post(
            plain.clone(),
            "Parameters that are not provided are left unchanged.",
        ),
        updated_by_post(plain, "Only the fields in the request are changed."),
        updated_by_post(json!({"retention": number, "clear_name": flag}), ""),
        updated_by_post(
            json!({"retention": number, "allow": rights, "deny": rights}),
            "",
        ),
    ] {
        let mut api = api(&document, "", without("retention", partial_post)).await;
        import(&mut api, json!({"name": "a", "retention": 3650})).await;
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["retention"], 3650);
    }
}

#[tokio::test]
async fn the_null_of_an_imported_object_does_not_become_the_default() {
    let document = document(
        "put",
        json!({"uses": {"type": "integer", "nullable": true}}),
    );
    let mut api = api(&document, "", |store, line, body| {
        let mut body = body.clone();
        if let Some(members) = body.as_object_mut() {
            members.entry("uses").or_insert(json!(1));
        }
        store.respond(line, &body)
    })
    .await;
    api.store().respond("POST /widgets", &json!({"name": "a"}));
    api.set("uses", Json::Null);
    api.import("w1").await;
    api.converges(&json!({"name": "b"})).await;
    assert_eq!(api.first()["uses"], Json::Null);
}

#[tokio::test]
async fn a_value_that_only_the_real_response_has_is_sent_back() {
    let document = only_in_requests(json!({"days": {"type": "integer"}}));
    let mut trusting = api(&document, "", Store::respond).await;
    import(&mut trusting, json!({"name": "a", "days": 3650})).await;
    trusting.converges(&json!({"name": "b"})).await;
    assert_eq!(trusting.first()["days"], 3650);

    let mapping = mapping("{attributes: {days: {read: never}}}");
    let mut wary = api(&document, &mapping, Store::respond).await;
    import(&mut wary, json!({"name": "a", "days": 3650})).await;
    let error = wary.refused_plan(&json!({"name": "b"})).await;
    assert!(error.contains("`days`"), "{error}");
}

#[tokio::test]
async fn a_document_can_say_that_an_omitted_secret_is_kept() {
    let mut described = password();
    described["description"] = json!("Omit it to keep the current password.");
    let mut by_operation = document("put", json!({"password": password()}));
    by_operation["paths"]["/widgets/{id}"]["put"]["description"] =
        json!("Replaces the widget. If `password` is not provided, it remains unchanged.");
    for document in [
        document("put", json!({"password": described})),
        by_operation,
    ] {
        let mut api = api(&document, "", without("password", merging)).await;
        import(&mut api, json!({"name": "a", "password": "her-own"})).await;
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["password"], "her-own");
    }
}

#[tokio::test]
async fn a_removed_secret_is_cleared_and_an_unconfigured_one_stays() {
    for update in ["put", "patch"] {
        let document = document(update, json!({"api_token": text()}));
        let mut api = api(&document, "", merging).await;
        api.converges(&json!({"name": "a"})).await;
        api.set("api_token", json!("set-by-hand"));
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["api_token"], "set-by-hand");

        api.converges(&json!({"name": "b", "api_token": "leaked-one"}))
            .await;
        assert_eq!(api.plan(&json!({"name": "b"})).await.action, Action::Update);
        for name in ["b", "c"] {
            api.converges(&json!({"name": name})).await;
            assert_eq!(
                api.first()["api_token"].as_str().unwrap_or_default(),
                "",
                "{update}"
            );
        }
    }
}

#[tokio::test]
async fn a_secret_that_the_server_keeps_fails_its_removal() {
    let document = document("put", json!({"api_token": text()}));
    let mut api = api(&document, "", |store, line, body| {
        store.editing(line, body, |widget| {
            widget["api_token"] = json!("leaked-one")
        })
    })
    .await;
    api.converges(&json!({"name": "a", "api_token": "leaked-one"}))
        .await;
    let error = api.fails(&json!({"name": "a"})).await;
    assert!(
        error.contains("api_token") && !error.contains("leaked-one"),
        "{error}"
    );
    assert_eq!(api.plan(&json!({"name": "a"})).await.action, Action::Update);
}

#[tokio::test]
async fn a_removed_secret_that_no_read_shows_is_cleared_once() {
    let mapping = mapping("{attributes: {password: {read: never, kept_by: omission}}}");
    for schema in [text(), password()] {
        let document = document("put", json!({"password": schema}));
        let mut api = api(&document, &mapping, without("password", merging)).await;
        api.converges(&json!({"name": "a", "password": "first-secret"}))
            .await;
        api.converges(&json!({"name": "a"})).await;
        assert_eq!(api.first()["password"], "");
        api.set("password", json!("rotated-by-hand"));
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["password"], "rotated-by-hand");
    }
}

#[tokio::test]
async fn a_removed_nested_secret_leaves_the_state() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": text()}});
    let mapping = mapping("{attributes: {login.password: {read: never}}}");
    let mut api = api(&document("put", json!({"login": login})), &mapping, hiding).await;
    api.converges(&json!({"name": "a", "login": {"user": "u", "password": "first-secret"}}))
        .await;
    for name in ["a", "b"] {
        api.converges(&json!({"name": name, "login": {"user": "u"}}))
            .await;
        assert_eq!(
            api.first()["login"]["password"]
                .as_str()
                .unwrap_or_default(),
            ""
        );
    }
}

#[tokio::test]
async fn an_imported_secret_is_erased_only_by_an_empty_value() {
    let headers = json!({"type": "object", "nullable": true, "additionalProperties": text()});
    let step = json!({"type": "object", "required": ["label"], "properties": {"label": text(), "headers": headers}});
    let document = document("patch", json!({"steps": {"type": "array", "items": step}}));
    let mapping = mapping("{attributes: {steps.headers: {sensitive: true}}}");
    let mut api = api(&document, &mapping, Store::respond).await;
    import(
        &mut api,
        json!({"name": "a", "steps": [{"label": "call", "headers": {"X-Key": "only-copy"}}]}),
    )
    .await;
    api.stops(
        &json!({"name": "a", "steps": [{"label": "call"}]}),
        "`steps.headers`",
    )
    .await;
    let emptied = json!({"name": "a", "steps": [{"label": "call", "headers": {}}]});
    api.converges(&emptied).await;
    assert_eq!(api.first()["steps"], emptied["steps"]);
}

#[tokio::test]
async fn settings_stop_for_a_secret_that_a_read_with_nulls_lacks() {
    let settings = content(
        &json!({"type": "object", "properties": {"title": text(), "footer": text(), "password": text()}}),
    );
    let item = json!({"get": {"responses": {"200": settings}}, "put": {"requestBody": settings, "responses": {"200": settings}}});
    let document = json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {"/settings": item}});
    for (read, stops) in [
        (json!({"title": "a", "footer": null}), true),
        (json!({"title": "a"}), false),
    ] {
        let mut api = api(&document, "", move |_, _, _| (200, read.clone())).await;
        let plan = api
            .core
            .plan("acme_settings.s", json!({"title": "b"}))
            .await;
        let error = plan
            .err()
            .map(|error| error.to_string())
            .unwrap_or_default();
        assert_eq!(
            error.contains("may erase a secret: `password`"),
            stops,
            "{error}"
        );
    }
}

#[tokio::test]
async fn an_element_sends_the_references_of_its_parent_as_requests_take_them() {
    let rule = json!({"type": "object", "required": ["name"], "properties": {"name": text()}});
    let rules = json!({"type": "array", "items": rule});
    let policy = json!({"type": "object", "properties": {"id": text(), "name": text()}});
    let mut all = document("put", json!({"rules": rules, "policy": policy}));
    let written = document("put", json!({"rules": rules, "policy_id": text()}));
    for (path, method) in [("/widgets", "post"), ("/widgets/{id}", "put")] {
        all["paths"][path][method]["requestBody"] =
            written["paths"][path][method]["requestBody"].clone();
    }
    let mapping = "{generate: {resources: listed}, resources: \
        {rule: {element: {of: 'GET /widgets/{id}', write: 'PUT /widgets/{id}', at: rules, key: name}}}}";
    let mut api = api(&all, mapping, |store, line, body| {
        let mut body = body.clone();
        if let Some(members) = body.as_object_mut() {
            let id = members.remove("policy_id").unwrap_or(json!("default"));
            members.insert("policy".to_owned(), json!({"id": id}));
        }
        store.respond(line, &body)
    })
    .await;
    api.store().respond(
        "POST /widgets",
        &json!({"name": "a", "policy": {"id": "strict"}, "rules": []}),
    );
    let config = json!({"widget_id": "w1", "name": "web"});
    api.core.apply("acme_rule.r", config).await.unwrap();
    assert_eq!(api.first()["policy"]["id"], "strict");
}

#[tokio::test]
async fn an_update_sends_the_version_in_the_state() {
    let document = document("put", json!({"lock_version": {"type": "integer"}}));
    let mut api = api(&document, "", |store, line, body| {
        if line.starts_with("PUT") && body["lock_version"] != store.widgets["w1"]["lock_version"] {
            return (409, json!({"message": "stale"}));
        }
        let next = body["lock_version"].as_u64().unwrap_or_default() + 1;
        store.editing(line, body, |widget| widget["lock_version"] = json!(next))
    })
    .await;
    for name in ["a", "b", "c"] {
        api.converges(&json!({"name": name})).await;
    }
    assert_eq!(api.first()["lock_version"], 3);
}

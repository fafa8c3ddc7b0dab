//! A wrong guess destroys nothing under version 7, and each safeguard's line or an older version restores the guess.

use super::api::{Api, Response, Store, api, content, document};
use super::mismatches::text;
use super::{WIDGET, attach};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};

fn without(safeguard: &str) -> String {
    format!("resources: {{widget: {{safeguards: {{{safeguard}: false}}}}}}")
}

/// Has a widget with the undocumented `closes`, and refuses to set `opens` to 23 beside it.
async fn desk(mapping: &str, status: u16, message: &'static str) -> Api {
    let respond = move |store: &mut Store, line: &str, body: &Json| {
        if body["opens"] == 23 && body.get("closes").is_some() {
            return (status, json!({"message": message}));
        }
        store.respond(line, body)
    };
    let document = document("put", json!({"opens": {"type": "integer"}}));
    let mut api = api(&document, mapping, respond).await;
    api.converges(&json!({"name": "a", "opens": 7})).await;
    api.set("closes", json!(22));
    api
}

#[tokio::test]
async fn a_rejected_update_is_not_repeated_without_the_values_of_others() {
    let config = json!({"name": "a", "opens": 23});
    for (status, message) in [
        (400, "The hours are impossible."),
        (422, "closes must be after opens"),
        (409, "closes is earlier"),
    ] {
        let mut api = desk("", status, message).await;
        let error = api.try_apply(&config).await.unwrap_err();
        assert!(error.contains(message), "{error}");
        assert!(
            error.contains("{body: changed}") && !error.contains("safeguards"),
            "{error}"
        );
        assert_eq!(api.first()["closes"], 22);

        // The key only spares the evidence for a property that the server names.
        let mut api = desk(&without("unmanaged_values"), status, message).await;
        let result = api.try_apply(&config).await;
        assert_eq!(
            result.is_ok_and(|warning| warning.contains("`closes`")),
            message.contains("closes"),
            "{message}"
        );
    }
}

#[tokio::test]
async fn an_error_about_an_argument_suggests_no_omission() {
    let mut api = desk("", 400, "opens is too late").await;
    let error = api.try_apply(&json!({"name": "a", "opens": 23})).await;
    assert!(!error.unwrap_err().contains("safeguards"));
}

#[tokio::test]
async fn an_unexplained_rejection_is_not_repeated() {
    let respond = |store: &mut Store, line: &str, body: &Json| match body.get("created_at") {
        Some(_) => (400, json!({"message": "malformed"})),
        None => store.editing(line, body, |widget| widget["created_at"] = json!("today")),
    };
    let mut api = api(&document("put", json!({})), "", respond).await;
    api.converges(&json!({"name": "a"})).await;
    api.set("theme", json!("dark"));
    api.lines();
    let error = api.try_apply(&json!({"name": "b"})).await.unwrap_err();
    assert!(error.contains("`created_at`"), "{error}");
    assert_eq!(
        api.lines()
            .iter()
            .filter(|line| line.starts_with("PUT"))
            .count(),
        1
    );
    assert_eq!(api.first()["theme"], "dark");
}

#[tokio::test]
async fn an_ignored_flag_does_not_put_another_one_on_trial() {
    let respond = |store: &mut Store, line: &str, body: &Json| {
        store.count += usize::from(line.starts_with("PUT") && body.get("protected").is_none());
        store.editing(line, body, |widget| widget["public"] = json!(false))
    };
    let document = document("put", json!({"public": {"type": "boolean"}}));
    let mut api = api(&document, "", respond).await;
    api.converges(&json!({"name": "a", "public": false})).await;
    api.set("protected", json!(true));
    api.fails(&json!({"name": "a", "public": true})).await;
    assert_eq!(api.store().count, 0);
}

#[tokio::test]
async fn a_shared_object_keeps_an_unconfigured_flag_that_someone_has_set() {
    let flags = json!({"horn": {"type": "boolean"}, "brake": {"type": "boolean"}});
    let document = document(
        "patch",
        json!({"flags": {"type": "object", "properties": flags}}),
    );
    let mapping = "resources: {widget: {attributes: {horn: {default: false, to: flags.horn, from: flags.horn}, \
                   brake: {default: false, to: flags.brake, from: flags.brake}}}}";
    let mut api = api(&document, mapping, Store::respond).await;
    api.converges(&json!({"name": "a", "horn": false})).await;
    let config = json!({"name": "a", "horn": true});
    let plan = api.plan(&config).await;
    api.set("flags", json!({"horn": false, "brake": true}));
    api.core.apply_plan(&plan, config).await.unwrap();
    assert_eq!(api.first()["flags"], json!({"horn": true, "brake": true}));
}

#[tokio::test]
async fn the_plan_fails_for_a_masked_json_value_of_another_owner() {
    let option = json!({"type": "object", "required": ["name"], "properties": {"name": text(), "value": {}}});
    let document = document(
        "put",
        json!({"options": {"type": "array", "items": option}}),
    );
    let mapping = "resources: {widget: {attributes: {options: {own: listed, order: {key: name}}, \
                   options.value: {sensitive: true}}}}";
    let mut api = api(&document, mapping, Store::respond).await;
    let mut config = json!({"name": "a", "options": [{"name": "route", "value": "\"north\""}]});
    api.apply(&config).await;
    let options =
        json!([{"name": "route", "value": "north"}, {"name": "pin", "value": "********"}]);
    api.set("options", options);
    config["name"] = json!("b");
    let error = api.refused_plan(&config).await;
    assert!(error.contains("secret: `options.value`"), "{error}");
}

/// Returns the widget that has the name already, if there is one.
fn get_or_create(store: &mut Store, line: &str, body: &Json) -> Response {
    let mut widgets = store.widgets.values();
    match widgets.find(|widget| widget["name"] == body["name"]) {
        Some(widget) if line.starts_with("POST") => (200, widget.clone()),
        _ => store.respond(line, body),
    }
}

/// Whether a create takes over somebody's widget. Otherwise it must fail with the line for `safeguard`.
async fn takes_over(document: &Json, mapping: &str, theirs: Json, safeguard: &str) -> bool {
    let mut api = api(document, mapping, get_or_create).await;
    api.store().respond("POST /widgets", &theirs);
    if let Err(error) = api.try_apply(&json!({"name": "a"})).await {
        assert!(error.contains("import"), "{error}");
        assert!(
            error.contains("on_conflict") && !error.contains(safeguard),
            "{error}"
        );
    }
    api.core.state(WIDGET).is_some()
}

#[tokio::test]
async fn a_200_that_the_document_reserves_for_an_existing_object_is_no_create() {
    let described = |description: &str| {
        let mut document = document("put", json!({}));
        // With a list, the provider would find the widget before the create.
        let collection = document["paths"]["/widgets"].as_object_mut().unwrap();
        collection.remove("get");
        let responses = &mut document["paths"]["/widgets"]["post"]["responses"];
        responses["201"] = responses["200"].clone();
        responses["200"]["description"] = json!(description);
        document
    };
    let (theirs, safeguard) = (json!({"name": "a"}), "existing_on_200");
    let document = described("The widget already exists.");
    assert!(!takes_over(&document, "", theirs.clone(), safeguard).await);
    assert!(takes_over(&document, &without(safeguard), theirs.clone(), safeguard).await);
    assert!(takes_over(&described("OK"), "", theirs, safeguard).await);
}

#[tokio::test]
async fn an_old_object_is_not_taken_for_the_new_one() {
    let (document, safeguard) = (document("put", json!({})), "existing_objects");
    let theirs = json!({"name": "a", "created_at": "2020-01-02T03:04:05Z"});
    assert!(!takes_over(&document, "", theirs.clone(), safeguard).await);
    assert!(takes_over(&document, &without(safeguard), theirs, safeguard).await);
}

#[tokio::test]
async fn two_resources_do_not_own_one_object() {
    let (config, second) = (json!({"name": "a"}), "acme_widget.second");
    for (mapping, is_shared) in [("", false), (without("existing_objects").as_str(), true)] {
        let mut api = api(&document("put", json!({})), mapping, get_or_create).await;
        let plan = api.core.plan(second, config.clone()).await.unwrap();
        api.apply(&config).await;
        let result = api.core.apply_plan(&plan, config.clone()).await;
        assert_eq!(result.is_ok(), is_shared, "{mapping}");
        assert_eq!(api.core.state(second).is_some(), is_shared, "{mapping}");
    }
}

#[tokio::test]
async fn only_a_new_secret_replaces_the_one_that_the_create_has_shown() {
    const TOKEN: &str = "kq7Zt2Lw9Xc4Vb8Nm1Hs6Jd3";
    const NEW: &str = "Pz1Lq8Wm3Xk5Tb7Nc2Hv9Jd4";
    const DIGEST: &str = "30f31b71c4ac0f4f3e97dd70a21dc1d134016605101b1888b65faa5780acb9de";
    const SALTED: &str = "900150983cd24fb0d6963f7d28e17f72";
    let mut document = document("put", json!({}));
    let issued =
        json!({"type": "object", "properties": {"id": text(), "name": text(), "token": text()}});
    document["paths"]["/widgets"]["post"]["responses"]["200"] = content(&issued);
    let volatile = "resources: {widget: {attributes: {token: {volatile: true}}}}";
    let keeping = without("renewed_secrets");
    for (mapping, returned, stored, outcome) in [
        ("", DIGEST, TOKEN, Ok(false)),
        ("", SALTED, TOKEN, Ok(false)),
        ("", NEW, NEW, Err(true)),
        (keeping.as_str(), NEW, TOKEN, Ok(true)),
        (volatile, NEW, NEW, Ok(false)),
        (volatile, DIGEST, TOKEN, Ok(false)),
    ] {
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            let (status, mut widget) = store.respond(line, body);
            match line.split(' ').next() {
                Some("POST") => widget["token"] = json!(TOKEN),
                Some("PUT") => widget["token"] = json!(returned),
                _ => {}
            }
            (status, widget)
        };
        let mut api = api(&document, mapping, respond).await;
        api.converges(&json!({"name": "a"})).await;
        let result = api.try_apply(&json!({"name": "b"})).await;
        let has_line = |text: String| text.contains("{volatile: true}") && !text.contains(returned);
        assert_eq!(
            result.map(has_line).map_err(has_line),
            outcome,
            "{mapping} {returned}"
        );
        assert_eq!(
            api.core.state(WIDGET).unwrap().get("/token"),
            stored,
            "{mapping} {returned}"
        );
    }
}

#[tokio::test]
async fn a_member_in_another_case_is_someone_elses_unless_the_server_has_respelled_ours() {
    let tags = json!({"type": "array", "items": text(), "readOnly": true});
    let mut document = document("put", json!({"tags": tags}));
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    let edit = json!({"responses": {"204": {"description": ""}}});
    document["paths"]["/widgets/{id}/tags/{tag}"] =
        json!({"parameters": [parameter("id"), parameter("tag")], "put": edit, "delete": edit});
    let mapping = "resources: {widget: {attributes: {tags: {own: listed}}, members: {tags: \
                   {add: 'PUT /widgets/{id}/tags/{tag}', remove: 'DELETE /widgets/{id}/tags/{tag}'}}}}";
    let respond = |store: &mut Store, line: &str, body: &Json| {
        let Some((method, tag)) = line.split_once(" /widgets/w1/tags/") else {
            return store.respond(line, body);
        };
        let widget = store.widgets.get_mut("w1").unwrap();
        let mut tags = widget["tags"].as_array().cloned().unwrap_or_default();
        tags.retain(|other| other != tag);
        tags.extend((method == "PUT").then(|| json!(tag)));
        widget["tags"] = tags.into();
        (204, Json::Null)
    };
    for is_changed_before_plan in [true, false] {
        let mut api = api(&document, mapping, respond).await;
        api.converges(&json!({"name": "a", "tags": ["Prod", "x"]}))
            .await;
        let (config, theirs) = (json!({"name": "a", "tags": ["x"]}), json!(["prod", "x"]));
        if is_changed_before_plan {
            api.set("tags", theirs.clone());
        }
        let plan = api.plan(&config).await;
        api.set("tags", theirs.clone());
        api.core.apply_plan(&plan, config).await.unwrap();
        assert_eq!(api.first()["tags"], theirs);
    }
}

#[tokio::test]
async fn a_link_to_the_next_page_may_start_from_the_url_before_a_redirect() {
    let mut document = document("put", json!({}));
    let list = &mut document["paths"]["/widgets"]["get"]["responses"]["200"];
    let items = list["content"]["application/json"]["schema"].take();
    *list = content(&json!({"type": "object", "properties": {"items": items, "next": text()}}));
    let mapping = "resources: {widget: {list: {call: GET /widgets, pagination: {next_url: next}}}}";
    for (link, second) in [
        ("?page=2", "GET /widgets/?page=2"),
        ("widgets/?page=2", "GET /widgets/?page=2"),
        ("pages/2", "GET /widgets/pages/2"),
        ("pages/2", "GET /pages/2"),
    ] {
        let server = FakeApi::with_log(move |request, _| {
            let page = |id, next: Json| json!({"items": [{"id": id, "name": id}], "next": next});
            match request.line.as_str() {
                "GET /widgets" => fake_api::Response::empty(301).header("Location", "/widgets/"),
                "GET /widgets/" => fake_api::Response::new(200, page("a", json!(link))),
                line if line == second => fake_api::Response::new(200, page("b", Json::Null)),
                _ => fake_api::Response::empty(404),
            }
        });
        let mut core = attach(&document, mapping, &server.url).await;
        let found = core
            .read_data_source("acme_widgets", json!({}))
            .await
            .unwrap();
        assert_eq!(found["widgets"][1]["id"], "b", "{link}");
    }
}

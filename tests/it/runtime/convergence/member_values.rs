//! The objects under `members` keep their values and secrets, and only a plan removes one.

use super::WIDGET;
use super::api::{Api, Response, Store, api, content, document};
use super::secret_gate::mask_passwords;
use super::unconverted::{ONE_WAY, ROUNDING, mapping};
use crate::random::sweep::patch;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn parts_document(media_type: &str) -> Json {
    let (text, number) = (json!({"type": "string"}), json!({"type": "integer"}));
    let mut part = json!({"type": "object", "required": ["name"], "properties": {
        "name": text, "size": number, "ttl": number,
        "password": {"type": "string", "format": "password"},
        "token": {"type": "string", "format": "password", "readOnly": true}}});
    let change = json!({"requestBody": {"content": {media_type: {"schema": part}}}, "responses": {"200": content(&part)}});
    part["properties"]["zone"] = text.clone();
    let mut document = document("put", json!({"parts": {"type": "array", "items": part}}));
    let [id, name] = ["id", "name"]
        .map(|name| json!({"name": name, "in": "path", "required": true, "schema": text}));
    document["paths"]["/widgets/{id}/parts"] = json!({"parameters": [id],
        "post": {"requestBody": content(&part), "responses": {"200": content(&part)}}});
    document["paths"]["/widgets/{id}/parts/{name}"] = json!({"parameters": [id, name], "put": change, "patch": change,
        "delete": {"responses": {"204": {"description": ""}}}});
    document
}

fn members(method: &str, keys: &str) -> String {
    mapping(&format!(
        "members: {{parts: {{key: name, add: 'POST /widgets/{{id}}/parts', update: '{method} /widgets/{{id}}/parts/{{name}}', \
         remove: 'DELETE /widgets/{{id}}/parts/{{name}}'}}}}, {keys}"
    ))
}

fn edit_part(parts: &mut Vec<Json>, line: &str, body: &Json) -> Response {
    let position = parts
        .iter()
        .position(|part| part["name"].as_str() == line.rsplit('/').next());
    match (line.split(' ').next().unwrap(), position) {
        ("POST", _) => parts.push(body.clone()),
        (_, None) => return (404, json!({})),
        ("DELETE", Some(index)) => drop(parts.remove(index)),
        ("PUT", Some(index)) => {
            parts[index]
                .as_object_mut()
                .unwrap()
                .retain(|name, _| name == "name" || name == "zone");
            patch::merge(&mut parts[index], body);
        }
        (_, Some(index)) if body.is_array() => patch::commands(&mut parts[index], body).unwrap(),
        (_, Some(index)) => patch::merge(&mut parts[index], body),
    }
    (200, json!({}))
}

fn respond(store: &mut Store, line: &str, body: &Json) -> Response {
    if line.contains("/parts") {
        let parts = store.widgets.get_mut("w1").unwrap()["parts"].as_array_mut();
        return edit_part(parts.unwrap(), line, body);
    }
    let (status, mut shown) = store.respond(line, body);
    mask_passwords(&mut shown);
    if line == "POST /widgets" {
        shown["parts"][0]["token"] = json!("shown-once");
    }
    (status, shown)
}

async fn serving(
    keys: &str,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    api(
        &parts_document("application/json"),
        &members("PUT", keys),
        respond,
    )
    .await
}

fn widget(name: &str, parts: &Json) -> Json {
    json!({"name": name, "parts": parts})
}

#[tokio::test]
async fn the_parents_update_has_the_secrets_and_the_state_keeps_a_first_token() {
    for keys in [
        "",
        "update: {body: echo}",
        "attributes: {parts.password: {write_only: true}}",
    ] {
        let mut api = serving(keys, respond).await;
        let parts =
            json!([{"name": "x", "password": "first"}, {"name": "y", "password": "second"}]);
        for name in ["a", "b"] {
            api.converges(&widget(name, &parts)).await;
            assert_eq!(api.first()["parts"], parts, "{keys}");
            assert_eq!(
                api.core.state(WIDGET).unwrap().get("/parts/0/token"),
                "shown-once"
            );
        }
    }
}

#[tokio::test]
async fn a_secret_that_cannot_be_sent_back_stops_the_write() {
    for (name, size) in [("b", 1), ("a", 2), ("b", 2)] {
        for is_imported in [false, true] {
            let mut api = serving("", respond).await;
            api.converges(&widget("a", &json!([{"name": "x", "size": 1}])))
                .await;
            api.set(
                "parts",
                json!([{"name": "x", "size": 1, "password": "theirs"}]),
            );
            let config = widget(name, &json!([{"name": "x", "size": size}]));
            if is_imported {
                api.import("w1").await;
            }
            api.stops(&config, "password`").await;
        }
    }
}

#[tokio::test]
async fn every_request_converts_what_changes_and_nothing_else() {
    for (method, media_type) in [
        ("PUT", "application/json"),
        ("PATCH", "application/merge-patch+json"),
        ("PATCH", "application/json-patch+json"),
    ] {
        for conversion in [ONE_WAY, ROUNDING] {
            let keys = format!("attributes: {{parts.ttl: {conversion}, parts.size: {conversion}}}");
            let mut api = api(
                &parts_document(media_type),
                &members(method, &keys),
                respond,
            )
            .await;
            let parts = |size| json!([{"name": "x", "size": 1}, {"name": "y", "size": size}]);
            let stored = |size| json!([{"name": "x", "size": 60, "ttl": 70}, {"name": "y", "size": size, "ttl": 80}]);
            api.converges(&widget("a", &parts(1))).await;
            api.set("parts", stored(60));
            for name in ["a", "b"] {
                // A full body has `ttl`, and nothing has shown in which form reads have that.
                if conversion == ONE_WAY && (method == "PUT" || name == "b") {
                    let before = api.first();
                    let error = api.fails(&widget(name, &parts(2))).await;
                    assert!(error.contains("it may change `parts.ttl`"), "{error}");
                    assert_eq!(api.first(), before);
                    continue;
                }
                api.converges(&widget(name, &parts(2))).await;
                assert_eq!(
                    api.first()["parts"],
                    stored(120),
                    "{media_type} {conversion}"
                );
            }
        }
    }
}

#[tokio::test]
async fn a_stale_read_of_the_parent_neither_reverts_nor_deletes() {
    let parts = json!([{"name": "x", "size": 2}, {"name": "y"}]);
    for stale in [
        json!([{"name": "x", "size": 1}, {"name": "y"}]),
        json!([{"name": "y"}]),
    ] {
        let mut api = serving("", move |store, line, body| {
            let (status, mut shown) = respond(store, line, body);
            if std::mem::take(&mut store.count) == 1 {
                shown["parts"] = stale.clone();
            }
            (status, shown)
        })
        .await;
        api.converges(&widget("a", &parts)).await;
        let plan = api.plan(&widget("b", &parts)).await;
        api.store().count = 1;
        api.core
            .apply_plan(&plan, widget("b", &parts))
            .await
            .unwrap();
        assert_eq!(api.first()["parts"], parts);
    }
}

#[tokio::test]
async fn the_parents_update_does_not_undo_a_change_in_an_element() {
    let parts = json!([{"name": "x", "size": 2}]);
    let mut api = serving("", respond).await;
    api.converges(&widget("a", &parts)).await;
    let plan = api.plan(&widget("b", &parts)).await;
    api.store().widgets.get_mut("w1").unwrap()["parts"][0]["size"] = json!(5);
    let result = api.core.apply_plan(&plan, widget("b", &parts)).await;
    let error = format!("{:?}", result.unwrap_err());
    assert!(error.contains("outside Terraform: `parts`"), "{error}");
    assert_eq!(api.first()["name"], "a");
    assert_eq!(api.first()["parts"][0]["size"], 5);
}

#[tokio::test]
async fn a_rejected_update_is_not_repeated_without_the_elements() {
    for message in ["invalid", "parts: the size is too large"] {
        let mut api = serving("", move |store, line, body| match line {
            "PUT /widgets/w1" if body["parts"].is_array() => (422, json!({"message": message})),
            _ => respond(store, line, body),
        })
        .await;
        let parts = json!([{"name": "x", "size": 2}]);
        api.converges(&widget("a", &parts)).await;
        api.try_apply(&widget("b", &parts)).await.unwrap_err();
        assert_eq!(api.first()["parts"], parts);
    }
}

#[tokio::test]
async fn a_refused_addition_removes_nothing() {
    for status in [422, 409] {
        let mut api = serving("", move |store, line, body| match line {
            "POST /widgets/w1/parts" => (status, json!({"message": "at most 8 characters"})),
            _ => respond(store, line, body),
        })
        .await;
        let parts = |name| json!([{"name": "x", "size": 1}, {"name": name, "size": 1}]);
        api.converges(&widget("a", &parts("y"))).await;
        api.try_apply(&widget("a", &parts("much-too-long")))
            .await
            .unwrap_err();
        assert_eq!(api.first()["parts"], parts("y"));
    }
}

#[tokio::test]
async fn an_adoption_leaves_removals_to_the_next_plan() {
    let keys = "find: {list: GET /widgets, where: {name: name}}, on_conflict: adopt";
    let existing = json!([{"name": "x", "zone": "north", "ttl": 5}, {"name": "y"}]);
    for (parts, left) in [(json!([{"name": "x", "zone": "north"}]), 1), (json!([]), 0)] {
        let mut api = serving(keys, respond).await;
        api.store()
            .respond("POST /widgets", &widget("a", &existing));
        let moved = widget("a", &json!([{"name": "x", "zone": "south"}]));
        let error = api.try_apply(&moved).await.unwrap_err();
        assert!(error.contains("differs in `parts`"), "{error}");

        let config = widget("a", &parts);
        let warning = api.apply(&config).await;
        assert!(warning.contains("`parts"), "{warning}");
        assert_eq!(api.first()["parts"], existing);
        api.plan(&config).await.expect(Action::Update);
        api.converges(&config).await;
        assert_eq!(api.first()["parts"].as_array().unwrap().len(), left);
    }
}

#[tokio::test]
async fn a_planned_removal_comes_first_if_its_element_has_a_unique_value() {
    let mut api = serving("", |store, line, body| match line {
        "POST /widgets/w1/parts" if store.widgets["w1"]["parts"][0]["size"] == body["size"] => {
            (409, json!({}))
        }
        _ => respond(store, line, body),
    })
    .await;
    for name in ["x", "y"] {
        api.converges(&widget("a", &json!([{"name": name, "size": 80}])))
            .await;
    }
}

#[tokio::test]
async fn a_patch_that_resets_what_it_omits_fails_for_the_secret() {
    let (document, mapping) = (parts_document("application/json"), members("PATCH", ""));
    let mut api = api(&document, &mapping, |store, line, body| {
        respond(store, &line.replace("PATCH", "PUT"), body)
    })
    .await;
    let parts = |size: u64| json!([{"name": "x", "size": size, "ttl": 5, "password": "first"}]);
    api.converges(&widget("a", &parts(1))).await;
    let error = api.try_apply(&widget("a", &parts(2))).await.unwrap_err();
    assert!(error.contains("also erased `parts.password`"), "{error}");
}

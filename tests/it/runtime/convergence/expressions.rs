//! jq expressions in the requests and responses of a resource. `sweep::expressions` draws the kinds of update.

use super::WIDGET;
use super::api::{Api, Response, Store, api, content, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const THOUSANDTHS: &str = "{to: {jq: '. * 1000'}, from: {jq: '. / 1000'}}";

fn widgets(update: &str) -> Json {
    let secret = json!({"type": "string", "writeOnly": true});
    document(
        update,
        json!({"size": {"type": "integer"}, "token": secret}),
    )
}

fn mapping(keys: &str) -> String {
    format!("version: 5\nresources: {{widget: {{{keys}}}}}")
}

async fn honest(keys: &str) -> Api {
    api(&widgets("patch"), &mapping(keys), Store::respond).await
}

async fn refresh_error(api: &mut Api) -> String {
    let error = api.core.refresh(WIDGET).await.err().unwrap().to_string();
    assert!(api.core.state(WIDGET).is_some());
    error
}

#[tokio::test]
async fn only_an_expression_that_names_current_reads_it_and_gets_the_servers_values() {
    let mut counts = Vec::new();
    for (source, wanted) in [(".was = $prior.size", 1), (".was = $current.size", 1000)] {
        let keys =
            format!("update: {{to: {{jq: '{source}'}}}}, attributes: {{size: {THOUSANDTHS}}}");
        let mut api = honest(&keys).await;
        api.converges(&json!({"name": "a", "size": 1})).await;
        api.lines();
        api.apply(&json!({"name": "a", "size": 2})).await;
        counts.push(api.lines().len());
        assert_eq!([&api.first()["size"], &api.first()["was"]], [2000, wanted]);
    }
    assert_eq!(counts[0] + 1, counts[1]);
}

#[tokio::test]
async fn a_value_without_an_inverse_is_verified_and_keeps_its_spelling() {
    let mut api = honest("attributes: {name: {to: {jq: ascii_downcase}}}").await;
    api.converges(&json!({"name": "Mixed"})).await;
    assert_eq!(api.first()["name"], "mixed");
    api.set("name", json!("other"));
    api.plan(&json!({"name": "Mixed"}))
        .await
        .expect(Action::Update);
}

#[tokio::test]
async fn large_integers_keep_their_digits() {
    let mut api = honest("to: {jq: '.size += 1'}, from: {jq: '.size -= 1'}").await;
    api.converges(&json!({"name": "a", "size": 9_007_199_254_740_993_u64}))
        .await;
    assert_eq!(api.first()["size"], 9_007_199_254_740_994_u64);
}

#[tokio::test]
async fn a_faulty_expression_sends_nothing_and_names_its_key_without_values() {
    for source in [
        ".token | tonumber",
        "error(.token)",
        "., .",
        "empty",
        "until(false; .)",
        "def f: [f]; f",
        ".token | until(false; . + .)",
    ] {
        let mut api = honest(&format!("create: {{to: {{jq: '{source}'}}}}")).await;
        let result = api
            .try_apply(&json!({"name": "a", "token": "s3cret"}))
            .await;
        let error = result.unwrap_err();
        assert!(
            error.contains("create.to") && !error.contains("s3cret"),
            "{source}: {error}"
        );
        assert!(api.ids().is_empty(), "{source}");
    }
}

#[tokio::test]
async fn a_secret_that_an_expression_drops_does_not_count_as_sent() {
    let mut api = honest("update: {to: {jq: 'del(.token)'}}").await;
    api.converges(&json!({"name": "a", "token": "old"})).await;
    let config = json!({"name": "b", "token": "new"});
    let error = api.fails(&config).await;
    assert!(error.contains("`token` was not sent"), "{error}");
    api.plan(&config).await.expect(Action::Update);
}

#[tokio::test]
async fn a_wrong_response_does_not_lose_an_object_that_is_read_from_a_list() {
    let keys = "read: {list: GET /widgets, from: {jq: '[.items[]?]'}}";
    let respond = |store: &mut Store, line: &str, body: &Json| -> Response {
        match (line, store.count) {
            ("GET /widgets", 0) => (200, json!({"items": store.respond(line, body).1})),
            ("GET /widgets", _) => (200, json!({"maintenance": true})),
            _ => store.respond(line, body),
        }
    };
    let mut api = api(&widgets("patch"), &mapping(keys), respond).await;
    api.converges(&json!({"name": "a"})).await;
    api.store().count = 1;
    let error = refresh_error(&mut api).await;
    assert!(error.contains("read.from"), "{error}");

    api.store().count = 0;
    api.store().widgets.clear();
    api.plan(&json!({"name": "a"})).await.expect(Action::Create);
}

#[tokio::test]
async fn a_read_without_an_object_is_an_error() {
    let mut api = honest("read: {from: {jq: 'if .broken then .missing else . end'}}").await;
    api.converges(&json!({"name": "a"})).await;
    api.set("broken", json!(true));
    let error = refresh_error(&mut api).await;
    assert!(error.contains("read.from"), "{error}");
}

#[tokio::test]
async fn further_requests_and_reads_convert_their_attributes() {
    let mut document = widgets("patch");
    let without_size = super::api::document("patch", json!({}));
    document["paths"]["/widgets/{id}"]["get"] =
        without_size["paths"]["/widgets/{id}"]["get"].clone();
    let size = content(&json!({"type": "object", "properties": {"size": {"type": "integer"}}}));
    document["paths"]["/widgets/{id}/size"] = json!({
        "parameters": document["paths"]["/widgets/{id}"]["parameters"],
        "get": {"responses": {"200": size}},
        "put": {"requestBody": size, "responses": {"200": size}},
    });
    let keys = format!(
        "then: [{{call: 'PUT /widgets/{{id}}/size', body: [size]}}], \
         read: ['GET /widgets/{{id}}', 'GET /widgets/{{id}}/size'], attributes: {{size: {THOUSANDTHS}}}"
    );
    let respond = |store: &mut Store, line: &str, body: &Json| -> Response {
        if !line.ends_with("/size") {
            return store.respond(line, body);
        }
        store.count = body["size"]
            .as_u64()
            .map_or(store.count, |size| size as usize);
        (200, json!({"size": store.count}))
    };
    let mut api = api(&document, &mapping(&keys), respond).await;
    for size in [1, 2] {
        api.converges(&json!({"name": "a", "size": size})).await;
        assert_eq!(api.store().count, size * 1000);
    }
    api.store().count = 7000;
    api.core.refresh(WIDGET).await.unwrap();
    assert_eq!(api.core.state(WIDGET).unwrap().get("/size"), 7);
}

#[tokio::test]
async fn the_request_for_one_object_of_a_list_converts_its_members() {
    let part = json!({"type": "object", "required": ["name"],
        "properties": {"name": {"type": "string"}, "size": {"type": "integer"}}});
    let mut document = document(
        "patch",
        json!({"parts": {"type": "array", "items": part, "readOnly": true}}),
    );
    let write = json!({"requestBody": content(&part), "responses": {"200": content(&part)}});
    let id = document["paths"]["/widgets/{id}"]["parameters"][0].clone();
    let name =
        json!({"name": "name", "in": "path", "required": true, "schema": {"type": "string"}});
    document["paths"]["/widgets/{id}/parts"] = json!({"parameters": [id], "post": write});
    document["paths"]["/widgets/{id}/parts/{name}"] = json!({"parameters": [id, name], "put": write,
        "delete": {"responses": {"204": {"description": ""}}}});
    let keys = format!(
        "members: {{parts: {{key: name, add: 'POST /widgets/{{id}}/parts', update: 'PUT /widgets/{{id}}/parts/{{name}}', \
         remove: 'DELETE /widgets/{{id}}/parts/{{name}}'}}}}, attributes: {{parts.size: {THOUSANDTHS}}}"
    );
    let respond = |store: &mut Store, line: &str, body: &Json| -> Response {
        if !line.contains("/parts") {
            return store.respond(line, body);
        }
        let part = json!({"name": "p", "size": body["size"]});
        store.widgets.get_mut("w1").unwrap()["parts"] = json!([part]);
        (200, part)
    };
    let mut api = api(&document, &mapping(&keys), respond).await;
    for size in [1, 2] {
        api.converges(&json!({"name": "a", "parts": [{"name": "p", "size": size}]}))
            .await;
        assert_eq!(api.first()["parts"][0]["size"], size * 1000);
    }
}

#[tokio::test]
async fn a_reset_has_its_values_as_the_plan() {
    let keys = "on_destroy: {reset: {size: 0}}, \
        update: {to: {jq: '.seen = [$plan.size, $prior.size, $current.name]'}}";
    let mut api = honest(keys).await;
    api.converges(&json!({"name": "a", "size": 3})).await;
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(api.first()["seen"], json!([0, 3, "a"]));
}

#[tokio::test]
async fn an_import_and_the_data_sources_have_the_converted_values() {
    let mut api = honest(&format!("attributes: {{size: {THOUSANDTHS}}}")).await;
    api.converges(&json!({"name": "a", "size": 3})).await;
    api.import("w1").await;
    assert_eq!(api.core.state(WIDGET).unwrap().get("/size"), 3);
    let one = api
        .core
        .read_data_source("acme_widget", json!({"id": "w1"}))
        .await;
    assert_eq!(one.unwrap()["size"], 3);
    let all = api.core.read_data_source("acme_widgets", json!({})).await;
    let all = all.unwrap().to_string();
    assert!(all.contains("\"size\":3") && !all.contains("3000"), "{all}");
}

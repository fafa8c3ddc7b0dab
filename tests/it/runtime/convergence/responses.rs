//! What a response proves: an expression hides neither errors nor pages, a notice is not a list, and a failed create
//! neither loses its object nor claims another.

use super::api::{Api, Store, api, content, document};
use super::{WIDGET, attach};
use fake_api::{FakeApi, Response};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn mapping(keys: &str) -> String {
    format!("version: 5\nresources: {{widget: {{{keys}}}}}")
}

fn widgets() -> Json {
    let text = json!({"type": "string"});
    let properties = json!({"site": text, "note": text, "open": {"type": "boolean"},
        "ports": {"type": "array", "items": text}});
    document("patch", properties)
}

/// Widgets whose list is in `items`, and takes these parameters.
fn enveloped(parameters: &[&str]) -> Json {
    let mut document = widgets();
    let list = &mut document["paths"]["/widgets"]["get"];
    let items = list["responses"]["200"]["content"]["application/json"]["schema"].take();
    list["responses"]["200"] = content(&json!({"type": "object", "properties": {"items": items}}));
    let parameter = |name| json!({"name": name, "in": "query", "schema": {"type": "integer"}});
    list["parameters"] = parameters.iter().map(parameter).collect();
    document
}

/// Serves pages of two. Five built-in widgets come first.
fn paginated() -> FakeApi<Store> {
    FakeApi::start(Store::default(), |store, request| {
        if (request.method(), request.path()) != ("GET", "/widgets") {
            return Response::from(store.respond(&request.line, &request.json()));
        }
        let built_in = |number| json!({"id": format!("b{number}"), "name": "built-in"});
        let all = Vec::from_iter((0..5).map(built_in).chain(store.widgets.list("/widgets")));
        let number = |name| request.query(name)?.parse::<usize>().ok();
        let after = |id: String| Some(all.iter().position(|item| item["id"] == id)? + 1);
        let start = (number("page").map(|page| page.saturating_sub(1) * 2))
            .or(number("offset"))
            .or(request.query("starting_after").and_then(after));
        let items = Vec::from_iter(all.iter().skip(start.unwrap_or(0)).take(2));
        Response::new(200, json!({"items": items, "total": all.len()}))
    })
}

#[tokio::test]
async fn a_filtered_page_does_not_end_the_list() {
    for (scheme, parameter) in [
        ("page", "page"),
        ("offset", "offset"),
        ("after", "starting_after"),
    ] {
        for source in [
            r#".items |= map(select(.name != "built-in"))"#,
            r#"{items: [.items[] | select(.id != "b1")] | reverse}"#,
        ] {
            let keys = format!(
                "list: {{call: GET /widgets, pagination: {{{scheme}: {parameter}}}}}, \
                 read: {{list: GET /widgets, unwrap: items, from: {{jq: '{source}'}}}}"
            );
            let (document, server) = (enveloped(&[parameter, "limit"]), paginated());
            let core = attach(&document, &mapping(&keys), &server.url).await;
            let mut api = Api { core, server };
            api.converges(&json!({"name": "a"})).await;
            api.store().widgets.clear();
            api.plan(&json!({"name": "a"})).await.expect(Action::Create);
        }
    }
}

#[tokio::test]
async fn a_notice_or_an_error_is_neither_an_empty_list_nor_an_empty_object() {
    let respond = |store: &mut Store, line: &str, body: &Json| match store.count {
        1 => (200, json!({"status": "maintenance"})),
        2 => (200, json!({"error": "try later"})),
        _ if line == "GET /widgets" => (200, json!({"items": store.respond(line, body).1})),
        _ => store.respond(line, body),
    };
    for keys in [
        "read: {list: GET /widgets}",
        r#"read: {list: GET /widgets, unwrap: items, from: {jq: 'if has("items") then . else {items: []} end'}}"#,
        "read: {from: {jq: '{id, name}'}}",
        "from: {jq: '{id, name}'}",
        "at: /widgets",
    ] {
        let mut api = api(&enveloped(&[]), &mapping(keys), respond).await;
        api.converges(&json!({"name": "a"})).await;
        for fault in [1, 2] {
            api.store().count = fault;
            assert!(api.core.refresh(WIDGET).await.is_err(), "{keys}: {fault}");
            assert!(api.core.state(WIDGET).is_some());
        }
    }
}

#[tokio::test]
async fn an_expression_does_not_hide_the_refusal_of_an_update() {
    let respond = |store: &mut Store, line: &str, body: &Json| match line {
        "PATCH /widgets/w1" => (
            200,
            json!({"success": false, "message": "frozen", "data": body}),
        ),
        _ => store.respond(line, body),
    };
    let mut api = api(&widgets(), &mapping("update: {from: {jq: .data}}"), respond).await;
    api.converges(&json!({"name": "a"})).await;
    let error = api.try_apply(&json!({"name": "b"})).await.unwrap_err();
    assert!(error.contains("frozen"), "{error}");
}

#[tokio::test]
async fn a_failed_conversion_does_not_lose_the_new_object() {
    for (keys, is_readable) in [
        ("attributes: {note: {from: {jq: '@base64d'}}}", false),
        ("from: {jq: '.note |= @base64d'}", false),
        ("create: {from: {jq: '.note |= @base64d'}}", true),
    ] {
        let mut api = api(&widgets(), &mapping(keys), Store::respond).await;
        let result = api.try_apply(&json!({"name": "a", "note": "?"})).await;
        assert_eq!(result.is_ok(), is_readable, "{keys}: {result:?}");
        assert!(
            format!("{:?}", api.core.state(WIDGET)).contains("w1"),
            "{keys}"
        );
    }
}

#[tokio::test]
async fn a_failed_create_names_only_an_object_with_all_configured_values() {
    let config = json!({"name": "a", "site": "b", "note": "10.1.11", "open": true, "ports": ["c"]});
    for (name, value, is_named) in [
        ("name", json!("A"), true),
        ("note", Json::Null, true),
        ("note", json!("10.11.1"), false),
        ("site", json!("elsewhere"), false),
        ("open", json!(false), false),
        ("ports", json!(["d"]), false),
    ] {
        let mut listed = config.clone();
        (listed["id"], listed[name]) = (json!("w77"), value);
        let respond = move |store: &mut Store, line: &str, _: &Json| match line {
            "POST /widgets" => {
                store.count = 1;
                (500, json!({}))
            }
            _ => (200, json!(vec![&listed; store.count])),
        };
        let mut api = api(&widgets(), "version: 5", respond).await;
        let error = api.try_apply(&config).await.unwrap_err();
        assert_eq!(error.contains("w77"), is_named, "{name}: {error}");
    }
}

#[tokio::test]
async fn a_403_without_credentials_names_their_argument() {
    let mut document = widgets();
    document["security"] = json!([{"token": []}]);
    document["components"] =
        json!({"securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}});
    let mut api = api(&document, "version: 5", |_, _, _| (403, json!({}))).await;
    let error = api.try_apply(&json!({"name": "a"})).await.unwrap_err();
    assert!(
        error.contains("No credentials are configured: set `token`"),
        "{error}"
    );
}

#[tokio::test]
async fn a_scope_is_sent_in_every_spelling_of_its_header() {
    let mut document = widgets();
    for (path, method, name) in [
        ("/widgets", "post", "X-TeamId"),
        ("/widgets", "get", "x-teamid"),
        ("/widgets/{id}", "get", "X-TeamId"),
        ("/widgets/{id}", "patch", "X-TeamId"),
        ("/widgets/{id}", "delete", "X-TEAMID"),
    ] {
        let header = json!({"name": name, "in": "header", "schema": {"type": "string"}});
        document["paths"][path][method]["parameters"] = json!([header]);
    }
    let mut api = api(&document, "version: 5", Store::respond).await;
    api.converges(&json!({"name": "a", "x_team_id": "north"}))
        .await;
    api.core.destroy(WIDGET).await.unwrap();
    assert!(api.ids().is_empty());
    for request in api.server.requests() {
        assert_eq!(request.header("x-teamid"), "north", "{}", request.line);
    }
}

#[tokio::test]
async fn a_notice_stops_the_first_write_of_settings() {
    let text = json!({"type": "string"});
    let settings = content(&json!({"type": "object", "properties": {"host": text, "relay": text}}));
    let mut document = widgets();
    document["paths"] = json!({"/widget": {"get": {"responses": {"200": settings}},
        "put": {"requestBody": settings, "responses": {"200": settings}}}});
    let notice = |_: &mut Store, _: &str, _: &Json| (200, json!({"status": "maintenance"}));
    let mut api = api(&document, &mapping("at: /widget"), notice).await;
    api.try_apply(&json!({"host": "a"})).await.unwrap_err();
    assert_eq!(api.server.count("PUT /widget"), 0);
}

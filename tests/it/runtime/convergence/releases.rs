//! Expressions whose meaning differed between early releases, with today's.

use super::api::{Api, Store, api, content, document};
use super::{WIDGET, attach};
use fake_api::{FakeApi, Response};
use serde_json::{Value as Json, json};

fn mapping(keys: &str) -> String {
    format!("resources: {{widget: {{{keys}}}}}")
}

fn widgets() -> Json {
    let text = json!({"type": "string"});
    let texts = json!({"type": "array", "items": text});
    document(
        "put",
        json!({"expires": text, "slug": text, "days": texts, "rules": texts, "grace": {"type": "integer"}}),
    )
}

fn enveloped() -> Json {
    let mut document = widgets();
    let list = &mut document["paths"]["/widgets"]["get"];
    let items = list["responses"]["200"]["content"]["application/json"]["schema"].take();
    list["responses"]["200"] = content(&json!({"type": "object", "properties": {"items": items}}));
    let parameter = |name| json!({"name": name, "in": "query", "schema": {"type": "integer"}});
    list["parameters"] = ["offset", "limit"].map(parameter).into();
    document
}

/// Creates a widget with `config`, and renames it twice.
async fn rename(api: &mut Api, mut config: Json) {
    for name in ["a", "b", "c"] {
        config["name"] = json!(name);
        api.apply(&config).await;
    }
}

#[tokio::test]
async fn a_value_that_the_server_refuses_as_it_returns_it_is_converted() {
    let keys = "attributes: {expires: {to: {jq: '.[:10]'}, from: {jq: '.[:10]'}}, \
                days: {to: {jq: 'map(.[:10])'}, from: {jq: 'map(.[:10])'}}}";
    for message in [
        "expires and days must be dates",
        "invalid dates in days and expires",
    ] {
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            if body.to_string().contains("T00") {
                return (400, json!({"message": message}));
            }
            store.editing(line, body, |widget| {
                widget["expires"] = json!("2030-01-02T00:00:00Z");
                widget["days"] = json!(["2030-01-03T00:00:00Z"]);
            })
        };
        let mut api = api(&widgets(), &mapping(keys), respond).await;
        for name in ["a", "b"] {
            api.converges(&json!({"name": name, "expires": "2030-01-02", "days": ["2030-01-03"]}))
                .await;
        }
    }
}

#[tokio::test]
async fn to_alone_does_not_convert_the_servers_value() {
    let respond = |store: &mut Store, line: &str, body: &Json| {
        store.count = body["grace"]
            .as_u64()
            .map_or(store.count, |grace| grace as usize);
        store.editing(line, body, |widget| widget["grace"] = json!(2))
    };
    let mapping = mapping("attributes: {grace: {to: {jq: '. * 60'}}}");
    let mut api = api(&widgets(), &mapping, respond).await;
    rename(&mut api, json!({})).await;
    assert_eq!(api.store().count, 0, "no request has the server's default");
}

#[tokio::test]
async fn hidden_elements_go_back() {
    for keys in [
        r#"attributes: {rules: {to: {jq: .}, from: {jq: '. - ["default"]'}}}"#,
        r#"to: {jq: .}, from: {jq: '.rules -= ["default"]'}"#,
    ] {
        let respond = |store: &mut Store, line: &str, body: &Json| {
            store.editing(line, body, |widget| {
                widget["rules"]
                    .as_array_mut()
                    .unwrap()
                    .push(json!("default"));
            })
        };
        let mut api = api(&widgets(), &mapping(keys), respond).await;
        rename(&mut api, json!({"rules": ["x"]})).await;
        let stored = api.first()["rules"].to_string();
        assert_eq!(stored.matches("default").count(), 3, "{keys}: {stored}");
    }
}

#[tokio::test]
async fn a_pattern_knows_all_scripts() {
    let mapping = mapping(r#"attributes: {slug: {to: {jq: 'gsub("\\W"; "-")'}}}"#);
    let mut api = api(&widgets(), &mapping, Store::respond).await;
    api.converges(&json!({"name": "a", "slug": "Köln"})).await;
    assert_eq!(api.first()["slug"], "Köln");
}

#[tokio::test]
async fn a_total_that_from_drops_ends_no_list() {
    let keys = "list: {call: GET /widgets, pagination: {offset: offset}}, \
                read: {list: GET /widgets, unwrap: items, from: {jq: '{items}'}}";
    for (wrong_total, is_gone) in [(2, true), (99, false)] {
        let server = FakeApi::start(Store::default(), move |store, request| {
            if (request.method(), request.path()) != ("GET", "/widgets") {
                return Response::from(store.respond(&request.line, &request.json()));
            }
            let built_in = |number| json!({"id": format!("b{number}"), "name": "built-in"});
            let all = (0..5).map(built_in).chain(store.widgets.list("/widgets"));
            let offset = request
                .query("offset")
                .map_or(0, |offset| offset.parse().unwrap());
            let items = Vec::from_iter(all.skip(offset).take(2));
            Response::new(200, json!({"items": items, "total": wrong_total}))
        });
        let core = attach(&enveloped(), &mapping(keys), &server.url).await;
        let mut api = Api { core, server };
        api.converges(&json!({"name": "a"})).await;
        api.store().widgets.clear();
        let refreshed = api.core.refresh(WIDGET).await;
        assert_eq!(refreshed.is_ok(), is_gone, "{wrong_total}");
        assert_eq!(api.core.state(WIDGET).is_none(), is_gone);
    }
}

#[tokio::test]
async fn a_response_without_its_list_is_empty_if_it_confirms_or_the_mapping_says_so() {
    let gone = ", gone: [404, {status: 200, body: {result: empty}}]";
    for (keys, result, is_empty) in [
        ("", "ok", true),
        ("", "empty", false),
        (gone, "empty", true),
    ] {
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            if !line.starts_with("GET /widgets") {
                return store.respond(line, body);
            }
            match store.widgets.list("/widgets") {
                items if items.is_empty() => (200, json!({"result": result})),
                items => (200, json!({"items": items})),
            }
        };
        let keys = format!(
            "list: {{call: GET /widgets, pagination: none}}, read: {{list: GET /widgets}}{keys}"
        );
        let mut api = api(&enveloped(), &mapping(&keys), respond).await;
        api.converges(&json!({"name": "a"})).await;
        api.store().widgets.clear();
        match api.core.refresh(WIDGET).await {
            Ok(_) => assert!(is_empty && api.core.state(WIDGET).is_none(), "{keys}"),
            Err(error) => assert!(!is_empty && error.to_string().contains("`gone`"), "{error}"),
        }
    }
}

#[tokio::test]
async fn a_blank_response_is_an_empty_list_unless_the_server_has_shown_another() {
    let keys = "list: {call: GET /widgets, pagination: none}, read: {list: GET /widgets}";
    for omits_empty_values in [true, false] {
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            if !line.starts_with("GET /widgets") {
                return store.respond(line, body);
            }
            let is_gateway_broken = store.count == 1;
            match store.widgets.list("/widgets") {
                items if is_gateway_broken || (items.is_empty() && omits_empty_values) => {
                    (200, json!({}))
                }
                items => (200, json!({"total": items.len(), "items": items})),
            }
        };
        let mut api = api(&enveloped(), &mapping(keys), respond).await;
        api.converges(&json!({"name": "a"})).await;
        api.store().count = 1;
        let is_refreshed = api.core.refresh(WIDGET).await.is_ok();
        assert_eq!(is_refreshed, omits_empty_values);
        assert_eq!(api.core.state(WIDGET).is_none(), omits_empty_values);
    }
}

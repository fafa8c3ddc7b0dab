//! Documents, lists and maps that the server completes or rearranges settle, except for added elements.

use super::api::{api, document};
use super::mismatches::text;
use super::verdicts::{Place, map_of, storing, with};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn list_of(schema: Json) -> Json {
    json!({"type": "array", "items": schema})
}

fn objects(key: &str) -> Json {
    list_of(json!({"type": "object", "required": [key], "properties": {key: text()}}))
}

/// What the write and the plans after it do.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Then {
    Silent,
    /// The write warns, and plans show the added elements.
    Diff,
    Fail,
}

/// Checks the create, and an update that sets the value. No message has the value `hidden`.
async fn check(schema: &Json, pair: [Json; 2], sent: &Json, (hidden, then): (&str, Then)) {
    for (update, is_created) in [("put", true), ("put", false), ("patch", false)] {
        let mut api = storing(update, schema.clone(), "", pair.clone()).await;
        if !is_created {
            api.converges(&json!({"name": "a"})).await;
        }
        let config = with(sent);
        let said = match then {
            Then::Fail => api.fails(&config).await,
            _ => api.apply(&config).await,
        };
        let is_right = said.matches("cannot prove").count() == usize::from(then != Then::Silent)
            && !said.contains(hidden);
        assert!(is_right, "{pair:?} by {update}: {said}");
        match then {
            Then::Silent => api.stays_settled(&config).await,
            Then::Diff => assert_eq!(api.plan(&config).await.action, Action::Update, "{pair:?}"),
            Then::Fail => {}
        }
    }
}

#[tokio::test]
async fn only_the_same_document_is_proven_equal() {
    let free = json!({"type": "object"});
    for (sent, stored, shown) in [
        (
            json!({"do": ["deny", "allow"]}),
            json!({"do": ["allow", "deny"]}),
            ("deny", Then::Silent),
        ),
        (
            json!({"a": 1}),
            json!({"a": 1, "admin": true}),
            ("admin", Then::Silent),
        ),
        (
            json!({"a": [{"b": 1}]}),
            json!({"a": [{"b": 1, "open": false}]}),
            ("open", Then::Silent),
        ),
        (
            json!({"a": 1, "open": false}),
            json!({"a": 1}),
            ("open", Then::Silent),
        ),
        (
            json!({"role": "Admin"}),
            json!({"role": "admin"}),
            ("Admin", Then::Silent),
        ),
        (
            json!({"roles": ["Admin"]}),
            json!({"roles": ["admin"]}),
            ("Admin", Then::Silent),
        ),
        (
            json!({"glue": " and "}),
            json!({"glue": "and"}),
            (" and ", Then::Silent),
        ),
        (
            json!({"do": ["a", "a"]}),
            json!({"do": ["a"]}),
            ("\"do\"", Then::Silent),
        ),
        (
            json!({"do": ["read"]}),
            json!({"do": ["read", "admin"]}),
            ("admin", Then::Diff),
        ),
    ] {
        let texts = [&sent, &stored].map(|one| json!(one.to_string()));
        check(&text(), texts.clone(), &texts[0], shown).await;
        let lists = [&sent, &stored].map(|one| json!([one]));
        check(&list_of(free.clone()), lists, &json!([texts[0]]), shown).await;
        check(&free, [sent, stored], &texts[0], shown).await;
    }
    let sent = json!(r#"{ "b": 0.333333333333333333333333, "a": [1.0, 2] }"#);
    let stored = json!({"a": [1, 2], "b": 1.0 / 3.0});
    for (schema, stored) in [(text(), json!(stored.to_string())), (free, stored)] {
        let document = document("put", json!({"it": schema}));
        let mut api = api(&document, "", move |store, line, body| {
            store.editing(line, body, |widget| widget["it"] = stored.clone())
        })
        .await;
        api.converges(&with(&sent)).await;
    }
}

#[tokio::test]
async fn an_extended_list_warns_and_a_masked_or_rearranged_value_does_not() {
    let (texts, numbers) = (list_of(text()), list_of(json!({"type": "integer"})));
    let each = |key: &str, all: &[&str]| all.iter().map(|one| json!({key: one})).collect();
    for (schema, sent, stored, shown) in [
        (
            text(),
            json!("plain"),
            json!("****"),
            ("****", Then::Silent),
        ),
        (
            text(),
            json!("Café Noir!"),
            json!("cafe-noir"),
            ("cafe-noir", Then::Fail),
        ),
        (
            texts.clone(),
            json!(["https://a.example/X"]),
            json!(["https://a.example/x"]),
            ("/X", Then::Fail),
        ),
        (
            texts.clone(),
            json!(["a", "a"]),
            json!(["a"]),
            ("\"a\"", Then::Silent),
        ),
        (
            texts.clone(),
            json!(["A", "a"]),
            json!(["a"]),
            ("\"A\"", Then::Silent),
        ),
        (
            texts.clone(),
            json!(["deny", "allow"]),
            json!(["allow", "deny"]),
            ("deny", Then::Silent),
        ),
        (
            texts.clone(),
            json!(["read"]),
            json!(["read", "admin"]),
            ("admin", Then::Diff),
        ),
        (
            texts.clone(),
            json!([]),
            json!(["admin"]),
            ("admin", Then::Diff),
        ),
        (numbers, json!([2, 1]), json!([1, 2]), ("2", Then::Silent)),
        (
            map_of(texts),
            json!({"a": ["y", "x"]}),
            json!({"a": ["x", "y"]}),
            ("\"y\"", Then::Silent),
        ),
        (
            list_of(map_of(text())),
            json!([{"a": "1"}]),
            json!([{"a": "1", "admin": "yes"}]),
            ("admin", Then::Silent),
        ),
        (
            objects("mode"),
            each("mode", &["deny", "allow"]),
            each("mode", &["allow", "deny"]),
            ("deny", Then::Silent),
        ),
        (
            objects("name"),
            each("name", &["deny", "allow"]),
            each("name", &["allow", "deny"]),
            ("deny", Then::Silent),
        ),
        (
            objects("mode"),
            each("mode", &["read"]),
            each("mode", &["read", "admin"]),
            ("admin", Then::Diff),
        ),
    ] {
        check(&schema, [sent.clone(), stored], &sent, shown).await;
    }
}

#[tokio::test]
async fn a_set_has_no_order_and_an_unconfigured_value_is_no_difference() {
    let set = json!({"type": "array", "uniqueItems": true, "items": text()});
    for (schema, sent, stored) in [
        (set, json!(["b", "C", "90m"]), json!(["c", "1h30m", "b"])),
        (list_of(text()), json!(["B", "90m"]), json!(["b", "1h30m"])),
        (list_of(text()), Json::Null, json!(["admin"])),
        (map_of(text()), Json::Null, json!({"admin": "yes"})),
        (objects("mode"), Json::Null, json!([{"mode": "admin"}])),
        (
            json!({"type": "object"}),
            Json::Null,
            json!({"admin": true}),
        ),
    ] {
        let document = document("put", json!({"it": schema}));
        let mut api = api(&document, "", move |store, line, body| {
            store.editing(line, body, |widget| widget["it"] = stored.clone())
        })
        .await;
        api.converges(&with(&sent)).await;
    }
}

#[tokio::test]
async fn each_new_order_that_a_server_sorts_converges() {
    let places: [Place; 2] = [
        (text(), |one| json!(one)),
        (objects("name")["items"].take(), |one| json!({"name": one})),
    ];
    for (schema, place) in places {
        let document = document("put", json!({"it": list_of(schema)}));
        let mut api = api(&document, "", |store, line, body| {
            store.editing(line, body, |widget| {
                widget["it"]
                    .as_array_mut()
                    .unwrap()
                    .sort_by_key(Json::to_string)
            })
        })
        .await;
        for order in [["b", "a", "c"], ["c", "b", "a"]] {
            let config = with(&json!(order.map(place)));
            api.converges(&config).await;
        }
    }
}

#[tokio::test]
async fn the_warning_shows_no_secret_of_a_document() {
    let sent = json!({"password": "hunter22", "a": [1]});
    let stored =
        json!({"password": "hunter22", "a": [1, 2], "api_token": "s3cr3t-t0ken", "admin": true});
    let texts = [&sent, &stored].map(|one| json!(one.to_string()));
    let config = with(&texts[0]);
    for (schema, pair) in [(json!({"type": "object"}), [sent, stored]), (text(), texts)] {
        let warning = storing("put", schema, "", pair).await.apply(&config).await;
        assert!(
            warning.contains("`it`") && !warning.contains("hunter22") && !warning.contains("t0ken"),
            "{warning}"
        );
    }
}

#[tokio::test]
async fn a_key_that_the_server_adds_to_a_configured_map_is_accepted() {
    let pair = [json!({"a": "1"}), json!({"a": "1", "managed": "yes"})];
    let config = with(&pair[0]);
    let mut created = storing("put", map_of(text()), "", pair.clone()).await;
    created.converges(&config).await;
    created.stays_settled(&config).await;
    for mapping in ["", "rules: [{match: '*:it', equal: similar}]"] {
        let mut updated = storing("patch", map_of(text()), mapping, pair.clone()).await;
        updated.converges(&json!({"name": "a"})).await;
        updated.converges(&config).await;
    }
}

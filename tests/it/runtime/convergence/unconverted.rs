//! A value that the plan leaves alone goes back as the server has it, whatever its `to` and `from` lose.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use serde_json::{Value as Json, json};

pub const ONE_WAY: &str = "{to: {jq: '. * 60'}}";
pub const ROUNDING: &str = "{to: {jq: '. * 60'}, from: {jq: '. / 60 | floor'}}";

pub fn mapping(keys: &str) -> String {
    format!("version: 5\nresources: {{widget: {{{keys}}}}}")
}

pub fn ignoring(mut config: Json, address: &str) -> Json {
    config["lifecycle"] = json!({"ignore_changes": [address]});
    config
}

/// Widgets whose `ttl` is 90 by default.
async fn timers(body: &str, conversion: &str, keys: &str) -> Api {
    let document = document("put", json!({"ttl": {"type": "integer"}}));
    let keys = format!("update: {{body: {body}}}, attributes: {{ttl: {conversion}}}, {keys}");
    api(&document, &mapping(&keys), |store, line, body| {
        store.editing(line, body, |widget| {
            widget["ttl"] = json!(widget["ttl"].as_u64().unwrap_or(90));
        })
    })
    .await
}

const STYLES: [(&str, &str); 4] = [
    ("full", ONE_WAY),
    ("full", ROUNDING),
    ("echo", ONE_WAY),
    ("echo", ROUNDING),
];

#[tokio::test]
async fn an_unconfigured_value_stays_also_after_a_race() {
    for (body, conversion) in STYLES {
        let mut api = timers(body, conversion, "").await;
        api.converges(&json!({"name": "a"})).await;
        if conversion == ONE_WAY {
            // A configured value shows in which form reads have it.
            api.converges(&json!({"name": "a", "ttl": 5})).await;
            api.converges(&json!({"name": "a"})).await;
        }
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["ttl"], 90, "{body} {conversion}");
        let plan = api.plan(&json!({"name": "c"})).await;
        api.set("ttl", json!(200));
        api.core
            .apply_plan(&plan, json!({"name": "c"}))
            .await
            .unwrap();
        assert_eq!(api.first()["ttl"], 200, "{body} {conversion}");
    }
}

/// One server returns the seconds that it takes, and the other minutes. Their reads look alike.
#[tokio::test]
async fn a_value_in_an_unknown_form_is_omitted_as_a_default_and_else_stops_the_update() {
    for (body, unit) in [("full", 1), ("full", 60), ("echo", 1), ("echo", 60)] {
        let keys = format!("update: {{body: {body}}}, attributes: {{ttl: {ONE_WAY}}}");
        let document = document("put", json!({"ttl": {"type": "integer"}}));
        let mut api = api(&document, &mapping(&keys), move |store, line, body| {
            store.editing(line, body, |widget| {
                widget["ttl"] = json!(widget["ttl"].as_u64().unwrap_or(7200) / unit);
            })
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["ttl"], 7200 / unit, "{body}");
        api.set("ttl", json!(30));
        let error = api.fails(&json!({"name": "c"})).await;
        assert!(error.contains("it may change `ttl`"), "{error}");
        assert_eq!(api.first(), json!({"id": "w1", "name": "b", "ttl": 30}));
    }
}

#[tokio::test]
async fn the_from_of_the_resource_may_undo_the_to_of_an_attribute() {
    let from = "from: {jq: '.ttl |= (. / 60 | floor)'}";
    let mut api = timers("full", ONE_WAY, from).await;
    api.converges(&json!({"name": "a"})).await;
    api.converges(&json!({"name": "b"})).await;
    assert_eq!(api.first()["ttl"], 90);
}

#[tokio::test]
async fn an_ignored_value_stays() {
    for (body, conversion) in STYLES {
        let mut api = timers(body, conversion, "").await;
        for (name, seconds) in [("b", 130), ("c", 400)] {
            let config = |name| ignoring(json!({"name": name, "ttl": 2}), "ttl");
            api.converges(&config("a")).await;
            api.set("ttl", json!(seconds));
            api.converges(&config(name)).await;
            assert_eq!(api.first()["ttl"], seconds, "{body} {conversion}");
        }
    }
}

#[tokio::test]
async fn a_configured_value_is_converted_whatever_the_read_has() {
    for (body, conversion, read) in [
        ("full", ONE_WAY, 300),
        ("echo", ONE_WAY, 7),
        ("full", ROUNDING, 300),
        ("echo", ROUNDING, 300),
    ] {
        let mut api = timers(body, conversion, "").await;
        api.converges(&json!({"name": "a", "ttl": 300})).await;
        let config = json!({"name": "b", "ttl": 300});
        let plan = api.plan(&config).await;
        api.set("ttl", json!(read));
        // Someone's change stops the update, and the next plan shows it.
        if api.core.apply_plan(&plan, config.clone()).await.is_err() {
            assert_eq!(api.first()["ttl"], read);
            api.apply(&config).await;
        }
        assert_eq!(api.first()["ttl"], 18_000, "{conversion} {read}");
    }
}

#[tokio::test]
async fn a_removed_value_returns_to_the_servers_default() {
    let mut api = timers("full", ONE_WAY, "").await;
    api.converges(&json!({"name": "a"})).await;
    api.converges(&json!({"name": "a", "ttl": 5})).await;
    api.converges(&json!({"name": "a"})).await;
    assert_eq!(api.first()["ttl"], 90);
}

#[tokio::test]
async fn a_reset_keeps_the_other_values() {
    for (body, conversion) in STYLES {
        let mut api = timers(body, conversion, "on_destroy: {reset: {name: free}}").await;
        api.converges(&json!({"name": "a"})).await;
        api.set("theme", json!("dark"));
        api.core.destroy(WIDGET).await.unwrap();
        let wanted = json!({"id": "w1", "name": "free", "ttl": 90, "theme": "dark"});
        assert_eq!(api.first(), wanted, "{body} {conversion}");
    }
}

#[tokio::test]
async fn a_value_that_only_requests_encode_is_always_converted() {
    let mut api = timers("full", "{to: {jq: '. * 60'}, from: {jq: .}}", "").await;
    api.converges(&json!({"name": "a"})).await;
    api.server.take_writes();
    api.apply(&json!({"name": "b"})).await;
    assert!(api.server.take_writes()[0].contains("5400"));
}

#[tokio::test]
async fn each_element_keeps_its_own_value() {
    let rule = json!({"type": "object", "required": ["name"],
        "properties": {"name": {"type": "string"}, "ttl": {"type": "integer"}}});
    for (method, conversion, list) in [
        ("put", ONE_WAY, "{}"),
        ("patch", ROUNDING, "{}"),
        ("put", ROUNDING, "{own: listed, order: {key: name}}"),
    ] {
        let document = document(method, json!({"rules": {"type": "array", "items": rule}}));
        let keys = format!("attributes: {{rules: {list}, rules.ttl: {conversion}}}");
        let mut api = api(&document, &mapping(&keys), Store::respond).await;
        let config = |ttl| json!({"name": "a", "rules": [{"name": "x", "ttl": ttl}, {"name": "y"}, {"name": "z"}]});
        api.converges(&config(1)).await;
        let mut rules = vec![
            json!({"name": "x", "ttl": 60}),
            json!({"name": "y", "ttl": 70}),
            json!({"name": "z", "ttl": 80}),
        ];
        if list != "{}" {
            rules.push(json!({"name": "foreign", "ttl": 100}));
        }
        api.set("rules", json!(rules));
        api.converges(&config(70)).await;
        rules[0]["ttl"] = json!(4200);
        assert_eq!(api.first()["rules"], json!(rules), "{method} {conversion}");
    }
}

#[tokio::test]
async fn an_element_resource_keeps_its_values() {
    let rule = json!({"type": "object", "required": ["name"],
        "properties": {"name": {"type": "string"}, "note": {"type": "string"}, "ttl": {"type": "integer"}}});
    let document = document("put", json!({"rules": {"type": "array", "items": rule}}));
    for conversion in [ONE_WAY, ROUNDING] {
        let mapping = format!(
            "version: 5\nresources: {{widget: {{attributes: {{rules: {{ignore: true}}}}}}, rule: {{attributes: {{ttl: {conversion}}}, \
             element: {{of: 'GET /widgets/{{id}}', write: 'PUT /widgets/{{id}}', at: rules, key: name}}}}}}"
        );
        let mut api = api(&document, &mapping, Store::respond).await;
        api.converges(&json!({"name": "a"})).await;
        api.set("rules", json!([{"name": "x", "ttl": 90}]));
        api.core.import("acme_rule.r", "w1/x").await.unwrap();
        let config = json!({"widget_id": "w1", "name": "x", "note": "new"});
        let result = api.core.apply("acme_rule.r", config).await;
        // After an import, only a `from` says in which form the server has `ttl`.
        assert_eq!(result.is_ok(), conversion == ROUNDING);
        let rule = &api.first()["rules"][0];
        assert_eq!(rule["ttl"], 90);
        assert_eq!(rule["note"] == "new", conversion == ROUNDING);
    }
}

#[tokio::test]
async fn a_changed_map_keeps_its_other_entries() {
    let map = json!({"type": "object", "additionalProperties": {"type": "integer"}});
    let keys = "attributes: {ttls: {to: {jq: 'map_values(. * 60)'}, from: {jq: 'map_values(. / 60 | floor)'}}}";
    let mut api = api(
        &document("put", json!({"ttls": map})),
        &mapping(keys),
        Store::respond,
    )
    .await;
    api.converges(&json!({"name": "a", "ttls": {"x": 1, "y": 2}}))
        .await;
    api.set("ttls", json!({"x": 90, "y": 120}));
    api.converges(&json!({"name": "a", "ttls": {"x": 1, "y": 3}}))
        .await;
    assert_eq!(api.first()["ttls"], json!({"x": 90, "y": 180}));
}

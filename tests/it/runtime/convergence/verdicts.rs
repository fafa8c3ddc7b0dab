//! A stored value is proven equal, similar or another, and only the first passes in silence.

use super::WIDGET;
use super::api::{Api, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// A server that stores `stored` for `sent` in `it`.
pub(super) async fn storing(
    update: &str,
    schema: Json,
    mapping: &str,
    [sent, stored]: [Json; 2],
) -> Api {
    api(
        &document(update, json!({"it": schema})),
        mapping,
        move |store, line, body| {
            store.editing(line, body, |widget| {
                if widget.get("it") == Some(&sent) {
                    widget["it"] = stored.clone();
                }
            })
        },
    )
    .await
}

pub(super) fn with(value: &Json) -> Json {
    json!({"name": "a", "it": value})
}

pub(super) fn map_of(schema: Json) -> Json {
    json!({"type": "object", "additionalProperties": schema})
}

/// A schema, and its value with a string in it.
pub(super) type Place = (Json, fn(&str) -> Json);

fn places() -> [Place; 5] {
    let object = json!({"type": "object", "required": ["mode"], "properties": {"mode": text()}});
    [
        (text(), |one| json!(one)),
        (json!({"type": "array", "items": text()}), |one| {
            json!(["x", one])
        }),
        (map_of(text()), |one| json!({"k": one})),
        (object.clone(), |one| json!({"mode": one})),
        (
            json!({"type": "array", "items": object}),
            |one| json!([{"mode": one}]),
        ),
    ]
}

#[tokio::test]
async fn a_similar_value_fails_wherever_it_is_and_the_state_has_it() {
    for (schema, place) in places() {
        for update in ["put", "patch"] {
            let pair = ["read", "read-write"].map(place);
            let mut api = storing(update, schema.clone(), "", pair).await;
            if update == "patch" {
                api.converges(&with(&place("none"))).await;
            }
            let error = api.fails(&with(&place("read"))).await;
            assert!(
                error.contains("equal: similar") && !error.contains("read-write"),
                "{schema}: {error}"
            );
            let state = api.core.state(WIDGET).unwrap();
            assert_eq!(state.get("/it"), place("read-write"), "{schema}");
            assert_eq!(state.tainted, update == "put");
        }
    }
}

#[tokio::test]
async fn another_unit_fails_wherever_it_is_and_whatever_the_mapping_accepts() {
    for (schema, place) in places() {
        let mapping = "resources: {widget: {attributes: {it: {equal: similar}}}}";
        let mut api = storing("put", schema.clone(), mapping, ["500m", "500M"].map(place)).await;
        let config = with(&place("500m"));
        assert!(api.fails(&config).await.contains("`it"), "{schema}");
    }
}

#[tokio::test]
async fn a_similar_value_in_a_document_fails() {
    let pair = [json!({"access": "read"}), json!({"access": "read-write"})];
    let config = with(&json!(pair[0].to_string()));
    let mut api = storing("put", json!({"type": "object"}), "", pair).await;
    assert!(api.fails(&config).await.contains("cannot prove"));
}

#[tokio::test]
async fn the_error_shows_no_secret() {
    let object = json!({"type": "object", "properties": {"pin": {"type": "string", "format": "password"}, "mode": text()}});
    let pair = ["read", "read-write"].map(|mode| json!({"pin": "hunter22", "mode": mode}));
    let config = with(&pair[0]);
    let error = storing("put", object, "", pair).await.fails(&config).await;
    assert!(
        error.contains("`it.mode`") && !error.contains("hunter22"),
        "{error}"
    );
}

#[tokio::test]
async fn a_proven_value_is_silent_and_replaces_no_imported_object() {
    // Terraform converts the string to a number of 512 bits.
    let third = json!("0.333333333333333333333333333333");
    for (schema, pair) in [
        (
            text(),
            [json!("ssh-rsa AAAAB3 ann\n"), json!("ssh-rsa AAAAB3")],
        ),
        (text(), [json!("90m"), json!("1h30m0s")]),
        (json!({"type": "number"}), [third, json!(1.0 / 3.0)]),
    ] {
        let config = with(&pair[0]);
        let mut api = api(
            &document("", json!({"it": schema})),
            "",
            move |store, line, body| {
                store.editing(line, body, |widget| widget["it"] = pair[1].clone())
            },
        )
        .await;
        api.converges(&config).await;
        api.import("w1").await;
        api.converges(&config).await;
        assert_eq!(api.ids(), ["w1"]);
    }
}

#[tokio::test]
async fn an_integer_that_lost_digits_is_another() {
    let pair = [
        json!(9_007_199_254_740_993_i64),
        json!(9_007_199_254_740_992_i64),
    ];
    let config = with(&pair[0]);
    let mut api = storing("put", json!({"type": "integer"}), "", pair).await;
    assert!(api.fails(&config).await.contains("`it`"));
}

/// Stores the keys of `it` in lower case. With `merges`, it removes none.
async fn folding_keys(merges: bool) -> Api {
    api(
        &document("put", json!({"it": map_of(text())})),
        "",
        move |store, line, body| {
            let before = store
                .widgets
                .get("w1")
                .filter(|_| merges)
                .cloned()
                .unwrap_or_default();
            store.editing(line, body, |widget| {
                let entries = [&before, &*widget]
                    .into_iter()
                    .filter_map(|one| one["it"].as_object())
                    .flatten();
                let entries = entries.filter(|(_, one)| !one.is_null());
                widget["it"] = entries
                    .map(|(key, one)| (key.to_lowercase(), one.clone()))
                    .collect();
            })
        },
    )
    .await
}

#[tokio::test]
async fn keys_in_another_case_are_equal_unless_they_collide() {
    let mut api = folding_keys(false).await;
    let config = with(&json!({"X-Trace": "on", "b": "1"}));
    api.converges(&config).await;
    api.set("it", json!({"x-trace": "off", "b": "1"}));
    api.core.refresh(WIDGET).await.unwrap();
    assert_eq!(
        api.core.state(WIDGET).unwrap().get("/it"),
        json!({"X-Trace": "off", "b": "1"})
    );
    api.converges(&config).await;
    let colliding = with(&json!({"X-Trace": "on", "X-TRACE": "off"}));
    api.fails(&colliding).await;
    assert_eq!(api.plan(&colliding).await.action, Action::Update);
}

#[tokio::test]
async fn a_removed_key_that_stays_in_another_case_is_reported() {
    for rest in [json!({"b": "1"}), Json::Null] {
        let mut api = folding_keys(true).await;
        api.converges(&with(&json!({"X-Admin": "on", "b": "1"})))
            .await;
        assert!(api.fails(&with(&rest)).await.contains("`it"), "{rest}");
        assert_eq!(api.plan(&with(&rest)).await.action, Action::Update);
    }
}

#[tokio::test]
async fn the_accepting_line_also_settles_an_import() {
    let mapping = "rules: [{match: '*:it', equal: similar}]";
    let mut api = storing(
        "put",
        text(),
        mapping,
        [json!("main"), json!("refs/heads/main")],
    )
    .await;
    let config = with(&json!("main"));
    api.converges(&config).await;
    api.import("w1").await;
    api.converges(&config).await;
}

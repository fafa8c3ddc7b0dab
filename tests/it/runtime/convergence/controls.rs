//! The user's controls: retries, rate and timeout in the provider block, and `ignore_not_found`.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use serde_json::{Value as Json, json};
use std::time::{Duration, Instant};

/// The next `store.count` requests get `status`.
async fn failing(status: u16, mapping: &str, block: Json) -> Api {
    let mut api = api(
        &document("put", json!({})),
        mapping,
        move |store, line, body| {
            match store.count.checked_sub(1) {
                Some(count) => store.count = count,
                None => return store.respond(line, body),
            }
            (
                status,
                json!({"message": "The \"widgets\" table is LOCKED"}),
            )
        },
    )
    .await;
    configure(&mut api, block).await.unwrap();
    api
}

async fn configure(api: &mut Api, mut block: Json) -> Result<(), String> {
    if block.get("endpoint").is_none() {
        block["endpoint"] = json!(api.server.url);
    }
    let configured = api.core.configure(block).await;
    configured.map(drop).map_err(|failure| failure.to_string())
}

async fn read(api: &mut Api, config: Json) -> Result<Json, String> {
    let found = api.core.read_data_source("acme_widget", config).await;
    found.map_err(|failure| failure.to_string())
}

#[tokio::test]
async fn max_retries_overrides_the_mapping() {
    for retries in [0, 2] {
        let mut api = failing(
            503,
            "provider: {http: {retry: {max: 1}}}",
            json!({"max_retries": retries}),
        )
        .await;
        api.store().count = 9;
        read(&mut api, json!({"id": "w1"})).await.unwrap_err();
        assert_eq!(api.lines().len(), retries + 1);
    }
}

#[tokio::test]
async fn only_a_named_error_repeats_a_create() {
    for (text, creates) in [("\"widgets\" table is locked", 2), ("deadlock", 1)] {
        let without_list = "resources: {widget: {safeguards: {existing_objects: false}}}";
        let mut api = failing(400, without_list, json!({"retry_on_errors": [text]})).await;
        api.store().count = 1;
        let applied = api.core.apply(WIDGET, json!({"name": "a"})).await;
        assert_eq!(applied.is_ok(), creates == 2);
        assert_eq!(
            api.lines()
                .iter()
                .filter(|line| *line == "POST /widgets")
                .count(),
            creates
        );
    }
}

#[tokio::test]
async fn requests_wait_for_the_rate() {
    let mut api = failing(500, "", json!({"requests_per_second": 2})).await;
    api.store()
        .widgets
        .insert("w1".to_owned(), json!({"id": "w1", "name": "a"}));
    let start = Instant::now();
    for _ in 0..3 {
        read(&mut api, json!({"id": "w1"})).await.unwrap();
    }
    assert!(start.elapsed() >= Duration::from_secs(1));
}

#[tokio::test]
async fn a_silent_server_is_given_up_after_the_timeout() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = format!("http://{}", silent.local_addr().unwrap());
    let mut api = failing(
        500,
        "",
        json!({"endpoint": endpoint, "request_timeout": "50ms"}),
    )
    .await;
    let read = tokio::time::timeout(Duration::from_secs(45), read(&mut api, json!({"id": "w1"})));
    let error = read.await.expect("the default is a minute").unwrap_err();
    assert!(error.contains("`request_timeout` is 50ms"), "{error}");
}

#[tokio::test]
async fn an_invalid_control_names_itself_and_the_fix() {
    let mut api = failing(500, "", json!({"request_timeout": "30"})).await;
    for (name, value, expected) in [
        ("max_retries", json!(-1), "an integer"),
        ("max_retries", json!(1.5), "an integer"),
        ("requests_per_second", json!(0), "`0.5`"),
        ("request_timeout", json!("soon"), "`90s`"),
        ("request_timeout", json!("0s"), "`90s`"),
        ("retry_on_errors", json!([""]), "empty strings"),
    ] {
        let error = configure(&mut api, json!({name: value})).await.unwrap_err();
        assert!(error.contains(name) && error.contains(expected), "{error}");
    }
}

#[tokio::test]
async fn attributes_of_the_api_keep_their_names() {
    let mut document = document("put", json!({"exists": {"type": "string"}}));
    document["servers"] = json!([{"url": "http://{max_retries}.invalid", "variables": {"max_retries": {"default": "a"}}}]);
    let mut api = api(&document, "", Store::respond).await;
    configure(
        &mut api,
        json!({"max_retries": "many", "request_timeout": "5s"}),
    )
    .await
    .unwrap();
    api.store().widgets.insert(
        "w1".to_owned(),
        json!({"id": "w1", "name": "a", "exists": "barely"}),
    );
    let found = read(&mut api, json!({"id": "w1"})).await.unwrap();
    assert_eq!(
        (&found["exists"], found.get("ignore_not_found")),
        (&json!("barely"), None)
    );
}

#[tokio::test]
async fn a_data_source_reports_a_missing_object_only_when_asked() {
    let mut api = failing(500, "", json!({})).await;
    api.apply(&json!({"name": "a"})).await;
    for (key, present, absent) in [("id", "w1", "w2"), ("name", "a", "b")] {
        read(&mut api, json!({key: absent})).await.unwrap_err();
        let missing = read(&mut api, json!({key: absent, "ignore_not_found": true}))
            .await
            .unwrap();
        assert_eq!(
            (&missing["exists"], &missing[key]),
            (&json!(false), &json!(absent))
        );
        let found = read(&mut api, json!({key: present, "ignore_not_found": true}))
            .await
            .unwrap();
        assert_eq!(
            (&found["exists"], &found["name"]),
            (&json!(true), &json!("a"))
        );
    }
}

#[tokio::test]
async fn other_errors_and_a_wrong_base_path_are_no_missing_object() {
    for (status, expected) in [(500, "500"), (403, "403"), (404, "cannot confirm")] {
        let mut api = failing(status, "", json!({})).await;
        api.store().count = usize::MAX;
        let error = read(&mut api, json!({"id": "w1", "ignore_not_found": true}))
            .await
            .unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

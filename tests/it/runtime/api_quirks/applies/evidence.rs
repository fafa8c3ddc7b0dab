//! A response shows that an object is blank, gone or new only if it can.

use super::{Bench, Server, WIDGET, assert_has, bench, document};
use crate::runtime::convergence::declare;
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};
use std::path::Path;
use tfsdk_rest::RestProvider;
use tfsdk_testing::Core;

fn sized() -> Json {
    document(
        "patch",
        json!({"size": "string"}),
        json!({"size": "string"}),
    )
}

fn config() -> Json {
    json!({"name": "a", "size": "s"})
}

/// `other` may have a status and a body for each request line.
fn overridable(server: &mut Server, request: &Request) -> Response {
    match server.other[&request.line].as_array() {
        Some(reply) => Response::new(
            serde_json::from_value(reply[0].clone()).unwrap(),
            reply[1].clone(),
        ),
        None => server.respond(request),
    }
}

async fn created() -> Bench {
    let mut bench = bench(&sized(), (7, ""), overridable).await;
    bench.converges(&config()).await;
    bench
}

async fn refresh_error(bench: &mut Bench) -> String {
    let before = bench.core.state(WIDGET).unwrap().json();
    let error = bench.core.refresh(WIDGET).await.unwrap_err().to_string();
    assert_eq!(bench.core.state(WIDGET).unwrap().json(), before);
    error
}

#[tokio::test]
async fn a_read_without_values_is_no_object() {
    let mut bench = created().await;
    for body in [
        json!({}),
        json!({"other": 1}),
        json!({"id": "", "name": null}),
    ] {
        bench.api.state().other = json!({"GET /widgets/1": [200, body]});
        assert_has(
            &refresh_error(&mut bench).await,
            "none of the object's values",
        );
    }
}

#[tokio::test]
async fn an_object_stays_if_its_list_is_denied() {
    let mut bench = created().await;
    for status in [401, 403] {
        let missing = json!([404, {"message": "not found"}]);
        bench.api.state().other = json!({"GET /widgets/1": missing, "DELETE /widgets/1": missing, "GET /widgets": [status, {}]});
        assert_has(&refresh_error(&mut bench).await, "a client without access");
        assert_has(
            &bench.destroy().await.unwrap_err(),
            "a client without access",
        );
    }
}

#[tokio::test]
async fn an_object_stays_if_the_credentials_are_no_longer_set() {
    let mut bench = bench(&sized(), (7, ""), overridable).await;
    let with_token = json!({"endpoint": bench.api.url, "token": "first-secret"});
    bench.core.configure(with_token.clone()).await.unwrap();
    bench.converges(&config()).await;
    bench.api.state().widget = Json::Null;
    bench
        .core
        .configure(json!({"endpoint": bench.api.url}))
        .await
        .unwrap();
    assert_has(
        &refresh_error(&mut bench).await,
        "has no credentials, and had some before",
    );
    bench.core.configure(with_token).await.unwrap();
    bench.core.refresh(WIDGET).await.unwrap();
    assert!(bench.core.state(WIDGET).is_none());
}

#[tokio::test]
async fn a_mapping_can_require_credentials() {
    let provider = declare(
        Path::new(""),
        &sized(),
        "provider: {require_credentials: true}",
    );
    let endpoint = "http://127.0.0.1:24000";
    for (block, is_valid) in [
        (json!({"endpoint": endpoint}), false),
        (json!({"endpoint": endpoint, "token": ""}), false),
        (
            json!({"endpoint": endpoint, "headers": {"X-Team": "a"}}),
            false,
        ),
        (
            json!({"endpoint": endpoint, "headers": {"X-Api-Key": "first-secret"}}),
            true,
        ),
        (json!({"endpoint": endpoint, "token": "first-secret"}), true),
    ] {
        let mut core = Core::direct(tfsdk::serve::service(RestProvider::new(provider)))
            .await
            .unwrap();
        match core.configure(block.clone()).await {
            Ok(_) => assert!(is_valid, "{block}"),
            Err(failure) => {
                assert!(!is_valid, "{failure}");
                assert_has(
                    &failure.to_string(),
                    "requires credentials, and none are configured",
                );
            }
        }
    }
}

#[tokio::test]
async fn a_create_that_returns_a_listed_or_older_object_saves_nothing() {
    let object = json!({"id": "7", "name": "a", "size": "s"});
    let mut old = object.clone();
    old["created_at"] = json!("2020-03-04T10:11:12Z");
    for (listed, returned, error) in [
        (json!([object]), &object, "list had before"),
        (json!([]), &old, "older than the request"),
    ] {
        let mut bench = bench(&sized(), (7, ""), overridable).await;
        bench.api.state().other =
            json!({"GET /widgets": [200, listed], "POST /widgets": [201, returned]});
        assert_has(&bench.apply(&config()).await.unwrap_err(), error);
        assert!(bench.core.state(WIDGET).is_none());
    }
}

#[tokio::test]
async fn another_value_does_not_keep_a_new_object_out_of_the_state() {
    let respond = |server: &mut Server, request: &Request| {
        let mut response = server.respond(request);
        if response.body.get("size").is_some() {
            response.body["size"] = json!("other");
        }
        response
    };
    let mut bench = bench(&sized(), (7, ""), respond).await;
    assert_has(&bench.apply(&config()).await.unwrap_err(), "size");
    assert_eq!(bench.core.state(WIDGET).unwrap().json()["id"], "1");
}

#[tokio::test]
async fn the_list_before_a_create_takes_one_request_and_may_fail() {
    for list in [
        Response::new(403, json!({})),
        Response::new(200, json!([{"id": "9", "name": "b"}]))
            .header("link", "</widgets?page=2>; rel=\"next\""),
    ] {
        let respond = move |server: &mut Server, request: &Request| match (
            request.method(),
            request.path(),
        ) {
            ("GET", "/widgets") => list.clone(),
            _ => server.respond(request),
        };
        let mut bench = bench(&sized(), (7, ""), respond).await;
        bench.converges(&config()).await;
        assert_eq!(bench.api.lines()[..2], ["GET /widgets", "POST /widgets"]);
    }
}

//! A write is repeated while the API does not see an object that this run has just created.

use super::api::{api, document};
use serde_json::json;

/// Whether a write with `peer` succeeds, which the server refuses once.
async fn succeeds(peer: &str, (status, message): (u16, &'static str), is_update: bool) -> bool {
    let document = document(
        "put",
        json!({"peers": {"type": "array", "items": {"type": "string"}}}),
    );
    let mut api = api(&document, "", move |store, line, body| {
        store.count += usize::from(body["peers"].is_array());
        match body["peers"].is_array() && store.count == 1 {
            true => (status, json!({"message": message})),
            false => store.respond(line, body),
        }
    })
    .await;
    api.core
        .apply("acme_widget.peer", json!({"name": "first"}))
        .await
        .unwrap();
    if is_update {
        api.apply(&json!({"name": "a"})).await;
    }
    api.try_apply(&json!({"name": "a", "peers": [peer]}))
        .await
        .is_ok()
}

#[tokio::test]
async fn only_a_missing_new_object_is_waited_for() {
    let results = tokio::join!(
        succeeds("w1", (400, "widget w1 does not exist"), false),
        succeeds("w1", (404, ""), false),
        succeeds("first", (422, "PeerNotFound"), true),
        succeeds("w1", (400, "unknown peer w1"), false),
        succeeds("w9", (400, "widget w9 does not exist"), false),
        succeeds("w1", (400, "the name is invalid"), false),
    );
    assert_eq!(results, (true, true, true, true, false, false));
}

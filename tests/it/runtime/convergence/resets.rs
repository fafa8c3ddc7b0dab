//! `on_destroy: reset` from a state that is stale, as under `-refresh=false` or in a saved plan.

use super::WIDGET;
use super::api::{Response, Store, api, document};
use serde_json::{Value as Json, json};

const MAPPING: &str = "resources: {widget: {on_destroy: {reset: {open: false}}}}";

/// Once `count` is set, someone changes the widget right after the next read.
fn changed_after_read(store: &mut Store, line: &str, body: &Json) -> Response {
    let response = store.respond(line, body);
    if std::mem::take(&mut store.count) > 0 {
        store.respond(
            "PATCH /widgets/w1",
            &json!({"name": "theirs", "open": true}),
        );
    }
    response
}

#[tokio::test]
async fn a_reset_follows_the_object_and_not_the_state() {
    for update in ["patch", "put"] {
        let document = document(update, json!({"open": {"type": "boolean"}}));
        let mut api = api(&document, MAPPING, changed_after_read).await;
        api.converges(&json!({"name": "a", "open": false})).await;
        api.store().count = 1;
        api.core.destroy(WIDGET).await.unwrap();
        let expected = json!({"id": "w1", "name": "theirs", "open": false});
        assert_eq!(api.first(), expected, "{update}");
    }
}

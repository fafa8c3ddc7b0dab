//! Conflicts with the writes of related objects.

use super::api::{Response, Store, api, document};
use super::{WIDGET, attach};
use serde_json::{Value as Json, json};

const WAIT: &str = "resources: {widget: {wait: {field: phase, done: [ready], every: 1s}}}";

/// Refuses a create until the previous widget is ready, which it is at its second read. `taken` is always refused.
fn one_at_a_time(store: &mut Store, line: &str, body: &Json) -> Response {
    if line == "POST /widgets" && (store.count > 0 || body["name"] == "taken") {
        return (409, json!({"message": "conflict"}));
    }
    if line == "GET /widgets" {
        return store.respond(line, body);
    }
    store.count = match line {
        "POST /widgets" => 2,
        _ => store.count.saturating_sub(1),
    };
    let (status, mut widget) = store.respond(line, body);
    widget["phase"] = json!(if store.count > 0 { "busy" } else { "ready" });
    (status, widget)
}

#[tokio::test]
async fn a_conflict_is_retried_when_the_siblings_have_finished_and_a_lasting_one_fails() {
    let document = document(
        "put",
        json!({"phase": {"type": "string", "readOnly": true}}),
    );
    let mut api = api(&document, WAIT, one_at_a_time).await;
    let url = api.server.url.clone();
    let create = async |name: &str| {
        let mut core = attach(&document, WAIT, &url).await;
        core.apply(WIDGET, json!({"name": name}))
            .await
            .map(drop)
            .map_err(|why| why.to_string())
    };
    let (a, b, c, taken) = tokio::join!(create("a"), create("b"), create("c"), create("taken"));
    assert_eq!([a, b, c], [Ok(()), Ok(()), Ok(())]);
    let taken = taken.unwrap_err();
    assert!(
        taken.contains("import it") && !taken.contains("lock"),
        "{taken}"
    );
    assert_eq!(api.ids().len(), 3);

    api.lines();
    api.try_apply(&json!({"name": "taken"})).await.unwrap_err();
    assert_eq!(
        api.lines(),
        ["GET /widgets", "POST /widgets"],
        "a conflict without a sibling was retried"
    );
}

//! Objects whose key is not in a path that a read verifies.

use super::WIDGET;
use super::api::{Store, api, content, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};

const ALARM: &str = "acme_alarm.a";

/// The document says that the create returns the alarm, and nothing reads that.
fn alarms() -> Json {
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    let properties = json!({"id": {"type": "string", "readOnly": true}, "phone": text()});
    let alarm =
        content(&json!({"type": "object", "required": ["phone"], "properties": properties}));
    let mut document = document("", json!({}));
    document["paths"]["/widgets/{widget_id}/alarms"] = json!({
        "parameters": [parameter("widget_id")],
        "post": {"summary": "Create an alarm", "requestBody": alarm, "responses": {"200": alarm}},
    });
    document["paths"]["/widgets/{widget_id}/alarms/{alarm_id}"] = json!({
        "parameters": [parameter("widget_id"), parameter("alarm_id")],
        "delete": {"responses": {"204": {"description": ""}}},
    });
    document
}

const MAPPING: &str = "resources: {alarm: '/widgets/{widget_id}/alarms'}";

#[tokio::test]
async fn a_create_that_returns_the_parent_fails() {
    let parent = |_: &mut Store, _: &str, _: &Json| (200, json!({"id": "w1", "name": "north"}));
    let mut api = api(&alarms(), MAPPING, parent).await;
    let config = json!({"widget_id": "w1", "phone": "112"});
    let error = api.core.apply(ALARM, config).await.unwrap_err().to_string();
    assert!(error.contains("Terraform does not manage it"), "{error}");
    assert!(api.core.state(ALARM).is_none());
}

/// An earlier release has stored such a state for a create that returned the parent.
#[tokio::test]
async fn a_missing_object_with_the_id_of_its_parent_stays_in_the_state() {
    for (id, is_gone) in [("w1", false), ("a1", true)] {
        let respond = move |_: &mut Store, line: &str, _: &Json| {
            if line.starts_with("POST") {
                return (200, json!({"id": id, "phone": "112"}));
            }
            (404, json!({"message": "no such alarm"}))
        };
        let mut api = api(&alarms(), MAPPING, respond).await;
        let config = json!({"widget_id": "w1", "phone": "112"});
        api.core.apply(ALARM, config).await.unwrap();
        let destroyed = api.core.destroy(ALARM).await;
        assert_eq!(destroyed.is_ok(), is_gone, "{destroyed:?}");
        assert_eq!(api.core.state(ALARM).is_none(), is_gone);
    }
}

/// Widgets at verbs, with their id in the query.
fn keyed_by_query() -> (Json, String) {
    let mut document = document(
        "post",
        json!({"mode": {"type": "string", "writeOnly": true}}),
    );
    let paths = document["paths"].take();
    let id = json!([{"name": "id", "in": "query", "schema": text()}]);
    let item = |method: &str, operation: &str| json!({"parameters": id, method: paths["/widgets/{id}"][operation]});
    document["paths"] = json!({
        "/CreateWidget": {"post": paths["/widgets"]["post"]},
        "/GetWidget": item("get", "get"),
        "/UpdateWidget": item("post", "post"),
        "/DeleteWidget": item("post", "delete"),
    });
    let widget = json!({
        "create": "POST /CreateWidget",
        "read": "GET /GetWidget",
        "update": "POST /UpdateWidget",
        "delete": "POST /DeleteWidget",
        "parameters": ["id"],
        "import": "{id}",
        "attributes": {"id": {"computed": true}},
    });
    (
        document,
        json!({"resources": {"widget": widget}}).to_string(),
    )
}

#[tokio::test]
async fn an_object_with_its_id_in_the_query_is_no_singleton() {
    let (document, mapping) = keyed_by_query();
    // The delete is refused by a 404, as for a missing permission.
    let respond = |store: &mut Store, line: &str, body: &Json| match line.split('?').next() {
        _ if line.contains("terraform-probe") => (404, json!({"message": "no such widget"})),
        Some("POST /CreateWidget") => store.respond("POST /widgets", body),
        Some("GET /GetWidget") => store.respond("GET /widgets/w1", body),
        Some("POST /UpdateWidget") => store.respond("PUT /widgets/w1", body),
        _ => (404, json!({"message": "no such widget"})),
    };
    let mut api = api(&document, &mapping, respond).await;
    api.apply(&json!({"name": "a"})).await;
    assert_eq!(api.lines(), ["POST /CreateWidget"]);
    api.converges(&json!({"name": "b"})).await;
    let error = api.core.destroy(WIDGET).await.unwrap_err().to_string();
    assert!(error.contains("can still be read"), "{error}");
}

#[tokio::test]
async fn a_create_without_the_id_for_the_query_fails() {
    let (document, mapping) = keyed_by_query();
    let without_id = |_: &mut Store, _: &str, _: &Json| (200, json!({"name": "a"}));
    let mut api = api(&document, &mapping, without_id).await;
    api.fails(&json!({"name": "a"})).await;
    assert!(api.core.state(WIDGET).is_none());
}

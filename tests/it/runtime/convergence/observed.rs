//! Mapping keys that state what a live test has observed and no document says.

use super::WIDGET;
use super::api::{Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn mapping(attribute: &str) -> String {
    format!("resources: {{widget: {{at: /widgets, attributes: {{{attribute}}}}}}}")
}

/// Chooses a zone for a widget that has none.
fn choosing(store: &mut Store, line: &str, body: &Json) -> (u16, Json) {
    store.editing(line, body, |widget| {
        if widget["zone"].is_null() {
            widget["zone"] = json!("chosen");
        }
    })
}

#[tokio::test]
async fn with_clear_reset_the_server_chooses_again() {
    let documented = json!({"type": "string", "default": "documented"});
    for (update, zone) in [("put", text()), ("patch", text()), ("put", documented)] {
        let document = document(update, json!({"zone": zone}));
        let mut api = api(&document, &mapping("zone: {clear: reset}"), choosing).await;
        for (config, stored) in [
            (json!({"name": "a"}), "chosen"),
            (json!({"name": "a", "zone": "south"}), "south"),
            (json!({"name": "a"}), "chosen"),
            (json!({"name": "b"}), "chosen"),
        ] {
            api.converges(&config).await;
            let state = api.core.state(WIDGET).unwrap().get("/zone");
            assert_eq!(
                [&api.first()["zone"], &state],
                [stored; 2],
                "{update} {config}"
            );
        }
    }
}

/// Returns `admin` as `rights.is_admin`.
fn moving(store: &mut Store, line: &str, body: &Json) -> (u16, Json) {
    let (status, mut widget) = store.respond(line, body);
    if let Some(flag) = widget.as_object_mut().and_then(|all| all.remove("admin")) {
        widget["rights"] = json!({"is_admin": flag});
    }
    (status, widget)
}

#[tokio::test]
async fn with_read_always_from_may_name_an_undocumented_property() {
    let document = document("patch", json!({"admin": {"type": "boolean"}}));
    let mapping = mapping("admin: {from: rights.is_admin, read: always}");
    let mut api = api(&document, &mapping, moving).await;
    let config = json!({"name": "a", "admin": true});
    api.converges(&config).await;
    assert_eq!(api.first(), json!({"id": "w1", "name": "a", "admin": true}));
    api.set("admin", json!(false));
    assert_eq!(api.plan(&config).await.action, Action::Update);
    api.converges(&config).await;
    assert_eq!(api.first()["admin"], true);
    api.import("w1").await;
    api.plan(&config).await.expect_empty();
}

//! Imported objects, of which the provider has not seen what the server fills in.

use super::WIDGET;
use super::mismatches::{text, widget};
use serde_json::json;
use tfsdk_testing::Action;

#[tokio::test]
async fn an_import_turns_off_no_flag_that_is_often_on() {
    let flag = json!({"type": "boolean"});
    let properties = json!({"active": flag, "has_wiki": flag, "admin": flag, "visibility": text()});
    let mut w = widget("patch", properties, "", |_| {}).await;
    *w.on_server() = json!({"id": "1", "active": true, "has_wiki": false, "visibility": "public"});
    w.core.import(WIDGET, "1").await.unwrap();
    assert_eq!(w.next(&json!({})).await, Action::NoOp);
    for flag in ["admin", "has_wiki"] {
        w.on_server()[flag] = json!(true);
        assert_eq!(w.next(&json!({})).await, Action::Update, "{flag}");
        w.converges(json!({})).await;
        assert_eq!(w.last_write(), json!({flag: false}));
    }
}

#[tokio::test]
async fn an_imported_key_that_cannot_be_removed_is_reported_once() {
    let labels = json!({"labels": {"type": "object", "additionalProperties": text()}});
    let mut w = widget("put", labels, "", |one| {
        one["labels"] = json!({"system": "yes"})
    })
    .await;
    w.on_server()["labels"] = json!({"system": "yes"});
    w.core.import(WIDGET, "1").await.unwrap();
    assert!(w.apply(&json!({})).await.contains("before the import"));
    assert_eq!(w.next(&json!({})).await, Action::NoOp);
}

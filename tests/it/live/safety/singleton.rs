//! A singleton gets back all that it returned, also what the document lacks.

use crate::live::shop::Shop;
use serde_json::{Value as Json, json};

fn settings() -> Json {
    json!({"title": "Theirs", "require_mfa": true, "plan": "gold"})
}

/// A `PUT` replaces the settings, rejects `plan`, and stores only the properties `writable`.
fn replacing(writable: &'static [&str]) -> Shop {
    let mut initial = Some(settings());
    Shop::start(move |call| {
        let stored = call.objects.get_mut("/settings").expect("never deleted");
        *stored = initial.take().unwrap_or_else(|| stored.clone());
        if call.method == "PUT" && call.body.get("plan").is_some() {
            return (422, json!({"message": "plan is read-only"}));
        }
        if call.method == "PUT" {
            *stored = json!({"title": "", "require_mfa": false, "plan": "gold"});
            for name in writable.iter().filter(|name| !call.body[**name].is_null()) {
                stored[*name] = call.body[*name].clone();
            }
        }
        (200, stored.clone())
    })
}

#[test]
fn a_value_that_the_document_lacks_is_restored() {
    let shop = replacing(&["title", "require_mfa"]);
    assert_eq!(shop.project.json("settings", 0)["leftovers"], json!([]));
    assert_eq!(shop.objects()["/settings"], settings());
}

#[test]
fn a_value_that_cannot_be_restored_is_named_and_fails_the_run() {
    let shop = replacing(&["title"]);
    let report = shop.project.json("settings", 1);
    let reason = report["leftovers"][0]["reason"].to_string();
    assert!(reason.contains("`require_mfa` was true"), "{report}");
    assert_eq!(shop.objects()["/settings"]["title"], "Theirs");
}

#[test]
fn a_first_write_that_may_erase_a_secret_is_not_sent() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Settings"]["properties"]["password"] =
            json!({"type": "string", "writeOnly": true});
    });
    let report = shop.project.json("settings", 1).to_string();
    assert!(
        report.contains("it may erase a secret: `password`"),
        "{report}"
    );
}

//! A value that has made one object undeletable is not sent to another.

use super::shop_of;
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Latch {
    /// The object refuses all further writes.
    Freezes,
    /// The value can be taken back, but not its effect.
    Lasts,
    /// No response shows the value.
    Hidden,
    /// Only a create takes the value.
    OnCreate,
}

fn check(latch: Latch, schema: &Json, value: Json) {
    let properties = json!({"name": {"type": "string"}, "grade": schema});
    let mut latched = Vec::new();
    let shop = shop_of(&properties, &["name"], move |call| {
        let is_latched = latched.iter().any(|path| path == call.path);
        if is_latched
            && (call.method == "DELETE" || call.method == "PATCH" && latch == Latch::Freezes)
        {
            return (400, json!({"message": "invalid request"}));
        }
        let is_ignored = latch == Latch::OnCreate && call.method == "PATCH";
        let latches = call.body["grade"] == value && !is_ignored;
        if let Some(body) = call
            .body
            .as_object_mut()
            .filter(|_| is_ignored || latch == Latch::Hidden)
        {
            body.remove("grade");
        }
        let (status, object) = call.usual();
        if latches {
            latched.push(match call.method {
                "POST" => format!("{}/{}", call.path, object["id"]),
                _ => call.path.to_owned(),
            });
        }
        (status, object)
    });
    let report = shop.project.json("shelf van --fix", 1);
    assert_eq!(shop.objects().len(), 4, "{latch:?}: {report}");
    for resource in ["shop_shelf", "shop_van"].map(|name| &report["resources"][name]) {
        let reason = resource["unverified"]["grade"].to_string();
        assert!(
            reason.contains("could not be deleted"),
            "{latch:?}: {report}"
        );
        assert_eq!(resource["steps"]["update"], "passed", "{latch:?}: {report}");
    }
}

#[test]
fn a_flag_is_not_repeated() {
    for latch in [Latch::Freezes, Latch::Hidden, Latch::OnCreate] {
        check(latch, &json!({"type": "boolean"}), true.into());
    }
}

#[test]
fn an_enum_value_is_not_repeated_although_it_was_taken_back() {
    let schema = json!({"type": "string", "enum": ["final", "draft"]});
    check(Latch::Lasts, &schema, "final".into());
}

#[test]
fn a_protection_is_turned_off_although_another_value_cannot_go_back() {
    let properties = json!({
        "name": {"type": "string"},
        "size": {"type": "integer", "default": 10},
        "protected": {"type": "boolean", "default": false},
    });
    let shop = shop_of(&properties, &["name"], |call| {
        let stored = call.objects.get(call.path).cloned().unwrap_or_default();
        if call.method == "DELETE" && stored["protected"] == true {
            return (409, json!({"message": "it is protected"}));
        }
        if call.method == "POST" && call.body["size"].is_null() {
            call.body["size"] = 10.into();
        }
        let size = call
            .body
            .get("size")
            .map(|size| size.as_u64().unwrap_or(10));
        if call.method == "PATCH" && size.is_some() && size < stored["size"].as_u64() {
            return (422, json!({"message": "size can only grow"}));
        }
        call.usual()
    });
    let rules = "rules: [{match: 'van:protected', values: [true, false]}, {match: 'van:size', values: [20, 30]}]";
    let report = shop.project.overridden("van", rules, 1);
    assert_eq!(report["leftovers"], json!([]), "{report}");
    let checks = &report["resources"]["shop_van"]["arguments"]["protected"];
    assert_eq!(
        [&checks["create"], &checks["remove"]],
        ["proven"; 2],
        "{report}"
    );
    shop.assert_untouched();
}

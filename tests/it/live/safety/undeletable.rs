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

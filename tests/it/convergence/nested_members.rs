//! Members of nested objects that no read returns, or that allow only one value.

use super::api::{Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// A schema, and the value that has one `object` of it.
fn shapes(object: &Json) -> [(Json, fn(Json) -> Json); 3] {
    [
        (object.clone(), |one| one),
        (json!({"type": "array", "items": object}), |one| json!([one])),
        (json!({"type": "object", "additionalProperties": object}), |one| json!({"a": one})),
    ]
}

fn object(name: &str, schema: Json) -> Json {
    json!({"type": "object", "required": ["kind", name], "properties": {"kind": {"type": "string"}, name: schema}})
}

#[tokio::test]
async fn an_import_needs_no_unread_member_until_a_write_would_erase_it() {
    for (schema, around) in shapes(&object("portions", json!({"type": "integer", "writeOnly": true}))) {
        for update in ["put", "patch"] {
            let mut api = api(&document(update, json!({"feeder": schema})), "version: 7", Store::respond).await;
            let (unread, whole) = (around(json!({"kind": "syrup"})), around(json!({"kind": "syrup", "portions": 2})));
            let config = |name: &str, feeder: &Json| json!({"name": name, "feeder": feeder});
            let error = api.refused_plan(&config("a", &unread)).await;
            assert!(error.contains("`feeder.portions` is required"), "{error}");

            api.store().respond("POST /widgets", &config("a", &unread));
            api.import("w1").await;
            assert_eq!(api.plan(&config("a", &unread)).await.action, Action::NoOp);
            if update == "put" {
                let error = api.refused_plan(&config("b", &unread)).await;
                assert!(error.contains("feeder.portions"), "{error}");
            } else {
                api.converges(&config("b", &unread)).await;
            }

            api.apply(&config("c", &whole)).await;
            assert_eq!(api.first()["feeder"], whole);
            let error = api.refused_plan(&config("c", &unread)).await;
            assert!(error.contains("feeder.portions"), "{error}");
        }
    }
}

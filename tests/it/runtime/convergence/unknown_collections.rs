//! A collection that is unknown in the plan, and has a member whose change replaces the object.

use super::api::{Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, unknown};

fn with_disks(collection: &str) -> Json {
    let disk = json!({"type": "object", "properties": {"kind": {"type": "string"}}});
    let disks = match collection {
        "map" => json!({"type": "object", "additionalProperties": disk}),
        _ => json!({"type": "array", "items": disk, "uniqueItems": collection == "set"}),
    };
    document("put", json!({"disks": disks}))
}

#[tokio::test]
async fn it_is_planned_as_a_replacement_because_an_update_cannot_become_one() {
    for (collection, disks) in [
        ("list", json!([{"kind": "slow"}])),
        ("list", Json::Null),
        ("set", json!([{"kind": "slow"}])),
        ("map", json!({"root": {"kind": "slow"}})),
    ] {
        for (mapping, action) in [
            (
                "resources: {widget: {attributes: {disks.kind: {replace: true}}}}",
                Action::Replace,
            ),
            ("", Action::Update),
        ] {
            let mut api = api(&with_disks(collection), mapping, Store::respond).await;
            api.converges(&json!({"name": "a", "disks": disks})).await;
            let plan = api.plan(&json!({"name": "a", "disks": unknown()})).await;
            assert_eq!(plan.action, action, "{collection} {disks}");
        }
    }
}

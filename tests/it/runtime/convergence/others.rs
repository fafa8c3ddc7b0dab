//! An update keeps what someone else has changed between its plan and its apply.

use super::api::{Api, Store, api, document};
use super::mismatches::text;
use super::writes::{as_merge_patch, mapping};
use serde_json::{Value as Json, json};

/// Applies `config`, after someone has set `name` to `value` since the plan. Returns the write requests.
async fn apply_late(api: &mut Api, config: Json, name: &str, value: Json) -> Vec<String> {
    let plan = api.plan(&config).await;
    api.set(name, value);
    api.lines();
    api.core.apply_plan(&plan, config).await.unwrap();
    api.server.take_writes()
}

#[tokio::test]
async fn a_partial_update_is_not_followed_by_a_repair() {
    let plain = document("patch", json!({"replicas": {"type": "integer"}}));
    for document in [as_merge_patch(plain.clone()), plain] {
        let mut api = api(&document, "", Store::respond).await;
        api.converges(&json!({"name": "a", "replicas": 2})).await;
        let config = json!({"name": "b", "replicas": 2});
        let writes = apply_late(&mut api, config, "replicas", json!(9)).await;
        assert_eq!(writes.len(), 1, "{writes:?}");
        assert_eq!(api.first()["replicas"], 9);
    }
}

#[tokio::test]
async fn a_full_update_keeps_an_unconfigured_value() {
    let document = document("put", json!({"replicas": {"type": "integer"}}));
    let mut api = api(&document, "", Store::respond).await;
    api.converges(&json!({"name": "a"})).await;
    api.set("replicas", json!(2));
    apply_late(&mut api, json!({"name": "b"}), "replicas", json!(9)).await;
    assert_eq!(api.first(), json!({"id": "w1", "name": "b", "replicas": 9}));
}

#[tokio::test]
async fn a_write_only_value_stays_with_its_element_among_those_of_others() {
    let account = json!({"type": "object", "required": ["name"], "properties": {"name": text(), "pin": text()}});
    let document = document(
        "put",
        json!({"accounts": {"type": "array", "items": account}}),
    );
    let mapping =
        mapping("{attributes: {accounts: {own: listed}, accounts.pin: {write_only: true}}}");
    let mut api = api(&document, &mapping, Store::respond).await;
    let [ann, bob] = ["ann", "bob"].map(|name| json!({"name": name, "pin": format!("of {name}")}));
    api.converges(&json!({"name": "a", "accounts": [ann, bob]}))
        .await;
    let all = json!([{"name": "root"}, ann, {"name": "guest"}, bob]);
    let config = json!({"name": "b", "accounts": [ann, bob]});
    apply_late(&mut api, config, "accounts", all.clone()).await;
    assert_eq!(api.first()["accounts"], all);
}

#[tokio::test]
async fn a_shared_set_keeps_the_order_of_the_server() {
    let tags = json!({"type": "array", "items": text(), "uniqueItems": true});
    let mapping = mapping("{attributes: {tags: {own: listed}}}");
    let mut api = api(
        &document("put", json!({"tags": tags})),
        &mapping,
        Store::respond,
    )
    .await;
    api.converges(&json!({"name": "a", "tags": ["a", "b"]}))
        .await;
    let config = json!({"name": "a", "tags": ["a", "c"]});
    apply_late(&mut api, config, "tags", json!(["z", "a", "y", "b"])).await;
    assert_eq!(api.first()["tags"], json!(["z", "a", "y", "c"]));
}

#[tokio::test]
async fn a_merge_patch_of_one_key_does_not_restore_another() {
    let labels = json!({"type": "object", "additionalProperties": text()});
    let document = as_merge_patch(document("patch", json!({"labels": labels})));
    let mut api = api(&document, "", |store, line, body| {
        let mut body = body.clone();
        if line.starts_with("PATCH") && body["labels"]["bot"].is_null() {
            body["labels"]["bot"] = store.widgets["w1"]["labels"]["bot"].clone();
        }
        store.respond(line, &body)
    })
    .await;
    let config = |tier| json!({"name": "a", "labels": {"tier": tier, "bot": "idle"}});
    api.converges(&config("gold")).await;
    apply_late(
        &mut api,
        config("tin"),
        "labels",
        json!({"tier": "gold", "bot": "busy"}),
    )
    .await;
    assert_eq!(api.first()["labels"], json!({"tier": "tin", "bot": "busy"}));
}

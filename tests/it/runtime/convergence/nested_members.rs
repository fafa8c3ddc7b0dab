//! Members of nested objects that no read returns, that allow only one value, or that the server sorts.

use super::api::{Store, api, document};
use crate::language::regenerated;
use generator::model::{PlanRule, Presence};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// A schema, and the function that gives its value with one object.
type Shape = (Json, fn(Json) -> Json);

fn shapes(object: &Json) -> [Shape; 3] {
    [
        (object.clone(), |one| one),
        (json!({"type": "array", "items": object}), |one| {
            json!([one])
        }),
        (
            json!({"type": "object", "additionalProperties": object}),
            |one| json!({"a": one}),
        ),
    ]
}

fn object(name: &str, schema: Json) -> Json {
    json!({"type": "object", "required": ["kind", name], "properties": {"kind": {"type": "string"}, name: schema}})
}

#[tokio::test]
async fn an_import_needs_no_unread_member_until_a_write_would_erase_it() {
    for (schema, around) in shapes(&object(
        "portions",
        json!({"type": "integer", "writeOnly": true}),
    )) {
        for update in ["put", "patch"] {
            let mut api = api(
                &document(update, json!({"feeder": schema})),
                "version: 7",
                Store::respond,
            )
            .await;
            let (unread, whole) = (
                around(json!({"kind": "syrup"})),
                around(json!({"kind": "syrup", "portions": 2})),
            );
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

fn one_action() -> Json {
    object("action", json!({"type": "string", "enum": ["discard"]}))
}

#[tokio::test]
async fn the_only_allowed_value_is_planned_and_replaces_no_other() {
    for (schema, around) in shapes(&one_action()) {
        let mut api = api(
            &document("put", json!({"when_full": schema})),
            "version: 7",
            Store::respond,
        )
        .await;
        let config = |rule: Json| json!({"name": "a", "when_full": around(rule)});
        let error = api
            .refused_plan(&config(json!({"kind": "k", "action": "keep"})))
            .await;
        assert!(error.contains("discard"), "{error}");
        let (omitted, stated) = (
            config(json!({"kind": "k"})),
            config(json!({"kind": "k", "action": "discard"})),
        );
        assert!(
            api.plan(&omitted)
                .await
                .planned
                .to_string()
                .contains("discard")
        );
        api.converges(&omitted).await;
        assert_eq!(api.first()["when_full"], stated["when_full"]);
        assert_eq!(api.plan(&stated).await.action, Action::NoOp);
    }
}

/// The variants `ring` and `queue`. Both have an `action`, and only the queue has a `depth`.
fn tagged_variants() -> Json {
    let only = |value: &str| json!({"type": "string", "enum": [value]});
    let ring = json!({"type": "object", "required": ["type", "action"], "properties": {"type": only("ring"), "action": only("discard")}});
    let queue = json!({"type": "object", "required": ["type", "action", "depth"],
        "properties": {"type": only("queue"), "action": only("discard"), "depth": {"type": "integer", "enum": [2]}}});
    json!({"oneOf": [ring, queue]})
}

#[tokio::test]
async fn the_only_allowed_value_in_a_variant_replaces_no_other() {
    for (schema, around) in shapes(&tagged_variants()) {
        for update in ["put", "patch"] {
            let document = document(update, json!({"buffer": schema}));
            let mut api = api(&document, "version: 7", Store::respond).await;
            let config = |buffer: Json| json!({"name": "a", "buffer": around(buffer)});
            let error = api
                .refused_plan(&config(json!({"ring": {"action": "keep"}})))
                .await;
            assert!(error.contains("discard"), "{error}");
            api.refused_plan(&config(json!({"queue": {"depth": 3}})))
                .await;
            for (buffer, stored) in [
                (
                    json!({"ring": {}}),
                    json!({"type": "ring", "action": "discard"}),
                ),
                (
                    json!({"queue": {"action": "discard"}}),
                    json!({"type": "queue", "action": "discard", "depth": 2}),
                ),
            ] {
                let config = config(buffer);
                api.converges(&config).await;
                assert_eq!(api.first()["buffer"], around(stored), "{update}");
                api.import("w1").await;
                assert_eq!(api.plan(&config).await.action, Action::NoOp, "{config}");
            }
        }
    }
}

#[test]
fn a_lock_keeps_the_constant_of_a_variant() {
    let document = document("put", json!({"buffer": tagged_variants()}));
    let mut lock = regenerated(None, &document, "version: 7");
    let resource = lock.resources.values_mut().next().unwrap();
    let action = resource.attributes.find_mut("buffer.ring.action").unwrap();
    (action.presence, action.plan) = (Presence::Constant, PlanRule::AsConfigured);
    (action.validators, action.reasons) = Default::default();
    let model = regenerated(Some(&lock), &document, "version: 7");
    let attributes = &model.resources.values().next().unwrap().attributes;
    let presence = |address| attributes.find(address).unwrap().presence;
    assert_eq!(presence("buffer.ring.action"), Presence::Constant);
    assert_eq!(presence("buffer.queue.action"), Presence::OptionalComputed);
}

#[test]
fn a_lock_keeps_its_constant() {
    let document = document("put", json!({"when_full": one_action()}));
    let mut lock = regenerated(None, &document, "version: 7");
    let resource = lock.resources.values_mut().next().unwrap();
    let action = resource.attributes.find_mut("when_full.action").unwrap();
    (action.presence, action.plan) = (Presence::Constant, PlanRule::AsConfigured);
    (action.validators, action.reasons) = Default::default();
    let model = regenerated(Some(&lock), &document, "version: 7");
    let action = model
        .resources
        .values()
        .next()
        .unwrap()
        .attributes
        .find("when_full.action");
    assert_eq!(action.unwrap().presence, Presence::Constant);
}

#[tokio::test]
async fn an_inner_list_that_the_server_sorts_gets_no_warning() {
    let text = json!({"type": "string"});
    let bin =
        json!({"type": "object", "required": ["name"], "properties": {"name": text, "note": text}});
    let row = object("bins", json!({"type": "array", "items": bin}));
    let document = document("put", json!({"rows": {"type": "array", "items": row}}));
    let sort = |widget: &mut Json| {
        let bins = widget["rows"][0]["bins"].as_array_mut().unwrap();
        bins.sort_by_key(|one| one["name"].to_string());
    };
    let mut api = api(&document, "version: 7", move |store, line, body| {
        store.editing(line, body, sort)
    })
    .await;
    let bins = json!([{"name": "z", "note": "last"}, {"name": "a"}]);
    api.converges(&json!({"name": "w", "rows": [{"kind": "top", "bins": bins}]}))
        .await;
    assert_eq!(api.first()["rows"][0]["bins"][0]["name"], "a");
}

//! A new element shows what users have configured and what the server chooses, and not its defaults.

use super::WIDGET;
use super::api::{Api, api, document};
use super::mismatches::text;
use super::writes::mapping;
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, changes, unknown};

const UNKNOWN: &str = "(known after apply)";

/// The document has a wrong default for `weight`, and none for `is_active`.
async fn filling_in(update: &str, entry: &str) -> Api {
    let flag = json!({"type": "boolean"});
    let step = json!({"type": "object", "required": ["title"], "properties": {
        "id": {"type": "string", "readOnly": true}, "title": text(), "is_logged": flag, "is_active": flag,
        "retries": {"type": "integer", "default": 3}, "weight": {"type": "integer", "default": 1},
        "rank": {"type": "integer"}}});
    let properties = json!({"steps": {"type": "array", "items": step}, "is_public": flag});
    api(
        &document(update, properties),
        &mapping(entry),
        |store, line, body| {
            let defaults = json!({"is_logged": false, "is_active": true, "retries": 3, "weight": 7, "rank": 9});
            store.editing(line, body, |widget| {
                for step in widget["steps"].as_array_mut().into_iter().flatten() {
                    step["id"] = json!(format!("s-{}", step["title"].as_str().unwrap()));
                    for (name, value) in defaults.as_object().unwrap() {
                        if step[name].is_null() {
                            step[name] = value.clone();
                        }
                    }
                }
            })
        },
    )
    .await
}

fn widget(steps: Json) -> Json {
    json!({"name": "a", "steps": steps})
}

/// The members that the plan prints for the step at `position`.
async fn shown(api: &mut Api, config: &Json, position: usize) -> Json {
    let mut step = changes::json(&api.plan(config).await.planned)["steps"][position].take();
    let members = step.as_object_mut().unwrap();
    members.retain(|_, value| !value.is_null());
    step
}

fn state(api: &Api) -> Json {
    api.core.state(WIDGET).unwrap().json()
}

#[tokio::test]
async fn defaults_are_in_neither_the_plan_nor_the_state() {
    let expected = |title| json!({"title": title, "id": UNKNOWN, "rank": UNKNOWN});
    for (update, entry) in [
        ("patch", "{}"),
        ("put", "{}"),
        ("put", "{attributes: {steps: {order: ignore}}}"),
        ("patch", "{attributes: {steps: {order: {key: title}}}}"),
    ] {
        let mut api = filling_in(update, entry).await;
        let config = widget(json!([{"title": "a"}]));
        assert_eq!(shown(&mut api, &config, 0).await, expected("a"), "{entry}");
        api.converges(&config).await;
        let applied = state(&api);
        api.core.refresh(WIDGET).await.unwrap();
        assert_eq!(state(&api), applied, "{entry}");
        assert_eq!(applied["steps"][0]["retries"], Json::Null, "{entry}");

        let config = widget(json!([{"title": "a"}, {"title": "b"}]));
        assert_eq!(shown(&mut api, &config, 1).await, expected("b"), "{entry}");
        api.converges(&config).await;
        api.stays_settled(&config).await;
        let stored = api.first();
        for step in stored["steps"].as_array().unwrap() {
            assert_eq!(
                [&step["is_active"], &step["weight"]],
                [&json!(true), &json!(7)]
            );
        }
    }
}

#[tokio::test]
async fn drift_and_a_removal_still_restore_the_default() {
    let mut api = filling_in("patch", "{}").await;
    let plain = widget(json!([{"title": "a"}]));
    api.converges(&plain).await;
    let initial = api.first();

    let mut steps = initial["steps"].clone();
    steps[0]["is_logged"] = json!(true);
    steps[0]["is_active"] = json!(false);
    steps[0]["retries"] = json!(8);
    api.set("steps", steps);
    assert_eq!(api.plan(&plain).await.action, Action::Update);
    api.converges(&plain).await;
    assert_eq!(api.first(), initial);

    let set = json!([{"title": "a", "is_logged": true, "is_active": false, "weight": 2}]);
    api.converges(&widget(set)).await;
    api.converges(&plain).await;
    assert_eq!(api.first(), initial);
}

#[tokio::test]
async fn an_import_plans_no_change_with_or_without_the_defaults() {
    let mut api = filling_in("patch", "{}").await;
    let step = json!({"title": "a", "is_active": true, "weight": 1});
    api.converges(&widget(json!([step]))).await;
    let mut with_defaults = step.clone();
    with_defaults["is_logged"] = json!(false);
    with_defaults["retries"] = json!(3);
    for step in [step, with_defaults] {
        api.import("w1").await;
        let plan = api.plan(&widget(json!([step]))).await;
        assert_eq!(plan.action, Action::NoOp);
    }
    api.converges(&widget(json!([{"title": "b"}]))).await;
}

#[tokio::test]
async fn other_unknown_values_stay_unknown() {
    let mut api = filling_in("patch", "{attributes: {steps.weight: {default: server}}}").await;
    let config = widget(json!([{"title": "a", "retries": unknown()}]));
    assert_eq!(
        shown(&mut api, &config, 0).await,
        json!({"title": "a", "id": UNKNOWN, "rank": UNKNOWN, "retries": UNKNOWN, "weight": UNKNOWN})
    );
    let plan = changes::json(&api.plan(&config).await.planned);
    assert_eq!(plan["is_public"], UNKNOWN);
}

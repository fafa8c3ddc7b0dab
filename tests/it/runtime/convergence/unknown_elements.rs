//! Objects, collections and elements that are unknown in the plan, and rules between unknown arguments.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, unknown, unknown_not_null};

/// The schema of `shelves`, and its value for one shelf.
type Shape = (Json, fn(Json) -> Json);

fn shapes() -> [Shape; 4] {
    let text = json!({"type": "string"});
    let properties = json!({"label": text, "material": text});
    let shelf = json!({"type": "object", "required": ["label"], "properties": properties});
    [
        (json!({"type": "array", "items": shelf}), |shelf| {
            json!([shelf])
        }),
        (
            json!({"type": "array", "items": shelf, "uniqueItems": true}),
            |shelf| json!([shelf]),
        ),
        (
            json!({"type": "object", "additionalProperties": shelf}),
            |shelf| json!({"top": shelf}),
        ),
        (shelf, |shelf| shelf),
    ]
}

async fn kiln(schema: &Json, entry: &str) -> Api {
    let document = document("put", json!({"shelves": schema}));
    api(
        &document,
        &format!("resources: {{widget: {entry}}}"),
        Store::respond,
    )
    .await
}

async fn apply_late(api: &mut Api, planned: Json, known: Json) -> Action {
    let plan = api.plan(&planned).await;
    assert!(plan.warnings.is_empty(), "{:?}", plan.warnings);
    let warnings = api.core.apply_plan(&plan, known.clone()).await.unwrap();
    assert!(warnings.is_empty(), "{warnings:?}");
    api.plan(&known).await.expect_empty();
    plan.action
}

#[tokio::test]
async fn an_unknown_element_may_lack_a_member_and_replaces_if_a_member_may() {
    for (schema, holding) in shapes() {
        for (entry, action) in [
            ("{}", Action::Update),
            (
                "{attributes: {shelves.material: {replace: true}}}",
                Action::Replace,
            ),
        ] {
            for late in [unknown(), unknown_not_null()] {
                let mut api = kiln(&schema, entry).await;
                let config = |shelf| json!({"name": "w", "shelves": holding(shelf)});
                api.converges(&config(json!({"label": "a", "material": "clay"})))
                    .await;
                for shelf in [
                    json!({"label": "a", "material": "steel"}),
                    json!({"label": "b"}),
                ] {
                    let done = apply_late(&mut api, config(late.clone()), config(shelf)).await;
                    assert_eq!(done, action, "{schema} {entry}");
                }
            }
        }
    }
}

#[tokio::test]
async fn a_rule_about_null_fails_the_plan_if_an_unknown_value_is_not_null() {
    let text = json!({"type": "string"});
    let document = document("put", json!({"file": text, "url": text}));
    let mapping = "resources: {widget: {relations: [{jq: '.file == null or .url == null', message: not both}]}}";
    let mut api = api(&document, mapping, Store::respond).await;
    let config = |url| json!({"name": "w", "file": "a", "url": url});
    let error = api.refused_plan(&config(unknown_not_null())).await;
    assert!(error.contains("not both"), "{error}");
    api.core.plan(WIDGET, config(unknown())).await.unwrap();
}

//! Attributes that requests have elsewhere than responses do.

use super::{Content, Phase, body};
use crate::declaration::{Attribute, Body, Mask, integer, patch, put, string};
use tfsdk::Value;
use tfsdk::value::json::Json;

static ATTRIBUTES: &[Attribute] = &[
    integer("amount")
        .optional()
        .read_and_sent_at(&["/left", "/stock/n"]),
    string("unit").optional().wire("/stock/unit"),
    string("owner")
        .optional()
        .read_and_sent_at(&["/owner/id", "/owner"]),
];

#[test]
fn every_kind_of_body_has_the_place_of_requests() {
    let object = |amount: i64| {
        Value::object([
            ("amount", amount.into()),
            ("unit", "kg".into()),
            ("owner", "ann".into()),
        ])
    };
    let (prior, plan) = (&object(1), &object(2));
    let content = Content {
        phase: Phase::Update,
        config: plan,
        plan,
        prior,
        unchanged: &[],
    };
    let current = r#"{"left":1,"stock":{"unit":"kg"},"owner":{"id":"ann"},"other":0}"#;
    let current = Json::parse(current).unwrap();
    for (operation, expected) in [
        (put("/"), r#"{"stock":{"n":2,"unit":"kg"},"owner":"ann"}"#),
        (
            patch("/").mask(Mask::Body("mask")),
            r#"{"stock":{"n":2,"unit":"kg"},"mask":"stock.n"}"#,
        ),
        (
            patch("/").media_type("application/merge-patch+json"),
            r#"{"stock":{"n":2}}"#,
        ),
        (
            patch("/").body(Body::JsonPatch),
            r#"[{"op":"add","path":"/stock/n","value":2}]"#,
        ),
        (
            put("/").body(Body::Echo),
            r#"{"stock":{"unit":"kg","n":2},"owner":"ann","other":0}"#,
        ),
    ] {
        let built = body::build(
            &operation,
            super::Source {
                attributes: ATTRIBUTES,
                path_parameters: &[],
                arguments: content.plan,
            },
            Some(&super::Decision::of(ATTRIBUTES, content)),
            super::Others::echoing(&current),
        );
        assert_eq!(built.unwrap().unwrap().0, expected);
    }
}

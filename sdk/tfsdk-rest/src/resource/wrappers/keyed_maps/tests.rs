//! Tests of the conversions between lists and maps.

use super::Maps;
use super::order::Order;
use crate::declaration::{Attribute, integer, list, object_of, string};
use proptest::prelude::*;
use tfsdk::value::Walk;
use tfsdk::{PrivateState, Value};

static SLOT: &[Attribute] = &[integer("code").required(), string("note").optional()];
static SHELF: &[Attribute] = &[
    string("label").required(),
    list("slots", &object_of(SLOT)).optional().map_by("code"),
];
static CRATE: &[Attribute] = &[list("shelves", &object_of(SHELF))
    .optional()
    .map_by("label")];

fn any_crate() -> impl Strategy<Value = Value> {
    let codes = prop::sample::subsequence(vec![-1_i64, 2, 10], 0..=3).prop_shuffle();
    let slot = |code: i64| {
        Value::object([
            ("code", Value::from(code)),
            ("note", Value::string(format!("n{code}"))),
        ])
    };
    let slots = codes.prop_map(move |codes| Value::list(codes.into_iter().map(slot)));
    let labels = prop::sample::subsequence(vec!["", "a", "B", "a\"].b"], 0..=4).prop_shuffle();
    (labels, prop::collection::vec(prop::option::of(slots), 4)).prop_map(|(labels, slots)| {
        let shelves = labels.into_iter().zip(slots).map(|(label, slots)| {
            Value::object([
                ("label", Value::string(label)),
                ("slots", slots.unwrap_or_default()),
            ])
        });
        Value::object([("shelves", Value::list(shelves))])
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(146), ..ProptestConfig::default() })]

    #[test]
    fn lists_come_back_in_their_order_and_paths_lead_to_the_same_values(declared in any_crate()) {
        let maps = Maps::of(CRATE);
        let presented = maps.presented(declared.clone());
        prop_assert!(presented.failures.is_empty());
        let mut private = PrivateState::new();
        presented.order.save(&mut private);
        prop_assert_eq!(&maps.declared(&presented.value, &Order::load(&private)), &declared);
        declared.walk(&mut |path, part| {
            if part.as_str().is_some_and(|text| text.starts_with('n')) {
                let there = maps.presented_path(path, &declared);
                assert_eq!(presented.value.get(&there), Some(part));
                assert_eq!(&maps.declared_path(&there, &declared), path);
            }
            Walk::Into
        });
    }
}

//! The work of rules and expressions with `$plan` grows with the number of elements, and not with its square.
#![cfg(feature = "jq")]

use super::expression::work;
use super::{Json, Known, Owner, Transforms, check_constraints, check_planned_constraints};
use crate::declaration::{
    Attribute, Binding, Constraint, Kind, Resource, constraint, integer, list,
};
use tfsdk::{Diagnostics, Number, Value};

static ROOM: Kind = Kind::Object(&[integer("size").optional()]);
static ATTRIBUTES: &[Attribute] = &[integer("most").optional(), list("rooms", &ROOM).optional()];
static RULES: &[Constraint] = &[
    constraint(". <= $plan.most", "too large").of("rooms.size"),
    constraint(". <= ($plan.rooms | length)", "larger than the list").of("rooms.size"),
];
static EXPRESSIONS: &[(&str, &str)] =
    &[("attributes.rooms.size.from", ". * $plan.most * $prior.most")];
static BINDING: Binding = Binding::new().constraints(RULES);
static VAULT: Resource = Resource::new("acme_vault", ATTRIBUTES, &BINDING);

fn number(value: i64) -> Value {
    Value::Number(Number::from(value))
}

/// Only the last room has `last_size`.
fn vault(most: Value, rooms: usize, last_size: i64) -> Value {
    let sizes = std::iter::repeat_n(1, rooms - 1).chain([last_size]);
    let rooms = sizes.map(|size| Value::object([("size", number(size))]));
    Value::object([("most", most), ("rooms", Value::list(rooms))])
}

fn assert_linear(run: impl Fn(usize)) {
    let [few, many] = [20, 200].map(|rooms| work::during(|| run(rooms)));
    assert!(few > 0 && many <= 12 * few, "{few} values became {many}");
}

#[test]
fn validation_is_linear() {
    assert_linear(|rooms| {
        let errors = check_constraints(&VAULT, &vault(number(9), rooms, 10));
        assert_eq!(errors.iter().count(), 1, "{errors:?}");
    });
}

#[test]
fn a_plan_that_decides_the_rules_is_linear() {
    assert_linear(|rooms| {
        let config = vault(Value::Null, rooms, 10);
        let [prior, plan] = [1, 10].map(|size| vault(number(9), rooms, size));
        let mut errors = Diagnostics::new();
        check_planned_constraints(&VAULT, [&config, &prior, &plan], &mut errors);
        assert_eq!(errors.iter().count(), 1, "{errors:?}");
    });
}

#[test]
fn the_conversion_of_each_element_is_linear() {
    assert_linear(|rooms| {
        let state = vault(number(3), rooms, 1);
        let known = Known::nothing().config(&state).plan(&state).prior(&state);
        let transforms = Transforms::new(Owner::Resource(&VAULT), EXPRESSIONS, known).unwrap();
        let text = format!(
            r#"{{"rooms": [{}]}}"#,
            vec![r#"{"size": 2}"#; rooms].join(",")
        );
        let converted = transforms.object(Json::parse(&text).unwrap()).unwrap();
        assert_eq!(
            converted.pointer("/rooms/0/size").unwrap().to_string(),
            "18"
        );
    });
}

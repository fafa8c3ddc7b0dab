//! Exposes discriminators and other one-value properties as optional arguments, as Speakeasy's providers do.
//!
//! The hidden constant stays beside each argument, because the runtime sends it and selects a variant by it.

use super::extensions;
use crate::infer::keywords::choice;
use crate::lower::field::per_body::Shapes;
use crate::model::{
    Attribute, AttributeMap, Handling, Kind, Literal, PlanRule, Presence, Returned, Sent, Validator,
};

/// Adds the arguments to an object with these `shapes`, and to its variants.
pub fn add(shapes: &Shapes, attributes: &mut AttributeMap) {
    let is_read = |wire: &str| shapes.read.iter().any(|one| one.property(wire).is_some());
    expose_constants(attributes, is_read, |_| false);
    // An update without variants, or without the discriminator, cannot switch the variant.
    let is_fixed = |wire: &str| {
        let mut update = shapes.update.iter();
        update.any(|one| choice(one).is_none() && one.property(wire).is_none())
    };
    for variant in attributes.values_mut().filter(|one| one.inline) {
        let is_read = variant.returned == Returned::Always;
        if let Kind::Object(members) = &mut variant.kind
            && variant.presence != Presence::Computed
        {
            expose_constants(members, |_| is_read, is_fixed);
        }
    }
}

/// Moves each string constant to `{name}_constant`, and gives its name to an argument that allows only that value.
fn expose_constants(
    attributes: &mut AttributeMap,
    is_read: impl Fn(&str) -> bool,
    is_fixed: impl Fn(&str) -> bool,
) {
    let constants: Vec<String> = attributes
        .iter()
        .filter(|(name, one)| one.presence == Presence::Constant && !name.ends_with("_constant"))
        .map(|(name, _)| name.clone())
        .collect();
    for name in constants {
        let hidden = format!("{name}_constant");
        let mut constant = attributes[name.as_str()].clone();
        let (Some(Literal::String(value)), false) =
            (&constant.default, attributes.contains_key(&hidden))
        else {
            continue;
        };
        let argument = Attribute {
            presence: Presence::OptionalComputed,
            plan: PlanRule::KeepsPriorValue,
            sent: Sent::Never,
            returned: match is_read(&constant.wire) {
                true => Returned::Always,
                false => Returned::Never,
            },
            replaces: is_fixed(&constant.wire),
            validators: vec![Validator::OneOf(vec![value.clone()])],
            handling: Handling::default(),
            reasons: vec![extensions::speakeasy_reason()].into(),
            ..constant.clone()
        };
        if argument.replaces {
            constant.sent = Sent::OnCreate;
        }
        attributes.insert(name, argument);
        attributes.insert(hidden, constant);
    }
}

//! Validates the numbers, JSON and patterns in a stored `model.yaml`, which keeps them as strings.

use super::nesting::{object_in, roots};
use super::{Faults, entry};
use crate::model::{AttributeMap, Literal, OnDestroy, Presence, Provider, Validator};
use crate::source::Pointer;
use serde::de::IgnoredAny;

pub(super) fn check(model: &Provider, faults: &mut Faults) {
    for (at, attributes) in roots(model) {
        members(attributes, &at, faults);
    }
    for (name, object) in &model.objects {
        members(object, &entry("objects", name), faults);
    }
    for (name, resource) in &model.resources {
        if let OnDestroy::Reset(values) = &resource.on_destroy {
            let at = entry("resources", name).child("on_destroy");
            values
                .values()
                .for_each(|value| literal(value, &at, faults));
        }
    }
}

fn members(attributes: &AttributeMap, at: &Pointer, faults: &mut Faults) {
    for (name, attribute) in attributes {
        let at = at.child(name);
        for (key, value) in [
            ("default", &attribute.default),
            ("example", &attribute.example),
        ] {
            if let Some(value) = value {
                literal(value, &at.child(key), faults);
            }
        }
        if attribute.presence == Presence::Constant && attribute.default.is_none() {
            faults.add(&at, "a constant needs a value", "give it a `default`");
        }
        for one in &attribute.validators {
            validator(one, attributes, &at.child("validators"), faults);
        }
        if let Some((object, at)) = object_in(&attribute.kind, at.child("kind"))
            && object.shared().is_none()
        {
            members(object, &at, faults);
        }
    }
}

fn literal(value: &Literal, at: &Pointer, faults: &mut Faults) {
    match value {
        Literal::Number(digits) => number(digits, at, faults),
        Literal::Json(text) => json(text, at, faults),
        Literal::String(_) | Literal::Boolean(_) => {}
    }
}

pub(super) fn json(text: &str, at: &Pointer, faults: &mut Faults) {
    if serde_json::from_str::<IgnoredAny>(text).is_err() {
        faults.add(
            at,
            format!("`{text}` is not JSON"),
            "write the JSON as a quoted string",
        );
    }
}

fn number(digits: &str, at: &Pointer, faults: &mut Faults) {
    if digits.parse::<f64>().is_err() || !digits.ends_with(|last: char| last.is_ascii_digit()) {
        faults.add(
            at,
            format!("`{digits}` is not a number"),
            "write digits in quotes: `'2.5'`",
        );
    }
}

fn validator(check: &Validator, siblings: &AttributeMap, at: &Pointer, faults: &mut Faults) {
    match check {
        Validator::AtLeast(digits)
        | Validator::AtMost(digits)
        | Validator::GreaterThan(digits)
        | Validator::LessThan(digits)
        | Validator::MultipleOf(digits) => number(digits, at, faults),
        Validator::Pattern(pattern) if !crate::lower::is_safe_pattern(pattern) => {
            let message = format!("the pattern `{pattern}` is invalid, or too slow to match");
            faults.add(
                at,
                message,
                "write an ECMAScript pattern without nested repetition",
            );
        }
        Validator::Keys(inner) => validator(inner, siblings, at, faults),
        Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } => {
            faults.among(at, "attribute", attribute, siblings.keys());
        }
        Validator::Requires(names)
        | Validator::ConflictsWith(names)
        | Validator::AtLeastOneOf(names)
        | Validator::ExactlyOneOf(names) => {
            for name in names {
                faults.among(at, "attribute", name, siblings.keys());
            }
        }
        _ => {}
    }
}

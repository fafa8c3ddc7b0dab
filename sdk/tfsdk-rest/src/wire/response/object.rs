//! Decodes the object in a response by its attributes, and decides whether the response has such an object at all.
//!
//! ```text
//! attributes: name, size (a number), and the constant type = "drink"
//!
//! {"name": "Tea"}                     lacks size
//! {"name": "Tea", "size": "big"}      size is null, and a misfit
//! {"name": "Pie", "type": "food"}     a misfit: it is another variant, which a list skips
//! {"status": "maintenance"}           an error body, not an object without values
//! ```
//!
//! A *misfit* is a value that does not fit its attribute's type. A *constant* is an attribute with a fixed value that
//! is not in Terraform's schema, such as the discriminator of the one variant that a resource manages.
//!
//! A *condition* is a property that reports anything but success, such as the `status` above. A *notice* is a body with
//! a condition and no data.

use super::{Response, has_condition, is_deleted, is_notice, parse_quietly, reports_error};
use crate::declaration::{Attribute, Presence, Sent, SoftDelete};
use crate::value::{Misfit, Weight, decode, member, pointer, projection, put, variant};
use std::time::Duration;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Value};

/// An object decoded from a response. Values of the wrong type are null, and listed in `misfits`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Decoded {
    pub value: Value,
    pub misfits: Vec<Misfit>,
    /// The attributes that responses should have, and that this one omits.
    pub lacks: Vec<&'static str>,
    /// The pause that the response asks for before the next read.
    pub asked_pause: Option<Duration>,
}

/// Decodes `attributes` from `json`, which is at the pointer `base` of the body.
pub(crate) fn decode(attributes: &'static [Attribute], json: &Json, base: &str) -> Decoded {
    let mut misfits = Vec::new();
    let root = AttributePath::root();
    let mut value = decode::object(attributes, json, &root, base, &mut misfits);
    for namesake in namesakes(attributes) {
        put(&mut value, namesake.name, Value::Null);
    }
    // If the object is a `oneOf`, a response that matches none of its variants is a misfit too, which this adds.
    if attributes.iter().any(Attribute::is_form) {
        decode::knows_variant(attributes, json, &root, base, &mut misfits);
    }
    misfits.extend(
        differing_constants(attributes, json).map(|constant| Misfit {
            scalar: None,
            path: root.clone(),
            pointer: format!("{base}{}", pointer::of_attribute(constant)),
            what: "has a type that this resource does not manage".to_owned(),
            weight: Weight::OtherVariant,
        }),
    );
    let lacks = (attributes.iter())
        .filter(|attribute| {
            is_in_responses(attribute) && projection::read(attribute, json).is_none()
        })
        .map(|attribute| attribute.name)
        .collect();
    Decoded {
        value,
        misfits,
        lacks,
        asked_pause: None,
    }
}

/// The parameters that are named like another attribute's property, as a parent's `{uuid}` is like the object's own.
fn namesakes(attributes: &[Attribute]) -> impl Iterator<Item = &Attribute> {
    let is_parameter = |attribute: &&Attribute| {
        attribute.is_argument() && !attribute.returned && attribute.sent == Sent::Never
    };
    attributes.iter().filter(is_parameter).filter(|parameter| {
        let place = pointer::of_attribute(parameter);
        let mut returned = attributes.iter().filter(|other| other.returned);
        returned.any(|other| pointer::of_attribute(other) == place)
    })
}

/// Whether a lookup or a list must skip the object, because it is soft-deleted or of another variant.
pub(crate) fn is_excluded(
    attributes: &[Attribute],
    deleted: Option<&SoftDelete>,
    json: &Json,
) -> bool {
    deleted.is_some_and(|sign| is_deleted(sign, json))
        || differing_constants(attributes, json).next().is_some()
}

/// Whether `response` has an error or a notice in place of the object that was `decoded` from it.
pub(crate) fn is_error_body(
    attributes: &[Attribute],
    decoded: &Decoded,
    response: &Response,
) -> bool {
    let Some(json) = parse_quietly(response.report()) else {
        return false;
    };
    let expected = Vec::from_iter(
        (attributes.iter()).filter(|attribute| is_in_responses(attribute) && !attribute.inline),
    );
    // An object of only variants or additional properties could have almost any content. So it takes both
    // a reported error, and that one of those inline attributes is missing.
    if expected.is_empty() {
        return !decoded.lacks.is_empty() && reports_error(&json);
    }
    let lacks_every_attribute =
        (expected.iter()).all(|attribute| decoded.lacks.contains(&attribute.name));
    if lacks_every_attribute {
        return reports_error(&json) || has_condition(&json) || is_notice(&json);
    }
    if !is_notice(&json) {
        return false;
    }
    // The body is a notice, and yet some attributes have values. The notice's `status` may have been decoded as the
    // object's, or the mapping's expressions may have filled in defaults.
    let are_all_from_expressions =
        (expected.iter()).all(|attribute| projection::read(attribute, &json).is_none());
    lacks_all_arguments(&expected, &decoded.value)
        || (are_all_from_expressions && reports_error(&json))
}

/// Whether a response has none of the arguments among `attributes`, although it should have a required one.
pub(crate) fn lacks_required<'a>(
    attributes: impl Iterator<Item = &'a Attribute>,
    decoded: &Decoded,
) -> bool {
    let expected = Vec::from_iter(attributes.filter(|one| is_in_responses(one)));
    lacks_all_arguments(&expected, &decoded.value)
}

/// Whether `object` has no argument, although one is required.
fn lacks_all_arguments(attributes: &[&Attribute], object: &Value) -> bool {
    let has_required =
        (attributes.iter()).any(|attribute| attribute.presence == Presence::Required);
    let mut arguments = attributes
        .iter()
        .filter(|attribute| attribute.is_argument());
    has_required && arguments.all(|argument| member(object, argument.name).is_null())
}

fn is_in_responses(attribute: &Attribute) -> bool {
    attribute.returned && !attribute.write_only && attribute.is_shown()
}

/// The constants, such as a discriminator, for which `json` has another value.
fn differing_constants<'a>(
    attributes: &'a [Attribute],
    json: &'a Json,
) -> impl Iterator<Item = &'a Attribute> {
    let constants =
        (attributes.iter()).filter(|attribute| !attribute.is_shown() && attribute.returned);
    constants.filter(|constant| {
        let value = json.pointer(&pointer::of_attribute(constant));
        value.is_some_and(|value| !value.is_null()) && !variant::has_value(constant, json)
    })
}

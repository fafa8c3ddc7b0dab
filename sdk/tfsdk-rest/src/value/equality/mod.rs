//! The equality that attributes declare, such as case-insensitive or unordered.
//!
//! Each value has one canonical form per view, and values are equal when these are. Canonical forms can be sorted,
//! which makes sets and unordered lists cheap to compare.

use super::{canonical_form, declared, format, untyped, variant, wire_form};
use crate::declaration::{Attribute, Equality, Form, Kind, Presence, Validator};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(crate) mod json_text;

/// Which parts of a value count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    /// All of it.
    Whole,
    /// The members that a user can set.
    Configured,
    /// The members that a user can set and a response returns. Null and empty are the same.
    Returned,
}

impl View {
    pub(super) fn counts(self, attribute: &Attribute) -> bool {
        match self {
            View::Whole => true,
            View::Configured => attribute.presence != Presence::Computed && !attribute.write_only,
            View::Returned => View::Configured.counts(attribute) && attribute.returned,
        }
    }
}

pub(crate) fn equal(
    kind: &Kind,
    equality: Equality,
    left: &Value,
    right: &Value,
    view: View,
) -> bool {
    left == right || canonical(kind, equality, left, view) == canonical(kind, equality, right, view)
}

/// Like [`equal`], for whole values of `attribute`, which may have an expression.
pub(crate) fn equal_for(attribute: &Attribute, left: &Value, right: &Value, view: View) -> bool {
    equal(&attribute.kind, attribute.sameness(), left, right, view)
        || canonical_form::is_same(attribute, left, right)
}

/// The same for [`canonical`].
pub(crate) fn canonical_for(attribute: &Attribute, value: &Value, view: View) -> Value {
    let declared = canonical(&attribute.kind, attribute.sameness(), value, view);
    if declared.is_null() {
        return declared;
    }
    canonical_form::of_scalar(attribute, value).unwrap_or(declared)
}

/// The canonical form of `value`, which all values equal to it share.
pub(crate) fn canonical(kind: &Kind, equality: Equality, value: &Value, view: View) -> Value {
    let inner = |element, value| canonical(element, of_elements(equality), value, view);
    let canonical = match (kind, value) {
        (Kind::List(element), Value::List(all)) => {
            let mut elements = Vec::from_iter(all.iter().map(|one| inner(element, one)));
            if matches!(equality, Equality::Unordered | Equality::KeyedBy(_)) {
                elements.sort();
            }
            Value::List(elements)
        }
        (Kind::Set(element), Value::Set(all)) => {
            Value::set(all.iter().map(|one| inner(element, one)))
        }
        (Kind::Map(element), Value::Map(all)) => Value::map(
            all.iter()
                .map(|(key, one)| (key.clone(), inner(element, one))),
        ),
        (Kind::Object(attributes), Value::Object(members)) => of_members(attributes, members, view),
        (Kind::Dynamic, value) => match untyped::json(value) {
            Ok(json) => json_text::canonical(json, equality),
            Err(_) => value.clone(),
        },
        (Kind::Scalar(_), Value::String(text)) if matches!(equality, Equality::Form(_)) => {
            of_text(kind, equality, text)
        }
        (Kind::Scalar(of), Value::String(text)) => match untyped::scalar(*of, text) {
            // This string cannot collide with a number: it would have been parsed as one.
            Ok(Json::String(text)) => Value::String(text),
            Ok(json) => Value::String(json.to_string()),
            Err(_) => value.clone(),
        },
        (_, Value::String(text)) => of_text(kind, equality, text),
        (Kind::Integer | Kind::Number, Value::Number(_)) => of_format(equality, value),
        (_, value) => value.clone(),
    };
    if view == View::Returned && is_empty(&canonical) {
        Value::Null
    } else {
        canonical
    }
}

fn of_members(attributes: &[Attribute], members: &BTreeMap<String, Value>, view: View) -> Value {
    let counted = attributes
        .iter()
        .filter(|attribute| attribute.is_shown() && view.counts(attribute));
    Value::object(counted.map(|attribute| {
        let member = members.get(attribute.name).unwrap_or(&Value::Null);
        match canonical_for(attribute, member, view) {
            // The variant is a value by itself.
            Value::Null if variant::has_tag(attribute, member) => (attribute.name, true.into()),
            member => (attribute.name, member),
        }
    }))
}

/// The equality of a collection's elements: rules about strings are inherited, rules about order are not.
pub(crate) fn of_elements(equality: Equality) -> Equality {
    match equality {
        Equality::CaseInsensitive
        | Equality::Json
        | Equality::JsonText
        | Equality::Subset
        | Equality::Form(_) => equality,
        Equality::Exact | Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_) => {
            Equality::Exact
        }
    }
}

fn of_text(kind: &Kind, equality: Equality, text: &str) -> Value {
    match (kind, equality) {
        (Kind::Json, _) | (_, Equality::Json | Equality::Subset) => match Json::parse(text) {
            Ok(json) => json_text::canonical(json, equality),
            Err(_) => Value::String(text.to_owned()),
        },
        (_, Equality::JsonText) => match json_text::parse_document(text) {
            Some(json) => json_text::canonical(json, equality),
            None => Value::String(text.to_owned()),
        },
        (_, Equality::CaseInsensitive) => Value::String(text.to_lowercase()),
        // Servers that accept `1h` often return `3600`.
        (_, Equality::Form(Form::Duration)) if text.parse::<u32>().is_ok() => {
            of_format(equality, &Value::string(format!("{text}s")))
        }
        _ => of_format(equality, &Value::string(text)),
    }
}

/// A value that is not valid in the format stays as it is.
fn of_format(equality: Equality, value: &Value) -> Value {
    let canonical = match equality {
        Equality::Form(form) => format::canonical(form, value),
        _ => None,
    };
    canonical.unwrap_or_else(|| value.clone())
}

/// Empty unless the attribute is an enum.
pub(crate) fn enum_members(attribute: &Attribute) -> &'static [&'static str] {
    let members = attribute.validators.iter().find_map(|rule| match rule {
        Validator::OneOf(members) => Some(*members),
        _ => None,
    });
    members.unwrap_or_default()
}

/// Null, no text, no elements, or an object in which nothing is set.
pub(crate) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::List(elements) | Value::Set(elements) => elements.is_empty(),
        Value::Map(members) => members.is_empty(),
        Value::Object(members) => members.values().all(is_empty),
        Value::Dynamic(inner) => is_empty(&inner.1),
        _ => false,
    }
}

/// The value that identifies an element of `attribute`: its key, or else the whole element.
pub(crate) fn identifying(attribute: &Attribute, element: &Kind, value: &Value) -> Value {
    let equality = attribute.sameness();
    match (equality, element) {
        (Equality::KeyedBy(key) | Equality::MatchedBy(key), Kind::Object(members)) => {
            let member = members.iter().find(|member| member.name == key);
            let value = value.attribute(key).unwrap_or(&Value::Null);
            member.map_or_else(
                || value.clone(),
                |member| canonical_for(member, value, View::Whole),
            )
        }
        _ => canonical(element, of_elements(equality), value, View::Returned),
    }
}

/// A value that many servers omit from responses: null, empty, `false` or 0.
pub(crate) fn is_zero(value: &Value) -> bool {
    match value.undynamic() {
        Value::Bool(flag) => !flag,
        Value::Number(number) => number.is_zero(),
        Value::Object(members) => members.values().all(is_zero),
        value => is_empty(value),
    }
}

/// Like [`is_empty`], but a variant counts as a value by its discriminator alone.
pub(crate) fn is_empty_for(attribute: &Attribute, value: &Value) -> bool {
    is_empty(value) && !variant::has_tag(attribute, value)
}

/// The same for [`is_zero`].
pub(crate) fn is_zero_for(attribute: &Attribute, value: &Value) -> bool {
    is_zero_in_api(attribute, value) && !variant::has_tag(attribute, value)
}

/// Like [`is_zero`], and also true of the name of 0 in an enum.
pub(crate) fn is_zero_in_api(attribute: &Attribute, value: &Value) -> bool {
    match value {
        Value::String(text) => text.is_empty() || wire_form::is_name_of_zero(attribute, text),
        Value::Object(members) => {
            members.iter().all(
                |(name, member)| match declared(attribute.kind.members(), name) {
                    Some(inner) => is_zero_in_api(inner, member),
                    None => is_zero(member),
                },
            )
        }
        value => is_zero(value),
    }
}

#[cfg(test)]
mod tests;

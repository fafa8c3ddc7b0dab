//! Normalizes the object elements of lists and sets, so that `pairing` and `canonical_value` can match them with `==`.
//!
//! An attribute with semantic equality may have a canonical form, such as lower case for a case-insensitive name. A
//! template is an element in which unknown values act as wildcards.

use super::{rebuild, tree};
use crate::Value;
use crate::schema::members::{Member, Members};
use crate::schema::{Attribute, Text};
use crate::value::correlate::shape;

/// Replaces each attribute's value with its canonical form, if it has one.
pub(super) fn object(members: Members<'_>, value: &Value) -> Value {
    rebuild::members(members, value.clone(), &|member, value| {
        canonical_value(member, value)
    })
}

/// Whether any attribute, at any depth, has semantic equality.
pub(super) fn has_equality(members: Members<'_>) -> bool {
    members.iter().any(|(_, member)| {
        member.attribute().is_some_and(|a| a.equality.is_some())
            || member
                .nested()
                .is_some_and(|(_, inside)| has_equality(inside))
    })
}

/// Whether `attribute` has semantic equality, by which two wholly known values are the same.
pub(super) fn are_equal(attribute: &Attribute, prior: &Value, other: &Value) -> bool {
    let is_comparable = |value: &Value| !value.is_null() && value.is_wholly_known();
    attribute.equality.as_ref().is_some_and(|equality| {
        is_comparable(prior) && is_comparable(other) && equality.equal(prior, other)
    })
}

/// The template for a configured element. `None` if the element is null or not wholly known.
pub(super) fn template(members: Members<'_>, config: &Value) -> Option<Value> {
    (config.is_wholly_known() && tree::is_given(config))
        .then(|| with_omitted_unknown(members, config))
}

/// Marks computed attributes unknown where the config omits them, and nulls write-only attributes.
pub(super) fn with_omitted_unknown(members: Members<'_>, config: &Value) -> Value {
    rebuild::members(members, config.clone(), &|member, value| match member {
        Member::Attribute(attribute) if attribute.write_only => Value::Null,
        _ if member.is_computed() && value.is_null() => Value::unknown(),
        _ => value,
    })
}

/// A fingerprint of which computed attributes the config omits. Unknown config values count as set.
pub(super) fn omitted_shape(members: Members<'_>, config: &Value) -> Value {
    let given = config.clone().transform(&mut |_, value| match value {
        Value::Unknown(_) => Value::Bool(true),
        other => other,
    });
    shape(&with_omitted_unknown(members, &given))
}

/// Marks all computed attributes unknown, at any depth, and makes the other values canonical.
pub(super) fn with_computed_unknown(members: Members<'_>, value: &Value) -> Value {
    rebuild::members(members, value.clone(), &|member, value| {
        if member.is_computed() {
            Value::unknown()
        } else {
            canonical_value(member, value)
        }
    })
}

/// The canonical values of the element's key attributes. `None` if any is null or unknown.
pub(super) fn key(members: Members<'_>, keys: &[Text], value: &Value) -> Option<Value> {
    let named = keys
        .iter()
        .filter(|name| *name != crate::schema::ONE_OBJECT);
    let given = named.map(|name| {
        let value = tree::member(value, name);
        let member = members.get(name)?;
        let certain = !value.is_null() && value.is_wholly_known();
        certain.then(|| (name.to_string(), canonical_value(member, value.clone())))
    });
    Some(Value::Object(given.collect::<Option<_>>()?))
}

/// Whether a key attribute of the element is not yet known.
pub(super) fn has_unknown_key(keys: &[Text], element: &Value) -> bool {
    keys.iter()
        .any(|name| !tree::member(element, name).is_wholly_known())
}

fn canonical_value(member: Member<'_>, value: Value) -> Value {
    let equality = member.attribute().and_then(|a| a.equality.as_ref());
    match equality {
        Some(equality) if tree::is_given(&value) && value.is_wholly_known() => {
            equality.canonical(&value).unwrap_or(value)
        }
        _ => value,
    }
}

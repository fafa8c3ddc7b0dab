//! The empty value that may stand for a removed argument in a request, if the argument's validators allow it.
//!
//! ```text
//! type                         empty value
//! string, flag                 "", false
//! list, set, map               [], [], {}
//! JSON document                {}, if the server has an object
//! object {a: "x", b: null}     {a: ""}, unless a member is required or a variant
//! number                       none: 0 is a value of its own
//! ```

use crate::declaration::{Attribute, Clear, Kind, Presence};
use crate::schema::is_valid;
use crate::value::{is_zero_for, member};
use std::collections::BTreeMap;
use tfsdk::Value;

/// The empty value that a removal may send in place of `stored`. `None` if there is no valid one, or if the server
/// should choose the string.
pub(super) fn empty(attribute: &Attribute, stored: &Value) -> Option<Value> {
    if is_string_chosen_by_server(attribute) {
        return None;
    }
    valid_empty(attribute, stored)
}

/// Whether the argument has a valid empty value, even if the server should choose the string.
pub(super) fn allows_empty(attribute: &Attribute) -> bool {
    valid_empty(attribute, &Value::Null).is_some()
}

/// Whether the server chooses the string when it is not configured. Sending `""` would take that choice away.
pub(super) fn is_string_chosen_by_server(attribute: &Attribute) -> bool {
    attribute.presence == Presence::OptionalComputed
        && matches!(attribute.kind, Kind::String)
        && attribute.returned
        && !attribute.is_cleared_when_removed()
}

/// Whether a removal tries the empty value by itself, so that no warning needs to suggest `clear: send_empty`. It does
/// so only without a declared way to clear the argument (`ByBody`), or after null.
pub(in crate::convergence) fn tries_empty(attribute: &Attribute) -> bool {
    attribute.is_reset()
        && matches!(attribute.clear, Clear::ByBody | Clear::Null)
        && empty(attribute, &Value::Null).is_some()
}

/// Whether `attribute` is a nullable flag whose default may be true, so that its removal never sends false.
pub(super) fn is_flag_cleared_only_by_null(attribute: &Attribute) -> bool {
    let is_nullable_flag =
        matches!(attribute.kind, Kind::Boolean) && attribute.clear == Clear::Null;
    let may_default_to_true =
        attribute.is_possibly_true_by_default() || attribute.presence == Presence::OptionalComputed;
    is_nullable_flag && attribute.is_reset() && may_default_to_true
}

/// The empty value of the table above, unless a validator such as a minimum length rejects it.
fn valid_empty(attribute: &Attribute, stored: &Value) -> Option<Value> {
    let value = match attribute.kind {
        Kind::String => Value::string(""),
        Kind::Boolean => Value::Bool(false),
        Kind::List(_) => Value::list([]),
        Kind::Set(_) => Value::set([]),
        Kind::Map(_) => Value::Map(BTreeMap::new()),
        Kind::Json if stored.as_str().is_some_and(|text| text.starts_with('{')) => {
            Value::string("{}")
        }
        Kind::Object(members) => emptied_object(members, stored)?,
        _ => return None,
    };
    is_valid(attribute, &value).then_some(value)
}

/// An object that clears each member that `stored` has. `None` if a member is required or a variant, so that an empty
/// object would be invalid.
fn emptied_object(members: &[Attribute], stored: &Value) -> Option<Value> {
    let needs_value = |inner: &Attribute| inner.presence == Presence::Required || inner.is_form();
    if members.iter().any(needs_value) {
        return None;
    }
    let in_schema = members.iter().filter(|inner| inner.is_shown());
    Some(Value::object(in_schema.map(|inner| {
        let cleared = cleared_member(inner, member(stored, inner.name));
        (inner.name, cleared.unwrap_or_default())
    })))
}

/// The default or the empty value. `None` if the member has nothing to clear, or the server chooses its value.
fn cleared_member(attribute: &Attribute, stored: &Value) -> Option<Value> {
    let is_cleared = attribute.presence == Presence::Optional || attribute.is_enforced();
    if !is_cleared || is_zero_for(attribute, stored) {
        return None;
    }
    attribute
        .server_default()
        .or_else(|| valid_empty(attribute, stored))
}

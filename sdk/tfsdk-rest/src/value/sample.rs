//! Sample objects whose strings name their attributes, so that each can be found in a request.

use super::{collection, literal_value};
use crate::declaration::{Attribute, Kind, Presence, Validator};
use tfsdk::{Number, Value};

/// Below this depth, a sample has only the required members.
const FULL_DEPTH: usize = 2;

/// Which of two different values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Version {
    First,
    Changed,
}

/// An object with a value for each attribute. Those that `is_updatable` accepts differ between the versions.
pub(crate) fn object(
    attributes: &'static [Attribute],
    version: Version,
    is_updatable: &dyn Fn(&Attribute) -> bool,
) -> Value {
    members(attributes, "", version, is_updatable)
}

fn members(
    attributes: &'static [Attribute],
    prefix: &str,
    version: Version,
    is_updatable: &dyn Fn(&Attribute) -> bool,
) -> Value {
    let is_deep = prefix.matches('.').count() >= FULL_DEPTH;
    let variant = attributes.iter().find(|one| one.is_form());
    Value::object(attributes.iter().map(|attribute| {
        let is_shown = match attribute.is_form() {
            true => variant.is_some_and(|first| first.name == attribute.name),
            false => !is_deep || attribute.presence == Presence::Required,
        };
        let changes = attribute.is_argument() && !attribute.replaces && is_updatable(attribute);
        let version = if changes { version } else { Version::First };
        let value = match (attribute.presence, attribute.default) {
            (Presence::Constant, Some(constant)) => {
                literal_value(&attribute.kind, constant).unwrap_or_default()
            }
            _ if !is_shown => Value::Null,
            _ => {
                let address = [prefix, attribute.name].concat();
                value(&attribute.kind, attribute, &address, version)
            }
        };
        (attribute.name, value)
    }))
}

fn value(kind: &Kind, attribute: &Attribute, address: &str, version: Version) -> Value {
    let is_first = version == Version::First;
    let element = |kind| value(kind, attribute, address, version);
    let label = match version {
        Version::First => address.to_uppercase(),
        Version::Changed => format!("NEW_{}", address.to_uppercase()),
    };
    match kind {
        Kind::Boolean => Value::Bool(is_first),
        Kind::Integer | Kind::Number => {
            Value::Number(Number::from(if is_first { 1 } else { 2_i64 }))
        }
        Kind::Json => Value::String(format!("\"{label}\"")),
        Kind::String | Kind::Scalar(_) | Kind::Dynamic => {
            Value::String(allowed(attribute, version).map_or(label, str::to_owned))
        }
        Kind::List(inner) | Kind::Set(inner) => collection(kind, vec![element(inner)]),
        Kind::Map(inner) => Value::map([("KEY", element(inner))]),
        Kind::Object(inner) => members(inner, &format!("{address}."), version, &|_| true),
    }
}

fn allowed(attribute: &Attribute, version: Version) -> Option<&'static str> {
    let mut validators = attribute.validators.iter();
    validators.find_map(|validator| match (validator, version) {
        (Validator::OneOf(values), Version::First) => values.first().copied(),
        (Validator::OneOf(values), Version::Changed) => values.last().copied(),
        _ => None,
    })
}

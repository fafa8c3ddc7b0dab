//! Applies the jq expressions of an attribute's entry, which convert its value for requests and from responses.

use super::constraints;
use crate::mapping::AttributeMapping;
use crate::model::{Attribute, Converts, Direction, Expression, Presence, Reset, Returned, Sent};

/// Drops what the document says of the API's values, which are not the configured ones. Precedes the entry's own keys.
pub fn forget_documented_values(attribute: &mut Attribute, entry: &AttributeMapping) {
    if entry.expression(Direction::ToRequest).is_none() || attribute.presence == Presence::Constant
    {
        return;
    }
    (attribute.default, attribute.example) = (None, None);
    attribute
        .validators
        .retain(|check| !constraints::is_of_value(check));
    if matches!(attribute.reset, Some(Reset::To(_))) {
        attribute.reset = Some(Reset::Server);
    }
}

/// Records the entry's expressions. The error is the key that does not fit, and why.
pub fn apply(
    attribute: &mut Attribute,
    entry: &AttributeMapping,
) -> Result<(), (&'static str, &'static str)> {
    for direction in Direction::BOTH {
        let Some(source) = entry.expression(direction) else {
            continue;
        };
        if let Some(why) = misfit(attribute, entry, direction) {
            return Err((direction.key(), why));
        }
        if direction == Direction::FromResponse {
            attribute.returned = Returned::Always;
        }
        let key = Converts::Itself.key(direction);
        if attribute.expression(direction) != Some(source) {
            attribute.set_expression(direction, source);
            attribute.reasons.push(Expression { key, source }.reason());
        }
    }
    Ok(())
}

/// Why the attribute cannot have an expression for `direction`.
pub fn misfit(
    attribute: &Attribute,
    entry: &AttributeMapping,
    direction: Direction,
) -> Option<&'static str> {
    let is_parameter = attribute.sent == Sent::Never && attribute.presence == Presence::Required;
    match direction {
        _ if attribute.inline => {
            Some("it has no property of its own; give the expression to the object around it")
        }
        Direction::FromResponse if attribute.write_only || entry.returned == Some(false) => {
            Some("it is never read")
        }
        Direction::ToRequest if attribute.presence == Presence::Computed => {
            Some("no request has it")
        }
        Direction::ToRequest if is_parameter => {
            Some("an expression converts only the values in a body")
        }
        _ => None,
    }
}

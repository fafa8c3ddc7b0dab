//! Removes from a plan the attributes that belong to another variant of a discriminated `oneOf` than the planned one.
//! They would otherwise keep their prior values or get their defaults, and be sent.
//!
//! ```text
//! prior state      type = "http", path = "/"      the server chose the path, which only "http" has
//! configuration    type = "tcp"
//! plan             type = "tcp", path = null
//! ```

use super::visit::{Then, Traversal};
use crate::declaration::{Attribute, Kind, Validator};
use tfsdk::Value;

/// Nulls the unconfigured attributes of other variants in `plan`. Returns whether any of them had a value.
pub(crate) fn drop_other_variants(
    attributes: &'static [Attribute],
    config: &Value,
    plan: &mut Value,
) -> bool {
    if !Kind::Object(attributes).has(depends_on_discriminator) {
        return false;
    }
    let mut has_dropped = false;
    let traversal = Traversal::new(attributes, [&Value::Null, config]);
    traversal.visit(plan, |place, planned, [_, config]| {
        // In a set or a reordered list, `config` is only a guess (`is_guessed`), so it cannot protect the value.
        if place.is_of_other_variant && (config.is_null() || place.is_guessed) {
            has_dropped |= !planned.is_null();
            *planned = Value::Null;
        }
        // An unconfigured object is the server's, with all that is in it.
        if config.is_null() && !place.is_guessed {
            return Then::Skip;
        }
        Then::Descend
    });
    has_dropped
}

fn depends_on_discriminator(attribute: &Attribute) -> bool {
    (attribute.validators.iter()).any(|validator| matches!(validator, Validator::OnlyWith(..)))
}

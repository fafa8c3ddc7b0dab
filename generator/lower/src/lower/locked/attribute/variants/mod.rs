//! Handles the variants of a `oneOf` in the merge. In the model, each variant is an attribute of the enclosing object,
//! for which [`Attribute::is_form`] holds.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which inferred variant continues a locked one? | `likeness` |
//! | What if the lock has a plain object where the document has a `oneOf`? | `flat` |
//! | Which arguments of such an object exclude each other? | `conflicts` |

pub mod conflicts;
pub mod flat;
pub mod likeness;

use crate::model::{Attribute, AttributeMap};
use std::collections::BTreeSet;

/// The property names of the members, except variants and the map of additional properties.
fn properties(members: &AttributeMap) -> BTreeSet<&str> {
    let plain = members.values().filter(|member| !member.inline);
    plain.map(|member| member.wire.as_str()).collect()
}

/// The members of a variant whose properties the API has directly in the enclosing object.
fn inline_members(attribute: &Attribute) -> Option<&AttributeMap> {
    if !attribute.is_form() || attribute.whole {
        return None;
    }
    attribute.kind.object().map(|members| &**members)
}

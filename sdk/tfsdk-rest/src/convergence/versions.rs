//! Recognises, by its name, an attribute with the object's version for optimistic locking, and sends it in an update.
//!
//! ```text
//! prior state    lock_version = 7
//! plan           lock_version = (known after apply)
//! request        {"lock_version": 7, …}
//! ```

use super::visit::{Traversal, descend_if};
use crate::declaration::{Attribute, Kind};
use tfsdk::Value;

pub(super) fn is_version(attribute: &Attribute) -> bool {
    match attribute.name {
        // A string is more likely the version of some software.
        "version" => matches!(attribute.kind, Kind::Integer),
        name => matches!(name, "resource_version" | "lock_version" | "row_version"),
    }
}

/// Gives each unknown version outside collections its prior value.
pub(super) fn echo_versions(attributes: &'static [Attribute], prior: &Value, plan: &mut Value) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(plan, |place, planned, [prior]| {
        if planned.is_unknown() && is_version(place.attribute) {
            planned.clone_from(prior);
        }
        descend_if(matches!(place.attribute.kind, Kind::Object(_)))
    });
}

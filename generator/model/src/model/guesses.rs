//! What the name of an argument suggests about requests. Lowering stores that in its [`Handling`](super::Handling).
//!
//! Up to 0.2.0 the runtime guessed the same by itself, so the records of the review list only the arguments that differ.
//! A change of these rules makes stored records stale: add further ones in lowering.

use super::{Attribute, Clear, Kind, Presence, Reset};
use tfsdk_conventions::is_listed;

/// Words in the names of booleans that are often on by default.
const OFTEN_ON: &str = "active allow allowed auto can enable enabled has include notify send show use validate \
    verification verify visible";

impl Attribute {
    /// Whether an argument of this name is likely the object's version for optimistic locking.
    pub fn is_named_like_lock_version(&self, name: &str) -> bool {
        let has_name = match name {
            // A string is more likely the version of some software.
            "version" => self.kind == Kind::Integer,
            _ => matches!(name, "resource_version" | "lock_version" | "row_version"),
        };
        has_name && self.presence.is_argument()
    }

    /// Whether it is a boolean with an unknown default, and a name such as `enabled`.
    pub fn is_named_like_default_on(&self, name: &str) -> bool {
        self.has_unknown_boolean_default() && name.split('_').any(|word| is_listed(word, OFTEN_ON))
    }

    /// Whether the provider would otherwise take false for its default.
    pub fn has_unknown_boolean_default(&self) -> bool {
        let Some(reset) = self.effective_reset() else {
            return false;
        };
        self.kind == Kind::Boolean
            && match self.presence {
                Presence::OptionalComputed => !matches!(reset, Reset::To(_)),
                _ => self.effective_clear() == Clear::Null,
            }
    }
}

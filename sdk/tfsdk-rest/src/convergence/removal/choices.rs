//! Defines one removed argument, and the [`Choice`] of how a request clears it.

use crate::convergence::memory::Memory;
use crate::convergence::visit::Place;
use crate::declaration::{Attribute, Clear, Operation};
use crate::wire::request::explicit_null;
use tfsdk::Value;

/// How a request clears a removed argument.
#[derive(PartialEq)]
pub(super) enum Choice {
    /// The plan keeps its null, and the body follows the declared [`Clear`]. Without one, a full body omits the
    /// property, and a partial body has null, or `[]` for a list.
    Implicit,
    /// Any body has this value.
    Explicit(Value),
}

impl Choice {
    pub(super) fn null() -> Self {
        Self::Explicit(explicit_null())
    }

    pub(super) fn explicit_if_some(value: Option<Value>) -> Self {
        value.map_or(Self::Implicit, Self::Explicit)
    }

    /// The value for the plan from which the request is built.
    pub(super) fn into_planned(self) -> Value {
        match self {
            Self::Implicit => Value::Null,
            Self::Explicit(value) => value,
        }
    }
}

/// One removed argument.
pub(super) struct Removed<'a> {
    pub attribute: &'static Attribute,
    pub place: &'a Place<'a>,
    pub prior: &'a Value,
    /// The value that the server still has.
    pub stored: &'a Value,
    /// Whether it is a property of the body itself, and not of a nested object.
    pub is_top_level: bool,
    pub update: &'a Operation,
    pub memory: &'a Memory,
}

impl Removed<'_> {
    /// Whether the declaration states how the argument is cleared: by the mapping's `clear`, or as nullable.
    pub(super) fn has_declared_clear(&self) -> bool {
        self.attribute.clear != Clear::ByBody
    }
}

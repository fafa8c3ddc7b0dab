//! A rule between a resource's arguments, as a jq condition.

use super::{Attribute, AttributeMap};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Constraint {
    /// The address of the attribute whose value is the input, or each of its elements. Empty for all arguments.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub of: String,
    pub jq: String,
    /// The error for a configuration that breaks it.
    pub message: String,
    /// The address in the input at which the error points. Empty for the input itself.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub at: String,
}

impl Constraint {
    /// The address of the argument at which the error points; empty for the resource.
    pub fn subject(&self) -> String {
        let parts = [self.of.as_str(), &self.at];
        Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(".")
    }
}

impl AttributeMap {
    /// The attributes that lead to the one at `address`, and that one. `None` if there is none.
    pub fn chain_to(&self, address: &str) -> Option<Vec<&Attribute>> {
        let mut members = Some(self);
        let step = |name| {
            let attribute = members?.get(name)?;
            members = attribute.kind.object().map(|inner| &**inner);
            Some(attribute)
        };
        address.split('.').map(step).collect()
    }
}

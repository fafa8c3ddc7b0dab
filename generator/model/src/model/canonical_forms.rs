//! The jq expressions of the mapping's `equal`: values with the same canonical form are equal.

use super::{Attribute, AttributeMap, Provider};
use std::collections::HashSet;

impl Attribute {
    /// The expression whose input is its value.
    pub fn own_form(&self) -> Option<&str> {
        self.conversions.as_ref()?.equal.as_deref()
    }

    /// The resource's expression, whose input has all arguments with it.
    pub fn joint_form(&self) -> Option<&str> {
        self.conversions.as_ref()?.joint_equal.as_deref()
    }

    pub fn has_canonical_form(&self) -> bool {
        self.own_form().is_some() || self.joint_form().is_some()
    }
}

impl AttributeMap {
    /// Whether an attribute has an expression, at any depth.
    pub fn has_canonical_forms(&self) -> bool {
        has_any(self, &mut HashSet::new())
    }

    /// The arguments that the resource's expression is about.
    pub fn jointly_compared(&self) -> impl Iterator<Item = &str> {
        self.iter()
            .filter(|(_, attribute)| attribute.joint_form().is_some())
            .map(|(name, _)| name.as_str())
    }
}

impl Provider {
    pub(super) fn has_canonical_forms(&self) -> bool {
        let mut visited = HashSet::new();
        let mut resources = self.resources.values();
        resources.any(|resource| has_any(&resource.attributes, &mut visited))
    }
}

/// Many attributes may share one nested object, which is `visited` once.
fn has_any(attributes: &AttributeMap, visited: &mut HashSet<*const AttributeMap>) -> bool {
    if !visited.insert(std::ptr::from_ref(attributes)) {
        return false;
    }
    attributes.values().any(|attribute| {
        let members = attribute.kind.object();
        attribute.has_canonical_form() || members.is_some_and(|members| has_any(members, visited))
    })
}

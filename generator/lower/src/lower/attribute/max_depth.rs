//! Reports the mapping's `max_depth` on an attribute whose schema is not recursive, where it would have no effect.

use super::address::is_within;
use super::scope::Scope;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::ResourceMapping;
use crate::model::AttributeMap;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The addresses at which a schema has recurred under a `max_depth`.
#[derive(Debug, Default, PartialEq)]
pub struct Recursions(RefCell<BTreeSet<String>>);

impl Recursions {
    pub fn record(&self, address: String) {
        self.0.borrow_mut().insert(address);
    }

    /// Whether one is at or below `address`.
    pub fn any_within(&self, address: &str) -> bool {
        self.0.borrow().iter().any(|one| is_within(one, address))
    }
}

pub fn report(
    scope: &Scope,
    attributes: &AttributeMap,
    resource: &str,
    mapping: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    for (address, entry) in mapping.iter().flat_map(|entry| &entry.attributes) {
        let is_recursive = scope.overrides.recursions.any_within(address);
        // `overrides` reports unknown attribute names.
        if entry.max_depth.is_none() || is_recursive || attributes.find(address).is_none() {
            continue;
        }
        sink.push(
            Diagnostic::error(
                Code::MappingUnmatched,
                format!("`{address}` of `{resource}` is not recursive"),
            )
            .at(&entry.position.child("max_depth"), "has no effect")
            .help("remove `max_depth`, or move it to an attribute with a recursive schema"),
        );
    }
}

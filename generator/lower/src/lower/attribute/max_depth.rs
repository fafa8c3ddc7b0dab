//! Reports the mapping's `max_depth` on an attribute whose schema is not recursive, where it would have no effect.

use super::address::is_within;
use super::scope::Scope;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::ResourceMapping;
use crate::model::AttributeMap;

pub fn report(
    scope: &Scope,
    attributes: &AttributeMap,
    resource: &str,
    mapping: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let met = scope.overrides.recursions.borrow();
    for (address, entry) in mapping.iter().flat_map(|entry| &entry.attributes) {
        let inside = |place: &String| is_within(place, address);
        // `overrides` reports unknown attribute names.
        if entry.max_depth.is_none() || met.iter().any(inside) || attributes.find(address).is_none()
        {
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

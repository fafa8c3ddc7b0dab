//! `max_depth` of the mapping where no schema contains itself: it would have no effect.

use super::scope::Scope;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::ResourceMapping;
use crate::model::AttributeMap;

/// Tells of entries of `resource` that limit a depth which is none.
pub fn report(
    scope: &Scope,
    attributes: &AttributeMap,
    resource: &str,
    own: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let met = scope.wishes.met.borrow();
    for (address, entry) in own.iter().flat_map(|own| &own.attributes) {
        let inside = |place: &String| {
            let rest = place.strip_prefix(address.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        // A name that there is not is told where all entries are applied.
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

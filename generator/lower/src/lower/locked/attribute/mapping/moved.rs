//! Finds the properties that an edit of the mapping has given to another attribute. A locked attribute of such a
//! property is not retained, because the author has replaced it on purpose.
//!
//! ```text
//! new line    size: {from: disk.capacity}
//! moved       disk, capacity
//! ```

use crate::model::{Attribute, AttributeMap, Fact};
use std::collections::BTreeSet;

/// Each property name in the `from` and `to` paths that were added or removed since the lock was written.
pub fn moved_properties(locked: &AttributeMap, inferred: &AttributeMap) -> BTreeSet<String> {
    let (locked, inferred) = (at_any_depth(locked), at_any_depth(inferred));
    // The symmetric difference has the paths that only the lock or only the current mapping states.
    let mut paths = &mapped_paths(&locked) ^ &mapped_paths(&inferred);

    // A new `inferred: keep` lets the conventions pair properties again, for which the lock has separate attributes.
    if count_keeping_inference(&inferred) > count_keeping_inference(&locked) {
        let paired = inferred
            .iter()
            .filter(|attribute| attribute.is_conventional());
        paths.extend(paired.map(|attribute| attribute.wire.as_str()));
    }
    let properties = paths.into_iter().flat_map(|path| path.split('/'));
    properties.map(str::to_owned).collect()
}

/// The response and request paths of the attributes that have `from` or `to`.
fn mapped_paths<'a>(attributes: &[&'a Attribute]) -> BTreeSet<&'a str> {
    attributes
        .iter()
        .filter(|attribute| attribute.is(Fact::MappedFrom) || attribute.is(Fact::MappedTo))
        .flat_map(|attribute| [attribute.wire.as_str(), &attribute.sent_at])
        .collect()
}

/// The number of attributes with `inferred: keep`.
fn count_keeping_inference(attributes: &[&Attribute]) -> usize {
    let all = attributes.iter();
    all.filter(|attribute| attribute.is(Fact::KeepsInferred))
        .count()
}

fn at_any_depth(attributes: &AttributeMap) -> Vec<&Attribute> {
    let mut all = Vec::new();
    for attribute in attributes.values() {
        all.push(attribute);
        if let Some(members) = attribute.kind.object() {
            all.extend(at_any_depth(members));
        }
    }
    all
}

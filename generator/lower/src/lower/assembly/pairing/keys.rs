//! Rejects a result of the search that addresses or reads its object worse than conventions do.

use crate::model::{Presence, Resource};
use std::collections::BTreeSet;

/// Whether `paired` has one attribute for its parent's id and its own, searches a list for an optional key where
/// `known` has a required one, or takes a child for the object.
pub fn are_worse(paired: &Resource, known: Option<&Resource>) -> bool {
    let key = |resource: &Resource| Some(resource.attributes.find(resource.key()?)?.presence);
    let is_confused = BTreeSet::from_iter(&paired.import).len() < paired.import.len();
    let is_weaker = paired.operations.direct_read().is_none()
        && key(paired) == Some(Presence::OptionalComputed)
        && known.and_then(key) == Some(Presence::Required);
    is_confused
        || is_weaker
        || known.is_some_and(|known| reads_child(paired, known))
        || known.is_some() && matches_child(paired)
}

/// Whether `paired` looks for its object by a property of an element of one of its own lists, such as `cabins.0.name`.
fn matches_child(paired: &Resource) -> bool {
    let searches = paired.find.iter().chain(&paired.operations.read);
    let mut conditions = searches.flat_map(|search| &search.among);
    conditions.any(|(property, name)| {
        let mut others = paired
            .attributes
            .iter()
            .filter(|(other, _)| !name.starts_with(*other));
        others.any(|(_, list)| property.starts_with(&format!("/{}/0/", list.wire)))
    })
}

/// Whether `paired` reads the object from an element of one of its own lists, as a recursive schema allows.
fn reads_child(paired: &Resource, known: &Resource) -> bool {
    let (Some(read), Some(known_read)) = (
        paired.operations.direct_read(),
        known.operations.direct_read(),
    ) else {
        return false;
    };
    let mut attributes = paired.attributes.values();
    known_read.unwraps.is_empty()
        && attributes
            .any(|one| one.is_readable() && read.unwraps.starts_with(&format!("/{}/0", one.wire)))
}

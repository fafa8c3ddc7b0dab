//! Rejects a result of the search that addresses its object worse than conventions do.

use crate::mapping::Mapping;
use crate::mapping::version::Rule;
use crate::model::{Presence, Resource};
use std::collections::BTreeSet;

/// Whether `paired` has one attribute for its parent's id and its own, or searches a list for an optional key where
/// `known` has a required one.
pub fn are_worse(mapping: &Mapping, paired: &Resource, known: Option<&Resource>) -> bool {
    let key =
        |resource: &Resource| Some(resource.attributes.find(resource.import.last()?)?.presence);
    let is_confused = BTreeSet::from_iter(&paired.import).len() < paired.import.len();
    let is_weaker = paired.operations.direct_read().is_none()
        && key(paired) == Some(Presence::OptionalComputed)
        && known.and_then(key) == Some(Presence::Required);
    mapping.follows(Rule::SingleAttributes) && (is_confused || is_weaker)
}

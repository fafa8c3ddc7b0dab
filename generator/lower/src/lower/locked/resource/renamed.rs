//! Finds the locked form of a resource that the mapping has renamed, so that a new name changes nothing else.
//!
//! ```text
//! locked     acme_locker    POST /lockers
//! mapping    resources: {cabinet: /lockers}
//! ```

use crate::lower::context::Subject;
use crate::lower::locked::{Lock, without_prefix};
use crate::model::{Fact, Resource};

/// The name of the one locked resource that has the same create, and no entry of its own any more.
pub fn former_name<'a>(subject: Subject<'_>, lock: &Lock<'a>) -> Option<&'a str> {
    let (model, proposal) = (lock.previous?.model, subject.proposal);
    let (entry, create) = (subject.user_entry()?, proposal.create?);
    let type_name = format!("{}_{}", model.name, proposal.name);
    if model.resources.contains_key(&type_name) || entry.element.is_some() {
        return None;
    }
    let mut same = (model.resources.iter())
        .filter(|(_, locked)| has_own_create(locked))
        .filter(|(_, locked)| lock.index.all(&locked.operations.create).contains(&create))
        .map(|(type_name, _)| without_prefix(&model.name, type_name))
        .filter(|name| !subject.context.mapping.resources.contains_key(*name));
    same.next().filter(|_| same.next().is_none())
}

/// Variants share their create, and an element has its parent's update.
fn has_own_create(resource: &Resource) -> bool {
    resource.element.is_none() && !Fact::SplitVariant.is_among(&resource.reasons)
}

//! Scores a resource, so that the result of the pairing search can be compared with the one from path conventions.

use crate::infer::Proposal;
use crate::model::{Attribute, Presence, Resource, Returned, Sent};
use gen_search::{Origin, PATH, Step, Structure};

/// How many top-level arguments a resource sends, reads back and updates, and whether it has a delete and an id.
pub struct Score {
    arguments: usize,
    read: usize,
    updated: usize,
    has_delete: bool,
    has_id: bool,
}

impl Score {
    pub fn of(resource: &Resource, structure: &Structure) -> Self {
        let count = |test: &dyn Fn(&Attribute) -> bool| {
            let is_argument =
                |one: &&Attribute| one.presence.is_argument() && one.sent != Sent::OnUpdate;
            resource
                .attributes
                .values()
                .filter(is_argument)
                .filter(|one| test(one))
                .count()
        };
        let create = &resource.operations.create;
        let id = resource
            .key()
            .and_then(|name| resource.attributes.find(name));
        let is_shown = id.is_none_or(|one| {
            one.presence != Presence::Computed || one.returned != Returned::Never
        });
        Self {
            arguments: count(&|one| one.sent != Sent::Never),
            read: count(&|one| one.sent != Sent::Never && one.returned != Returned::Never),
            updated: count(&|one| !one.replaces),
            has_delete: resource.operations.delete.is_some(),
            has_id: is_shown && !needs_id_source(structure)
                || create.told.is_some()
                || resource.find.is_some(),
        }
    }

    /// Whether `self` is better in at least one respect, and worse in none.
    pub fn surpasses(&self, other: &Self) -> bool {
        let all = |one: &Self| {
            [
                one.arguments,
                one.read,
                one.updated,
                one.has_delete.into(),
                one.has_id.into(),
            ]
        };
        let (own, theirs) = (all(self), all(other));
        own != theirs && own.iter().zip(theirs).all(|(own, theirs)| *own >= theirs)
    }
}

/// Whether the provider would not find the new object's id by its name.
fn needs_id_source(structure: &Structure) -> bool {
    match &structure.key.origin {
        Origin::Told(steps) => {
            structure
                .create
                .unwrap
                .as_ref()
                .is_some_and(|place| !place.is_empty())
                || *steps != [structure.key.name.clone()]
        }
        Origin::Shown => true,
        _ => false,
    }
}

/// Whether the search found nothing that conventions might miss. This saves two trial lowerings.
pub fn adds_nothing(structure: &Structure, known: &Proposal, paired: &Proposal) -> bool {
    let steps = |one: &Proposal| [one.read, one.update, one.delete];
    let is_bare = |step: &Step| {
        let is_in_path = step
            .call
            .key
            .as_ref()
            .is_none_or(|(place, _)| place[0] == PATH);
        step.wrap.is_empty() && step.unwrap.as_ref().is_none_or(Vec::is_empty) && is_in_path
    };
    let mut all = [&structure.create, &structure.read]
        .into_iter()
        .chain(&structure.update);
    steps(known) == steps(paired)
        && structure.setters.is_empty()
        && !needs_id_source(structure)
        && all.all(is_bare)
}

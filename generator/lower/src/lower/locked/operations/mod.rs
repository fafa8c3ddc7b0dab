//! Gives each proposal (an inferred group of operations) the operations that its resource has in the lock. This runs
//! before the mapping's entries are applied, so those still win.
//!
//! ```text
//! locked      create: POST /teams    update: PUT /teams/{id}
//! inferred    create: POST /teams    update: PATCH /teams/{id}      the API has added the PATCH
//! restored    create: POST /teams    update: PUT /teams/{id}
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which proposal continues a locked resource? | `matching` |
//! | Which operations does it get? | `restored` |
//! | Which reasons and doubts go with them? | `reasons` |
//! | What is tried if the resource cannot be merged with those? | `fallbacks` |

pub mod fallbacks;
mod matching;
mod reasons;
mod restored;

use super::index::Index;
use super::{Lock, without_prefix};
use crate::infer::Proposal;
use crate::lexicon::writes;
use crate::lower::context::Context;
use crate::model::{Fact, Resource};
use std::collections::BTreeSet;

/// A resource of the lock, with the current document and mapping.
#[derive(Clone, Copy)]
struct LockedResource<'a> {
    context: Context<'a>,
    index: &'a Index,
    name: &'a str,
    resource: &'a Resource,
}

impl LockedResource<'_> {
    /// Lets the resource with the create of `proposal` inherit the locked names. A variant that was split from a
    /// `oneOf` shares its create with the others, so it cannot claim it.
    fn record_successor(self, proposal: &Proposal) {
        if let Some(create) = proposal.create
            && !Fact::SplitVariant.is_among(&self.resource.reasons)
        {
            self.context.objects.pinned.succeed(create, self.name);
        }
    }
}

/// Restores the locked operations. Returns the proposals that changed, as inference had them.
pub fn restore(
    context: Context<'_>,
    lock: &Lock<'_>,
    proposals: &mut Vec<Proposal>,
) -> Vec<Proposal> {
    let Some(previous) = lock.previous else {
        return Vec::new();
    };
    let resources = previous.model.resources.iter();
    // A resource that is a list element of its parent has no proposal of its own.
    let resources = resources.filter(|(_, resource)| resource.element.is_none());
    let creates = resources
        .clone()
        .flat_map(|(_, resource)| lock.index.all(&resource.operations.create));
    let locked_creates = BTreeSet::from_iter(creates.copied());

    let mut overruled = Vec::new();
    let mut visited = BTreeSet::new();
    for (type_name, resource) in resources {
        let name = without_prefix(&previous.model.name, type_name);
        let locked = LockedResource {
            context,
            index: &lock.index,
            name,
            resource,
        };
        let Some(position) = matching::find(locked, proposals, &locked_creates) else {
            // Inference proposes nothing for these operations any more, so the lock adds the proposal.
            if let Some(added) = restored::proposal(locked, None) {
                locked.record_successor(&added);
                visited.insert(proposals.len());
                proposals.push(added);
            }
            continue;
        };
        let proposal = &mut proposals[position];
        // A lookalike is another resource that only shares some operations, so it keeps its own.
        // The resources that were split from one `oneOf` share a proposal, which is restored once.
        if matching::is_lookalike(locked, proposal) || !visited.insert(position) {
            continue;
        }
        // `--update` accepts the inferred operations, provided that they still make a resource.
        let is_accepted = proposal.create.is_some() && lock.is_updated(name);
        if !is_accepted
            && !only_edited(context, &lock.index, resource, proposal)
            && let Some(restored) = restored::proposal(locked, Some(proposal))
        {
            overruled.push(std::mem::replace(proposal, restored));
        }
        locked.record_successor(proposal);
    }
    overruled
}

/// Whether the create of the `locked` resource only edits the object that the create of `proposal` makes, as a
/// `PUT /teams/{id}` with the title "Update a team" does. Nothing of the lock is kept then: the locked resource takes
/// the id as an argument, so its create would overwrite somebody else's object.
pub fn only_edited(
    context: Context<'_>,
    index: &Index,
    locked: &Resource,
    proposal: &Proposal,
) -> bool {
    let Some(locked_create) = index.operation(context.api, &locked.operations.create) else {
        return false;
    };
    let has_its_path = |operation: Option<usize>| {
        let operation = context.operation(operation);
        operation.is_some_and(|operation| operation.path == locked_create.path)
    };
    proposal.is(Fact::CreateElsewhere)
        && has_its_path(proposal.read)
        && !has_its_path(proposal.create)
        && writes::is_titled_as_edit(locked_create)
}

/// The indices of the create, read, update and delete.
fn lifecycle(proposal: &Proposal) -> [Option<usize>; 4] {
    [
        proposal.create,
        proposal.read,
        proposal.update,
        proposal.delete,
    ]
}

fn have_same_operations(left: &Proposal, right: &Proposal) -> bool {
    lifecycle(left) == lifecycle(right) && left.list == right.list
}

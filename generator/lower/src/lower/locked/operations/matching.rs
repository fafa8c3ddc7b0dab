//! Finds the proposal that continues a locked resource: that with its create, or else with its read, delete or list.
//!
//! ```text
//! locked `team`    create: POST /teams       read: GET /teams/{id}
//! proposal         create: POST /v2/teams    read: GET /teams/{id}      matches by its read
//! ```

use super::LockedResource;
use crate::infer::Proposal;
use crate::model::Operation;
use std::collections::BTreeSet;

/// The position of the proposal. `locked_creates` has the create operations of all locked resources.
pub(super) fn find(
    locked: LockedResource<'_>,
    proposals: &[Proposal],
    locked_creates: &BTreeSet<usize>,
) -> Option<usize> {
    let operations = &locked.resource.operations;
    let is_same = |proposed: Option<usize>, call: Option<&Operation>| match (proposed, call) {
        (Some(index), Some(call)) => locked.index.all(call).contains(&index),
        _ => false,
    };
    // A proposal with the create of another locked resource continues that one.
    let is_free = |proposal: &Proposal| {
        proposal
            .create
            .is_none_or(|create| !locked_creates.contains(&create))
    };
    let first_free = |test: &dyn Fn(&Proposal) -> bool| {
        proposals
            .iter()
            .position(|proposal| is_free(proposal) && test(proposal))
    };
    let (read, delete) = (operations.read.as_ref(), operations.delete.as_ref());
    let has_read = |proposal: &Proposal| is_same(proposal.read, read);
    if has_borrowed_create(locked)
        && let Some(position) = first_free(&has_read)
    {
        return Some(position);
    }

    let has_create =
        |position: &usize| is_same(proposals[*position].create, Some(&operations.create));
    let with_create = Vec::from_iter((0..proposals.len()).filter(has_create));
    // Operations that differ only in a fragment, as `POST /#CreateUser` and `POST /#CreateRole` do, have the same path
    // in the model. If several proposals have one of them, none is certain.
    let is_ambiguous = locked.index.all(&operations.create).len() > 1;
    match with_create[..] {
        [only] => return Some(only),
        _ if is_ambiguous => return None,
        [first, ..] => return Some(first),
        [] => {}
    }

    let has_delete = |proposal: &Proposal| is_same(proposal.delete, delete);
    // The locked resource searches a list, of which inference makes only a data source.
    let only_lists =
        |proposal: &Proposal| proposal.create.is_none() && is_same(proposal.list, read);
    first_free(&has_read)
        .or_else(|| first_free(&has_delete))
        .or_else(|| first_free(&only_lists))
}

/// Whether the mapping selects a proposal by `at`, keeps its read and names a create, which may be that of another proposal.
fn has_borrowed_create(locked: LockedResource<'_>) -> bool {
    let entry = locked.context.mapping.resources.get(locked.name);
    entry.is_some_and(|entry| entry.at.is_some() && entry.create.is_some() && entry.read.is_none())
}

/// Whether `proposal` is another resource, which only shares operations with one that the mapping defines by naming its
/// create and read. Such a proposal must not get the locked operations.
pub(super) fn is_lookalike(locked: LockedResource<'_>, proposal: &Proposal) -> bool {
    let Some(entry) = locked.context.mapping.resources.get(locked.name) else {
        return false;
    };
    // `at` is the path by which an entry selects an inferred proposal.
    let has_no_proposal = locked.resource.at.is_empty() && entry.at.is_none();
    let names_operations = entry.create.is_some() && entry.read.is_some();
    has_no_proposal && names_operations && proposal.name != locked.name
}

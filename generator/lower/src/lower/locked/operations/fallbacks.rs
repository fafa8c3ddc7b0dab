//! Gives smaller versions of a proposal, which are tried if the whole one cannot be merged with the locked resource.
//!
//! | Why the merge fails | Fallback |
//! | --- | --- |
//! | A new update needs a path parameter that no configuration has | [`without_new_operations`] |
//! | The read no longer returns the object | [`with_list_as_read`] |
//!
//! A proposal's reasons include facts that lowering branches on, so a removed operation takes its reasons with it.

use super::{have_same_operations, reasons};
use crate::infer::Proposal;
use crate::model::{Resource, Topic};

/// The proposal without the read and update that the `locked` resource lacks. `None` if that removes nothing.
pub fn without_new_operations(proposal: &Proposal, locked: &Resource) -> Option<Proposal> {
    let mut reduced = proposal.clone();
    if locked.operations.update.is_none() && reduced.update.is_some() {
        reduced.update = None;
        Topic::retract(&[Topic::UPDATE], &mut reduced.reasons);
    }
    let can_read = reduced.read.is_some() || reduced.list.is_some();
    if locked.operations.read.is_none() && can_read {
        (reduced.read, reduced.list) = (None, None);
        // That a resource has no read (`Fact::Unread`) is a fact about its create, so the locked ones are restored.
        Topic::retract(&[Topic::READ, Topic::CREATE], &mut reduced.reasons);
        reduced
            .reasons
            .extend(reasons::locked_facts(locked, Topic::CREATE));
    }
    (!have_same_operations(&reduced, proposal)).then_some(reduced)
}

/// The proposal that finds its object in the list. `None` unless it has both a read and a list.
pub fn with_list_as_read(proposal: &Proposal) -> Option<Proposal> {
    if proposal.read.is_none() || proposal.list.is_none() {
        return None;
    }
    let mut reduced = proposal.clone();
    reduced.read = None;
    Topic::retract(&[Topic::READ], &mut reduced.reasons);
    Some(reduced)
}

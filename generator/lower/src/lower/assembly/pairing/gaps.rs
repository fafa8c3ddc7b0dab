//! Selects the operations that the pairing search examines. The search is far slower than path conventions, so it skips
//! resources that are already complete.

use crate::infer::evidence::fields::Object;
use crate::infer::{self, Form, Proposal};
use crate::openapi::{Api, Operation};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// For each operation index, whether the operation belongs to no complete resource.
pub fn searchable_operations(api: &Api, proposals: &[Proposal]) -> Vec<bool> {
    // A path that differs from a resource's only in the names of its parameters is that resource again.
    let shape = |index: usize| {
        (
            api.operations[index].method,
            infer::key(&api.operations[index].path),
        )
    };
    let creates: BTreeMap<_, _> = proposals
        .iter()
        .filter_map(|one| Some((shape(one.create?), one.create?)))
        .into_map();
    let is_duplicate = |index: usize| creates.get(&shape(index)).is_some_and(|own| *own != index);
    let mut open = Vec::from_iter((0..api.operations.len()).map(|index| !is_duplicate(index)));
    open[crate::infer::proposable(api).len()..].fill(false);
    for proposal in proposals
        .iter()
        .filter(|one| is_complete(api, one).unwrap_or(false))
    {
        proposal.operations().for_each(|index| open[index] = false);
    }
    open
}

/// Whether it has all four operations, read and update have most of the create's fields, and the create returns them.
fn is_complete(api: &Api, proposal: &Proposal) -> Option<bool> {
    let [create, read, update, _] = [
        proposal.create?,
        proposal.read?,
        proposal.update?,
        proposal.delete?,
    ]
    .map(|index| &api.operations[index]);
    let inside = infer::inside(api, proposal);
    let returned = |operation: &Operation| {
        Some(Object::at(api, &infer::unwrap(api, operation.success()?, &inside).1).own)
    };
    let taken = |operation| Object::taken(api, operation, &proposal.noun).own;
    let (fields, shown) = (taken(create), returned(read)?);
    let has_most = |shared: usize| 2 * shared > fields.len();
    let is_named = proposal.form == Form::Singleton || create.path == read.path;
    let shows_object = is_named
        || returned(create)
            .is_some_and(|own| 2 * own.shared(&shown) > shown.len() || own.get("id").is_some());
    let below = format!("{}/", update.path);
    let sets_field = |other: &Operation| {
        other
            .path
            .strip_prefix(&below)
            .is_some_and(|rest| fields.get(rest).is_some())
    };
    // Conventions find the writes below an item's path.
    let lacks_setter = !update.path.ends_with('}') && api.operations.iter().any(sets_field);
    Some(
        !lacks_setter
            && has_most(fields.shared(&shown))
            && has_most(fields.shared(&taken(update)))
            && shows_object,
    )
}

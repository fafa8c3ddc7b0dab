//! Checks that a proposal's delete only undoes its create. The delete must have the same parents, and must not remove
//! an object that existed before.

use crate::infer::evidence::fields::own_key;
use crate::infer::{self, Form, Proposal, create, wording};
use crate::lexicon::{scopes, upserts};
use crate::model::{Fact, Topic, crosses_parents};
use crate::naming::{self, Verb};
use crate::openapi::{Api, Method, Operation};

/// Drops an update or delete below another parent, and the delete of a singleton that the create only edits.
pub fn drop_foreign_writes(api: &Api, create: &Operation, proposal: &mut Proposal) {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let crosses = |other: &Operation| crosses_parents(&create.path, &other.path);
    if at(proposal.update).is_some_and(crosses) {
        proposal.update = None;
        Topic::retract(&[Topic::UPDATE], &mut proposal.reasons);
    }
    let outlives = |delete: &Operation| {
        proposal.form == Form::Singleton && existed_before(api, create, delete, at(proposal.read))
    };
    if at(proposal.delete).is_some_and(|delete| crosses(delete) || outlives(delete)) {
        proposal.delete = None;
        Topic::retract(&[Topic::DELETE], &mut proposal.reasons);
    }
}

/// Whether the write of a singleton only edits an existing object, such as an account, which the delete would destroy.
fn existed_before(
    api: &Api,
    write: &Operation,
    delete: &Operation,
    read: Option<&Operation>,
) -> bool {
    let is_elsewhere = infer::key(&delete.path) != infer::key(&write.path);

    let is_root = infer::parameters(&write.path).is_empty();
    let is_caller = is_root && scopes::CALLERS.contains(&noun_of(write).to_lowercase().as_str());
    let has_own_id =
        || read.is_some_and(|read| create::returned(api, read, &read.path).contains("id"));
    let has_other_create = || {
        let below = format!("{}/", write.path.trim_end_matches('/'));
        api.operations.iter().any(|other| {
            let verb = other.path.strip_prefix(&below).and_then(Verb::of);
            other.method == Method::Post && verb == Some(Verb::Create)
        })
    };
    let may_only_edit = write.method != Method::Post && !wording::creates(write);
    may_only_edit && is_caller
        || wording::only_edits(write)
            && (is_caller || (is_elsewhere || is_root) && has_own_id() || has_other_create())
}

/// Whether a write on an item is described as an update and takes an id, which only an existing object has.
pub fn edits_by_id(write: &Operation) -> bool {
    let noun = noun_of(write);
    let key = infer::parameters(&write.path).pop().unwrap_or_default();
    let description = write.description.to_lowercase();
    let may_create = upserts::MAY_CREATE;
    own_key(&key, &noun) == Some("id")
        && wording::only_edits(write)
        && !may_create.iter().any(|one| description.contains(one))
}

/// The delete, if it is in another collection and no read confirms that it acts on the create's objects.
pub fn unconfirmed_delete<'a>(
    api: &'a Api,
    create: &Operation,
    proposal: &Proposal,
) -> Option<&'a Operation> {
    let delete = &api.operations[proposal.delete?];
    let is_elsewhere = infer::evidence::collection(create) != infer::evidence::collection(delete);
    (proposal.is(Fact::DeleteByEvidence)
        && is_elsewhere
        && proposal.read.is_none()
        && proposal.list.is_none())
    .then_some(delete)
}

/// Whether the create links an existing object to a parent, while the delete destroys the object itself.
pub fn deletes_linked_object(api: &Api, create: &Operation, proposal: &Proposal) -> bool {
    let Some(delete) = proposal.delete.map(|index| &api.operations[index]) else {
        return false;
    };
    let noun = noun_of(create);
    let takes_only_id = || {
        infer::flat_request(api, create).is_some_and(
            |one| matches!(one.properties(), [only] if own_key(&only.name, &noun) == Some("id")),
        )
    };
    let parents = infer::parameters(&create.path).len();
    let is_elsewhere = !infer::key(&delete.path).starts_with(&infer::key(&create.path));
    parents > 0
        && is_elsewhere
        && infer::parameters(&delete.path).len() <= parents
        && (super::intent::links_existing(create) || takes_only_id())
}

fn noun_of(operation: &Operation) -> String {
    let last = infer::fixed_segments(&operation.path).pop();
    last.map(naming::singular).unwrap_or_default()
}

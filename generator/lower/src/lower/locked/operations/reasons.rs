//! Gives a restored proposal the reasons of its locked operations. Reasons are more than text: lowering branches on the
//! facts among them, so those of a replaced operation must go with it.
//!
//! ```text
//! inferred    create: POST /keys        Fact::PostOnCollection
//! restored    create: PUT /keys/{id}    Fact::PutOnItem, "the lock keeps `PUT /keys/{id}`"
//! ```
//!
//! A *restored* proposal is the inferred one with the operations that its resource has in the lock.
//!
//! A `Topic` groups the reasons and doubts about one operation. A proposal's `form` says whether the resource is an
//! item of a collection or a singleton.

use super::{LockedResource, lifecycle};
use crate::infer::{Form, Proposal};
use crate::model::{Fact, Reason, Resource, Topic};

/// The facts of a proposal that lowering depends on, with the operation that each is about.
const FACTS: [(Fact, Topic); 14] = [
    (Fact::PostOnCollection, Topic::CREATE),
    (Fact::PostOnVerb, Topic::CREATE),
    (Fact::PostOnItem, Topic::CREATE),
    (Fact::PutOnItem, Topic::CREATE),
    (Fact::CreateElsewhere, Topic::CREATE),
    (Fact::Association, Topic::CREATE),
    (Fact::WholeSet, Topic::CREATE),
    (Fact::Assembled, Topic::CREATE),
    (Fact::Unread, Topic::CREATE),
    (Fact::ReadElsewhere, Topic::READ),
    (Fact::ReadByEvidence, Topic::READ),
    (Fact::UpdateBelow, Topic::UPDATE),
    (Fact::UpdateByEvidence, Topic::UPDATE),
    (Fact::DeleteByEvidence, Topic::DELETE),
];

/// The reasons of the `locked` resource that are [`FACTS`] about one operation.
pub(super) fn locked_facts(locked: &Resource, topic: Topic) -> impl Iterator<Item = Reason> {
    let is_about_topic = move |reason: &&Reason| {
        FACTS
            .iter()
            .any(|(fact, about)| *about == topic && reason.is(*fact))
    };
    locked.reasons.iter().filter(is_about_topic).cloned()
}

/// Updates the reasons, doubts and form of `restored`, which are still those of `inferred`.
pub(super) fn restore(locked: LockedResource<'_>, restored: &mut Proposal, inferred: &Proposal) {
    let topics = [Topic::CREATE, Topic::READ, Topic::UPDATE, Topic::DELETE];
    let operations = lifecycle(restored).into_iter().zip(lifecycle(inferred));
    for (topic, (operation, inferred_operation)) in topics.into_iter().zip(operations) {
        if operation != inferred_operation {
            replace(locked, restored, topic, operation);
        }
    }
    let locked_reasons = &locked.resource.reasons;
    // Inference derived the form from another read, or proposed only a data source.
    if restored.read != inferred.read || inferred.create.is_none() {
        // A locked resource that has a read, and no id in a path parameter (`FillsId`), is a singleton.
        let is_item = restored.read.is_none() || Fact::FillsId.is_among(locked_reasons);
        restored.form = if is_item { Form::Item } else { Form::Singleton };
        // Reasons such as "the path can only be read" explain a proposal that is only a data source.
        restored
            .reasons
            .retain(|reason| !reason.is_about(Topic::DATA_SOURCE));
    }
    // `WholeSet` says that the create writes a whole list at once, which need not hold for the locked create.
    // `replace` has left it, because its rule's id is of the topic `singleton`, not `create`.
    if restored.create != inferred.create && !Fact::WholeSet.is_among(locked_reasons) {
        restored.reasons.retain(|reason| !reason.is(Fact::WholeSet));
    }
    restore_pairing(locked.resource, restored, inferred);
}

/// Replaces the reasons and doubts about one operation with the locked ones.
fn replace(
    locked: LockedResource<'_>,
    restored: &mut Proposal,
    topic: Topic,
    operation: Option<usize>,
) {
    Topic::retract(&[topic], &mut restored.reasons);
    restored.doubts.retain(|doubt| !topic.has_rule(&doubt.rule));
    restored
        .reasons
        .extend(locked_facts(locked.resource, topic));
    let because = match operation {
        Some(index) => format!(
            "the lock keeps `{}`",
            locked.context.api.operations[index].call()
        ),
        None => "the lock keeps it without this operation".to_owned(),
    };
    restored.reasons.push(topic.because("locked", because));
}

/// Inference's search finds some resources by simulated requests, and stores its result as a mapping entry in
/// [`Fact::Paired`]. That entry is only valid with the operations that it names, so the locked one normally wins.
fn restore_pairing(locked: &Resource, restored: &mut Proposal, inferred: &Proposal) {
    let locked_pairing = locked.reasons.iter().find(|reason| reason.is(Fact::Paired));
    let inferred_position = restored
        .reasons
        .iter()
        .position(|reason| reason.is(Fact::Paired));
    let has_inferred_operations = lifecycle(restored) == lifecycle(inferred);
    let gains_update = locked.operations.update.is_none() && restored.update.is_some();
    match (locked_pairing, inferred_position) {
        // Only the inferred pairing covers the new update.
        (_, Some(_)) if gains_update && has_inferred_operations => {}
        (Some(pairing), Some(position)) => restored.reasons[position] = pairing.clone(),
        (Some(pairing), None) => restored.reasons.push(pairing.clone()),
        (None, Some(position)) if !has_inferred_operations => {
            restored.reasons.remove(position);
        }
        (None, _) => {}
    }
}

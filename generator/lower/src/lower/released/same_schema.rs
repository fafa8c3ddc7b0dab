//! Lets a resource of mapping version 2 gain an update only where its schema can stay as it was released.

use crate::infer::Proposal;
use crate::lower::attribute::presence;
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey, OperationKey};
use crate::mapping::version::Rule;
use crate::model::{Attribute, AttributeMap, Attributes, Fact, Kind, Resource, Topic};

/// The fate of an update operation that `infer::evidence` has added.
pub enum Update {
    /// The update stays, and [`conform`] restores these released attributes.
    Fits(Attributes),
    /// The update would change the schema. Holds the proposal without it.
    Dropped(Proposal),
}

/// Lowers the resource with and without its added update, and compares the schemas. `None` if no update was added.
/// `try_lower` makes a trial lowering.
pub fn check(
    subject: Subject<'_>,
    try_lower: fn(Subject<'_>) -> Option<Resource>,
) -> Option<Update> {
    let proposal = subject.proposal;
    let is_added = proposal.is(Fact::UpdateByEvidence)
        && !proposal.is(Fact::Assembled)
        && !subject.context.mapping.follows(Rule::OperationsByEvidence);
    if !is_added {
        return None;
    }
    let mut released = proposal.clone();
    Topic::retract(&[Topic::UPDATE], &mut released.reasons);
    if decided::in_operation(subject.step(|entry| &entry.update), &[OperationKey::Call]) {
        return Some(Update::Dropped(released));
    }
    released.update = None;
    let is_split = decided::in_entry(subject.entry, &[EntryKey::Variants]);
    // Both also run for a split resource, because a trial leaves notes in the context.
    let with_update = try_lower(subject);
    let without_update = try_lower(subject.with_proposal(&released));
    if is_split {
        return Some(Update::Dropped(released));
    }
    let both = with_update.zip(without_update);
    let fitting = both.and_then(|(mut new, old)| {
        let is_same = (&new.import, &new.waiting) == (&old.import, &old.waiting);
        (is_same && conform(&mut new.attributes, &old.attributes)).then_some(old.attributes)
    });
    Some(fitting.map_or(Update::Dropped(released), Update::Fits))
}

/// Restores the released presence and removal of optional arguments. Returns whether the schemas are then equal.
pub fn conform(new: &mut AttributeMap, old: &AttributeMap) -> bool {
    new.keys().eq(old.keys())
        && new
            .values_mut()
            .zip(old.values())
            .all(|(new, old)| conform_one(new, old))
}

fn conform_one(new: &mut Attribute, old: &Attribute) -> bool {
    if presence::is_optional(new.presence)
        && presence::is_optional(old.presence)
        && (new.presence, &new.reset) != (old.presence, &old.reset)
    {
        (new.presence, new.plan, new.reset) = (old.presence, old.plan, old.reset.clone());
        let topics = [Topic::PRESENCE, Topic::REMOVAL];
        Topic::retract(&topics, &mut new.reasons);
        let former = old
            .reasons
            .iter()
            .filter(|one| topics.iter().any(|topic| one.is_about(*topic)));
        new.reasons.extend(former.cloned());
    }
    (new.presence, new.sensitive, new.write_only) == (old.presence, old.sensitive, old.write_only)
        && (&new.default, &new.validators) == (&old.default, &old.validators)
        && conform_kind(&mut new.kind, &old.kind)
}

fn conform_kind(new: &mut Kind, old: &Kind) -> bool {
    match (new, old) {
        (Kind::Object(new), Kind::Object(old)) => conform(new, old),
        (Kind::List(new), Kind::List(old))
        | (Kind::Set(new), Kind::Set(old))
        | (Kind::Map(new), Kind::Map(old)) => conform_kind(new, old),
        (new, old) => new == old,
    }
}

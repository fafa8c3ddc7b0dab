//! Keeps the meaning that an unchanged `from` or `undocumented` had when the lock was written.
//!
//! Up to 0.1.5, such a line described the whole attribute by the properties that it names. Later releases edit the
//! inferred attribute instead. The lock shows which meaning its users have, and `--update` offers the other.

use crate::compare::equivalence;
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::overrides::settings::make_computed;
use crate::model::{Attribute, AttributeMap, Attributes, Fact, Presence, Resource};

/// Like [`keep`]. A request that always had the argument gets the locked one that is sent in its place.
pub fn keep_in_resource(locked: &Resource, resource: &mut Resource) {
    let edited = resource.attributes.clone();
    keep(&locked.attributes, &mut resource.attributes);
    for call in resource.operations.steps_mut().into_iter().flatten() {
        for name in &mut call.always {
            let (Some(before), Some(now)) = (edited.get(name), resource.attributes.get(name))
            else {
                continue;
            };
            if !is_sent(before) || is_sent(now) {
                continue;
            }
            let is_sent_there = |other: &Attribute| {
                is_sent(other) && request_pointer(other) == request_pointer(before)
            };
            if let Some((other, _)) = locked
                .attributes
                .iter()
                .find(|(_, other)| is_sent_there(other))
            {
                name.clone_from(other);
            }
        }
    }
}

/// Gives each of the `inferred` attributes, at any depth, the meaning that its line has in the lock.
pub fn keep(locked: &AttributeMap, inferred: &mut Attributes) {
    for (name, old) in locked.iter() {
        let Some(new) = inferred.get(name) else {
            continue;
        };
        if equivalence::attribute(old, new) {
            continue;
        }
        let mut kept = as_locked(old, new).unwrap_or_else(|| new.clone());
        if let (Some(old), Some(members)) = (old.kind.object(), kept.kind.object_mut()) {
            keep(old, members);
        }
        if kept != *new {
            inferred.insert(name.clone(), kept);
        }
    }
}

/// `None` if the line means the same in the lock.
fn as_locked(locked: &Attribute, inferred: &Attribute) -> Option<Attribute> {
    if !locked.mapped_keys().eq(inferred.mapped_keys()) || inferred.has_mapped("to") {
        return None;
    }
    let mut literal = inferred.clone();
    if only_picked_output(locked, inferred) {
        make_computed(&mut literal);
        (literal.plan, literal.sent, literal.reset) = (locked.plan, locked.sent, None);
    } else if was_read_where_sent(locked, inferred) {
        literal.wire.clone_from(&locked.wire);
    } else {
        return None;
    }
    literal.sent_at.clone_from(&locked.sent_at);
    Some(literal)
}

/// `size: {from: actual_size}` made `size` computed if `actual_size` is read-only.
fn only_picked_output(locked: &Attribute, inferred: &Attribute) -> bool {
    let states_presence = ["computed", "optional", "required", "default"]
        .iter()
        .any(|key| inferred.has_mapped(key));
    inferred.has_mapped("from")
        && locked.wire == inferred.wire
        && !states_presence
        && locked.presence == Presence::Computed
        && inferred.presence != Presence::Computed
}

/// `owner_id: {undocumented: true}` was read from `owner_id`, although the document has it at `owner.id`.
fn was_read_where_sent(locked: &Attribute, inferred: &Attribute) -> bool {
    let is_undocumented = inferred.is(Fact::MappedSchema) && inferred.has_mapped("undocumented");
    is_undocumented
        && !inferred.has_mapped("from")
        && locked.sent_at.is_empty()
        && locked.wire != inferred.wire
        && request_pointer(locked) == request_pointer(inferred)
}

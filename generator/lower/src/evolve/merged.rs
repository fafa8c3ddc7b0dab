//! The upgrade steps for values that mapping version 5 gives one place: the members of a former envelope, and a key
//! that had a second attribute.

use super::simulate;
use crate::infer::json_pointer;
use crate::model::{Attribute, Attributes, Fact, Kind, Migration, Presence, Resource};

/// Applies those steps to `stored`, and returns them.
pub(super) fn steps(old: &Resource, stored: &mut Attributes, new: &Resource) -> Vec<Migration> {
    let mut all = Vec::new();
    let before = stored.clone();
    for (name, attribute) in before
        .iter()
        .filter(|(name, _)| !new.attributes.contains_key(*name))
    {
        let steps = match &attribute.kind {
            Kind::Object(members) if is_envelope(attribute, new) => lift(name, members, stored),
            _ if is_second_key(attribute, old, new) => vec![Migration::Drop(name.clone())],
            _ => continue,
        };
        let applied = steps.iter().try_fold(stored.clone(), |state, step| {
            simulate::apply_step(&state, step)
        });
        if let Ok(after) = applied {
            *stored = after;
            all.extend(steps);
        }
    }
    all
}

fn is_envelope(attribute: &Attribute, new: &Resource) -> bool {
    let pointer = json_pointer::normalize(&attribute.wire);
    let mut calls = new.operations.steps().into_iter().flatten();
    Fact::NamedEnvelope.is_among(&new.reasons)
        && calls
            .any(|call| call.unwraps == pointer || json_pointer::normalize(&call.wraps) == pointer)
}

/// Moves the members to the top, unless a value there is already kept up to date.
fn lift(envelope: &str, members: &Attributes, stored: &Attributes) -> Vec<Migration> {
    let moved = members
        .iter()
        .filter(|(name, one)| one.presence != Presence::Constant && !stored.contains_key(*name));
    let moves = moved.map(|(name, _)| Migration::Move {
        from: format!("{envelope}.{name}"),
        to: name.clone(),
    });
    moves
        .chain([Migration::Drop(envelope.to_owned())])
        .collect()
}

/// Whether it only filled a path with the value of a property whose own attribute stays.
fn is_second_key(attribute: &Attribute, old: &Resource, new: &Resource) -> bool {
    let mut kept = old
        .attributes
        .iter()
        .filter(|(name, _)| new.attributes.contains_key(*name));
    attribute.presence == Presence::Computed
        && attribute.is(Fact::PathParameter)
        && kept.any(|(_, one)| one.wire == attribute.wire && one.is_readable())
}

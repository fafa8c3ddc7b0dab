//! Keeps the meaning that an unchanged `from`, `undocumented` or `order` had when the lock was written.
//!
//! Up to release 0.1.5, a `from` or `undocumented` was taken literally: it described the whole attribute by the properties that it
//! names. Later releases edit the inferred attribute instead. The lock shows which meaning its users have, and
//! `--update` offers the other.
//!
//! ```text
//! size: {from: actual_size}        requests take `size`, and `actual_size` is read-only
//!
//! literal meaning    `size` is computed from `actual_size`
//! edited meaning     `size` is an argument that is read back from `actual_size`
//! ```
//!
//! Before 0.2.0, `order` in a rule left an inferred set a set. It now gives a list, as in an entry.

use crate::compare::equivalence;
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::overrides::retype;
use crate::lower::overrides::settings::make_computed;
use crate::mapping::keys::{AttributeKey, SettingsKey};
use crate::mapping::{Container, Typed};
use crate::model::{Attribute, AttributeMap, Attributes, Fact, Kind, Presence, Resource};

/// Like [`keep`], and also corrects each request's `always`, the attributes that it sends although they are unchanged.
/// If such an argument has become computed, the locked attribute that sends the same property takes its place.
pub fn keep_in_resource(locked: &Resource, resource: &mut Resource) {
    let edited = resource.attributes.clone();
    keep(&locked.attributes, &mut resource.attributes);
    for call in resource.operations.steps_mut().into_iter().flatten() {
        for name in &mut call.always {
            if let Some(argument) = edited.get(name)
                && let Some(literal) = resource.attributes.get(name)
                && is_sent(argument)
                && !is_sent(literal)
                && let Some(substitute) = sent_at(&locked.attributes, &request_pointer(argument))
            {
                name.clone_from(substitute);
            }
        }
    }
}

/// The name of the attribute that requests have at `pointer`.
fn sent_at<'a>(attributes: &'a AttributeMap, pointer: &str) -> Option<&'a String> {
    let mut sent = attributes
        .iter()
        .filter(|(_, attribute)| is_sent(attribute));
    let (name, _) = sent.find(|(_, attribute)| request_pointer(attribute) == pointer)?;
    Some(name)
}

/// Gives each inferred attribute, at any depth, the meaning that its line has in the lock.
pub fn keep(locked_object: &AttributeMap, inferred_object: &mut Attributes) {
    for (name, locked) in locked_object.iter() {
        let Some(inferred) = inferred_object.get(name) else {
            continue;
        };
        if equivalence::attribute(locked, inferred) {
            continue;
        }
        let mut restored =
            with_literal_meaning(locked, inferred).unwrap_or_else(|| inferred.clone());
        if let Some(locked_members) = locked.kind.object()
            && let Some(members) = restored.kind.object_mut()
        {
            keep(locked_members, members);
        }
        // Several attributes may share one nested object. Inserting would copy it, so an equal attribute is left alone.
        if restored != *inferred {
            inferred_object.insert(name.clone(), restored);
        }
    }
}

/// The inferred attribute as the literal meaning gives it. `None` if the author has changed the line's keys, or if the
/// lock shows no literal meaning.
fn with_literal_meaning(locked: &Attribute, inferred: &Attribute) -> Option<Attribute> {
    if !locked.mapped_keys().eq(inferred.mapped_keys()) || inferred.has_mapped(AttributeKey::To) {
        return None;
    }
    let mut literal = inferred.clone();
    if let Kind::List(element) = &inferred.kind
        && was_ordered_set(locked, inferred)
    {
        literal.kind = Kind::Set(element.clone());
        return Some(literal);
    }
    if was_computed_by_from(locked, inferred) {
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

/// Whether the lock has the first literal meaning: `size: {from: actual_size}` made `size` computed, because
/// `actual_size` is read-only. `wire` is an attribute's property in responses.
fn was_computed_by_from(locked: &Attribute, inferred: &Attribute) -> bool {
    let states_presence = inferred.has_any_mapped(&[
        &SettingsKey::Computed,
        &SettingsKey::Optional,
        &SettingsKey::Required,
        &SettingsKey::Default,
    ]);
    inferred.has_mapped(AttributeKey::From)
        && locked.wire == inferred.wire
        && !states_presence
        && locked.presence == Presence::Computed
        && inferred.presence != Presence::Computed
}

/// Whether the lock has the second literal meaning: `owner_id: {undocumented: true}` was read from `owner_id`, although
/// responses have it at `owner.id`. An empty `sent_at` means that requests and responses have the same path.
fn was_read_where_sent(locked: &Attribute, inferred: &Attribute) -> bool {
    let is_undocumented =
        inferred.is(Fact::MappedSchema) && inferred.has_mapped(AttributeKey::Undocumented);
    is_undocumented
        && !inferred.has_mapped(AttributeKey::From)
        && locked.sent_at.is_empty()
        && locked.wire != inferred.wire
        && request_pointer(locked) == request_pointer(inferred)
}

/// Whether the lock has a set under an unchanged `order`, and the elements still allow one.
fn was_ordered_set(locked: &Attribute, inferred: &Attribute) -> bool {
    inferred.has_mapped(SettingsKey::Order)
        && !inferred.has_mapped(SettingsKey::Type)
        && matches!(locked.kind, Kind::Set(_))
        && locked.equality == inferred.equality
        && retype::fits(inferred, Typed::Many(Container::Set, None))
}

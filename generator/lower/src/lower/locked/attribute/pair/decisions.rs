//! Combines a locked attribute with the inferred one, decision by decision.
//!
//! The result starts as the inferred attribute. Each step then restores one locked decision, unless the mapping makes
//! that decision or the API does not allow it.
//!
//! ```text
//! locked      tags: list, sensitive, updated in place
//! inferred    tags: set, forces replacement, with a new description
//! combined    tags: list, sensitive, updated in place if the update still takes it, with the new description
//! ```
//!
//! `mapped` has a flag for each decision that the mapping makes, and `place` has the property's schemas in the current
//! document.

use super::{Pair, presence};
use crate::lower::locked::attribute::{Usage, kinds, validators};
use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::model::{Attribute, Equality, Fact, Kind, Presence, Returned, Sent};

/// The inferred attribute with the decisions that the lock keeps. Its members are still the inferred ones.
pub fn combine(pair: Pair<'_>, place: &Place<'_>) -> Attribute {
    let Pair { locked, mapped, .. } = pair;
    let mut merged = pair.inferred.clone();
    keep_type(pair, &mut merged);
    keep_equality(pair, &mut merged);
    // A `oneOf` variant has no property, but existing states identify it by its `wire` name.
    if !mapped.name && is_variant(locked) {
        merged.wire.clone_from(&locked.wire);
    }
    let is_decided = mapped.sensitivity || merged.is(Fact::DismissedSecret);
    if !is_decided && locked.sensitive && !merged.sensitive {
        (merged.sensitive, merged.example) = (true, None);
    }
    // The remaining decisions are about requests and configurations, which a data source's results are not part of.
    if pair.merge.usage == Usage::Read {
        return merged;
    }

    if !mapped.location {
        keep_returned(locked, place, &mut merged);
        keep_sent(pair, place, &mut merged);
    }
    if !mapped.presence {
        presence::keep(pair, place, &mut merged);
    }
    // No update can change a value by which it locates the object.
    let locates_object = pair.inferred.is(Fact::QueryScope) || pair.inferred.is(Fact::UpsertKey);
    if !mapped.replacement && !locked.replaces && !locates_object {
        leave_replacement_to_parent(pair, &mut merged);
        keep_update_in_place(locked, place, &mut merged);
    }
    if !mapped.validators && locked.presence.is_argument() {
        validators::drop_new(&locked.validators, &mut merged.validators);
    }
    merged
}

/// Whether the attribute is a `oneOf` variant, whose members the API has directly in the enclosing object.
fn is_variant(attribute: &Attribute) -> bool {
    attribute.inline
}

fn keep_type(
    Pair {
        locked,
        inferred,
        mapped,
        ..
    }: Pair<'_>,
    merged: &mut Attribute,
) {
    if !mapped.kind && !mapped.list_or_set && kinds::are_compatible(&locked.kind, &inferred.kind) {
        merged.kind = kinds::combined(&locked.kind, &inferred.kind);
    }
}

/// Keeps the rule for comparing values, such as ignoring case. A stricter one would show differences in plans.
fn keep_equality(pair: Pair<'_>, merged: &mut Attribute) {
    let locked = pair.locked;
    // The inferred rule belongs to the inferred type.
    let has_locked_type = merged.kind != pair.inferred.kind;
    let was_lenient = match locked.equality {
        Equality::Exact => false,
        // The members of its elements are merged later, and may differ.
        Equality::Unordered => matches!(merged.kind, Kind::List(_)),
        _ => locked.kind == merged.kind,
    };
    let stays_lenient = was_lenient && !is_comparison_mapped(pair);
    if has_locked_type || stays_lenient {
        merged.equality = locked.equality.clone();
    }
}

fn is_comparison_mapped(pair: Pair<'_>) -> bool {
    pair.mapped.equality || pair.mapped.list_or_set
}

/// Keeps reading the attribute back while responses have it, and keeps a secret unread.
fn keep_returned(locked: &Attribute, place: &Place<'_>, merged: &mut Attribute) {
    // Responses may mask a secret. A value that child resources change after the create would show as drift.
    let must_stay_unread = merged.is_known_secret() || merged.is(Fact::ChangedByChildren);
    match locked.returned {
        Returned::Always if place.returns(&merged.api_kind()) && !must_stay_unread => {
            merged.returned = Returned::Always;
        }
        // A server may return a secret as a hash, which would never equal the configured value.
        Returned::Never if locked.is_known_secret() && is_sent(locked) => {
            merged.returned = Returned::Never
        }
        _ => {}
    }
}

/// Keeps the attribute in each request that had it and still has its property.
fn keep_sent(pair: Pair<'_>, place: &Place<'_>, merged: &mut Attribute) {
    let locked = pair.locked;
    if !is_sent(locked) || merged.presence == Presence::Computed {
        return;
    }
    let inferred_in_create = is_in_create(merged.sent) && !stays_out_of_create(locked, place);
    let locked_in_create = is_in_create(locked.sent) && place.create.exists();
    let locked_in_update =
        is_in_update(locked.sent) && pair.merge.had_update && place.is_updatable();

    let in_create = inferred_in_create || locked_in_create;
    let in_update = is_in_update(merged.sent) || locked_in_update;
    merged.sent = match (in_create, in_update) {
        (true, true) => Sent::Always,
        (true, false) => Sent::OnCreate,
        (false, true) => Sent::OnUpdate,
        (false, false) => Sent::Never,
    };
}

/// An object that only the update sent stays out of the create, which may require more of its members.
fn stays_out_of_create(locked: &Attribute, place: &Place<'_>) -> bool {
    let is_object_property = locked.kind.object().is_some() && !is_variant(locked);
    let update_suffices = place.is_updatable() && !place.is_required();
    locked.sent == Sent::OnUpdate && is_object_property && update_suffices
}

fn is_in_create(sent: Sent) -> bool {
    matches!(sent, Sent::Always | Sent::OnCreate)
}

fn is_in_update(sent: Sent) -> bool {
    matches!(sent, Sent::Always | Sent::OnUpdate)
}

/// If any change of the enclosing object forces replacement, a member need not. It is sent whenever that object is.
fn leave_replacement_to_parent(pair: Pair<'_>, merged: &mut Attribute) {
    if pair.scope.replaces && merged.replaces && is_sent(pair.locked) {
        merged.replaces = false;
        merged.sent = Sent::Always;
    }
}

/// Keeps an attribute from starting to force replacement while the update takes it.
fn keep_update_in_place(locked: &Attribute, place: &Place<'_>, merged: &mut Attribute) {
    let is_updated = place.is_updatable() && is_in_update(merged.sent);
    // A computed attribute was never updated, so the lock is no evidence that an update works.
    if is_updated && locked.presence != Presence::Computed {
        merged.replaces = false;
    }
}

/// Matches the elements of a list by the locked key, while the merged members have it. By another key or by position,
/// an unchanged configuration would move the server's values from one element to another.
pub fn keep_element_key(pair: Pair<'_>, merged: &mut Attribute) {
    if is_comparison_mapped(pair) {
        return;
    }
    let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = &pair.locked.equality else {
        return;
    };
    let (Kind::List(_), Some(members)) = (&merged.kind, merged.kind.object()) else {
        return;
    };
    // The key is the name of a member, or that of its property.
    let by_property = || members.values().find(|member| member.wire == *key);
    let key_member = members.get(key).or_else(by_property);
    if key_member.is_some_and(|member| member.kind.is_scalar()) {
        merged.equality = pair.locked.equality.clone();
    }
}

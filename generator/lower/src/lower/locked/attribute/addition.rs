//! Adds an attribute that only inference has to a locked object, so that existing configurations stay valid and send
//! what they sent before.
//!
//! ```text
//! inferred                                                added as
//! colour: optional                                        optional
//! region: required, although the create does not need it  optional
//! owner_id, sent at `owner.id` like the locked `owner`    not added
//! kind: a constant that the create does not need          not added
//! card, a new variant of a `oneOf`                        without the members that other attributes send
//! ```

use super::object::Scope;
use super::omission::leave_to_server;
use super::{Merge, Usage, validators};
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::lower::locked::requirements;
use crate::model::{Attribute, AttributeMap, Kind, Presence, Sent};

/// The other members of the object that gains an attribute.
#[derive(Clone, Copy)]
pub struct Siblings<'a> {
    pub locked: &'a AttributeMap,
    /// Those that have been merged or added so far.
    pub merged: &'a AttributeMap,
}

/// The attribute to add for the `inferred` one. `None` if it would break existing configurations.
pub fn adapted(
    merge: &Merge<'_>,
    name: &str,
    inferred: &Attribute,
    siblings: Siblings<'_>,
    scope: &Scope<'_>,
) -> Option<Attribute> {
    let inferred_address = scope.inferred_address(name);
    let is_decided_by_mapping = inferred.is_mapped() || merge.mapping.redefines(&inferred_address);
    // An earlier merge adapted it, and the result did not fit the document.
    let has_failed_to_fit = merge.misfits.contains(&scope.address(name));
    // The results of a data source cannot break a configuration.
    if merge.usage == Usage::Read || is_decided_by_mapping || has_failed_to_fit {
        return Some(inferred.clone());
    }
    // It would only fill a parameter or a request that the lock has discarded.
    if merge.requests.unused.contains(&inferred_address) {
        return None;
    }
    // It is a variant of a `oneOf`, which no existing configuration selects.
    if inferred.is_form() {
        return Some(without_duplicates(inferred, scope));
    }
    if is_already_sent(inferred, siblings.merged, scope) || could_never_be_sent(inferred, scope) {
        return None;
    }
    with_harmless_presence(inferred, siblings.locked, scope)
}

/// The new `variant` of a `oneOf` without the members whose properties an existing attribute sends. A `whole` variant,
/// such as the string in "a string or a list", has no properties in the enclosing object.
fn without_duplicates(variant: &Attribute, scope: &Scope<'_>) -> Attribute {
    let is_duplicate = |member: &Attribute| {
        is_sent(member) && scope.sent_pointers.contains(&request_pointer(member))
    };
    let mut added = variant.clone();
    if !variant.whole
        && let Some(members) = added.kind.object_mut()
        && members.values().any(is_duplicate)
    {
        members.retain(|_, member| !is_duplicate(member));
        validators::drop_dangling(members);
    }
    added
}

/// Whether an existing attribute sends the same property, a part of it or the object around it. An `inline`
/// attribute, such as a variant or the map of additional properties, has no property of its own in the request.
fn is_already_sent(attribute: &Attribute, siblings: &AttributeMap, scope: &Scope<'_>) -> bool {
    if !is_sent(attribute) || attribute.inline {
        return false;
    }
    scope.sent_pointers.contains(&request_pointer(attribute))
        || overlaps(&attribute.request_path(), siblings)
}

/// Whether a member of `object` is sent at, above or below the request `path`.
fn overlaps(path: &[String], object: &AttributeMap) -> bool {
    let mut sent = object.values().filter(|member| is_sent(member));
    sent.any(|member| match &member.kind {
        // The members of a variant are properties of the same JSON object.
        Kind::Object(variant) if member.inline && !member.whole => overlaps(path, variant),
        _ if member.inline => false,
        _ => {
            let member_path = member.request_path();
            member_path.starts_with(path) || path.starts_with(&member_path)
        }
    })
}

/// Whether only the create takes the attribute, while only the update sends the nested object around it.
fn could_never_be_sent(attribute: &Attribute, scope: &Scope<'_>) -> bool {
    let is_object_update_only = !scope.place.create.exists() && scope.place.update.exists();
    !scope.is_root()
        && is_object_update_only
        && is_sent(attribute)
        && attribute.sent == Sent::OnCreate
}

/// The attribute with a presence that asks nothing of existing configurations, as far as the API allows that. `None`
/// if it must not be added.
fn with_harmless_presence(
    inferred: &Attribute,
    locked_siblings: &AttributeMap,
    scope: &Scope<'_>,
) -> Option<Attribute> {
    let place = scope.place.of(inferred);
    let is_optional_in_api = place.is_writable() && !place.is_required();
    // The mapping may decide the presence of the enclosing object's members as a whole.
    let may_be_omitted = is_optional_in_api && !scope.mapped.presence;
    let mut added = inferred.clone();
    match inferred.presence {
        // A new constant would change the requests of existing configurations.
        Presence::Constant if may_be_omitted => return None,
        Presence::Required if may_be_omitted => leave_to_server(&mut added),
        // `fit::mend` sends it as a constant, so that users need not set it.
        Presence::Required if is_implied_tag(inferred, locked_siblings, &scope.place) => {
            return None;
        }
        // An argument is *enforced* if its `reset` makes the provider plan the default while it is not configured. That
        // would overwrite the secret of an existing object.
        _ if added.sensitive && added.is_enforced() => added.reset = None,
        _ => {}
    }
    Some(added)
}

/// Whether the attribute only selects a variant of the create's body, and the `locked` attributes imply which: a locked
/// `number` implies `type: "card"` if only the card variant has a number.
fn is_implied_tag(attribute: &Attribute, locked: &AttributeMap, place: &Place<'_>) -> bool {
    let mut variants = requirements::of(place.api, &place.create);
    let property = attribute.request_property();
    let is_tag = variants.len() > 1 && variants.iter().all(|variant| variant.has_tag(&property));
    let sent = Vec::from_iter(locked.values().filter(|member| is_sent(member)));
    // `sort` returns whether one variant fits the sent attributes better than all others.
    is_tag && requirements::sort(&mut variants, sent.into_iter())
}

//! Keeps an object flat if the lock has it so and the document has turned it into a `oneOf`. The members of all variants
//! then stay side by side, where existing configurations have them.
//!
//! ```text
//! locked      payment {number}
//! inferred    payment {card {number}, transfer {iban}}
//! flattened   payment {number, iban}
//! ```

use super::{inline_members, properties};
use crate::lower::attribute::only_values::has_one_value;
use crate::lower::locked::attribute::constants::is_added_tag;
use crate::lower::locked::attribute::omission::leave_to_server;
use crate::model::{Attribute, AttributeMap, Attributes, Literal, PlanRule, Presence, Validator};
use std::collections::BTreeSet;
use std::mem::discriminant;
use tfsdk_conventions::collections::OrderBy;

/// The `inferred` object with the members of its variants in place of the variants. `None` unless the `locked` object
/// has such members and no variants.
pub fn flattened(locked: &AttributeMap, inferred: &Attributes) -> Option<Attributes> {
    let variants = Vec::from_iter(inferred.values().filter_map(inline_members));
    // These are the locked properties that the inferred object does not have directly.
    let missing = &properties(locked) - &properties(inferred);
    let have_moved_into_variants = variants.iter().any(|variant| has_any(variant, &missing));
    if !have_moved_into_variants || locked.values().any(Attribute::is_form) {
        return None;
    }

    let common = inferred.iter().filter(|(_, member)| !member.is_form());
    let common = common.map(|(name, member)| (name.clone(), member.clone()));
    let mut flat = AttributeMap::from_iter(common);
    for name in BTreeSet::from_iter(variants.iter().flat_map(|variant| variant.keys())) {
        let occurrences = Vec::from_iter(variants.iter().filter_map(|variant| variant.get(name)));
        let has_property = |member: &&Attribute| member.wire == occurrences[0].wire;
        // A member that all variants share already has the name or the property.
        if flat.contains_key(name) || flat.values().any(|member| has_property(&member)) {
            continue;
        }
        let locked_member = locked.values().find(has_property);
        if let Some(member) = combined(&occurrences, variants.len(), locked_member) {
            flat.insert(name.clone(), member);
        }
    }
    // Variants may have variants themselves.
    let flat = flat.into();
    Some(flattened(locked, &flat).unwrap_or(flat))
}

/// Whether the variant, or a variant inside it, has one of the `wanted` properties.
fn has_any(variant: &AttributeMap, wanted: &BTreeSet<&str>) -> bool {
    let mut nested = variant.values().filter_map(inline_members);
    !properties(variant).is_disjoint(wanted) || nested.any(|inner| has_any(inner, wanted))
}

/// Combines the `occurrences` of one member in several variants into an attribute that suits all variants.
fn combined(
    occurrences: &[&Attribute],
    variant_count: usize,
    locked: Option<&Attribute>,
) -> Option<Attribute> {
    let is_constant = |member: &&Attribute| has_one_value(member);
    // A discriminator is only exposed if the lock has it.
    if occurrences.iter().any(is_constant) {
        return discriminator(occurrences, locked?);
    }
    let has_locked_type = |member: &&Attribute| {
        locked.is_some_and(|locked| discriminant(&locked.kind) == discriminant(&member.kind))
    };
    let of_locked_type = occurrences.iter().copied().find(has_locked_type);
    let mut member = of_locked_type.or(occurrences.first().copied())?.clone();

    let is_alike_in_all = occurrences.len() == variant_count
        && occurrences
            .iter()
            .all(|other| other.presence == member.presence);
    let is_always_sent =
        member.presence == Presence::Required || member.default.is_some() || member.is_enforced();
    // A value that one variant requires or defaults must not be sent with the others.
    if is_always_sent && !is_alike_in_all {
        leave_to_server(&mut member);
    }
    // The limits of one variant would reject valid values of another.
    let validators_differ = occurrences
        .iter()
        .any(|other| other.validators != member.validators);
    if validators_differ {
        member.validators.clear();
    }
    Some(member)
}

/// Turns constants such as `type: "card"` and `type: "transfer"` into one argument with those values. `None` lets the
/// `locked` attribute stay as it is.
fn discriminator(constants: &[&Attribute], locked: &Attribute) -> Option<Attribute> {
    let Some(Literal::String(locked_tag)) = &locked.default else {
        return None;
    };
    let tags = constants.iter().map(|member| match &member.default {
        Some(Literal::String(tag)) if has_one_value(member) => Some(tag.clone()),
        _ => None,
    });
    let tags = tags.collect::<Option<BTreeSet<_>>>()?;
    // One value leaves nothing to choose. A tag that the lock added itself is never read back, so it stays a constant.
    if tags.len() < 2 || is_added_tag(locked) {
        return None;
    }
    // The locked value goes first, because examples use the first one.
    let mut values = Vec::from_iter(tags);
    values.order_by_key(|tag| tag != locked_tag);
    Some(Attribute {
        presence: Presence::Required,
        default: None,
        plan: PlanRule::AsConfigured,
        validators: vec![Validator::OneOf(values)],
        // Nothing shows that an update can switch the variant.
        replaces: true,
        ..constants[0].clone()
    })
}

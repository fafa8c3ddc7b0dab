//! Keeps a plain object of the previous model (the lock) flat after the document has made it a `oneOf`: the members of
//! all variants stay side by side.

use super::decisions::{is_added_tag, leave_to_server};
use super::pairs::wires;
use crate::model::{Attribute, AttributeMap, Attributes, Literal, Presence, Validator};
use std::collections::BTreeSet;
use std::mem::discriminant;

/// Returns the `inferred` object with the members of its variants in place of the variants. `None` unless the `locked`
/// object has such members and no variants.
pub fn of(locked: &AttributeMap, inferred: &Attributes) -> Option<Attributes> {
    let variants = inferred.values().filter(|one| one.is_form() && !one.whole);
    let variants = Vec::from_iter(variants.filter_map(|one| one.kind.object()));
    let missing = &wires(locked) - &wires(inferred);
    let has_members = variants.iter().any(|one| has_any(one, &missing));
    if !has_members || locked.values().any(Attribute::is_form) {
        return None;
    }
    let non_variants = inferred.iter().filter(|(_, one)| !one.is_form());
    let mut all =
        AttributeMap::from_iter(non_variants.map(|(name, one)| (name.clone(), one.clone())));
    for name in BTreeSet::from_iter(variants.iter().flat_map(|one| one.keys())) {
        let occurrences = Vec::from_iter(variants.iter().filter_map(|one| one.get(name)));
        let former = locked.values().find(|one| one.wire == occurrences[0].wire);
        if all.values().all(|one| one.wire != occurrences[0].wire) && !all.contains_key(name) {
            all.extend(member(&occurrences, variants.len(), former).map(|one| (name.clone(), one)));
        }
    }
    let all = all.into();
    Some(of(locked, &all).unwrap_or(all))
}

fn has_any(variant: &AttributeMap, wanted: &BTreeSet<&str>) -> bool {
    let inner = variant.values().filter(|one| one.is_form() && !one.whole);
    !wires(variant).is_disjoint(wanted)
        || inner
            .filter_map(|one| one.kind.object())
            .any(|one| has_any(one, wanted))
}

/// Combines the `occurrences` of one member in some of the `count` variants into one attribute.
fn member(
    occurrences: &[&Attribute],
    count: usize,
    locked: Option<&Attribute>,
) -> Option<Attribute> {
    if occurrences
        .iter()
        .any(|one| one.presence == Presence::Constant)
    {
        return discriminator(occurrences, locked.filter(|one| !is_added_tag(one))?);
    }
    let has_type = |one: &&&Attribute| {
        locked.is_some_and(|own| discriminant(&own.kind) == discriminant(&one.kind))
    };
    let mut member = (*occurrences.iter().find(has_type).or(occurrences.first())?).clone();
    let is_shared = occurrences.len() == count
        && occurrences
            .iter()
            .all(|one| one.presence == member.presence);
    let is_always_sent =
        member.presence == Presence::Required || member.default.is_some() || member.is_enforced();
    if is_always_sent && !is_shared {
        leave_to_server(&mut member);
    }
    if occurrences
        .iter()
        .any(|one| one.validators != member.validators)
    {
        member.validators.clear();
    }
    Some(member)
}

/// An enum argument of the variants' constants. `None` lets the `locked` attribute stay as it is.
fn discriminator(occurrences: &[&Attribute], locked: &Attribute) -> Option<Attribute> {
    let tags = occurrences.iter().map(|one| match &one.default {
        Some(Literal::String(tag)) if one.presence == Presence::Constant => Some(tag.clone()),
        _ => None,
    });
    let tags = tags
        .collect::<Option<BTreeSet<_>>>()
        .filter(|all| all.len() > 1)?;
    let Some(Literal::String(locked_tag)) = &locked.default else {
        return None;
    };
    // The locked value goes first, because examples use the first one.
    let mut values = Vec::from_iter(tags);
    values.sort_by_key(|one| one != locked_tag);
    Some(Attribute {
        presence: Presence::Required,
        default: None,
        validators: vec![Validator::OneOf(values)],
        // Nothing shows that an update can switch the variant.
        replaces: true,
        ..occurrences[0].clone()
    })
}

//! Keeps the variants of a `oneOf` apart in an object that the lock (the previous model) holds flat. An unconfigured
//! argument keeps its prior value, so without a conflict a change to a new variant would still send the old one.

use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::lower::locked::requirements::{self, Requirements};
use crate::model::{Attribute, AttributeMap, Presence, Validator};

/// Makes each new argument conflict with those that share no variant with it, and keeps the conflicts of earlier runs.
/// No existing configuration sets a new argument, so none becomes invalid.
pub fn add_conflicts(locked: &AttributeMap, merged: &mut AttributeMap, place: &Place<'_>) {
    let may_conflict =
        |name: &str| (locked.get(name)).is_none_or(|one| conflicts(one).next().is_some());
    let optional = merged.iter().filter(|(_, one)| is_optional_property(one));
    let optional = Vec::from_iter(optional.map(|(name, _)| name.clone()));
    if !optional.iter().any(|name| may_conflict(name)) {
        return;
    }
    let variants = requirements::of(place.api, place.request());
    for name in optional.iter().filter(|name| may_conflict(name)) {
        let is_allowed = |other: &String| {
            (locked.get(name)).is_none_or(|one| conflicts(one).any(|known| known == other))
        };
        let own = &merged[name.as_str()];
        let rivals = optional.iter().filter(|other| {
            is_allowed(other)
                && conflicts(own).all(|known| known != *other)
                && are_rivals(&variants, own, &merged[other.as_str()])
        });
        let rivals = Vec::from_iter(rivals.cloned());
        if !rivals.is_empty()
            && let Some(own) = merged.get_mut(name)
        {
            own.validators.push(Validator::ConflictsWith(rivals));
        }
    }
}

fn is_optional_property(attribute: &Attribute) -> bool {
    let is_optional = matches!(
        attribute.presence,
        Presence::Optional | Presence::OptionalComputed
    );
    is_optional && is_sent(attribute) && !attribute.inline && attribute.default.is_none()
}

fn conflicts(attribute: &Attribute) -> impl Iterator<Item = &String> {
    attribute.validators.iter().flat_map(|one| match one {
        Validator::ConflictsWith(names) | Validator::ExactlyOneOf(names) => &names[..],
        _ => &[],
    })
}

/// Whether each is in some variant, and no variant has both.
fn are_rivals(variants: &[Requirements], one: &Attribute, other: &Attribute) -> bool {
    let properties = [one.request_property(), other.request_property()];
    let is_in_some = |property: &String| variants.iter().any(|variant| variant.has(property));
    let has_both = |variant: &Requirements| properties.iter().all(|one| variant.has(one));
    properties.iter().all(is_in_some) && !variants.iter().any(has_both)
}

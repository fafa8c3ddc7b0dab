//! Keeps the variants of a `oneOf` apart in an object that stays flat because of the lock.
//!
//! An argument that is not configured keeps its prior value. Without a conflict, a change to a new variant would
//! therefore still send the properties of the old one.
//!
//! ```text
//! document    oneOf: [{number}, {iban}]
//! locked      number
//! merged      number, iban (ConflictsWith number)
//! ```

use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::lower::locked::requirements::{self, Requirements};
use crate::model::{Attribute, AttributeMap, Presence, Validator};

/// Makes each new argument conflict with those that share no variant with it, and keeps the conflicts of earlier runs.
/// No existing configuration sets a new argument, so none becomes invalid.
pub fn add(locked: &AttributeMap, merged: &mut AttributeMap, place: &Place<'_>) {
    let optional = merged
        .iter()
        .filter(|(_, member)| is_optional_property(member));
    let optional = Vec::from_iter(optional.map(|(name, _)| name.clone()));
    // A new argument may get any conflict, and a locked one only those that it had. `may_have_conflicts` tests the same
    // for all siblings at once, so that most objects need no look at the document.
    let may_conflict = |name: &String, other: &String| match locked.get(name) {
        Some(existing) => has_conflict(existing, other),
        None => true,
    };
    let may_have_conflicts = |name: &&String| match locked.get(*name) {
        Some(existing) => conflicts(existing).next().is_some(),
        None => true,
    };
    let candidates = Vec::from_iter(optional.iter().filter(may_have_conflicts));
    if candidates.is_empty() {
        return;
    }

    let variants = requirements::of(place.api, place.request());
    for name in candidates {
        let argument = &merged[name.as_str()];
        let excluded = optional.iter().filter(|other| {
            may_conflict(name, other)
                && !has_conflict(argument, other)
                && exclude_each_other(&variants, argument, &merged[other.as_str()])
        });
        let excluded = Vec::from_iter(excluded.cloned());
        if !excluded.is_empty()
            && let Some(argument) = merged.get_mut(name)
        {
            argument.validators.push(Validator::ConflictsWith(excluded));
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

/// The siblings that may not be set together with the attribute.
fn conflicts(attribute: &Attribute) -> impl Iterator<Item = &String> {
    attribute
        .validators
        .iter()
        .flat_map(|validator| match validator {
            Validator::ConflictsWith(names) | Validator::ExactlyOneOf(names) => &names[..],
            _ => &[],
        })
}

fn has_conflict(attribute: &Attribute, sibling: &String) -> bool {
    conflicts(attribute).any(|name| name == sibling)
}

/// Whether each is in some variant, and no variant has both.
fn exclude_each_other(variants: &[Requirements], left: &Attribute, right: &Attribute) -> bool {
    let properties = [left.request_property(), right.request_property()];
    let is_in_some = |property: &String| variants.iter().any(|variant| variant.has(property));
    let has_both = |variant: &Requirements| properties.iter().all(|name| variant.has(name));
    properties.iter().all(is_in_some) && !variants.iter().any(has_both)
}

//! Defers the mapping's entries for attributes that only the lock has under that name. Lowering rejects them as unknown,
//! so they are taken out before it, and applied after the merge.
//!
//! ```text
//! locked      title
//! inferred    name
//! mapping     attributes: {title: {sensitive: true}}      applied once the merge has restored `title`
//! ```

use super::attempt::Attempt;
use crate::diagnostic::Sink;
use crate::lower::overrides::{self, Entries, renaming};
use crate::mapping::ResourceMapping;
use crate::model::{Attribute, Fact, Resource};

/// Removes such entries from the resource's `entry`, and returns them by their locked addresses. `None` if it has none.
pub fn take(attempt: Attempt<'_>, entry: &mut ResourceMapping) -> Option<Entries> {
    // A lowering without attribute entries shows which names inference has.
    let without_attributes = ResourceMapping {
        attributes: Default::default(),
        ..entry.clone()
    };
    let inferred = attempt
        .lower_with(Some(&without_attributes))?
        .outcome
        .attributes;
    let is_locked = |address: &str| attempt.locked.attributes.find(address).is_some();

    let (mut taken, mut deferred) = (Vec::new(), Entries::default());
    for (address, settings) in &entry.attributes {
        // Lowering accepts an entry that creates its attribute (`extra`, `from` or `to`), or names an inferred one.
        let defines_attribute = settings.extra || settings.from.is_some() || settings.to.is_some();
        if defines_attribute || inferred.find(address).is_some() {
            continue;
        }
        let mut settings = settings.clone();
        let renamed = renaming::followed(address, entry);
        if is_locked(&renamed) {
            // The lock already has the effect of any `rename`.
            settings.rename = None;
            deferred.insert(renamed, settings);
        } else if is_locked(address) {
            // Any `rename` is new, and is applied after the merge.
            deferred.insert(address.clone(), settings);
        } else {
            continue;
        }
        taken.push(address.clone());
    }
    entry
        .attributes
        .retain(|address, _| !taken.contains(address));
    (!taken.is_empty()).then_some(deferred)
}

/// Applies the `deferred` entries to the merged resource, which the mapping calls `name`.
pub fn apply(deferred: &ResourceMapping, name: &str, merged: &mut Resource, sink: &mut Sink) {
    if deferred.attributes.is_empty() {
        return;
    }
    let mut entries = deferred.attributes.clone();
    for (address, settings) in &mut entries {
        // The locked attribute may have these reasons from an earlier run.
        if let Some(attribute) = merged.attributes.find(address) {
            settings
                .reasons
                .retain(|reason| !attribute.reasons.contains(reason));
        }
    }
    overrides::entry::apply(&mut merged.attributes, name, &entries, sink);
    renaming::follow(merged, deferred);
    // `Fact::Kept` marks what the lock has decided. Here it would depend on whether an earlier run has already renamed
    // the attribute, so it is removed to make both runs write the same model.
    for address in entries.keys() {
        if let Some(attribute) = merged
            .attributes
            .find_mut(&renaming::followed(address, deferred))
        {
            unmark(attribute);
        }
    }
}

/// Removes `Fact::Kept` from the attribute and its members.
fn unmark(attribute: &mut Attribute) {
    attribute.reasons.retain(|reason| !reason.is(Fact::Kept));
    if let Some(members) = attribute.kind.object_mut() {
        members.values_mut().for_each(unmark);
    }
}

//! Keeps `erased` from warning of the properties that the plan removes on purpose. They are matched by name alone, at any
//! step of a path: if the plan removes `password`, then `login/password` is no loss either.

use super::erased::last_step;
use crate::declaration::Resource;
use crate::resource::ownership::shared_collections::is_in_foreign_element;
use crate::resource::write::DESCEND;
use crate::value::{at, pointer};
use crate::wire::request::{Content, Decision, Effect, address};
use std::collections::BTreeSet;

/// Takes the properties that the write removes on purpose, and their members, out of `paths`.
pub(super) fn forget_removed(
    declaration: &'static Resource,
    decision: &Decision,
    paths: &mut BTreeSet<String>,
) {
    let content = decision.content();
    let mut removed = Vec::new();
    decision.walk(&mut |attribute, chain, step| {
        if step.effect(attribute) == Effect::Remove
            || is_dropped_write_only(declaration, content, &address(chain))
        {
            removed.push(pointer::of_attribute(attribute));
            // The API has the members of an inline attribute directly in the parent object.
            if attribute.inline {
                removed.extend(attribute.kind.members().iter().map(pointer::of_attribute));
            }
        }
        DESCEND
    });
    let is_removed = |step: &str| removed.iter().any(|place| last_step(place) == step);
    // Removing `password` from Terraform's element does not explain its loss in someone else's.
    paths.retain(|path| {
        !path.split('/').any(is_removed) || is_in_foreign_element(declaration, path, content.prior)
    });
}

/// A write-only value is never in the state, so only its version shows that it was configured before.
fn is_dropped_write_only(
    declaration: &'static Resource,
    content: Content<'_>,
    address: &str,
) -> bool {
    let mut versions = declaration.binding.versions.iter();
    let was_sent = versions
        .any(|(secret, version)| *secret == address && !at(content.prior, version).is_null());
    was_sent && at(content.config, address).is_null()
}

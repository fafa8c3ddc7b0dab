//! What a create or an update needs to know of its write-only arguments (*secrets*), and what it records of them.

use super::{can_clear, digest_input, path};
use crate::convergence::observations::chain;
use crate::declaration::{Resource, Sent};
use crate::resource::RestResource;
use crate::value::{at, digest};
use crate::wire::request::Content;
use std::collections::BTreeMap;
use tfsdk::Value;

/// After a write, replaces `digests` by those of the values in `config`. A secret with a configured version needs none.
pub(crate) fn remember(
    declaration: &Resource,
    config: &Value,
    digests: &mut BTreeMap<String, String>,
) {
    let earlier = std::mem::take(digests);
    for (secret, version) in declaration.binding.versions {
        if !at(config, version).is_null() {
            continue;
        }
        let earlier = earlier.get(*secret);
        let is_create_only = || {
            chain(declaration, &path(secret))
                .iter()
                .any(|attribute| attribute.sent == Sent::OnCreate)
        };
        let digest = match digest_input(at(config, secret)) {
            // The digest of an unchanged value is kept. A new one would have another salt, and so change the private
            // state.
            Some(text) if earlier.is_some_and(|digest| digest::matches(digest, &text)) => {
                earlier.cloned()
            }
            Some(text) => digest::of(&text),
            // The object keeps a create-only value that is no longer configured.
            None if is_create_only() => earlier.cloned(),
            None => None,
        };
        if let Some(digest) = digest {
            digests.insert((*secret).to_owned(), digest);
        }
    }
}

/// The write-only values that an update clears: they are no longer configured, and their version changes.
pub(crate) fn removed_secrets(
    resource: &RestResource,
    content: Content<'_>,
) -> impl Iterator<Item = &'static str> {
    let versions = resource.declaration.binding.versions.iter();
    let removed = versions.filter(move |(secret, version)| {
        let prior = at(content.prior, version);
        at(content.config, secret).is_null()
            && !prior.is_null()
            && at(content.plan, version) != prior
            && can_clear(resource, secret)
    });
    removed.map(|(secret, _)| *secret)
}

/// The write-only attributes whose version does not change, each with the address of its version attribute.
pub(crate) fn unchanged(
    declaration: &Resource,
    plan: &Value,
    prior: &Value,
) -> Vec<(&'static str, &'static str)> {
    let all = declaration.binding.versions.iter().copied();
    all.filter(|(_, version)| {
        !at(plan, version).is_null() && at(plan, version) == at(prior, version)
    })
    .collect()
}

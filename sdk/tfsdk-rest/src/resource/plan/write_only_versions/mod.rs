//! Tracks write-only arguments (*secrets*), such as `password_wo`. The state cannot hold such a value, so no plan would
//! show its change. Each therefore has a *version attribute*, such as `password_wo_version`, which rises with each new
//! value. The private state keeps a salted *digest* of the value that was last sent, to compare with.
//!
//! The declaration's `versions` pairs the address of each secret with that of its version attribute.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which version does a plan get, and does that replace the object? | `planned` |
//! | Which secrets does an update clear or keep, and which digests does a write leave? | `written` |

mod planned;
mod written;

pub(crate) use planned::plan_versions;
pub(crate) use written::{remember, removed_secrets, unchanged};

use crate::convergence::observations::chain;
use crate::declaration::{Attribute, Clear, Resource};
use crate::private_state::Record;
use crate::resource::{RestResource, write};
use crate::value::{at, digest, put, untyped};
use std::collections::BTreeMap;
use tfsdk::{AttributePath, Value};

/// Converts an address such as `auth.password` to Terraform's path.
pub(crate) fn path(name: &str) -> AttributePath {
    let steps = name.split('.');
    steps.fold(AttributePath::root(), |path, step| path.attribute(step))
}

/// `prior` with the values of `plan` that the object has already, although an earlier release of the provider has stored
/// them in another way: the first version of a value that has become write-only, and a value that has ceased to be so.
pub(super) fn with_sent_values(
    resource: &Resource,
    record: &Record,
    prior: &Value,
    plan: &Value,
) -> Value {
    let versions = resource.binding.versions.iter();
    let untracked = versions.filter(|(secret, _)| record.untracked.contains(*secret));
    let first_versions = untracked.map(|(_, version)| *version);
    let sent = record.write_only.iter().filter(|(address, sent)| {
        digest_input(at(plan, address)).is_some_and(|text| digest::matches(sent, &text))
    });
    let mut completed = prior.clone();
    for address in first_versions.chain(sent.map(|(address, _)| address.as_str())) {
        put(&mut completed, address, at(plan, address).clone());
    }
    completed
}

/// The digest of the create-only `secret` in the `former` state, of a release in which it was not write-only. Any other
/// secret is simply sent again with its first version.
pub(crate) fn digest_of_former(
    resource: &Resource,
    secret: &str,
    former: &Value,
) -> Option<String> {
    let versions = resource.binding.versions.iter();
    let (_, version) = versions.copied().find(|(address, _)| *address == secret)?;
    let around_version = chain(resource, &path(version));
    if !around_version.iter().any(|attribute| attribute.replaces) {
        return None;
    }
    digest::of(&digest_input(at(former, secret))?)
}

/// Whether `config` has a known value for `secret` that does not match its entry in `digests`.
pub(crate) fn differs_from_sent(
    digests: &BTreeMap<String, String>,
    secret: &str,
    config: &Value,
) -> bool {
    let both = digests.get(secret).zip(digest_input(at(config, secret)));
    both.is_some_and(|(sent, configured)| !digest::matches(sent, &configured))
}

/// Whether the mapping says how to clear the write-only value at `address`, and an update can do that.
fn can_clear(resource: &RestResource, address: &str) -> bool {
    let chain = chain(resource.declaration, &path(address));
    let has_clear_value =
        |attribute: &&Attribute| matches!(attribute.clear, Clear::Null | Clear::Empty);
    chain.last().is_some_and(has_clear_value) && write::check::can_update(resource, &chain)
}

/// The JSON text to digest; `None` for a null or unknown value.
fn digest_input(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        value if !value.is_wholly_known() => None,
        value => Some(untyped::json(value).ok()?.to_string()),
    }
}

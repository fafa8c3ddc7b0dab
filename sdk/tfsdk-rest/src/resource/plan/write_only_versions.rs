//! Plans the version attribute of each write-only argument (a *secret*), so that a new value causes an update. The state
//! cannot hold the value, so the private state keeps a salted digest to compare with.
//!
//! | `password_wo` | `password_wo_version`, which was 1 |
//! | --- | --- |
//! | Matches the digest | 1 |
//! | Has changed | 2, with a replacement if no update can send it |
//! | Is no longer configured | null if an update can clear it, and otherwise 1 |
//! | Any, and the configuration sets the version | As configured |
//!
//! A create-only secret without a digest, as after an import, keeps its version, because a new one would replace the
//! object on a guess. `record` is the private state.

use crate::convergence::observations::chain;
use crate::declaration::{Attribute, Clear, Resource, Sent};
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::write::{self, warn_of_fixed};
use crate::value::{at, declared, digest, put, untyped};
use crate::wire::request::{Content, is_of_another_variant};
use std::collections::BTreeMap;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Diagnostics, Number, Value};

pub(crate) fn plan_versions(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    if request.config.is_null() {
        return;
    }
    for (address, version_address) in resource.declaration.binding.versions {
        // These are the version attribute and the objects around it.
        let around_version = chain(resource.declaration, &path(version_address));
        let secret = Secret {
            resource,
            record,
            address,
            version_address,
            value: at(request.config, address),
            configured_version: at(request.config, version_address),
            prior_version: at(request.prior, version_address),
            is_new_object: request.prior.is_null(),
            is_create_only: around_version.iter().any(|attribute| attribute.replaces),
        };
        let version = secret.planned_version(&response.plan, &mut response.diagnostics);
        if secret.changes_with(&version) {
            secret.replace_unless_updatable(response);
        }
        put(&mut response.plan, version_address, version);
    }
}

/// One write-only argument in a plan.
struct Secret<'a> {
    resource: &'a RestResource,
    record: &'a Record,
    address: &'static str,
    version_address: &'static str,
    /// The secret in the configuration.
    value: &'a Value,
    configured_version: &'a Value,
    prior_version: &'a Value,
    is_new_object: bool,
    is_create_only: bool,
}

impl Secret<'_> {
    fn planned_version(&self, plan: &Value, diagnostics: &mut Diagnostics) -> Value {
        let known_value = digest_input(self.value);
        let needs_replacement_to_change = self.is_create_only && !self.is_new_object;
        let was_imported = self.record.was_imported();
        // An earlier release has sent the value, and kept no digest. The secret gets its first version and digest, for
        // which `replacement` plans no replacement.
        let starts_tracking = needs_replacement_to_change
            && self.is_untracked()
            && !was_imported
            && known_value.is_some();
        if starts_tracking {
            warn_of_tracking(self.address, diagnostics);
        }

        if !self.configured_version.is_null() {
            return self.configured_version.clone();
        }
        if let (Some(digest), Some(known_value)) = (self.digest(), &known_value)
            && digest::matches(digest, known_value)
        {
            return self.prior_version.clone();
        }
        if starts_tracking {
            return next(self.prior_version);
        }
        // A new version would replace the object, although the value may be the same.
        if needs_replacement_to_change && (was_imported || !self.can_detect_change()) {
            if was_imported && !self.value.is_null() {
                warn_of_no_tracking(self.address, self.version_address, diagnostics);
            }
            return self.prior_version.clone();
        }
        if !self.value.is_wholly_known() {
            return Value::unknown();
        }
        if known_value.is_some() {
            return next(self.prior_version);
        }
        // The secret is not configured.
        if is_in_other_variant(self.resource.declaration, self.address, plan)
            || can_clear(self.resource, self.address)
        {
            return Value::Null;
        }
        self.prior_version.clone()
    }

    /// The digest of the value that was last sent. Terraform plans the new object of a replacement with the private state
    /// of the old one, whose digest must not count.
    fn digest(&self) -> Option<&String> {
        if self.is_new_object {
            return None;
        }
        self.record.write_only.get(self.address)
    }

    /// Whether an earlier release of the provider may have sent the value, when it had no version attribute.
    fn is_untracked(&self) -> bool {
        self.record.untracked.contains(self.address)
    }

    /// Whether there is anything to compare with: the knowledge that Terraform has created the object without the
    /// secret, or a digest, or a prior version if the user sets the versions.
    fn can_detect_change(&self) -> bool {
        let was_created_without_secret =
            self.record.created && self.prior_version.is_null() && !self.is_untracked();
        if was_created_without_secret {
            return true;
        }
        if self.configured_version.is_null() {
            self.digest().is_some()
        } else {
            !self.prior_version.is_null()
        }
    }

    /// Whether the planned `version` means that an existing object is to get another value of the secret.
    fn changes_with(&self, version: &Value) -> bool {
        !self.is_new_object
            && self.can_detect_change()
            && version != self.prior_version
            && !self.value.is_null()
    }

    /// Plans a replacement for a changed secret that no update can send. An imported object may have the value already,
    /// so it only gets a warning, unless the user has raised the version.
    fn replace_unless_updatable(&self, response: &mut ModifyPlanResponse) {
        let chain = chain(self.resource.declaration, &path(self.address));
        if !self.is_create_only && write::check::can_update(self.resource, &chain) {
            return;
        }
        if self.record.was_imported() && self.configured_version.is_null() {
            warn_of_fixed(&chain, &mut response.diagnostics);
        } else {
            response.requires_replace.push(path(self.version_address));
        }
    }
}

fn warn_of_tracking(secret: &str, diagnostics: &mut Diagnostics) {
    let detail = format!(
        "The provider cannot tell whether `{secret}` has changed, and takes the object to have the configured \
         value. From now on, a change replaces the object."
    );
    diagnostics.warning("A write-only value is tracked from now on", detail);
}

fn warn_of_no_tracking(secret: &str, version: &str, diagnostics: &mut Diagnostics) {
    let detail = format!(
        "No plan notices a change of `{secret}`, which the import could not read. Set `{version}`, and raise \
         it to replace the object with a new value."
    );
    diagnostics.warning("A write-only value is not tracked", detail);
}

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

/// Converts an address such as `auth.password` to Terraform's path.
pub(crate) fn path(name: &str) -> AttributePath {
    let steps = name.split('.');
    steps.fold(AttributePath::root(), |path, step| path.attribute(step))
}

/// Whether the mapping says how to clear the write-only value at `address`, and an update can do that.
fn can_clear(resource: &RestResource, address: &str) -> bool {
    let chain = chain(resource.declaration, &path(address));
    let has_clear_value =
        |attribute: &&Attribute| matches!(attribute.clear, Clear::Null | Clear::Empty);
    chain.last().is_some_and(has_clear_value) && write::check::can_update(resource, &chain)
}

/// Whether the secret at `address` belongs to another variant of a union than the one that `plan` selects.
fn is_in_other_variant(resource: &Resource, address: &str, plan: &Value) -> bool {
    let parent = address
        .rsplit_once('.')
        .map_or(plan, |(outer, _)| at(plan, outer));
    declared(resource.attributes, address)
        .is_some_and(|attribute| is_of_another_variant(attribute, parent))
}

fn next(prior: &Value) -> Value {
    let prior = prior.as_number().and_then(Number::to_i64).unwrap_or(0);
    Value::from(prior.saturating_add(1))
}

/// The JSON text to digest; `None` for a null or unknown value.
fn digest_input(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        value if !value.is_wholly_known() => None,
        value => Some(untyped::json(value).ok()?.to_string()),
    }
}

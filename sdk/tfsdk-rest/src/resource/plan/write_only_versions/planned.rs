//! Plans the version attribute of each write-only argument (a *secret*), so that a new value causes an update. The first
//! row that applies decides:
//!
//! | [`Case`] | `password_wo` | `password_wo_version`, which was 1 |
//! | --- | --- | --- |
//! | `VersionConfigured` | Any, if the version is configured | As configured |
//! | `Unchanged` | Matches the digest | 1 |
//! | `FirstTracked` | Is create-only, and was sent by a release that kept neither it nor a digest | 2, without a replacement |
//! | `Undetectable` | Is create-only, and the object is imported or has no digest | 1: a new one would replace it on a guess |
//! | `Unknown` | Is not known yet | Unknown |
//! | `NewValue` | Has another value | 2, with a replacement if no update can send it |
//! | `Unconfigured` | Is null | Null if the apply clears it, and otherwise 1 |
//!
//! `record` is the private state.

use super::{can_clear, digest_input, path};
use crate::convergence::observations::chain;
use crate::declaration::Resource;
use crate::failure::Warning;
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::write::{self, warn_of_fixed};
use crate::value::{at, declared, digest, put};
use crate::wire::request::is_of_another_variant;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{Diagnostics, Number, Value};

enum Case {
    VersionConfigured,
    Unchanged,
    FirstTracked,
    Undetectable,
    Unknown,
    NewValue,
    Unconfigured,
}

pub(crate) fn plan_versions(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let is_destroy = request.config.is_null();
    if is_destroy {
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
        // The warning also applies if users set the version themselves.
        if self.starts_tracking() && self.digest().is_none() {
            warn_of_tracking(self.address, diagnostics);
        }
        match self.case() {
            Case::VersionConfigured => self.configured_version.clone(),
            Case::Unchanged => self.prior_version.clone(),
            // `replacement` withdraws the replacement for a first version.
            Case::FirstTracked | Case::NewValue => next(self.prior_version),
            Case::Undetectable => {
                if self.record.was_imported() && !self.value.is_null() {
                    warn_of_no_tracking(self.address, self.version_address, diagnostics);
                }
                self.prior_version.clone()
            }
            Case::Unknown => Value::unknown(),
            Case::Unconfigured if self.is_cleared_by(plan) => Value::Null,
            Case::Unconfigured => self.prior_version.clone(),
        }
    }

    fn case(&self) -> Case {
        let known_value = digest_input(self.value);
        if !self.configured_version.is_null() {
            Case::VersionConfigured
        } else if let (Some(digest), Some(known_value)) = (self.digest(), &known_value)
            && digest::matches(digest, known_value)
        {
            Case::Unchanged
        } else if self.starts_tracking() {
            Case::FirstTracked
        } else if self.new_version_replaces_object()
            && (self.record.was_imported() || !self.can_detect_change())
        {
            Case::Undetectable
        } else if !self.value.is_wholly_known() {
            Case::Unknown
        } else if known_value.is_some() {
            Case::NewValue
        } else {
            Case::Unconfigured
        }
    }

    fn new_version_replaces_object(&self) -> bool {
        self.is_create_only && !self.is_new_object
    }

    /// Whether the object is taken to have the configured value, because an earlier release has created it with one.
    fn starts_tracking(&self) -> bool {
        self.new_version_replaces_object()
            && self.is_untracked()
            && !self.record.was_imported()
            && digest_input(self.value).is_some()
    }

    /// Whether the object loses the secret: `plan` selects another variant of its union, or an update can clear it.
    fn is_cleared_by(&self, plan: &Value) -> bool {
        is_in_other_variant(self.resource.declaration, self.address, plan)
            || can_clear(self.resource, self.address)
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
    Warning::StateOnly.report(
        "A write-only value is tracked from now on",
        detail,
        diagnostics,
    );
}

fn warn_of_no_tracking(secret: &str, version: &str, diagnostics: &mut Diagnostics) {
    let detail = format!(
        "No plan notices a change of `{secret}`, which the import could not read. Set `{version}`, and raise \
         it to replace the object with a new value."
    );
    Warning::StateOnly.report("A write-only value is not tracked", detail, diagnostics);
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

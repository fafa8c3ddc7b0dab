//! Plans the version attribute of each write-only argument, such as `password_wo_version`, so that a new value causes
//! an update. The state cannot hold the value, so the private state keeps a salted digest to compare with.

use crate::convergence::observations::chain;
use crate::declaration::{Attribute, Clear, Resource, Sent};
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::write::{self, warn_of_fixed};
use crate::value::{at, declared, digest, put, untyped};
use crate::wire::request::{Content, is_of_another_variant};
use std::collections::BTreeMap;
use tfsdk::collect::IntoMap as _;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Diagnostics, Number, Value};

/// Increments each automatic version whose write-only value differs from the one last sent. A change that no update
/// can send replaces the object, unless an import has left open what the object has.
pub(crate) fn plan_versions(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let declaration = resource.declaration;
    let is_new = request.prior.is_null();
    let versions = declaration.binding.versions.iter();
    for (secret, version) in versions.filter(|_| !request.config.is_null()) {
        let (value, prior) = (at(request.config, secret), at(request.prior, version));
        let stated = at(request.config, version);
        // Terraform plans the new object of a replacement with the private data of the old one, and again
        // without them before it applies.
        let digest = record.write_only.get(*secret).filter(|_| !is_new);
        let is_untracked = record.untracked.contains(*secret);
        let was_unset = record.created && prior.is_null() && !is_untracked;
        let is_compared = if stated.is_null() {
            digest.is_some()
        } else {
            !prior.is_null()
        };
        let is_known = was_unset || is_compared;
        let around = chain(declaration, &path(version));
        let is_create_only = around.iter().any(|one| one.replaces);

        let starts_tracking = is_create_only
            && !is_new
            && is_untracked
            && !record.was_imported()
            && text(value).is_some();
        if starts_tracking {
            warn_of_tracking(secret, &mut response.diagnostics);
        }

        let planned = match text(value) {
            _ if !stated.is_null() => stated.clone(),
            Some(text) if digest.is_some_and(|one| digest::matches(one, &text)) => prior.clone(),
            Some(_) if starts_tracking => next(prior),
            _ if is_create_only && !is_new && (!is_known || record.was_imported()) => {
                if record.was_imported() && !value.is_null() {
                    let detail = format!(
                        "No plan notices a change of `{secret}`, which the import could not read. Set `{version}`, and raise \
                         it to replace the object with a new value."
                    );
                    (response.diagnostics).warning("A write-only value is not tracked", detail);
                }
                prior.clone()
            }
            _ if !value.is_wholly_known() => Value::unknown(),
            None if is_in_other_variant(declaration, secret, &response.plan) => Value::Null,
            None if clears(resource, secret) => Value::Null,
            None => prior.clone(),
            Some(_) => next(prior),
        };
        let is_changed = !is_new && is_known && planned != *prior && !value.is_null();
        if is_changed
            && (is_create_only
                || !write::check::can_update(resource, &chain(declaration, &path(secret))))
        {
            match record.was_imported() && stated.is_null() {
                true => warn_of_fixed(
                    &chain(declaration, &path(secret)),
                    &mut response.diagnostics,
                ),
                false => response.requires_replace.push(path(version)),
            }
        }
        put(&mut response.plan, version, planned);
    }
}

/// Whether the mapping says how to clear the write-only value at `address`, and an update can do that.
fn clears(resource: &RestResource, address: &str) -> bool {
    let chain = chain(resource.declaration, &path(address));
    let has_way = |one: &&Attribute| matches!(one.clear, Clear::Null | Clear::Empty);
    chain.last().is_some_and(has_way) && write::check::can_update(resource, &chain)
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
            && clears(resource, secret)
    });
    removed.map(|(secret, _)| *secret)
}

fn warn_of_tracking(secret: &str, diagnostics: &mut Diagnostics) {
    let detail = format!(
        "The provider cannot tell whether `{secret}` has changed, and takes the object to have the configured \
         value. From now on, a change replaces the object."
    );
    diagnostics.warning("A write-only value is tracked from now on", detail);
}

/// Replaces `digests` by those of the values that were sent.
pub(crate) fn remember(
    declaration: &Resource,
    config: &Value,
    digests: &mut BTreeMap<String, String>,
) {
    let versions = declaration.binding.versions.iter();
    let counted = versions.filter(|(_, version)| at(config, version).is_null());
    let sent = counted.filter_map(|(secret, _)| {
        let Some(text) = text(at(config, secret)) else {
            // The object keeps a create-only value that is no longer configured.
            let is_kept = chain(declaration, &path(secret))
                .iter()
                .any(|one| one.sent == Sent::OnCreate);
            let known = digests.get(*secret).filter(|_| is_kept)?;
            return Some(((*secret).to_owned(), known.clone()));
        };
        let known = digests
            .get(*secret)
            .filter(|digest| digest::matches(digest, &text));
        let digest = known.cloned().or_else(|| digest::of(&text))?;
        Some(((*secret).to_owned(), digest))
    });
    *digests = sent.into_map();
}

/// The write-only values whose version does not change, each with that version.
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

pub(crate) fn path(name: &str) -> AttributePath {
    let steps = name.split('.');
    steps.fold(AttributePath::root(), |path, step| path.attribute(step))
}

fn is_in_other_variant(resource: &Resource, address: &str, plan: &Value) -> bool {
    let holder = address
        .rsplit_once('.')
        .map_or(plan, |(outer, _)| at(plan, outer));
    declared(resource.attributes, address).is_some_and(|one| is_of_another_variant(one, holder))
}

fn next(prior: &Value) -> Value {
    let prior = prior.as_number().and_then(Number::to_i64).unwrap_or(0);
    Value::from(prior.saturating_add(1))
}

/// The JSON text to digest; `None` for a null or unknown value.
fn text(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        value if !value.is_wholly_known() => None,
        value => Some(untyped::json(value).ok()?.to_string()),
    }
}

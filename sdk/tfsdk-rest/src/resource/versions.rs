//! Plans the version attribute of each write-only argument, such as `password_wo_version`, so that a new value causes
//! an update. The state cannot hold the value, so the private state keeps a salted digest to compare with.

use crate::declaration::{Body, Resource};
use crate::value::{at, declared, digest, put, untyped};
use crate::wire::request::kind;
use std::collections::BTreeMap;
use tfsdk::collect::IntoMap as _;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Number, Value};

/// Increments each version whose write-only value differs from the one last sent. A configured version is left alone.
pub(super) fn plan_increments(
    declaration: &Resource,
    digests: &BTreeMap<String, String>,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    if response.plan.is_null() || declaration.binding.versions.is_empty() {
        return;
    }
    for (secret, version) in declaration.binding.versions {
        if !at(request.config, version).is_null() {
            continue;
        }
        let value = at(request.config, secret);
        let prior = at(request.prior, version);
        let is_create_only = declared(declaration.attributes, version).is_some_and(|a| a.replaces);
        // Terraform plans the new object of a replacement with the private data of the old one, and again
        // without them before it applies.
        let digest = digests.get(*secret).filter(|_| !request.prior.is_null());
        let lacks_digest = !request.prior.is_null() && is_create_only && digest.is_none();
        let planned = match text(value) {
            // After an import there is no digest, which is no reason to replace the object.
            _ if lacks_digest => prior.clone(),
            _ if !value.is_wholly_known() => Value::unknown(),
            None => prior.clone(),
            Some(text) if digest.is_some_and(|digest| digest::matches(digest, &text)) => {
                prior.clone()
            }
            Some(_) => {
                if is_create_only && !request.prior.is_null() {
                    response.requires_replace.push(path(version));
                }
                next(prior)
            }
        };
        put(&mut response.plan, version, planned);
    }
}

/// Replaces `digests` by those of the values that were sent.
pub(super) fn remember(
    declaration: &Resource,
    config: &Value,
    digests: &mut BTreeMap<String, String>,
) {
    let counted = declaration
        .binding
        .versions
        .iter()
        .filter(|(_, version)| at(config, version).is_null());
    let sent = counted.filter_map(|(secret, _)| {
        let text = text(at(config, secret))?;
        let known = digests
            .get(*secret)
            .filter(|digest| digest::matches(digest, &text));
        Some((
            (*secret).to_owned(),
            known.cloned().or_else(|| digest::of(&text))?,
        ))
    });
    *digests = sent.into_map();
}

/// The configuration without the write-only values whose version is unchanged, if the update is partial.
pub(super) fn without_unchanged(
    declaration: &Resource,
    config: &Value,
    plan: &Value,
    prior: &Value,
) -> Value {
    let mut config = config.clone();
    let update = declaration.binding.update.as_ref();
    if update.is_some_and(|update| !matches!(kind(update), Body::Changed | Body::JsonPatch)) {
        return config;
    }
    for (secret, version) in declaration.binding.versions {
        let planned = at(plan, version);
        if !planned.is_null() && planned == at(prior, version) {
            put(&mut config, secret, Value::Null);
        }
    }
    config
}

fn path(name: &str) -> AttributePath {
    let steps = name.split('.');
    steps.fold(AttributePath::root(), |path, step| path.attribute(step))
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

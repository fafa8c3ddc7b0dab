//! Warns that an update may erase a secret: its request replaces the object around the secret, and lacks its value.
//!
//! | Why a `PUT` lacks `password` | Warning in |
//! | --- | --- |
//! | It is write-only, and `password_version` is unchanged | The plan |
//! | An import could not read it, or it is no longer configured | The plan |
//! | It is a map entry for which the state has only `"****"` | The plan |
//! | It is under `ignore_changes`, which a plan cannot see | The apply |
//!
//! The private state lists the unconfigured secrets that an update has `left_out`. Those are lost already, so later
//! updates do not warn of them.

use crate::declaration::Operation;
use crate::private_state::Private;
use crate::resource::RestResource;
use crate::resource::members::secrets_left_out_of_elements;
use crate::resource::update::decide;
use crate::resource::write::{DESCEND, SKIP_MEMBERS};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{at, member};
use crate::wire::request::{Content, Decision, View, address};
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Value};

/// In a plan, warns of each of the `secrets_at_risk`, with the reason why the request lacks it.
pub(super) fn warn_of_secrets_at_risk(
    resource: &RestResource,
    decision: &Decision,
    planned: Content<'_>,
    diagnostics: &mut Diagnostics,
) {
    for secret in secrets_at_risk(resource, decision) {
        let is_configured = !at(planned.config, &secret).is_null();
        let reason = match unchanged_version_of(planned, &secret) {
            Some(version) if is_configured => format!(
                "its version is unchanged, so the provider does not send it. Change `{version}` to send it"
            ),
            Some(_) => "the configuration no longer has it. Configure it to keep it".to_owned(),
            None => "the import could not read it. Configure it to keep it".to_owned(),
        };
        let detail = format!("The request replaces the object that has `{secret}`, and {reason}.");
        warn(&secret, detail, diagnostics);
    }
}

/// The addresses of the omitted secrets that the object may have: the first two rows of the table above.
pub(crate) fn secrets_at_risk(resource: &RestResource, decision: &Decision) -> Vec<String> {
    let content = decision.content();
    let record = resource.private.get().clone();
    let is_imported = record.was_imported();
    let has_unchanged_write_only = !content.unchanged.is_empty();
    if !is_imported && !has_unchanged_write_only {
        return Vec::new();
    }
    let mut secrets = omitted_secrets(resource, decision);
    secrets.retain(|secret| {
        let is_configured = !at(content.config, secret).is_null();
        let is_lost_already = record.left_out.contains(secret);
        match unchanged_version_of(content, secret) {
            // A write-only secret is at risk in each update while it is configured, and once after its removal.
            Some(_) => is_configured || !is_lost_already,
            // Any other omitted secret can only be one that the object had before its import.
            None => is_imported && !is_lost_already,
        }
    });
    secrets
}

/// The version attribute of the write-only `secret`, if the plan does not change it.
fn unchanged_version_of<'a>(content: Content<'a>, secret: &str) -> Option<&'a str> {
    let (_, version) = content.unchanged.iter().find(|(name, _)| *name == secret)?;
    Some(version)
}

/// The secrets that a request of the update lacks, although it replaces the object around them.
fn omitted_secrets(resource: &RestResource, decision: &Decision) -> Vec<String> {
    let requests = decide::update_requests(resource, decision);
    let is_main = |operation: &Operation| {
        requests
            .main
            .is_some_and(|main| std::ptr::eq(main, operation))
    };
    let mut secrets = Vec::new();
    for operation in requests.operations() {
        let view = match View::of(operation) {
            // This `PUT` keeps what it omits, so like a `PATCH` it replaces only the top-level values that it has.
            View::Whole if is_main(operation) && resource.options.keeps_omitted => View::Top,
            view => view,
        };
        let replaces_all = resource.memory().blanks_omitted();
        secrets.extend(
            decision
                .seen_by(operation)
                .omitted_secrets(operation, view, replaces_all),
        );
    }
    secrets.extend(secrets_left_out_of_elements(
        resource.declaration,
        decision,
        requests.main,
    ));
    secrets.sort();
    secrets.dedup();
    secrets
}

/// In a plan, warns of each unchanged map entry for which the state has only a mask, if a request replaces that map. A
/// merge patch is safe, since it has only the changed keys.
pub(super) fn warn_of_masked_entries(
    resource: &RestResource,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let requests = decide::update_requests(resource, decision);
    let replacing = requests
        .operations()
        .filter(|operation| View::of(operation) != View::Merge);
    let replaced = BTreeSet::from_iter(replacing.flat_map(|operation| decision.sent_by(operation)));
    let mut secrets = BTreeSet::new();
    decision.walk(&mut |_, chain, step| {
        if !replaced.contains(chain[0].name) {
            return SKIP_MEMBERS;
        }
        for (key, entry) in step.wanted.as_map().into_iter().flatten() {
            // Without a property name, only a text that is a mask in any property counts.
            let is_mask = entry.as_str().is_some_and(|text| mask::stands_in("", text));
            if !is_mask || entry != member(step.prior, key) {
                continue;
            }
            // The keys of a sensitive map stay out of messages.
            if chain.iter().any(|attribute| may_be_secret(attribute)) {
                secrets.insert(address(chain));
            } else {
                secrets.insert(format!("{}[{key:?}]", address(chain)));
            }
        }
        DESCEND
    });
    for secret in secrets {
        let detail = format!(
            "The request replaces a map, and the provider has only a mask for `{secret}`. To keep the secret, \
             configure its value, without `ignore_changes`."
        );
        warn(&secret, detail, diagnostics);
    }
}

/// Warns of the omitted secrets under `ignore_changes`, unless the plan has `announced` them. Returns their addresses.
pub(crate) fn warn_of_ignored_secrets(
    resource: &RestResource,
    decision: &Decision,
    announced: &[String],
    diagnostics: &mut Diagnostics,
) -> Vec<String> {
    if !decision.has_ignored() {
        return Vec::new();
    }
    let mut secrets = omitted_secrets(resource, decision);
    secrets.retain(|secret| {
        decision.is_ignored(secret)
            && !announced.contains(secret)
            && !resource.private.get().left_out.contains(secret)
    });
    for secret in &secrets {
        let detail = format!(
            "The request replaces the object that has `{secret}`, and `ignore_changes` keeps its value from the \
             provider. Check it in the API. To send it with each update, remove it from `ignore_changes`."
        );
        warn(secret, detail, diagnostics);
    }
    secrets
}

/// Records that an update has left out `secrets`, and forgets those that are configured.
pub(crate) fn note_left_out(private: &Private, config: &Value, secrets: Vec<String>) {
    let left_out = &mut private.get().left_out;
    left_out.extend(secrets);
    left_out.retain(|secret| is_unset(config, &Vec::from_iter(secret.split('.'))));
}

/// Whether nothing is set at `path`. An address such as `users.password` stands for all elements of `users`, and counts
/// as unset if any of them lacks the value.
fn is_unset(value: &Value, path: &[&str]) -> bool {
    let [name, rest @ ..] = path else {
        return value.is_null();
    };
    if let Value::Map(entries) = value
        && !entries.is_empty()
    {
        return entries.values().any(|entry| is_unset(entry, path));
    }
    match value.as_elements() {
        Some(elements @ [_, ..]) => elements.iter().any(|element| is_unset(element, path)),
        _ => is_unset(member(value, name), rest),
    }
}

fn warn(secret: &str, detail: String, diagnostics: &mut Diagnostics) {
    diagnostics.warning(format!("The update may erase a secret: `{secret}`"), detail);
}

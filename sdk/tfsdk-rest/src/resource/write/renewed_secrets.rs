//! Decides whether a secret in the response to a write is new. Reads omit or mask it, so the state has the only copy.
//!
//! | The response has, in place of the secret | The state gets | The apply |
//! | --- | --- | --- |
//! | Its mask, its digest, or a hash such as `$2a$…` | The old value | Succeeds |
//! | A string with the shape of a digest, such as 64 hexadecimal digits, which the secret does not have | The old value | Succeeds |
//! | Any other value, if the attribute is `volatile`. For the shape of a digest, it must also be `read: never` | That value | Succeeds |
//! | A value of the same format that is not that of a digest | That value | Fails if its plan showed the old one |
//! | Anything else | The old value | Fails |
//!
//! The old value wins in a doubt, because a server that renews the secret in each update will issue another.

use crate::convergence::renew_secrets;
use crate::declaration::{Attribute, Kind, Plan, Resource, Safeguard};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation, Trait, Warning};
use crate::value::secrets::{derived, mask};
use crate::value::{at, declared, is_empty, member, put};
use tfsdk::{Diagnostics, Value};

/// Puts the new secrets into `state`, and returns the names of the top-level attributes that this has changed.
pub(crate) fn take(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    config: &Value,
    state: &mut Value,
    diagnostics: &mut Diagnostics,
) -> Vec<&'static str> {
    let responses = exchange.ledger().take_responses();
    if responses.is_empty() {
        return Vec::new();
    }
    let (attributes, old_state) = (declaration.attributes, state.clone());
    let baseline = exchange.pre_read().baseline();
    let read = baseline.as_ref().map_or(&Value::Null, |read| &read.value);
    let mut returned = state.clone();
    for response in &responses {
        renew_secrets(declaration, config, response, &mut returned);
        for (address, attribute) in differing_secrets(attributes, "", [read, state, &returned]) {
            let (old, new) = (at(state, &address), at(&returned, &address));
            if is_renewal(exchange, attribute, old, new) {
                put(state, &address, new.clone());
            }
        }
    }
    for (address, _) in differing_secrets(attributes, "", [read, state, &returned]) {
        if derived::may_be_digest_of(at(state, &address), at(&returned, &address)) {
            exchange.log(&format!("the API returned a digest for `{address}`"));
        } else {
            report_other_value(declaration, exchange, address, diagnostics);
        }
    }
    let names = attributes.iter().map(|attribute| attribute.name);
    names
        .filter(|name| member(state, name) != member(&old_state, name))
        .collect()
}

/// Gives `returned`, the response to an update, the `prior` secrets in place of what may be their digests. [`take`]
/// judges those later.
pub(crate) fn keep_in_response(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    prior: &Value,
    returned: &mut Value,
) {
    let baseline = exchange.pre_read().baseline();
    // Without a read before the update, nothing shows that reads hide a secret.
    if baseline.is_none() && declaration.binding.read.is_some() {
        return;
    }
    let read = baseline.as_ref().map_or(&Value::Null, |read| &read.value);
    for (address, attribute) in
        differing_secrets(declaration.attributes, "", [read, prior, returned])
    {
        let old = at(prior, &address);
        if may_be_digest(attribute, old, at(returned, &address)) {
            put(returned, &address, old.clone());
        }
    }
}

/// Gives `state` back the secrets from `before` for which the response to a follow-up had only a hash or a digest. One
/// of the secret's own format counts as a new secret if the request `may_rotate`.
pub(super) fn restore_digested(
    attributes: &'static [Attribute],
    may_rotate: bool,
    before: &Value,
    state: &mut Value,
) {
    // A follow-up is expected to rotate, and a short secret may have dollar signs.
    let is_long =
        |value: &Value| (value.as_str()).is_some_and(|text| text.len() >= mask::SHORTEST_DIGEST);
    for attribute in attributes {
        let (old, mut new) = (
            member(before, attribute.name),
            member(state, attribute.name).clone(),
        );
        if is_empty(old) || *old == new {
            continue;
        }
        if let Kind::Object(members) = attribute.kind {
            restore_digested(members, may_rotate, old, &mut new);
        } else {
            let is_hash = is_long(&new) && is_hash_of(old, &new);
            let is_in_doubt = !may_rotate && may_be_digest(attribute, old, &new);
            if is_hash || is_in_doubt || derived::may_be_digest_of(old, &new) {
                new.clone_from(old);
            }
        }
        put(state, attribute.name, new);
    }
}

/// The generated secrets, with their addresses, that `read` omits or masks, and that were `returned` with another value.
fn differing_secrets(
    attributes: &'static [Attribute],
    prefix: &str,
    objects: [&Value; 3],
) -> Vec<(String, &'static Attribute)> {
    let mut found = Vec::new();
    for attribute in attributes {
        let values @ [read, state, returned] = objects.map(|one| member(one, attribute.name));
        // A secret that the state lacks, as after an import, is not renewed by appearing in a response.
        if is_empty(state) || state == returned {
            continue;
        }
        let address = format!("{prefix}{}", attribute.name);
        let is_unreadable = is_empty(read) || read.as_str().is_some_and(mask::is_mask);
        if let Kind::Object(members) = attribute.kind {
            found.extend(differing_secrets(members, &format!("{address}."), values));
        } else if is_generated_secret(attribute) && is_unreadable && !is_hash_of(state, returned) {
            found.push((address, attribute));
        }
    }
    found
}

fn is_renewal(exchange: &Exchange<'_>, attribute: &Attribute, old: &Value, new: &Value) -> bool {
    if may_be_digest(attribute, old, new) {
        return false;
    }
    let texts = new.as_str().zip(old.as_str());
    let has_same_format = texts.is_none_or(|(new, old)| derived::has_same_format(new, old));
    attribute.plan == Plan::ChangesOnUpdate
        || (has_same_format && exchange.has(Safeguard::RenewedSecrets))
}

/// The keyed digest of a secret that has the shape of a digest looks just like a new secret. Only the mapping can tell
/// them apart. A draft lets any returned attribute change, so that alone is no statement.
fn may_be_digest(attribute: &Attribute, old: &Value, new: &Value) -> bool {
    let is_stated_renewal = attribute.plan == Plan::ChangesOnUpdate && !attribute.returned;
    if is_stated_renewal {
        return derived::may_be_digest_of(old, new);
    }
    new.as_str().is_some_and(derived::looks_like_digest)
}

fn report_other_value(
    declaration: &Resource,
    exchange: &Exchange<'_>,
    address: String,
    diagnostics: &mut Diagnostics,
) {
    let summary = format!("`{address}` may be outdated");
    let detail = Failure::new(format!(
        "The API returned another value for `{address}`, which may be a new secret or only stand for the old one. \
         The state keeps the old value. Check that it still works."
    ));
    let is_returned =
        declared(declaration.attributes, &address).is_some_and(|secret| secret.returned);
    let line = Observation::Attribute(address, Trait::ComputedChanged);
    let condition = "updates renew this secret";
    let mut detail = detail.suggest_if(condition, declaration.type_name, &line);
    if is_returned {
        detail = detail.also_for_maintainer("Also mark the attribute as never read.");
    }
    if exchange.has(Safeguard::RenewedSecrets) {
        let otherwise = "Otherwise turn off the safeguard `renewed_secrets`.";
        exchange.report_wrong_result(summary, detail.also_for_maintainer(otherwise), diagnostics);
    } else {
        Warning::Waived.report(summary, detail.to_string(), diagnostics);
    }
}

/// Fails if secrets that the plan showed as unchanged were `renewed`, since other resources have got the old ones.
pub(crate) fn check_not_renewed(
    declaration: &'static Resource,
    renewed: &[&str],
) -> Result<(), Failure> {
    let Some(first) = renewed.first() else {
        return Ok(());
    };
    let names = renewed.join("`, `");
    let failure = Failure::new(format!(
        "The update was accepted and renewed `{names}`, which the plan showed as unchanged. The \
         state has the new value. Apply again to update the resources that refer to it."
    ));
    let observed = Observation::Attribute(first.to_string(), Trait::ComputedChanged);
    Err(failure.suggest(declaration.type_name, Some(observed)))
}

/// Whether `returned` looks like the hash in which the server stores `secret`, such as `$2a$…` or `sha256:…`. A value
/// that was a hash before may get another.
fn is_hash_of(secret: &Value, returned: &Value) -> bool {
    let is_hash = |value: &Value| {
        let text = value.as_str().unwrap_or_default();
        mask::is_hash(text) || mask::is_hash(&text.replacen(':', "$", 1))
    };
    is_hash(returned) && !is_hash(secret)
}

pub(super) fn is_generated_secret(attribute: &Attribute) -> bool {
    attribute.sensitive && attribute.may_be_computed()
}

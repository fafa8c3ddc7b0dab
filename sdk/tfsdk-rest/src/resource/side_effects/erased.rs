//! Warns of the values that a request could not send back, and that the object has lost or may have lost: secrets that
//! reads mask, and unmanaged properties that were *withheld*, mostly because the server rejected them.
//!
//! ```text
//! GET  {"name": "a", "owner": "ann", "pin": "****"}
//! PUT  {"name": "b"}                                   the server has rejected `owner`
//! GET  {"name": "b", "owner": "ann", "pin": ""}        warns of `pin`
//! ```

use super::masked::Masked;
use super::{AfterWrites, hidden_losses, losses};
use crate::declaration::{Kind, Resource};
use crate::exchange::{Exchange, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::ownership::shared_collections::is_in_foreign_element;
use crate::resource::preserve::reads;
use crate::resource::update::shown;
use crate::resource::write::DESCEND;
use crate::value::{at, decode_quietly, is_zero, pointer};
use crate::wire::request::kept::{self, Kept, Reason};
use crate::wire::request::{Content, Decision, Effect, address};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// Runs after the writes of an RPC. Gives one warning with all erased values, and then those of `losses`.
pub(crate) async fn warn_of_erased(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let rpc = AfterWrites {
        resource,
        exchange,
        known,
        decision,
    };
    // These two warn of values that were sent back, but may have been a mask (`***`) or the hash of a secret.
    exchange.warn_of_starred(diagnostics);
    exchange.warn_of_rehashed(diagnostics);
    let paths = erased_paths(rpc).await;
    warn(exchange, &paths.join("`, `"), diagnostics);
    let named = BTreeSet::from_iter(paths);
    Box::pin(losses::warn_of_losses(rpc, &named, diagnostics)).await;
}

/// The paths of the lost withheld properties, and then those of secrets and of the parts that conversions hide.
async fn erased_paths(rpc: AfterWrites<'_>) -> Vec<String> {
    let (declaration, content) = (rpc.resource.declaration, rpc.decision.content());
    let attributes = declaration.attributes;
    let mut withheld = rpc.exchange.pre_read().take_withheld();
    // `owner` is meant to change if the plan changes `owner_id`.
    withheld.retain(|property| !property.expands_changed(attributes, content));
    // The writes of elements and sub-objects have recorded these paths themselves. The read below cannot check them.
    let mut secrets_and_hidden = rpc.exchange.omitted_secrets().take_paths();
    let masked = Masked::take_unchecked(rpc);

    // If this read fails, every withheld property counts as lost.
    let needs_read = !withheld.is_empty() || masked.is_some();
    if needs_read && let Some(after) = Box::pin(read_written(rpc)).await {
        if let Some(masked) = &masked {
            secrets_and_hidden.extend(masked.lost_in(&after, rpc));
        }
        let unmanaged_after = kept::of(attributes, content, &after);
        withheld.retain(|property| is_lost(rpc, property, &after, &unmanaged_after));
    }
    // A path is a JSON pointer without its leading slash.
    let path_of = |property: &Kept| property.pointer[1..].to_owned();
    let mut paths = Vec::from_iter(withheld.iter().map(path_of));

    let mut hidden = Box::pin(hidden_losses::hidden_losses(rpc)).await;
    // Each property is named once, although the two checks may spell its path differently.
    let named_properties = Vec::from_iter(
        paths
            .iter()
            .chain(&secrets_and_hidden)
            .map(|path| last_step(path)),
    );
    hidden.retain(|path| !named_properties.contains(&last_step(path)));
    secrets_and_hidden.extend(hidden);
    if !secrets_and_hidden.is_empty() {
        forget_removed(declaration, rpc.decision, &mut secrets_and_hidden);
    }
    secrets_and_hidden.retain(|path| !paths.contains(path));
    paths.extend(secrets_and_hidden);
    paths
}

/// Reads the object's JSON until it shows the write. If the write changed nothing that reads return, a stale read
/// looks like a fresh one, so the last of a few reads is taken.
async fn read_written(rpc: AfterWrites<'_>) -> Option<Json> {
    let mut retries = Retries::new(rpc.exchange, None);
    loop {
        let read = reads::read_object(rpc.resource, rpc.exchange, rpc.known);
        let read = read.await.ok()??;
        if shown::shows_update(rpc.resource, rpc.decision, &read.value) || !retries.pause().await {
            return Some(read.captured.json);
        }
    }
}

/// Whether the object `after` the write has lost the withheld `property`. `unmanaged_after` has the unmanaged
/// properties of that object.
fn is_lost(rpc: AfterWrites<'_>, property: &Kept, after: &Json, unmanaged_after: &[Kept]) -> bool {
    let (declaration, content) = (rpc.resource.declaration, rpc.decision.content());
    let raw = after.pointer(&property.pointer).unwrap_or(&Json::Null);
    // The body had only the ids of these references, so the other properties of each, such as `role`, are compared.
    if let Reason::Reference(key) = property.reason {
        let may_change = false;
        return key.has_lost([&property.value, raw], |[old, new]| {
            is_erased(old, new, may_change)
        });
    }
    let counterpart = unmanaged_after
        .iter()
        .find(|candidate| candidate.pointer == property.pointer);
    let new = match counterpart {
        // The server computes a property that it rejects in requests, and still returns.
        Some(_) if rpc.exchange.pre_read().was_rejected(&property.pointer) => return false,
        Some(counterpart) => &counterpart.value,
        // It no longer counts as unmanaged, but the object still has it.
        None if *raw == property.value => return false,
        None => &Json::Null,
    };
    // An element with another key may be a new one, for which the server has chosen values of its own.
    let may_be_in_new_element = property.is_doubtful && !property.is_masked();
    // A value that the server derives from a changed argument, such as a slug, changes on purpose too.
    let may_change = may_be_in_new_element || property.is_outdated(declaration.attributes, content);
    is_erased(&property.value, new, may_change)
}

/// Whether a property was reset. If it `may_change` with any write, only an empty value or a lower number shows that.
pub(crate) fn is_erased(before: &Json, after: &Json, may_change: bool) -> bool {
    let is_unset = |json| is_zero(&decode_quietly(&Kind::Dynamic, json));
    if before.is_null() || before == after {
        return false;
    }
    if is_unset(after) {
        return !is_unset(before);
    }
    match (before, after) {
        // A counter rises with every write, so only a lower number is a reset.
        (Json::Number(before), Json::Number(after)) => after < before,
        // A string with digits may be a timestamp or an ETag, which changes with every write.
        (Json::String(before), _) => !may_change && !before.contains(char::is_numeric),
        // An object that is not empty has survived, whatever has changed inside it.
        (Json::Object(_), _) => false,
        _ => !may_change,
    }
}

/// Takes the properties that the write removes on purpose, and their members, out of `paths`.
fn forget_removed(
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

fn last_step(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

fn warn(exchange: &Exchange<'_>, names: &str, diagnostics: &mut Diagnostics) {
    if names.is_empty() {
        return;
    }
    let names = exchange.shown_text(names);
    let summary = format!("The API has reset values that are not configured: `{names}`");
    let detail = Failure::new(format!(
        "The request replaced the object, and the provider could not send back `{names}`, which Terraform does not \
         manage. Check these values in the API, and set them again there."
    ))
    .for_maintainer("describe them in an overlay, or name a partial `update` in the mapping.");
    diagnostics.warning(summary, detail.to_string());
}

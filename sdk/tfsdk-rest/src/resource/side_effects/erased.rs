//! Warns of the values that a request could not send back, and that the object has lost or may have lost: secrets that
//! reads mask, and unmanaged properties that were *withheld*, mostly because the server rejected them.
//!
//! ```text
//! GET  {"name": "a", "owner": "ann", "pin": "****"}
//! PUT  {"name": "b"}                                   the server has rejected `owner`
//! GET  {"name": "b", "owner": "ann", "pin": ""}        warns of `pin`
//! ```

use super::{hidden_losses, losses};
use crate::declaration::{Kind, Resource};
use crate::exchange::{Exchange, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::ownership::shared_collections::is_in_foreign_element;
use crate::resource::preserve::reads;
use crate::resource::update::shown;
use crate::resource::write::DESCEND;
use crate::value::{at, decode_quietly, is_zero, member, pointer};
use crate::wire::request::kept::{self, Kept, Reason};
use crate::wire::request::{Content, Decision, Effect, Masks, address};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// What the requests could not send back.
struct Omitted {
    withheld: Vec<Kept>,
    /// The paths that single requests have reported, and that no read can check.
    paths: BTreeSet<String>,
    masked: Option<Masked>,
}

/// An object with masks, as it was read before the write.
struct Masked {
    masks: Masks,
    object: Json,
}

/// Gives that warning, and then those of `losses`.
pub(crate) async fn warn_of_erased(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let (declaration, content) = (resource.declaration, decision.content());
    exchange.warn_of_starred(diagnostics);
    exchange.warn_of_rehashed(diagnostics);
    let Omitted {
        mut withheld,
        mut paths,
        masked,
    } = take_omitted(declaration, exchange, decision);

    // If this read fails, every withheld property counts as lost.
    let needs_read = !withheld.is_empty() || masked.is_some();
    if needs_read
        && let Some(after) = Box::pin(read_written(resource, exchange, known, decision)).await
    {
        if let Some(masked) = &masked {
            paths.extend(lost_secrets(
                declaration,
                exchange,
                masked,
                &after,
                content.prior,
            ));
        }
        let unmanaged_after = kept::of(declaration.attributes, content, &after);
        withheld.retain(|property| {
            is_lost(
                declaration,
                exchange,
                content,
                property,
                &after,
                &unmanaged_after,
            )
        });
    }
    let mut names = Vec::from_iter(
        withheld
            .iter()
            .map(|property| property.pointer[1..].to_owned()),
    );

    let mut hidden = Box::pin(hidden_losses::hidden_losses(
        resource, exchange, known, decision,
    ))
    .await;
    hidden.retain(|path| {
        names
            .iter()
            .chain(&paths)
            .all(|other| last_step(other) != last_step(path))
    });
    paths.extend(hidden);
    if !paths.is_empty() {
        forget_removed(declaration, decision, &mut paths);
    }
    paths.retain(|path| !names.contains(path));
    names.extend(paths);

    warn(exchange, &names.join("`, `"), diagnostics);
    let named = BTreeSet::from_iter(names);
    Box::pin(losses::warn_of_losses(
        resource,
        exchange,
        known,
        decision,
        &named,
        diagnostics,
    ))
    .await;
}

fn take_omitted(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    decision: &Decision,
) -> Omitted {
    let mut withheld = exchange.pre_read().take_withheld();
    // `owner` is meant to change if the plan changes `owner_id`.
    withheld
        .retain(|property| !property.expands_changed(declaration.attributes, decision.content()));
    let paths = exchange.omitted_secrets().take_paths();
    let recorded = exchange.omitted_secrets().take_masked();
    let masked = match recorded {
        Some((masks, object)) => Some(Masked { masks, object }),
        None => baseline_if_state_has_masks(declaration, exchange, decision),
    };
    // The last response saves a read if it still has every mask.
    let masked = masked.filter(|masked| {
        let response = exchange.last_json();
        response.is_none_or(|after| !masked.masks.erased(&masked.object, &after).is_empty())
    });
    Omitted {
        withheld,
        paths,
        masked,
    }
}

/// `None` unless a request has replaced a secret for which the state has only a mask, as after an import.
fn baseline_if_state_has_masks(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    decision: &Decision,
) -> Option<Masked> {
    // The write of an element checks all masks of its parent.
    if declaration.binding.element.is_some() {
        return None;
    }
    let baseline = exchange.pre_read().baseline()?;
    let (content, mut without_masks) = (decision.content(), decision.clone());
    without_masks.omit_masks(content.config);
    let has_mask = |name| member(content.plan, name) != member(without_masks.content().plan, name);
    let ledger = exchange.ledger().clone();
    let mut replaced = ledger
        .entries()
        .iter()
        .flat_map(|entry| entry.decision.replaced_by(entry.operation));
    if !replaced.any(|attribute| has_mask(attribute.name)) {
        return None;
    }
    Some(Masked {
        masks: Masks::of(declaration.attributes, content, &baseline.value),
        object: baseline.captured.json.clone(),
    })
}

/// Reads the object's JSON until it shows the write. If the write changed nothing that reads return, a stale read
/// looks like a fresh one, so the last of a few reads is taken.
async fn read_written(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
) -> Option<Json> {
    let mut retries = Retries::new(exchange, None);
    loop {
        let read = reads::read_object(resource, exchange, known).await.ok()??;
        if shown::shows_update(resource, decision, &read.value) || !retries.pause().await {
            return Some(read.captured.json);
        }
    }
}

/// The paths of the masks that `after` has lost.
fn lost_secrets(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    masked: &Masked,
    after: &Json,
    prior: &Value,
) -> Vec<String> {
    let masks = &masked.masks;
    let masked_paths = |json: Json| masks.erased(&json, &masks.strip(&json));
    // The edits of this run may have added secrets of the resource itself to the read. That a later read lacks those
    // too proves nothing.
    let caught_up = exchange.omitted_secrets().take_caught_up();
    let [as_read, with_edits] = caught_up.unwrap_or_default().map(masked_paths);
    let is_own_edit = |path: &String| {
        with_edits.contains(path)
            && !as_read.contains(path)
            && !is_in_foreign_element(declaration, path, prior)
    };
    let mut lost = masks.erased(&masked.object, after);
    lost.retain(|path| !is_own_edit(path));
    lost
}

/// Whether the object `after` the write has lost the withheld `property`.
fn is_lost(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    property: &Kept,
    after: &Json,
    unmanaged_after: &[Kept],
) -> bool {
    let raw = after.pointer(&property.pointer).unwrap_or(&Json::Null);
    if let Reason::Reference(key) = property.reason {
        return key.has_lost([&property.value, raw], |[old, new]| {
            is_erased(old, new, false)
        });
    }
    let new = match unmanaged_after
        .iter()
        .find(|new| new.pointer == property.pointer)
    {
        // The server computes a property that it rejects in requests, and still returns.
        Some(_) if exchange.pre_read().was_rejected(&property.pointer) => return false,
        Some(new) => &new.value,
        None if *raw == property.value => return false,
        None => &Json::Null,
    };
    // An element with another key may be a new one, for which the server has chosen values of its own.
    let may_be_in_new_element = property.is_doubtful && !property.is_masked();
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
        // Counters rise with every write.
        (Json::Number(before), Json::Number(after)) => after < before,
        // Times and ETags have digits.
        (Json::String(before), _) => !may_change && !before.contains(char::is_numeric),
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
            if attribute.inline {
                removed.extend(attribute.kind.members().iter().map(pointer::of_attribute));
            }
        }
        DESCEND
    });
    let is_removed = |step: &str| removed.iter().any(|place| last_step(place) == step);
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

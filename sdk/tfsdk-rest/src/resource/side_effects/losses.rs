//! Names what a write has cost outside the resource's arguments: unmanaged properties, and the elements of others.

use super::unplanned::warn;
use crate::client::observe::Adaptation;
use crate::convergence::losses::{Evidence, Losses};
use crate::declaration::{Attribute, Kind, Resource};
use crate::exchange::Exchange;
use crate::exchange::ledger::Takeover;
use crate::resource::RestResource;
use crate::resource::members::adoption;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::{before, unmanaged};
use crate::resource::state::settle::{Written, plan_or_prior};
use crate::value::{at, declared, elements, enum_members, is_zero, member, pointer, untyped};
use crate::wire::request::{Content, Decision, Masks, Phase, is_of_another_variant};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// Warns of these losses and of those that single requests have recorded, unless another warning has `named` them.
pub(crate) async fn warn_of_losses(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
    named: &BTreeSet<String>,
    diagnostics: &mut Diagnostics,
) {
    let is_new = |path: &String| {
        let mut names = named.iter().filter_map(|other| other.rsplit('/').next());
        !names.any(|name| path.split('/').any(|step| step == name))
    };
    let mut paths = exchange.ledger().take_side_effects();
    let is_read = exchange.pre_read().is_read_since_write();
    let last = exchange.last_json().unwrap_or_default();
    let suspected = unmanaged_losses(resource, exchange, decision, &last, is_read);
    if is_read {
        paths.extend(suspected);
    } else if suspected.iter().any(is_new) {
        // The response to a write may have empty values where a read has the real ones.
        if let Ok(Some((_, read))) = unmanaged::read_whole(resource, exchange, known).await {
            paths.extend(unmanaged_losses(resource, exchange, decision, &read, true));
        }
    }
    for path in paths.into_iter().filter(is_new) {
        warn(
            exchange,
            exchange.shown_text(&path).as_str(),
            None,
            diagnostics,
        );
    }
    warn_of_takeovers(exchange, diagnostics);
}

fn unmanaged_losses(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    after: &Json,
    is_read: bool,
) -> BTreeSet<String> {
    let baseline = exchange.pre_read().baseline();
    let (Some(baseline), Some(evidence)) = (
        baseline,
        evidence_of_resets(resource.declaration, exchange, decision),
    ) else {
        return BTreeSet::new();
    };
    let (attributes, mut before) = (
        resource.declaration.attributes,
        baseline.captured.json.clone(),
    );
    for place in resource.options.read_only {
        pointer::remove_each(&mut before, place);
    }
    let planned = plan_or_prior(attributes, decision.content().plan, &baseline.value);
    let [old, new] =
        [&baseline.value, &planned].map(|object| untyped::json(object).unwrap_or_default());
    let mut losses = Losses::beside(&old, &new);
    losses.may_be_partial = !is_read;
    losses.unmanaged("", attributes, [&before, after], evidence);
    losses.paths
}

/// `None` if no change of an unmanaged property shows a loss.
fn evidence_of_resets(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    decision: &Decision,
) -> Option<Evidence> {
    let is_new = decision.phase == Phase::Create && !adoption::always_exists(declaration);
    let ledger = exchange.ledger();
    if is_new || ledger.has_adapted(Adaptation::RecentEdits) {
        None
    } else if ledger.has_adapted(Adaptation::RestoreReset) {
        Some(Evidence::MayBeReset)
    } else if may_clear_others(decision) {
        None
    } else {
        Some(Evidence::None)
    }
}

/// The object before the writes, if one of them has replaced a secret for which the state has only a mask.
pub(crate) fn masks_of_state(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    decision: &Decision,
) -> Option<(Masks, Json)> {
    let baseline = exchange.pre_read().baseline()?;
    let (content, mut unmasked) = (decision.content(), decision.clone());
    unmasked.omit_masks(content.config);
    let ledger = exchange.ledger().clone();
    let mut replaced = ledger
        .entries()
        .iter()
        .flat_map(|entry| entry.decision.replaced_by(entry.operation));
    let lacks_secret = replaced.any(|attribute| {
        member(content.plan, attribute.name) != member(unmasked.content().plan, attribute.name)
    });
    // The write of an element checks all masks of its parent.
    if !lacks_secret || declaration.binding.element.is_some() {
        return None;
    }
    let masks = Masks::of(declaration.attributes, content, &baseline.value);
    Some((masks, baseline.captured.json.clone()))
}

/// Records the collections under `own: listed` in which `after` has fewer elements of others than before the writes.
pub(crate) fn note_lost_foreign(written: Written<'_>, after: &Value) {
    let declaration = written.resource.declaration;
    let (exchange, content) = (written.exchange, written.content);
    let addresses = declaration.binding.owns_listed;
    if addresses.is_empty()
        || content.phase == Phase::Create && !adoption::always_exists(declaration)
    {
        return;
    }
    let (before, _) = before::merged_reads(declaration, exchange, content.prior);
    for &address in addresses {
        let Some(attribute) = declared(declaration.attributes, address) else {
            continue;
        };
        let own = [content.plan, content.prior].map(|object| at(object, address));
        let [old, new] = [&before, after].map(|object| {
            shared_collections::split(declaration, (address, attribute), &own, at(object, address))
                .1
        });
        let has_lost = match attribute.kind {
            // Servers add and remove single keys of their own.
            Kind::Map(_) => !is_zero(&old) && is_zero(&new),
            _ => elements(&new).len() < elements(&old).len(),
        };
        if has_lost && !plan_removes_collection(content, address, attribute) {
            exchange.ledger().add_side_effects([address.to_owned()]);
        }
    }
}

/// Says what was sent, and not what has changed: reads may hide a secret, or a part of an object.
fn warn_of_takeovers(exchange: &Exchange<'_>, diagnostics: &mut Diagnostics) {
    let takeovers = exchange.ledger().take_takeovers();
    for Takeover { list, key, sent } in takeovers {
        let sent = Vec::from_iter(sent.iter().map(|name| format!("`{list}.{name}`"))).join(", ");
        diagnostics.warning(
            format!("`{list}` already had an element with {key}"),
            format!(
                "The plan showed a new element, but the provider has updated the existing one. The request may have \
                 overwritten its values for {sent}. Check whether anything else relies on the earlier values."
            ),
        );
    }
}

/// Whether the plan removes the object around the collection at `address`, or selects a variant that lacks it.
fn plan_removes_collection(content: Content<'_>, address: &str, collection: &Attribute) -> bool {
    let Some((holder, _)) = address.rsplit_once('.') else {
        return is_of_another_variant(collection, content.plan);
    };
    let [planned, prior] = [content.plan, content.prior].map(|object| at(object, holder));
    let is_holder_removed = planned.is_null() && !prior.is_null();
    is_holder_removed || is_of_another_variant(collection, planned)
}

/// Whether the write clears a value or switches a mode. A server then empties what depends on it, as `enabled = true`
/// empties a `disabled_reason`.
fn may_clear_others(decision: &Decision) -> bool {
    let mut may_clear = false;
    decision.walk(&mut |attribute, _, step| {
        let is_change = step.effect(attribute).is_change();
        let is_mode =
            matches!(attribute.kind, Kind::Boolean) || !enum_members(attribute).is_empty();
        may_clear |= is_change && (is_mode || is_zero(step.wanted));
        is_change
    });
    may_clear
}

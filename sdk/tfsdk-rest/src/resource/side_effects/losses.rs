//! Reports what a write has lost outside the resource's arguments, by comparing the baseline with the object
//! afterwards. `own: listed` in the mapping means that Terraform manages only the configured elements of a collection.
//!
//! | Loss | Before | After |
//! | --- | --- | --- |
//! | An unmanaged property | `"note": "keep"` | `"note": ""` |
//! | An element of others, in a collection under `own: listed` | `["ours", "theirs"]` | `["ours"]` |

use super::AfterWrites;
use super::reset::is_erased;
use super::unplanned::report_each;
use crate::client::observe::Adaptation;
use crate::convergence::losses::{Evidence, Losses};
use crate::declaration::{Attribute, Kind, Resource};
use crate::exchange::Exchange;
use crate::resource::members::adoption;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::{before, reads, unmanaged};
use crate::resource::state::settle::{Written, plan_or_prior};
use crate::resource::write::{DESCEND, SKIP_MEMBERS};
use crate::value::{at, declared, elements, enum_members, is_zero, pointer, untyped};
use crate::wire::request::kept::is_subset;
use crate::wire::request::{Content, Decision, Phase, is_of_another_variant};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// Where the object after the writes comes from.
#[derive(Clone, Copy, PartialEq)]
enum Source {
    Read,
    /// It may lack properties, or have empty values where a read has the real ones.
    ResponseToWrite,
}

/// Reports the lost unmanaged properties and the losses in the ledger.
pub(super) async fn report_losses(rpc: AfterWrites<'_>, diagnostics: &mut Diagnostics) {
    let exchange = rpc.exchange;
    // The losses that were noticed earlier in this RPC, as by `note_lost_foreign`.
    let mut paths = exchange.ledger().take_side_effects();
    let is_from_read = exchange.pre_read().is_read_since_write();
    let last_object = exchange.written_json().unwrap_or_default();
    if is_from_read {
        paths.extend(lost_unmanaged(rpc, &last_object, Source::Read));
    } else {
        // The response to a write may omit anything, so a read must confirm the losses that it suggests.
        let suspected = lost_unmanaged(rpc, &last_object, Source::ResponseToWrite);
        if !suspected.is_empty()
            && let Ok(Some(read)) = reads::read_object(rpc.resource, exchange, rpc.known).await
        {
            paths.extend(lost_unmanaged(rpc, read.json(), Source::Read));
        }
    }
    report_each(exchange, rpc.decision.phase, paths, diagnostics);
}

/// The paths of the unmanaged properties that the baseline had, and `after` has lost.
fn lost_unmanaged(rpc: AfterWrites<'_>, after: &Json, source: Source) -> BTreeSet<String> {
    let (resource, exchange, decision) = (rpc.resource, rpc.exchange, rpc.decision);
    let attributes = resource.declaration.attributes;
    let Some(baseline) = exchange.pre_read().baseline() else {
        return BTreeSet::new();
    };
    if is_new_object(resource.declaration, decision.phase) {
        return BTreeSet::new();
    }
    let mut doubtful = exchange.pre_read().doubtful.clone();
    // An element that gets another key is a new one. Those of a subset have no key, and are shared with others.
    doubtful.retain(|property| is_in_subset(attributes, &property.pointer));
    // The server computes a property that it has refused, and still returns.
    if resource.declaration.binding.element.is_none() {
        let mut refused = exchange.pre_read().withheld().to_vec();
        refused.extend_from_slice(&exchange.pre_read().sent_back.dropped);
        refused.retain(|one| after.pointer(&one.pointer).is_none());
        doubtful.append(&mut refused);
    }
    doubtful.retain(|one| {
        is_erased(
            &one.value,
            after.pointer(&one.pointer).unwrap_or(&Json::Null),
            true,
        )
    });
    let doubtful = doubtful.iter().map(|one| one.pointer[1..].to_owned());
    // If the read did not yet show an earlier write of this run, the provider has applied that write's edits to it. The
    // baseline then has values as they were sent, and not as the server has stored them.
    let is_baseline_patched = exchange.ledger().has_adapted(Adaptation::RecentEdits);
    if is_baseline_patched {
        return doubtful.collect();
    }
    let evidence = evidence_of_resets(exchange, decision);
    let as_json = |object| untyped::json(object).unwrap_or_default();
    let planned = plan_or_prior(attributes, decision.content().plan, &baseline.value);
    // `Losses` gets the planned changes, so that a property which merely follows one, as a slug follows a name, is no
    // loss.
    let mut losses = Losses::beside(&as_json(&baseline.value), &as_json(&planned));
    losses.may_be_partial = source == Source::ResponseToWrite;
    let before = unmanaged::without_read_only(resource, &baseline.captured.json);
    let root_path = "";
    losses.compare_undeclared(root_path, attributes, &before, after, evidence);
    // One path may say `rules/*/note`, and the other `rules/0/note`.
    let last_step = |path: &String| path.rsplit('/').next().map(str::to_owned);
    let named = Vec::from_iter(losses.paths.iter().map(last_step));
    losses
        .paths
        .extend(doubtful.filter(|path| !named.contains(&last_step(path))));
    losses.paths
}

fn is_in_subset(attributes: &[Attribute], place: &str) -> bool {
    attributes.iter().any(|attribute| {
        let has_subset = is_subset(attribute) || attribute.kind.has(is_subset);
        has_subset && place.starts_with(&(pointer::in_request(attribute) + "/"))
    })
}

/// What the writes show about the values that have changed beside their plan.
pub(super) fn evidence_of_resets(exchange: &Exchange<'_>, decision: &Decision) -> Evidence {
    // Any change is then suspect. An unconfigured value proves less, since the server may empty its own.
    if exchange.ledger().has_reset_configured() {
        Evidence::MayBeReset
    } else if may_clear_others(decision) {
        Evidence::MayFollow
    } else {
        Evidence::None
    }
}

/// Whether the write clears a value or switches a mode. A server then empties what depends on it, as `enabled = true`
/// empties a `disabled_reason`.
fn may_clear_others(decision: &Decision) -> bool {
    let mut may_clear = false;
    decision.walk(&mut |attribute, _, step| {
        if !step.effect(attribute).is_change() {
            return SKIP_MEMBERS;
        }
        let is_mode =
            matches!(attribute.kind, Kind::Boolean) || !enum_members(attribute).is_empty();
        may_clear |= is_mode || is_zero(step.wanted);
        DESCEND
    });
    may_clear
}

/// A create has no earlier values to lose, unless the object always exists, as an account's settings do.
pub(super) fn is_new_object(declaration: &'static Resource, phase: Phase) -> bool {
    phase == Phase::Create && !adoption::always_exists(declaration)
}

/// Records in the ledger the collections under `own: listed` in which `after` has fewer elements of others than before.
pub(crate) fn note_lost_foreign(written: Written<'_>, after: &Value) {
    let (exchange, content) = (written.exchange, written.content);
    let declaration = written.resource.declaration;
    let addresses = declaration.binding.owns_listed;
    if addresses.is_empty() || is_new_object(declaration, content.phase) {
        return;
    }
    let before = before::merged_reads(declaration, exchange, content.prior).object;
    for &address in addresses {
        let Some(attribute) = declared(declaration.attributes, address) else {
            continue;
        };
        // An element is Terraform's if the plan or the prior state has it. All others are foreign.
        let managed = [at(content.plan, address), at(content.prior, address)];
        let foreign_in = |object| {
            let (_own, foreign) = shared_collections::split(
                written.resource,
                (address, attribute),
                &managed,
                at(object, address),
            );
            foreign
        };
        let (old, new) = (foreign_in(&before), foreign_in(after));
        let has_lost = match attribute.kind {
            // Servers add and remove single keys of their own, so only the loss of all foreign keys counts.
            Kind::Map(_) => !is_zero(&old) && is_zero(&new),
            _ => elements(&new).len() < elements(&old).len(),
        };
        if has_lost && !plan_removes_collection(content, address, attribute) {
            exchange.ledger().add_side_effects([address.to_owned()]);
        }
    }
}

/// Whether the plan removes the object around the collection at `address`, or selects a variant that lacks it.
fn plan_removes_collection(content: Content<'_>, address: &str, collection: &Attribute) -> bool {
    let Some((parent, _)) = address.rsplit_once('.') else {
        return is_of_another_variant(collection, content.plan);
    };
    let planned = at(content.plan, parent);
    let is_parent_removed = planned.is_null() && !at(content.prior, parent).is_null();
    is_parent_removed || is_of_another_variant(collection, planned)
}

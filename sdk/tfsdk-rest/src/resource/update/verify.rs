//! The last step of an update: compares the object with the plan, and sets the state. Each change needs one of two proofs,
//! or is reported.
//!
//! | Change | Proof | Checked by |
//! | --- | --- | --- |
//! | `name`, which reads return | The object has the value, if need be after a `repair` | `state::settle` |
//! | `password`, which they do not | The ledger has an accepted request with it | `write::check` |
//!
//! `state::settle` and `repair` also ask [`carried_by`] which attributes the requests have sent, since the comparison
//! learns the server's normalisations only from those.
//!
//! `known` is the state so far, with the secrets from the responses to the writes. `stored` is the object as read.

use super::progress::Progress;
use super::{decide, read_back, unconfirmed, unsent};
use crate::convergence::Carried;
use crate::declaration::Body;
use crate::exchange::ledger::Entry;
use crate::exchange::{check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::resource::members;
use crate::resource::preserve::before;
use crate::resource::side_effects::erased;
use crate::resource::state::interrupted;
use crate::resource::state::settle::{self, Written, plan_or_prior};
use crate::resource::write::{check, renewed_secrets};
use crate::value::{declared, member, put};
use crate::wire::request::{Content, Phase, is_json_patch, is_merge_patch, kind};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::resource::UpdateResponse;

/// The results of an accepted update that are errors.
#[derive(Default)]
struct Problems {
    /// The attributes with a new secret that the plan did not expect.
    renewed_secrets: Vec<&'static str>,
    /// The error for a change that the next apply must try again, such as a removal that no refresh would show.
    unapplied: Option<Failure>,
}

/// Sets the new state in `response`. Fails if a change was not applied, if a repair has left the object in a failed
/// status, or if a secret was renewed against the plan.
pub(super) async fn verify(
    written: Written<'_>,
    progress: Progress,
    response: &mut UpdateResponse,
) -> Result<(), Failure> {
    let (resource, exchange, decision) = (written.resource, written.exchange, written.decision);
    let prior_memory = resource.memory();
    unconfirmed::settle(resource, written.content.config);
    let problems = compare_with_plan(written, progress, response).await?;
    if let Some(failure) = problems.unapplied {
        // The next apply starts from the same point, so nothing is learned from this one.
        resource.private.get().memory = prior_memory;
        return Err(failure);
    }
    check::check_carried(
        resource,
        exchange,
        decision,
        Some(&mut response.state),
        &mut response.diagnostics,
    )?;
    // Fails if the wait after a repair has failed.
    exchange.ledger().check_waits()?;
    renewed_secrets::check_not_renewed(resource.declaration, &problems.renewed_secrets)
}

/// Reads the object, repairs it if need be, and sets the state.
async fn compare_with_plan(
    written: Written<'_>,
    progress: Progress,
    response: &mut UpdateResponse,
) -> Result<Problems, Failure> {
    let (resource, exchange, content) = (written.resource, written.exchange, written.content);
    let (decision, known) = (written.decision, written.known);
    let (attributes, diagnostics) = (resource.declaration.attributes, &mut response.diagnostics);
    let has_follow_ups = progress.has_follow_ups;
    let read = read_back::updated_object(written, progress, &mut response.state).await;
    // Ctrl-C has ended the read. The server has accepted every write, so the state gets the planned values, with a
    // warning.
    if read.is_err() && exchange.is_cut_short() {
        response.state = plan_or_prior(attributes, known, content.prior);
        interrupted::warn_of_unconfirmed(resource, "updated", diagnostics);
        return Ok(Problems::default());
    }
    // The source of the values that no read returns. The response to a follow-up may have had new secrets.
    let last_known = if has_follow_ups { known } else { content.prior };
    let Some(stored) = read? else {
        // The resource has no read, so the plan is all that is known.
        response.state = plan_or_prior(attributes, content.plan, last_known);
        return Ok(Problems::default());
    };

    check_types(exchange, &stored)?;
    warn_of_misfits(exchange, &stored, diagnostics);

    let mut plan = plan_with_unreturned_values(written, last_known);
    let mut problems = Problems::default();
    if has_follow_ups {
        problems.renewed_secrets = take_unplanned_secrets(written, &stored.value, &mut plan);
    }
    let content = Content {
        plan: &plan,
        ..content
    };
    let written = Written { content, ..written };
    let settled = settle::settle(written, stored, diagnostics).await;
    response.state = settled.state;
    problems.unapplied = unsent::check_unsent(written, &mut response.state, diagnostics).await;
    if settled.has_leftovers {
        problems.unapplied = Some(Failure::new(
            "The update was accepted, but removed values may remain. The state keeps them, so plan and apply again.",
        ));
    }
    erased::report_erased(resource, exchange, known, decision, diagnostics).await;
    Ok(problems)
}

/// The plan, in which each value that no read returns is known: null if it was removed, or else as in `last_known`.
fn plan_with_unreturned_values(written: Written<'_>, last_known: &Value) -> Value {
    let declaration = written.resource.declaration;
    let mut plan = settle::fill_unreturned(declaration, written.content.plan, last_known);
    // Terraform's plan may have an unknown value for a removed argument, where that of the decision has null.
    let decided = written.decision.content().plan;
    for attribute in declaration.attributes {
        if !attribute.returned && member(decided, attribute.name).is_null() {
            put(&mut plan, attribute.name, Value::Null);
        }
    }
    plan
}

/// Puts into `plan` the secrets that a follow-up has renewed although they were planned as unchanged, and returns their
/// names. This applies only if the read shows neither value, as with a mask: the response had the only copy of the new
/// secret, so the state must keep it.
fn take_unplanned_secrets(
    written: Written<'_>,
    stored: &Value,
    plan: &mut Value,
) -> Vec<&'static str> {
    let mut names = Vec::new();
    for attribute in written.resource.declaration.attributes {
        let name = attribute.name;
        let (planned, latest, read) = (
            member(plan, name),
            member(written.known, name),
            member(stored, name),
        );
        let is_renewed = planned.is_wholly_known() && planned != latest;
        if is_renewed && read != planned && read != latest {
            put(plan, name, latest.clone());
            names.push(name);
        }
    }
    names
}

/// The attributes that the requests of this write have sent so far. Only from those does the provider learn how the
/// server rewrites values: if `"A"` was sent and `"a"` is read, the server lowercases it, but in a value that was not
/// sent, the same difference may be someone else's change.
pub(crate) fn carried_by(written: Written<'_>) -> Carried {
    let (resource, exchange) = (written.resource, written.exchange);
    let (content, decision) = (written.content, written.decision);
    let declaration = resource.declaration;
    if content.phase == Phase::Create {
        return Carried::Everything;
    }
    let mut names = BTreeSet::from_iter(
        decision
            .changes_from(content.prior)
            .map(|attribute| attribute.name),
    );
    // The unchanged values that a request also had count only if the read surely shows that request.
    if !written.may_be_stale {
        names.extend(exchange.ledger().accepted().flat_map(Entry::names));
    }
    // Changing `name` also writes a `slug` that the server derives from it.
    names.extend(decide::derived_attributes(declaration, &resource.memory(), content).names());

    // A *contested* attribute is one that someone else has changed since the plan. If it is a set that is edited one
    // member at a time, it keeps what they have added, so it was not sent in full.
    let contested = exchange.concurrent_changes().contested().clone();
    let has_members = |name| {
        declared(declaration.attributes, name)
            .is_some_and(|set| members::has_members(declaration, set))
    };
    names.retain(|name| !(contested.contains(name) && has_members(*name)));

    let update = declaration.binding.update.as_ref();
    let body = update.map_or(Body::Changed, kind);
    let unchanged_before_update = before::before_writes(resource, exchange).intact;
    Carried::Update {
        names,
        contested,
        intact: unchanged_before_update,
        is_partial: matches!(body, Body::Changed | Body::JsonPatch),
        // An echo is a whole object, but its unchanged values come from the last read, and not from the plan.
        has_only_changes: body == Body::Echo
            || update.is_some_and(is_merge_patch)
            || update.is_some_and(is_json_patch),
    }
}

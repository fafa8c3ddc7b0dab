//! Completes the state after an update that has failed although a request may have been applied. The server then has the
//! planned or the prior value. Where no refresh can tell which, the state must lead the next apply to the configured one.
//!
//! | The ledger has a request with | The state |
//! | --- | --- |
//! | A new `name`, which reads return | Is left to the next refresh |
//! | A new `password`, which they do not | Loses the old one, so the next apply sends whichever is configured |
//! | An element for a collection that is shared with others | Gets it, or a refresh would take it for someone else's |
//! | One accepted batch of several (`maxProperties`) | Gets its values |

use super::{Update, rename};
use crate::convergence::{forget_unread, mark_configured, unite_subsets};
use crate::declaration::Resource;
use crate::exchange::ledger::{Entry, Ledger, Outcome};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::members::PendingMembers;
use crate::resource::ownership::shared_collections;
use crate::resource::side_effects::{after_failure, erased};
use crate::resource::state::settle::plan_or_prior;
use crate::resource::write::follow_ups::unfinished;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS};
use crate::value::{at, collection, elements, member, put};
use crate::wire;
use crate::wire::request::address;
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::resource::UpdateResponse;

/// Sets the state and the further errors in `response`, and returns `failure` with a sentence on what earlier requests have
/// updated. `members` tracks the collections whose elements have requests of their own.
pub(super) async fn complete_state(
    update: Update<'_>,
    members: &PendingMembers,
    failure: Failure,
    response: &mut UpdateResponse,
) -> Failure {
    let (resource, exchange) = (update.resource, update.exchange);
    let (content, decision) = (update.content, update.decision);
    let (state, diagnostics) = (&mut response.state, &mut response.diagnostics);
    let ledger = exchange.ledger().clone();
    // A request that got a 5xx or no response may still have renamed the object.
    if ledger.has_doubtful() {
        Box::pin(rename::follow_doubtful_rename(update, state)).await;
    }
    if ledger.has_written() {
        after_failure::report_resets(resource, exchange, content, diagnostics);
        Box::pin(erased::report_erased(
            resource,
            exchange,
            state,
            decision,
            diagnostics,
        ))
        .await;
    }
    members.keep_in(state);
    keep_added_elements(resource.declaration, &ledger, state);
    record_sent_attributes(update, &ledger, state);
    unfinished::note_failed_update(resource, exchange, decision, state);

    let stored = stored_by_batches(resource, &ledger).join("`, `");
    if stored.is_empty() {
        return failure;
    }
    failure.and(&format!("Earlier requests have updated `{stored}`."))
}

/// Fails an interrupted update that removes elements of a shared collection or JSON document, so that the state keeps
/// them. If its task fails later, a refresh would otherwise take them for someone else's.
pub(super) fn check_no_shared_removal(update: Update<'_>, state: &Value) -> Result<(), Failure> {
    let (declaration, prior) = (update.resource.declaration, update.content.prior);
    let mut with_prior = state.clone();
    unite_subsets(declaration.attributes, prior, &mut with_prior);
    shared_collections::add_missing_elements(declaration, prior, &mut with_prior);
    if with_prior == *state {
        return Ok(());
    }
    Err(Failure::new(
        "Terraform was interrupted while the API was removing values. The state keeps them until a refresh shows \
         that they are gone. Run Terraform again to continue.",
    ))
}

/// Adds the elements that requests of their own may have added to a shared set.
fn keep_added_elements(declaration: &'static Resource, ledger: &Ledger, state: &mut Value) {
    for (set, element) in ledger.added_elements() {
        let mut all = elements(member(state, set.name)).to_vec();
        if shared_collections::is_shared(declaration, set) && !all.contains(element) {
            all.push(element.clone());
            put(state, set.name, collection(&set.kind, all));
        }
    }
}

/// Brings `state` and the private state in line with the requests that were accepted, or may have been applied.
fn record_sent_attributes(update: Update<'_>, ledger: &Ledger, state: &mut Value) {
    let (resource, content) = (update.resource, update.content);
    let attributes = resource.declaration.attributes;
    let sent = Vec::from_iter(ledger.entries().iter().flat_map(Entry::names));
    if sent.is_empty() {
        return;
    }
    let planned = plan_or_prior(attributes, content.plan, content.prior);
    for name in stored_by_batches(resource, ledger) {
        put(state, name, member(&planned, name).clone());
    }
    note_unconfirmed(update, ledger, &planned, state);
    let sent_part_of =
        |object| Value::object(sent.iter().map(|name| (*name, at(object, name).clone())));

    // The memory records the sent arguments as configured. If users remove one again, the next plan then returns it to
    // the server's choice, instead of keeping the value that this update may have set.
    let mut memory = resource.memory();
    mark_configured(
        attributes,
        &sent_part_of(content.config),
        content.prior,
        Arc::make_mut(&mut memory),
    );
    resource.private.get().memory = memory;

    // In a shared collection or JSON document, the server has the prior or the sent elements. The state gets both, so
    // that the next update can remove either.
    for managed in [content.prior, &sent_part_of(&planned)] {
        unite_subsets(attributes, managed, state);
        shared_collections::add_missing_elements(resource.declaration, managed, state);
    }
    forget_unreadable_values(update, sent, state);
}

/// Takes out of `state` the old values that the `sent` attributes may have replaced, and that no read shows.
fn forget_unreadable_values(update: Update<'_>, mut sent: Vec<&'static str>, state: &mut Value) {
    let (declaration, content) = (update.resource.declaration, update.content);
    for (secret, version) in declaration.binding.versions {
        if at(content.prior, version) != at(content.plan, version) {
            // The digest of the value that was last sent no longer says which secret the server has.
            update.resource.private.get().write_only.remove(*secret);
            // A write-only value is in the state only by its version.
            if sent.contains(secret) {
                sent.push(version);
            }
        }
    }
    // The keys stay, since the next refresh finds the object by them.
    sent.retain(|name| !wire::identity(declaration).contains(name));
    forget_unread(declaration.attributes, &sent, content.plan, state);
}

/// The attributes that the accepted batches have changed, if `maxProperties` has split the update and it has not
/// reached its last batch.
fn stored_by_batches(resource: &RestResource, ledger: &Ledger) -> Vec<&'static str> {
    let mut names = Vec::new();
    let Some(update) = &resource.declaration.binding.update else {
        return names;
    };
    if resource.declaration.binding.max_properties.is_none() {
        return names;
    }
    for batch in ledger
        .accepted()
        .filter(|entry| entry.is_of(update) && entry.has_more)
    {
        let changes = batch
            .decision
            .changes()
            .filter(|attribute| batch.has(attribute));
        names.extend(changes.map(|attribute| attribute.name));
    }
    names
}

/// Records as `unconfirmed` each sent change that no read can show. A change is exempt if the server has accepted it
/// and `state` has it as `planned`.
fn note_unconfirmed(update: Update<'_>, ledger: &Ledger, planned: &Value, state: &Value) {
    update.decision.walk(&mut |attribute, chain, step| {
        if !step.effect(attribute).is_change() {
            return SKIP_MEMBERS;
        }
        let is_shown_by_reads = attribute.returned && !attribute.sensitive && !attribute.write_only;
        if is_shown_by_reads {
            return DESCEND;
        }
        let is_in_state = member(state, chain[0].name) == member(planned, chain[0].name);
        let leaves_doubt = |entry: &Entry| {
            let is_settled = entry.outcome != Outcome::Doubtful && is_in_state;
            !is_settled && write::had(update.resource.declaration, entry, chain)
        };
        if ledger.entries().iter().any(leaves_doubt) {
            let mut record = update.resource.private.get();
            record.unconfirmed.insert(address(chain));
        }
        SKIP_MEMBERS
    });
}

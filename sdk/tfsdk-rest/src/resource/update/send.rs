//! The second step of an update: sends its requests in this order, and waits for each. `write::attempts` retries one
//! that is rejected.
//!
//! ```text
//! GET   /pets/1          the checks and reads before the first write
//! PATCH /pets/1          the main request
//! PUT   /pets/1/owner    the follow-ups
//! POST  /pets/1/toys     the requests for single members
//! ```
//!
//! The steps keep two things current. `response.state` is what Terraform saves if the next step fails. [`Progress`] has
//! the latest id, and the `returned` object, which spares `verify` a read unless a later request has outdated it.

use super::progress::{self, Progress, Waited};
use super::{Update, decide, rename};
use crate::declaration::Operation;
use crate::exchange::{Accepted, Reply};
use crate::failure::Failure;
use crate::resource::concurrency::etag;
use crate::resource::members::{self, PendingMembers};
use crate::resource::preserve::{read_first, sub_objects};
use crate::resource::state::interrupted;
use crate::resource::state::settle::plan_or_prior;
use crate::resource::write::{self, FollowUp, Write, attempts, check, follow_ups, refusals};
use crate::resource::{read, waiting};
use tfsdk::Value;
use tfsdk::resource::UpdateResponse;

pub(super) enum Ending {
    Finished(Box<Finished>),
    /// Ctrl-C has ended the wait for the main request, and no other request was due. The state has the planned values,
    /// and the next run resumes the wait.
    Interrupted,
}

/// An update whose requests have all been accepted.
pub(super) struct Finished {
    /// The plan, with the latest known value wherever it has an unknown one.
    pub known: Value,
    pub progress: Progress,
}

/// Sends all requests of the update.
pub(super) async fn send_requests(
    update: Update<'_>,
    members: &mut PendingMembers,
    response: &mut UpdateResponse,
) -> Result<Ending, Failure> {
    let (resource, exchange) = (update.resource, update.exchange);
    let decision = update.decision;
    let declaration = resource.declaration;
    check::check_updatable_at_all(resource, decision)?;
    // The live test changes many arguments at once, and judges each itself.
    if !exchange.client.is_inspected() {
        check::check_sendable(resource, decision)?;
    }
    check::check_imported_secrets(resource, update.content)?;
    let requests = decide::update_requests(resource, decision);
    let due = &requests.follow_ups;
    let mut progress = Progress {
        main: requests.main,
        has_follow_ups: !due.is_empty(),
        arguments: decide::update_arguments(declaration, decision.content()),
        returned: None,
        new_id: None,
    };
    Box::pin(waiting::saved::resume_before_update(
        resource,
        exchange,
        &mut response.state,
    ))
    .await?;
    prepare(update, &progress.arguments, due).await?;

    if let Some(main) = requests.main {
        let waited = send_and_await_main(update, main, due, &mut progress, response).await?;
        if waited == Waited::Interrupted {
            interrupted::fail_if_update_incomplete(due, members)?;
            return Ok(Ending::Interrupted);
        }
    } else if let Some(first) = due.first() {
        // Without a main request, the read before the update precedes the first follow-up.
        let write = Write::new(
            resource,
            exchange,
            first.operation,
            &progress.arguments,
            decision,
        );
        Box::pin(read_first::read_first(write)).await?;
    }
    if progress.has_follow_ups {
        send_follow_ups(update, due, &mut progress, &mut response.state).await?;
    }

    rename::confirm_rename(update, &mut response.state).await?;

    let mut known = progress::known_after(update, &progress, &response.state);
    let has_changed_members = send_members(update, members, &mut known).await?;
    exchange.ledger().mark_complete();
    // The response to the main request is outdated, or lacks the attributes of further reads, so `verify` must read.
    if has_changed_members || read::has_further_reads(declaration) {
        progress.returned = None;
    }
    Ok(Ending::Finished(Box::new(Finished { known, progress })))
}

/// The steps before the first write: gets the ETag, checks that a new
/// name is free, and decides whether the read before the update needs the further reads.
async fn prepare(update: Update<'_>, arguments: &Value, due: &[FollowUp]) -> Result<(), Failure> {
    let (resource, exchange) = (update.resource, update.exchange);
    let decision = update.decision;
    etag::renew_etag(resource, exchange, arguments, decision.content()).await?;
    rename::check_new_name(update).await?;
    for follow_up in due {
        sub_objects::require_further_reads_for(
            resource.declaration,
            exchange,
            follow_up.operation,
            decision,
        );
    }
    Ok(())
}

async fn send_and_await_main(
    update: Update<'_>,
    main: &'static Operation,
    due: &[FollowUp],
    progress: &mut Progress,
    response: &mut UpdateResponse,
) -> Result<Waited, Failure> {
    let (resource, exchange) = (update.resource, update.exchange);
    let (request, decision) = (update.request, update.decision);
    let accepted = send_main(Write::new(
        resource,
        exchange,
        main,
        &progress.arguments,
        decision,
    ))
    .await?;
    // The update has been accepted, so the state must show it even if a later step fails.
    response.state = plan_or_prior(resource.declaration.attributes, request.plan, request.prior);
    // The values of the follow-ups are not sent yet, so they stay as in the prior state.
    write::undo(
        resource.declaration,
        due,
        request.prior,
        &mut response.state,
    );
    progress::locate_updated(update, main, &accepted, progress, &mut response.state).await?;
    progress::await_update(update, &accepted, progress, response).await
}

async fn send_main(write: Write<'_>) -> Result<Accepted, Failure> {
    forget_outdated_defaults(write);
    Box::pin(read_first::read_first(write)).await?;
    match attempts::send_planned(write).await? {
        Reply::Gone(failure) => Err(with_not_found_advice(failure)),
        reply => reply
            .accepted_write()
            .map_err(|failure| refusals::with_variant_advice(write, failure)),
    }
}

/// A 404 may be about the object, or about one that it refers to. It is at an argument only if it quotes a value that
/// this update changes.
fn with_not_found_advice(failure: Failure) -> Failure {
    let advice = match failure.attribute() {
        Some(path) if failure.status() == Some(404) => {
            format!(
                "Correct `{path}` in the configuration, or create the object that it refers to."
            )
        }
        _ => {
            "If the object no longer exists, plan and apply again to recreate it. Otherwise check \
              that the objects that it refers to exist."
                .to_owned()
        }
    };
    failure.advise(&advice)
}

/// Forgets the remembered defaults that this update makes wrong. If the server once chose the slug `old-name`, that is
/// no default for the object after a rename.
fn forget_outdated_defaults(write: Write<'_>) {
    let memory = write.resource.memory();
    let derived = decide::derived_attributes(
        write.resource.declaration,
        &memory,
        write.decision.content(),
    );
    if let Some(memory) = derived.without_outdated_defaults() {
        write.resource.private.get().memory = memory.into();
    }
}

async fn send_follow_ups(
    update: Update<'_>,
    due: &[FollowUp],
    progress: &mut Progress,
    state: &mut Value,
) -> Result<(), Failure> {
    let (resource, exchange, decision) = (update.resource, update.exchange, update.decision);
    // Unknown values come from `state`, and not from the prior state: the main request may have changed the id.
    *state = plan_or_prior(
        resource.declaration.attributes,
        decision.content().plan,
        state,
    );
    Box::pin(follow_ups::send_follow_ups(
        resource,
        exchange,
        (decision, &progress.arguments),
        due,
        state,
    ))
    .await?;
    // The response to the main request lacks what the follow-ups have changed.
    progress.returned = None;
    Ok(())
}

/// Adds and removes single elements of the collections under `members`. Returns whether the plan changes any
/// such collection. If so, `known` gets its new elements.
async fn send_members(
    update: Update<'_>,
    members: &mut PendingMembers,
    known: &mut Value,
) -> Result<bool, Failure> {
    let (resource, exchange) = (update.resource, update.exchange);
    let (content, decision) = (update.content, update.decision);
    let has_changed_members = Box::pin(members::write_members(
        resource, exchange, content, decision, known, members,
    ))
    .await?;
    if has_changed_members {
        members.keep_in(known);
        // The read before the update has the former members. A repair must read again, or it would send them back.
        exchange.pre_read().expire();
    }
    Ok(has_changed_members)
}

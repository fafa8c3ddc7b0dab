//! Completes a new object whose id is known, and saves its state after each step that changes it.
//!
//! ```text
//! GET /drinks/7 -> {"status": "brewing"}, then "ready"    wait
//! PATCH /drinks/7 {"public": true}                        follow-ups: arguments that the create does not take
//! POST /drinks/7/tags {"name": "hot"}                     members: sets with one request for each element
//! GET /drinks/7                                           read back, and compare with the plan
//! ```

use super::creation::{Creation, NewObject};
use super::read_back::read_back;
use super::{dropped, find};
use crate::convergence::Theirs;
use crate::declaration::{Attribute, Operation};
use crate::exchange::check_types;
use crate::failure::Failure;
use crate::private_state::{Seen, Underway};
use crate::resource::preserve::read_first;
use crate::resource::side_effects::erased;
use crate::resource::state::interrupted;
use crate::resource::state::settle::{self, Written};
use crate::resource::waiting::{self, Done, NO_EARLIER_STATE};
use crate::resource::write::{self, FollowUp, Write, follow_ups, renewed_secrets};
use crate::resource::{identity, members};
use crate::value::at;
use crate::wire::request::{Content, View};
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// Runs the steps above.
pub(super) async fn complete_created(
    creation: &Creation<'_>,
    mut object: NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let (resource, exchange) = (creation.resource, creation.exchange);
    let decision = creation.decision;
    let content = creation.content();
    let is_asynchronous = object.underway.has_tasks();
    // The response to an asynchronous create describes the task, whose properties may have other types.
    if let Some(returned) = &object.returned
        && !is_asynchronous
    {
        check_types(exchange, returned)?;
    }

    let Some(waited) = await_created(creation, &object, response).await? else {
        // Terraform was interrupted, so the remaining steps are not sent.
        interrupted::learn_from_last_response(resource, content, &object.state, object.last_seen());
        interrupted::fail_if_create_incomplete(resource, creation.config, object.state, response)?;
        return Ok(());
    };
    object.read = waited.object.or(object.read);
    // An asynchronous create has left no object to read until its wait ended, so its id is checked here.
    let is_id_unchecked = is_asynchronous && object.read.is_none();
    if is_id_unchecked && Box::pin(find::confirm_or_find(creation, &mut object)).await {
        // The id is confirmed, or was replaced by the one that `find` shows.
        response.created(object.state.clone());
    }

    let sent_follow_ups = send_follow_ups(creation, &mut object, response).await?;
    let sent_members = add_members(creation, &mut object.state, response).await?;
    let has_written_again = sent_follow_ups || sent_members;

    let stored = read_back(
        creation,
        &mut object,
        has_written_again,
        &mut response.diagnostics,
    )
    .await;
    match stored {
        Ok(Some(stored)) => save_state(creation, &object, stored, response).await?,
        // No response has the object, as may happen without a read operation. The saved state stays.
        Ok(None) => {}
        // Ctrl-C has ended the read. All writes have succeeded, so a warning is enough.
        Err(_) if exchange.is_cut_short() => {
            interrupted::learn_from_last_response(
                resource,
                content,
                &object.state,
                object.last_seen(),
            );
            interrupted::warn_of_unconfirmed(resource, "created", &mut response.diagnostics);
        }
        Err(failure) => return Err(failure),
    }
    let diagnostics = &mut response.diagnostics;
    erased::report_erased(resource, exchange, &object.state, decision, diagnostics).await;
    write::check::check_carried(resource, exchange, decision, None, diagnostics)?;
    waiting::saved::check_unfollowed_task(resource, decision, &mut Value::Null)
}

/// Waits until the object is ready; `None` when Terraform asked to stop.
async fn await_created(
    creation: &Creation<'_>,
    object: &NewObject,
    response: &mut CreateResponse,
) -> Result<Option<Done>, Failure> {
    let resource = creation.resource;
    let state = &object.state;
    let seen = match (&object.read, object.last_seen()) {
        (Some(read), _) => Seen::Read(Box::new(read.clone())),
        (None, Some(returned)) => Seen::Response(Box::new(returned.clone())),
        (None, None) => Seen::Nothing,
    };
    let underway = &Underway {
        seen,
        ..object.underway.clone()
    };
    let error = match waiting::wait(
        resource,
        creation.exchange,
        underway,
        state,
        NO_EARLIER_STATE,
    )
    .await
    {
        Ok(done) => return Ok(Some(done)),
        Err(error) => error,
    };
    if waiting::saved::may_be_foreign(creation.declaration, underway, &error)
        && identity::is_complete(creation.declaration, creation.plan)
    {
        response.created(Value::Null);
        return Err(error.failure().and(&format!(
            "The resource was not saved in the state, because an object with this ID{} may \
             belong to someone else. If that object exists, import it to manage it.",
            creation.shown_ids(state)
        )));
    }
    // This passes on every error but an interrupt, which must not taint the object.
    waiting::steps::keep_unfinished(resource, error, state, response)?;
    Ok(None)
}

/// Sends the arguments that the create does not take. Returns whether any request was needed.
async fn send_follow_ups(
    creation: &Creation<'_>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<bool, Failure> {
    let (resource, exchange) = (creation.resource, creation.exchange);
    let due = write::create_follow_ups(resource, creation.config);
    if due.is_empty() {
        return Ok(false);
    }
    Box::pin(preserve_server_values(creation, object, &due)).await;
    let state = &mut object.state;
    let arguments = state.clone();
    let sent = Box::pin(follow_ups::send_follow_ups(
        resource,
        exchange,
        (creation.decision, &arguments),
        &due,
        state,
    ))
    .await;
    // The state is saved after a failure too, because earlier follow-ups may have succeeded.
    response.created(state.clone());
    sent.map(|()| true)
}

/// Records the values that the server has chosen for unconfigured arguments, such as a default `color`, so that a
/// follow-up sends them back. A `PUT` without them could erase them.
async fn preserve_server_values(creation: &Creation<'_>, object: &NewObject, due: &[FollowUp]) {
    let (resource, declaration) = (creation.resource, creation.declaration);
    let exchange = creation.exchange;
    let is_unconfigured =
        |attribute: &Attribute| attribute.returned && at(creation.config, attribute.name).is_null();
    let overwrites_unconfigured = |operation: &Operation| {
        let replaces_all_values = View::of(operation) == View::Whole;
        replaces_all_values && write::in_body(declaration, operation).any(is_unconfigured)
    };
    // The resource's own update serves as a follow-up for the arguments that only it takes.
    let is_the_update = |operation: &Operation| exchange.is_main(operation);
    let may_erase =
        |operation: &Operation| is_the_update(operation) || overwrites_unconfigured(operation);
    // One read is enough, so it is made as for the first such request.
    let Some(follow_up) = due.iter().find(|follow_up| may_erase(follow_up.operation)) else {
        return;
    };
    let decision = follow_ups::completion(resource, creation.decision, follow_up, &object.state);
    let write = Write::new(
        resource,
        exchange,
        follow_up.operation,
        &object.state,
        &decision,
    );
    // If reads do not find the new object yet, the last response that had it is used.
    let read = read_first::read_new_object(write).await;
    let Some(current) = read.or_else(|| Some(object.last_seen()?.value.clone())) else {
        return;
    };
    let chosen = Theirs::chosen_in_create(declaration.attributes, creation.content(), &current);
    exchange.concurrent_changes().record_unconfigured(chosen);
}

/// Fills the sets that have their own add and remove requests. Returns whether there is such a set.
async fn add_members(
    creation: &Creation<'_>,
    state: &mut Value,
    response: &mut CreateResponse,
) -> Result<bool, Failure> {
    let (exchange, content) = (creation.exchange, creation.content());
    let mut pending =
        members::changed_collections(creation.declaration, content.plan, &Value::Null);
    let written = members::write_members(
        creation.resource,
        exchange,
        content,
        creation.decision,
        state,
        &mut pending,
    );
    let written = Box::pin(written).await;
    // After a failure, the state gets only the elements that were added.
    if pending.is_due() {
        pending.keep_in(state);
        response.created(state.clone());
    }
    written
}

/// Compares `stored` with the plan, which may send a dropped value again, and saves the final state.
async fn save_state(
    creation: &Creation<'_>,
    object: &NewObject,
    stored: Decoded,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let (resource, declaration) = (creation.resource, creation.declaration);
    let (exchange, config) = (creation.exchange, creation.config);
    // Values that only the create's response had, such as a secret key, are kept although `stored` lacks them.
    let plan = settle::fill_unreturned(declaration, creation.plan, &object.state);
    let written = Written {
        resource,
        exchange,
        content: Content::create(config, &plan),
        decision: creation.decision,
        known: &object.state,
        may_be_stale: false,
    };
    let mut settled = settle::settle(written, stored, &mut response.diagnostics).await;
    renewed_secrets::take(
        declaration,
        exchange,
        config,
        &mut settled.state,
        &mut response.diagnostics,
    );
    response.created(settled.state);
    // If sending a value again has left the object failed, that is reported only once the state is saved.
    exchange.ledger().check_waits()?;
    Box::pin(dropped::check_none_dropped(creation, &object.state)).await?;
    Ok(())
}

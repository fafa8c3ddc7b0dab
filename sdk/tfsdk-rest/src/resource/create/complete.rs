//! Completes a new object: waits until it is ready, sets the arguments that only an update can set, and reads it back.

use super::conflict::Before;
use super::identify::NewObject;
use super::response::is_unknown_in;
use super::{Creation, confirm, find};
use crate::convergence::Theirs;
use crate::declaration::{Attribute, Operation, Resource};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::resource::preserve::read_first;
use crate::resource::waiting::{self, Done, consistency};
use crate::resource::write::{self, FollowUp, Write, follow_ups};
use crate::resource::{identity, members, read};
use crate::value::{at, fill, put};
use crate::wire;
use crate::wire::request::View;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// Waits until the object is ready; `None` when Terraform asked to stop.
pub(super) async fn await_created(
    creation: &Creation<'_>,
    object: &NewObject,
    response: &mut CreateResponse,
) -> Result<Option<Done>, Failure> {
    let resource = creation.resource;
    let (underway, state) = (&object.underway, &object.state);
    let error =
        match waiting::wait(resource, creation.exchange, underway, state, &Value::Null).await {
            Ok(done) => return Ok(Some(done)),
            Err(error) => error,
        };
    // After a failed job, an object with the configured id is this create's only if the id was free before.
    let may_be_foreign = matches!(error, WaitFailure::Failed(_, None))
        && identity::missing_identity(resource.declaration, creation.request.plan).is_empty()
        && (creation.before != Before::Vacant || error.is_conflict());
    if may_be_foreign {
        response.created(Value::Null);
        return Err(error.failure().and(&format!(
            "The resource was not saved in the state, because an object with this ID{} may \
             belong to someone else. If that object exists, import it to manage it.",
            identity::shown_ids(resource.declaration, creation.exchange, state)
        )));
    }
    waiting::steps::keep_unfinished(resource, error, underway, state, response)?;
    Ok(None)
}

/// Sends the requests that complete the object, and keeps its state current. Returns whether there were any.
pub(super) async fn follow_up(
    creation: &Creation<'_>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<bool, Failure> {
    let due = write::create_follow_ups(creation.resource, creation.content.config);
    if due.is_empty() {
        return Ok(false);
    }
    Box::pin(read_before_completion(creation, object, &due)).await;
    let state = &mut object.state;
    let created = (creation.decision, &state.clone());
    let sent = Box::pin(follow_ups::send_follow_ups(
        creation.resource,
        creation.exchange,
        created,
        &due,
        state,
    ))
    .await;
    response.created(state.clone());
    sent.map(|()| true)
}

/// Reads the new object if one of the `due` requests could erase what the server has chosen, and has them keep that.
async fn read_before_completion(creation: &Creation<'_>, object: &NewObject, due: &[FollowUp]) {
    let resource = creation.resource;
    let (exchange, content) = (creation.exchange, creation.content);
    let is_open =
        |attribute: &Attribute| attribute.returned && at(content.config, attribute.name).is_null();
    let may_erase = |operation: &Operation| {
        exchange.is_main(operation)
            || View::of(operation) == View::Whole
                && write::in_body(resource.declaration, operation).any(is_open)
    };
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
    // Reads may not find a new object yet. The response to its create then has to do.
    let read = read_first::read_new_object(write).await;
    let Some(current) = read.or_else(|| Some(object.last_seen()?.value.clone())) else {
        return;
    };
    let chosen = Theirs::chosen_in_create(resource.declaration.attributes, content, &current);
    exchange.concurrent_changes().record_unconfigured(chosen);
}

/// Fills the sets that have their own add and remove requests. Returns whether there is such a set.
pub(super) async fn add_members(
    creation: &Creation<'_>,
    created: &mut Value,
    response: &mut CreateResponse,
) -> Result<bool, Failure> {
    let (exchange, content) = (creation.exchange, creation.content);
    let mut applied =
        members::changed_members(creation.resource.declaration, content.plan, &Value::Null);
    let written = members::write_members(
        creation.resource,
        exchange,
        content,
        creation.decision,
        created,
        &mut applied,
    );
    let written = Box::pin(written).await;
    if applied.is_due() {
        applied.keep_in(created);
        response.created(created.clone());
    }
    written
}

/// Reads the new object, unless an earlier response had all of it and nothing was written since (`followed`).
pub(super) async fn read_back(
    creation: &Creation<'_>,
    object: &mut NewObject,
    followed: bool,
    diagnostics: &mut tfsdk::Diagnostics,
) -> Result<Option<Value>, Failure> {
    let declaration = creation.resource.declaration;
    let (exchange, state) = (creation.exchange, &object.state);
    let has_all = |one: &Decoded| one.lacks.is_empty();
    let is_complete = object.returned.as_ref().is_some_and(has_all)
        && !object.underway.has_operations()
        && find::findable(declaration, creation.request.plan).is_none()
        && !consistency::reads_must_agree(declaration);
    let returned = object.returned.clone();
    let is_stale = followed || read::has_further_reads(declaration);
    let read = object.read.take().filter(|_| !is_stale);
    let last = if declaration.binding.read.is_none() || is_complete && !is_stale && read.is_none() {
        returned
    } else {
        let found = match read {
            Some(decoded) => Some(decoded),
            None => consistency::fetch_new(declaration, exchange, state).await?,
        };
        let found = found.ok_or_else(|| confirm::not_found_failure(creation, state))?;
        let found = consistency::read_until_stable(declaration, exchange, state, found).await?;
        check_types(exchange, &found)?;
        Some(found)
    };
    if let Some(last) = &last {
        warn_of_misfits(exchange, last, diagnostics);
    }
    Ok(last.map(|last| with_identity(declaration, last.value, state, creation.request.plan)))
}

/// Puts the confirmed id into `object`. A server-assigned id overrides whatever the body calls `id`.
fn with_identity(
    declaration: &'static Resource,
    mut object: Value,
    confirmed: &Value,
    plan: &Value,
) -> Value {
    identity::take_unusable_ids(declaration, &mut object);
    let identity = wire::identity(declaration);
    for name in identity.iter().filter(|name| is_unknown_in(plan, name)) {
        put(&mut object, name, at(confirmed, name).clone());
    }
    fill(&mut object, &identity, confirmed);
    object
}

//! The second step of an update: sends the main request, the follow-up requests and those for members.
//!
//! `write::attempts` sends each of them, and retries it after a rejection.

use super::progress::{self, Progress};
use super::{decide, rename};
use crate::exchange::{Accepted, Exchange, Reply};
use crate::failure::Failure;
use crate::resource::concurrency::etag;
use crate::resource::members::{self, Applied};
use crate::resource::preserve::{read_first, sub_objects};
use crate::resource::state::interrupted;
use crate::resource::state::settle::plan_or_prior;
use crate::resource::write::{self, Write, attempts, follow_ups, refusals};
use crate::resource::{RestResource, read, waiting};
use crate::wire::request::{Content, Decision};
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

/// Sends all requests of an update, and waits for each. Returns the object as far as it is known then, or `None` if
/// Ctrl-C ends the last wait.
pub(super) async fn send_requests(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &UpdateRequest<'_>,
    decision: &Decision,
    members: &mut Applied,
    response: &mut UpdateResponse,
) -> Result<Option<(Value, Progress)>, Failure> {
    let declaration = resource.declaration;
    write::check::check_updatable_at_all(resource, decision)?;
    let mut left_out = write::check::secrets_at_risk(resource, decision);
    let diagnostics = &mut response.diagnostics;
    left_out.extend(write::check::warn_of_ignored_secrets(
        resource,
        decision,
        &left_out,
        diagnostics,
    ));
    let (attributes, content) = (declaration.attributes, decision.content());
    let requests = decide::update_requests(resource, decision);
    let due = &requests.follow_ups;
    let mut progress = Progress {
        main: requests.main,
        arguments: decide::update_arguments(declaration, content),
        returned: None,
        new_id: None,
        has_followed: !due.is_empty(),
    };
    waiting::steps::finish_saved_wait(resource, exchange, request.prior).await?;
    etag::renew_tag(resource, exchange, &progress.arguments, content).await?;
    rename::check_new_name(declaration, exchange, request).await?;
    for follow_up in due {
        sub_objects::require_parts_for(declaration, exchange, follow_up.operation, decision);
    }

    if let Some(update) = requests.main {
        let write = Write::new(resource, exchange, update, &progress.arguments, decision);
        let accepted = send_main(write).await?;
        // The update has been accepted, so the state must show it even if a later step fails.
        response.state = plan_or_prior(attributes, request.plan, request.prior);
        write::undo(declaration, due, request.prior, &mut response.state);
        let (sent, objects) = ((update, &accepted), [request.plan, request.prior]);
        progress::locate_updated(
            declaration,
            exchange,
            sent,
            objects,
            &mut progress,
            &mut response.state,
        )
        .await?;
        if !progress::await_update(
            resource,
            exchange,
            &accepted,
            request,
            &mut progress,
            response,
        )
        .await?
        {
            return interrupted::stopped_update(due, members).map(|()| None);
        }
    }

    if let (None, Some(first)) = (requests.main, due.first()) {
        let write = Write::new(
            resource,
            exchange,
            first.operation,
            &progress.arguments,
            decision,
        );
        Box::pin(read_first::read_first(write)).await?;
    }
    if progress.has_followed {
        // The main request may have changed the object's id.
        response.state = plan_or_prior(attributes, content.plan, &response.state);
        let values = (decision, &progress.arguments);
        Box::pin(follow_ups::send_follow_ups(
            resource,
            exchange,
            values,
            due,
            &mut response.state,
        ))
        .await?;
        progress.returned = None;
    }
    write::check::note_left_out(&resource.private, request.config, left_out);
    rename::confirm_rename(declaration, exchange, request, &mut response.state).await?;

    let mut known = progress::known_after(declaration, request, &progress, &response.state);
    let planned = Content::update(request.config, request.plan, request.prior);
    let has_members = Box::pin(members::write_members(
        resource, exchange, planned, decision, &known, members,
    ))
    .await?;
    if has_members {
        members.keep_in(&mut known);
        // A repair must not send the former members back.
        exchange.pre_read().expire();
    }
    if has_members || read::has_further_reads(declaration) {
        progress.returned = None;
    }
    Ok(Some((known, progress)))
}

/// Sends the main request, after reading the object.
async fn send_main(write: Write<'_>) -> Result<Accepted, Failure> {
    let resource = write.resource;
    if let Some(memory) = decide::followers(
        resource.declaration,
        &resource.memory(),
        write.decision.content(),
    )
    .without_outdated_defaults()
    {
        resource.private.get().memory = memory.into();
    }
    Box::pin(read_first::read_first(write)).await?;
    match attempts::send_planned(write).await? {
        Reply::Gone(failure) => {
            Err(failure.advise("The object no longer exists. Plan and apply again to recreate it."))
        }
        reply => reply
            .accepted_write()
            .map_err(|failure| refusals::with_variant_advice(write, failure)),
    }
}

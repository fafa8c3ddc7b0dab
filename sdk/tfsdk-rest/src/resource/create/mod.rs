//! Creates an object, in steps: check that its id is free (`conflict`), `send` the request, `identify` the new object,
//! check that it is really new (`origin`), `complete` it with waits and further writes, and settle the state.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does the object exist already, and is it then refused or adopted? | `conflict` |
//! | Which id and version does the first write of a singleton take from its read? | `singleton` |
//! | Did a create that failed with a timeout or a 5xx leave an object? | `send` |
//! | May this object be the one that a failed create has left? | `orphans` |
//! | Where in the response are the new object and its id? | `response` |
//! | What is the id of the new object? | `identify` |
//! | Does a read, or a search by the configured values, confirm that id? | `confirm`, `find` |
//! | Is it the id of something else, such as a first revision? | `other_type` |
//! | Did the API return an existing object? | `origin` |
//! | Which waits, further writes and reads finish the object? | `complete` |
//! | Which secrets may the first write of a singleton have erased? | `unread_secrets` |
//! | Which mapping key would fix a create that could not identify its object? | `observations` |

mod complete;
pub(crate) mod confirm;
pub(crate) mod conflict;
mod find;
mod identify;
mod observations;
mod origin;
mod orphans;
mod other_type;
pub(crate) mod response;
mod send;
pub(crate) mod singleton;
mod unread_secrets;

use super::concurrency::lock;
use super::preserve::unmanaged;
use super::state::interrupted;
use super::state::settle::{self, Enforced, Written};
use super::write::{self, Write, acceptance};
use super::{RestResource, absence};
use crate::declaration::{OnConflict, Operation};
use crate::exchange::check_types;
use crate::exchange::ledger::{Entry, Outcome};
use crate::exchange::{Accepted, Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::wire::request::{Content, Decision};
use conflict::{Adoption, Before};
use identify::NewObject;
use std::time::Instant;
use tfsdk::resource::{CreateRequest, CreateResponse};

/// Advice for an object that may exist without being in the state.
pub(crate) const ORPHAN_ADVICE: &str = "look it up in the API, and delete it there or import it";

/// A create that the API has accepted.
struct Creation<'a> {
    resource: &'a RestResource,
    exchange: &'a Exchange<'a>,
    request: &'a CreateRequest<'a>,
    operation: &'static Operation,
    content: Content<'a>,
    decision: &'a Decision,
    before: Before,
    sent: Instant,
    accepted: Accepted,
}

/// Runs the steps of a create. Sets the state in `response` once the id is known, so a later error only taints it.
pub(super) async fn create_object(
    resource: &RestResource,
    request: CreateRequest<'_>,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    let Some(create) = &binding.create else {
        return Err(Failure::new(
            "The API cannot create objects of this resource type. Import an existing object \
             instead.",
        ));
    };
    let known = Known::nothing().config(request.config).plan(request.plan);
    let exchange = resource
        .exchange(resource.client()?, request.context, known)
        .keeping_originals();
    let _locks = lock::lock(declaration, request.context, &[request.plan]).await?;
    let completed = Box::pin(singleton::with_ids_from_read(
        declaration,
        &exchange,
        request.plan,
    ))
    .await?;
    let request = CreateRequest {
        plan: completed.as_ref().unwrap_or(request.plan),
        ..request
    };
    let content = Content::create(request.config, request.plan);
    let decision = &write::decision(declaration, content);
    absence::remember_endpoint(resource);
    let before = conflict::check_for_existing(resource, &exchange, &request, response).await?;
    if before == Before::Adopted {
        return Ok(());
    }
    let sent = Instant::now();
    let reply = send::request_create(resource, &exchange, create, decision, &before).await?;
    let Some(accepted) =
        accepted_or_adopted(resource, &exchange, &request, reply, response).await?
    else {
        return Ok(());
    };
    let write = Write::new(resource, &exchange, create, request.plan, decision);
    unread_secrets::warn_of_unread_secrets(write, &mut response.diagnostics);
    let adaptations = exchange.take_adaptations();
    exchange.ledger().add(Entry {
        operation: create,
        decision: decision.clone(),
        outcome: Outcome::Accepted,
        adaptations,
        has_more: false,
    });
    let creation = Creation {
        resource,
        exchange: &exchange,
        request: &request,
        operation: create,
        content,
        decision,
        before,
        sent,
        accepted,
    };
    let object = identify::identify_created(&creation, response).await?;
    let origin_warning = origin::check_origin(&creation, &object, response)?;
    response.created(object.state.clone());
    let known = object.state.clone();
    let completed = complete_created(&creation, object, response).await;
    if completed.is_err() {
        Box::pin(unmanaged::warn_of_erased(
            resource,
            &exchange,
            &known,
            decision,
            &mut response.diagnostics,
        ))
        .await;
    }
    if let Some(origin_warning) = origin_warning {
        let enforced = completed.as_deref().unwrap_or_default();
        origin_warning.report(enforced, &mut response.diagnostics);
    }
    completed.map(drop)
}

/// Waits, sends follow-ups, reads back and stores. Returns the values that the server kept even after a second
/// write.
async fn complete_created(
    creation: &Creation<'_>,
    mut object: NewObject,
    response: &mut CreateResponse,
) -> Result<Vec<Enforced>, Failure> {
    let resource = creation.resource;
    let (exchange, request, content) = (creation.exchange, creation.request, creation.content);
    if let Some(returned) = &object.returned
        && !object.underway.has_operations()
    {
        check_types(exchange, returned)?;
    }
    let Some(waited) = complete::await_created(creation, &object, response).await? else {
        interrupted::learn_unconfirmed(resource, content, &object.state, object.last_seen());
        return interrupted::stopped_create(resource, request.config, object.state, response)
            .map(|()| Vec::new());
    };
    object.read = waited.object.or(object.read);
    if object.underway.has_operations()
        && object.read.is_none()
        && Box::pin(find::confirm_or_find(creation, &mut object)).await
    {
        response.created(object.state.clone());
    }
    let followed = complete::follow_up(creation, &mut object, response).await?
        | complete::add_members(creation, &mut object.state, response).await?;
    let mut enforced = Vec::new();
    match complete::read_back(creation, &mut object, followed, &mut response.diagnostics).await {
        Ok(Some(last)) => {
            let plan =
                settle::with_known_unreturned(resource.declaration, content.plan, &object.state);
            let written = Written {
                resource,
                exchange,
                content: Content::create(content.config, &plan),
                decision: creation.decision,
                known: &object.state,
                may_be_stale: false,
            };
            let mut settled = settle::settle(written, last, &mut response.diagnostics).await;
            enforced = settled.enforced;
            acceptance::take_renewed_secrets(
                resource.declaration,
                exchange,
                content.config,
                &mut settled.state,
            );
            response.created(settled.state);
            exchange.ledger().check_waits()?;
        }
        Ok(None) => {}
        Err(_) if exchange.is_cut_short() => {
            interrupted::learn_unconfirmed(resource, content, &object.state, object.last_seen());
            interrupted::warn_of_unconfirmed(resource, "created", &mut response.diagnostics);
        }
        Err(failure) => return Err(failure),
    }
    write::check::warn_of_uncarried(
        resource,
        exchange,
        creation.decision,
        &mut response.diagnostics,
    );
    unmanaged::warn_of_erased(
        resource,
        exchange,
        &object.state,
        creation.decision,
        &mut response.diagnostics,
    )
    .await;
    Ok(enforced)
}

/// The response to the create; `None` if a conflict was resolved by adopting the other object.
async fn accepted_or_adopted(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &CreateRequest<'_>,
    reply: Reply,
    response: &mut CreateResponse,
) -> Result<Option<Accepted>, Failure> {
    match reply {
        Reply::Refused(failure, Refusal::Conflict) => {
            if resource.declaration.binding.on_conflict == OnConflict::Adopt
                && conflict::adopt_existing(resource, exchange, request, response).await?
                    == Adoption::Done
            {
                return Ok(None);
            }
            Err(failure.or_advise(
                "If the object already exists, import it instead of creating it. Otherwise \
                 resolve the conflict that the API reports, then apply again.",
            ))
        }
        reply => reply.accepted().map(Some),
    }
}

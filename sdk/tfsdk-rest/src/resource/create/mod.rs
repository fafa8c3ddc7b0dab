//! Creates an object, and makes sure that the id in the state is that of the new object. With a wrong id, Terraform would
//! later update or delete somebody else's object. The steps, for `name = "Tea"`:
//!
//! ```text
//! conflict   GET /drinks -> []                            no such object exists yet
//! send       POST /drinks {"name": "Tea"} -> 201 {"id": 7}
//! identify   GET /drinks/7 -> {"name": "Tea"}             only if the id is in doubt
//! existing   did the list have that id, or is the object older than the request?
//! complete   wait, send what only an update can set, read back, and save the state
//! ```
//!
//! - A *namesake* is an object that had the configured name before the create.
//! - An *orphan* is an object that a create has made, but that is not in the state.
//! - A *singleton* always exists, such as `/settings`. Its create is only the first write.
//! - A *candidate* is a value of the response that may be the id (see `identity::evidence`).
//! - An id is *assigned* if the API chooses it, and *configured* if the user does.
//! - `find` is the mapping's operation that searches a list for the configured values.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does the object exist already? | `conflict` |
//! | How is an existing object taken over? | `adopt` |
//! | What does the first write of a singleton need from a read? | `singleton` |
//! | When is the request sent again? | `send` |
//! | What does the error advise if the API reports a duplicate? | `duplicate` |
//! | Which objects may a create that failed with a timeout or a 5xx have left? | `orphans` |
//! | What do the steps after the request share? | `creation` |
//! | Where in the response are the new object, and its id? | `body`, `response` |
//! | What is the id of the new object? | `identify` |
//! | Does a read, or a search by the configured values, confirm that id? | `confirm`, `find` |
//! | Which object has the list gained, if that search lacks a value? | `gained` |
//! | Is it the id of something else, such as a first revision? | `other_type` |
//! | What if the API has not used the configured id? | `changed_id` |
//! | What is reported if no id leads to the object, and which mapping key would help? | `id_errors`, `observations` |
//! | Did the API return an existing object? | `existing`, `age` |
//! | Which waits and further writes finish the object? | `complete` |
//! | Must it be read once more? | `read_back` |
//! | Has the server dropped a create-only value? | `dropped` |

mod adopt;
mod age;
mod body;
mod changed_id;
mod complete;
mod confirm;
pub(crate) mod conflict;
mod creation;
mod dropped;
mod duplicate;
mod existing;
mod find;
mod gained;
mod id_errors;
mod identify;
mod observations;
mod orphans;
mod other_type;
mod read_back;
pub(crate) mod response;
mod send;
pub(crate) mod singleton;

use super::concurrency::lock;
use super::side_effects::erased;
use super::write::{self, Write};
use super::{RestResource, absence};
use crate::declaration::{OnConflict, Operation};
use crate::exchange::ledger::{Entry, Outcome};
use crate::exchange::{Accepted, Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::wire::request::Content;
use adopt::Adoption;
use conflict::Before;
use creation::Creation;
use std::time::Instant;
use tfsdk::resource::{CreateRequest, CreateResponse};

/// Advice for an object that may exist without being in the state.
pub(crate) const ORPHAN_ADVICE: &str = "look it up in the API, and delete it there or import it";

/// Runs the steps of a create. Sets the state in `response` once the id is known, so a later error only taints it.
pub(super) async fn create_object(
    resource: &RestResource,
    request: CreateRequest<'_>,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let Some(create) = &declaration.binding.create else {
        return Err(Failure::new(
            "The API cannot create objects of this resource type. Import an existing object \
             instead.",
        ));
    };
    let known = Known::nothing().config(request.config).plan(request.plan);
    // The *originals* are the responses before hooks and expressions, which may hide a value that a write has lost.
    let exchange = resource
        .exchange(resource.client()?, request.context, known)
        .keeping_originals();
    let _locks = lock::lock(declaration, request.context, &[request.plan]).await?;
    let plan_with_ids = singleton::with_ids_from_read(declaration, &exchange, request.plan);
    let plan_with_ids = Box::pin(plan_with_ids).await?;
    let request = CreateRequest {
        plan: plan_with_ids.as_ref().unwrap_or(request.plan),
        ..request
    };
    let content = Content::create(request.config, request.plan);
    let decision = &write::decision(declaration, content);
    // After a change of the provider's `endpoint`, a 404 alone must not count as the object's deletion.
    absence::endpoint::remember(resource);

    let _turn = conflict::take_turn(declaration, request.context, request.plan).await?;
    let before = conflict::check_for_existing(resource, &exchange, &request, response).await?;
    if before == Before::Adopted {
        return Ok(());
    }

    let sent_at = Instant::now();
    let mut look_alikes = Vec::new();
    let reply = send::request_create(
        resource,
        &exchange,
        create,
        decision,
        &before,
        &mut look_alikes,
    )
    .await?;
    let Some(accepted) =
        accepted_or_adopted(resource, &exchange, create, &request, reply, response).await?
    else {
        return Ok(());
    };
    let write = Write::new(resource, &exchange, create, request.plan, decision);
    record_accepted(write);

    let creation = Creation {
        resource,
        declaration,
        exchange: &exchange,
        config: request.config,
        plan: request.plan,
        operation: create,
        decision,
        before,
        look_alikes,
        sent_at,
        accepted,
    };
    let result = identify_and_complete(&creation, response).await;
    if let Some(mut state) = response.state().cloned().filter(|state| !state.is_null()) {
        singleton::forget_unread_settings(write, &mut state);
        write::check::note_created(resource, &state);
        response.created(state.clone());
        Box::pin(super::delete::note_initial_children(
            resource,
            request.context,
            &state,
        ))
        .await;
    }
    result
}

/// Adds the create to the ledger, the list of the writes that this RPC has applied.
fn record_accepted(create: Write<'_>) {
    let adaptations = create.exchange.take_adaptations();
    create.exchange.ledger().add(Entry {
        operation: create.operation,
        decision: create.decision.clone(),
        outcome: Outcome::Accepted,
        adaptations,
        has_more: false,
    });
}

/// The steps after the API has accepted the create.
async fn identify_and_complete(
    creation: &Creation<'_>,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let object = identify::identify_created(creation, response).await?;
    existing::refuse_existing(creation, &object, response).await?;
    response.created(object.state.clone());
    orphans::warn_of_duplicates(creation, &object.state, &mut response.diagnostics);
    let first_state = object.state.clone();
    let completed = complete::complete_created(creation, object, response).await;
    // A successful completion has reported erased values itself.
    if completed.is_err() {
        Box::pin(erased::report_erased(
            creation.resource,
            creation.exchange,
            &first_state,
            creation.decision,
            &mut response.diagnostics,
        ))
        .await;
    }
    completed
}

/// The response to the create; `None` if a conflict was resolved by adopting the other object.
async fn accepted_or_adopted(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    create: &Operation,
    request: &CreateRequest<'_>,
    reply: Reply,
    response: &mut CreateResponse,
) -> Result<Option<Accepted>, Failure> {
    match reply {
        Reply::Refused(failure, Refusal::Conflict) => {
            if resource.declaration.binding.on_conflict == OnConflict::Adopt
                && adopt::adopt_existing(resource, exchange, request, response).await?
                    == Adoption::Done
            {
                return Ok(None);
            }
            Err(duplicate::with_import_advice(
                resource.declaration,
                request.config,
                failure,
            ))
        }
        Reply::Refused(failure, Refusal::Other | Refusal::Stale) => Err(
            duplicate::with_import_advice(resource.declaration, request.config, failure),
        ),
        Reply::Gone(failure) => Err(exchange.at_missing_parent(create, failure)),
        reply => reply.accepted().map(Some),
    }
}

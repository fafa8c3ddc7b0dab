//! Updates an object in three steps, each with its file: `decide` what the update does, `send` the requests, and `verify`
//! the result.
//!
//! ```text
//! decide  set `name`, remove `note`, keep `size`
//! send    GET /pets/1, then PATCH /pets/1 {"name": "b", "note": null}
//! verify  the response has the new name and no note, so it becomes the state
//! ```
//!
//! Each request goes into the exchange's *ledger* if the server has accepted it, or if it is *doubtful*: it got a 5xx or
//! no response, and may have been applied. `verify`, and `failed` after an error, learn what was sent from that ledger.
//! A parameter `known` is the state so far, and `stored` an object that the server has returned. `write` defines more terms.
//!
//! | Question | Module |
//! | --- | --- |
//! | What happens to each attribute, and which operations carry that? | `decide` |
//! | In which order are the main request, the follow-ups and those for members sent? | `send` |
//! | Which objects must a JSON Patch add before the values inside them? | `patch_parents` |
//! | Which object and id has the response, and when is the update finished? | `progress` |
//! | Is a new name free, and has it taken effect? | `rename` |
//! | Where is the object after its id has changed? | `moved` |
//! | Does the response show the final object, or must it be read? | `read_back` |
//! | Does a read show the update yet? | `shown` |
//! | Is the object as planned, and what is the new state? | `verify` |
//! | Does the state get a value that no request has sent? | `unsent` |
//! | Does the object contradict such a value under a similar name? | `namesakes` |
//! | What does the state say after an error? | `failed` |
//! | Which values may a request have changed, although no read shows that? | `unconfirmed` |

pub(crate) mod decide;
mod failed;
mod moved;
mod namesakes;
pub(crate) mod patch_parents;
mod progress;
mod read_back;
mod rename;
mod send;
pub(crate) mod shown;
pub(crate) mod unconfirmed;
mod unsent;
pub(crate) mod verify;

use super::concurrency::{lock, shared_object};
use super::identity::instances;
use super::members::{self, PendingMembers};
use super::plan::write_only_versions;
use super::side_effects::resent_secrets;
use super::state::settle::Written;
use super::waiting::{consistency, saved};
use super::write::renewed_secrets;
use super::{RestResource, import};
use crate::client::observe::Adaptation;
use crate::convergence::ignored::Ignored;
use crate::convergence::unshown;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::member;
use crate::wire::request::{Content, Decision};
use tfsdk::resource::{UpdateRequest, UpdateResponse};

/// Why an object is updated.
pub(crate) enum Occasion {
    /// A plan has shown the update. Holds the arguments that `ignore_changes` has kept out of that plan.
    Planned(Ignored),
    /// A plan has shown a create, which has found an existing object and takes it over (`on_conflict: adopt`).
    Adoption,
}

/// What the steps of one update work with.
#[derive(Clone, Copy)]
struct Update<'a> {
    resource: &'a RestResource,
    exchange: &'a Exchange<'a>,
    request: &'a UpdateRequest<'a>,
    /// The configuration, plan and prior state of `request`, and the write-only values whose version is unchanged.
    content: Content<'a>,
    decision: &'a Decision,
}

/// Takes the resource's lock, updates the object, and sets the new state in `response`.
pub(super) async fn update_object(
    resource: &RestResource,
    request: UpdateRequest<'_>,
    ignored: Ignored,
    response: &mut UpdateResponse,
) -> Result<(), Failure> {
    // An import has read all elements of a shared collection. Those that are not configured belong to others, so they
    // leave the prior state, and no request removes them.
    let prior = &import::listed::without_unlisted_imports(resource, request.plan, request.prior);
    let request = UpdateRequest { prior, ..request };
    let objects = [request.prior, request.plan];
    let _locks = lock::lock(resource.declaration, request.context, &objects).await?;
    update_locked(resource, request, Occasion::Planned(ignored), response).await?;
    // The update has found the object, so it no longer counts as newly created.
    instances::note_found(resource, resource.client()?, &response.state);
    Ok(())
}

/// The update, for a caller that holds the lock. `response.state` is kept current after each step, so that a failure
/// saves what has been done.
pub(super) async fn update_locked(
    resource: &RestResource,
    request: UpdateRequest<'_>,
    occasion: Occasion,
    response: &mut UpdateResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let (config, plan, prior) = (request.config, request.plan, request.prior);
    let known = Known::nothing().config(config).plan(plan).prior(prior);
    // The exchange keeps the JSON from before hooks and expressions, to find losses that the state would hide.
    let exchange = &resource
        .exchange(resource.client()?, request.context, known)
        .keeping_originals();
    // A second lock, beside the one that the mapping names: other resources of this run may write the same object.
    let _turn = shared_object::take_turn_for_update(resource, exchange, prior).await?;
    // Just after a create, the server may not find the object yet, so a write is repeated after a 404.
    exchange.set_patience(consistency::lag_left(resource, exchange));
    // The first read is compared with the prior state, to find what others have changed since the plan.
    exchange.concurrent_changes().check_against(prior.clone());
    let is_planned = matches!(occasion, Occasion::Planned(_));

    if is_planned {
        exchange.concurrent_changes().set_planned(config, plan);
    }
    let unchanged = write_only_versions::unchanged(declaration, plan, prior);
    let content = Content {
        unchanged: &unchanged,
        ..Content::update(config, plan, prior)
    };
    let decision = &decide_for(occasion, resource, exchange, content);
    let update = Update {
        resource,
        exchange,
        request: &request,
        content,
        decision,
    };
    let held = unshown::with_removed(decision, &resource.memory(), prior);
    let mut members = members::changed_collections(declaration, plan, &held);
    let outcome = send_and_verify(update, &mut members, response).await;

    if exchange.ledger().has_written() {
        saved::note_unreadable_changes(resource, decision);
    }
    // A response may have a new value for a generated secret. The state gets it even if the update has failed.
    let mut renewed = renewed_secrets::take(
        declaration,
        exchange,
        config,
        &mut response.state,
        &mut response.diagnostics,
    );
    resent_secrets::log_resent_secrets(exchange);
    if let Err(failure) = outcome {
        return Err(failed::complete_state(update, &members, failure, response).await);
    }
    saved::check_unfollowed_task(resource, decision, &mut response.state)?;
    resent_secrets::check_not_reset(resource, exchange, decision, &mut response.state)?;
    // A new secret is an error only if a plan has promised the old one.
    renewed.retain(|name| is_planned && member(plan, name).is_wholly_known());
    renewed_secrets::check_not_renewed(declaration, &renewed)
}

fn decide_for(
    occasion: Occasion,
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
) -> Decision {
    let ignored = match occasion {
        Occasion::Planned(ignored) => ignored,
        Occasion::Adoption => {
            exchange.concurrent_changes().mark_adoption();
            Ignored::new()
        }
    };
    let mut decision = decide::decide(resource, content, ignored);
    if decide::add_unconfirmed(resource, &mut decision) {
        exchange.adapt(Adaptation::ResendUnconfirmed);
    }
    decision
}

async fn send_and_verify(
    update: Update<'_>,
    members: &mut PendingMembers,
    response: &mut UpdateResponse,
) -> Result<(), Failure> {
    let finished = match send::send_requests(update, members, response).await? {
        send::Ending::Finished(finished) => *finished,
        // Ctrl-C has ended the wait. The state has the planned values, and the next run resumes the wait.
        send::Ending::Interrupted => {
            return failed::check_no_shared_removal(update, &response.state);
        }
    };
    let written = Written {
        resource: update.resource,
        exchange: update.exchange,
        content: update.content,
        decision: update.decision,
        known: &finished.known,
        may_be_stale: false,
    };
    verify::verify(written, finished.progress, response).await
}

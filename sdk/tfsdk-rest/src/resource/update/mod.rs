//! Updates an object in three steps, each with its file: `decide` what the update does, `send` the requests, and `verify`
//! the result.
//!
//! The decision is taken once. Each request sends it after named edits, and goes into the exchange's ledger if the server
//! has accepted it or may have applied it. `verify`, and `failed` after an error, learn what was sent from that ledger.
//!
//! | Question | Module |
//! | --- | --- |
//! | What happens to each attribute, and which operations carry that? | `decide` |
//! | In which order are the main request, the follow-ups and those for members sent? | `send` |
//! | Which objects must a JSON Patch add before the values inside them? | `patch_parents` |
//! | Which object and id has the response, and when is the update finished? | `progress` |
//! | Is a new name free, and has it taken effect? | `rename` |
//! | Where is the object after its id has changed? | `moved` |
//! | Is the object as planned, and what is the new state? | `verify` |
//! | Does a read show the update yet? | `shown` |
//! | Has a property that was sent back undone the change? | `aliases` |
//! | Does the state get a value that no request has sent? | `unsent` |
//! | What does the state say after an error? | `failed` |
//! | Which values may a request have changed, although no read shows that? | `unconfirmed` |

mod aliases;
pub(crate) mod decide;
mod failed;
mod moved;
pub(crate) mod patch_parents;
mod progress;
mod rename;
mod send;
pub(crate) mod shown;
pub(crate) mod unconfirmed;
mod unsent;
pub(crate) mod verify;

use super::concurrency::{lock, shared_object};
use super::identity::instances;
use super::plan::write_only_versions;
use super::preserve::unmanaged;
use super::side_effects::{resent_secrets, unplanned};
use super::state::settle::Written;
use super::waiting::consistency;
use super::write::acceptance;
use super::{RestResource, import, members};
use crate::client::observe::Adaptation;
use crate::convergence::ignored::Ignored;
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::member;
use crate::wire::request::Content;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

/// Why an object is updated.
pub(crate) enum Occasion {
    /// A plan has shown the update, without the changes of these arguments.
    Planned(Ignored),
    /// A plan has shown a create, which has found the object.
    Adoption,
}

/// Takes the resource's lock, updates the object, and sets the new state in `response`.
pub(super) async fn update_object(
    resource: &RestResource,
    request: UpdateRequest<'_>,
    ignored: Ignored,
    response: &mut UpdateResponse,
) -> Result<(), Failure> {
    let prior = &import::listed::without_unlisted_imports(resource, request.plan, request.prior);
    let request = UpdateRequest { prior, ..request };
    let objects = [request.prior, request.plan];
    let _locks = lock::lock(resource.declaration, request.context, &objects).await?;
    update_locked(resource, request, Occasion::Planned(ignored), response).await?;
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
    let exchange = &resource
        .exchange(resource.client()?, request.context, known)
        .keeping_originals();
    let _turn = shared_object::take_turn_for_update(resource, exchange, prior).await?;
    exchange.set_patience(consistency::lag_left(resource, exchange));
    exchange.concurrent_changes().check_against(prior.clone());
    let is_planned = matches!(occasion, Occasion::Planned(_));
    let ignored = match occasion {
        Occasion::Planned(ignored) => ignored,
        Occasion::Adoption => {
            exchange.concurrent_changes().mark_adoption();
            Ignored::new()
        }
    };
    let unchanged = write_only_versions::unchanged(declaration, plan, prior);
    let content = Content {
        unchanged: &unchanged,
        ..Content::update(config, plan, prior)
    };
    let mut decision = decide::decide(resource, content, ignored);
    if decide::add_unconfirmed(resource, &mut decision) {
        exchange.adapt(Adaptation::ResendUnconfirmed);
    }
    let decision = &decision;
    let mut members = members::changed_members(declaration, plan, prior);
    let steps = async {
        let sent = send::send_requests(
            resource,
            exchange,
            &request,
            decision,
            &mut members,
            response,
        );
        let Some((known, progress)) = sent.await? else {
            return Ok(());
        };
        let written = Written {
            resource,
            exchange,
            content,
            decision,
            known: &known,
            may_be_stale: false,
        };
        verify::verify(written, progress, response).await
    };
    let outcome = steps.await;
    let mut renewed =
        acceptance::take_renewed_secrets(declaration, exchange, config, &mut response.state);
    renewed.retain(|name| is_planned && member(plan, name).is_wholly_known());
    if !exchange.concurrent_changes().is_reported() {
        unplanned::warn_of_overwritten(resource, exchange, content, &mut response.diagnostics);
    }
    unplanned::warn_of_outdated_read(declaration, exchange, &mut response.diagnostics);
    resent_secrets::warn_of_resent_secrets(resource, exchange, decision, &mut response.diagnostics);
    let Err(failure) = outcome else {
        return acceptance::check_not_renewed(declaration, &renewed);
    };
    let ledger = exchange.ledger().clone();
    if ledger.has_doubtful() {
        Box::pin(rename::follow_doubtful_rename(
            declaration,
            exchange,
            &request,
            &mut response.state,
        ))
        .await;
    }
    if ledger.has_written() {
        let (known, diagnostics) = (&response.state, &mut response.diagnostics);
        Box::pin(unplanned::warn_of_rounded(
            resource,
            exchange,
            known,
            diagnostics,
        ))
        .await;
        unplanned::warn_of_reset_before_failure(resource, exchange, content, diagnostics);
        Box::pin(unmanaged::warn_of_erased(
            resource,
            exchange,
            known,
            decision,
            diagnostics,
        ))
        .await;
    }
    members.keep_in(&mut response.state);
    failed::record_doubts(resource, &ledger, (content, decision), &mut response.state);
    let stored = failed::stored_by_batches(resource, &ledger).join("`, `");
    Err(match stored.is_empty() {
        true => failure,
        false => failure.and(&format!("Earlier requests have updated `{stored}`.")),
    })
}

//! Updates an object in three steps, each with its file: `decide` what the update does, `send` the requests, and `verify`
//! the result.
//!
//! The decision is taken once. Each request sends it after named edits, and goes into the exchange's ledger if the server
//! has accepted it or may have applied it. `verify`, and `failed` after an error, learn what was sent from that ledger.
//!
//! `read_first` gives the object `before` the writes. With it, a `repair` distinguishes a reset from someone else's change,
//! and `unplanned` names the arguments that have changed without a plan. `losses` does that for the values of others.

mod aliases;
mod before;
mod beside;
mod decide;
mod echo;
mod failed;
mod hidden_losses;
pub(super) mod keeping;
mod losses;
pub(super) mod members;
mod moved;
mod parents;
mod progress;
mod read_first;
mod rejection;
mod rename;
mod repair;
mod reported_error;
mod resent_secrets;
mod send;
mod shown;
mod sparing;
mod unconfirmed;
mod unplanned;
mod unsent;
mod verify;

pub(super) use rejection::Fallbacks;
pub(super) use repair::Round;

use super::settle::Written;
use super::{RestResource, versions};
use crate::client::observe::Adaptation;
use crate::convergence::ignored::Ignored;
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::member;
use crate::wire::request::Content;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

/// Why an object is updated.
pub(super) enum Occasion {
    /// A plan has shown the update, without the changes of these arguments.
    Planned(Ignored),
    /// A plan has shown a create, which has found the object.
    Adoption,
}

impl RestResource {
    /// Takes the resource's lock, updates the object, and sets the new state in `response`.
    pub(super) async fn update_object(
        &self,
        request: UpdateRequest<'_>,
        ignored: Ignored,
        response: &mut UpdateResponse,
    ) -> Result<(), Failure> {
        let prior = &self.without_unlisted_imports(request.plan, request.prior);
        let request = UpdateRequest { prior, ..request };
        let objects = [request.prior, request.plan];
        let _locks = self.lock(request.context, &objects).await?;
        self.update_locked(request, Occasion::Planned(ignored), response)
            .await?;
        self.note_found(self.client()?, &response.state);
        Ok(())
    }

    /// The update, for a caller that holds the lock. `response.state` is kept current after each step, so that a failure
    /// saves what has been done.
    pub(super) async fn update_locked(
        &self,
        request: UpdateRequest<'_>,
        occasion: Occasion,
        response: &mut UpdateResponse,
    ) -> Result<(), Failure> {
        let (config, plan, prior) = (request.config, request.plan, request.prior);
        let known = Known::nothing().config(config).plan(plan).prior(prior);
        let exchange = &self
            .exchange(self.client()?, request.context, known)
            .keeping_originals();
        let _turn = self.take_turn_for_update(exchange, prior).await?;
        exchange.set_patience(self.lag_left(exchange));
        exchange.concurrent_changes().check_against(prior.clone());
        let is_planned = matches!(occasion, Occasion::Planned(_));
        let ignored = match occasion {
            Occasion::Planned(ignored) => ignored,
            Occasion::Adoption => {
                exchange.concurrent_changes().mark_adoption();
                Ignored::new()
            }
        };
        let unchanged = versions::unchanged(self.declaration, plan, prior);
        let content = Content {
            unchanged: &unchanged,
            ..Content::update(config, plan, prior)
        };
        let mut decision = self.decide(content, ignored);
        if self.add_unconfirmed(&mut decision) {
            exchange.adapt(Adaptation::ResendUnconfirmed);
        }
        let decision = &decision;
        let mut members = self.changed_members(plan, prior);
        let steps = async {
            let sent = self.send_requests(exchange, &request, decision, &mut members, response);
            let Some((known, progress)) = sent.await? else {
                return Ok(());
            };
            let written = Written {
                exchange,
                content,
                decision,
                known: &known,
                may_be_stale: false,
            };
            self.verify(written, progress, response).await
        };
        let outcome = steps.await;
        let mut renewed = self.take_renewed_secrets(exchange, config, &mut response.state);
        renewed.retain(|name| is_planned && member(plan, name).is_wholly_known());
        if !exchange.concurrent_changes().is_reported() {
            self.warn_of_overwritten(exchange, content, &mut response.diagnostics);
        }
        self.warn_of_outdated_read(exchange, &mut response.diagnostics);
        self.warn_of_resent_secrets(exchange, decision, &mut response.diagnostics);
        let Err(failure) = outcome else {
            return self.check_not_renewed(&renewed);
        };
        let ledger = exchange.ledger().clone();
        if ledger.has_doubtful() {
            Box::pin(self.follow_doubtful_rename(exchange, &request, &mut response.state)).await;
        }
        if ledger.has_written() {
            let (known, diagnostics) = (&response.state, &mut response.diagnostics);
            Box::pin(self.warn_of_rounded(exchange, known, diagnostics)).await;
            self.warn_of_reset_before_failure(exchange, content, diagnostics);
            Box::pin(self.warn_of_erased(exchange, known, decision, diagnostics)).await;
        }
        members.keep_in(&mut response.state);
        self.record_doubts(&ledger, (content, decision), &mut response.state);
        let stored = self.stored_by_batches(&ledger).join("`, `");
        Err(match stored.is_empty() {
            true => failure,
            false => failure.and(&format!("Earlier requests have updated `{stored}`.")),
        })
    }
}

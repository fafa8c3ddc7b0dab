//! Sends the request for one object of a list, repeats it while the parent is busy, and waits for it.

use super::list::ElementRequest;
use super::requests::Update;
use super::session::{Session, Stop};
use super::snapshot::{Snapshot, Trace};
use crate::client::observe::Adaptation;
use crate::declaration::Step;
use crate::exchange::ledger::Outcome;
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::write::Write;
use crate::value::{at, is_empty, member};
use crate::wire::request::{Element, Phase};
use tfsdk::Value;

impl Session<'_> {
    /// Sends `request` for `element`. From when the server may have applied it, `trace` is that of `slot`.
    /// `None` if it was not accepted, but the list already is as it would leave it.
    pub(super) async fn send(
        &mut self,
        slot: usize,
        request: &ElementRequest,
        element: &Element,
        trace: Trace,
    ) -> Result<Option<Accepted>, Stop> {
        let (resource, exchange, list) = (self.resource, self.exchange, self.list);
        let arguments = list.arguments(self.known, request, element);
        let decision = self.decision.of_object(self.known, element.clone());
        // An earlier request of this apply may keep the parent busy.
        let has_written = !self.traces.is_empty() || !exchange.ledger().entries().is_empty();
        let mut retries = Retries::new(exchange, has_written.then(|| resource.lag(exchange)));
        loop {
            let write = Write::new(exchange, request.operation, &arguments, &decision);
            let reply = resource.send_onto(write, None).await;
            let (outcome, is_retry) = (Outcome::of(exchange, &reply), exchange.is_doubtful());
            let is_done = |current: &Value| trace.is_shown(list, &Snapshot::of(list, current));
            let reply = match reply {
                Ok(reply) => Ok(Box::pin(
                    resource.refusal_unless(exchange, self.known, reply, is_done),
                )
                .await),
                failure => failure,
            };
            if outcome == Some(Outcome::Doubtful) || matches!(reply, Ok(Reply::Accepted(_))) {
                self.traces.insert(slot, trace.clone());
                self.snapshot = None;
                exchange.ledger().add_list(list.attribute);
            }
            let (failure, refusal) = match reply? {
                Reply::Gone(_) if trace.is_removal() => {
                    self.snapshot = None;
                    return Ok(None);
                }
                Reply::Gone(failure) => (failure, Refusal::Other),
                Reply::Refused(failure, refusal) if refusal != Refusal::Fault => (failure, refusal),
                reply => return Ok(Some(reply.accepted_write()?)),
            };
            if trace.is_addition()
                && (is_retry || refusal == Refusal::Conflict)
                && trace.is_shown(list, &self.read().await?)
            {
                // A retry finds what its first attempt added. Otherwise someone else was faster.
                return if is_retry {
                    Ok(None)
                } else {
                    Err(failure.into())
                };
            }
            let may_pass = failure.may_be_busy() && !failure.is_in_use();
            if !(may_pass && exchange.client.may_retry() && retries.pause().await) {
                let is_conflict = refusal == Refusal::Conflict;
                return Err(Stop {
                    failure,
                    is_conflict,
                });
            }
        }
    }

    /// Tries the ways to send an update. A rejection first costs the unmanaged properties that it names, then the way
    /// to clear a value, and at last all unmanaged properties. The first rejection is reported.
    pub(super) async fn send_update(
        &mut self,
        slot: usize,
        request: &ElementRequest,
        update: &mut Update,
        trace: Trace,
    ) -> Result<Option<Accepted>, Stop> {
        let (mut way, mut first) = (0, None);
        loop {
            update.ways[way].kept = update.unmanaged.kept().to_vec();
            let element = &update.ways[way];
            let refused = match self.send(slot, request, element, trace.clone()).await {
                Err(stop) if stop.failure.is_invalid_request() => stop,
                outcome => return outcome,
            };
            if update
                .unmanaged
                .withhold_mentioned(refused.failure.rejection())
            {
                self.exchange.adapt(Adaptation::DropNamedProperty);
            } else if way + 1 < update.ways.len() {
                self.exchange.adapt(Adaptation::ClearRejected);
                first.get_or_insert(refused);
                way += 1;
                continue;
            } else if update.unmanaged.withhold_all() {
                self.exchange.adapt(Adaptation::DropUnmanaged);
            } else {
                return Err(first.unwrap_or(refused));
            }
            (way, first) = (0, None);
        }
    }

    /// Records the secrets that a partial update has omitted, if it has reset another value of the element `before`.
    pub(super) async fn note_reset_secrets(
        &mut self,
        slot: usize,
        element: &Element,
        before: &Value,
    ) -> Result<(), Failure> {
        let (decision, list) = (&element.decision, self.list);
        let omitted = &decision.unchanged_secrets() - &decision.secrets_sent_by(&element.style);
        if omitted.is_empty() {
            return Ok(());
        }
        let Some((after, _)) = self.locate(slot).await? else {
            return Ok(());
        };
        let sent = decision.sent_by(&element.style);
        let has_reset = list.members().iter().any(|attribute| {
            let is_omitted = attribute.is_argument() && !sent.contains(&attribute.name);
            is_omitted
                && !is_empty(member(before, attribute.name))
                && is_empty(member(&after, attribute.name))
        });
        for (address, _) in omitted {
            if has_reset && is_empty(at(&after, &address)) {
                let address = format!("{}.{address}", list.attribute.name);
                self.exchange.omitted_secrets().add_reset(address);
            }
        }
        Ok(())
    }

    /// Waits for what the response to the request for `slot` has started. That request is then no longer in doubt.
    pub(super) async fn confirm(
        &mut self,
        slot: usize,
        accepted: Option<Accepted>,
    ) -> Result<(), Failure> {
        if let Some(accepted) = &accepted {
            let step = match self.decision.phase {
                Phase::Create => Step::Create,
                Phase::Update => Step::Update,
            };
            self.is_processing |= accepted.response.status == 202;
            let waited = (self.resource).await_follow_up(self.exchange, step, accepted, self.known);
            Box::pin(waited).await.map_err(WaitFailure::failure)?;
        }
        if let Some(trace) = self.traces.get_mut(&slot) {
            trace.is_doubtful = false;
        }
        Ok(())
    }
}

//! Sends the request for one object of a list, and waits for it.

use super::attempt::{AddedBy, Change, MemberWrite};
use super::list::ElementRequest;
use super::requests::Bodies;
use super::session::{Session, Stop};
use super::snapshot::Trace;
use crate::client::observe::Adaptation;
use crate::declaration::Step;
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::update::decide::Way;
use crate::resource::write::attempts::{self, Target};
use crate::resource::write::{Write, follow_ups};
use crate::value::{at, is_empty, member};
use crate::wire::request::{Element, Phase};
use tfsdk::Value;

impl Session<'_> {
    /// Sends `request` with the first of `bodies` that the server takes. From when it may be applied, `trace` is that of
    /// `slot`. `None` if it was not accepted, but the list already is as it would leave it.
    pub(crate) async fn send(
        &mut self,
        slot: usize,
        request: &ElementRequest,
        bodies: &mut Bodies,
        trace: Trace,
    ) -> Result<Option<Accepted>, Stop> {
        let (resource, exchange, ways) = (self.resource, self.exchange, self.ways(bodies));
        let write = Write::new(
            self.resource,
            exchange,
            request.operation,
            self.known,
            &ways[0].decision,
        );
        let mut target = MemberWrite::new(
            resource,
            exchange,
            Change::Object(self.list, request, &trace),
        );
        target.unmanaged = std::mem::take(&mut bodies.unmanaged);
        let reply = Box::pin(attempts::send_attempts(
            write,
            &ways,
            Target::Member(&mut target),
        ))
        .await;
        bodies.unmanaged = std::mem::take(&mut target.unmanaged);
        if target.outcome.is_some() {
            self.traces.insert(slot, trace.clone());
            self.snapshot = None;
        }
        match reply? {
            _ if target.added_by == Some(AddedBy::EarlierAttempt) => Ok(None),
            Reply::Gone(_) if trace.is_removal() => {
                self.snapshot = None;
                Ok(None)
            }
            Reply::Gone(failure) => Err(failure.into()),
            Reply::Refused(failure, refusal) if refusal != Refusal::Fault => Err(Stop {
                failure,
                is_conflict: refusal == Refusal::Conflict && target.added_by.is_none(),
            }),
            reply => Ok(Some(reply.accepted_write()?)),
        }
    }

    fn ways(&self, bodies: &Bodies) -> Vec<Way> {
        let way =
            |element: &Element| Way::new(self.decision.of_object(self.known, element.clone()), []);
        let mut ways = Vec::from_iter(bodies.ways.iter().map(way));
        for later in ways.iter_mut().skip(1) {
            later.adaptations.push(Adaptation::ClearRejected);
        }
        ways
    }

    /// Records the secrets that a partial update has omitted, if it has reset another value of the element `before`.
    pub(crate) async fn note_reset_secrets(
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
    pub(crate) async fn confirm(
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
            let waited = follow_ups::await_follow_up(
                self.resource,
                self.exchange,
                step,
                accepted,
                self.known,
            );
            Box::pin(waited).await.map_err(WaitFailure::failure)?;
        }
        if let Some(trace) = self.traces.get_mut(&slot) {
            trace.is_doubtful = false;
        }
        Ok(())
    }
}

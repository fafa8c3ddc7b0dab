//! Sends one more request (a *repair*) when the object after a write is not as planned, and the server is to blame.
//! `state::settle` asks for it. A value is *lost* if the server has not stored it or has reset it, and *kept* if it was
//! removed and is still there.
//!
//! ```text
//! update  PATCH {"name": "b", "tags": {}}                            -> {"name": "b", "tags": {"old": 1}, "note": ""}
//! repair  PATCH {"name": "b", "tags": {"old": null}, "note": "shy"}     `tags.old` was kept, and `note` lost
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | What should the object have, and where does it differ? | `goal` |
//! | Is the server or someone else to blame for a difference? | `causes` |
//! | How else can a kept value be cleared? | `clear` |
//! | Which lost values are worth another request? | `lost` |
//! | Which values does the repair send? | `plan` |
//!
//! This file sends the repair.

mod causes;
mod clear;
mod goal;
mod lost;
pub(crate) mod plan;

use super::preserve::unmanaged;
use super::state::settle::Written;
use super::waiting::{self, consistency};
use super::write::Write;
use super::write::attempts::{self, Target};
use super::write::ways::Way;
use super::{RestResource, read};
use crate::client::observe::Adaptation;
use crate::convergence::removal::null_members;
use crate::declaration::{Operation, Presence, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange, check_types};
use crate::failure::Failure;
use crate::value::member;
use crate::wire::request::{Decision, Phase, explicit_null};
use crate::wire::response::Decoded;
use std::collections::BTreeSet;
use tfsdk::Value;

/// A write has at most two repairs by each operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Round {
    First,
    /// It only sends null for the removed keys that have survived the first.
    Second,
}

/// A further request for the values that the write has not achieved.
pub(crate) struct Repair {
    operation: &'static Operation,
    decision: Decision,
    /// Why it is sent.
    adaptations: BTreeSet<Adaptation>,
    /// Attributes with removed values that the server kept.
    pub kept: Vec<&'static str>,
    /// Attributes with planned values that the server does not have.
    pub lost: Vec<&'static str>,
    /// Whether a second round may be needed: a server that merges maps keeps a removed key until it gets null for it.
    pub may_need_nulls: bool,
}

/// Sends the repair, and returns the object after it.
pub(super) async fn repair(written: Written<'_>, repair: &Repair) -> Result<Decoded, Failure> {
    let (resource, exchange, known) = (written.resource, written.exchange, written.known);
    let ways = repair.ways(written);
    let write = Write::new(
        resource,
        exchange,
        repair.operation,
        known,
        &repair.decision,
    );
    if needs_first_read(written, repair) {
        // The object exists by now, so a failed read is no reason to leave it incomplete.
        let _ = Box::pin(unmanaged::read_before_write(write)).await;
    }
    let reply = attempts::send_attempts(write, &ways, Target::Correction).await?;
    await_and_read(resource, exchange, &reply.accepted_write()?, known).await
}

/// Whether the object must be read for the unmanaged properties that the repair sends back. An update has read them
/// before its own request, but a create has not.
fn needs_first_read(written: Written<'_>, repair: &Repair) -> bool {
    // A response that lacks a required argument may wrap the object, as in `{"data": {…}}`. `data` would then look like
    // an unmanaged property, and must not be sent back.
    let mut attributes = written.resource.declaration.attributes.iter();
    let may_be_envelope = attributes.any(|attribute| {
        attribute.presence == Presence::Required && repair.lost.contains(&attribute.name)
    });
    written.content.phase == Phase::Create
        && !may_be_envelope
        && !written.exchange.pre_read().was_tried()
}

/// Waits for an accepted repeat of the update, and reads the object.
pub(super) async fn await_and_read(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Result<Decoded, Failure> {
    let declaration = resource.declaration;
    let underway = waiting::underway(resource, Step::Update, exchange, accepted, known);
    let waited = waiting::wait(resource, exchange, &underway, known, known).await;
    // A failed status makes the apply fail, even if the object has the planned values.
    if let Err(WaitFailure::Failed(failure, _)) = &waited {
        exchange.ledger().add_failed_wait(failure.clone());
    }
    waited.map_err(WaitFailure::failure)?;
    let found = read::fetch(declaration, exchange, known).await?;
    let found = found.ok_or_else(|| Failure::new("The object was not found after the update."))?;
    let found = consistency::read_until_stable(declaration, exchange, known, found).await?;
    check_types(exchange, &found)?;
    Ok(found)
}

impl Repair {
    fn new(operation: &'static Operation, decision: Decision) -> Self {
        Self {
            operation,
            decision,
            adaptations: BTreeSet::new(),
            kept: Vec::new(),
            lost: Vec::new(),
            may_need_nulls: false,
        }
    }

    /// Whether there is evidence that the server resets what the update omits.
    pub(crate) fn proves_resets(&self) -> bool {
        self.adaptations.contains(&Adaptation::RestoreReset)
    }

    /// Whether the server may also reset what the repair omits.
    fn expects_resets(&self) -> bool {
        self.proves_resets() || self.adaptations.contains(&Adaptation::RestoreEmpty)
    }

    /// The bodies to try, from that with the most nulls to that with the fewest.
    fn ways(&self, written: Written<'_>) -> Vec<Way> {
        let way = |decision, departure: Option<Adaptation>| {
            Way::new(
                decision,
                Vec::from_iter(self.adaptations.iter().copied().chain(departure)),
            )
        };
        let mut ways = Vec::new();
        if let Some(decision) = self.with_null_members(written) {
            ways.push(way(decision, Some(Adaptation::NullMembers)));
        }
        ways.push(way(self.decision.clone(), None));
        if let Some(decision) = self.without_nulls() {
            ways.push(way(decision, Some(Adaptation::ClearRejected)));
        }
        ways
    }

    /// The repair with explicit nulls inside a removed object, for the members whose type has no empty value such as
    /// `""`. A server that merges objects would keep those otherwise. `None` if there are no such members.
    fn with_null_members(&self, written: Written<'_>) -> Option<Decision> {
        let content = self.decision.content();
        let wanted = written.decision.with_removals(written.content.plan);
        let mut plan = content.plan.clone();
        null_members(
            written.resource.declaration.attributes,
            content.prior,
            &wanted,
            &mut plan,
        );
        if plan == *content.plan {
            return None;
        }
        Some(self.decision.clearing(plan))
    }

    /// The repair without its explicit nulls, which servers often reject. `None` if it has no nulls, or nothing else to
    /// send.
    fn without_nulls(&self) -> Option<Decision> {
        let content = self.decision.content();
        let (nulled, cleared_otherwise): (Vec<&str>, Vec<&str>) = self
            .kept
            .iter()
            .partition(|name| member(content.plan, name) == &explicit_null());
        let has_other_values = !cleared_otherwise.is_empty() || !self.lost.is_empty();
        if nulled.is_empty() || !has_other_values {
            return None;
        }
        let mut decision = self.decision.clone();
        for name in nulled {
            // With its prior value, the attribute is no change, so a partial body omits it.
            decision.clear(name, member(content.prior, name).clone());
        }
        Some(decision)
    }

    /// The summary and the error for a repair that has ended with `failure`.
    pub(crate) fn explain(&self, failure: &Failure) -> (&'static str, Failure) {
        let cause = failure.cause();
        if self.kept.is_empty() {
            let lost = self.lost.join("`, `");
            let detail = format!(
                "`{lost}` differed from the plan, and a follow-up update failed: {cause}\n\n\
                 Run `terraform plan` to see the remaining changes, and apply again."
            );
            return ("The API did not store all values", Failure::new(detail));
        }
        let kept = self.kept.join("`, `");
        let detail = format!(
            "The API kept values that were removed from `{kept}`, and clearing them failed: {cause}\n\n\
             Add them to the configuration, or remove them outside Terraform."
        );
        ("The API kept removed keys", Failure::new(detail))
    }
}

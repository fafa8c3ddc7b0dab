//! Sends one more request (a *repair*) when a write has dropped or reset values, or kept removed ones. `plan` builds it,
//! and `causes` decides which differences are the server's doing.

mod causes;
pub(crate) mod plan;

use super::preserve::unmanaged;
use super::state::settle::Written;
use super::update::decide::Way;
use super::waiting::{self, consistency};
use super::write::Write;
use super::write::attempts::{self, Target};
use super::{RestResource, read};
use crate::client::observe::Adaptation;
use crate::convergence::removal::null_members;
use crate::declaration::{Attribute, Operation, Presence, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange, check_types};
use crate::failure::Failure;
use crate::value::member;
use crate::wire::request::{Decision, Phase, View, explicit_null, with_nulls};
use crate::wire::response::Decoded;
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Value};

/// A write has at most two repairs by each operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Round {
    First,
    /// It only sends null for the removed keys that have survived the first.
    Second,
}

/// A further request that sends only the values that the write has not achieved.
pub(crate) struct Repair {
    update: &'static Operation,
    decision: Decision,
    adaptations: BTreeSet<Adaptation>,
    /// Attributes with removed values that the server kept.
    pub kept: Vec<&'static str>,
    /// Attributes with planned values that the server does not have.
    pub lost: Vec<&'static str>,
    /// Those of them that someone else may have changed, so that the repair must be reported.
    pub doubtful: Vec<&'static str>,
    /// Whether a server that merges would need yet another request, with null for the removed keys.
    pub may_need_nulls: bool,
}

/// Sends the repair, and returns the object after it.
pub(super) async fn repair(written: Written<'_>, repair: &Repair) -> Result<Value, Failure> {
    let resource = written.resource;
    let (attributes, exchange, known) = (
        resource.declaration.attributes,
        written.exchange,
        written.known,
    );
    let content = repair.decision.content();
    let wanted = written.decision.with_removals(written.content.plan);
    let mut thorough = content.plan.clone();
    null_members(attributes, [content.prior, &wanted], &mut thorough);
    let reasons = Vec::from_iter(repair.adaptations.iter().copied());
    let way = |decision, further: &[Adaptation]| Way::new(decision, [&reasons, further].concat());
    let mut ways = Vec::new();
    if thorough != *content.plan {
        ways.push(way(
            repair.decision.clearing(thorough),
            &[Adaptation::NullMembers],
        ));
    }
    ways.push(way(repair.decision.clone(), &[]));
    if let Some(decision) = repair.without_nulls() {
        ways.push(way(decision, &[Adaptation::ClearRejected]));
    }
    let write = Write::new(resource, exchange, repair.update, known, &repair.decision);
    // A response that lacks a required argument may be an unknown envelope, which must not be sent back.
    let is_understood = !attributes.iter().any(|attribute| {
        attribute.presence == Presence::Required && repair.lost.contains(&attribute.name)
    });
    if written.content.phase == Phase::Create && is_understood && !exchange.pre_read().was_tried() {
        // The object exists by now, so a failed read is no reason to leave it incomplete.
        let _ = Box::pin(unmanaged::read_before_write(write)).await;
    }
    let reply = attempts::send_attempts(write, &ways, Target::Correction).await?;
    let found = read_rewritten(resource, exchange, &reply.accepted_write()?, known).await?;
    Ok(found.value)
}

/// Waits for an accepted repeat of the update, and reads the object.
pub(super) async fn read_rewritten(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Result<Decoded, Failure> {
    let declaration = resource.declaration;
    let underway = waiting::underway(declaration, Step::Update, exchange, accepted, known);
    let waited = waiting::wait(resource, exchange, &underway, known, known).await;
    if let Err(WaitFailure::Failed(failure, _)) = &waited {
        exchange.ledger().add_failed_wait(failure.clone());
    }
    waited.map_err(WaitFailure::failure)?;
    let found = read::fetch(declaration, exchange, known).await?;
    let found = found.ok_or_else(|| Failure::new("The object was not found after the update."))?;
    let found = consistency::read_until_stable(declaration, exchange, known, found).await?;
    check_types(exchange, &found).map(|()| found)
}

impl Repair {
    fn new(update: &'static Operation, decision: Decision) -> Self {
        Self {
            update,
            decision,
            adaptations: BTreeSet::new(),
            kept: Vec::new(),
            lost: Vec::new(),
            doubtful: Vec::new(),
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

    /// After the repair, names the values with which it may have overwritten someone else's.
    pub(crate) fn warn_of_doubtful(&self, diagnostics: &mut Diagnostics) {
        if self.doubtful.is_empty() {
            return;
        }
        let names = self.doubtful.join("`, `");
        diagnostics.warning(
            format!("The update sent `{names}` again"),
            format!(
                "The plan did not change `{names}`, but the API returned something else after the update, so a further \
                 request restored what the plan showed. The API may reset what an update omits. If someone else has \
                 made that change, make it again."
            ),
        );
    }

    /// Adds `attribute` to the repair if the server kept removed values, and another way than `first` may clear them.
    fn clear_again(&mut self, attribute: &Attribute, [first, prior, stored]: [&Value; 3]) {
        let mut value = member(self.decision.content().plan, attribute.name).clone();
        let nulled = with_nulls(&attribute.kind, [&value, prior, stored]);
        let adaptation = match value == *first {
            true => Adaptation::NullKeys,
            false => Adaptation::ClearKept,
        };
        // A server that replaces values would store the nulls, so it must first have kept the keys without them.
        if View::of(self.update) != View::Merge && nulled != value {
            match value == *first {
                true => value = nulled,
                false => self.may_need_nulls = true,
            }
        }
        if value != *first {
            self.decision.clear(attribute.name, value);
            self.decision.assume(attribute.name, prior.clone());
            self.kept.push(attribute.name);
            self.adaptations.insert(adaptation);
        }
    }

    /// The repair without its explicit nulls, which servers often reject, if it has other values to send too.
    fn without_nulls(&self) -> Option<Decision> {
        let content = self.decision.content();
        let (nulls, others): (Vec<&str>, Vec<&str>) = self
            .kept
            .iter()
            .partition(|name| member(content.plan, name) == &explicit_null());
        let mut decision = self.decision.clone();
        for name in &nulls {
            decision.clear(name, member(content.prior, name).clone());
        }
        (!nulls.is_empty() && others.len() + self.lost.len() > 0).then_some(decision)
    }

    /// The first write has succeeded, so a failed repair is a warning.
    pub(crate) fn report(&self, failure: &Failure, diagnostics: &mut Diagnostics) {
        let failure = failure.cause();
        match self.kept.as_slice() {
            [] => diagnostics.warning(
                "The API did not store all values",
                format!("`{}` differed from the plan, and a follow-up update failed: \
                     {failure}\n\nRun `terraform plan` to see the remaining changes, and apply \
                     again.", self.lost.join("`, `")),
            ),
            kept => diagnostics.warning(
                "The API kept removed keys",
                format!(
                    "The API kept values that were removed from `{}`, and clearing them failed: {failure}\n\n\
                     Add them to the configuration, or remove them outside Terraform.",
                    kept.join("`, `")
                ),
            ),
        };
    }
}

//! Turns the object on the server into the state, as the last step of a create, an update or a read. After a write, [`settle`]
//! compares the object with the plan, sends one more update (a *repair*) if values are missing, and reports the remaining
//! differences. How the server rewrote values is saved in the *memory*, a part of the private state.
//!
//! If `size = 2` was planned and the server has 1 even after the repair, the apply fails, and the state gets the 1.
//!
//! The *findings* are the differences that remain after the write.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which state results from a read? | `refresh` |
//! | How does the object differ from the plan? | `observe` |
//! | Which repairs are sent? | `repairs` |
//! | Does a later read show the write? | `lag` |
//! | Which removed arguments have kept their value? | `not_reset` |
//! | What replaces an unknown value that no read returns? | `unknown` |

mod lag;
mod not_reset;
mod observe;
mod refresh;
mod repairs;
mod unknown;

pub(crate) use refresh::{managed_part, next_refresh, refreshed};
pub(crate) use unknown::{fill_unknown, fill_unreturned, plan_or_prior};

use super::differences::{self, Outcome};
use super::outdated_outputs;
use crate::convergence::unplanned::Unplanned;
use crate::convergence::unshown;
use crate::convergence::{Compared, compare_refresh, mark_unremoved, observations, unite_subsets};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::preserve::repeat;
use crate::resource::side_effects::{losses, unplanned};
use crate::resource::update::{shown, unconfirmed};
use crate::value::Misfit;
use crate::wire::request::{Content, Decision};
use crate::wire::response::Decoded;
use tfsdk::{Diagnostics, Value};

/// An accepted create or update.
#[derive(Clone, Copy)]
pub(crate) struct Written<'a> {
    pub resource: &'a RestResource,
    pub exchange: &'a Exchange<'a>,
    /// The configuration, plan and prior state of the RPC.
    pub content: Content<'a>,
    /// Whether the requests set, remove, keep or leave each attribute.
    pub decision: &'a Decision,
    /// The state so far. It has the identity, and the secrets that were returned once.
    pub known: &'a Value,
    /// Whether the read after the writes may not show them yet, and so proves nothing about unchanged values.
    pub may_be_stale: bool,
}

/// A read after a write, and its comparison with the plan.
pub(crate) struct Observed {
    /// The object as the server returns it.
    pub stored: Value,
    pub compared: Compared,
}

/// The result of a write, after its repairs.
pub(crate) struct Settled {
    pub state: Value,
    /// Whether a repair has failed to remove values that a refresh hides, such as elements of a shared collection. No plan
    /// would show them again, so the update fails.
    pub has_leftovers: bool,
}

/// Repairs the object if `stored`, the read after a write, is not as planned. Then reports what still differs, and
/// saves the findings and the new memory in the private state. A contradiction is an error in `diagnostics`, and no
/// `Failure`: every request was accepted, so the caller has nothing to undo in the state.
pub(crate) async fn settle(
    mut written: Written<'_>,
    stored: Decoded,
    diagnostics: &mut Diagnostics,
) -> Settled {
    // This checks the elements that others have in a shared collection, before the comparison drops them.
    losses::note_lost_foreign(written, &stored.value);
    let mut observed = observe::observe_in_any_order(written, stored.value).await;
    let mut repairs = repairs::send_repairs(written, &mut observed).await;
    let misfits = repairs.misfits.take().unwrap_or(stored.misfits);
    let mut observed = Box::pin(lag::read_while_lagging(written, observed, &misfits)).await;

    let mut lost = unplanned::lost_arguments(written, &observed.stored);
    // The response to a write may have empty values where a read has the real ones.
    if !lost.is_empty()
        && !written.exchange.pre_read().is_read_since_write()
        && let Some(read) = Box::pin(lag::read_again(written, &observed)).await
    {
        observed = read;
        lost = unplanned::lost_arguments(written, &observed.stored);
    }
    // A read that lacks a change of the update may lag. The comparison is then repeated, and learns nothing about the
    // unchanged values.
    if shown::may_be_stale(written, &observed) {
        written.may_be_stale = true;
        observed = observe::observe(written, observed.stored);
    }
    // Later updates then know that the server blanks whatever their bodies omit.
    if repairs.proves_resets {
        if !written.resource.memory().blanks_omitted() {
            repeat::note_kept_secrets(written, &observed.stored);
        }
        observed.compared.learned.mark_blanks_omitted();
    }

    // A sent value that the response lacks altogether may be stored all the same, so it is recorded as unconfirmed.
    unconfirmed::note_omitted(written, &observed.compared.differences, &observed.stored);
    report(written, &mut observed, lost, &misfits, diagnostics);
    repairs.report_failures(written, &observed, diagnostics);
    Settled {
        state: save(written, observed, diagnostics.has_errors()),
        has_leftovers: repairs.has_leftovers,
    }
}

/// Reports each remaining difference and each `lost` argument, and saves the findings.
fn report(
    written: Written<'_>,
    observed: &mut Observed,
    mut lost: Unplanned,
    misfits: &[Misfit],
    diagnostics: &mut Diagnostics,
) {
    let (declaration, exchange) = (written.resource.declaration, written.exchange);
    let not_reset = not_reset::not_reset(written, observed);
    let Observed { stored, compared } = observed;
    let remaining = compared.differences.iter().chain(&not_reset);
    let (mut findings, mut accepted) = (Vec::new(), Vec::new());
    for difference in remaining.chain(&compared.similar) {
        let path = &difference.path;
        let outcome = differences::outcome(written, difference, stored, misfits);
        if outcome == Outcome::Silence {
            exchange.log(&format!("accepted the API's value for `{path}`"));
            accepted.push(difference);
            continue;
        }
        if outcome == Outcome::Error {
            let memory = &mut compared.learned;
            mark_unremoved(declaration.attributes, written.content, path, memory);
        }
        let reported = observations::address(declaration, path);
        lost.retain(|address| !unplanned::is_within(address, &reported));
        let response = (&*stored, misfits);
        let finding = differences::report(written, difference, outcome, response, diagnostics);
        findings.push(finding);
    }
    outdated_outputs::report(written, &accepted, diagnostics);
    written.resource.private.get().findings = findings;
    unplanned::report_each(exchange, written.content.phase, lost, diagnostics);
    // This keeps `after_failure` from comparing the arguments again.
    exchange.concurrent_changes().mark_reported();
}

/// Saves the new memory, and returns the state. Terraform accepts one that differs from the plan only with an error.
fn save(written: Written<'_>, observed: Observed, has_errors: bool) -> Value {
    let Compared {
        value: mut state,
        mut learned,
        ..
    } = observed.compared;
    if has_errors {
        let attributes = written.resource.declaration.attributes;
        // A refresh shows only the members of a subset that the state has, so it needs the removed ones.
        unite_subsets(attributes, written.content.prior, &mut state);
        let (refreshed, moves) = compare_refresh(attributes, &learned, &state, &observed.stored);
        moves.apply(&mut learned);
        state = refreshed;
    }
    let mut record = written.resource.private.get();
    unshown::note(written.decision, &record.unconfirmed, &state, &mut learned);
    record.memory = learned.into();
    state
}

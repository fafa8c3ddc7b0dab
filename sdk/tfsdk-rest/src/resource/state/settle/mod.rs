//! Turns the object on the server into the state, as the last step of a create, an update or a read. After a write, [`settle`]
//! compares the object with the plan, sends one more update (a *repair*) if values are missing, and reports the remaining
//! differences. How the server rewrote values is saved in the *memory*, a part of the private state.
//!
//! If `size = 2` was planned and the server has 1 even after the repair, the apply fails, and the state gets the 1.
//!
//! A *survivor* is a value that the configuration lacks and no request has removed, and that the server may have set.
//! The *findings* are the differences that remain after the write.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which state results from a read? | `refresh` |
//! | How does the object differ from the plan? | `observe` |
//! | Which repairs are sent? | `repairs` |
//! | Does a later read show the write? | `lag` |
//! | Which remaining values count as the server's own? | `survivors` |
//! | Which hidden flags has the server turned off? | `lowered` |
//! | Which removed arguments have kept their value? | `not_reset` |
//! | What replaces an unknown value that no read returns? | `unknown` |

mod lag;
mod lowered;
mod not_reset;
mod observe;
mod refresh;
mod repairs;
mod survivors;
mod unknown;

pub(crate) use refresh::{managed_part, next_refresh, refreshed};
pub(crate) use unknown::{fill_unknown, fill_unreturned, plan_or_prior};

use super::differences;
use crate::convergence::{Compared, Leniency, compare_refresh, unite_subsets};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::preserve::repeat;
use crate::resource::side_effects::{losses, unplanned};
use crate::resource::update::{shown, unconfirmed};
use crate::value::Misfit;
use crate::wire::request::{Content, Decision};
use crate::wire::response::Decoded;
use tfsdk::{Diagnostics, Severity, Value};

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
    let mut repairs = repairs::send_repairs(written, &mut observed, diagnostics).await;
    let misfits = repairs.misfits.take().unwrap_or(stored.misfits);
    let mut observed = Box::pin(lag::read_while_lagging(written, observed, &misfits)).await;

    if survivors::needs_another_apply(written, &repairs) {
        // One failed repair does not show that the server insists on the survivors. With this mark, the next apply
        // accepts those that it cannot remove either.
        observed.compared.learned.mark_missed_write();
    } else {
        observed = survivors::accept_survivors(written, observed, diagnostics);
        // A read that lacks a change of the update may lag. The comparison is then repeated, and learns nothing about
        // the unchanged values.
        if shown::may_be_stale(written, &observed) {
            written.may_be_stale = true;
            observed = observe::observe(written, observed.stored, Leniency::Survivors);
        }
    }
    // Later updates then know that the server blanks whatever their bodies omit.
    if repairs.proves_resets {
        if !written.resource.memory().blanks_omitted() {
            repeat::note_kept_secrets(written, &observed.stored);
        }
        observed.compared.learned.mark_blanks_omitted();
    }

    // `warned` has the addresses that need no further warning as unplanned changes.
    let mut warned = repairs.warned;
    warned.extend(lowered::warn_of_lowered(written, &observed, diagnostics));
    unplanned::warn_of_unplanned(written, &observed, warned, diagnostics);
    // A sent value that the response lacks altogether may be stored all the same, so it is recorded as unconfirmed.
    unconfirmed::note_omitted(written, &observed.compared.differences, &observed.stored);
    Settled {
        state: report_and_save(written, observed, &misfits, diagnostics),
        has_leftovers: repairs.has_leftovers,
    }
}

/// Reports each remaining difference, and saves the findings and the new memory. Returns the state.
fn report_and_save(
    written: Written<'_>,
    observed: Observed,
    misfits: &[Misfit],
    diagnostics: &mut Diagnostics,
) -> Value {
    let not_reset = not_reset::not_reset(written, &observed);
    let Compared {
        value: mut state,
        differences,
        similar,
        mut learned,
    } = observed.compared;
    let (mut findings, mut has_failed) = (Vec::new(), false);
    for difference in differences.iter().chain(&not_reset).chain(&similar) {
        let Some(severity) = differences::severity(written, difference, &observed.stored, misfits)
        else {
            let path = &difference.path;
            written
                .exchange
                .log(&format!("accepted the API's value for `{path}`"));
            continue;
        };
        has_failed |= severity == Severity::Error;
        let response = (&observed.stored, misfits);
        let finding = differences::report(written, difference, severity, response, diagnostics);
        findings.push(finding);
    }
    // Terraform accepts a state that differs from the plan only with an error.
    if has_failed {
        let attributes = written.resource.declaration.attributes;
        // A refresh shows only the members of a subset that the state has, so it needs the removed ones.
        unite_subsets(attributes, written.content.prior, &mut state);
        let (refreshed, moves) = compare_refresh(attributes, &learned, &state, &observed.stored);
        moves.apply(&mut learned);
        state = refreshed;
    }
    let mut record = written.resource.private.get();
    record.findings = findings;
    record.memory = learned.into();
    state
}

//! Turns the object on the server into the state, as the last step of a create, an update or a read. After a write, [`settle`]
//! compares the object with the plan, sends one more update (a *repair*) if values are missing, and warns of the remaining
//! differences. How the server rewrote values is saved in the *memory*, a part of the private state.
//!
//! If `size = 2` was planned and the server has 1 even after the repair, the state gets 2, as Terraform demands, the apply
//! warns, and the next refresh shows the 1.
//!
//! A *survivor* is a value that the configuration lacks and no request has removed, and that the server may have set.
//! The *findings* are the differences that remain after the write.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which state results from a read? | `refresh` |
//! | How does the object differ from the plan? | `observe` |
//! | Which repairs are sent? | `repairs` |
//! | Which remaining values count as the server's own? | `survivors` |
//! | Which hidden flags has the server turned off? | `lowered` |
//! | Which removed arguments have kept their value? | `not_reset` |
//! | What replaces an unknown value that no read returns? | `unknown` |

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
use crate::convergence::{Compared, Leniency, substitutes};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::side_effects::{losses, unplanned};
use crate::resource::update::{shown, unconfirmed};
use crate::value::Misfit;
use crate::wire::request::{Content, Decision, Phase};
use crate::wire::response::Decoded;
use tfsdk::{Diagnostics, Value};

/// The advice for a value that the server has stored in a similar spelling.
pub(crate) const SIMILAR_VALUE_ADVICE: &str = "Plans show no diff for this pair, but warn until you configure the API's \
    value or another that it keeps.";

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

/// An attribute and the value that the server kept, although a repair sent another.
pub(crate) type Enforced = (&'static str, Value);

/// The result of a write, after its repairs.
pub(crate) struct Settled {
    pub state: Value,
    pub enforced: Vec<Enforced>,
    /// Whether a repair has failed to remove values that a refresh hides, such as elements of a shared collection. No plan
    /// would show them again, so the update fails.
    pub has_leftovers: bool,
}

/// Repairs the object if `stored`, the read after a write, is not as planned. Then warns of what still differs, and
/// saves the findings and the new memory in the private state.
pub(crate) async fn settle(
    mut written: Written<'_>,
    stored: Decoded,
    diagnostics: &mut Diagnostics,
) -> Settled {
    // This checks the elements that others have in a shared collection, before the comparison drops them.
    losses::note_lost_foreign(written, &stored.value);
    let mut observed = observe::observe_in_any_order(written, stored.value).await;
    let repairs = repairs::send_repairs(written, &mut observed, diagnostics).await;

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
        observed.compared.learned.mark_blanks_omitted();
    }

    // `warned` has the addresses that need no further warning as unplanned changes.
    let mut warned = repairs.warned;
    warned.extend(lowered::warn_of_lowered(written, &observed, diagnostics));
    unplanned::warn_of_unplanned(written, &observed, warned, diagnostics);
    record_substitutes(written, &mut observed);
    // A sent value that the response lacks altogether may be stored all the same, so it is recorded as unconfirmed.
    unconfirmed::note_omitted(written, &observed.compared.differences, &observed.stored);
    let misfits = repairs.misfits.unwrap_or(stored.misfits);
    Settled {
        state: warn_and_save(written, observed, &misfits, diagnostics),
        enforced: repairs.enforced,
        has_leftovers: repairs.has_leftovers,
    }
}

/// Warns of each remaining difference, and saves the findings and the new memory. Returns the state.
fn warn_and_save(
    written: Written<'_>,
    observed: Observed,
    misfits: &[Misfit],
    diagnostics: &mut Diagnostics,
) -> Value {
    let not_reset = not_reset::not_reset(written, &observed);
    let Compared {
        value,
        differences,
        similar,
        learned,
    } = observed.compared;
    let differences = differences.iter().chain(&not_reset).chain(&similar);
    let findings: Vec<_> = differences
        .map(|difference| differences::warn(written, difference, misfits, diagnostics))
        .collect();
    let mut record = written.resource.private.get();
    record.findings = findings;
    record.memory = learned.into();
    value
}

/// Records the create-only arguments for which the server stored another value, such as `zone = "a"` for `"b"`. A
/// replacement would end the same way, so plans warn of them and show no diff.
fn record_substitutes(written: Written<'_>, observed: &mut Observed) {
    let resource = written.resource;
    if observed.compared.differences.is_empty() {
        return;
    }
    let (state, memory) = (&observed.compared.value, resource.memory());
    // After an update, a value that the create has not recorded is someone else's change.
    let earlier = match written.content.phase {
        Phase::Create => None,
        Phase::Update => Some(&*memory),
    };
    let refreshed = next_refresh(resource.declaration, state, observed);
    let learned = &mut observed.compared.learned;
    substitutes::record(
        resource.declaration.attributes,
        earlier,
        state,
        &refreshed,
        &observed.stored,
        learned,
    );
}

//! Sends the repairs after a write, and compares the object with the plan again after each. Each operation that can update
//! the object gets one repair, and a second if the first may have needed explicit nulls. `resource::repair` builds them.
//!
//! ```text
//! POST  /drinks     {"name": "tea", "size": 2}
//! GET   /drinks/7   {"name": "tea"}               the create has ignored `size`
//! PATCH /drinks/7   {"size": 2}                   the repair
//! ```

use super::observe::{keep_unremoved_secrets, observe_in_any_order};
use super::{Observed, Written};
use crate::convergence::findings::Significance;
use crate::declaration::{Operation, Resource, When};
use crate::failure::Failure;
use crate::resource::ownership::shared_collections;
use crate::resource::repair::{self, Round};
use crate::resource::write::follow_ups;
use crate::value::{Misfit, declared, member};
use tfsdk::Diagnostics;

/// What the repairs of one write have shown.
#[derive(Default)]
pub(super) struct Repairs {
    /// The errors of those that have failed, each with its summary.
    failures: Vec<(&'static str, Failure)>,
    /// Whether a failed one was to remove values that a refresh hides, such as elements of a shared collection.
    pub has_leftovers: bool,
    /// Whether one has proven that the update resets the properties that it omits.
    pub proves_resets: bool,
    /// Those of the read after the last repair, if there was one.
    pub misfits: Option<Vec<Misfit>>,
}

/// Sends the repairs that `observed` needs, and keeps it current.
pub(super) async fn send_repairs(written: Written<'_>, observed: &mut Observed) -> Repairs {
    let mut repairs = Repairs::default();
    let update = written.resource.declaration.binding.update.iter();
    for operation in update.chain(follow_ups::follow_ups(written.resource, When::Update)) {
        if has_failed_wait(written) {
            break;
        }
        repairs.send_with(operation, written, observed).await;
    }
    repairs
}

/// A failed wait ends the RPC with its own error.
fn has_failed_wait(written: Written<'_>) -> bool {
    written.exchange.ledger().check_waits().is_err()
}

impl Repairs {
    /// Reports the failed repairs, unless the object has turned out to be as planned without them.
    pub(super) fn report_failures(
        &mut self,
        written: Written<'_>,
        observed: &Observed,
        diagnostics: &mut Diagnostics,
    ) {
        let mut differences = observed.compared.differences.iter();
        let was_needed = self.has_leftovers
            || diagnostics.has_errors()
            || differences.any(|difference| difference.significance == Significance::Contradiction);
        let exchange = written.exchange;
        for (summary, failure) in self.failures.drain(..) {
            if was_needed || exchange.client.is_inspected() {
                exchange.report_wrong_result(summary, failure, diagnostics);
            } else {
                exchange.log("a further update has failed, but the object is as planned");
            }
        }
    }

    /// Sends up to two repairs by `operation`.
    async fn send_with(
        &mut self,
        operation: &'static Operation,
        written: Written<'_>,
        observed: &mut Observed,
    ) {
        let declaration = written.resource.declaration;
        for round in [Round::First, Round::Second] {
            let Some(repair) = repair::plan::plan_repair(written, observed, operation, round)
            else {
                return;
            };
            let is_configured = |name: &&str| !member(written.content.config, name).is_null();
            if repair.proves_resets() && repair.lost.iter().any(is_configured) {
                written.exchange.ledger().mark_configured_reset();
            }
            let mut stored = match Box::pin(repair::repair(written, &repair)).await {
                Ok(found) => {
                    self.misfits = Some(found.misfits);
                    found.value
                }
                Err(failure) => {
                    if !has_failed_wait(written) {
                        self.failures.push(repair.explain(&failure));
                    }
                    // `kept` names the attributes with removed values that the server still has.
                    self.has_leftovers |= repair
                        .kept
                        .iter()
                        .any(|name| is_hidden_by_refresh(declaration, name));
                    return;
                }
            };
            keep_unremoved_secrets(written, &observed.stored, &mut stored);
            *observed = observe_in_any_order(written, stored).await;
            self.proves_resets |= repair.proves_resets();
            if !repair.may_need_nulls {
                return;
            }
        }
    }
}

fn is_hidden_by_refresh(declaration: &'static Resource, name: &str) -> bool {
    declared(declaration.attributes, name)
        .is_some_and(|attribute| shared_collections::is_shared(declaration, attribute))
}

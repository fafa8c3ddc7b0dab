//! Reads an object again before it counts as contradicting the plan, since the read may have lagged behind the write.
//!
//! ```text
//! PATCH /drinks/7 {"name": "tea", "size": 2}
//! GET   /drinks/7 -> {"name": "tea", "size": 1}    `size` is as before, so read again
//! GET   /drinks/7 -> {"name": "tea", "size": 2}
//! ```
//!
//! A third value, such as `size` 3, shows that the server has processed the write, so it is not waited for.

use super::observe::{keep_unremoved_secrets, observe};
use super::refresh::refreshed;
use super::{Observed, Written};
use crate::convergence::Difference;
use crate::convergence::findings::Mismatch;
use crate::exchange::check_types;
use crate::resource::read;
use crate::resource::state::differences::{self, Outcome};
use crate::resource::waiting::consistency;
use crate::value::{Misfit, member};
use tfsdk::Step;

/// Returns the comparison of the last read. A read that fails leaves the earlier one.
pub(super) async fn read_while_lagging(
    written: Written<'_>,
    mut observed: Observed,
    misfits: &[Misfit],
) -> Observed {
    let (declaration, exchange) = (written.resource.declaration, written.exchange);
    let mut retries = consistency::retries_before_error(declaration, exchange);
    while may_lag(written, &observed, misfits) && retries.pause().await {
        let Some(later) = read_again(written, &observed).await else {
            break;
        };
        observed = later;
    }
    observed
}

/// The comparison of a new read; `None` if that fails.
pub(super) async fn read_again(written: Written<'_>, earlier: &Observed) -> Option<Observed> {
    let (declaration, exchange) = (written.resource.declaration, written.exchange);
    let read = read::fetch(declaration, exchange, written.known).await;
    let mut found = read.ok().flatten()?;
    check_types(exchange, &found).ok()?;
    keep_unremoved_secrets(written, &earlier.stored, &mut found.value);
    Some(observe(written, found.value))
}

fn may_lag(written: Written<'_>, observed: &Observed, misfits: &[Misfit]) -> bool {
    let has_failed_wait = written.exchange.ledger().check_waits().is_err();
    if has_failed_wait || written.resource.declaration.binding.read.is_none() {
        return false;
    }
    observed.compared.differences.iter().any(|difference| {
        differences::outcome(written, difference, &observed.stored, misfits) == Outcome::Error
            && is_as_before(written, difference, observed)
    })
}

/// Whether the value is as before the write. In a new object, that is a missing one.
fn is_as_before(written: Written<'_>, difference: &Difference, observed: &Observed) -> bool {
    let (prior, path) = (written.content.prior, &difference.path);
    if prior.is_null() {
        return difference.mismatch == Mismatch::Missing;
    }
    // A collection may show only some of the requests for its elements.
    if let [Step::Attribute(name), ..] = path.steps()
        && member(prior, name) != member(written.content.plan, name)
        && (written.exchange.ledger().edited_collections()).any(|edited| edited == name.as_str())
    {
        return true;
    }
    refreshed(written.resource, prior, observed.stored.clone()).get(path) == prior.get(path)
}

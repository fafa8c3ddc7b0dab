//! Warns that a write may have had side effects that no comparison can show, because it had no good baseline.
//!
//! | The read before the write | The request | Function |
//! | --- | --- | --- |
//! | Failed | Replaced a list, to which someone may have added | `warn_of_failed_read` |
//! | Failed | Repeated an unchanged `note`, which someone may have changed | `warn_of_blind_repeats` |
//! | Kept returning revision 6, while the state has 7 | Was built from that read | `warn_of_outdated_read` |

use crate::client::observe::Adaptation;
use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::state::settle::Written;
use crate::value::member;
use std::collections::BTreeSet;
use tfsdk::Diagnostics;

pub(super) fn warn_of_failed_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    diagnostics: &mut Diagnostics,
) {
    if exchange.concurrent_changes().is_unread() {
        diagnostics.warning(
            format!("{} could not be read before it was written", declaration.type_name),
            "The read before the write failed, so the request may have erased values that the plan did not show. \
             Check the object in the API.",
        );
    }
}

/// Warns of the unchanged arguments that a partial update has repeated, for a server that resets omitted values,
/// without a read to show that nobody had changed them.
pub(super) fn warn_of_blind_repeats(written: Written<'_>, diagnostics: &mut Diagnostics) {
    let (exchange, content) = (written.exchange, written.content);
    let has_baseline = exchange.pre_read().baseline().is_some();
    // With `If-Match`, the request would have failed after any change of others.
    if has_baseline || exchange.concurrent_changes().is_guarded() {
        return;
    }
    let mut names = BTreeSet::new();
    for entry in exchange.ledger().accepted() {
        if entry.adaptations.has(Adaptation::RepeatUnchanged) {
            names.extend(entry.names());
        }
    }
    names.retain(|name| member(content.plan, name) == member(content.prior, name));
    if names.is_empty() {
        return;
    }
    let names = Vec::from_iter(names).join("`, `");
    diagnostics.warning(
        format!("The update sent `{names}` again"),
        format!(
            "The plan did not change `{names}`, but the API has once reset what an update omitted. The object \
             could not be read first, so if someone else has changed such a value since the plan, set it again."
        ),
    );
}

/// Warns that the body was built from an old revision. No comparison can find the values that it has reverted, since
/// the reads before and after the update both have the old ones.
pub(crate) fn warn_of_outdated_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    diagnostics: &mut Diagnostics,
) {
    let has_written = exchange.ledger().has_written();
    if !has_written || !exchange.concurrent_changes().is_outdated() {
        return;
    }
    let summary = format!(
        "{} was updated from an outdated read",
        declaration.type_name
    );
    let detail = Failure::new(
        "Before the update, the API kept returning an older revision of the object than the state has. The \
         request was built from that revision, so it may have reverted recent changes to values that \
         Terraform does not manage. Check the object in the API.",
    )
    .for_maintainer("give reads more time with `consistency.read_retry` in the mapping.");
    diagnostics.warning(summary, detail.to_string());
}

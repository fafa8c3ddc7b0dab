//! Warns of each argument that the writes have changed although the plan showed no change. The next refresh would take
//! the new value into the state without a diff. `convergence::unplanned` compares the values.
//!
//! | Argument | Read before | Read after | Why no plan would show it |
//! | --- | --- | --- | --- |
//! | `color` | `"blue"` | `"red"` | It is not configured |

use crate::convergence::unplanned::{self, Sides, Unplanned};
use crate::convergence::{observations, unconfigured};
use crate::declaration::Resource;
use crate::resource::members::{self, adoption};
use crate::resource::preserve::before;
use crate::resource::state::settle::{Observed, Written};
use crate::wire::request::Phase;
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Value};

/// Runs after an accepted create or update, with the object that was `observed` afterwards. Skips the addresses that
/// other warnings have `named`, or will name as differences from the plan.
pub(crate) fn warn_of_unplanned(
    written: Written<'_>,
    observed: &Observed,
    mut named: BTreeSet<String>,
    diagnostics: &mut Diagnostics,
) {
    let exchange = written.exchange;
    let declaration = written.resource.declaration;
    let compared = &observed.compared;
    // Both depart from the plan: `similar` has the values that the server has only changed to a similar one.
    for difference in compared.differences.iter().chain(&compared.similar) {
        named.insert(observations::address(declaration, &difference.path));
    }
    let mut changes = changed_arguments(written, &observed.stored);
    changes.retain(|address| !named.iter().any(|outer| is_within(address, outer)));
    warn_of_each(changes, diagnostics);
    // This keeps `after_failure` from repeating the warnings.
    exchange.concurrent_changes().mark_reported();
}

/// The arguments that differ between the read before the writes and `after`, although the plan keeps them.
fn changed_arguments(written: Written<'_>, after: &Value) -> Unplanned {
    let (resource, exchange, content) = (written.resource, written.exchange, written.content);
    let (declaration, attributes) = (resource.declaration, resource.declaration.attributes);
    // `before.stored` is the object as the server returned it, and `before.state` the state that a refresh would have
    // made of it. Both are only valid for the arguments that are named in `before.read`.
    let before = before::before_writes(resource, exchange);
    let mut arguments = Vec::from_iter(before::readable_arguments(declaration));
    arguments.retain(|argument| before.read.contains(argument.name));

    let is_adoption = exchange.concurrent_changes().is_adoption();
    let creates_singleton = content.phase == Phase::Create && adoption::always_exists(declaration);
    let mut changes = Unplanned::new();
    // The create has taken over an existing object (`on_conflict: adopt`), or has written one that always exists, such
    // as an account's settings. No plan has shown its earlier values, so every unconfigured one is compared.
    if is_adoption || creates_singleton {
        changes = unconfigured::find(attributes, &arguments, content.plan, &before.stored, after);
    }
    // The prior state of an adoption lacks the collections under `members`, so it cannot show which of their changes
    // are planned.
    if is_adoption {
        arguments.retain(|argument| !members::has_members(declaration, argument));
    }
    let sides = Sides {
        plan: content.plan,
        prior: content.prior,
        refreshed: &before.state,
        before: &before.stored,
        after,
    };
    changes.extend(unplanned::find(attributes, &arguments, content, sides));
    changes
}

/// For `on_destroy: {reset: …}`, warns of the other arguments that the reset has changed. `wanted` has the values of
/// the reset, and `before` and `after` are the reads around it.
pub(crate) fn warn_of_reset_on_destroy(
    declaration: &'static Resource,
    wanted: &Value,
    before: &Value,
    after: &Value,
    diagnostics: &mut Diagnostics,
) {
    let mut not_reset = Vec::from_iter(before::readable_arguments(declaration));
    not_reset.retain(|argument| wanted.attribute(argument.name).is_none());
    let changes = unconfigured::find(declaration.attributes, &not_reset, wanted, before, after);
    warn_of_each(changes, diagnostics);
}

fn is_within(address: &str, outer: &str) -> bool {
    address
        .strip_prefix(outer)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

pub(super) fn warn_of_each(changes: Unplanned, diagnostics: &mut Diagnostics) {
    for address in changes {
        warn_without_values(&address, diagnostics);
    }
}

/// The summary has the address, because Terraform folds warnings with equal summaries.
pub(super) fn warn_without_values(address: &str, diagnostics: &mut Diagnostics) {
    diagnostics.warning(
        format!("`{address}` has changed although the plan did not show it"),
        format!(
            "For `{address}`, the API returned another value after the write than before it. If the earlier value \
             was right, configure it."
        ),
    );
}

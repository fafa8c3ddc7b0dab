//! Finds the arguments that have lost their values in a write whose plan showed no change of them, and has the error for
//! every loss. The next refresh would take the new value into the state without a diff. `convergence::unplanned` compares
//! the values.
//!
//! | Unconfigured argument | Read before | Read after | Result |
//! | --- | --- | --- | --- |
//! | `color` | `"blue"` | `""` | An error |
//! | `checksum` | `"9f2c"` | `"71ab"` | Nothing: the server derives it |

use super::losses;
use crate::convergence::losses::Evidence;
use crate::convergence::unconfigured;
use crate::convergence::unplanned::{self, Resets, Sides, Unplanned};
use crate::declaration::Safeguard;
use crate::exchange::Exchange;
use crate::failure::{Failure, Warning};
use crate::resource::preserve::before;
use crate::resource::state::settle::Written;
use crate::resource::{RestResource, write};
use crate::value::{member, pointer, put};
use crate::wire::request::{Phase, View};
use std::collections::BTreeSet;
use tfsdk::{AttributePath, Diagnostics, Step, Value};

/// The arguments that the read before an accepted create or update had, and that `after` has lost against the plan.
pub(crate) fn lost_arguments(written: Written<'_>, after: &Value) -> Unplanned {
    let (resource, exchange, content) = (written.resource, written.exchange, written.content);
    let (declaration, attributes) = (resource.declaration, resource.declaration.attributes);
    if losses::is_new_object(declaration, content.phase) {
        return Unplanned::new();
    }
    // `before.stored` is the object as the server returned it, and `before.state` the state that a refresh would have
    // made of it. Both are only valid for the arguments that are named in `before.read`.
    let mut before = before::before_writes(resource, exchange);
    let arguments: Vec<_> = before::readable_arguments(declaration)
        .filter(|argument| before.read.contains(argument.name))
        .collect();

    // The create has taken over an existing object (`on_conflict: adopt`), or has written one that always exists, such
    // as an account's settings. No plan has shown its earlier values, so every unconfigured one is compared.
    let is_adoption = exchange.concurrent_changes().is_adoption();
    if is_adoption || content.phase == Phase::Create {
        let resets = resets(resource, exchange, Evidence::MayBeReset);
        let (plan, stored) = (content.plan, &before.stored);
        return unconfigured::find(attributes, &arguments, plan, stored, after, &resets);
    }
    let evidence = losses::evidence_of_resets(exchange, written.decision);
    let resets = resets(resource, exchange, evidence);
    // Only a request that has an argument can undo someone else's change of it.
    for name in arguments.iter().map(|argument| argument.name) {
        if !resets.sent.contains(name) {
            put(&mut before.state, name, member(content.prior, name).clone());
        }
    }
    let sides = Sides {
        plan: content.plan,
        prior: content.prior,
        refreshed: &before.state,
        before: &before.stored,
        after,
    };
    unplanned::find_lost(attributes, &arguments, content, sides, &resets)
}

/// For `on_destroy: {reset: …}`, reports the other arguments that the reset has changed. `wanted` has the values of
/// the reset, and `before` and `after` are the reads around it.
pub(crate) fn report_reset_on_destroy(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    wanted: &Value,
    before: &Value,
    after: &Value,
    diagnostics: &mut Diagnostics,
) {
    let attributes = resource.declaration.attributes;
    let others: Vec<_> = before::readable_arguments(resource.declaration)
        .filter(|argument| wanted.attribute(argument.name).is_none())
        .collect();
    let resets = resets(resource, exchange, Evidence::MayBeReset);
    let lost = unconfigured::find(attributes, &others, wanted, before, after, &resets);
    report_each(exchange, Phase::Update, lost, diagnostics);
}

pub(super) fn resets(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    evidence: Evidence,
) -> Resets {
    let mut sent = BTreeSet::new();
    for entry in exchange.ledger().accepted() {
        sent.extend(entry.names());
        // A full body also has the unconfigured values, as they were read.
        if View::of(entry.operation) == View::Whole {
            let in_body = write::in_body(resource.declaration, entry.operation);
            sent.extend(in_body.map(|attribute| attribute.name));
        }
    }
    Resets {
        evidence,
        sent,
        memory: resource.memory(),
    }
}

pub(crate) fn is_within(address: &str, outer: &str) -> bool {
    address
        .strip_prefix(outer)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Fails the RPC for each of the `lost` addresses or paths.
pub(crate) fn report_each(
    exchange: &Exchange<'_>,
    phase: Phase,
    lost: impl IntoIterator<Item = String>,
    diagnostics: &mut Diagnostics,
) {
    for address in lost {
        let address = exchange.shown_text(&as_in_hcl(&address));
        let address = address.as_str();
        let mut failure = Failure::new(format!(
            "For `{address}`, the API returned another value after the write than before it. If the earlier value \
             was right, configure it, or restore it outside Terraform. Then apply again."
        ))
        .for_maintainer(
            "if the update resets what it omits, set its `body` to `full` or `echo` in the mapping. If the API \
             sets this value itself, make it an attribute with `computed`.",
        );
        let summary = format!("`{address}` has changed although the plan did not show it");
        if !exchange.has(Safeguard::UnmanagedValues) {
            Warning::Waived.report(summary, failure.to_string(), diagnostics);
            continue;
        }
        if phase == Phase::Create {
            failure = failure.tainted();
        }
        exchange.report_wrong_result(summary, failure, diagnostics);
    }
}

/// `users[1].name` for the path `users/1/name`. An address stays as it is.
fn as_in_hcl(path: &str) -> String {
    if !path.contains('/') || path.contains('[') {
        return path.to_owned();
    }
    let step = |name: &str| match name.parse() {
        Ok(index) => Step::Index(index),
        Err(_) if name == "*" => Step::Element(Value::Null),
        Err(_) => Step::Attribute(pointer::unescape(name)),
    };
    let path: AttributePath = path.split('/').map(step).collect();
    path.to_string()
}

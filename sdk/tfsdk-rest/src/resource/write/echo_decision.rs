//! Corrects the decision for a body that starts from a read: an `echo`, or an `element`. Such a body takes its unchanged
//! values from that read, so a read that lags would undo an earlier update.
//!
//! | `size` is configured as | Prior state | Read | The body has |
//! | --- | --- | --- | --- |
//! | 2 | 2 | 1 | 2, although the plan does not change it |
//! | Nothing | 2 | 1 | 1 |

use super::{DESCEND, SKIP_MEMBERS, Write};
use crate::declaration::{Attribute, Kind};
use crate::resource::members;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::read_first;
use crate::resource::state::settle;
use crate::value::{at, changed};
use crate::wire;
use crate::wire::request::{Decision, Effect, address};
use tfsdk::Value;

/// The decision of `write`, which also sets each configured value that the last read has outdated.
pub(super) fn decision_for_echo(write: Write<'_>) -> Decision {
    let mut decision = read_first::keeping_changes_of_others(write);
    // This is the RPC's prior state, which is null in a create.
    let prior = write.exchange.concurrent_changes().prior().clone();
    let Some(read) = write.exchange.pre_read().latest() else {
        return decision;
    };
    if prior.is_null() {
        return decision;
    }
    let refreshed = settle::refreshed(write.resource, &prior, read.value.clone());
    let mut outdated = Vec::new();
    decision.walk(&mut |attribute, chain, step| {
        if matches!(attribute.kind, Kind::Object(_)) {
            return DESCEND;
        }
        let address = address(chain);
        let read_differs_from = |value| changed(attribute, value, at(&refreshed, &address));
        let is_read_outdated = is_set_by_configuration_alone(write.with(&decision), chain)
            && step.effect(attribute) == Effect::Keep
            && read_differs_from(step.wanted)
            && read_differs_from(at(&prior, &address));
        if is_read_outdated {
            outdated.push(address);
        }
        SKIP_MEMBERS
    });
    for address in &outdated {
        // Taking the object to have null makes the configured value a change, so the body gets it.
        decision.assume(address, Value::Null);
    }
    decision
}

/// Whether the configured value may overwrite the read one. That is not so under `ignore_changes`, for a key, for a
/// collection that is shared with others, or for one that has requests of its own.
fn is_set_by_configuration_alone(write: Write<'_>, chain: &[&'static Attribute]) -> bool {
    let (declaration, address) = (write.resource.declaration, address(chain));
    !at(write.decision.content().config, &address).is_null()
        && !write.decision.is_ignored(&address)
        && !wire::identity(declaration).contains(&address.as_str())
        && !shared_collections::is_shared(declaration, chain[0])
        && !members::has_members(declaration, chain[0])
}

//! Determines whether an object that was read after an update shows its changes. Values are compared as a refresh would
//! compare them, so a known respelling is no difference.
//!
//! For an update of `name` from `a` to `b`, and of `size` from 1 to 2:
//!
//! | The read | `lacks_update` | `ignored_changes` | `may_be_stale` |
//! | --- | --- | --- | --- |
//! | `b`, 2 | No | None | No |
//! | `b`, 1 | No | `size` | Yes |
//! | `a`, 1 | Yes | `name`, `size` | Yes |

use crate::declaration::Attribute;
use crate::resource::RestResource;
use crate::resource::state::settle::{self, Observed, Written};
use crate::value::member;
use crate::wire::request::{Decision, Phase};
use tfsdk::Value;

/// Whether `stored` has none of the changes, so that it is worth reading again. Secrets do not count, since a mask
/// looks the same before and after.
pub(super) fn lacks_update(written: Written<'_>, stored: &Value) -> bool {
    let changes = written.decision.changes_from(written.content.prior);
    let changes =
        Vec::from_iter(changes.filter(|attribute| attribute.returned && !attribute.sensitive));
    if changes.is_empty() {
        return false;
    }
    let agree = |left: &Value, right: &Value| {
        changes
            .iter()
            .all(|attribute| agree_in(attribute, left, right))
    };
    let is_like = |expected| {
        let refreshed = settle::refreshed(written.resource, expected, stored.clone());
        agree(&refreshed, expected)
    };
    // A lagging server may still return a value that is older than the prior state, as it did before the update.
    let read_before = written.exchange.pre_read().baseline();
    let is_as_read_before = read_before.is_some_and(|read| agree(&read.value, stored));
    let is_unchanged = is_as_read_before || is_like(written.content.prior);
    // If the plan only respells a value, the object is like both, and there is nothing to wait for.
    is_unchanged && !is_like(written.content.plan)
}

/// The attributes that the update changes, and that `stored` has as they were.
pub(crate) fn ignored_changes(
    resource: &RestResource,
    decision: &Decision,
    stored: &Value,
) -> Vec<&'static Attribute> {
    let (prior, plan) = (decision.content().prior, decision.content().plan);
    let refreshed_prior = settle::refreshed(resource, prior, stored.clone());
    let refreshed_plan = settle::refreshed(resource, plan, stored.clone());
    let ignored = decision.changes_from(prior).filter(|attribute| {
        attribute.returned
            && agree_in(attribute, &refreshed_prior, prior)
            && !agree_in(attribute, &refreshed_plan, plan)
    });
    ignored.collect()
}

/// Whether the object differs from the plan in a change of the update. The read may then be stale, and so proves nothing
/// about the unchanged values that the request also had.
pub(crate) fn may_be_stale(written: Written<'_>, observed: &Observed) -> bool {
    let differences = &observed.compared.differences;
    if written.content.phase != Phase::Update || differences.is_empty() {
        return false;
    }
    let mut changes = written.decision.changes_from(written.content.prior);
    changes.any(|change| {
        differences
            .iter()
            .any(|difference| difference.is_in(change.name))
    })
}

fn agree_in(attribute: &Attribute, left: &Value, right: &Value) -> bool {
    member(left, attribute.name) == member(right, attribute.name)
}

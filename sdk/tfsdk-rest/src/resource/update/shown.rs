//! Determines whether an object that was read after an update shows its changes.

use crate::declaration::Attribute;
use crate::resource::RestResource;
use crate::resource::state::settle::{self, Observed, Written};
use crate::value::member;
use crate::wire::request::{Decision, Phase};
use tfsdk::Value;

/// Whether the object lacks a change of the update. The read may then be stale, and so proves nothing about the
/// unchanged values that the request also had.
pub(crate) fn may_be_stale(written: Written<'_>, observed: &Observed) -> bool {
    let differences = &observed.compared.differences;
    let mut changes = written.decision.changes_from(written.content.prior);
    written.content.phase == Phase::Update
        && !differences.is_empty()
        && changes.any(|change| differences.iter().any(|one| one.is_in(change.name)))
}

/// Whether `stored`, from a read after an update, has none of its changes.
pub(super) fn lacks_update(written: Written<'_>, stored: &Value) -> bool {
    let changes = written.decision.changes_from(written.content.prior);
    let changes = Vec::from_iter(changes.filter(|one| one.returned && !one.sensitive));
    if changes.is_empty() {
        return false;
    }
    let fits = |expected| {
        let read = settle::refreshed(written.resource, expected, stored.clone());
        let mut names = changes.iter().map(|one| one.name);
        names.all(|name| member(&read, name) == member(expected, name))
    };
    // The read before the update may have lagged behind the prior state too.
    let baseline = written.exchange.pre_read().baseline();
    let is_as_before = baseline.is_some_and(|before| {
        let mut names = changes.iter().map(|change| change.name);
        names.all(|name| member(&before.value, name) == member(stored, name))
    });
    (is_as_before || fits(written.content.prior)) && !fits(written.content.plan)
}

/// Whether `stored` differs from the prior state in an attribute that the update changes.
pub(crate) fn shows_update(resource: &RestResource, decision: &Decision, stored: &Value) -> bool {
    let prior = decision.content().prior;
    let state = settle::refreshed(resource, prior, stored.clone());
    let mut changes = decision.changes_from(prior);
    changes.any(|one| member(&state, one.name) != member(prior, one.name))
}

/// The attributes that the update changes, and that `stored` has as they were.
pub(crate) fn ignored_changes(
    resource: &RestResource,
    decision: &Decision,
    stored: &Value,
) -> Vec<&'static Attribute> {
    let content = decision.content();
    let [state, read] = [content.prior, content.plan]
        .map(|object| settle::refreshed(resource, object, stored.clone()));
    let ignored = decision.changes_from(content.prior).filter(|one| {
        one.returned
            && member(&state, one.name) == member(content.prior, one.name)
            && member(&read, one.name) != member(content.plan, one.name)
    });
    ignored.collect()
}

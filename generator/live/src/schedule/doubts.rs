//! Finds the checks that may have gone wrong because of the load or a server error, or because of another test's objects.

use super::queue::Queue;
use crate::body;
use crate::context::Context;
use crate::fix::trials::Tested;
use crate::outcome::{Cause, Failure, Key, Step};
use serde_json::Value as Json;
use tfsdk_rest::declaration::Method;

/// The objects of earlier tests that existed when a test began.
#[derive(Clone, Copy)]
pub struct Company {
    /// Whether it has taken some over, for its references.
    pub has_inherited: bool,
    /// Whether others are of its own type.
    pub has_siblings: bool,
}

/// A result, and its checks that other tests may have spoiled.
pub struct Doubted<'s> {
    pub type_name: &'s str,
    pub tested: Tested,
    pub checks: Vec<Key>,
}

impl<'s> Doubted<'s> {
    pub fn new(
        context: &Context,
        queue: &Queue,
        type_name: &'s str,
        company: Company,
        tested: Tested,
    ) -> Self {
        let beside_child = company.has_siblings || queue.ran_beside_child(type_name);
        let beside_parent = company.has_inherited || queue.ran_beside_parent(type_name);
        let failures = tested.outcome.failures().filter(|(key, failure)| {
            is_single_server_failure(failure)
                || !queue.ran_alone(type_name) && may_be_overloaded(failure)
                || beside_child && may_be_disturbed(failure)
                || beside_parent && failure.cause == Cause::Parent
                || company.has_inherited && may_be_taken(&tested, key, failure)
        });
        let mut checks = Vec::from_iter(failures.map(|(key, _)| key.clone()));
        if (beside_child || beside_parent)
            && let Some(recorded) = context.recorded.get(type_name)
        {
            checks.extend(recorded.lost_in(&tested.outcome).cloned());
        }
        Self {
            type_name,
            tested,
            checks,
        }
    }
}

/// An inherited object may be in use by another, as a bay is by its module.
fn may_be_taken(tested: &Tested, key: &Key, failure: &Failure) -> bool {
    let is_about_target = tested.outcome.own_steps.get(&key.1) == Some(&Step::Reference);
    failure.cause == Cause::Rejected && (key.1.is_empty() || is_about_target)
}

/// Whether a request of the step has got no response or a server error, and the test has not sent it again.
fn is_single_server_failure(failure: &Failure) -> bool {
    let failed = failure
        .traffic
        .iter()
        .filter(|sent| sent.is_server_failure());
    // A rejected create or update has been repeated, unless the server returns 500 for invalid values.
    let is_repeated = failure
        .failed_write()
        .is_some_and(|write| write.status == 500 && write.request.method != Method::Delete);
    failed.count() == 1 && !is_repeated
}

fn may_be_overloaded(failure: &Failure) -> bool {
    let mut statuses = failure.traffic.iter().map(|exchange| exchange.status);
    failure.cause == Cause::Timeout
        || statuses.any(|status| matches!(status, 0 | 423 | 429 | 500..))
}

/// Other objects may take a unique value, move a position, or shift the pages of a list.
fn may_be_disturbed(failure: &Failure) -> bool {
    let is_about_number = body::get(&failure.config, &failure.attribute).is_number()
        || failure.values.iter().flatten().any(Json::is_number);
    match failure.cause {
        Cause::InvalidConfiguration | Cause::Replaced | Cause::SharedValue | Cause::Reordered => {
            false
        }
        cause if cause.is_about_value() => is_about_number,
        _ => true,
    }
}

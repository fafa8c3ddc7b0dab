//! Finds an object's status in a response, which shows the live test whether the server is still at work.

use crate::body::{self, Member, members};
use serde_json::Value as Json;
use tfsdk_conventions::status::{is_queued, is_succeeded, is_working};

pub fn status(object: &Json) -> Option<Member<'_>> {
    members(object)
        .into_iter()
        .find(|one| one.keys.len() <= 3 && one.value.is_string() && is_status(&one.key()))
}

/// Whether a lowercase name is that of a status.
pub fn is_status(name: &str) -> bool {
    ["status", "state", "phase"]
        .iter()
        .any(|end| name.ends_with(end))
}

/// The status's value, normalised.
pub fn word(status: &Member) -> String {
    body::normalised(status.value.as_str().unwrap_or_default())
}

pub fn is_busy(status: &Member) -> bool {
    is_queued(&word(status)) || is_working(&word(status))
}

/// The status of a settled object, unless it marks the end of a job. A job's duration depends on its work, and the
/// object is usable before it ends.
pub fn readiness(settled: &Json) -> Option<Member<'_>> {
    let is_of_provisioning = |one: &Member| one.key().contains("provision");
    status(settled).filter(|one| !is_succeeded(&word(one)) || is_of_provisioning(one))
}

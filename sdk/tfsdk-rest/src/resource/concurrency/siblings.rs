//! Registers each write so that overlapping writes to related objects (*siblings*) are detected, and names the overlap
//! as the likely cause of a conflict that retries did not resolve.
//!
//! ```text
//! POST /firewalls/1/rules  still running
//! POST /firewalls/1/rules  409 "busy", also when retried    the error suggests `-parallelism=1`, or a `lock`
//! ```

use crate::declaration::Resource;
use crate::exchange::siblings::Writing;
use crate::failure::{Failure, Observation};
use crate::resource::RestResource;
use std::sync::{Arc, PoisonError};

/// Begins the write of a create, an update or a delete. It counts as running until the result is dropped. `None` if it
/// is not tracked, as when a `lock` in the mapping prevents overlaps.
pub(crate) fn begin_write(resource: &RestResource) -> Option<Arc<Writing>> {
    let (binding, client) = (resource.declaration.binding, resource.client().ok()?);
    // The write may change what the cached lists have.
    client.until_change.discard();
    if !binding.lock.is_empty() {
        return None;
    }
    // Objects are related if the URLs of their creates are, so even an update or a delete is registered by its create.
    let create = binding.create.as_ref()?;
    let writing = Arc::new(Writing::begin(client.base_url(create)?, create));
    // The exchanges of this RPC find the write there.
    let mut registered = resource
        .writing
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    *registered = Arc::downgrade(&writing);
    Some(writing)
}

/// Adds the advice if `failure` has a status with which a busy API refuses writes, and `writing` has overlapped with
/// the write of a sibling. An error that says that the object is in use has another cause.
pub(crate) fn blame_siblings(
    declaration: &'static Resource,
    writing: Option<Arc<Writing>>,
    failure: Failure,
) -> Failure {
    let may_be_busy = failure.may_be_busy() && !failure.is_in_use();
    if !may_be_busy || !writing.is_some_and(|writing| writing.has_overlapped()) {
        return failure;
    }
    failure
        .advise(
            "The provider was changing a related object at the same time, which the API may \
             not allow. Apply again with `-parallelism=1`. If the error persists, resolve the \
             conflict that the API reports.",
        )
        .suggest(
            declaration.type_name,
            Some(Observation::ConflictWithSibling),
        )
}

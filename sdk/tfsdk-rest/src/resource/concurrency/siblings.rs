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

/// Discards cached lists, and registers this RPC's write for as long as the result lives. `None` if a declared lock
/// prevents overlaps.
pub(crate) fn begin_write(resource: &RestResource) -> Option<Arc<Writing>> {
    let (binding, client) = (resource.declaration.binding, resource.client().ok()?);
    client.until_change.discard();
    if !binding.lock.is_empty() {
        return None;
    }
    // The URL of the create says which objects are related.
    let create = binding.create.as_ref()?;
    let writing = Arc::new(Writing::begin(client.base_url(create)?, create));
    let mut registered = resource
        .writing
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    *registered = Arc::downgrade(&writing);
    Some(writing)
}

/// Adds the advice if `failure` is such a conflict, and `writing` has overlapped with that of a sibling.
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

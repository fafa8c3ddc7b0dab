//! Registers each write so that overlapping writes to related objects (*siblings*, such as two rules of one firewall)
//! are detected, and names the overlap as the likely cause of a conflict that retries did not resolve.

use crate::declaration::Resource;
use crate::exchange::siblings::Writing;
use crate::failure::{Failure, Observation};
use crate::resource::RestResource;
use std::sync::{Arc, PoisonError};

/// Discards cached lists and registers this RPC's write; `None` if a declared lock prevents overlaps.
pub(crate) fn begin_write(resource: &RestResource) -> Option<Arc<Writing>> {
    let (binding, client) = (resource.declaration.binding, resource.client().ok()?);
    client.until_change.discard();
    let create = binding.create.as_ref();
    let create = create.filter(|_| binding.lock.is_empty())?;
    let writing = Arc::new(Writing::begin(client.base_url(create)?, create));
    *resource
        .writing
        .lock()
        .unwrap_or_else(PoisonError::into_inner) = Arc::downgrade(&writing);
    Some(writing)
}

/// Names the overlap as the likely cause of a conflict.
pub(crate) fn blame_siblings(
    declaration: &'static Resource,
    writing: Option<Arc<Writing>>,
    failure: Failure,
) -> Failure {
    if !failure.may_be_busy()
        || failure.is_in_use()
        || !writing.is_some_and(|own| own.has_overlapped())
    {
        return failure;
    }
    let observation = Observation::ConflictWithSibling;
    failure
        .advise(
            "The provider was changing a related object at the same time, which the API may \
             not allow. Apply again with `-parallelism=1`. If the error persists, resolve the \
             conflict that the API reports.",
        )
        .suggest(declaration.type_name, Some(observation))
}

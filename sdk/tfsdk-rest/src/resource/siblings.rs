//! Registers each write so that overlapping writes to related objects (*siblings*, such as two rules of one firewall)
//! are detected, and names the overlap as the likely cause of a conflict that retries did not resolve.

use super::RestResource;
use crate::exchange::siblings::Writing;
use crate::failure::{Failure, Observation};
use std::sync::{Arc, PoisonError};

impl RestResource {
    /// Discards cached lists and registers this RPC's write; `None` if a declared lock prevents overlaps.
    pub(super) fn begin_write(&self) -> Option<Arc<Writing>> {
        let (binding, client) = (self.declaration.binding, self.client().ok()?);
        client.until_change.discard();
        let create = binding.create.as_ref();
        let create = create.filter(|_| binding.lock.is_empty())?;
        let writing = Arc::new(Writing::begin(client.base_url(create)?, create));
        *self.writing.lock().unwrap_or_else(PoisonError::into_inner) = Arc::downgrade(&writing);
        Some(writing)
    }

    /// The write of this RPC, unless a declared lock prevents overlaps.
    pub(super) fn writing(&self) -> Option<Arc<Writing>> {
        let writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        writing.upgrade()
    }

    /// Names the overlap as the likely cause of a conflict.
    pub(super) fn blame_siblings(
        &self,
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
            .suggest(self.declaration.type_name, Some(observation))
    }
}

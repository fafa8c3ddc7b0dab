//! Notices writes that overlap with those of other objects of the same type, which some APIs refuse.

use super::RestResource;
use crate::failure::{Failure, Remedy};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// By URL and resource type. Like locks, it spans the provider blocks of this process.
static ALL: Mutex<BTreeMap<Key, Writes>> = Mutex::new(BTreeMap::new());

type Key = (String, &'static str);

#[derive(Clone, Copy, Default)]
struct Writes {
    running: usize,
    begun: u64,
}

/// One running create, update or delete.
pub(super) struct Writing {
    key: Key,
    /// Including this one.
    at_start: Writes,
}

fn change(key: &Key, edit: impl FnOnce(&mut Writes)) -> Writes {
    let mut all = ALL.lock().unwrap_or_else(PoisonError::into_inner);
    let writes = all.entry(key.clone()).or_default();
    edit(writes);
    *writes
}

impl Drop for Writing {
    fn drop(&mut self) {
        change(&self.key, |writes| writes.running -= 1);
    }
}

impl RestResource {
    /// `None` if the resource has a lock already.
    pub(super) fn begin_write(&self) -> Option<Writing> {
        let binding = self.declaration.binding;
        let create = binding
            .create
            .as_ref()
            .filter(|_| binding.lock.is_empty())?;
        let url = self.client().ok()?.base_url(create)?;
        let key = (url, self.declaration.type_name);
        let at_start = change(&key, |writes| {
            writes.running += 1;
            writes.begun += 1;
        });
        Some(Writing { key, at_start })
    }

    /// Names the overlap as the likely cause of a conflict.
    pub(super) fn blame_siblings(&self, writing: Option<Writing>, failure: Failure) -> Failure {
        let has_overlapped = |own: Writing| {
            own.at_start.running > 1 || change(&own.key, |_| {}).begun > own.at_start.begun
        };
        if !matches!(failure.status(), Some(409 | 423)) || !writing.is_some_and(has_overlapped) {
            return failure;
        }
        let type_name = self.declaration.type_name;
        failure
            .advise(&format!(
                "The provider was changing another {type_name} at the same time, which the API may \
                 not allow. Apply again with `-parallelism=1`. If the error persists, resolve the \
                 conflict that the API reports."
            ))
            .suggest(type_name, &[Remedy::Lock])
    }
}

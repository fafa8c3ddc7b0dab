//! A cache for results that reads share, such as the pages of a list. Every write empties it.

use std::any::Any;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

type Shared = Option<Arc<dyn Any + Send + Sync>>;

/// Holds one value of any type, since the modules that use the cache define what it stores.
#[derive(Debug, Default)]
pub(crate) struct ReadCache(Mutex<Shared>);

/// Guards a write in progress. Dropping it empties the cache again, also if the write is cancelled.
pub(super) struct Writing<'a>(&'a ReadCache);

impl ReadCache {
    pub(crate) fn get<T: Any + Default + Send + Sync>(&self) -> Arc<T> {
        let mut shared = self.lock();
        let known = shared.clone().and_then(|one| one.downcast().ok());
        let value: Arc<T> = known.unwrap_or_default();
        *shared = Some(value.clone());
        value
    }

    pub(crate) fn discard(&self) {
        *self.lock() = None;
    }

    pub(super) fn writing(&self) -> Writing<'_> {
        self.discard();
        Writing(self)
    }

    fn lock(&self) -> MutexGuard<'_, Shared> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Writing<'_> {
    fn drop(&mut self) {
        self.0.discard();
    }
}

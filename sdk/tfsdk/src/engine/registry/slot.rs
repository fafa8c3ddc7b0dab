//! Shares the data that `Provider::configure` returns with the resource types, which are registered earlier.

use std::sync::{Arc, PoisonError, RwLock};

/// Empty until the provider is configured. Clones share the content.
pub(super) struct Slot<Data> {
    data: Arc<RwLock<Option<Arc<Data>>>>,
}

impl<Data> Slot<Data> {
    pub(super) fn new() -> Self {
        Self {
            data: Arc::new(RwLock::new(None)),
        }
    }

    pub(super) fn get(&self) -> Option<Arc<Data>> {
        self.data
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    pub(super) fn set(&self, data: Option<Arc<Data>>) {
        *self.data.write().unwrap_or_else(PoisonError::into_inner) = data;
    }
}

impl<Data> Clone for Slot<Data> {
    fn clone(&self) -> Self {
        Self {
            data: Arc::clone(&self.data),
        }
    }
}

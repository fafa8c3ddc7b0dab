//! What this run has seen of objects after their delete was accepted, for each resource type.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::OnceCell;

#[derive(Debug, Default)]
pub(crate) struct Deletions(Mutex<BTreeMap<&'static str, Arc<Deleted>>>);

#[derive(Debug, Default)]
pub(crate) struct Deleted {
    /// Whether the first one could still be read.
    pub lingers: OnceCell<bool>,
    /// Whether the read finds an object for any id, as for a setting.
    pub is_always_there: OnceCell<bool>,
    /// Whether one without a sign of its deletion has outlasted the wait for it.
    pub stays: AtomicBool,
}

impl Deletions {
    pub(crate) fn of(&self, type_name: &'static str) -> Arc<Deleted> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.entry(type_name).or_default().clone()
    }
}

//! Records, for each resource type, whether objects can still be read after their delete was accepted. Later deletes of
//! the run use this to shorten their wait.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::OnceCell;

#[derive(Debug, Default)]
pub(crate) struct Deletions(Mutex<BTreeMap<&'static str, Arc<Deleted>>>);

#[derive(Debug, Default)]
pub(crate) struct Deleted {
    /// Whether the read finds an object for any id, as for a setting.
    pub is_always_there: OnceCell<bool>,
    /// Whether an object without a sign of its deletion has outlasted the wait.
    pub stays: AtomicBool,
}

impl Deletions {
    pub(crate) fn of(&self, type_name: &'static str) -> Arc<Deleted> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.entry(type_name).or_default().clone()
    }
}

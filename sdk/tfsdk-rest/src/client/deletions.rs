//! Records, for each resource type, which objects this run has deleted, and whether they can still be read. Later
//! deletes use this to shorten their wait.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, PoisonError};
use tfsdk::Value;
use tokio::sync::OnceCell;

#[derive(Debug, Default)]
pub(crate) struct Deletions(Mutex<BTreeMap<&'static str, Arc<Deleted>>>);

#[derive(Debug, Default)]
pub(crate) struct Deleted {
    /// Whether the read finds an object for any id, as for a setting.
    pub is_always_there: OnceCell<bool>,
    /// Whether an object without a sign of its deletion has outlasted the wait in a live test.
    pub stays: AtomicBool,
    ids: Mutex<BTreeSet<Value>>,
}

impl Deleted {
    pub(crate) fn add_id(&self, id: Value) {
        let mut ids = self.ids.lock().unwrap_or_else(PoisonError::into_inner);
        ids.insert(id);
    }

    pub(crate) fn has_id(&self, id: &Value) -> bool {
        let ids = self.ids.lock().unwrap_or_else(PoisonError::into_inner);
        ids.contains(id)
    }
}

impl Deletions {
    pub(crate) fn of(&self, type_name: &'static str) -> Arc<Deleted> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.entry(type_name).or_default().clone()
    }
}

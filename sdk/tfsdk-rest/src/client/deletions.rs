//! Records, for each resource type, which objects this run has deleted, and whether they can still be read. Later
//! deletes use this to shorten their wait, and to disregard a list that still shows a deleted child.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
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
    /// The ids of the objects whose delete was sent.
    ids: Mutex<BTreeSet<Value>>,
    /// The keys of the objects whose destroy has succeeded. They include the ids of the parents.
    objects: Mutex<BTreeSet<String>>,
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

    pub(crate) fn add_object(&self, key: String) {
        self.objects().insert(key);
    }

    /// A create has used the key again.
    pub(crate) fn remove_object(&self, key: &str) {
        self.objects().remove(key);
    }

    pub(crate) fn has_object(&self, key: &str) -> bool {
        self.objects().contains(key)
    }

    /// A number that changes whenever a delete starts or ends.
    pub(crate) fn progress(&self) -> usize {
        let started = self
            .ids
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .len();
        started + self.objects().len()
    }

    fn objects(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.objects.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Deletions {
    pub(crate) fn of(&self, type_name: &'static str) -> Arc<Deleted> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.entry(type_name).or_default().clone()
    }
}

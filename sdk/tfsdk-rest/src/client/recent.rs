//! Tracks the objects that this run of Terraform has created, adopted or imported, and not read since, and those that it has
//! refreshed, and not planned since.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};
use tfsdk::Value;

#[derive(Debug, Default)]
pub(crate) struct Recent(Mutex<Creates>);

#[derive(Debug, Default)]
struct Creates {
    last: Option<Instant>,
    by_object: BTreeMap<String, Created>,
    /// When an object was last created that others refer to by this value.
    by_key: BTreeMap<String, Instant>,
    /// The objects whose last read was that of an import.
    imported: BTreeSet<String>,
    refreshed: BTreeSet<String>,
}

#[derive(Debug)]
pub(crate) struct Created {
    /// In Unix microseconds. It also tells apart two resources that claim one object.
    pub time: u64,
    /// The new state, if the object has collections that several resources may share.
    pub state: Value,
}

impl Recent {
    /// Records a create and returns its time. `object` is the object's key.
    pub(crate) fn add(&self, object: String, state: Value) -> u64 {
        let since = SystemTime::now().duration_since(UNIX_EPOCH);
        let since = since.unwrap_or_default();
        let time = u64::try_from(since.as_micros()).unwrap_or_default();
        let mut creates = self.lock();
        creates.last = Some(Instant::now());
        creates.by_object.insert(object, Created { time, state });
        time
    }

    /// Records a create that is still running, unless `object` is recorded already. Returns whether it was not.
    pub(crate) fn claim(&self, object: String) -> bool {
        let mut creates = self.lock();
        let Entry::Vacant(entry) = creates.by_object.entry(object) else {
            return false;
        };
        entry.insert(Created {
            time: 0,
            state: Value::Null,
        });
        true
    }

    /// Records the values by which others may refer to a new object.
    pub(crate) fn add_keys(&self, keys: impl Iterator<Item = String>) {
        let now = Instant::now();
        self.lock().by_key.extend(keys.map(|key| (key, now)));
    }

    pub(crate) fn has_key_within(&self, key: &str, duration: Duration) -> bool {
        self.lock()
            .by_key
            .get(key)
            .is_some_and(|created| created.elapsed() < duration)
    }

    pub(crate) fn has_any_within(&self, duration: Duration) -> bool {
        let last = self.lock().last;
        last.is_some_and(|last| last.elapsed() < duration)
    }

    pub(crate) fn contains(&self, object: &str) -> bool {
        self.lock().by_object.contains_key(object)
    }

    /// Removes an object, and returns its create.
    pub(crate) fn take(&self, object: impl FnOnce() -> String) -> Option<Created> {
        let mut creates = self.lock();
        creates.last?;
        creates.by_object.remove(&object())
    }

    pub(crate) fn add_refresh(&self, object: String) {
        self.lock().refreshed.insert(object);
    }

    /// Whether the object has been refreshed since the last call for it.
    pub(crate) fn take_refresh(&self, object: impl FnOnce() -> String) -> bool {
        let refreshed = &mut self.lock().refreshed;
        !refreshed.is_empty() && refreshed.remove(&object())
    }

    pub(crate) fn note_read(&self, object: String, is_import: bool) {
        if is_import {
            self.lock().imported.insert(object);
        } else {
            self.lock().imported.remove(&object);
        }
    }

    pub(crate) fn has_imported(&self, object: &str) -> bool {
        self.lock().imported.contains(object)
    }

    fn lock(&self) -> MutexGuard<'_, Creates> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

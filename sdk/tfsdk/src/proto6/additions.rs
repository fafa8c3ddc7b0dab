//! Remembers which attributes a stored state lacked, from `UpgradeResourceState` until the `ReadResource` that follows.
//! The protocol cannot carry this: an upgrade returns only the state, in which they are null.

use crate::Value;
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The added attributes and the state as it was stored, by resource type name and upgraded state.
type Pending = HashMap<(String, Value), (Vec<String>, Value)>;

#[derive(Debug, Default)]
pub(super) struct Additions(Mutex<Pending>);

impl Additions {
    pub(super) fn note(&self, type_name: &str, state: &Value, added: Vec<String>, former: Value) {
        self.take(type_name, state);
        if !added.is_empty() {
            self.lock()
                .insert((type_name.to_owned(), state.clone()), (added, former));
        }
    }

    pub(super) fn take(&self, type_name: &str, state: &Value) -> Option<(Vec<String>, Value)> {
        let mut pending = self.lock();
        if pending.is_empty() {
            return None;
        }
        pending.remove(&(type_name.to_owned(), state.clone()))
    }

    fn lock(&self) -> MutexGuard<'_, Pending> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

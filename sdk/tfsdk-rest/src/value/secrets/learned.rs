//! Secrets that arrive while the provider runs, such as tokens. All requests share them.

use super::add_spellings;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

/// A growing set of secrets. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct Learned(Arc<Mutex<BTreeSet<String>>>);

impl Learned {
    pub(crate) fn add(&self, secret: &str) {
        if let Ok(mut texts) = self.0.lock() {
            add_spellings(secret, &mut texts);
        }
    }

    pub(super) fn texts(&self) -> Vec<String> {
        let texts = self.0.lock();
        texts.map_or_else(|_| Vec::new(), |texts| texts.iter().cloned().collect())
    }

    pub(super) fn is(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl std::fmt::Debug for Learned {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Learned")
    }
}

//! The secrets that a write could not send back, because reads mask or lack them. The write may have erased them.

use crate::exchange::Exchange;
use crate::wire::request::Masks;
use std::collections::BTreeSet;
use std::sync::MutexGuard;
use tfsdk::value::json::Json;

#[derive(Debug, Default)]
pub(crate) struct OmittedSecrets {
    /// The paths of others' secrets, for which no later read can show whether they remain.
    paths: BTreeSet<String>,
    /// The addresses of the secrets that the partial update of an element has omitted, while it reset other values.
    reset: BTreeSet<String>,
    /// The objects that the writes were built from, if they had masks or hashes. A later one lacks what an earlier write
    /// has erased.
    masked: Vec<(Masks, Json)>,
    /// The last object that lacked edits of this run, before and after they were applied.
    caught_up: Option<[Json; 2]>,
}

impl Exchange<'_> {
    pub(crate) fn omitted_secrets(&self) -> MutexGuard<'_, OmittedSecrets> {
        self.omitted_secrets.lock()
    }
}

impl OmittedSecrets {
    pub(crate) fn add_paths(&mut self, paths: impl IntoIterator<Item = String>) {
        self.paths.extend(paths);
    }

    pub(crate) fn take_paths(&mut self) -> BTreeSet<String> {
        std::mem::take(&mut self.paths)
    }

    pub(crate) fn add_reset(&mut self, address: String) {
        self.reset.insert(address);
    }

    pub(crate) fn take_reset(&mut self) -> BTreeSet<String> {
        std::mem::take(&mut self.reset)
    }

    pub(crate) fn add_masked(&mut self, masks: Masks, object: Json) {
        // No later read can show the loss of a secret that reads as an empty string.
        if !masks.erased(&object, &masks.strip(&object)).is_empty() {
            self.masked.push((masks, object));
        }
    }

    pub(crate) fn take_masked(&mut self) -> Vec<(Masks, Json)> {
        std::mem::take(&mut self.masked)
    }

    pub(in crate::exchange) fn set_caught_up(&mut self, objects: Option<[Json; 2]>) {
        self.caught_up = objects;
    }

    pub(crate) fn has_caught_up(&self) -> bool {
        self.caught_up.is_some()
    }

    pub(crate) fn caught_up(&self) -> Option<[Json; 2]> {
        self.caught_up.clone()
    }
}

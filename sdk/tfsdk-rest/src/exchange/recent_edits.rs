//! Keeps a write from undoing an earlier one of this run, which the read before it may not show yet.

use super::Exchange;
use crate::client::edits::Recorded;
use crate::client::observe::Adaptation;
use crate::wire::edit::Edit;
use tfsdk::value::json::Json;

impl Exchange<'_> {
    /// Records the edits of an accepted write, for the later writes of `object` in this run.
    pub(crate) fn record_edits(&self, object: &str, edits: Vec<Edit>) {
        self.client.edits.add(object, edits, &self.secrets);
    }

    /// Applies the `edits` that `object` lacks, because it was read too soon after them. Returns whether there were any.
    pub(crate) fn catch_up(&self, edits: &[Recorded], object: &mut Json) -> bool {
        if edits.is_empty() {
            return false;
        }
        let mut was_stale = false;
        for recorded in edits {
            if recorded.edit.apply(object) {
                recorded.secrets.teach(&self.foreign);
                was_stale = true;
            }
        }
        if was_stale {
            self.adapt(Adaptation::RecentEdits);
        }
        self.pre_read().has_caught_up = was_stale;
        was_stale
    }
}

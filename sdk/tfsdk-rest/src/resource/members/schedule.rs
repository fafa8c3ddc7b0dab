//! Orders the slots of a list by their needs. No IO.
//!
//! 1. Those that will fail, so that they do before anything is changed.
//! 2. The removal of `Web` if `web` is added, or a server that ignores case would lose both.
//! 3. Updates, additions and replacements.
//! 4. The other removals. APIs refuse to be left without elements, and a refused addition then loses nothing.

use super::list::List;
use super::slots::{Need, Slot};
use tfsdk::Value;

/// The positions of the slots that need requests, in their order.
pub(crate) struct Schedule {
    /// All that are not in `last_removals`.
    pub first: Vec<usize>,
    /// The removals that can wait until the end.
    pub last_removals: Vec<usize>,
}

impl List {
    pub(crate) fn schedule(&self, slots: &[Slot], planned: &[Value]) -> Schedule {
        let needing = |need| (0..slots.len()).filter(move |at| slots[*at].need == need);
        let added = Vec::from_iter(needing(Need::Add).filter_map(|at| slots[at].planned));
        let is_readded = |at: &usize| {
            let mut added = added.iter();
            added.any(|new| self.have_similar_keys(&slots[*at].stored, &planned[*new]))
        };
        let (early, late): (Vec<_>, Vec<_>) = needing(Need::Remove).partition(is_readded);
        let mut first = Vec::from_iter(needing(Need::Conflict).chain(needing(Need::Raced)));
        first.extend(early);
        for need in [Need::Update, Need::Add, Need::Replace] {
            first.extend(needing(need));
        }
        Schedule {
            first,
            last_removals: late,
        }
    }
}

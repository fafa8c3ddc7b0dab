//! Records why operations that inference chose for a type end up unused, for the list of skipped operations.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The reasons, by operation index.
#[derive(Debug, Default)]
pub struct SkipReasons {
    reasons: RefCell<BTreeMap<usize, String>>,
    /// The reads that are data sources only if the mapping lists them.
    opt_in: RefCell<BTreeSet<usize>>,
}

impl SkipReasons {
    pub fn make_opt_in(&self, reads: impl IntoIterator<Item = usize>) {
        self.opt_in.borrow_mut().extend(reads);
    }

    pub fn is_opt_in(&self, index: Option<usize>) -> bool {
        index.is_some_and(|index| self.opt_in.borrow().contains(&index))
    }

    pub fn reason(&self, index: usize) -> Option<String> {
        self.reasons.borrow().get(&index).cloned()
    }

    /// Whether a reason is recorded for the operation.
    pub fn has(&self, index: Option<usize>) -> bool {
        index.is_some_and(|index| self.reasons.borrow().contains_key(&index))
    }

    /// Records why the operation is not called. The first reason wins.
    pub fn note(&self, index: Option<usize>, because: &str) {
        if let Some(index) = index {
            let mut known = self.reasons.borrow_mut();
            known.entry(index).or_insert_with(|| because.to_owned());
        }
    }
}

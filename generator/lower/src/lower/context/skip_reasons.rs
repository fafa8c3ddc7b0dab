//! Why operations that were chosen for a type are not called after all.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// Why operations that were chosen for something are not called after all.
#[derive(Debug, Default)]
pub struct Uncalled {
    reasons: RefCell<BTreeMap<usize, String>>,
    /// The reads that are data sources only if the mapping lists them.
    opt_in: RefCell<BTreeSet<usize>>,
}

impl Uncalled {
    pub fn make_opt_in(&self, reads: impl IntoIterator<Item = usize>) {
        self.opt_in.borrow_mut().extend(reads);
    }

    pub fn is_opt_in(&self, index: Option<usize>) -> bool {
        index.is_some_and(|index| self.opt_in.borrow().contains(&index))
    }

    pub fn reason(&self, index: usize) -> Option<String> {
        self.reasons.borrow().get(&index).cloned()
    }

    /// Whether it was noted why the operation is not called.
    pub fn has(&self, index: Option<usize>) -> bool {
        index.is_some_and(|index| self.reasons.borrow().contains_key(&index))
    }

    /// Notes why what was chosen does not call the operation. What is said first stays.
    pub fn note(&self, index: Option<usize>, because: &str) {
        if let Some(index) = index {
            let mut known = self.reasons.borrow_mut();
            known.entry(index).or_insert_with(|| because.to_owned());
        }
    }
}

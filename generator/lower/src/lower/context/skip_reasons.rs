//! Why operations that were chosen for a type are not called after all.

use std::cell::RefCell;
use std::collections::BTreeMap;

/// Why operations that were chosen for something are not called after all.
#[derive(Debug, Default)]
pub struct Uncalled(RefCell<BTreeMap<usize, String>>);

impl Uncalled {
    pub fn reason(&self, index: usize) -> Option<String> {
        self.0.borrow().get(&index).cloned()
    }

    /// Whether it was noted why the operation is not called.
    pub fn has(&self, index: Option<usize>) -> bool {
        index.is_some_and(|index| self.0.borrow().contains_key(&index))
    }

    /// Notes why what was chosen does not call the operation. What is said first stays.
    pub fn note(&self, index: Option<usize>, because: &str) {
        if let Some(index) = index {
            let mut known = self.0.borrow_mut();
            known.entry(index).or_insert_with(|| because.to_owned());
        }
    }
}

//! Finds the rows that may match a name, so that pairing does not compare each row with every other.
//!
//! ```text
//! rows             0: user_name    1: username    2: id
//! by `letters`     "username": 0, 1               "id": 2
//! ```

use std::collections::BTreeMap;

/// Positions by a key that related names share.
pub struct Index(BTreeMap<String, Vec<usize>>);

impl Index {
    pub fn new(keys: impl IntoIterator<Item = (usize, String)>) -> Self {
        let mut positions = BTreeMap::<_, Vec<_>>::new();
        for (at, key) in keys {
            positions.entry(key).or_default().push(at);
        }
        Self(positions)
    }

    /// In the order in which they were given.
    pub fn get(&self, key: &str) -> impl Iterator<Item = usize> + use<'_> {
        self.0.get(key).into_iter().flatten().copied()
    }
}

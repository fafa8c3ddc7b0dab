//! Builds a `BTreeMap` from an iterator with less machine code than `collect`. For the SDK's own crates; not part of
//! the API.

use std::collections::BTreeMap;

/// `collect` compiles a sorting algorithm for each iterator that it makes a `BTreeMap` of, about 9 kB each time.
pub trait IntoMap<K: Ord, V>: Iterator<Item = (K, V)> + Sized {
    /// The same map as `collect` gives.
    fn into_map(self) -> BTreeMap<K, V> {
        let mut map = BTreeMap::new();
        for (key, value) in self {
            map.insert(key, value);
        }
        map
    }
}

impl<K: Ord, V, I: Iterator<Item = (K, V)>> IntoMap<K, V> for I {}

//! Sorting and collecting without another copy of the standard library's sort.
//!
//! That sort is about 6 kB of code, compiled again for each closure that `sort_by` or `sort_by_key` gets, and for each
//! type of iterator that is collected into a `BTreeMap`. Such copies would be a fifteenth of our code.

use std::cmp::Ordering;

/// Stable sorts with the results of `sort_by` and `sort_by_key`.
pub trait OrderBy<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|left, right| key(left).cmp(&key(right)));
    }
}

impl<T> OrderBy<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let partners = swaps(self.len(), &mut |left, right| {
            compare(&self[left], &self[right])
        });
        for (index, partner) in partners.into_iter().enumerate() {
            self.swap(index, partner);
        }
    }
}

/// For each index in turn, the one to swap it with: `[1, 2, 2]` sorts `c a b`.
fn swaps(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|left, right| compare(*left, *right));
    for index in 0..length {
        // An earlier swap has moved this element away.
        while sources[index] < index {
            sources[index] = sources[sources[index]];
        }
    }
    sources
}

/// `collect` for maps. It inserts the entries one by one, so the last value of a key wins.
pub trait IntoMap<K, V>: IntoIterator<Item = (K, V)> + Sized {
    fn into_map<M: Default + Extend<(K, V)>>(self) -> M {
        let mut map = M::default();
        map.extend(self);
        map
    }
}

impl<K, V, I: IntoIterator<Item = (K, V)>> IntoMap<K, V> for I {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::all_texts;
    use std::collections::BTreeMap;

    #[test]
    fn the_results_are_those_of_the_standard_library() {
        for text in all_texts("abcd", 6) {
            let mut expected: Vec<(char, usize)> = text.chars().zip(0..).collect();
            let mut ordered = expected.clone();

            let collected: BTreeMap<_, _> = expected.iter().copied().collect();
            let inserted: BTreeMap<_, _> = expected.clone().into_map();
            assert_eq!(inserted, collected, "{text}");

            expected.sort_by_key(|(letter, _)| *letter);
            ordered.order_by_key(|(letter, _)| *letter);
            assert_eq!(ordered, expected, "{text}");
        }
    }
}

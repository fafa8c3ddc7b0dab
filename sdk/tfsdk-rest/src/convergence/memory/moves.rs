//! Keeps the facts about an element with that element when a refresh changes its list.
//!
//! The *memory* has facts by position, such as a filled-in `/rules/0/description`. If someone inserts a rule at the
//! front, that fact must move to `/rules/1/description`. Otherwise the next read would show that description as drift.

use super::Memory;
use std::collections::BTreeMap;

/// For the memory key of each list or set, the new position of each element that a refresh has kept, by its old one.
#[derive(Debug, Default)]
pub(crate) struct Moves(BTreeMap<String, BTreeMap<usize, usize>>);

impl Moves {
    pub(in crate::convergence) fn record(&mut self, list: &str, positions: BTreeMap<usize, usize>) {
        self.0.insert(list.to_owned(), positions);
    }

    pub(crate) fn apply(&self, memory: &mut Memory) {
        memory.rename_keys(|key| self.new_key(key));
    }

    /// `key`, with the new position in each list that it leads through.
    fn new_key(&self, key: &str) -> String {
        let mut old_prefix = String::new();
        let mut new_tokens = Vec::new();
        for token in key.split('/') {
            let list = old_prefix.strip_suffix('/');
            let kept = list.and_then(|list| self.0.get(list));
            new_tokens.push(match (kept, token.parse()) {
                (Some(kept), Ok(position)) => new_position(kept, position).to_string(),
                _ => token.to_owned(),
            });
            old_prefix.extend([token, "/"]);
        }
        new_tokens.join("/")
    }
}

/// The new position of the element that was at `old`.
///
/// The facts of elements that are gone take the free positions, in order. They are kept because the next write may
/// restore such an element, and must then know what the server fills in. If only element 0 is kept and moves to 2, the
/// facts of 1 and 2 move to 0 and 1.
fn new_position(kept: &BTreeMap<usize, usize>, old: usize) -> usize {
    if let Some(new) = kept.get(&old) {
        return *new;
    }
    let mut taken = Vec::from_iter(kept.values().copied());
    taken.sort_unstable();
    // If n earlier elements are gone, this one takes the free position number n.
    let mut free = old - kept.range(..old).count();
    for position in taken {
        if position <= free {
            free += 1;
        }
    }
    free
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    #[test]
    fn a_key_follows_each_list_around_it() {
        let mut moves = Moves::default();
        moves.record("/rules", [(0, 2)].into());
        moves.record("/rules/0/ports", [(1, 0)].into());
        for (old, new) in [
            ("/rules/0/ports/1/note", "/rules/2/ports/0/note"),
            ("/rules/0/ports/0/note", "/rules/2/ports/1/note"),
            ("/rules/1/note", "/rules/0/note"),
            ("/rules/3/note", "/rules/3/note"),
            ("/rules/0/labels/1", "/rules/2/labels/1"),
            ("/rules/-", "/rules/-"),
            ("/rules", "/rules"),
            ("", ""),
        ] {
            assert_eq!(moves.new_key(old), new);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn no_two_elements_get_the_same_position(
            old in prop::collection::btree_set(0..8_usize, 0..8),
            new in Just(Vec::from_iter(0..8)).prop_shuffle(),
        ) {
            let kept = BTreeMap::from_iter(old.into_iter().zip(new));
            let mut positions = Vec::from_iter((0..8).map(|old| new_position(&kept, old)));
            positions.sort_unstable();
            prop_assert_eq!(positions, Vec::from_iter(0..8));
        }
    }
}

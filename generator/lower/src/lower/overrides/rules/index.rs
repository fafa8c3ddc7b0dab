//! Finds the rules that may match an attribute, because a draft can have one rule for each of thousands.

use super::Tracked;
use std::collections::{BTreeMap, BTreeSet};

/// The positions of rules in a list.
#[derive(Clone, Default)]
pub struct Index<'a> {
    by_address: BTreeMap<&'a str, Vec<usize>>,
    with_wildcard: Vec<usize>,
}

impl<'a> Index<'a> {
    pub fn new(rules: &[&Tracked<'a>]) -> Self {
        let mut index = Self::default();
        for (at, tracked) in rules.iter().enumerate() {
            if tracked.rule.has_wildcard() {
                index.with_wildcard.push(at);
            }
            for address in tracked.rule.literal_addresses() {
                index.by_address.entry(address).or_default().push(at);
            }
        }
        index
    }

    /// Those that may match one of the `addresses`.
    pub fn candidates<'n>(&self, addresses: impl Iterator<Item = &'n str>) -> BTreeSet<usize> {
        let literal = addresses.filter_map(|address| self.by_address.get(address));
        literal
            .flatten()
            .chain(&self.with_wildcard)
            .copied()
            .collect()
    }
}

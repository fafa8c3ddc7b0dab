//! Parses `provider.default_values` in the mapping: attributes such as `labels`, to which the provider block's
//! `default_labels` adds entries in every resource.

use super::hooks::HooksMapping;
use crate::mapping::read::Reader;
use crate::mapping::{Placed, ProviderMapping, keys};
use crate::source::{Position, Tree};

impl ProviderMapping {
    /// The addresses under `default_values`.
    pub fn default_values(&self) -> &[Placed<String>] {
        &self.hooks.default_values
    }

    /// The `lists` flag of that address, if it is set.
    pub fn default_in_lists(&self, address: &str) -> Option<bool> {
        self.hooks.defaults_in_lists.get(address).copied()
    }
}

impl Reader<'_> {
    /// `[labels, metadata.labels, {at: tags, lists: true}]`
    pub(super) fn default_values(&mut self, tree: &Tree, at: &Position, into: &mut HooksMapping) {
        use keys::DefaultValuesKey as Key;
        const WANTED: &str = "the name of an attribute";
        let list = format!("a list in which each element is {WANTED}");
        for (element, position) in self.elements_of(tree, at, &list) {
            let (mut address, mut lists) = (Some((element, position.clone())), None);
            if matches!(element, Tree::Object(_)) {
                address = None;
                for (key, value, place) in self.members::<Key>(element, &position) {
                    match key {
                        Key::At => address = Some((value, place)),
                        Key::Lists => lists = Some(self.flag(value, &place)),
                    }
                }
            }
            let Some((address, position)) = address else {
                self.reject(
                    &position,
                    element,
                    "the name of an attribute, or an object with `at`",
                );
                continue;
            };
            let Some(value) = address.as_str().map(str::to_owned) else {
                self.reject(&position, address, WANTED);
                continue;
            };
            (into.defaults_in_lists).extend(lists.map(|lists| (value.clone(), lists)));
            into.default_values.push(Placed { value, position });
        }
    }
}

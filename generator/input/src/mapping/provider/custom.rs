//! Parses the mapping's `custom` section, which names hand-written types: `custom: {resources: [blend]}`.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, keys};
use crate::source::{Position, Tree};

/// Names without the provider's prefix.
#[derive(Clone, Debug, Default)]
pub struct CustomMapping {
    pub resources: Vec<Placed<String>>,
    pub data_sources: Vec<Placed<String>>,
    pub functions: Vec<Placed<String>>,
}

const NAME: &str = "a name of lower-case letters, digits and underscores";

impl Reader<'_> {
    pub(crate) fn custom(&mut self, tree: &Tree, at: &Position) -> CustomMapping {
        use keys::CustomKey as Key;
        let mut custom = CustomMapping::default();
        for (key, value, place) in self.members::<Key>(tree, at) {
            let mut names = self.strings(value, &place, NAME);
            names.retain(|name| {
                let is_legal = crate::naming::is_legal(&name.value);
                if !is_legal {
                    let text = Tree::String(name.value.as_str().into());
                    self.reject(&name.position, &text, NAME);
                }
                is_legal
            });
            match key {
                Key::Resources => custom.resources = names,
                Key::DataSources => custom.data_sources = names,
                Key::Functions => custom.functions = names,
            }
        }
        custom
    }
}

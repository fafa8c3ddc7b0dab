//! Parses the mapping's `generate` section, which selects the kinds of types and files to generate.

use crate::mapping::read::Reader;
use crate::mapping::{Extent, Mapping, keys};
use crate::model::Confidence;
use crate::source::{Position, Tree};

impl Reader<'_> {
    /// `generate: {resources: listed, data_sources: none, actions: auto}`
    pub(crate) fn generate(&mut self, tree: &Tree, at: &Position, mapping: &mut Mapping) {
        use keys::GenerateKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            let generate = &mut mapping.generate;
            match key {
                Key::Confidence => {
                    let all = [Confidence::High, Confidence::Medium, Confidence::Low];
                    let level = self.keyword(value, &place, all.map(Confidence::as_str), all);
                    generate.confidence = level.unwrap_or(generate.confidence);
                }
                Key::Resources => generate.resources = self.extent(value, &place),
                Key::DataSources => generate.data_sources = self.extent(value, &place),
                Key::List => generate.list = self.extent(value, &place),
                Key::Actions => generate.actions = self.extent(value, &place),
                Key::Ephemeral => generate.ephemeral = self.extent(value, &place),
                Key::Docs => generate.docs = self.flag(value, &place),
                Key::Tests => match value.as_str() {
                    Some(word @ ("mock" | "none")) => generate.tests = word == "mock",
                    _ => self.reject(&place, value, "`mock` or `none`"),
                },
            }
        }
    }

    fn extent(&mut self, tree: &Tree, at: &Position) -> Extent {
        let all = [Extent::Auto, Extent::Listed, Extent::None];
        let extent = self.keyword(tree, at, ["auto", "listed", "none"], all);
        extent.unwrap_or(Extent::Auto)
    }
}

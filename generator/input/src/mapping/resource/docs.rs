//! Parses the mapping's additions to a registry page: `description`, `docs` and `examples`.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, keys};
use crate::model::Page;
use crate::source::{Position, Tree};

#[derive(Clone, Debug, Default)]
pub struct PageMapping {
    pub description: Option<String>,
    pub example_files: Vec<Placed<String>>,
    pub content: Page,
}

impl Reader<'_> {
    /// Reads these keys of an entry that has others too.
    pub(crate) fn page(&mut self, tree: &Tree, at: &Position) -> PageMapping {
        let mut page = PageMapping::default();
        for (key, value, place) in self.members(
            &crate::mapping::read::shape::part(tree, &keys::PAGE),
            at,
            &keys::PAGE,
        ) {
            match key {
                "description" => page.description = self.text(value, &place),
                "examples" => {
                    page.example_files = self.strings(value, &place, "the path of a file")
                }
                _ => self.docs(value, &place, &mut page.content),
            }
        }
        page
    }

    fn docs(&mut self, tree: &Tree, at: &Position, page: &mut Page) {
        for (key, value, place) in self.members(tree, at, &keys::DOCS) {
            match key {
                "category" => page.category = self.line(value, &place).unwrap_or_default(),
                _ => page.note = self.text(value, &place).unwrap_or_default(),
            }
        }
    }
}

//! Parses the mapping's additions to a registry page: `description`, `docs` and `examples`.

use crate::mapping::read::{Reader, stated};
use crate::mapping::{Placed, keys};
use crate::model::Page;
use crate::source::{Position, Tree};

#[derive(Clone, Debug, Default)]
pub struct PageMapping {
    pub description: Option<String>,
    pub example_files: Vec<Placed<String>>,
    /// The names under `docs.example`.
    pub example_arguments: Vec<Placed<String>>,
    pub content: Page,
}

impl Reader<'_> {
    /// Reads these keys of an entry that has others too.
    pub(crate) fn page(&mut self, tree: &Tree, at: &Position) -> PageMapping {
        use keys::PageKey as Key;
        let mut page = PageMapping::default();
        for (key, value, place) in stated::<Key>(tree, at) {
            match key {
                Key::Description => page.description = self.text(value, &place),
                Key::Examples => {
                    page.example_files = self.strings(value, &place, "the path of a file")
                }
                Key::Docs => self.docs(value, &place, &mut page),
            }
        }
        page
    }

    fn docs(&mut self, tree: &Tree, at: &Position, page: &mut PageMapping) {
        use keys::DocsKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Category => {
                    page.content.category = self.line(value, &place).unwrap_or_default();
                }
                Key::Note => page.content.note = self.text(value, &place).unwrap_or_default(),
                Key::Example => self.example_arguments(value, &place, page),
            }
        }
    }

    fn example_arguments(&mut self, tree: &Tree, at: &Position, page: &mut PageMapping) {
        let Tree::Object(arguments) = tree else {
            return self.reject(at, tree, "an object of arguments");
        };
        page.content.arguments = tree.in_order().to_json();
        page.example_arguments = arguments
            .iter()
            .map(|(name, _)| Placed {
                value: name.to_string(),
                position: at.child(name),
            })
            .collect();
    }
}

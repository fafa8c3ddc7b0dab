//! Parses the mapping's `variants` key of a resource or an attribute, which says how a `oneOf` is represented.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, Variants, keys};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

impl Reader<'_> {
    /// `nested` or `flat`.
    pub(crate) fn variants_of_attribute(&mut self, tree: &Tree, at: &Position) -> Option<Variants> {
        let all = [Variants::Nested, Variants::Flat];
        self.keyword(tree, at, ["nested", "flat"], all)
    }

    /// `nested`, `flat`, `split`, or `split` with resource names by variant.
    pub(crate) fn variants_of_resource(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> Option<Placed<Variants>> {
        let value = match (tree.as_str(), tree.get("split")) {
            (Some("nested"), _) => Variants::Nested,
            (Some("flat"), _) => Variants::Flat,
            (Some("split"), _) => Variants::Split(BTreeMap::new()),
            (None, Some(_)) => {
                let mut names = BTreeMap::new();
                for (keys::SplitKey::Split, split, place) in self.members(tree, at) {
                    let entries =
                        self.entries_of(split, &place, "a map from variants to resource names");
                    for (variant, name) in entries {
                        let place = place.child(variant);
                        match name.as_str().filter(|name| crate::naming::is_legal(name)) {
                            Some(name) => {
                                names.insert(variant.to_string(), name.to_owned());
                            }
                            None => self.reject(
                                &place,
                                name,
                                "a name of lower-case letters, digits and underscores",
                            ),
                        }
                    }
                }
                Variants::Split(names)
            }
            _ => {
                let wanted = "`nested`, `flat`, `split` or `{split: {VARIANT: NAME}}`";
                self.reject(at, tree, wanted);
                return None;
            }
        };
        Some(Placed {
            value,
            position: at.clone(),
        })
    }
}

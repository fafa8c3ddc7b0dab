//! The keys that change how Terraform sees a resource: `block`, `derived` and `takes_over`.

use crate::mapping::read::Reader;
use crate::model::{Nesting, Predecessor};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// The layout keys of a resource, or of `defaults`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LayoutMapping {
    pub derived: BTreeMap<String, String>,
    pub takes_over: Option<Predecessor>,
    /// `timeouts.block`
    pub timeouts_block: Option<bool>,
}

impl Reader<'_> {
    pub(crate) fn predecessor(&mut self, tree: &Tree, at: &Position) -> Option<Predecessor> {
        let all = [Predecessor::SdkV2, Predecessor::Framework];
        self.keyword(tree, at, ["sdkv2", "framework"], all)
    }

    pub(crate) fn timeouts_block(&mut self, timeouts: &Tree, at: &Position) -> Option<bool> {
        Some(self.flag(timeouts.get("block")?, &at.child("block")))
    }

    pub(crate) fn derived(&mut self, tree: &Tree, at: &Position) -> BTreeMap<String, String> {
        let mut derived = BTreeMap::new();
        for (name, template) in self.entries_of(tree, at, "an object with templates by attribute") {
            match template.as_str() {
                Some(text) => drop(derived.insert(name.to_string(), text.to_owned())),
                None => {
                    let wanted = "a template in quotes, such as `\"{stand}/{id}\"`";
                    self.reject(&at.child(name), template, wanted);
                }
            }
        }
        derived
    }

    pub(crate) fn nesting(&mut self, tree: &Tree, at: &Position) -> Option<Nesting> {
        let all = [Nesting::Single, Nesting::List, Nesting::Set];
        self.keyword(tree, at, ["single", "list", "set"], all)
    }
}

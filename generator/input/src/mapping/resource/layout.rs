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
    pub(crate) fn layout(
        &mut self,
        key: &str,
        tree: &Tree,
        at: &Position,
        layout: &mut LayoutMapping,
    ) {
        match (key, tree.as_str()) {
            ("takes_over", Some("sdkv2")) => layout.takes_over = Some(Predecessor::SdkV2),
            ("takes_over", Some("framework")) => layout.takes_over = Some(Predecessor::Framework),
            ("takes_over", _) => self.reject(at, tree, "`sdkv2` or `framework`"),
            ("timeouts", _) => {
                layout.timeouts_block = tree
                    .get("block")
                    .map(|flag| self.flag(flag, &at.child("block")));
            }
            _ => {
                for (name, template) in
                    self.entries_of(tree, at, "an object with templates by attribute")
                {
                    match template.as_str() {
                        Some(text) => {
                            drop(layout.derived.insert(name.to_string(), text.to_owned()))
                        }
                        None => self.reject(
                            &at.child(name),
                            template,
                            "a template in quotes, such as `\"{stand}/{id}\"`",
                        ),
                    }
                }
            }
        }
    }

    pub(crate) fn nesting(&mut self, tree: &Tree, at: &Position) -> Option<Nesting> {
        let all = [Nesting::Single, Nesting::List, Nesting::Set];
        self.keyword(tree, at, ["single", "list", "set"], all)
    }
}

//! Every path by which a program can name an item, following re-exports.

use crate::crates::{Crates, Definition, Item, text};
use anyhow::{Context, Result, ensure};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// By public path and kind: a macro and a trait may share a path.
pub type Exports<'a> = BTreeMap<(String, String), Export<'a>>;

pub struct Export<'a> {
    pub definition: Definition,
    /// `None` for an item of a dependency.
    pub item: Option<Item<'a>>,
}

pub fn of(crates: &Crates) -> Result<Exports<'_>> {
    let mut walk = Walk::default();
    for root in crates.roots() {
        walk.export(root.name().to_owned(), root, &root.json["id"])?;
    }
    Ok(walk.exports)
}

#[derive(Default)]
struct Walk<'a> {
    exports: Exports<'a>,
    /// The modules being visited, because re-exports can form cycles.
    ancestors: Vec<&'a Json>,
}

impl<'a> Walk<'a> {
    fn export(&mut self, path: String, parent: Item<'a>, id: &Json) -> Result<()> {
        let definition = parent.definition(id);
        let definition = definition.with_context(|| format!("{path} has no definition"))?;
        let item = parent.resolve(id);
        ensure!(
            item.is_some() || !parent.is_local(&definition),
            "{path} re-exports {}, which is not documented",
            definition.path
        );
        let key = (path.clone(), definition.kind.clone());
        if self.exports.contains_key(&key) {
            return Ok(());
        }
        self.exports.insert(key, Export { definition, item });
        match item.filter(|item| item.inner().0 == "module") {
            Some(module) => self.members(&path, module),
            None => Ok(()),
        }
    }

    /// Exports the items of a module, or the variants of an enum, below `path`.
    fn members(&mut self, path: &str, parent: Item<'a>) -> Result<()> {
        let is_parent = |ancestor: &&Json| std::ptr::eq(*ancestor, parent.json);
        if self.ancestors.iter().any(is_parent) {
            return Ok(());
        }
        self.ancestors.push(parent.json);
        let (_, inner) = parent.inner();
        let ids = inner.get("items").unwrap_or(&inner["variants"]);
        let mut members: Vec<_> = parent.children(ids).collect();
        // A named item shadows one of a glob.
        members.sort_by_key(|member| member.inner().1["is_glob"] == true);
        for member in members {
            match member.inner() {
                ("use", import) if import["is_glob"] == true => {
                    let source = member.resolve(&import["id"]).with_context(|| {
                        format!("{path} re-exports all of {}", import["source"])
                    })?;
                    self.members(path, source)?;
                }
                ("use", import) => {
                    let name = text(&import["name"]);
                    self.export(format!("{path}::{name}"), member, &import["id"])?;
                }
                _ => {
                    let name = member.name();
                    self.export(format!("{path}::{name}"), member, &member.json["id"])?;
                }
            }
        }
        self.ancestors.pop();
        Ok(())
    }
}

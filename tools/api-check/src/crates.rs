//! Rustdoc's JSON of several crates, with references resolved across them.

use anyhow::{Context, Result, ensure};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::path::Path;

/// The format is unstable, and a field that was renamed would be read as absent.
const FORMAT_VERSION: u64 = 61;

pub struct Crates {
    docs: BTreeMap<String, Json>,
    /// The crate and id of each documented item.
    definitions: BTreeMap<Definition, (String, String)>,
}

/// Where an item is defined, including private modules.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Definition {
    pub path: String,
    pub kind: String,
}

#[derive(Clone, Copy)]
pub struct Item<'a> {
    crates: &'a Crates,
    doc: &'a Json,
    pub json: &'a Json,
}

impl Crates {
    pub fn read(folder: &Path) -> Result<Self> {
        let (mut docs, mut definitions) = (BTreeMap::new(), BTreeMap::new());
        for entry in std::fs::read_dir(folder).with_context(|| folder.display().to_string())? {
            let file = entry?.path();
            if file.extension().is_none_or(|extension| extension != "json") {
                continue;
            }
            let mut doc: Json = serde_json::from_slice(&std::fs::read(&file)?)
                .with_context(|| file.display().to_string())?;
            ensure!(
                doc["format_version"] == FORMAT_VERSION,
                "{} has format version {}; this tool reads {FORMAT_VERSION}",
                file.display(),
                doc["format_version"]
            );
            let name = text(&doc["index"][doc["root"].to_string()]["name"]).to_owned();
            add_macro_paths(&mut doc);
            for (id, summary) in doc["paths"].as_object().into_iter().flatten() {
                if summary["crate_id"] == 0 && doc["index"].get(id).is_some() {
                    definitions.insert(Definition::of(summary), (name.clone(), id.clone()));
                }
            }
            docs.insert(name, doc);
        }
        ensure!(!docs.is_empty(), "{} has no JSON file", folder.display());
        Ok(Self { docs, definitions })
    }

    /// The root module of each crate.
    pub fn roots(&self) -> impl Iterator<Item = Item<'_>> {
        let docs = self.docs.values();
        docs.filter_map(|doc| self.item(doc, &doc["root"].to_string()))
    }

    fn item<'a>(&'a self, doc: &'a Json, id: &str) -> Option<Item<'a>> {
        Some(Item {
            crates: self,
            doc,
            json: doc["index"].get(id)?,
        })
    }
}

/// Rustdoc lists the path of a procedural macro under another id than the macro.
fn add_macro_paths(doc: &mut Json) {
    let values = |key: &str| doc[key].as_object().into_iter().flatten();
    let macros = values("index").filter(|(_, item)| tagged(&item["inner"]).0 == "proc_macro");
    let paths = macros.filter_map(|(id, item)| {
        let mut summaries = values("paths").map(|(_, summary)| summary);
        let own = summaries.find(|one| one["crate_id"] == 0 && one["path"][1] == item["name"]);
        Some((id.clone(), own?.clone()))
    });
    for (id, summary) in Vec::from_iter(paths) {
        doc["paths"][id] = summary;
    }
}

impl Definition {
    fn of(summary: &Json) -> Self {
        Self {
            path: Vec::from_iter(list(&summary["path"]).iter().map(text)).join("::"),
            kind: text(&summary["kind"]).to_owned(),
        }
    }
}

impl<'a> Item<'a> {
    pub fn name(self) -> &'a str {
        text(&self.json["name"])
    }

    /// The kind, such as `struct`, and the data of that kind.
    pub fn inner(self) -> (&'a str, &'a Json) {
        tagged(&self.json["inner"])
    }

    /// The definition of an id that appears in this item.
    pub fn definition(self, id: &Json) -> Option<Definition> {
        self.doc["paths"].get(id.to_string()).map(Definition::of)
    }

    /// Whether one of the crates has the definition, even if it is private or hidden.
    pub fn is_local(self, definition: &Definition) -> bool {
        let name = definition.path.split("::").next();
        name.is_some_and(|name| self.crates.docs.contains_key(name))
    }

    /// The item for an id that appears in this one; `None` if it is private or belongs to a dependency.
    pub fn resolve(self, id: &Json) -> Option<Self> {
        self.crates.item(self.doc, &id.to_string()).or_else(|| {
            let (name, id) = self.crates.definitions.get(&self.definition(id)?)?;
            self.crates.item(&self.crates.docs[name], id)
        })
    }

    pub fn children(self, ids: &'a Json) -> impl Iterator<Item = Self> {
        list(ids).iter().filter_map(move |id| self.resolve(id))
    }
}

pub fn text(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

pub fn list(json: &Json) -> &[Json] {
    json.as_array().map_or(&[], Vec::as_slice)
}

/// The tag and content of a serialised enum.
pub fn tagged(json: &Json) -> (&str, &Json) {
    match json.as_object().and_then(|members| members.iter().next()) {
        Some((tag, content)) => (tag, content),
        None => (text(json), &Json::Null),
    }
}

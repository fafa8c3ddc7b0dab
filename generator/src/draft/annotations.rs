//! Vendor extensions in a document, and which of them a draft leaves behind.

use super::Draft;
use crate::model::Resource;
use crate::openapi::{Api, Schema, is_known_extension};
use crate::report::Analysis;
use crate::source::{Pointer, Position, Tree};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Reads extensions and remembers those that reached the draft.
pub struct Annotations<'a> {
    api: &'a Api,
    carried: BTreeSet<(&'static str, Position)>,
}

impl<'a> Annotations<'a> {
    pub fn new(api: &'a Api) -> Self {
        Self {
            api,
            carried: BTreeSet::new(),
        }
    }

    pub fn root(&self) -> Position {
        Position {
            file: self.api.file,
            pointer: Pointer::root(),
        }
    }

    /// The extension counts as carried over when `convert` understands its value.
    pub fn take<T>(
        &mut self,
        at: &Position,
        name: &'static str,
        convert: impl FnOnce(&Tree) -> Option<T>,
    ) -> Option<T> {
        let converted = convert(&self.api.stated(at, name)?)?;
        self.carried.insert((name, at.clone()));
        Some(converted)
    }

    /// Notes the extensions of `family` that neither the draft nor `extensions:` gives an effect.
    /// `equivalents` has parts of their names, with the key of the mapping that does the same.
    pub fn finish(self, draft: &mut Draft, family: &str, equivalents: &[(&str, &str)]) {
        for (name, total) in count(self.api, family) {
            let carried = self.carried.iter().filter(|(own, _)| *own == name).count();
            if is_known_extension(&name) || carried >= total {
                continue;
            }
            let advice = match equivalents.iter().find(|(part, _)| name.contains(part)) {
                Some((_, key)) => format!("see `{key}` in the mapping reference"),
                None => "it has no equivalent".to_owned(),
            };
            draft.not_carried.push(format!(
                "`{name}` ({} of {total} uses): {advice}",
                total - carried
            ));
        }
    }
}

/// How often each extension that begins with `prefix` stands in the documents.
pub fn count(api: &Api, prefix: &str) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    let files = (0..api.sources.count()).map(|number| api.sources.file(number));
    // What an overlay adds is in the document already.
    for file in files.filter(|file| file.tree.get("overlay").is_none()) {
        let mut open = vec![&file.tree];
        while let Some(node) = open.pop() {
            open.extend(node.elements());
            for (key, value) in node.members() {
                match key.starts_with(prefix) {
                    true => *counts.entry(key.to_string()).or_default() += 1,
                    false => open.push(value),
                }
            }
        }
    }
    counts
}

pub fn text(value: &Tree) -> Option<String> {
    value.as_str().map(str::to_owned)
}

/// Of `30` or `"30"`.
pub fn number(value: &Tree) -> Option<u32> {
    match value {
        Tree::Number(digits) | Tree::String(digits) => digits.parse().ok(),
        _ => None,
    }
}

/// The schema of the object that a resource reads.
pub fn object(analysis: &Analysis, resource: &Resource) -> Option<Rc<Schema>> {
    let read = resource.operations.read.as_ref()?;
    let response = analysis.api.schema(analysis.documented(read)?.success()?);
    Pointer::parse(&read.unwraps)
        .segments()
        .try_fold(response, |schema, name| {
            Some(analysis.api.schema(&schema.property(&name)?.schema))
        })
}

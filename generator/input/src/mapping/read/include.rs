//! Reads a mapping file together with the files that it names under `include` and `examples`.

use super::Reader;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Mapping, Placed, VERSION, syntax};
use crate::source::{FileType, Position, Sources, Tree};
use std::collections::BTreeMap;
use std::path::PathBuf;

/// Top-level keys to which each file may add named entries.
const NAMED: [&str; 5] = [
    "resources",
    "data_sources",
    "actions",
    "ephemeral",
    "declined",
];
/// Top-level keys that only one file may have. Lists are joined.
const SINGLE: [&str; 5] = ["provider", "generate", "defaults", "custom", "lint"];

/// Reads the mapping in the file `number`, with the files that it includes.
pub fn read(sources: &Sources, number: usize, sink: &mut Sink) -> Mapping {
    let mut files = Files::new(sources, number, sink);
    let mut mapping = Mapping::default();
    files.read(number, &mut mapping);
    syntax::migrate(&mut mapping, files.version, files.reader.sink);
    for entry in mapping
        .resources
        .values_mut()
        .chain(mapping.data_sources.values_mut())
    {
        for pattern in &entry.page.example_files {
            for path in files.matching(pattern) {
                match sources.plain_text(&path) {
                    Ok(text) => entry.page.content.examples.push(text),
                    Err(why) => files.refuse(pattern, why, "name a Terraform file in UTF-8"),
                }
            }
        }
    }
    mapping
}

/// The paths of the files that the mapping in the file `number` includes, directly or through others.
pub fn included(sources: &Sources, number: usize) -> Vec<PathBuf> {
    let mut sink = Sink::default();
    let mut files = Files::new(sources, number, &mut sink);
    files.read(number, &mut Mapping::default());
    let others = files.done.iter().filter(|other| **other != number);
    Vec::from_iter(others.map(|other| sources.file(*other).path.clone()))
}

/// The keys of each part of `file` that no other file of the mapping may have, such as `[resources, pet]`.
pub fn definitions(file: &Tree) -> Vec<Vec<String>> {
    let mut all = Vec::new();
    for (key, value) in file.members() {
        if SINGLE.contains(&&**key) {
            all.push(vec![key.to_string()]);
        } else if NAMED.contains(&&**key) {
            let entries = value.members().iter();
            all.extend(entries.map(|(name, _)| vec![key.to_string(), name.to_string()]));
        }
    }
    all
}

struct Files<'a> {
    sources: &'a Sources,
    root: usize,
    /// The chain of includes that leads to the current file.
    open: Vec<usize>,
    done: Vec<usize>,
    defined: BTreeMap<String, Position>,
    /// That of the main file, or else of the last included file that has one.
    version: u8,
    reader: Reader<'a>,
}

impl<'a> Files<'a> {
    fn new(sources: &'a Sources, root: usize, sink: &'a mut Sink) -> Self {
        Self {
            sources,
            root,
            open: Vec::new(),
            done: Vec::new(),
            defined: BTreeMap::new(),
            version: VERSION,
            reader: Reader { sink },
        }
    }

    /// Included files come first, so that the rules of the including file override theirs.
    fn read(&mut self, number: usize, mapping: &mut Mapping) {
        let file = self.sources.file(number);
        let at = Position::root(number);
        if let Some(other @ (FileType::OPENAPI | FileType::OVERLAY)) = FileType::of(&file) {
            let error = Diagnostic::error(
                Code::MappingFile,
                format!("this file is {}, not a mapping", other.name),
            );
            return self.reader.report(error.at_value(&at, "").help(other.help));
        }
        if let Some(note) = self.sources.replaced_spaces(number) {
            self.reader.report(note);
        }
        for message in self.sources.repeated(number, |key| {
            Diagnostic::error(
                Code::MappingKey,
                format!("the key `{key}` is duplicated in the mapping"),
            )
            .help("merge the two entries, or remove one; `gen set 'LINE'` merges a suggested line into the mapping")
        }) {
            self.reader.report(message);
        }
        self.open.push(number);
        let patterns = file.tree.get("include").unwrap_or(&Tree::Null);
        for pattern in self
            .reader
            .strings(patterns, &at.child("include"), "the path of a file")
        {
            self.include(&pattern, mapping);
        }
        self.done.extend(self.open.pop());
        for keys in definitions(&file.tree) {
            let place = keys.iter().fold(at.clone(), |outer, key| outer.child(key));
            self.define(keys.join("."), &place);
        }
        if let Some(Tree::Number(digits)) = file.tree.get("version") {
            self.version = digits.parse().unwrap_or(VERSION);
        }
        self.reader.mapping(&file.tree, &at, mapping);
    }

    fn include(&mut self, pattern: &Placed<String>, mapping: &mut Mapping) {
        let sources = self.sources;
        for path in self.matching(pattern) {
            let is_it = |number: &usize| sources.is_at(*number, &path);
            let shown = path.display();
            if pattern.value.contains('*') && is_it(&pattern.position.file) {
                continue;
            }
            if self.open.iter().any(is_it) {
                self.refuse(
                    pattern,
                    format!("`{shown}` includes itself"),
                    "remove this entry to break the cycle",
                );
            } else if self.done.iter().any(is_it) {
                self.refuse(
                    pattern,
                    format!("`{shown}` is included twice"),
                    "include each file once",
                );
            } else {
                match sources.read_file(&path) {
                    Ok(number) => self.read(number, mapping),
                    Err(error) if error.labels.is_empty() => {
                        self.refuse(pattern, error.message, "name a mapping file")
                    }
                    Err(error) => self.reader.report(*error),
                }
            }
        }
    }

    fn define(&mut self, name: String, at: &Position) {
        let message = format!("`{name}` is defined in two files");
        if let Some(first) = self.defined.insert(name, at.clone()) {
            self.reader.report(
                Diagnostic::error(Code::MappingFile, message)
                    .at(at, "here")
                    .at(&first, "and here")
                    .help("merge both into one file"),
            );
        }
    }

    fn matching(&mut self, pattern: &Placed<String>) -> Vec<PathBuf> {
        let found = self
            .sources
            .neighbours(self.root, pattern.position.file, &pattern.value);
        found.unwrap_or_else(|why| {
            self.refuse(
                pattern,
                why,
                "correct the path: it is relative to this file, and must stay inside the main \
                 mapping's folder",
            );
            Vec::new()
        })
    }

    fn refuse(&mut self, pattern: &Placed<String>, message: String, help: &str) {
        let error = Diagnostic::error(Code::MappingFile, message);
        self.reader
            .report(error.at_value(&pattern.position, "").help(help));
    }
}

//! Parses `provider.specs` in the mapping, and opens the OpenAPI documents and overlays that a mapping names. Files are
//! identified by their number in `Sources`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::read::Reader;
use crate::mapping::{Mapping, Placed, keys};
use crate::source::{Destination, Position, Sources, Tree, destination, normal};
use std::collections::BTreeMap;
use std::path::Path;

/// The help for an empty overlay file.
pub const EMPTY_OVERLAY: &str =
    "begin the overlay with `overlay: 1.1.0` and list its `actions`, or do not pass the file";

/// One entry of `provider.specs`.
#[derive(Clone, Debug)]
pub struct Spec {
    pub file: Placed<String>,
    /// Goes before each of its paths; may be empty.
    pub prefix: String,
}

impl Reader<'_> {
    pub(crate) fn specs(&mut self, tree: &Tree, at: &Position) -> Vec<Spec> {
        let all = self
            .elements_of(tree, at, "a list of documents")
            .into_iter();
        all.filter_map(|(one, at)| self.spec(one, at)).collect()
    }

    fn spec(&mut self, tree: &Tree, at: Position) -> Option<Spec> {
        use keys::SpecKey as Key;
        let (mut file, mut prefix) = (None, String::new());
        if tree.as_str().is_some() {
            return self.placed(tree, at).map(|file| Spec { file, prefix });
        }
        if tree.get("file").is_none() {
            self.reject(&at, tree, "a path, or an object with `file`");
            return None;
        }
        for (key, value, place) in self.members::<Key>(tree, &at) {
            let is_plain = |c: char| c.is_ascii_alphanumeric() || "/-_.~".contains(c);
            match (key, value.as_str()) {
                (Key::File, _) => file = self.placed(value, place),
                (Key::Prefix, Some(text))
                    if text.starts_with('/') && text.chars().all(is_plain) =>
                {
                    text.trim_end_matches('/').clone_into(&mut prefix);
                }
                (Key::Prefix, _) => {
                    self.reject(&place, value, "a path without parameters, such as `/admin`")
                }
            }
        }
        file.map(|file| Spec { file, prefix })
    }
}

/// Reads the overlays that the mapping names.
pub fn overlays(sources: &Sources, mapping: &Mapping, sink: &mut Sink) -> Vec<usize> {
    let mut numbers = Vec::new();
    for name in &mapping.overlays {
        match read(sources, name, &[]) {
            Ok(number) => numbers.push(number),
            Err(error) if Sources::is_about_nothing(&error) => sink.push(error.help(EMPTY_OVERLAY)),
            Err(error) => sink.push(*error),
        }
    }
    numbers
}

/// Adds the documents of `provider.specs` that `documents` lacks. Returns path prefixes by document.
pub fn add_specs(
    sources: &Sources,
    mapping: &Mapping,
    documents: &mut Vec<usize>,
    sink: &mut Sink,
) -> BTreeMap<usize, String> {
    let mut prefixes = BTreeMap::new();
    for spec in &mapping.provider.specs {
        let Some(number) = open(sources, &spec.file, documents, sink) else {
            continue;
        };
        if !documents.contains(&number) {
            documents.push(number);
        }
        if prefixes.insert(number, spec.prefix.clone()).is_some() {
            sink.push(
                Diagnostic::error(
                    Code::MappingFile,
                    format!("`{}` is listed twice", spec.file.value),
                )
                .at_value(&spec.file.position, "")
                .help("list each document once"),
            );
        }
    }
    prefixes
}

/// The first document of the mapping in the file `number`, for a run without `--spec`.
pub fn first_spec(sources: &Sources, number: usize, sink: &mut Sink) -> Option<usize> {
    let mapping = crate::mapping::read(sources, number, sink);
    if mapping.provider.specs.is_empty() && !sink.has_errors() {
        sink.push(
            Diagnostic::error(Code::MappingFile, "the mapping names no OpenAPI document")
                .help("pass `--spec FILE`, or add `provider: {specs: [FILE]}` to the mapping"),
        );
    }
    open(sources, &mapping.provider.specs.first()?.file, &[], sink)
}

/// Like [`read`], and reports a failure.
fn open(
    sources: &Sources,
    name: &Placed<String>,
    known: &[usize],
    sink: &mut Sink,
) -> Option<usize> {
    read(sources, name, known)
        .map_err(|error| sink.push(*error))
        .ok()
}

/// Reads a file, unless it is one of `known`.
fn read(
    sources: &Sources,
    name: &Placed<String>,
    known: &[usize],
) -> Result<usize, Box<Diagnostic>> {
    let file = sources.file(name.position.file);
    let folder = file.path.parent().unwrap_or(Path::new(""));
    let found = match destination(&file, &name.value) {
        Destination::Remote(url) => sources.fetch(&url, Some(name.position.file)),
        _ => {
            let path = normal(&folder.join(&name.value));
            let same = known.iter().copied().find(|one| sources.is_at(*one, &path));
            same.map_or_else(|| sources.read_file(&path), Ok)
        }
    };
    match found {
        Err(error) if error.labels.is_empty() => {
            Err(Box::new(error.at_value(&name.position, "named here")))
        }
        found => found,
    }
}

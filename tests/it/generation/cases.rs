//! The folders of `tests/cases` as models.

use generator::diagnostic::Sink;
use generator::model::Provider;
use generator::openapi::Operation;
use generator::source::Sources;
use generator::{Inputs, understand_reviewed};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub(crate) fn folder(name: &str) -> PathBuf {
    tests::build::root().join("tests/cases").join(name)
}

pub(crate) fn all() -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder("")).expect("tests/cases");
    let paths = entries.map(|entry| entry.expect("readable").path());
    let mut folders: Vec<_> = paths.filter(|path| path.is_dir()).collect();
    assert!(folders.len() >= 100, "tests/cases/ lost its folders");
    folders.sort();
    folders
}

pub(crate) struct Lowered {
    pub folder: PathBuf,
    pub model: Provider,
    /// All operations of the documents, as `METHOD path`.
    pub operations: Vec<String>,
}

/// Every folder, lowered once for all tests.
pub(crate) fn lowered() -> &'static [Lowered] {
    static ALL: LazyLock<Vec<Lowered>> =
        LazyLock::new(|| Vec::from_iter(all().iter().map(|case| lower(case))));
    &ALL
}

pub(crate) fn model(case: &Path) -> Provider {
    lower(case).model
}

fn lower(case: &Path) -> Lowered {
    let sources = Sources::default();
    let read = |name: &str| {
        let text = std::fs::read_to_string(case.join(name)).ok()?;
        Some(sources.add(Path::new(name), text).expect("YAML"))
    };
    let inputs = Inputs {
        document: read("openapi.yaml").expect("openapi.yaml"),
        more_documents: read("second.yaml").into_iter().collect(),
        mapping: read("mapping.yaml"),
        fallback_name: "sample".to_owned(),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let mut operations = Vec::new();
    let (_, model) = understand_reviewed(
        sources,
        &inputs,
        None,
        &mut sink,
        |api, _| {
            operations.extend(api.operations.iter().map(Operation::call));
        },
        |_, _, _| {},
    );
    Lowered {
        folder: case.to_owned(),
        model: model.unwrap_or_else(|_| panic!("{}: {:?}", case.display(), sink.diagnostics())),
        operations,
    }
}

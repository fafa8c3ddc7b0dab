//! The folders of `tests/cases` as models, under each mapping version.

#[path = "../../generator/lower/tests/it/versions.rs"]
mod versions;

use generator::diagnostic::Sink;
use generator::evolve::Lock;
pub(crate) use generator::mapping::version::Version;
use generator::model::Provider;
use generator::openapi::Operation;
use generator::source::Sources;
use generator::{Inputs, understand_with};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
pub(crate) use versions::VERSIONS;

pub(crate) fn folder(name: &str) -> PathBuf {
    tests::build::root().join("tests/cases").join(name)
}

/// Every folder with every version.
pub(crate) fn all() -> Vec<(PathBuf, Version)> {
    let entries = std::fs::read_dir(folder("")).expect("tests/cases");
    let paths = entries.map(|entry| entry.expect("readable").path());
    let mut folders: Vec<_> = paths.filter(|path| path.is_dir()).collect();
    assert!(folders.len() >= 100, "tests/cases/ lost its folders");
    folders.sort();
    let pairs = folders
        .iter()
        .flat_map(|case| VERSIONS.map(|version| (case.clone(), version)));
    pairs.collect()
}

/// Prints each version before it is used, so that the output of a failed test names it.
pub(crate) fn versions() -> impl Iterator<Item = Version> {
    let all = VERSIONS.into_iter();
    all.inspect(|version| println!("mapping version {}", *version as u8))
}

pub(crate) struct Lowered {
    pub folder: PathBuf,
    pub version: Version,
    pub model: Provider,
    /// All operations of the documents, as `METHOD path`.
    pub operations: Vec<String>,
}

/// Every folder with every version, lowered once for all tests.
pub(crate) fn lowered() -> &'static [Lowered] {
    static ALL: LazyLock<Vec<Lowered>> =
        LazyLock::new(|| Vec::from_iter(all().iter().map(|(case, version)| lower(case, *version))));
    &ALL
}

pub(crate) fn model(case: &Path, version: Version) -> Provider {
    lower(case, version).model
}

fn lower(case: &Path, version: Version) -> Lowered {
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
        lock: Lock::of_version(version),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let mut operations = Vec::new();
    let (_, model) = understand_with(sources, &inputs, &mut sink, |api, _| {
        operations.extend(api.operations.iter().map(Operation::call));
    });
    Lowered {
        folder: case.to_owned(),
        version,
        model: model.unwrap_or_else(|_| panic!("{}: {:?}", case.display(), sink.diagnostics())),
        operations,
    }
}

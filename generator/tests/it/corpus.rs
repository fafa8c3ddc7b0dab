//! The third-party documents that `tests/corpus/specs.tsv` lists.

use std::path::{Path, PathBuf};

/// A file below `specs` in the corpus. Panics if it is missing.
pub fn document(file: &str) -> PathBuf {
    let corpus = std::env::var_os("CORPUS").expect("CORPUS; see tests/corpus/README.md");
    let document = Path::new(&corpus).join("specs").join(file);
    assert!(document.exists(), "{} is missing", document.display());
    document
}

pub fn documents() -> Vec<PathBuf> {
    let rows = include_str!("../../../tests/corpus/specs.tsv").lines();
    let files = rows.skip(1).filter_map(|row| row.split('\t').nth(2));
    let documents = Vec::from_iter(files.map(document));
    assert!(!documents.is_empty(), "the corpus is empty");
    documents
}

//! The third-party documents in `../shared/specs`.

use std::path::{Path, PathBuf};

/// Every document of the index. Panics without the corpus.
pub fn documents() -> Vec<PathBuf> {
    let specs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../shared/specs");
    let index = std::fs::read_to_string(specs.join("INDEX.tsv"))
        .expect("this test needs the corpus in ../shared/specs");
    let files = index
        .lines()
        .skip(1)
        .filter_map(|line| line.split('\t').nth(2));
    let documents: Vec<_> = files.map(|file| specs.join(file)).collect();
    assert!(!documents.is_empty(), "the corpus is empty");
    for document in &documents {
        assert!(document.exists(), "{} is missing", document.display());
    }
    documents
}

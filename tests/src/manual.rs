//! The manual's text, for the tests that run its examples.

use crate::build::root;
use std::path::{Path, PathBuf};

/// The pages whose path below `docs/` begins with `prefix`, as one text.
pub fn pages(prefix: &str) -> String {
    let docs = root().join("docs");
    let start = format!("{}/{prefix}", docs.display());
    let mut paths = markdown_files(&docs);
    paths.retain(|path| path.to_string_lossy().starts_with(&start));
    paths.sort();
    assert!(!paths.is_empty(), "no page begins with docs/{prefix}");
    let read = |path| std::fs::read_to_string(path).expect("a page");
    paths.iter().map(read).collect()
}

fn markdown_files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            found.extend(markdown_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "md") {
            found.push(path);
        }
    }
    found
}

//! Validates each output path: it stays inside the crate, and is unique even on a case-insensitive file system.

use super::{Problem, has_marker};
use std::collections::BTreeSet;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Paths {
    all: BTreeSet<String>,
    /// For file systems that do not tell upper from lower case.
    lower_case: BTreeSet<String>,
}

impl Paths {
    /// Registers a generated file.
    ///
    /// # Errors
    /// The path could leave the folder or is a duplicate, or the text lacks the `@generated` marker.
    pub fn admit(&mut self, path: &str, text: &str) -> Result<(), Problem> {
        if !has_marker(text) {
            return Err(Problem::bug(&format!("`{path}` lacks the marker")));
        }
        self.add(path)
    }

    /// Registers a file that is written once and then belongs to the user.
    ///
    /// # Errors
    /// The path could leave the folder or is a duplicate, or the text has the marker.
    pub fn admit_once(&mut self, path: &str, text: &str) -> Result<(), Problem> {
        if has_marker(text) {
            return Err(Problem::bug(&format!("`{path}` must not have the marker")));
        }
        self.add(path)
    }

    fn add(&mut self, path: &str) -> Result<(), Problem> {
        if !is_inside(path) {
            let shown = path.escape_debug();
            return Err(Problem::bug(&format!(
                "`{shown}` is not a path inside a folder"
            )));
        }
        if !self.lower_case.insert(path.to_ascii_lowercase()) {
            return Err(Problem::bug(&format!("two files are called `{path}`")));
        }
        self.all.insert(path.to_owned());
        Ok(())
    }

    pub fn contains(&self, path: &str) -> bool {
        self.all.contains(path)
    }
}

/// Whether the path is relative and cannot leave its folder.
pub fn is_inside(path: &str) -> bool {
    path.split('/').all(is_name)
}

fn is_name(name: &str) -> bool {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    !name.is_empty() && !name.starts_with("..") && name != "." && name.chars().all(is_plain)
}

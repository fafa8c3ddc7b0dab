//! Finds the stubs of hooks and custom types that have no hand-written code yet.

use crate::files::{Destination, Handwritten, Problem};
use std::path::Path;

const BEFORE_REQUEST: &str = "src/hooks/before_request.rs";

/// Passes files on, and compares each stub with the crate's file at its path.
pub struct Stubs<'a, D> {
    destination: &'a mut D,
    handwritten: &'a Handwritten,
    unedited: Vec<String>,
}

impl<'a, D> Stubs<'a, D> {
    pub fn new(destination: &'a mut D, handwritten: &'a Handwritten) -> Self {
        Self {
            destination,
            handwritten,
            unedited: Vec::new(),
        }
    }

    /// The paths of the stubs that are new, or whose code is unchanged.
    pub fn unedited(self) -> Vec<String> {
        self.unedited
    }
}

impl<D: Destination> Destination for Stubs<'_, D> {
    fn put(&mut self, path: String, text: String) -> Result<(), Problem> {
        self.destination.put(path, text)
    }

    fn put_once(&mut self, path: String, text: String) -> Result<(), Problem> {
        let is_stub = path.starts_with("src/hooks/") || path.starts_with("src/custom/");
        let present = self.handwritten.code.get(&path);
        if is_stub && present.is_none_or(|present| code(present).eq(code(&text))) {
            self.unedited.push(path.clone());
        }
        self.destination.put_once(path, text)
    }
}

/// The words of a module, without comment lines and layout.
fn code(text: &str) -> impl Iterator<Item = &str> {
    let lines = text
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(str::split_whitespace)
}

/// The note about `stubs`, if there are any.
pub fn note(folder: &Path, stubs: &[String]) -> Option<Problem> {
    let shown = stubs
        .iter()
        .map(|path| format!("`{}`", folder.join(path).display()));
    let shown = Vec::from_iter(shown).join(", ");
    let mut sentence = match stubs.len() {
        0 => return None,
        1 => format!("{shown} is a stub without your code"),
        _ => format!("{shown} are stubs without your code"),
    };
    if stubs.iter().any(|path| path == BEFORE_REQUEST) {
        sentence += ", so the `before_request` hook signs no request";
    }
    let help =
        "write the code, or delete the file and its entry under `hooks` or `custom` in the mapping";
    Some(Problem {
        sentence,
        help: help.to_owned(),
    })
}

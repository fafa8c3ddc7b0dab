//! Finds and reads the files that a mapping names by path or glob, which must stay inside the mapping's folder.

use super::within::is_within;
use super::{bytes, encoding};
use crate::source::{Sources, glob, normal};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const LARGEST_TEXT: u64 = 1 << 20;

impl Sources {
    /// The files that `pattern` matches from the folder of the file `from`, sorted.
    ///
    /// # Errors
    /// Why there are none, or that one is outside the folder of the file `root`.
    pub fn neighbours(
        &self,
        root: usize,
        from: usize,
        pattern: &str,
    ) -> Result<Vec<PathBuf>, String> {
        if self.file(root).url.is_some() {
            return Err("a fetched mapping cannot name local files".to_owned());
        }
        let folder = |number| {
            self.file(number)
                .path
                .parent()
                .map(Path::to_owned)
                .unwrap_or_default()
        };
        let (root, start) = (folder(root), folder(from));
        let outside = || format!("`{pattern}` is outside the mapping's folder");
        let mut found = BTreeSet::new();
        for one in glob::alternatives(pattern).ok_or("the braces of this pattern are invalid")? {
            if !is_within(&start.join(&one), &root) {
                return Err(outside());
            }
            walk(&start, &one.split('/').collect::<Vec<_>>(), &mut found);
        }
        if found.is_empty() {
            return Err(format!("no file matches `{pattern}`"));
        }
        match found.iter().all(|path| is_within(path, &root)) {
            true => Ok(found.into_iter().collect()),
            false => Err(outside()),
        }
    }

    /// Whether the file `number` was read from `path`, however that is spelled.
    pub fn is_at(&self, number: usize, path: &Path) -> bool {
        let real = |path: &Path| path.canonicalize().unwrap_or_else(|_| normal(path));
        real(&self.file(number).path) == real(path)
    }

    /// The content of a file that is neither YAML nor JSON. It is listed among the sources.
    ///
    /// # Errors
    /// Why it cannot be read.
    pub fn plain_text(&self, path: &Path) -> Result<String, String> {
        if path.metadata().is_ok_and(|file| file.len() > LARGEST_TEXT) {
            return Err(format!("`{}` is larger than 1 MB", path.display()));
        }
        let text = bytes::of_file(path)
            .and_then(|bytes| encoding::decode(bytes, &path.to_string_lossy()))
            .map_err(|error| error.message)?;
        self.list(path);
        Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n"))
    }
}

/// Wildcards skip hidden files, and `**` follows no links.
fn walk(here: &Path, segments: &[&str], found: &mut BTreeSet<PathBuf>) {
    let Some((first, rest)) = segments.split_first() else {
        found.extend(here.is_file().then(|| normal(here)));
        return;
    };
    if !first.contains('*') {
        return walk(&here.join(first), rest, found);
    }
    if *first == "**" {
        walk(here, if rest.is_empty() { &["*"] } else { rest }, found);
    }
    for entry in std::fs::read_dir(here.join("."))
        .into_iter()
        .flatten()
        .flatten()
    {
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || !glob::text(first, &name) {
            continue;
        }
        if *first != "**" {
            walk(&here.join(name), rest, found);
        } else if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            walk(&here.join(name), segments, found);
        }
    }
}

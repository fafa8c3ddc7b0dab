//! Decides whether each output file is created, replaced, merged with the user's edits, kept or deleted. Writing and
//! `--check` share this, so they cannot disagree.

use super::disk::{self, Existing, OutputFolder};
use super::record::{RECORD, Record};
use super::{Paths, Problem, has_marker, merge};
use std::path::Path;
use toml_edit::DocumentMut;

const MANIFEST: &str = "Cargo.toml";
/// Earlier releases did not write it, so a crate may have its own.
const BEHAVIOR_GUIDE: &str = "docs/guides/resource-behavior.md";

/// A file to create or replace.
pub struct Update {
    pub path: String,
    pub old: Option<Existing>,
    pub new: String,
}

/// An update, or `None` for a file that stays as it is.
pub type Decision = Result<Option<Update>, Problem>;

pub struct Plan {
    pub output: OutputFolder,
    paths: Paths,
    previous: Option<Record>,
    next: Record,
    /// Files to overwrite that lack the `@generated` marker, and so may be the user's.
    foreign: Vec<String>,
}

impl Plan {
    pub fn new(folder: &Path) -> Result<Self, Problem> {
        let mut output = OutputFolder::new(folder)?;
        Ok(Self {
            previous: Record::read(&mut output)?,
            output,
            paths: Paths::default(),
            next: Record::default(),
            foreign: Vec::new(),
        })
    }

    /// If the folder has no record of generated files, derives one from its `model.yaml`.
    pub fn or_recorded(&mut self, files: impl FnOnce(&str) -> Vec<String>) -> Result<(), Problem> {
        if self.previous.is_none()
            && let Some(model) = self.output.file("model.yaml")?
        {
            self.previous = Some(Record {
                files: files(&model.text).into_iter().collect(),
                manifest: None,
            });
        }
        Ok(())
    }

    pub fn put(&mut self, path: String, text: String) -> Decision {
        self.paths.admit(&path, &text)?;
        let merge = match path.as_str() {
            MANIFEST => return self.put_manifest(text),
            "README.md" => merge::readme,
            ".gitattributes" => merge::gitattributes,
            ".gitignore" => merge::gitignore,
            _ => return self.replace(path, text),
        };
        self.amend(&path, |old| match old {
            Some(old) => merge(old, &text),
            None => text,
        })
    }

    pub fn put_once(&mut self, path: String, text: String) -> Decision {
        self.paths.admit_once(&path, &text)?;
        // GitHub accepts both extensions, and ours must not compete with the user's file.
        if path == ".github/dependabot.yml"
            && self.output.file(".github/dependabot.yaml")?.is_some()
        {
            return Ok(None);
        }
        Ok(match self.output.file(&path)? {
            Some(_) => None,
            None => update(path, None, text),
        })
    }

    /// Edits a file that is shared with the user.
    pub fn amend(&mut self, path: &str, amend: impl FnOnce(Option<&str>) -> String) -> Decision {
        let old = self.output.file(path)?;
        let new = amend(old.as_ref().map(|old| old.text.as_str()));
        if old
            .as_ref()
            .is_some_and(|old| !old.is_utf8 && old.text != new)
        {
            return Err(Problem {
                sentence: format!("`{}` is not UTF-8", self.output.folder.join(path).display()),
                help: "convert it, so that your text in it can be kept; nothing was written"
                    .to_owned(),
            });
        }
        Ok(update(path.to_owned(), old, new))
    }

    fn replace(&mut self, path: String, text: String) -> Decision {
        let old = self.output.file(&path)?;
        if old.as_ref().is_some_and(|old| !has_marker(&old.text)) {
            self.foreign
                .extend((path != BEHAVIOR_GUIDE).then_some(path));
            return Ok(None);
        }
        self.next.files.insert(path.clone());
        Ok(update(path, old, text))
    }

    fn put_manifest(&mut self, text: String) -> Decision {
        let generated = text
            .parse::<DocumentMut>()
            .map_err(|error| Problem::bug(&error.to_string()))?;
        let base = self
            .previous
            .as_ref()
            .and_then(|record| record.manifest.as_ref());
        let merged = match self.output.file(MANIFEST)? {
            None => text,
            Some(old) if base.is_none() && !has_marker(&old.text) => {
                return self.replace(MANIFEST.to_owned(), text);
            }
            Some(old) => merge::manifest(&old.text, base, &generated).map_err(|error| Problem {
                sentence: format!(
                    "cannot update `{}`: {}",
                    self.output.folder.join(MANIFEST).display(),
                    error.to_string().trim_end()
                ),
                help: "correct the file, or delete it to get a new one; nothing was written"
                    .to_owned(),
            })?,
        };
        self.next.manifest = Some(generated);
        self.amend(MANIFEST, |_| merged)
    }

    /// After the last file: the update of the record, and the files to delete.
    pub fn finish(&mut self) -> Result<(Option<Update>, Vec<String>), Problem> {
        self.foreign.sort();
        disk::refuse_foreign(&self.output.folder, &self.foreign)?;
        let mut stale = Vec::new();
        for path in self.previous.take().unwrap_or_default().files {
            if !self.paths.contains(&path) && self.output.is_generated(&path)? {
                stale.push(path);
            }
        }
        let old = self.output.file(RECORD)?;
        Ok((update(RECORD.to_owned(), old, self.next.text()), stale))
    }
}

fn update(path: String, old: Option<Existing>, new: String) -> Option<Update> {
    let new = disk::with_lf(new);
    let differs = old.as_ref().is_none_or(|old| old.text != new);
    differs.then_some(Update { path, old, new })
}

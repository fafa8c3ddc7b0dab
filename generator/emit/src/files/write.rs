//! Writes files: each one that changes beside the target first, then all of them by renames.

use super::Destination;
use super::beside::{Beside, remove_abandoned};
use super::disk::{Present, Problem, failed};
use super::plan::{Plan, Update};
use super::writer::{Folders, Job, Writer, parent};
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// What was done.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Written {
    pub changed: Vec<String>,
    pub removed: Vec<String>,
    pub unchanged: usize,
}

/// Makes a folder hold the files that are put here, once all of them were. Files that the last run
/// recorded and that are no longer generated are deleted.
pub struct Writing {
    plan: Plan,
    written: Written,
    /// Made for the first file that changes; gone, with all that is in it, after a failure.
    staging: Option<Staging>,
}

impl Writing {
    /// # Errors
    /// What stands in the way of the folder.
    pub fn new(folder: &Path) -> Result<Self, Problem> {
        Ok(Self {
            plan: Plan::new(folder)?,
            written: Written::default(),
            staging: None,
        })
    }

    /// For a crate without a record of its generated files: `files` derives them from the text of its `model.yaml`.
    ///
    /// # Errors
    /// The model cannot be read.
    pub fn or_recorded(mut self, files: impl FnOnce(&str) -> Vec<String>) -> Result<Self, Problem> {
        self.plan.or_recorded(files)?;
        Ok(self)
    }

    /// Amends a file that is the author's too: `amend` gets its text, if it exists.
    ///
    /// # Errors
    /// What stands in the way, and what the file system says.
    pub fn amend(
        &mut self,
        path: &str,
        amend: impl FnOnce(Option<&str>) -> String,
    ) -> Result<(), Problem> {
        match self.plan.amend(path, amend)? {
            None => Ok(()),
            update => self.stage(update),
        }
    }

    /// Puts all files in their places.
    ///
    /// # Errors
    /// Before anything is written: a file without marker, or a link, stands where one must be
    /// written. Later: what the file system says; no file is ever half written.
    pub fn finish(mut self) -> Result<Written, Problem> {
        let (record, stale) = self.plan.finish()?;
        // The record is replaced last, so the run after an interrupted one still knows what to delete and merge.
        self.stage(record)?;
        if let Some(staging) = &mut self.staging {
            staging.writer.finish()?;
        }
        let (present, mut written) = (&self.plan.present, self.written);
        remove_abandoned(&present.folder);
        remove_abandoned(above(&present.folder));
        for path in &stale {
            remove(&present.folder, path).map_err(midway)?;
        }
        if let Some(staging) = self.staging
            && staging.settle(present, &written.changed)? == Done::ByAnother
        {
            written.unchanged += written.changed.len();
            written.changed.clear();
        }
        written.changed.sort();
        written.removed = stale;
        Ok(written)
    }

    fn stage(&mut self, update: Option<Update>) -> Result<(), Problem> {
        let Some(Update { path, old, mut new }) = update else {
            self.written.unchanged += 1;
            return Ok(());
        };
        if old.is_some_and(|old| old.has_crlf) && !path.ends_with(".sh") {
            new = new.replace('\n', "\r\n");
        }
        let staging = match self.staging.take() {
            Some(staging) => staging,
            None => Staging::new(&self.plan.present)?,
        };
        self.staging.insert(staging).add(&path, new)?;
        self.written.changed.push(path);
        Ok(())
    }
}

impl Destination for Writing {
    fn put(&mut self, path: String, text: String) -> Result<(), Problem> {
        let update = self.plan.put(path, text)?;
        self.stage(update)
    }

    fn put_once(&mut self, path: String, text: String) -> Result<(), Problem> {
        let update = self.plan.put_once(path, text)?;
        self.stage(update)
    }
}

/// Who wrote the files.
#[derive(PartialEq, Eq)]
enum Done {
    ByUs,
    /// At the same time, and they are what we would have written.
    ByAnother,
}

/// The files that change, in the file system of the target, so that a rename is one step.
struct Staging {
    // Dropped first, so that nothing is written while the folder is removed.
    writer: Writer,
    // Holds the folder until the files are in their places.
    _beside: Beside,
    whole: PathBuf,
    /// The folders that are there.
    made: BTreeSet<String>,
}

impl Staging {
    fn new(present: &Present) -> Result<Self, Problem> {
        let around = match present.is_new {
            true => above(&present.folder),
            false => &present.folder,
        };
        std::fs::create_dir_all(around).map_err(|error| failed("make", around, &error))?;
        let beside = Beside::new(around).map_err(|error| failed("write to", around, &error))?;
        let whole = beside.path().join("whole");
        Ok(Self {
            writer: Writer::start(Folders {
                staging: whole.clone(),
                target: present.folder.clone(),
            })?,
            whole,
            _beside: beside,
            made: BTreeSet::new(),
        })
    }

    fn add(&mut self, path: &str, text: String) -> Result<(), Problem> {
        let parent = parent(path);
        if !self.made.contains(parent) {
            self.writer.add(Job::Folder(parent.to_owned()))?;
            self.made.insert(parent.to_owned());
        }
        self.writer.add(Job::File(path.to_owned(), text))
    }

    /// Moves the files to their places.
    fn settle(&self, present: &Present, paths: &[String]) -> Result<Done, Problem> {
        let folder = &present.folder;
        if present.is_new {
            return match std::fs::rename(&self.whole, folder) {
                Ok(()) => Ok(Done::ByUs),
                Err(error) => self.overtaken(folder, paths, &error),
            };
        }
        self.replace(folder, paths).map_err(midway)?;
        Ok(Done::ByUs)
    }

    fn replace(&self, folder: &Path, paths: &[String]) -> Result<(), Problem> {
        for part in &self.made {
            let parent = folder.join(part);
            std::fs::create_dir_all(&parent).map_err(|error| failed("make", &parent, &error))?;
        }
        for path in paths {
            let target = folder.join(path);
            std::fs::rename(self.whole.join(path), &target)
                .map_err(|error| failed("write", &target, &error))?;
        }
        Ok(())
    }

    /// A new folder could not be put in its place: another run may have done so first.
    fn overtaken(
        &self,
        folder: &Path,
        paths: &[String],
        error: &std::io::Error,
    ) -> Result<Done, Problem> {
        if folder.symlink_metadata().is_err() {
            return Err(failed("write", folder, error));
        }
        let mut present = Present::new(folder)?;
        for path in paths {
            let full = self.whole.join(path);
            let ours = std::fs::read(&full).map_err(|error| failed("read", &full, &error))?;
            if present
                .file(path)?
                .is_none_or(|old| old.text.as_bytes() != ours)
            {
                return Err(Problem {
                    sentence: format!("another run wrote `{}` meanwhile", folder.display()),
                    help: "run the command again; nothing of this run was written".to_owned(),
                });
            }
        }
        Ok(Done::ByAnother)
    }
}

/// A failure after the first file may have been replaced or removed.
fn midway(mut problem: Problem) -> Problem {
    problem.help += "; until then the crate may have both old and new files";
    problem
}

fn above(folder: &Path) -> &Path {
    match folder.parent() {
        Some(parent) if parent != Path::new("") => parent,
        _ => Path::new("."),
    }
}

/// Removes a file and the folders that it leaves empty.
fn remove(folder: &Path, path: &str) -> Result<(), Problem> {
    let target = folder.join(path);
    match std::fs::remove_file(&target) {
        Ok(()) => {}
        // Another run was faster.
        Err(error) if error.kind() == ErrorKind::NotFound => {}
        Err(error) => return Err(failed("remove", &target, &error)),
    }
    let mut parent = target.parent();
    while let Some(empty) = parent.filter(|parent| *parent != folder) {
        if std::fs::remove_dir(empty).is_err() {
            break;
        }
        parent = empty.parent();
    }
    Ok(())
}

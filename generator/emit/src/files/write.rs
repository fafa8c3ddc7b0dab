//! Writes the rendered files to the output folder. Changed files go to a temporary staging folder first, and are
//! renamed into place once all have been rendered.

use super::Destination;
use super::disk::{OutputFolder, Problem, failed};
use super::plan::{Plan, Update};
use super::staging_folder::{StagingFolder, remove_abandoned};
use super::writer::{Folders, Job, Writer, parent};
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Written {
    pub changed: Vec<String>,
    pub removed: Vec<String>,
    pub unchanged: usize,
}

/// Updates a folder on [`Writing::finish`], and deletes the last run's files that are no longer generated.
pub struct Writing {
    plan: Plan,
    written: Written,
    /// Created for the first changed file, and removed with its content after a failure.
    staging: Option<Staging>,
}

impl Writing {
    /// # Errors
    /// A file or a broken link obstructs the folder, or its record of generated files is invalid.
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

    /// Edits a file that is shared with the user: `amend` gets its text, if it exists.
    ///
    /// # Errors
    /// An obstructed path, or an I/O error.
    pub fn amend(
        &mut self,
        path: &str,
        amend: impl FnOnce(Option<&str>) -> String,
    ) -> Result<(), Problem> {
        match self.plan.amend(path, amend)? {
            None => Ok(()),
            update => {
                self.stage(update)?;
                // It is moved first: once the model is replaced, no later run could repeat the amendment.
                self.written.changed.rotate_right(1);
                Ok(())
            }
        }
    }

    /// Moves all staged files into place, and deletes stale ones.
    ///
    /// # Errors
    /// Before anything is written: a link, or a file without the `@generated` marker, would be overwritten. Later: an
    /// I/O error; no file is ever half written.
    pub fn finish(mut self) -> Result<Written, Problem> {
        let (record, stale) = self.plan.finish()?;
        // The record is replaced last, so the run after an interrupted one still knows what to delete and merge.
        self.stage(record)?;
        if let Some(staging) = &mut self.staging {
            staging.writer.finish()?;
        }
        let (output, mut written) = (&self.plan.output, self.written);
        remove_abandoned(&output.folder);
        remove_abandoned(parent_folder(&output.folder));
        for path in &stale {
            remove(&output.folder, path).map_err(warn_of_partial_update)?;
        }
        if let Some(staging) = self.staging
            && staging.move_into_place(output, &written.changed)? == WrittenBy::AnotherRun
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
            None => Staging::new(&self.plan.output)?,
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
enum WrittenBy {
    ThisRun,
    /// A concurrent run wrote identical files.
    AnotherRun,
}

/// The files that change, in the file system of the target, so that a rename is one step.
struct Staging {
    // Dropped first, so that nothing is written while the folder is removed.
    writer: Writer,
    // Holds the folder until the files are in their places.
    _folder: StagingFolder,
    root: PathBuf,
    /// The subfolders created so far.
    made: BTreeSet<String>,
}

impl Staging {
    fn new(output: &OutputFolder) -> Result<Self, Problem> {
        let around = match output.is_new {
            true => parent_folder(&output.folder),
            false => &output.folder,
        };
        std::fs::create_dir_all(around).map_err(|error| failed("make", around, &error))?;
        let temporary =
            StagingFolder::new(around).map_err(|error| failed("write to", around, &error))?;
        let root = temporary.path().join("whole");
        Ok(Self {
            writer: Writer::start(Folders {
                staging: root.clone(),
                target: output.folder.clone(),
            })?,
            root,
            _folder: temporary,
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

    /// Renames the staged files into the output folder.
    fn move_into_place(
        &self,
        output: &OutputFolder,
        paths: &[String],
    ) -> Result<WrittenBy, Problem> {
        let folder = &output.folder;
        if output.is_new {
            return match std::fs::rename(&self.root, folder) {
                Ok(()) => Ok(WrittenBy::ThisRun),
                Err(error) => self.accept_concurrent_run(folder, paths, &error),
            };
        }
        self.replace(folder, paths)
            .map_err(warn_of_partial_update)?;
        Ok(WrittenBy::ThisRun)
    }

    fn replace(&self, folder: &Path, paths: &[String]) -> Result<(), Problem> {
        for part in &self.made {
            let parent = folder.join(part);
            std::fs::create_dir_all(&parent).map_err(|error| failed("make", &parent, &error))?;
        }
        for path in paths {
            let target = folder.join(path);
            let staged = self.root.join(path);
            if let Ok(existing) = target.metadata() {
                // Some file systems have no permissions.
                let _ = std::fs::set_permissions(&staged, existing.permissions());
            }
            std::fs::rename(staged, &target).map_err(|error| failed("write", &target, &error))?;
        }
        Ok(())
    }

    /// Handles a failed rename of a new folder. Succeeds if a concurrent run has written the same files.
    fn accept_concurrent_run(
        &self,
        folder: &Path,
        paths: &[String],
        error: &std::io::Error,
    ) -> Result<WrittenBy, Problem> {
        if folder.symlink_metadata().is_err() {
            return Err(failed("write", folder, error));
        }
        let mut output = OutputFolder::new(folder)?;
        for path in paths {
            let full = self.root.join(path);
            let ours = std::fs::read(&full).map_err(|error| failed("read", &full, &error))?;
            if output
                .file(path)?
                .is_none_or(|old| old.text.as_bytes() != ours)
            {
                return Err(Problem {
                    sentence: format!("another run wrote `{}` meanwhile", folder.display()),
                    help: "run the command again; nothing of this run was written".to_owned(),
                });
            }
        }
        Ok(WrittenBy::AnotherRun)
    }
}

/// Adds a hint to a failure that may have left the crate partly updated.
fn warn_of_partial_update(mut problem: Problem) -> Problem {
    problem.help += "; until then the crate may have both old and new files";
    problem
}

fn parent_folder(folder: &Path) -> &Path {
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

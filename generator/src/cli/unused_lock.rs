//! Guards a lock that a run does not continue, as under `--no-lock`: warns of what the new model breaks, and keeps a
//! copy before the file is replaced. A warning changes no exit code.

use super::arguments::InputArguments;
use super::{report, whole_file};
use crate::diagnostic::{Sink, harmless};
use crate::evolve::{self, Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::source::Sources;
use std::path::{Path, PathBuf};

/// The folder of the copies, beside the lock.
const COPIES: &str = ".replaced-locks";

/// A lock whose users the new model would break.
pub struct UnusedLock {
    path: PathBuf,
    /// `None` if the file cannot be read, so that anything may be lost.
    breaking: Option<Vec<Change>>,
}

impl UnusedLock {
    /// `None` if `model` breaks nothing of the lock at `path` beyond the changes that the run has `reported`.
    pub fn compare(path: &Path, model: &Provider, reported: &[Change]) -> Option<Self> {
        let lock = in_file(path);
        let previous = lock.open(&model.name, &Sources::default(), &mut Sink::default());
        let breaking = previous.map(|previous| {
            let mut changes = evolve::diff(previous, model);
            changes.retain(|change| change.breaking && !reported.contains(change));
            changes
        });
        if breaking.as_ref().is_some_and(Vec::is_empty) {
            return None;
        }
        Some(Self {
            path: path.to_owned(),
            breaking,
        })
    }

    /// Warns of a lock that stays in place. `otherwise` is the advice if no state depends on it.
    pub fn warn(&self, otherwise: &str, input: &InputArguments) {
        let help = format!(
            "if a state depends on that lock, run once with `--lock {}`; otherwise {otherwise}",
            report::shell_word(&self.path)
        );
        self.print(help, input);
    }

    /// Copies a lock that the run is about to replace. It warns, unless the run follows the advice of such a warning.
    pub fn keep_copy(&self, input: &InputArguments) -> Result<(), Problem> {
        let copy = copy(&self.path).map_err(|error| Problem {
            sentence: format!("cannot keep a copy of `{}`: {error}", self.path.display()),
            help: "make its folder writable, or delete the file if no state depends on it; nothing was written"
                .to_owned(),
        })?;
        if let Some(restored) = input.lock.as_deref().filter(|lock| is_copy(lock)) {
            let note = format!(
                "went back to `{}`; the lock that it replaces is kept as `{}`",
                restored.display(),
                copy.display()
            );
            report::note(&harmless(&note), input.format);
            return Ok(());
        }
        let help = format!(
            "if a state depends on that lock, go back to its copy: run once with `--lock {}`",
            report::shell_word(&copy)
        );
        self.print(help, input);
        Ok(())
    }

    fn print(&self, help: String, input: &InputArguments) {
        let sentence = self.losses(input);
        report::message("warning", &Problem { sentence, help }, input.format);
    }

    /// Says what the run breaks.
    pub fn losses(&self, input: &InputArguments) -> String {
        let path = self.path.display();
        match &self.breaking {
            None => format!("this run does not use the lock `{path}`, which cannot be read"),
            Some(changes) => format!(
                "this run does not use the lock `{path}`, and breaks its users:{}",
                list(changes, report::skipped_limit(input.verbose))
            ),
        }
    }

    pub fn path(&self) -> &Path {
        &self.path
    }
}

/// The lock in the file at `path`, whatever the provider's name.
pub fn in_file(path: &Path) -> Lock {
    let path = link_target(path);
    Lock::by_name(move |_, _| Some(path.clone()))
}

/// A [`Lock`] takes a symbolic link for a missing file.
pub fn link_target(path: &Path) -> PathBuf {
    match path.canonicalize() {
        Ok(target) if path.is_symlink() => target,
        _ => path.to_owned(),
    }
}

/// Whether `--lock` names the file at `path`, or its folder.
pub fn is_named(path: &Path, input: &InputArguments) -> bool {
    let Some(named) = &input.lock else {
        return false;
    };
    let file = match named.is_dir() {
        true => named.join("model.yaml"),
        false => named.clone(),
    };
    matches!((file.canonicalize(), path.canonicalize()), (Ok(file), Ok(path)) if file == path)
}

fn is_copy(lock: &Path) -> bool {
    lock.parent().is_some_and(|folder| folder.ends_with(COPIES))
}

/// Each of the first `limit` changes on a new line.
pub fn list(changes: &[Change], limit: usize) -> String {
    let entries = evolve::entries(changes);
    let lines = entries.iter().take(limit);
    let mut text =
        String::from_iter(lines.map(|entry| format!("\n  - {}", entry.short_sentence())));
    if entries.len() > limit {
        text += &format!("\n  - and {} more", entries.len() - limit);
    }
    text
}

/// Copies the file under the next free number, so that a later run never overwrites the released lock's copy.
fn copy(path: &Path) -> Result<PathBuf, String> {
    let content = std::fs::read(path).map_err(|error| error.to_string())?;
    let folder = path.with_file_name(COPIES);
    if folder.is_symlink() {
        return Err(format!("`{}` is a symbolic link", folder.display()));
    }
    std::fs::create_dir_all(&folder).map_err(|error| error.to_string())?;
    let ignore = folder.join(".gitignore");
    if ignore.symlink_metadata().is_err() {
        whole_file::write(&ignore, "*\n")?;
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let mut number = 1;
    loop {
        let copy = folder.join(format!("{number}-{name}"));
        if copy.symlink_metadata().is_err() {
            return whole_file::write(&copy, &content).map(|()| copy);
        }
        if std::fs::read(&copy).is_ok_and(|existing| existing == content) {
            return Ok(copy);
        }
        number += 1;
    }
}

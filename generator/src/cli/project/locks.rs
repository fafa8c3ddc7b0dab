//! Finds the lock of a project, and reports a provider that differs from it.

use super::crates::{Crates, MODEL};
use super::remember::relative_folder;
use super::{Outline, files, manifest, quoted};
use crate::cli::arguments::InputArguments;
use crate::cli::install::ProjectLocks;
use crate::cli::{report, unused_lock};
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::naming;
use crate::source::Sources;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

/// The project's lock is its crate, or else the file of `gen install`.
pub struct Locks {
    crates: Crates,
    installed: ProjectLocks,
}

impl Locks {
    pub fn of(input: &InputArguments) -> Self {
        Self {
            crates: Crates::of(input),
            installed: ProjectLocks::of(input),
        }
    }

    /// Each as `--lock` would name it.
    fn find(&self, source: &str, name: &str) -> Vec<PathBuf> {
        let crates = self.crates.find(name);
        if crates.is_empty() {
            self.installed.of_provider(source, name)
        } else {
            crates
        }
    }

    fn only(&self, source: &str, name: &str) -> Option<PathBuf> {
        let [path] = <[PathBuf; 1]>::try_from(self.find(source, name)).ok()?;
        Some(path)
    }

    /// The lock of the provider that the command line, the mapping or the only crate names.
    pub fn before_run(&self, input: &InputArguments, mapping: &Outline) -> Option<PathBuf> {
        let stated = input.name.as_deref().or(mapping.name());
        let name = stated
            .map(str::to_owned)
            .or_else(|| self.crates.only_name())?;
        let default = naming::default_address(&name);
        self.only(mapping.registry().unwrap_or(&default), &name)
    }

    /// Only the pipeline knows the provider's name, so its search sets `found`.
    pub fn into_lock(self, found: Arc<OnceLock<PathBuf>>) -> Lock {
        Lock::by_name(move |source, name| {
            let path = self.only(source, name)?;
            found.get_or_init(|| path.clone());
            Some(unused_lock::link_target(&model_file(&path)))
        })
    }
}

/// The folders that may have the lock of `gen install`. A new one goes into the first.
pub fn lock_folders(input: &InputArguments) -> Vec<PathBuf> {
    let inputs = input.mapping.iter().chain(input.spec.first());
    let mut folders = vec![files::root(input), Path::new("")];
    folders.dedup();
    folders.extend(inputs.filter_map(|file| file.parent()));
    folders.into_iter().map(Path::to_owned).collect()
}

/// For a command that has built `model` without a lock, unless `--lock` names one.
pub fn mention_differences(input: &InputArguments, model: &Provider) {
    if input.lock.is_none() {
        for lock in Locks::of(input).find(&model.registry, &model.name) {
            mention(&lock, model, input);
        }
    }
}

/// For a command that continues a lock of its own: that of the crate in `own`, or else that of `gen install`.
pub fn mention_other_crate(input: &InputArguments, model: &Provider, own: Option<&Path>) {
    let crates = Crates::of(input).find(&model.name);
    let is_continued = |folder: &PathBuf| {
        let mut continued = own.into_iter().chain(input.lock.as_deref());
        continued.any(|path| files::is_same(path, folder))
    };
    if crates.iter().any(is_continued) {
        return;
    }
    for folder in &crates {
        mention(folder, model, input);
    }
    if let (Some(project), Some(folder)) = (&input.project, own)
        && crates.is_empty()
        && folder.join(MODEL).is_file()
    {
        let note = Problem {
            sentence: format!(
                "other commands will not find the lock in {}",
                quoted(folder)
            ),
            help: format!(
                "if this is the project's crate, add `crate: {}` to {}",
                relative_folder(&project.root, folder).display(),
                quoted(&project.root.join(manifest::FILE))
            ),
        };
        report::message("note", &note, input.format);
    }
}

fn mention(path: &Path, model: &Provider, input: &InputArguments) {
    let lock = unused_lock::in_file(&model_file(path));
    let Some(locked) = lock.open(&model.name, &Sources::default(), &mut Sink::default()) else {
        let note = Problem {
            sentence: format!("the project's lock {} cannot be read", quoted(path)),
            help: "restore it from version control".to_owned(),
        };
        return report::message("note", &note, input.format);
    };
    let changes = differences(locked, model);
    let entries = evolve::entries(&changes);
    let Some(first) = entries.first() else {
        return;
    };
    let note = Problem {
        sentence: format!(
            "this provider differs from the project's lock {} by {}, such as: {}",
            quoted(path),
            report::count(changes.len(), "change"),
            first.sentence()
        ),
        help: format!(
            "to keep the lock's decisions, pass `--lock {}`",
            report::shell_word(path)
        ),
    };
    report::message("note", &note, input.format);
}

fn differences(locked: &Provider, model: &Provider) -> Vec<Change> {
    let mut changes = evolve::diff(locked, model);
    let has_types_of_old_provider =
        locked.extensions.beside.is_some() && model.extensions.beside.is_none();
    if has_types_of_old_provider {
        changes.retain(|change| {
            change.kind == "resource" && locked.resources.contains_key(&change.name)
        });
    }
    changes
}

fn model_file(lock: &Path) -> PathBuf {
    if lock.is_dir() {
        lock.join(MODEL)
    } else {
        lock.to_owned()
    }
}

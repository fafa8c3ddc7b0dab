//! Finds the lock of a project, and reports a provider that differs from it.
//!
//! The first of these is the lock:
//!
//! 1. The crate that the key `crate` of `gen.project.yaml` names.
//! 2. A crate in the project's folder, in `generated/terraform-provider-NAME` or in `terraform-provider-NAME`.
//! 3. The only crate in other subfolders, two levels down, except hidden ones, `target`, `vendor` and `node_modules`.
//! 4. The lock file of `gen install`.

use super::crates::{Crates, MODEL};
use super::remember::relative_folder;
use super::{Copies, Outline, files, manifest, quoted, used_lock};
use crate::cli::arguments::InputArguments;
use crate::cli::install::ProjectLocks;
use crate::cli::{report, unused_lock};
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::source::Sources;
use crate::{naming, replay};
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

/// The project's lock is its crate, or else the file of `gen install`. If they share one, the newer has the model.
pub struct Locks {
    crates: Crates,
    installed: ProjectLocks,
    shared: Option<Copies>,
}

impl Locks {
    pub fn of(input: &InputArguments) -> Self {
        Self {
            crates: Crates::of(input),
            installed: ProjectLocks::of(input),
            shared: Copies::shared(input),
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

    pub(super) fn newest(&self, lock: PathBuf) -> PathBuf {
        match &self.shared {
            Some(copies) => copies.newest_for(lock),
            None => lock,
        }
    }

    pub fn only_newest(&self, source: &str, name: &str) -> Option<PathBuf> {
        Some(self.newest(self.only(source, name)?))
    }

    /// The lock of the provider that the command line, the mapping or the only crate names.
    pub fn before_run(&self, input: &InputArguments, mapping: &Outline) -> Option<PathBuf> {
        let stated = input.name.as_deref().or(mapping.name());
        let name = stated
            .map(str::to_owned)
            .or_else(|| self.crates.only_name())?;
        let default = naming::default_address(&name);
        self.only_newest(mapping.registry().unwrap_or(&default), &name)
    }

    /// Only the pipeline knows the provider's name, so its search sets `found`.
    pub fn into_lock(self, found: Arc<OnceLock<PathBuf>>) -> Lock {
        Lock::by_name(move |source, name| self.model_file(source, name, &found))
    }

    /// The file with the model of the only lock, which it notes in `found`.
    pub(super) fn model_file(
        &self,
        source: &str,
        name: &str,
        found: &OnceLock<PathBuf>,
    ) -> Option<PathBuf> {
        let path = self.only(source, name)?;
        found.get_or_init(|| path.clone());
        Some(unused_lock::link_target(&model_file(&self.newest(path))))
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

/// The whole model in the lock of `--lock` or of the project. The pipeline reports a lock that cannot be read.
pub fn locked_model(input: &InputArguments, model: &Provider) -> Option<Provider> {
    if input.no_lock {
        return None;
    }
    let of_project = || Locks::of(input).only_newest(&model.registry, &model.name);
    let path = model_file(&input.lock.clone().or_else(of_project)?);
    // A stream has been read already.
    if !path.is_file() {
        return None;
    }
    let sources = Sources::default();
    let number = sources.read(&path).ok()?;
    replay::read(&sources, number, &mut Sink::default()).ok()
}

/// For a command that takes the project's lock: says why that may not be the one that the user expects.
pub fn mention_missed_lock(input: &InputArguments, model: &Provider) {
    let locks = Locks::of(input);
    if let Some(folder) = locks.crates.vacant() {
        let warning = Problem {
            sentence: format!("`crate` names {}, which has no crate", quoted(folder)),
            help: format!(
                "correct it in `{}`, unless the first crate is yet to be generated",
                manifest::FILE
            ),
        };
        report::message("warning", &warning, input.format);
    }
    if let [first, second, ..] = &locks.find(&model.registry, &model.name)[..] {
        let warning = Problem {
            sentence: format!(
                "no lock is used, because the project has several, such as {} and {}",
                quoted(first),
                quoted(second)
            ),
            help: format!(
                "pass `--lock PATH`, or set `crate: FOLDER` in `{}`",
                manifest::FILE
            ),
        };
        report::message("warning", &warning, input.format);
    }
    mention_other_name(input, model);
}

/// Locks are found by the provider's name, so a renamed provider has none.
pub fn mention_other_name(input: &InputArguments, model: &Provider) {
    let locks = Locks::of(input);
    let relies_on_project = input.project.is_some() && input.lock.is_none();
    if !relies_on_project || !locks.find(&model.registry, &model.name).is_empty() {
        return;
    }
    let others = [locks.crates.all(), locks.installed.all()].concat();
    if let Some(other) = others.first() {
        let warning = Problem {
            sentence: format!(
                "the lock {} is not used, because its provider is not named `{}`",
                quoted(other),
                model.name
            ),
            help: format!(
                "if it is the same provider, restore `provider.name`, or pass `--lock {}`",
                report::shell_word(other)
            ),
        };
        report::message("warning", &warning, input.format);
    }
}

/// For a command that has built `model` without a lock.
pub fn mention_differences(input: &InputArguments, model: &Provider) {
    for lock in Locks::of(input).find(&model.registry, &model.name) {
        mention(&lock, model, input);
    }
}

/// For a command that continues a lock of its own: that of the crate in `own`, or else that of `gen install`.
pub fn mention_other_crate(input: &InputArguments, model: &Provider, own: Option<&Path>) {
    let crates = Crates::of(input).find(&model.name);
    let is_continued = |folder: &PathBuf| {
        let mut continued = own
            .into_iter()
            .chain(used_lock(input).map(PathBuf::as_path));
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
        // Those commands would silently mean a fresh provider.
        report::message("warning", &note, input.format);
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
    let remedy = match input.no_lock {
        true => "omit `--no-lock`".to_owned(),
        false => format!("pass `--lock {}`", report::shell_word(path)),
    };
    let note = Problem {
        sentence: format!(
            "this provider differs from the project's lock {} by {}, such as: {}",
            quoted(path),
            report::count(changes.len(), "change"),
            first.sentence()
        ),
        help: format!("to keep the lock's decisions, {remedy}"),
    };
    report::message("note", &note, input.format);
}

pub(super) fn differences(locked: &Provider, model: &Provider) -> Vec<Change> {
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

pub(super) fn model_file(lock: &Path) -> PathBuf {
    if lock.is_dir() {
        lock.join(MODEL)
    } else {
        lock.to_owned()
    }
}

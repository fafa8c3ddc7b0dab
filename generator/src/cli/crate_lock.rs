//! Chooses the lock that `gen provider` continues: that of `--lock`, else the crate's `model.yaml`, else the project's
//! or the one that `gen install` wrote. The others are guarded as unused locks. A crate that shares its lock with
//! `gen install` continues the newer copy.

use super::arguments::{InputArguments, ProviderArguments};
use super::install::{self, ProjectLocks};
use super::project::{self, Copies, Crates};
use super::report;
use super::unused_lock::{self, UnusedLock};
use crate::diagnostic::Sink;
use crate::evolve::{Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::source::Sources;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

const MODEL: &str = "model.yaml";

/// The lock that a new crate takes over. Only the pipeline knows the provider's name, so its search sets this.
type TakenOver = Arc<Mutex<Option<PathBuf>>>;

/// All runs of `--watch` share it, so a change that is undone leaves no state upgrade behind.
pub struct CrateLock {
    pub lock: Lock,
    /// The crate's own copy, if `lock` is the newer one of `gen install`, with the path of that.
    older: Option<(Lock, PathBuf)>,
    taken_over: TakenOver,
    /// Whether an earlier run of `--watch` has reported on the locks.
    is_settled: bool,
}

impl CrateLock {
    pub fn choose(arguments: &ProviderArguments) -> Self {
        let taken_over = TakenOver::default();
        let mut lock = match &arguments.out {
            _ if arguments.input.lock.is_some() => project::lock(&arguments.input),
            _ if may_take_over(arguments) => of_crate_or_install(arguments, taken_over.clone()),
            Some(folder) => Lock::in_crate(folder),
            None => Crates::of(&arguments.input).into_lock(),
        };
        let older = newer_install(arguments).map(|path| {
            let own = std::mem::replace(&mut lock, only_for(&path));
            (own, path)
        });
        if arguments.input.no_lock {
            lock = lock.ignored();
        }
        if arguments.watch {
            lock = lock.reused();
        }
        lock.read_ahead(&project::likely_name(&arguments.input));
        Self {
            lock,
            older,
            taken_over,
            is_settled: false,
        }
    }

    fn taken_over(&self) -> Option<PathBuf> {
        self.taken_over.lock().ok()?.clone()
    }

    /// What the crate's changelog starts from: the crate's own model, even if the decisions come from a newer copy.
    pub fn baseline(&self, model: &Provider) -> Lock {
        let Some((own, _)) = &self.older else {
            return self.lock.clone();
        };
        own.open(&model.name, &Sources::default(), &mut Sink::default());
        own.clone()
    }

    /// For a run that has written the crate into `folder`.
    pub fn note_written(&self, input: &InputArguments, folder: &Path) {
        Copies::note_written(input, folder, self.taken_over().is_some());
    }

    /// Reports which lock the crate takes over, once the pipeline has run. A damaged lock is an error.
    pub fn announce(&self, input: &InputArguments) -> Result<(), Problem> {
        if let Some((_, newer)) = &self.older {
            return install::check_lock(newer);
        }
        let Some(path) = self.taken_over().filter(|_| !self.is_settled) else {
            return Ok(());
        };
        // Only the lock of an install has a checksum.
        if !path.ends_with(MODEL) {
            install::check_lock(&path)?;
        }
        let note = format!(
            "the new crate takes over the names and state upgrades of `{}`",
            path.display()
        );
        report::note(&crate::diagnostic::harmless(&note), input.format);
        Ok(())
    }

    /// Warns of each lock of the provider that `model` breaks without having read it, and keeps a copy of the one that
    /// writing into `folder` replaces. The run has already `reported` some changes.
    pub fn guard_others(
        &mut self,
        arguments: &ProviderArguments,
        model: &Provider,
        folder: &Path,
        reported: &[Change],
    ) -> Result<(), Problem> {
        if self.is_settled {
            return Ok(());
        }
        let input = &arguments.input;
        let own = folder.join(MODEL);
        let is_bypassed = input.no_lock || input.lock.is_some();
        if is_bypassed
            && own.is_file()
            && !unused_lock::is_named(&own, input)
            && let Some(unused) = UnusedLock::compare(&own, model, reported)
        {
            match arguments.check || arguments.print {
                true => unused.warn("nothing is lost", input),
                false => unused.keep_copy(input)?,
            }
        }

        let installed = ProjectLocks::of(input).find(&model.registry, &model.name);
        let taken_over = self.taken_over();
        if installed.len() > 1 && may_take_over(arguments) && !own.exists() && taken_over.is_none()
        {
            report::message("warning", &ambiguity(&installed), input.format);
        }
        // The next install reports what it breaks.
        let shared = Copies::shared(input).filter(|copies| copies.has(folder));
        for path in installed.iter().filter(|_| shared.is_none()) {
            if Some(path) != taken_over.as_ref()
                && !unused_lock::is_named(path, input)
                && let Some(unused) = UnusedLock::compare(path, model, reported)
            {
                unused.warn("delete the file", input);
            }
        }
        self.is_settled = true;
        Ok(())
    }
}

/// The lock of `gen install`, if it is the newer copy of this crate's, and no flag decides.
fn newer_install(arguments: &ProviderArguments) -> Option<PathBuf> {
    let input = &arguments.input;
    if input.no_lock || input.lock.is_some() || arguments.model.is_some() {
        return None;
    }
    let copies = Copies::shared(input)?;
    let folder = match &arguments.out {
        Some(folder) => folder.clone(),
        None => Crates::of(input).default_folder(input.name.as_deref().unwrap_or(copies.name())),
    };
    copies
        .newer_install()
        .filter(|_| copies.has(&folder))
        .cloned()
}

/// Whether no flag decides the lock, and `--out` has none.
fn may_take_over(arguments: &ProviderArguments) -> bool {
    let has_own = (arguments.out.as_ref()).is_some_and(|folder| folder.join(MODEL).exists());
    !has_own
        && !arguments.input.no_lock
        && arguments.input.lock.is_none()
        && arguments.model.is_none()
}

/// The lock in the file at `path`, unless the provider has got another name.
fn only_for(path: &Path) -> Lock {
    let path = unused_lock::link_target(path);
    Lock::by_name(move |_, name| install::is_lock_of(&path, name).then(|| path.clone()))
}

fn of_crate_or_install(arguments: &ProviderArguments, taken_over: TakenOver) -> Lock {
    // A command line that names the document and the folder may mean a second crate beside the first.
    let of_project =
        (arguments.input.project.as_ref()).map(|_| project::first_lock(&arguments.input));
    let installs = ProjectLocks::of(&arguments.input);
    let crates = Crates::of(&arguments.input);
    let out = arguments.out.clone();
    Lock::by_name(move |source, name| {
        let default = || crates.default_folder(name);
        let own = out.clone().unwrap_or_else(default).join(MODEL);
        let other = match own.exists() {
            true => None,
            false => (of_project.as_ref().and_then(|find| find(source, name)))
                .or_else(|| installs.only(source, name)),
        };
        let path = other.as_deref().map_or(own, unused_lock::link_target);
        *taken_over.lock().ok()? = other;
        Some(path)
    })
}

fn ambiguity(locks: &[PathBuf]) -> Problem {
    let paths = Vec::from_iter(locks.iter().map(|path| format!("`{}`", path.display())));
    Problem {
        sentence: format!(
            "the project has several locks of this provider, so the new crate takes over none: {}",
            paths.join(", ")
        ),
        help: "run again with `--lock` and the one whose provider has last written your state"
            .to_owned(),
    }
}

//! Decides which provider a command means, by choosing its lock.
//!
//! `--lock` names one, and `--no-lock` gives the fresh provider. Otherwise every command searches for the project's.

use super::locks::{self, Locks};
use super::{Crates, announce_file};
use crate::cli::arguments::InputArguments;
use crate::cli::unused_lock;
use crate::evolve::Lock;
use crate::model::Provider;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Once, OnceLock};

/// The project's lock, once the pipeline has searched for it: only that knows the provider's name.
#[derive(Clone, Debug)]
pub struct Found {
    path: Arc<OnceLock<PathBuf>>,
    announcement: Arc<Once>,
}

impl Default for Found {
    fn default() -> Self {
        Self {
            path: Arc::default(),
            announcement: Arc::new(Once::new()),
        }
    }
}

/// Whether no flag chooses the lock, so that the command takes the project's.
pub fn follows_lock(input: &InputArguments) -> bool {
    input.lock.is_none() && !input.no_lock
}

/// The lock of the provider that the command means.
pub fn lock(input: &InputArguments) -> Lock {
    let lock = match &input.lock {
        Some(path) => lock_at(path),
        None if input.no_lock => Crates::of(input).into_lock().ignored(),
        None => Locks::of(input).into_lock(input.found_lock.path.clone()),
    };
    lock.updating(&input.update)
}

/// The lock of a crate's folder, or in a file.
pub fn lock_at(path: &Path) -> Lock {
    match path.is_dir() {
        true => Lock::in_crate(path),
        false => unused_lock::in_file(path),
    }
}

/// Like [`lock`], for a command that touches no user's state. A change that lacks a state upgrade can then be reviewed
/// and tested before `gen provider` asks for the upgrade.
pub fn lock_without_state(input: &InputArguments) -> Lock {
    match input.lock {
        Some(_) => lock(input),
        None => lock(input).previewed(),
    }
}

/// For a command that writes a lock of its own, and has none yet: finds the project's by source address and name.
pub fn first_lock(input: &InputArguments) -> impl Fn(&str, &str) -> Option<PathBuf> + use<> {
    let search = follows_lock(input).then(|| (Locks::of(input), input.found_lock.path.clone()));
    move |source, name| {
        let (locks, found) = search.as_ref()?;
        locks.model_file(source, name, found)
    }
}

/// The crate or the file that `--lock` names, or that the pipeline has found for [`lock`].
pub fn used_lock(input: &InputArguments) -> Option<&PathBuf> {
    input.lock.as_ref().or(input.found_lock.path.get())
}

/// The same, if it is a crate. A lock file has no hooks, overrides or tests.
pub fn locked_crate(input: &InputArguments) -> Option<&PathBuf> {
    used_lock(input).filter(|path| path.is_dir())
}

/// Names the project's lock, once, if the pipeline has used it.
pub fn announce_lock(input: &InputArguments) {
    let found = &input.found_lock;
    if let Some(path) = found.path.get() {
        let announce = || announce_file("lock", &Locks::of(input).newest(path.clone()), input);
        found.announcement.call_once(announce);
    }
}

/// Reports why `model`, which was built under [`lock`], may not be the provider that the user expects.
pub fn mention_other_provider(input: &InputArguments, model: &Provider) {
    if follows_lock(input) {
        locks::mention_missed_lock(input, model);
    } else if input.no_lock {
        locks::mention_differences(input, model);
    }
}

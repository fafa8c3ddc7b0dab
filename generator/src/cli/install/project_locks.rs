//! Finds the lock of an install for the other commands. A new crate takes it over.

use super::address::Address;
use super::lock_file;
use crate::cli::arguments::InputArguments;
use crate::cli::project;
use crate::source::top_level_value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Searches a project for the locks that `gen install` has written.
pub struct ProjectLocks {
    folders: Vec<PathBuf>,
    /// A lock may be in a subfolder of this, beside the file of `--out`, such as `infra/prod/versions.tf`.
    root: PathBuf,
}

impl ProjectLocks {
    pub fn of(input: &InputArguments) -> Self {
        Self {
            folders: project::lock_folders(input),
            root: project::root(input).to_owned(),
        }
    }

    /// The different locks of the provider with this source address and name. Subfolders count only if the project's
    /// own folders have none.
    pub fn find(&self, source: &str, name: &str) -> Vec<PathBuf> {
        let mut locks = locks_in(&self.folders, source, name);
        if locks.is_empty() {
            locks = locks_in(&project::subfolders(&self.root), source, name);
        }
        let mut contents = BTreeSet::new();
        locks.retain(|path| contents.insert(std::fs::read(path).ok()));
        locks
    }

    /// Like [`Self::find`], without the locks of a provider that has another name.
    pub fn of_provider(&self, source: &str, name: &str) -> Vec<PathBuf> {
        let mut locks = self.find(source, name);
        locks.retain(|path| is_lock_of(path, name));
        locks
    }

    /// The locks in the project's own folders, whatever their providers are named.
    pub fn all(&self) -> Vec<PathBuf> {
        let mut locks = lock_files(&self.folders);
        locks.retain(|path| lock_file::is_lock(path));
        locks
    }

    /// The lock of the provider `name`, if there is no choice.
    pub fn only(&self, source: &str, name: &str) -> Option<PathBuf> {
        let [path] = <[PathBuf; 1]>::try_from(self.find(source, name)).ok()?;
        is_lock_of(&path, name).then_some(path)
    }
}

/// A lock without a name is damaged, which the caller reports.
pub fn is_lock_of(path: &Path, name: &str) -> bool {
    provider_name(path).is_none_or(|other| other == name)
}

fn lock_files(folders: &[PathBuf]) -> Vec<PathBuf> {
    let mut all = Vec::new();
    for folder in folders {
        let entries = super::sorted_entries(&Path::new(".").join(folder));
        let names = entries.iter().filter_map(|path| path.file_name()?.to_str());
        let names = names.filter(|name| name.ends_with(".lock.yaml"));
        let folder = folder.strip_prefix(".").unwrap_or(folder);
        all.extend(names.map(|name| folder.join(name)));
    }
    all.retain(|path| path.is_file());
    all
}

/// The locks of the address, or else those that the provider had under other addresses.
fn locks_in(folders: &[PathBuf], source: &str, name: &str) -> Vec<PathBuf> {
    let own_name = Address::parse(source).map(|address| address.file_name(lock_file::ENDING));
    let (own, mut others): (Vec<_>, Vec<_>) = lock_files(folders)
        .into_iter()
        .partition(|path| own_name.as_ref().is_ok_and(|own| path.ends_with(own)));
    if !own.is_empty() {
        return own;
    }
    others.retain(|path| {
        provider_name(path).is_some_and(|other| other == name) && lock_file::is_lock(path)
    });
    others
}

/// A YAML formatter may have quoted it.
fn provider_name(lock: &Path) -> Option<String> {
    let value = top_level_value(lock, "name")?;
    Some(value.trim_matches(['"', '\'']).to_owned())
}

//! Finds the lock of an install for the other commands, which keep its mapping version.

use super::address::Address;
use super::lock_file;
use crate::cli::arguments::InputArguments;
use crate::evolve::Lock;
use crate::source::top_level_value;
use std::path::{Path, PathBuf};

/// They hold other people's files, and many of them.
const FOREIGN_FOLDERS: [&str; 3] = ["node_modules", "target", "vendor"];
const MOST_SUBFOLDERS: usize = 200;

/// The current folder, and those of the mapping and the document.
pub(super) fn folders(input: &InputArguments) -> Vec<PathBuf> {
    let files = input.mapping.iter().chain(input.spec.first());
    let parents = files.filter_map(|file| file.parent());
    let all = [Path::new("")].into_iter().chain(parents);
    all.map(Path::to_owned).collect()
}

/// The lock that `gen install` has written for the provider, if the project has one.
pub fn installed(input: &InputArguments) -> Lock {
    let folders = folders(input);
    Lock::by_name(move |source, name| {
        let address = Address::parse(source).ok()?;
        existing(&folders, &address)
            .or_else(|| of_former_address(&folders, &address, name))
            .or_else(|| beside_configuration(&address))
    })
}

fn existing(folders: &[PathBuf], address: &Address) -> Option<PathBuf> {
    let path = lock_file::path(folders, address);
    path.is_file().then_some(path)
}

fn of_former_address(folders: &[PathBuf], address: &Address, name: &str) -> Option<PathBuf> {
    let path = lock_file::of_other_address(folders, address)?;
    (top_level_value(&path, "name")? == name).then_some(path)
}

/// A new lock goes beside the file of `--out`, such as `infra/prod/versions.tf`, a flag that only `gen install` has.
fn beside_configuration(address: &Address) -> Option<PathBuf> {
    let children = subfolders(Path::new("."));
    let grandchildren = children.iter().flat_map(|child| subfolders(child));
    let all = Vec::from_iter(children.iter().cloned().chain(grandchildren));
    existing(&all, address)
}

fn subfolders(folder: &Path) -> Vec<PathBuf> {
    let is_own = |entry: &std::fs::DirEntry| {
        let name = entry.file_name();
        let name = name.to_string_lossy();
        entry.file_type().is_ok_and(|kind| kind.is_dir())
            && !name.starts_with('.')
            && !FOREIGN_FOLDERS.contains(&&*name)
    };
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths = Vec::from_iter(entries.filter(is_own).map(|entry| entry.path()));
    paths.sort();
    paths.truncate(MOST_SUBFOLDERS);
    paths
}

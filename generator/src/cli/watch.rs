//! `--watch`: runs again when an input changes.
//!
//! It polls. Events of the file system do not cross container and network mounts, and a watch on a
//! file ends when an editor saves by renaming.

use super::arguments::Format;
use super::report;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

const INTERVAL: Duration = Duration::from_millis(20);

/// Calls `run` now and after every change. `run` adds the paths that it tried to read, also when it fails.
pub fn repeat(format: Format, mut run: impl FnMut(&mut Vec<PathBuf>)) -> ! {
    // Never forget a path: a run that fails early does not reach all files.
    let mut watched = BTreeSet::new();
    loop {
        let (start, mut read) = (Instant::now(), Vec::new());
        let (before, mut seen) = (SystemTime::now(), stamps(&watched));
        run(&mut read);
        let folders: Vec<_> = read
            .iter()
            .map(|file| Path::new(".").join(file).with_file_name(""))
            .collect();
        for path in read.into_iter().chain(folders) {
            if watched.insert(path.clone()) {
                // A file that is saved while it is read for the first time counts as changed.
                let stamp = Stamp::of(&path).filter(|stamp| !stamp.is_after(before));
                seen.insert((path, stamp));
            }
        }
        if format == Format::Text {
            report::err(&format!(
                "took {} ms; watching for changes (Ctrl-C to stop)\n",
                start.elapsed().as_millis()
            ));
        }
        wait_for_change(&watched, &seen);
    }
}

/// Waits until two consecutive polls find the same change: a save may be several writes.
fn wait_for_change(watched: &BTreeSet<PathBuf>, seen: &Stamps) {
    let mut last = stamps(watched);
    loop {
        std::thread::sleep(INTERVAL);
        let now = stamps(watched);
        if now == last && now != *seen {
            return;
        }
        last = now;
    }
}

type Stamps = BTreeSet<(PathBuf, Option<Stamp>)>;

fn stamps(paths: &BTreeSet<PathBuf>) -> Stamps {
    paths
        .iter()
        .map(|path| (path.clone(), Stamp::of(path)))
        .collect()
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Stamp {
    File(SystemTime, u64),
    /// The YAML and JSON files in a folder: a new one may be a mapping, or match an `include`.
    Folder(BTreeSet<PathBuf>),
    /// Everything below the folder of hand-written pages.
    Tree(Stamps),
}

impl Stamp {
    fn tree(path: &Path) -> Option<Self> {
        let metadata = path.symlink_metadata().ok()?;
        if !metadata.is_dir() {
            return Some(Self::File(metadata.modified().ok()?, metadata.len()));
        }
        let entries = path.read_dir().ok()?.flatten();
        Some(Self::Tree(
            entries
                .map(|entry| (entry.path(), Self::tree(&entry.path())))
                .collect(),
        ))
    }

    fn is_after(&self, time: SystemTime) -> bool {
        match self {
            Self::File(saved, _) => *saved > time,
            Self::Folder(_) => false,
            Self::Tree(all) => all
                .iter()
                .flat_map(|(_, one)| one)
                .any(|one| one.is_after(time)),
        }
    }

    fn of(path: &Path) -> Option<Self> {
        // A pipe is read only once.
        let metadata = path
            .metadata()
            .ok()
            .filter(|found| found.is_file() || found.is_dir())?;
        if !metadata.is_dir() {
            return Some(Self::File(metadata.modified().ok()?, metadata.len()));
        }
        if path.ends_with(crate::files::HANDWRITTEN) {
            return Self::tree(path);
        }
        let is_document = |path: &PathBuf| {
            path.extension()
                .is_some_and(|ending| ending == "yaml" || ending == "yml" || ending == "json")
        };
        let entries = path.read_dir().ok()?.flatten().map(|entry| entry.path());
        Some(Self::Folder(entries.filter(is_document).collect()))
    }
}

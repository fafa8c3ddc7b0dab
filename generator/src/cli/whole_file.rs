//! Writes a user's file whole or not at all, and lets the commands that edit one take turns.
//!
//! An edit is `take_turn`, then the read, then `write`, so that it applies to the file as it is then.

use crate::files::Problem;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use tempfile::NamedTempFile;
use tfsdk_conventions::text::Encoding;

/// As many as Linux follows.
const MOST_LINKS: usize = 40;

/// The folder of [`keep_turn`].
static KEPT: OnceLock<File> = OnceLock::new();

/// Replaces the file in one step, so that a kill or a full disk leaves the old text or the new one. The file keeps its
/// permissions, and a symbolic link to it stays.
pub fn write(path: &Path, text: impl AsRef<[u8]>) -> Result<(), String> {
    write_all(&[(path, text.as_ref())])
}

/// Like [`write`], in the encoding that the file has.
pub fn rewrite(path: &Path, text: &str) -> Result<(), String> {
    write(path, encoded_like(path, text))
}

/// `text` in the encoding that the file has.
pub fn encoded_like(path: &Path, text: &str) -> Vec<u8> {
    Encoding::of(&fs::read(path).unwrap_or_default()).encode(text)
}

/// Like [`write`], and replaces no file before the disk has taken all texts.
pub fn write_all(files: &[(&Path, &[u8])]) -> Result<(), String> {
    let failed = |path: &Path, error| format!("`{}` cannot be written: {error}", path.display());
    let mut staged = Vec::new();
    for (path, text) in files {
        // A device or a pipe, such as `/dev/stdout`, cannot be replaced.
        if path.exists() && !path.is_file() {
            fs::write(path, text).map_err(|error| failed(path, error))?;
        } else {
            staged.push((
                path,
                stage(path, text).map_err(|error| failed(path, error))?,
            ));
        }
    }
    for (path, file) in staged {
        let moved = file.persist(target(path));
        moved.map_err(|moved| failed(path, moved.error))?;
    }
    Ok(())
}

/// A temporary file beside the target, with the text and the target's permissions.
fn stage(path: &Path, text: &[u8]) -> io::Result<NamedTempFile> {
    let existing = fs::metadata(path).ok();
    let mode = if existing.is_some() { 0o600 } else { 0o666 };
    let mut file = tempfile::Builder::new()
        .prefix(".gen-")
        .suffix(".tmp")
        .permissions(fs::Permissions::from_mode(mode))
        .tempfile_in(folder_of(&target(path)))?;
    if let Some(existing) = existing {
        // A rename would also replace a file that is read-only.
        File::options().append(true).open(path)?;
        // Only root may give a file away, and some file systems have no permissions.
        let _ = std::os::unix::fs::fchown(&file, Some(existing.uid()), Some(existing.gid()));
        let _ = file.as_file().set_permissions(existing.permissions());
    }
    file.as_file_mut().write_all(text)?;
    file.as_file().sync_data()?;
    Ok(file)
}

/// The file that a symbolic link leads to, which need not exist.
fn target(path: &Path) -> PathBuf {
    let next = |link: &PathBuf| Some(folder_of(link).join(link.read_link().ok()?));
    let chain = std::iter::successors(Some(path.to_owned()), next);
    chain.take(MOST_LINKS).last().unwrap_or_default()
}

fn folder_of(path: &Path) -> &Path {
    let folder = path.parent().filter(|one| !one.as_os_str().is_empty());
    folder.unwrap_or(Path::new("."))
}

/// Keeps another `gen` that changes the file from reading it until the result is dropped. The lock is the folder's,
/// because a write replaces the file, so a command holds one turn at a time. A file system without locks goes without.
#[must_use]
pub fn take_turn(path: &Path) -> Option<File> {
    let folder = File::open(folder_of(&target(path))).ok()?;
    if KEPT.get().is_some_and(|kept| is_same_file(kept, &folder)) {
        return None;
    }
    folder.lock().ok().map(|()| folder)
}

/// Takes the turn of `folder` until the process ends, for a command that reads and writes several of its files.
/// `on_wait` is called if another `gen` has the turn.
pub fn keep_turn(folder: &Path, on_wait: impl FnOnce()) {
    let Ok(folder) = File::open(Path::new(".").join(folder)) else {
        return;
    };
    if matches!(folder.try_lock(), Err(fs::TryLockError::WouldBlock)) {
        on_wait();
        let _ = folder.lock();
    }
    let _ = KEPT.set(folder);
}

fn is_same_file(first: &File, second: &File) -> bool {
    let identity = |file: &File| {
        let metadata = file.metadata().ok()?;
        Some((metadata.dev(), metadata.ino()))
    };
    identity(first) == identity(second)
}

/// Creates the folder of the file, if it is missing.
pub fn create_folder(path: &Path) -> Result<(), String> {
    let folder = folder_of(path);
    fs::create_dir_all(folder)
        .map_err(|error| format!("`{}` cannot be created: {error}", folder.display()))
}

/// Adds the `help` to the error of a write.
pub fn with_help(help: &str) -> impl Fn(String) -> Problem + Copy {
    move |sentence| Problem {
        sentence,
        help: help.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_keeps_its_permissions_and_the_link_to_it() {
        let folder = tempfile::tempdir().expect("a folder");
        let (link, file) = (folder.path().join("link"), folder.path().join("file"));
        std::os::unix::fs::symlink("file", &link).expect("a link");
        write(&link, "first").expect("written");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o662)).expect("changed");
        write(&link, "second").expect("written");
        assert!(link.is_symlink());
        assert_eq!(fs::read_to_string(&file).expect("read"), "second");
        assert_eq!(fs::metadata(&file).expect("found").mode() & 0o777, 0o662);
    }

    #[test]
    fn no_file_is_written_if_one_cannot_be() {
        let folder = tempfile::tempdir().expect("a folder");
        let (first, second) = (folder.path().join("a"), folder.path().join("missing/b"));
        assert!(write_all(&[(&first, b"a"), (&second, b"b")]).is_err());
        assert_eq!(fs::read_dir(folder.path()).expect("listed").count(), 0);
    }
}

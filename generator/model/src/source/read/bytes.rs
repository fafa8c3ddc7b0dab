//! Reads the bytes of a file, a pipe or standard input, up to the size limit.

use super::unreadable;
use crate::diagnostic::Diagnostic;
use crate::source::limits;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, IsTerminal, Read};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// The path of standard input in messages.
pub const STDIN: &str = "<stdin>";

/// A pipe can be read once per process, but `--watch` loads its inputs repeatedly.
static DRAINED: Mutex<BTreeMap<PathBuf, Bytes>> = Mutex::new(BTreeMap::new());

type Bytes = Result<Vec<u8>, Box<Diagnostic>>;

/// The path that stands for `path` if that is a stream. Anonymous streams get one in the current
/// folder, so that relative references start there.
pub fn stream_name(path: &Path) -> Option<PathBuf> {
    if ["-", "/dev/stdin", "/dev/fd/0"]
        .iter()
        .any(|name| path.as_os_str() == *name)
    {
        return Some(STDIN.into());
    }
    if let Ok(number) = path
        .strip_prefix("/dev/fd")
        .or(path.strip_prefix("/proc/self/fd"))
    {
        return Some(format!("<pipe {}>", number.display()).into());
    }
    let kind = path.metadata().ok()?.file_type();
    (!kind.is_file() && !kind.is_dir()).then(|| path.to_owned())
}

pub(super) fn of_stream(path: &Path, name: &Path) -> Bytes {
    let mut drained = DRAINED.lock().unwrap_or_else(PoisonError::into_inner);
    let bytes = drained
        .entry(name.to_owned())
        .or_insert_with(|| match name == Path::new(STDIN) {
            true => drain(io::stdin(), name),
            false => drain(
                File::open(path).map_err(|error| failed(path, &error))?,
                name,
            ),
        });
    bytes.clone()
}

fn drain(stream: impl Read + IsTerminal, name: &Path) -> Bytes {
    if stream.is_terminal() {
        let message = format!("`{}` is a terminal", name.display());
        return Err(unreadable(
            message,
            "pipe the file into the command, or give its path",
        ));
    }
    let mut bytes = Vec::new();
    let length = stream.take(limits::BYTES + 1).read_to_end(&mut bytes);
    check_size(name, length.map_err(|error| failed(name, &error))? as u64)?;
    bytes.shrink_to_fit();
    Ok(bytes)
}

pub(super) fn of_file(path: &Path) -> Bytes {
    let metadata = path.metadata().map_err(|error| failed(path, &error))?;
    if !metadata.is_file() {
        let what = match metadata.is_dir() {
            true => "a folder",
            false => "not a regular file",
        };
        let message = format!("`{}` is {what}", path.display());
        return Err(unreadable(message, "use the path of a YAML or JSON file"));
    }
    check_size(path, metadata.len())?;
    std::fs::read(path).map_err(|error| failed(path, &error))
}

fn check_size(path: &Path, length: u64) -> Result<(), Box<Diagnostic>> {
    if length > limits::BYTES {
        let message = format!(
            "`{}` is larger than {} MB",
            path.display(),
            limits::BYTES >> 20
        );
        return Err(unreadable(
            message,
            "split the document, or remove its examples",
        ));
    }
    Ok(())
}

fn failed(path: &Path, error: &io::Error) -> Box<Diagnostic> {
    let (cause, help) = match error.kind() {
        io::ErrorKind::NotFound => (
            "there is no such file",
            "correct the path, or create the file",
        ),
        io::ErrorKind::PermissionDenied => {
            ("permission denied", "check the permissions of the file")
        }
        _ => (
            &*error.to_string(),
            "check that the path names a readable file",
        ),
    };
    unreadable(format!("cannot read `{}`: {cause}", path.display()), help)
}

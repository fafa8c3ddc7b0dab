//! Reads the output folder before writing: recognises generated files, and refuses links and special files.

use super::has_marker;
use std::collections::BTreeSet;
use std::fmt;
use std::io::{ErrorKind, Read as _};
use std::path::{Path, PathBuf};

/// A failure or warning without a source location, such as an I/O error: one sentence, and advice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub sentence: String,
    pub help: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}\nhelp: {}", self.sentence, self.help)
    }
}

impl std::error::Error for Problem {}

impl Problem {
    /// An internal error of `gen`.
    pub fn bug(what: &str) -> Self {
        Self {
            sentence: format!("this is a bug in gen: {what}"),
            help: "please report it with the document".to_owned(),
        }
    }
}

pub(super) fn failed(what: &str, path: &Path, error: &std::io::Error) -> Problem {
    Problem {
        sentence: format!("cannot {what} `{}`: {error}", path.display()),
        help: "check the path, its permissions and the free space, then run the command again"
            .to_owned(),
    }
}

/// Fails if any file to overwrite is `foreign`, that is, lacks the `@generated` marker.
pub(super) fn refuse_foreign(folder: &Path, foreign: &[String]) -> Result<(), Problem> {
    if foreign.is_empty() {
        return Ok(());
    }
    Err(Problem {
        sentence: format!(
            "cannot overwrite `{}` in `{}`: without the `@generated` line it may be yours",
            foreign.join("`, `"),
            folder.display()
        ),
        help: "move or delete it, or give another folder with `--out`; nothing was written"
            .to_owned(),
    })
}

fn begins_with_marker(path: &Path) -> Result<bool, Problem> {
    let read = || -> std::io::Result<Vec<u8>> {
        let mut start = Vec::new();
        std::fs::File::open(path)?
            .take(512)
            .read_to_end(&mut start)?;
        Ok(start)
    };
    match read() {
        Ok(start) => Ok(has_marker(&String::from_utf8_lossy(&start))),
        // An unreadable file is not ours, and another run may have removed it by now.
        Err(error)
            if matches!(
                error.kind(),
                ErrorKind::PermissionDenied | ErrorKind::NotFound
            ) =>
        {
            Ok(false)
        }
        Err(error) => Err(failed("read", path, &error)),
    }
}

/// Read access to the output folder.
pub(super) struct OutputFolder {
    pub folder: PathBuf,
    /// The folder does not exist yet.
    pub is_new: bool,
    /// Path prefixes that are known to be unobstructed.
    checked: BTreeSet<String>,
}

impl OutputFolder {
    pub fn new(folder: &Path) -> Result<Self, Problem> {
        ensure_folder_possible(folder)?;
        Ok(Self {
            folder: folder.to_owned(),
            is_new: folder.symlink_metadata().is_err(),
            checked: BTreeSet::new(),
        })
    }

    pub fn file(&mut self, path: &str) -> Result<Option<Existing>, Problem> {
        if self.is_new {
            return Ok(None);
        }
        ensure_unobstructed(&self.folder, path, &mut self.checked)?;
        let full = self.folder.join(path);
        match std::fs::read(&full) {
            Ok(bytes) => Ok(Some(Existing::new(bytes))),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(failed("read", &full, &error)),
        }
    }

    /// Whether `path` is a regular file with the marker, and is reached without a symbolic link.
    pub fn is_generated(&mut self, path: &str) -> Result<bool, Problem> {
        Ok(
            ensure_unobstructed(&self.folder, path, &mut self.checked).is_ok()
                && begins_with_marker(&self.folder.join(path))?,
        )
    }
}

pub(super) struct Existing {
    /// With LF line endings, so that a checkout with `core.autocrlf` equals what was generated.
    pub text: String,
    pub has_crlf: bool,
    pub is_utf8: bool,
}

impl Existing {
    fn new(bytes: Vec<u8>) -> Self {
        let decoded = String::from_utf8(bytes);
        let is_utf8 = decoded.is_ok();
        let text =
            decoded.unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned());
        Self {
            has_crlf: text
                .split_once('\n')
                .is_some_and(|(first, _)| first.ends_with('\r')),
            text: with_lf(text),
            is_utf8,
        }
    }
}

pub(super) fn with_lf(text: String) -> String {
    match text.contains('\r') {
        true => text.replace("\r\n", "\n"),
        false => text,
    }
}

/// Fails if the folder, or its nearest existing ancestor, is a file or a broken link.
fn ensure_folder_possible(folder: &Path) -> Result<(), Problem> {
    let mut ancestors = folder.ancestors();
    let Some(first) = ancestors.find(|ancestor| ancestor.symlink_metadata().is_ok()) else {
        return Ok(());
    };
    let shown = first.display();
    match first.metadata() {
        Ok(metadata) if metadata.is_dir() => Ok(()),
        Ok(_) => Err(Problem {
            sentence: format!("`{shown}` is a file, not a folder"),
            help: "give the folder of the crate with `--out`; it is created if missing"
                .to_owned(),
        }),
        Err(error) if error.kind() == ErrorKind::NotFound => Err(Problem {
            sentence: format!("`{shown}` is a broken symbolic link"),
            help: "create the link's target folder, remove the link, or give another folder with `--out`"
                .to_owned(),
        }),
        Err(error) => Err(failed("look at", first, &error)),
    }
}

/// No file is written through a symbolic link below the folder, and nothing but a regular file is
/// opened: a pipe would never end. `checked` holds the parts that are known to be neither.
fn ensure_unobstructed(
    folder: &Path,
    path: &str,
    checked: &mut BTreeSet<String>,
) -> Result<(), Problem> {
    let ends = path.match_indices('/').map(|(end, _)| end);
    for end in ends.chain([path.len()]) {
        let part = &path[..end];
        if checked.contains(part) {
            continue;
        }
        let full = folder.join(part);
        let Ok(metadata) = full.symlink_metadata() else {
            continue;
        };
        let kind = metadata.file_type();
        let is_whole = part.len() == path.len();
        let (what, in_the_way) = match () {
            () if kind.is_symlink() => ("a symbolic link", "link"),
            () if is_whole && kind.is_dir() => ("a folder, and a file must be written", "folder"),
            () if is_whole && !kind.is_file() => ("not a regular file", "entry"),
            () if !is_whole && kind.is_file() => ("a file, not a folder", "file"),
            () if !is_whole && !kind.is_dir() => ("not a folder", "entry"),
            () => {
                checked.insert(part.to_owned());
                continue;
            }
        };
        return Err(Problem {
            sentence: format!("`{}` is {what}", full.display()),
            help: format!("move or remove the {in_the_way}, or give another folder with `--out`"),
        });
    }
    Ok(())
}

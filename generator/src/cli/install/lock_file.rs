//! Reads and writes `NAMESPACE_NAME.lock.yaml`, in which `gen install` records a provider's newest version in the
//! user's project: a header with a checksum, and that version's model.

use super::address::Address;
use super::version::Version;
use crate::cli::whole_file;
use crate::diagnostic::Sink;
use crate::files::Problem;
use crate::replay;
use crate::source::{self, Sources};
use std::io;
use std::path::{Path, PathBuf};

pub const ENDING: &str = "lock.yaml";

const NOTICE: &str = "# Written by `gen install`. Commit it, and do not edit it.\n";

pub struct LockFile {
    pub version: Version,
    /// The release of `gen`, as `gen --version` prints it.
    pub release: String,
    /// As YAML.
    pub model: String,
}

/// The only lock in the `folders` of a provider with this name and any namespace or host.
pub fn of_other_address(folders: &[PathBuf], address: &Address) -> Option<PathBuf> {
    let ending = format!("_{}.lock.yaml", address.name);
    folders.iter().find_map(|folder| {
        let entries = super::sorted_entries(&Path::new(".").join(folder)).into_iter();
        let names = entries.filter_map(|path| Some(path.file_name()?.to_str()?.to_owned()));
        let mut names = names.filter(|name| name.ends_with(&ending));
        names
            .next()
            .filter(|_| names.next().is_none())
            .map(|name| folder.join(name))
    })
}

/// Whether the file has the notice of `gen install`, damaged or not.
pub fn is_lock(path: &Path) -> bool {
    std::fs::read_to_string(path).is_ok_and(|text| text.contains(NOTICE.trim_end()))
}

/// Verifies the checksum for another command: a truncated model would still be valid YAML.
pub fn check_lock(path: &Path) -> Result<(), Problem> {
    LockFile::read(path).map(drop).map_err(|problem| Problem {
        sentence: problem.sentence,
        help: "restore it from version control, or delete it if no state depends on the provider"
            .to_owned(),
    })
}

/// Why no file can be added to the folder of `path`, which exists.
pub fn obstacle(path: &Path) -> Option<io::Error> {
    let folder = Path::new(".").join(path.with_file_name(""));
    tempfile::tempfile_in(&folder)
        .err()
        .filter(|_| folder.is_dir())
}

impl LockFile {
    pub fn read(path: &Path) -> Result<Option<Self>, Problem> {
        let damaged = |what: String| {
            Problem {
            sentence: format!("the lock `{}` {what}", path.display()),
            help: "restore it from version control. After a merge, take the whole file from the branch whose provider \
                has last written the state, and install again. `--no-lock` starts from the document alone, which fits \
                existing states only if no name or type has changed since the first install; nothing was installed"
                .to_owned(),
        }
        };
        match std::fs::read_to_string(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(damaged(format!("cannot be read: {error}"))),
            // Git may have converted the line ends.
            Ok(text) => match Self::parse(&text.replace("\r\n", "\n"))
                .or_else(|| Self::reformatted(&text))
            {
                None => Err(damaged("was edited or merged".to_owned())),
                lock => Ok(lock),
            },
        }
    }

    fn parse(text: &str) -> Option<Self> {
        let (header, model) = text.strip_prefix(NOTICE)?.split_once('\n')?;
        let (version, rest) = header.strip_prefix("# Version ")?.split_once(", by gen ")?;
        let lock = Self {
            version: Version::parse(version)?,
            release: rest.rsplit_once(", CRC-32 ")?.0.to_owned(),
            model: model.to_owned(),
        };
        (lock.header() == header).then_some(lock)
    }

    /// Parses a lock that a YAML formatter has changed: printing its model again restores the checksum.
    fn reformatted(text: &str) -> Option<Self> {
        let mut comments = text
            .lines()
            .filter_map(|line| line.trim().strip_prefix('#'));
        let header = comments.find(|line| line.trim_start().starts_with("Version "))?;
        let (sources, sink) = (Sources::default(), &mut Sink::default());
        let number = sources.add(Path::new("lock.yaml"), text.to_owned()).ok()?;
        let model = source::to_yaml(&replay::read(&sources, number, sink).ok()?).ok()?;
        Self::parse(&format!("{NOTICE}# {}\n{model}", header.trim_start()))
    }

    /// One line, so that any two changes conflict in a merge.
    fn header(&self) -> String {
        let line = format!("# Version {}, by gen {}", self.version, self.release);
        format!("{line}, CRC-32 {:08x}", checksum(&line, &self.model))
    }

    pub fn write(&self, path: &Path) -> Result<(), String> {
        whole_file::write(path, format!("{NOTICE}{}\n{}", self.header(), self.model))
    }
}

pub fn checksum(first: &str, second: &str) -> u32 {
    let mut checksum = crc32fast::Hasher::new();
    checksum.update(first.as_bytes());
    checksum.update(second.as_bytes());
    checksum.finalize()
}

//! The file in the project that records the newest version of a provider: a header, and that version's model.

use super::address::Address;
use super::version::Version;
use crate::files::Problem;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

const NOTICE: &str = "# Written by `gen install`. Commit it, and do not edit it.\n";

pub struct LockFile {
    pub version: Version,
    /// As `gen --version` prints it.
    pub release: String,
    /// As YAML.
    pub model: String,
}

/// The existing lock in one of the `folders`, or else a new one in the first.
pub fn path(folders: &[PathBuf], address: &Address) -> PathBuf {
    let name = format!("{}.lock.yaml", address.to_string().replace(['/', ':'], "_"));
    let mut paths = folders.iter().map(|folder| folder.join(&name));
    let first = paths.clone().next().unwrap_or_else(|| name.as_str().into());
    paths.find(|path| path.exists()).unwrap_or(first)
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
            Ok(text) => match Self::parse(&text.replace("\r\n", "\n")) {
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

    /// One line, so that any two changes conflict in a merge.
    fn header(&self) -> String {
        let line = format!("# Version {}, by gen {}", self.version, self.release);
        format!("{line}, CRC-32 {:08x}", checksum(&line, &self.model))
    }

    /// Replaces the file in one step.
    pub fn write(&self, path: &Path) -> io::Result<()> {
        use std::os::unix::fs::PermissionsExt as _;
        let folder = path.parent().filter(|one| !one.as_os_str().is_empty());
        let mut builder = tempfile::Builder::new();
        let builder = builder.permissions(std::fs::Permissions::from_mode(0o666));
        let mut file = builder.tempfile_in(folder.unwrap_or(Path::new(".")))?;
        write!(file, "{NOTICE}{}\n{}", self.header(), self.model)?;
        file.persist(path).map(drop).map_err(|failed| failed.error)
    }
}

pub fn checksum(first: &str, second: &str) -> u32 {
    let mut checksum = crc32fast::Hasher::new();
    checksum.update(first.as_bytes());
    checksum.update(second.as_bytes());
    checksum.finalize()
}

//! Reads and writes `NAMESPACE_NAME.released.yaml`: the version and the model of the last release.
//!
//! The lock cannot serve for this, because it moves on with every install. A pre-release is not recorded, so that the
//! release after it is compared with what most users have.

use super::previous::Previous;
use super::unreadable;
use crate::cli::install::Address;
use crate::cli::whole_file;
use crate::files::Problem;
use semver::Version;
use std::path::{Path, PathBuf};

const NOTICE: &str = "# Written by `gen package`. Commit it, and do not edit it.\n";

pub struct Record(PathBuf);

impl Record {
    /// The existing record in one of the `folders`, or else a new one in the first.
    pub fn find(folders: &[PathBuf], address: &Address) -> Self {
        Self(address.file_in(folders, "released.yaml"))
    }

    pub fn path(&self) -> &Path {
        &self.0
    }

    /// `None` before the first release.
    pub fn previous(&self) -> Result<Option<Previous>, Problem> {
        if !self.0.exists() {
            return Ok(None);
        }
        let stored = self.read().map_err(|error| unreadable(&self.0, &error))?;
        let version = intact_version(&stored).ok_or_else(|| Problem {
            sentence: format!("`{}` was edited, formatted or merged", self.0.display()),
            help: "restore it from the commit of the last release; nothing was written".to_owned(),
        })?;
        let path = self.0.clone();
        Ok(Some(Previous { version, path }))
    }

    /// The text to write for a release of the model `yaml`. `None` if the file stays as it is.
    pub fn updated(&self, version: &Version, yaml: &str) -> Option<String> {
        let text = version.pre.is_empty().then(|| text(version, yaml))?;
        (self.read().ok().as_ref() != Some(&text)).then_some(text)
    }

    pub fn write(&self, text: &str) -> Result<(), Problem> {
        let help = "run `gen package` in a writable folder of the project";
        whole_file::write(&self.0, text).map_err(whole_file::with_help(help))
    }

    /// Git may have converted the line ends.
    fn read(&self) -> std::io::Result<String> {
        Ok(std::fs::read_to_string(&self.0)?.replace("\r\n", "\n"))
    }
}

/// It has a checksum, because a truncated model would still be valid, and hide breaking changes.
fn text(version: &Version, yaml: &str) -> String {
    let checksum = crc32fast::hash(yaml.as_bytes());
    format!("{NOTICE}# Version {version}, CRC-32 {checksum:08x}\n{yaml}")
}

fn intact_version(stored: &str) -> Option<Version> {
    let (header, yaml) = stored.strip_prefix(NOTICE)?.split_once('\n')?;
    let (version, _) = header.strip_prefix("# Version ")?.split_once(',')?;
    let version = Version::parse(version).ok()?;
    (text(&version, yaml) == stored).then_some(version)
}

#[cfg(test)]
mod tests {
    use super::{Version, intact_version, text};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_record_is_read_whole_or_not_at_all(numbers in any::<[u64; 3]>(), yaml in "[ -~\n]{1,40}", cut in any::<prop::sample::Index>()) {
            let version = Version::new(numbers[0], numbers[1], numbers[2]);
            let whole = text(&version, &yaml);
            prop_assert_eq!(intact_version(&whole), Some(version));
            prop_assert_eq!(intact_version(&whole[..cut.index(whole.len())]), None);
        }
    }
}

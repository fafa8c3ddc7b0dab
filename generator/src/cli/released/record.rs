//! Reads and writes `NAMESPACE_NAME.released.yaml`: the version and the model of the last release.
//!
//! The lock cannot serve for this, because it moves on with every install. The model is packed into one line, so that a
//! pull request does not show the lock's changes twice; 0.2.0 stored its plain text. A pre-release is not recorded, so
//! that the release after it is compared with what most users have.

use super::{Released, read_text};
use crate::cli::install::Address;
use crate::cli::whole_file;
use crate::files::Problem;
use crate::replay;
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
    pub fn read(&self) -> Result<Option<Released>, Problem> {
        if !self.0.exists() {
            return Ok(None);
        }
        let stored = read_text(&self.0)?;
        let version = intact_version(&stored).ok_or_else(|| Problem {
            sentence: format!("`{}` was edited, formatted or merged", self.0.display()),
            help: "restore it from the commit of the last release; nothing was written".to_owned(),
        })?;
        Released::parse(version, &self.0, stored).map(Some)
    }

    /// Whether a release of the model `yaml` changes the file.
    pub fn lacks(&self, version: &Version, yaml: &str) -> bool {
        let has_release = |stored: String| {
            let model = super::unpacked(&self.0, stored.clone());
            intact_version(&stored).as_ref() == Some(version)
                && model.is_ok_and(|model| super::has_same_lines(&model, yaml))
        };
        version.pre.is_empty() && !read_text(&self.0).is_ok_and(has_release)
    }

    /// `--lock` recognises a model by its `registry`.
    pub fn write(&self, address: &Address, version: &Version, yaml: &str) -> Result<(), Problem> {
        let model = replay::pack(yaml).map_err(|error| Problem::bug(&error.to_string()))?;
        let text = text(version, &format!("registry: {address}\n{model}"));
        let help = "run `gen package` in a writable folder of the project";
        whole_file::write(&self.0, text).map_err(whole_file::with_help(help))
    }
}

/// It has a checksum, because a truncated plain model would still be valid, and hide breaking changes.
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

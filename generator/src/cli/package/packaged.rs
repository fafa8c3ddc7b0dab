//! Reads what an earlier run has packaged as a version, from its checksums and from the mirror.
//!
//! Users' `.terraform.lock.hcl` have those checksums, so another zip under the same name fails their `terraform init`.

use super::archive::{self, parse_checksums, sha256};
use super::contents::file_name;
use super::output::{CHECKSUMS, RELEASE};
use super::{DIST, Release, mirror, read};
use crate::cli::install::{MODEL, sorted_entries};
use crate::cli::released::Released;
use crate::files::Problem;
use semver::Version;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

pub struct Packaged {
    /// Names with their checksums. The release and the mirror may disagree.
    listed: BTreeSet<(String, String)>,
    /// Those of the release and of the mirror.
    folders: Vec<PathBuf>,
}

impl Packaged {
    pub fn find(out: &Path, release: Release<'_>) -> Self {
        let folder = out.join(release.version.to_string()).join(RELEASE);
        let checksums = fs::read_to_string(folder.join(release.file(CHECKSUMS)));
        let mut listed: BTreeSet<_> = parse_checksums(&checksums.unwrap_or_default())
            .into_iter()
            .collect();
        let mut folders = release.address.folders(&out.join(mirror::FOLDER));
        for mirrored in &folders {
            listed.extend(mirror::checksums(mirrored, release));
        }
        folders.push(folder);
        Self { listed, folders }
    }

    /// The files that a release with these `checksums` has with other content.
    pub fn changed<'a>(&self, checksums: &'a BTreeMap<String, String>) -> Vec<&'a str> {
        let differs = |name: &str, checksum: &str| {
            let earlier = self.checksums_of(name);
            earlier.iter().any(|other| other != checksum)
        };
        checksums
            .iter()
            .filter(|(name, checksum)| differs(name, checksum))
            .map(|(name, _)| name.as_str())
            .collect()
    }

    /// The files that a release with these `checksums` lacks.
    pub fn lost(&self, checksums: &BTreeMap<String, String>) -> Vec<&str> {
        let mut names: Vec<&str> = self.listed.iter().map(|(name, _)| name.as_str()).collect();
        names.retain(|name| !checksums.contains_key(*name));
        names.dedup();
        names
    }

    /// The paths of the lost zips. Any other file in the checksums is the author's.
    pub fn obsolete(
        &self,
        checksums: &BTreeMap<String, String>,
        release: Release<'_>,
    ) -> Vec<PathBuf> {
        let mut zips = self.lost(checksums);
        zips.retain(|name| release.is_zip(name));
        self.folders
            .iter()
            .flat_map(|folder| zips.iter().map(move |name| folder.join(name)))
            .filter(|path| path.is_file())
            .collect()
    }

    /// A file that no list has counts by its content.
    fn checksums_of(&self, name: &str) -> Vec<String> {
        let listed = self.listed.iter().filter(|(own, _)| own == name);
        let listed: Vec<String> = listed.map(|(_, checksum)| checksum.clone()).collect();
        if !listed.is_empty() {
            return listed;
        }
        self.folders
            .iter()
            .filter_map(|folder| fs::read(folder.join(name)).ok())
            .map(|bytes| sha256(&bytes))
            .collect()
    }
}

/// The model in a zip of `version`, in the project's `dist`.
pub fn read_packaged(root: &Path, version: &Version) -> Result<Released, Problem> {
    let folder = root.join(DIST).join(version.to_string()).join(RELEASE);
    let missing = || Problem {
        sentence: format!(
            "version {version} is not the last release, and `{}` has no zip with its model",
            folder.display()
        ),
        help: "pass the lock of that version's tag as OLD".to_owned(),
    };
    let zip = sorted_entries(&folder)
        .into_iter()
        .find(|path| file_name(path).ends_with(".zip"))
        .ok_or_else(missing)?;
    let model = archive::unzip_text(&read(&zip)?, MODEL).map_err(|_| missing())?;
    Released::parse(version.clone(), &zip, model)
}

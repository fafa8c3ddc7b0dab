//! The model of an old provider that runs beside the generated one, and serves the types not yet migrated.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Beside {
    /// Its file name in a package, without `.exe`.
    pub executable: String,
    /// The arguments that are not added to the old provider block, each with the sources of its value.
    /// `headers.X-Team` is one entry of a map.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub arguments: BTreeMap<String, Vec<String>>,
    /// The addresses of all its types, also of those that are taken over: `acme_pet`, `data.acme_pet`.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub types: BTreeSet<String>,
    /// The old provider's executables that a release packages, by Terraform's `OS_ARCH`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub platforms: BTreeMap<String, PinnedFile>,
    /// A path, like those of `platforms`. Empty if the licence lies beside each executable.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub licence: String,
}

/// An executable, or a zip archive that has it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct PinnedFile {
    /// An `https` URL, or a path, which in a crate is relative to the crate. Empty in an installed package.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub file: String,
    pub sha256: String,
}

impl Beside {
    pub fn is_url(file: &str) -> bool {
        file.starts_with("https://")
    }

    /// Whether `name` can be that of the executable in any package.
    pub fn is_file_name(name: &str) -> bool {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._+-".contains(&byte);
        name.starts_with(|first: char| first.is_ascii_alphanumeric()) && name.bytes().all(is_plain)
    }

    /// The files that are not URLs.
    pub fn paths_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let files = self.platforms.values_mut().map(|one| &mut one.file);
        let all = files.chain([&mut self.licence]);
        all.filter(|file| !file.is_empty() && !Self::is_url(file))
    }
}

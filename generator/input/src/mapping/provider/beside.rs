//! Parses `provider.beside` in the mapping: an existing provider's executable, which runs beside the generated one and
//! serves the types that have not been migrated.

use crate::mapping::read::Reader;
use crate::mapping::{Mapping, Placed, keys};
use crate::model::Beside;
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// The platforms for which a crate is released.
const SYSTEMS: [&str; 3] = ["linux", "darwin", "windows"];
const MACHINES: [&str; 2] = ["amd64", "arm64"];

#[derive(Clone, Debug, Default)]
pub struct BesideMapping {
    pub position: Position,
    pub executable: Option<Placed<String>>,
    pub arguments: BTreeMap<String, Vec<Placed<String>>>,
    /// Addresses such as `data.acme_pet`.
    pub takes_over: Vec<Placed<String>>,
    pub platforms: BTreeMap<String, PlatformMapping>,
    pub licence: Option<Placed<String>>,
}

#[derive(Clone, Debug)]
pub struct PlatformMapping {
    pub file: Placed<String>,
    pub sha256: Option<String>,
}

impl Mapping {
    /// `provider.beside`
    pub fn beside(&self) -> Option<&BesideMapping> {
        self.provider.hooks.beside.as_ref()
    }
}

impl Reader<'_> {
    pub(super) fn beside(&mut self, tree: &Tree, at: &Position) -> BesideMapping {
        use keys::BesideKey as Key;
        let mut beside = BesideMapping {
            position: at.clone(),
            ..BesideMapping::default()
        };
        if tree.as_str().is_some() {
            beside.executable = self.local_file(tree, at.clone());
            return beside;
        }
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Executable => beside.executable = self.local_file(value, place),
                Key::Licence => beside.licence = self.local_file(value, place),
                Key::TakesOver => {
                    beside.takes_over =
                        self.strings(value, &place, "an address such as `data.acme_pet`")
                }
                Key::Arguments => {
                    for (name, value) in
                        self.entries_of(value, &place, "an object with an entry for each argument")
                    {
                        let sources = match value.as_str() {
                            Some(_) => Vec::from_iter(self.placed(value, place.child(name))),
                            None => self.strings(value, &place.child(name), "a string"),
                        };
                        beside.arguments.insert(name.to_string(), sources);
                    }
                }
                Key::Platforms => {
                    for (name, value) in
                        self.entries_of(value, &place, "an object with an entry for each platform")
                    {
                        let platform = self.platform(name, value, place.child(name));
                        beside
                            .platforms
                            .extend(platform.map(|one| (name.to_string(), one)));
                    }
                }
            }
        }
        beside
    }

    fn local_file(&mut self, tree: &Tree, at: Position) -> Option<Placed<String>> {
        let file = self.placed(tree, at)?;
        if file.value.is_empty()
            || file.value.contains("://")
            || file.value.contains(char::is_control)
        {
            self.reject(&file.position, tree, "the path of a file");
        }
        Some(file)
    }

    fn platform(&mut self, name: &str, tree: &Tree, at: Position) -> Option<PlatformMapping> {
        use keys::PlatformKey as Key;
        let known = |(system, machine)| SYSTEMS.contains(&system) && MACHINES.contains(&machine);
        if !name.split_once('_').is_some_and(known) {
            self.reject(
                &at,
                &Tree::String(name.into()),
                "a platform such as `linux_amd64`",
            );
        }
        if tree.as_str().is_some() {
            let file = self.local_file(tree, at)?;
            return Some(PlatformMapping { file, sha256: None });
        }
        let (mut file, mut sha256) = (None, None);
        for (key, value, place) in self.members::<Key>(tree, &at) {
            match (key, value.as_str()) {
                (Key::File, Some(url))
                    if Beside::is_url(url) && url.bytes().all(|byte| byte.is_ascii_graphic()) =>
                {
                    self.needs(&["file"], "sha256", tree, &at);
                    file = self.placed(value, place);
                }
                (Key::File, _) => file = self.local_file(value, place),
                (Key::Sha256, Some(digits))
                    if digits.len() == 64
                        && digits.bytes().all(|byte| byte.is_ascii_hexdigit()) =>
                {
                    sha256 = Some(digits.to_ascii_lowercase());
                }
                (Key::Sha256, _) => self.reject(&place, value, "a string of 64 hexadecimal digits"),
            }
        }
        if tree.get("file").is_none() {
            self.reject(&at, tree, "a path, or an object with `file`");
        }
        file.map(|file| PlatformMapping { file, sha256 })
    }
}

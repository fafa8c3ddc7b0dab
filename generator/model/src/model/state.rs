//! The model of a resource's import formats, resource identity, state upgrades and former type names.

use super::{Nesting, Predecessor, Resource};
use crate::naming;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The highest schema version. A provider upgrades a state one version at a time.
pub const LAST_VERSION: i64 = 10_000;

/// Import formats, identity, layout and history of a resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct State {
    /// Empty for the attributes of `import`, joined by slashes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub import_formats: Vec<String>,
    /// Empty for the attributes of `import`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub identity: Vec<String>,
    /// In ascending order of versions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub upgrades: Vec<Upgrade>,
    /// Former type names, with the provider's prefix.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub moved_from: Vec<String>,
    /// The attributes that Terraform sees as blocks, by address. `timeouts` may be one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub blocks: BTreeMap<String, Nesting>,
    /// Computed strings by name, each with its template: `{stand}/{id}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub derived: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub takes_over: Option<Predecessor>,
}

impl State {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// What brings a state to `version` from the version before.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Upgrade {
    pub version: i64,
    /// From the mapping.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stated: Vec<Migration>,
    /// From the comparison with the previous model.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub derived: Vec<Migration>,
}

impl Upgrade {
    /// In the order in which they run.
    pub fn steps(&self) -> impl Iterator<Item = &Migration> {
        // Every other step addresses a list where Terraform sees a map.
        let is_to_list = |step: &&Migration| matches!(step, Migration::ToList { .. });
        let others = self.derived.iter().filter(move |step| !is_to_list(step));
        (self.derived.iter().filter(is_to_list).chain(&self.stated)).chain(others)
    }
}

/// One change to a stored state. Paths are names joined by dots, with `*` for the values of a map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "snake_case")]
pub enum Migration {
    Move {
        from: String,
        to: String,
    },
    Drop(String),
    Wrap(String),
    Unwrap(String),
    ToString(String),
    ToInteger(String),
    ToNumber(String),
    ToBoolean(String),
    /// Each scalar becomes the string that `values` has for its text, or else that text. It is always derived.
    Translate {
        path: String,
        values: BTreeMap<String, String>,
    },
    /// A list of objects becomes a map by their member `key`. It is always derived.
    ToMap {
        path: String,
        key: String,
    },
    ToList {
        path: String,
        key: String,
    },
}

impl Migration {
    /// Where the value is before the step.
    pub fn source(&self) -> &str {
        match self {
            Self::Move { from: path, .. }
            | Self::Drop(path)
            | Self::Wrap(path)
            | Self::Unwrap(path)
            | Self::ToString(path)
            | Self::ToInteger(path)
            | Self::ToNumber(path)
            | Self::ToBoolean(path)
            | Self::Translate { path, .. }
            | Self::ToMap { path, .. }
            | Self::ToList { path, .. } => path,
        }
    }

    /// Where the value is after the step.
    pub fn target(&self) -> Option<&str> {
        match self {
            Self::Move { to, .. } => Some(to),
            Self::Drop(_) => None,
            other => Some(other.source()),
        }
    }

    /// Whether its paths are well formed, and a move stays within one value of a map.
    pub fn is_well_formed(&self) -> bool {
        let is_path = |path: &str| {
            let is_step = |step| step == "*" || naming::is_legal(step);
            let inner = !path.starts_with('*') && !path.ends_with('*');
            inner && path.split('.').all(is_step) && path.split('.').count() <= 32
        };
        let paths = [self.source(), self.target().unwrap_or(self.source())];
        let [from, to] = paths.map(|path| path.rsplit_once('*').map(|(map, _)| map));
        paths.into_iter().all(is_path) && from == to
    }
}

impl Resource {
    /// The formats of import ids, the preferred one first. A singleton has none.
    pub fn import_formats(&self) -> Vec<String> {
        if self.state.import_formats.is_empty() && !self.import.is_empty() {
            return vec![format!("{{{}}}", self.import.join("}/{"))];
        }
        self.state.import_formats.clone()
    }

    /// The attributes of the identity.
    pub fn identity(&self) -> &[String] {
        match self.state.identity.as_slice() {
            [] => &self.import,
            stated => stated,
        }
    }

    /// The address of each attribute of the identity, with its name there, as the runtime derives it: `metadata.name` is
    /// `name`, or `metadata_name` if that is taken.
    pub fn identity_names(&self) -> Vec<(&str, String)> {
        let mut names = Vec::<(&str, String)>::new();
        for address in self.identity() {
            if names.iter().any(|(known, _)| known == address) {
                continue;
            }
            let last = address.rsplit('.').next().unwrap_or(address);
            let is_taken =
                self.attributes.contains_key(last) || names.iter().any(|(_, name)| name == last);
            let name = if is_taken { address } else { last };
            names.push((address, name.replace('.', "_")));
        }
        names
    }
}

/// The attributes that an import format such as `{stand}/{id}` names.
///
/// # Errors
/// Why ids of this format could not be taken apart.
pub fn import_names(format: &str) -> Result<Vec<&str>, &'static str> {
    // The format is shown inside double quotes of a shell command.
    if !format
        .bytes()
        .all(|byte| byte.is_ascii_graphic() && !b"\"`$\\".contains(&byte))
    {
        return Err("it has a space, a quote, `$`, `\\` or a character that is not ASCII");
    }
    let (mut names, mut rest) = (Vec::new(), format);
    while let Some((fixed, open)) = rest.split_once('{') {
        let closed = open.split_once('}').filter(|_| !fixed.contains('}'));
        let (name, after) = closed.ok_or("its braces do not match")?;
        if !name.split('.').all(naming::is_legal) {
            return Err("braces must hold the name of an attribute");
        }
        if fixed.is_empty() && !names.is_empty() {
            return Err("two attributes need a separator between them");
        }
        if names.contains(&name) {
            return Err("it names an attribute twice");
        }
        names.push(name);
        rest = after;
    }
    match (rest.contains('}'), names.is_empty()) {
        (true, _) => Err("its braces do not match"),
        (_, true) => Err("it names no attribute in braces"),
        _ => Ok(names),
    }
}

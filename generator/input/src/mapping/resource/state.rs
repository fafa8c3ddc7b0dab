//! The keys of a resource about its state: `import`, `identity`, `schema_version`, `upgrades` and
//! `moved_from`.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, keys};
use crate::model::{LAST_VERSION, Migration};
use crate::naming;
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// What the mapping says about the state of one resource.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StateMapping {
    pub import: Vec<String>,
    pub identity: Vec<String>,
    /// The lowest version; derived upgrades count on from it.
    pub schema_version: i64,
    /// By the version that they lead to, in the order in which they are written.
    pub upgrades: BTreeMap<i64, Vec<Placed<Migration>>>,
    /// Former names, without the provider's prefix.
    pub moved_from: Vec<String>,
}

const PATH: &str = "the path of an attribute, such as `recipe.steps` or `prices.*.net`";

impl Reader<'_> {
    pub(crate) fn import_formats(&mut self, tree: &Tree, at: &Position) -> Vec<String> {
        let wanted = "an import ID format in quotes, such as `\"{stand}/{id}\"`";
        self.one_or_more(tree, at, wanted)
    }

    pub(crate) fn upgrades(&mut self, tree: &Tree, at: &Position, state: &mut StateMapping) {
        for (key, steps) in self.entries_of(tree, at, "an object with steps by version") {
            let at = at.child(key);
            // The key is the version of the stored state, as in the plugin framework.
            let version = self.schema_version(&Tree::String(key.clone()), &at) + 1;
            state.upgrades.insert(version, self.migrations(steps, &at));
        }
    }

    pub(crate) fn one_or_more(&mut self, tree: &Tree, at: &Position, wanted: &str) -> Vec<String> {
        match tree.as_str() {
            Some(one) => vec![one.to_owned()],
            None => self
                .strings(tree, at, wanted)
                .into_iter()
                .map(|one| one.value)
                .collect(),
        }
    }

    pub(crate) fn schema_version(&mut self, tree: &Tree, at: &Position) -> i64 {
        if let Tree::Number(digits) | Tree::String(digits) = tree
            && let Ok(version) = digits.parse()
            && (0..=LAST_VERSION).contains(&version)
        {
            return version;
        }
        self.reject(
            at,
            tree,
            &format!("a schema version from 0 to {LAST_VERSION}"),
        );
        0
    }

    fn migrations(&mut self, tree: &Tree, at: &Position) -> Vec<Placed<Migration>> {
        use keys::UpgradeKey as Key;
        let mut steps = Vec::new();
        for (key, value, place) in self.members::<Key>(tree, at) {
            let step: fn(String) -> Migration = match key {
                Key::Drop => Migration::Drop,
                Key::Wrap => Migration::Wrap,
                Key::Unwrap => Migration::Unwrap,
                Key::Rename | Key::Move | Key::Convert => {
                    for (path, to) in self.entries_of(value, &place, "an object with paths as keys")
                    {
                        let position = place.child(path);
                        match migration(key, path, to.as_str().unwrap_or_default()) {
                            Ok(value) => steps.push(Placed { value, position }),
                            Err(wanted) => self.reject(&position, to, wanted),
                        }
                    }
                    continue;
                }
            };
            for Placed { value, position } in self.strings(value, &place, PATH) {
                let value = step(value);
                steps.push(Placed { value, position });
            }
        }
        steps
    }
}

/// The migration for `path: to` under `key`. The error describes a valid `to`.
fn migration(key: keys::UpgradeKey, path: &str, to: &str) -> Result<Migration, &'static str> {
    use keys::UpgradeKey as Key;
    let from = path.to_owned();
    let to = match (key, path.rsplit_once('.')) {
        (Key::Convert, _) => {
            let is_type = |name| ["string", "int", "number", "bool"].contains(&name);
            return match to.split_once("_to_").filter(|(source, _)| is_type(*source)) {
                Some((_, "string")) => Ok(Migration::ToString(from)),
                Some((_, "int")) => Ok(Migration::ToInteger(from)),
                Some((_, "number")) => Ok(Migration::ToNumber(from)),
                Some((_, "bool")) => Ok(Migration::ToBoolean(from)),
                _ => Err(
                    "a conversion such as `string_to_int`; convert between `string`, `int`, \
                     `number` and `bool`",
                ),
            };
        }
        (Key::Rename, _) if !naming::is_legal(to) => {
            return Err("renamed to a plain attribute name; use `move` for a path");
        }
        (Key::Rename, Some((parent, _))) => format!("{parent}.{to}"),
        _ if to.is_empty() => return Err(PATH),
        _ => to.to_owned(),
    };
    Ok(Migration::Move { from, to })
}

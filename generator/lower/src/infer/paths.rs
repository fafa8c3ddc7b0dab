//! The operations of a document by path, and what stands around the path of an item.

use super::operations::{self, Around, Group};
use super::{key, names};
use crate::openapi::{Api, Method, Operation};
use std::collections::BTreeMap;

/// More strays of one noun than this say nothing about any item.
const MOST_STRAYS: usize = 8;

pub struct Paths<'a> {
    api: &'a Api,
    pub by_key: BTreeMap<String, Group>,
    /// Operations that may create something and are no POST above items, by noun.
    strays: BTreeMap<String, Vec<usize>>,
}

impl<'a> Paths<'a> {
    pub fn of(api: &'a Api) -> Self {
        let mut by_key: BTreeMap<String, Group> = BTreeMap::new();
        for (index, operation) in api.operations.iter().enumerate() {
            let group = by_key.entry(key(&operation.path)).or_default();
            let known = group.entry(operation.method).or_insert(index);
            // Of two spellings of one path, the one with more schemas counts.
            let schemas = |one: &Operation| (one.success().is_some(), one.body().is_some());
            if schemas(operation) > schemas(&api.operations[*known]) {
                *known = index;
            }
        }
        let mut strays: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (key, group) in &by_key {
            if key
                .rsplit('/')
                .next()
                .is_some_and(|last| last.contains('{'))
            {
                continue;
            }
            let method = match by_key.contains_key(&format!("{key}/{{}}")) {
                true => Method::Put,
                false => Method::Post,
            };
            let mut verbs = ["/import", "/register", "/upload"].into_iter();
            let collection = verbs.find_map(|verb| key.strip_suffix(verb)).unwrap_or(key);
            if let Some(index) = group.get(&method) {
                strays
                    .entry(names::noun_of(collection))
                    .or_default()
                    .push(*index);
            }
        }
        strays.retain(|_, all| all.len() <= MOST_STRAYS);
        Self {
            api,
            by_key,
            strays,
        }
    }

    /// The operations of the items below a path.
    pub fn below(&self, key: &str) -> Option<&Group> {
        self.by_key.get(&format!("{key}/{{}}"))
    }

    pub fn around(&self, key: &str) -> Around<'_> {
        let above = key.strip_suffix("/{}").unwrap_or(key);
        // An item may have a key of two parts: `/records/{name}/{type}`.
        let outer = above.strip_suffix("/{}").filter(|outer| {
            let between = self.by_key.get(above);
            !outer.ends_with("{}")
                && self.at(key, Method::Delete).is_some()
                && self.at(outer, Method::Post).is_some()
                && between.is_none_or(|group| operations::is_collection(self.api, group))
        });
        let of_collection = |method| self.at(above, method).or_else(|| self.at(outer?, method));
        Around {
            post: of_collection(Method::Post),
            list: of_collection(Method::Get),
            below: self.below(key),
            elsewhere: self
                .strays
                .get(&names::noun_of(key))
                .map_or(&[], Vec::as_slice),
            create_verb: self.verb(above, &["create", "new", "add"]),
            update_verb: self.verb(key, &["update", "edit"]),
            delete_verb: self.verb(key, &["delete", "remove"]),
        }
    }

    fn at(&self, key: &str, method: Method) -> Option<usize> {
        self.by_key.get(key)?.get(&method).copied()
    }

    fn verb(&self, key: &str, verbs: &[&str]) -> Option<usize> {
        let mut keys = verbs
            .iter()
            .flat_map(|verb| ['/', ':', '.'].map(|mark| format!("{key}{mark}{verb}")));
        keys.find_map(|key| self.at(&key, Method::Post))
    }
}

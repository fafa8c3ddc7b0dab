//! The mock's in-memory store of objects by path, and the lookup of the object that a request addresses.

use crate::codec::{decode, text};
use crate::request::Request;
use crate::route::{Verb, split};
use crate::schema::{elements, members};
use crate::words::{self, among};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

#[derive(Clone, Default)]
pub struct Entry {
    pub value: Value,
    /// Orders lists and seeds generated values.
    pub serial: u64,
    /// The path that it was created at.
    pub collection: String,
    /// The operation that created it, such as `POST /pets`.
    pub creator: String,
    /// Transitional status fields as a merge patch, and how many reads still see them.
    pub pending: Option<(Value, u64)>,
    /// The value of its last path parameter.
    pub id: Option<String>,
    /// The references that no response has until a client sets them.
    pub references: Vec<String>,
    /// See [`crate::moves`].
    pub moves: Vec<Value>,
    /// The create in the [`crate::description`] that it follows, if any.
    pub described_by: String,
    /// The values of that description that no response has, such as the id of a parent.
    pub unreturned: BTreeMap<String, Value>,
    /// The pointers at which responses have only what a client has set.
    pub absent: Vec<String>,
}

impl Entry {
    /// The object as a client sees it now.
    pub fn visible(&self) -> Value {
        let mut value = self.value.clone();
        crate::moves::apply(&mut value, &self.moves);
        if let Some((fields, _)) = &self.pending {
            crate::patch::merge(&mut value, fields);
        }
        value
    }
}

#[derive(Default)]
pub struct Store {
    pub objects: BTreeMap<String, Entry>,
    pub operations: BTreeMap<String, Entry>,
    /// The last response of each [`crate::description::Task`], by path.
    pub tasks: BTreeMap<String, Value>,
    pub progress: crate::progress::Tasks,
    pub deleted: BTreeSet<String>,
    /// The entry at a path before the last write, and how many reads still see it.
    pub stale: BTreeMap<String, (Option<Entry>, u64)>,
    pub serial: u64,
    pub foreign: crate::foreign::Foreign,
}

/// A key that is itself a path, such as `/docs`, may follow its collection without a second slash.
pub fn same(a: &str, b: &str) -> bool {
    let normal = |path: &str| decode(path.trim_end_matches('/')).replace("//", "/");
    normal(a) == normal(b)
}

/// Whether the document leaves open which field fills the item's path parameter, as for `{name}` where the object has
/// `sign_name` and `lane_name`. Then any may, and the mapping chooses.
fn is_key_open(request: &Request) -> bool {
    let route = request.route;
    let Some(parameter) = route.parameters.last().filter(|_| route.is_item()) else {
        return false;
    };
    let fields = request.document.object(route).names();
    let parameter = words::fold(parameter);
    let is_named = |field: &&str| parameter.ends_with(&words::fold(field));
    let wants_id = parameter.ends_with("id") && fields.iter().any(|field| among(field, words::IDS));
    !fields.is_empty() && !wants_id && !fields.iter().any(is_named)
}

/// The ids of a bulk delete.
fn deleted_ids(request: &Request) -> Vec<String> {
    if request.route.verb != Verb::Delete {
        return Vec::new();
    }
    let ids = request.body.get("ids").unwrap_or(&request.body);
    elements(ids).iter().filter_map(text).collect()
}

impl Store {
    pub fn new_entry(&mut self, collection: &str) -> Entry {
        self.serial += 1;
        Entry {
            serial: self.serial,
            collection: collection.to_owned(),
            ..Entry::default()
        }
    }

    pub fn key(&self, path: &str) -> Option<String> {
        self.objects.keys().find(|key| same(key, path)).cloned()
    }

    /// The keys of a collection's objects, oldest first.
    pub fn children(&self, path: &str) -> Vec<String> {
        let mut all: Vec<_> = self
            .objects
            .iter()
            .filter(|(key, entry)| same(split(key).0, path) || same(&entry.collection, path))
            .collect();
        all.order_by_key(|(_, entry)| entry.serial);
        all.into_iter().map(|(key, _)| key.clone()).collect()
    }

    /// Finds an object by its path, by another identifier in its place, or by one in the query or body.
    pub fn find(&self, request: &Request) -> Option<String> {
        let aliased = || {
            request
                .document
                .aliases(request.route)
                .find_map(|other| self.key(&other.expand(&request.arguments)))
        };
        if let Some(key) = self.key(&request.path).or_else(aliased) {
            return Some(key);
        }
        let identifies = |name: &str| among(name, words::IDS) || among(name, words::NAMES);
        let own_id = |name: &str| {
            words::fold(name)
                .strip_suffix("id")
                .is_some_and(|noun| words::stem(noun) == words::stem(request.route.noun()))
        };
        let is_open = is_key_open(request);
        let (collection, wanted): (_, Vec<_>) = if request.route.is_item() {
            let (collection, id) = split(&request.path);
            (collection, vec![decode(id)])
        } else {
            let body = members(&request.body)
                .filter_map(|(name, value)| Some((name.clone(), text(value)?)));
            let given = request.query.iter().cloned().chain(body);
            (
                request.path.as_str(),
                given
                    .filter(|(name, _)| identifies(name) || own_id(name))
                    .map(|(_, id)| id)
                    .chain(deleted_ids(request))
                    .collect(),
            )
        };
        self.children(collection).into_iter().find(|key| {
            let ids = members(&self.objects[key].value)
                .filter(|(name, _)| is_open || identifies(name) || own_id(name));
            ids.filter_map(|(_, id)| text(id))
                .any(|id| wanted.contains(&id))
        })
    }

    pub fn write(&mut self, key: &str, entry: Entry, stale_reads: u64) {
        self.deleted.remove(key);
        let previous = self.objects.insert(key.to_owned(), entry);
        self.stale.insert(key.to_owned(), (previous, stale_reads));
    }

    /// Removes an object and everything below it.
    pub fn remove(&mut self, key: &str, stale_reads: u64) {
        self.stale
            .insert(key.to_owned(), (self.objects.remove(key), stale_reads));
        let below = format!("{}/", key.trim_end_matches('/'));
        self.objects.retain(|key, _| !key.starts_with(&below));
        self.deleted.insert(key.to_owned());
    }

    /// Reads an object, which brings it one step closer to being consistent and settled.
    pub fn read(&mut self, key: &str) -> Option<Entry> {
        if let Some((previous, reads @ 1..)) = self.stale.get_mut(key) {
            *reads -= 1;
            return previous.clone();
        }
        let entry = self.objects.get_mut(key).or(self.operations.get_mut(key))?;
        entry.pending = entry
            .pending
            .take()
            .and_then(|(fields, reads)| Some((fields, reads.checked_sub(1)?)));
        Some(entry.clone())
    }
}

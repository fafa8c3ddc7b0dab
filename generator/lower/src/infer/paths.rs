//! Groups a document's operations by path, and finds the operations near an item's path: its collection, action paths
//! such as `…/delete`, and creates elsewhere. A *key* is a path with blanked parameters: `/pets/{}`.

use super::path_template::{self, fragment, without_format};
use super::{key, names};
use crate::naming::{self, verbs};
use crate::openapi::{Api, Method, Operation};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;

/// A *stray* create is one that is not the POST on an item's collection. A noun with more is too general to match.
const MAX_STRAYS: usize = 8;

/// The operations of one path.
pub type Group = BTreeMap<Method, usize>;

/// The operations near an item's path, as indexes.
#[derive(Clone, Copy, Debug)]
pub struct Around<'a> {
    /// The POST of the collection.
    pub post: Option<usize>,
    /// The GET of the collection.
    pub list: Option<usize>,
    /// Operations at other paths with the same noun.
    pub elsewhere: &'a [usize],
    /// The items below this one, if any. The last parameter is then a parent's key, and a POST here creates a child.
    pub below: Option<&'a Group>,
    /// A POST at `…/create`, beside the items.
    pub create_verb: Option<usize>,
    /// A POST at `…/update`, below the item.
    pub update_verb: Option<usize>,
    /// A POST at `…/delete` or `…:delete`, below the item.
    pub delete_verb: Option<usize>,
}

pub struct Paths<'a> {
    api: &'a Api,
    pub by_key: BTreeMap<String, Group>,
    /// Possible creates other than a POST on a collection with items, by noun.
    strays: BTreeMap<String, Vec<usize>>,
    /// Maps a key with a format suffix, such as `/pets.json`, to the key without it.
    stems: BTreeMap<String, String>,
    /// The operations whose paths have a fragment, by key.
    fragments: BTreeMap<String, Vec<usize>>,
}

impl<'a> Paths<'a> {
    pub fn of(api: &'a Api) -> Self {
        let mut paths = Self {
            api,
            by_key: BTreeMap::new(),
            strays: BTreeMap::new(),
            stems: stems(api),
            fragments: BTreeMap::new(),
        };
        paths.group();
        paths.find_strays();
        paths
    }

    /// The key under which the operations of `path` are grouped.
    pub fn key(&self, path: &str) -> String {
        let key = key(path);
        self.stems.get(&key).cloned().unwrap_or(key)
    }

    fn group(&mut self) {
        let api = self.api;
        for (index, operation) in super::proposable(api).iter().enumerate() {
            let key = self.key(&operation.path);
            if fragment(&operation.path).is_some() {
                self.fragments.entry(key.clone()).or_default().push(index);
            }
            let group = self.by_key.entry(key).or_default();
            let known = group.entry(operation.method).or_insert(index);
            // Of two spellings of one path, keep the operation that documents more schemas.
            let schemas = |one: &Operation| (one.success().is_some(), one.body().is_some());
            if schemas(operation) > schemas(&api.operations[*known]) {
                *known = index;
            }
        }
    }

    fn find_strays(&mut self) {
        let (by_key, strays) = (&self.by_key, &mut self.strays);
        for (key, group) in by_key {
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
            let import = key
                .rsplit_once('/')
                .filter(|(_, last)| verbs::IMPORT_SEGMENTS.contains(last));
            let collection = import.map_or(key.as_str(), |(collection, _)| collection);
            if let Some(index) = group.get(&method) {
                let mut noun = names::noun_of(collection);
                // `POST /servers/{id}/actions/create_image`
                if let Some(object) = noun.strip_prefix("create_") {
                    noun = object.to_owned();
                }
                strays.entry(noun).or_default().push(*index);
            }
        }
        strays.retain(|_, all| all.len() <= MAX_STRAYS);
    }

    /// Splits the item at `key` into one group of operations for each `#fragment` that has its own create and read, as
    /// in `/pets/{id}#cat`. Usually there is no fragment, and the result is `item` with its nearby operations.
    pub fn variants(&self, key: &str, item: &Group) -> Vec<(Group, Around<'_>)> {
        let around = self.around(key);
        let above = key.strip_suffix("/{}").unwrap_or(key);
        let fragment_of = |index: usize| fragment(&self.api.operations[index].path);
        let all = |key: &str| self.fragments.get(key).into_iter().flatten().copied();
        let variant = |name: &str| {
            // An operation without a fragment serves all variants.
            let of = |key: &str, method: Method| {
                let mut group = all(key).filter(|index| fragment_of(*index) == Some(name));
                let group = group.find(|index| self.api.operations[*index].method == method);
                group.or(self
                    .at(key, method)
                    .filter(|index| fragment_of(*index).is_none()))
            };
            let has_fragment = |index: &usize| fragment_of(*index).is_some();
            of(key, Method::Get).filter(has_fragment)?;
            let around = Around {
                post: Some(of(above, Method::Post).filter(has_fragment)?),
                list: of(above, Method::Get).filter(has_fragment),
                ..around
            };
            let group = item
                .keys()
                .filter_map(|method| Some((*method, of(key, *method)?)));
            Some((group.collect::<Group>(), around))
        };
        let names: BTreeSet<&str> = all(key).filter_map(fragment_of).collect();
        let mut variants: Vec<_> = names.into_iter().filter_map(variant).collect();
        let is_plain =
            |index: Option<usize>| index.is_some_and(|index| fragment_of(index).is_none());
        if is_plain(around.post) && is_plain(item.get(&Method::Get).copied()) || variants.len() < 2
        {
            variants.retain(|(group, _)| group.get(&Method::Get) != item.get(&Method::Get));
            variants.insert(0, (item.clone(), around));
        }
        variants
    }

    /// The collection `/groups`, if `key` is `/groups/id/{}` and no better path addresses its items.
    fn collection_by_key_segment(&self, key: &str) -> Option<String> {
        let collection_of = |group: &Group| {
            let delete = group
                .get(&Method::Delete)
                .filter(|_| group.contains_key(&Method::Get))?;
            path_template::above_key_segment(&self.api.operations[*delete].path)
        };
        let collection = collection_of(self.by_key.get(key)?)?;
        let prefix = format!("{collection}/");
        let siblings = self.by_key.range(prefix.clone()..);
        let siblings = siblings.take_while(|(other, _)| other.starts_with(&prefix));
        let siblings =
            siblings.filter(|(_, group)| collection_of(group).as_ref() == Some(&collection));
        let rank = |other: &&String| {
            let segment = naming::fold(&other[prefix.len()..]);
            id::IN_PATHS
                .iter()
                .position(|one| *one == segment.trim_start_matches("by"))
        };
        let best = siblings.map(|(other, _)| other).min_by_key(rank)?;
        (best == key && self.below(&collection).is_none()).then_some(collection)
    }

    /// The operations of the items below a path.
    pub fn below(&self, key: &str) -> Option<&Group> {
        self.by_key.get(&format!("{key}/{{}}"))
    }

    fn around(&self, key: &str) -> Around<'_> {
        let above = key.strip_suffix("/{}").unwrap_or(key);
        // An item may have a key of two parts: `/records/{name}/{type}`.
        let outer = above.strip_suffix("/{}").filter(|outer| {
            let between = self.by_key.get(above);
            !outer.ends_with("{}")
                && self.at(key, Method::Delete).is_some()
                && self.at(outer, Method::Post).is_some()
                && between.is_none_or(|group| is_collection(self.api, group))
        });
        let keyed = self.collection_by_key_segment(key);
        let outer = outer.or(keyed.as_deref());
        let of_collection = |method| self.at(above, method).or_else(|| self.at(outer?, method));
        Around {
            post: of_collection(Method::Post),
            list: of_collection(Method::Get),
            below: self.below(key),
            elsewhere: self
                .strays
                .get(&names::noun_of(key))
                .map_or(&[], Vec::as_slice),
            create_verb: self.verb(above, verbs::CREATE_SEGMENTS),
            update_verb: self.verb(key, verbs::UPDATE_SEGMENTS),
            delete_verb: self.verb(key, verbs::DELETE_SEGMENTS),
        }
    }

    pub fn at(&self, key: &str, method: Method) -> Option<usize> {
        self.by_key.get(key)?.get(&method).copied()
    }

    /// The POST at `key` followed by one of `verbs`, as in `/pets/{}/delete` or `/pets/{}:delete`.
    fn verb(&self, key: &str, verbs: &[&str]) -> Option<usize> {
        let mut keys = verbs
            .iter()
            .flat_map(|verb| ['/', ':', '.'].map(|mark| format!("{key}{mark}{verb}")));
        keys.find_map(|key| self.at(&key, Method::Post))
    }
}

/// Keys with a format suffix and their stems, unless the document has the path without the suffix too.
fn stems(api: &Api) -> BTreeMap<String, String> {
    let paths = api
        .operations
        .iter()
        .map(|operation| operation.path.as_str());
    let suffixed = paths
        .clone()
        .filter(|path| without_format(path) != path_template::without_fragment(path));
    let mut stems: BTreeMap<_, _> = suffixed
        .map(|path| (key(path), key(without_format(path))))
        .into_map();
    if !stems.is_empty() {
        let plain: BTreeSet<String> = paths.map(key).collect();
        stems.retain(|_, stem| !plain.contains(stem));
    }
    stems
}

/// Whether a path that ends in a parameter and has items below it is only their collection.
pub fn is_collection(api: &Api, group: &Group) -> bool {
    let of_one = [Method::Put, Method::Patch, Method::Delete];
    let lists = |index: &usize| {
        let response = api.operations[*index].success();
        response.is_some_and(|response| super::elements(api, response).is_some())
    };
    !of_one.iter().any(|method| group.contains_key(method))
        && group.get(&Method::Get).is_none_or(lists)
}

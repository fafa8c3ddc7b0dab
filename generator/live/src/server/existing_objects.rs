//! Remembers a collection's objects before a create, so that the live test never takes one of them for its own.

use super::keys::is_id;
use crate::body::{Member, members, normalised};
use crate::marks::digest;
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Digests by property, because ids may be secrets. Those of whole elements are under the empty name.
type Ids = BTreeMap<String, BTreeSet<String>>;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(from = "Ids", into = "Ids")]
pub struct ExistingObjects {
    ids: Arc<Ids>,
    /// Whether the list was complete, so that any other object is new.
    pub is_complete: bool,
    /// Whether the list has more than a few pages.
    pub is_long: bool,
    /// Whether only the first pages of such a list were read.
    pub is_start: bool,
    /// The objects as they were listed. Not journaled, because they may have secrets.
    pub elements: Arc<Vec<Json>>,
}

impl ExistingObjects {
    /// `own` is the attribute that distinguishes the elements, if a single one does.
    pub fn of(elements: &[Json], own: Option<&str>, is_complete: bool) -> Self {
        let mut ids = Ids::new();
        for element in elements {
            let mut keys = own_members(element);
            keys.retain(|one| is_id(&one.key()) || Some(one.key()) == own.map(property));
            let keys: Vec<_> = keys.iter().map(|one| (one.key(), one.value)).collect();
            let whole = last_segment(element);
            for (key, value) in keys.into_iter().chain([(String::new(), &whole)]) {
                ids.entry(key).or_default().insert(digest(value));
            }
        }
        Self {
            ids: Arc::new(ids),
            is_complete,
            is_long: false,
            is_start: false,
            elements: Arc::new(elements.to_vec()),
        }
    }

    pub fn len(&self) -> usize {
        self.ids.get("").map_or(0, BTreeSet::len)
    }

    fn has(&self, key: &str, value: &Json) -> bool {
        let all = self.ids.get(key);
        all.is_some_and(|all| all.contains(&digest(value)))
    }

    /// Whether `found`, an element or a response, is one of them.
    pub fn contains_object(&self, found: &Json) -> bool {
        let all = members(found);
        let is_listed = |key: &String| {
            let own = all.iter().find(|one| one.key() == *key);
            own.is_some_and(|one| self.has(key, one.value))
        };
        self.has("", &last_segment(found)) || self.ids.keys().any(is_listed)
    }

    /// Whether one of them has this value of the attribute `own`.
    pub fn contains_id(&self, own: &str, value: &str) -> bool {
        let key = Some(property(own)).filter(|key| self.ids.contains_key(key));
        let value = value.into();
        self.has("", &value) || self.has(key.as_deref().unwrap_or("id"), &value)
    }
}

/// Whether `value` is the element's value of the attribute `own`, and not by chance that of another property.
pub fn has_id(element: &Json, own: &str, value: &str) -> bool {
    let is_equal = |one: &Member| crate::body::text(one.value).is_some_and(|it| it == value);
    let is_distinctive = value.len() > 8 || value.parse::<u64>().is_err();
    let all = own_members(element);
    let named = all.iter().find(|one| one.key() == property(own));
    let assigned = all.iter().find(|one| is_id(&one.key()));
    named.or(assigned).is_some_and(is_equal)
        || is_distinctive && members(element).iter().any(is_equal)
        || digest(&last_segment(element)) == digest(&value.into())
}

/// Whether `row` has an object with the marker and this id inside, as `{"score": 1, "entry": {"id": 7, "name": MARKER}}` has.
pub fn wraps(row: &Json, marker: &str, own: &str, value: &str) -> bool {
    let mut properties = row.as_object().into_iter().flatten();
    properties.any(|(_, inner)| {
        let is_the_object = inner.is_object()
            && crate::marks::is_marked(inner, marker)
            && has_id(inner, own, value);
        is_the_object || wraps(inner, marker, own, value)
    })
}

/// The scalars that describe the element itself, and no object that it refers to.
fn own_members(element: &Json) -> Vec<Member<'_>> {
    let is_envelope = element.as_object().is_some_and(|all| all.len() == 1);
    let mut all = members(element);
    all.retain(|one| {
        let is_own = match one.keys[..] {
            [_] => true,
            [outer, _] => is_envelope || ["metadata", "data", "node"].contains(&outer),
            _ => false,
        };
        is_own && crate::body::text(one.value).is_some()
    });
    all
}

fn property(attribute: &str) -> String {
    normalised(attribute.rsplit('.').next().unwrap_or(attribute))
}

/// Some lists have only the URLs of their objects.
fn last_segment(element: &Json) -> Json {
    match element.as_str().and_then(|text| text.rsplit('/').next()) {
        Some(segment) => segment.into(),
        None => element.clone(),
    }
}

impl From<Ids> for ExistingObjects {
    fn from(ids: Ids) -> Self {
        Self {
            ids: Arc::new(ids),
            ..Self::default()
        }
    }
}

impl From<ExistingObjects> for Ids {
    fn from(existing_objects: ExistingObjects) -> Self {
        Arc::unwrap_or_clone(existing_objects.ids)
    }
}

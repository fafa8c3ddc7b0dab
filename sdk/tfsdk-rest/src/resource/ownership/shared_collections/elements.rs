//! Separates the *managed* elements of one collection, which the plan or the state has, from the *foreign* ones of others,
//! and joins them again. Elements are matched by their keys. No IO.
//!
//! | Plan or state | Server | Managed | Foreign |
//! | --- | --- | --- | --- |
//! | `[ann]` | `[ann, eve]` | `[ann]` | `[eve]` |
//! | `[]` | `[eve]` | `[]` | `[eve]` |
//! | null | `[eve]` | null | `[eve]` |

use crate::convergence::is_respelled;
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{collection, elements, identifying, is_empty, is_zero, member};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;

/// The two parts of a stored collection.
pub(super) struct Parts {
    pub managed: Value,
    pub foreign: Value,
}

/// Splits `stored`, the collection on the server. `owned` has versions of the same collection, such as those of the plan
/// and the prior state. An element is managed if one of them has its key.
pub(super) fn partition(attribute: &Attribute, owned: &[&Value], stored: &Value) -> Parts {
    let (managed, foreign) = match (attribute.kind, stored) {
        (Kind::Map(_), Value::Map(entries)) => {
            let is_owned = |key: &String| {
                let mut maps = owned.iter().filter_map(|collection| collection.as_map());
                maps.any(|map| map.contains_key(key))
            };
            let (managed, foreign) = entries
                .clone()
                .into_iter()
                .partition(|(key, _)| is_owned(key));
            (Value::Map(managed), Value::Map(foreign))
        }
        (Kind::List(element), Value::List(all)) | (Kind::Set(element), Value::Set(all)) => {
            let key = |value: &Value| identifying(attribute, element, value);
            let owned_keys =
                BTreeSet::from_iter(owned.iter().flat_map(|value| elements(value)).map(key));
            let (managed, foreign) = all
                .iter()
                .cloned()
                .partition(|value| owned_keys.contains(&key(value)));
            (
                collection(&attribute.kind, managed),
                collection(&attribute.kind, foreign),
            )
        }
        // A null or unknown collection has no elements to split.
        _ => {
            return Parts {
                managed: stored.clone(),
                foreign: Value::Null,
            };
        }
    };
    let is_configured = owned.iter().any(|collection| !collection.is_null());
    Parts {
        managed: if is_configured { managed } else { Value::Null },
        foreign,
    }
}

/// The elements of `stored` that are `owned` ones in another spelling, as `alice` for `Alice`.
pub(super) fn respelled_elements(
    attribute: &Attribute,
    owned: &[&Value],
    stored: &Value,
) -> Vec<Value> {
    let (Kind::List(element) | Kind::Set(element)) = attribute.kind else {
        return Vec::new();
    };
    // A strict attribute accepts no other spelling.
    if attribute.is_strict() {
        return Vec::new();
    }
    let key = |value: &Value| identifying(attribute, element, value);
    let stored_keys = BTreeSet::from_iter(elements(stored).iter().map(key));
    let mut keys_not_stored = Vec::from_iter(
        owned
            .iter()
            .flat_map(|collection| elements(collection))
            .map(key),
    );
    keys_not_stored.retain(|owned_key| !stored_keys.contains(owned_key));
    let mut respelled = elements(stored).to_vec();
    respelled.retain(|value| {
        keys_not_stored
            .iter()
            .any(|owned_key| is_respelled(owned_key, &key(value)))
    });
    respelled
}

/// `stored` without the elements that `planned` lacks, and whose values the server has cleared since `before`. `None` if there
/// are none.
pub(super) fn without_cleared(
    attribute: &Attribute,
    [planned, before, stored]: [&Value; 3],
) -> Option<Value> {
    let kind = attribute.kind.element()?;
    let is_cleared = |old: &Value, new: &Value| {
        has_values(attribute, kind, old) && !has_values(attribute, kind, new)
    };
    let dropped = partition(attribute, &[planned], stored).foreign;
    let cleared = match &dropped {
        Value::Map(entries) => {
            let mut entries = entries.clone();
            entries.retain(|key, entry| is_cleared(member(before, key), entry));
            Value::Map(entries)
        }
        // A scalar is nothing but its key.
        _ if kind.members().is_empty() => return None,
        list => {
            let key = |element: &Value| identifying(attribute, kind, element);
            let earlier: BTreeMap<Value, &Value> =
                elements(before).iter().map(|old| (key(old), old)).collect();
            let mut cleared = elements(list).to_vec();
            cleared.retain(|new| {
                earlier
                    .get(&key(new))
                    .is_some_and(|old| is_cleared(old, new))
            });
            Value::List(cleared)
        }
    };
    let has_cleared = !is_empty(&cleared);
    let remaining = has_cleared.then(|| partition(attribute, &[&cleared], stored).foreign)?;
    Some(if planned.is_null() && is_empty(&remaining) {
        Value::Null
    } else {
        remaining
    })
}

/// Whether an element of `collection` has an argument beside its key that is neither zero nor the default.
fn has_values(collection: &Attribute, kind: &Kind, element: &Value) -> bool {
    let Kind::Object(members) = kind else {
        return !is_zero(element);
    };
    let is_key = |name| matches!(collection.sameness(), Equality::KeyedBy(key) | Equality::MatchedBy(key) if key == name);
    members.iter().any(|attribute| {
        let value = member(element, attribute.name);
        let is_unset = is_zero(value) || attribute.server_default().as_ref() == Some(value);
        attribute.is_argument() && attribute.returned && !is_key(attribute.name) && !is_unset
    })
}

/// `managed`, followed by `foreign`. Null stays null if there are no foreign elements.
pub(super) fn joined(managed: Value, foreign: &Value) -> Value {
    match (managed, foreign) {
        (managed, foreign) if managed.is_null() && !is_empty(foreign) => foreign.clone(),
        (Value::Map(mut managed), Value::Map(foreign)) => {
            managed.extend(foreign.clone());
            Value::Map(managed)
        }
        (Value::List(managed), Value::List(foreign)) => {
            Value::list(managed.into_iter().chain(foreign.clone()))
        }
        (Value::Set(managed), Value::Set(foreign)) => {
            Value::set(managed.into_iter().chain(foreign.clone()))
        }
        (managed, _) => managed,
    }
}

pub(super) fn empty(kind: &Kind) -> Value {
    match kind {
        Kind::Map(_) => Value::Map(BTreeMap::new()),
        _ => collection(kind, Vec::new()),
    }
}

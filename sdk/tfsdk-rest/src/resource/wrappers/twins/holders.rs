//! Finds the objects that hold a secret, in presented values: `users[0]` and `users[1]` for `users.password`.

use crate::declaration::{Attribute, Equality, Kind, Resource};
use crate::value::pairing::Pairing;
use crate::value::{member, put};
use crate::wire::request::losses::counterparts;
use std::collections::BTreeMap;
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::twin;

/// The names of a secret's three arguments in its holder.
pub(super) struct Names {
    pub stored: &'static str,
    pub twin: String,
    pub version: String,
}

impl Names {
    pub(super) fn of(address: &'static str) -> Self {
        let stored = address.rsplit('.').next().unwrap_or(address);
        Self {
            stored,
            twin: twin::name(stored),
            version: twin::version_name(stored),
        }
    }

    pub(super) fn put_stored(&self, root: &mut Value, holder: &AttributePath, value: Value) {
        edit(root, holder, |holder| put(holder, self.stored, value));
    }

    /// The holder as a plan or a state has it.
    pub(super) fn present(&self, holder: &mut Value, stored: Value, version: Value) {
        put(holder, self.stored, stored);
        put(holder, &self.version, version);
        put(holder, &self.twin, Value::Null);
    }
}

pub(super) fn edit(root: &mut Value, path: &AttributePath, change: impl FnOnce(&mut Value)) {
    if let Some(mut holder) = root.get(path).cloned() {
        change(&mut holder);
        // The path exists, since the holder was found there.
        let _ = root.set_at(path, holder);
    }
}

/// Completes a state that the declared attributes have given, such as that of a listed object.
pub(crate) fn add_unset_twins(declaration: &Resource, state: &mut Value) {
    for address in declaration.binding.twins {
        add_unset_twin(address, state);
    }
}

pub(super) fn add_unset_twin(address: &'static str, state: &mut Value) {
    let names = Names::of(address);
    for (path, holder) in holders(&state.clone(), address) {
        let stored = member(holder, names.stored).clone();
        edit(state, &path, |own| names.present(own, stored, Value::Null));
    }
}

/// The known objects in `root` that have the attribute at `address`.
pub(super) fn holders<'v>(root: &'v Value, address: &str) -> Vec<(AttributePath, &'v Value)> {
    let (outer, _) = address.rsplit_once('.').unwrap_or_default();
    let mut found = objects(AttributePath::root(), root);
    for name in outer.split_terminator('.') {
        let inside = |(path, object): (AttributePath, &'v Value)| {
            objects(path.attribute(name), member(object, name))
        };
        found = found.into_iter().flat_map(inside).collect();
    }
    found
}

/// `value` if it is an object, and otherwise the objects that are its elements.
fn objects(path: AttributePath, value: &Value) -> Vec<(AttributePath, &Value)> {
    let mut all: Vec<_> = match value {
        Value::List(elements) => (0..).map(|index| path.index(index)).zip(elements).collect(),
        Value::Map(entries) => (entries.iter())
            .map(|(key, entry)| (path.key(key), entry))
            .collect(),
        _ => vec![(path, value)],
    };
    all.retain(|(_, object)| matches!(object, Value::Object(_)));
    all
}

/// By the path of each holder in `new` that continues one in `old`, the path of that. `chain` has the attributes that
/// lead to the secret.
pub(super) fn continued(
    chain: &[&Attribute],
    secrets: &'static [&'static str],
    new: &Value,
    old: &Value,
) -> BTreeMap<AttributePath, AttributePath> {
    // Two elements are not the same one just because they have the same version.
    let [new, old] = [new, old].map(|value| without_secrets(value, secrets));
    let mut pairs = vec![[AttributePath::root(), AttributePath::root()]];
    for attribute in chain.split_last().map_or(chain, |(_, outer)| outer) {
        for paths in std::mem::take(&mut pairs) {
            let [in_new, in_old] = paths.map(|path| path.attribute(attribute.name));
            match (new.get(&in_new), old.get(&in_old)) {
                (Some(Value::Object(_)), Some(Value::Object(_))) => pairs.push([in_new, in_old]),
                (Some(Value::Map(new)), Some(Value::Map(old))) => {
                    let kept = new.keys().filter(|key| old.contains_key(*key));
                    pairs.extend(kept.map(|key| [in_new.key(key), in_old.key(key)]));
                }
                (Some(Value::List(new)), Some(Value::List(old))) => {
                    for (from, to) in (0..).zip(positions(attribute, old, new)) {
                        let to = to.and_then(|to| i64::try_from(to).ok());
                        pairs.extend(to.map(|to| [in_new.index(to), in_old.index(from)]));
                    }
                }
                _ => {}
            }
        }
    }
    pairs.into_iter().map(<(_, _)>::from).into_map()
}

/// The member that identifies the elements of `list`.
pub(super) fn key_of(list: &Attribute) -> Option<&'static str> {
    match list.sameness() {
        Equality::KeyedBy(key) | Equality::MatchedBy(key) => Some(key),
        _ => None,
    }
}

/// For each of the `old` elements, its position among the `new` ones.
fn positions(list: &Attribute, old: &[Value], new: &[Value]) -> Vec<Option<usize>> {
    // A block presents a single object as a list.
    if old == new || matches!(list.kind, Kind::Object(_)) {
        return (0..old.len().min(new.len())).map(Some).collect();
    }
    let Some((key, element)) = key_of(list).zip(list.kind.element()) else {
        return counterparts(list, old, new);
    };
    let mut pairing = Pairing::new(element, list.sameness(), new, old);
    let pairs_keyless_by_position = true;
    pairing.by_key(key, pairs_keyless_by_position);
    let mut positions = vec![None; old.len()];
    for (to, from) in pairing.partners.into_iter().enumerate() {
        if let Some(from) = from {
            positions[from] = Some(to);
        }
    }
    positions
}

fn without_secrets(value: &Value, secrets: &'static [&'static str]) -> Value {
    let mut stripped = value.clone();
    for address in secrets {
        let names = Names::of(address);
        for (path, _) in holders(value, address) {
            edit(&mut stripped, &path, |holder| {
                names.present(holder, Value::Null, Value::Null);
            });
        }
    }
    stripped
}

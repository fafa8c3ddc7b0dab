//! Finds the objects that hold a secret, in presented values: `users[0]` and `users[1]` for `users.password`.

use crate::declaration::{Attribute, Kind, Resource};
use crate::value::{member, put};
use crate::wire::request::losses::counterparts;
use tfsdk::{AttributePath, Value};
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

    /// The holder as the wrapped resource sees it.
    pub(super) fn declare(&self, holder: &mut Value, secret: Value, version: Value) {
        put(holder, self.stored, secret);
        put(holder, &self.version, version);
        if let Some(members) = holder.as_object_mut() {
            members.remove(&self.twin);
        }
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
        let names = Names::of(address);
        for (path, holder) in holders(&state.clone(), address) {
            let stored = member(holder, names.stored).clone();
            edit(state, &path, |one| names.present(one, stored, Value::Null));
        }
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
    let mut all = match value {
        Value::List(all) => Vec::from_iter((0..).map(|index| path.index(index)).zip(all)),
        Value::Map(all) => Vec::from_iter(all.iter().map(|(key, one)| (path.key(key), one))),
        _ => vec![(path, value)],
    };
    all.retain(|(_, one)| matches!(one, Value::Object(_)));
    all
}

/// The path of each holder in `plan` that continues one in `prior`, with the path of that. `chain` has the attributes
/// that lead to the secret.
pub(super) fn continued(
    chain: &[&Attribute],
    secrets: &'static [&'static str],
    plan: &Value,
    prior: &Value,
) -> Vec<[AttributePath; 2]> {
    // Two elements are not the same one just because they have the same version.
    let [plan, prior] = [plan, prior].map(|value| without_secrets(value, secrets));
    let mut pairs = vec![[AttributePath::root(), AttributePath::root()]];
    for attribute in chain.split_last().map_or(chain, |(_, outer)| outer) {
        for paths in std::mem::take(&mut pairs) {
            let [planned, held] = paths.map(|path| path.attribute(attribute.name));
            match (plan.get(&planned), prior.get(&held)) {
                (Some(Value::Object(_)), Some(Value::Object(_))) => pairs.push([planned, held]),
                (Some(Value::Map(new)), Some(Value::Map(old))) => {
                    let kept = new.keys().filter(|key| old.contains_key(*key));
                    pairs.extend(kept.map(|key| [planned.key(key), held.key(key)]));
                }
                (Some(Value::List(new)), Some(Value::List(old))) => {
                    for (from, to) in (0..).zip(positions(attribute, old, new)) {
                        let to = to.and_then(|to| i64::try_from(to).ok());
                        pairs.extend(to.map(|to| [planned.index(to), held.index(from)]));
                    }
                }
                _ => {}
            }
        }
    }
    pairs
}

/// For each of the `old` elements, its position among the `new` ones.
fn positions(list: &Attribute, old: &[Value], new: &[Value]) -> Vec<Option<usize>> {
    // A block presents a single object as a list.
    if old == new || matches!(list.kind, Kind::Object(_)) {
        return Vec::from_iter((0..old.len().min(new.len())).map(Some));
    }
    counterparts(list, old, new)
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

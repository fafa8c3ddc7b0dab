//! Finds the differences between two parts of a model in their serialized form, so that no field is missed.

use serde::Serialize;
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;

/// New attribute paths by old ones.
pub(super) type Renames = BTreeMap<String, String>;

/// Fields that hold something for each of several attributes.
const BY_ATTRIBUTE: [&str; 3] = ["from_provider", "versions", "owns_listed"];

/// A value that differs. Null stands for an absent one.
pub(super) struct Difference {
    pub(super) path: Vec<String>,
    pub(super) old: Value,
    pub(super) new: Value,
}

impl Difference {
    /// The attribute whose parameter or setting appears or disappears.
    pub(super) fn attribute(&self) -> Option<&str> {
        match (&self.path[..], &self.old, &self.new) {
            ([field, name], ..) if BY_ATTRIBUTE.contains(&field.as_str()) => Some(name),
            (_, Value::Null, one) | (_, one, Value::Null) => {
                one.get("styled").unwrap_or(one)["attribute"].as_str()
            }
            _ => None,
        }
    }
}

/// The differences in the first group of fields. Those after `except` are compared elsewhere or are documentation. A
/// field in neither group is a compile error.
macro_rules! differences {
    ($old:expr, $new:expr, $log:expr, $type:ident { $($field:ident)* } except { $($other:ident)* }) => {{
        let $type { $($field,)* $($other: _,)* } = $old;
        let mut found = Vec::new();
        $(if *$field != $new.$field {
            found.extend(super::structure::compare(stringify!($field), [$field, &$new.$field], &$log.renames));
        })*
        found
    }};
}
pub(super) use differences;

/// The differences between the old and the new value of `field`. A difference that only follows `renames` is ignored.
pub(super) fn compare<T: Serialize>(
    field: &str,
    values: [&T; 2],
    renames: &Renames,
) -> Vec<Difference> {
    let [mut old, mut new] = values.map(|value| serde_json::json!(value));
    normalize(&mut old);
    normalize(&mut new);
    if BY_ATTRIBUTE.contains(&field) {
        (old, new) = (
            by_attribute(old, renames),
            by_attribute(new, &Renames::new()),
        );
    }
    let mut found = Vec::new();
    walk(&[field], &old, &new, renames, &mut found);
    found
}

fn by_attribute(value: Value, renames: &Renames) -> Value {
    let key = |name: &str| renamed(name, renames);
    match value {
        Value::Array(names) => names
            .iter()
            .filter_map(Value::as_str)
            .map(|name| (key(name), true))
            .collect(),
        Value::Object(all) => all
            .into_iter()
            .map(|(name, one)| (key(&name), one))
            .collect(),
        other => other,
    }
}

/// Rewrites operations in a canonical form, so that equivalent requests compare equal.
fn normalize(value: &mut Value) {
    match value {
        Value::Array(elements) => elements.iter_mut().for_each(normalize),
        Value::Object(members)
            if ["method", "path", "body"]
                .iter()
                .all(|key| members.contains_key(*key)) =>
        {
            normalize_operation(members)
        }
        Value::Object(members) => members.values_mut().for_each(normalize),
        _ => {}
    }
}

fn normalize_operation(operation: &mut Map<String, Value>) {
    if operation["body"] == "by_method" {
        operation["body"] = Value::from(match operation["method"].as_str() {
            Some("POST" | "PUT") => "full",
            Some("PATCH") => "changed",
            _ => "none",
        });
    }
    let names = operation.remove("path_parameters").unwrap_or_default();
    let path = operation["path"].as_str().unwrap_or_default();
    operation["path"] =
        substitute(path, |name| names[name].as_str().unwrap_or(name).to_owned()).into();
    for location in ["query", "headers", "cookies"] {
        operation
            .entry(location)
            .or_insert_with(|| Map::new().into());
    }
}

/// Replaces the name in each `{name}` and `{name+}`.
fn substitute(template: &str, replace: impl Fn(&str) -> String) -> String {
    Template::new(template).fill(|written| {
        let (name, suffix) = written.split_at(written.find('+').unwrap_or(written.len()));
        format!("{{{}{suffix}}}", replace(name))
    })
}

fn renamed(path: &str, renames: &Renames) -> String {
    let path = match path.rsplit_once('.') {
        Some((parent, name)) if !renames.contains_key(path) && path.len() < 1024 => {
            format!("{}.{name}", renamed(parent, renames))
        }
        _ => path.to_owned(),
    };
    renames.get(&path).cloned().unwrap_or(path)
}

fn walk(path: &[&str], old: &Value, new: &Value, renames: &Renames, found: &mut Vec<Difference>) {
    let is_renamed = |old: &Value, new: &Value| {
        let follow = |name: &str| renamed(name, renames);
        let name = old.as_str().filter(|_| path.last() != Some(&"constant"));
        name.is_some_and(|old| *new == follow(old) || *new == substitute(old, follow))
    };
    let is_same = |old: &Value, new: &Value| old == new || is_renamed(old, new);
    let mut descend =
        |key: &str, old, new| walk(&[path, &[key]].concat(), old, new, renames, found);
    match (old, new) {
        _ if is_same(old, new) => {}
        (Value::Object(one), Value::Object(other)) => {
            for key in BTreeSet::from_iter(one.keys().chain(other.keys())) {
                descend(key, &old[key], &new[key]);
            }
        }
        // Lists of names are sorted, so a rename may reorder them.
        (Value::Array(old), Value::Array(new))
            if old.len() == new.len()
                && old
                    .iter()
                    .all(|old| old.is_string() && new.iter().any(|new| is_same(old, new))) => {}
        (Value::Array(old), Value::Array(new))
            if old.len() == new.len() && old.iter().all(Value::is_object) =>
        {
            for (index, (old, new)) in old.iter().zip(new).enumerate() {
                descend(&index.to_string(), old, new);
            }
        }
        _ => found.push(Difference {
            path: path.iter().map(|&key| key.to_owned()).collect(),
            old: old.clone(),
            new: new.clone(),
        }),
    }
}

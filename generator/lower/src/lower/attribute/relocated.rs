//! Interprets the property paths of the mapping's `from` and `to`, and reports those that name nothing. `placement`
//! applies them.
//!
//! Unlike an expression language, paths can be validated and work in both directions and in every patch format.

use super::scope::Scope;
use crate::diagnostic::{Sink, surely};
use crate::infer::{self, json_pointer};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::projection;
use crate::lower::reference::lookup::{self, unmatched};
use crate::mapping::AttributeMapping;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence};
use crate::naming;
use crate::openapi::{Api, Schema};
use std::rc::Rc;

/// A path of property names, from an object to a nested value.
pub type Path = Vec<String>;

/// Records the paths of `from` and `to` as reasons.
pub fn record(attribute: &mut Attribute, paths: [Option<&Path>; 2]) {
    for (fact, path) in [Fact::MappedFrom, Fact::MappedTo].into_iter().zip(paths) {
        let because = path.map(|path| format!("the mapping names `{}`", path.join(".")));
        attribute
            .reasons
            .extend(because.map(|because| fact.because(because)));
    }
}

/// Whether `path` looks like a misspelled response property. Another spelling of the attribute's own `name` is no
/// mistake.
pub fn is_misspelled(api: &Api, shapes: &Shapes, path: &Path, name: &str) -> bool {
    let (Some(read), Some((last, outer))) = (&shapes.read, path.split_last()) else {
        return false;
    };
    let object = projection::in_body(api, read, outer).map(|one| infer::flat(api, &one.schema));
    let properties = object
        .as_ref()
        .unwrap_or(read)
        .properties()
        .iter()
        .map(|one| &one.name);
    let step = if object.is_some() { last } else { &path[0] };
    let is_respelled = |one: &str| is_called(one, name) && is_called(step, name);
    surely(properties.filter(|one| !is_respelled(one)), step).is_some()
}

/// Returns `body` without the property at `path`, and without the one at `other` (its path in the opposite direction),
/// because one schema may serve both requests and responses.
pub fn without(
    api: &Api,
    body: &Schema,
    name: &str,
    path: &[String],
    other: &[String],
) -> Rc<Schema> {
    let (path, other) = (
        projection::before_each(path),
        projection::before_each(other),
    );
    let encloses = path.starts_with(other) && !matches!(other, [only] if is_called(only, name));
    let rest = api.without(body, path);
    Rc::new(match encloses || rest == *body {
        true => rest,
        false => api.without(&rest, other),
    })
}

/// Adds the relocated attributes. They displace other attributes of the same name.
pub fn add(moved: Vec<(String, Attribute)>, scope: &Scope, attributes: &mut AttributeMap) {
    for (name, attribute) in moved {
        let because = format!(
            "`{}` already has its attribute name, `{name}`",
            attribute.wire
        );
        // Replacing a computed attribute is what `from` asks for, so it is not reported.
        let is_read_elsewhere = attribute.is(Fact::MappedFrom);
        if let Some(other) = attributes
            .insert(name, attribute)
            .filter(|one| !is_read_elsewhere || one.presence != Presence::Computed)
        {
            scope.dropped.borrow_mut().push((other.wire, because));
        }
    }
}

/// The possible meanings of a `from` or `to`: one property name, or a path from this object or from the root.
pub fn interpretations(text: Option<&str>, scope: &Scope) -> Vec<Path> {
    let Some(text) = text else { return Vec::new() };
    let path = json_pointer::steps(text);
    let outer: Vec<&str> = scope.address.split_terminator('.').collect();
    let leads_here = path
        .iter()
        .zip(&outer)
        .all(|(step, name)| is_called(step, name));
    let inner = path
        .get(outer.len()..)
        .filter(|_| leads_here)
        .map(<[_]>::to_vec);
    [vec![text.to_owned()], path]
        .into_iter()
        .chain(inner)
        .collect()
}

/// Whether the Terraform name of `property` is `name`.
pub fn is_called(property: &str, name: &str) -> bool {
    naming::property(property).is_ok_and(|own| own == name)
}

/// The key of `entry`, `from` or `to`, whose property was not found for `attribute`.
pub fn unresolved_key(
    entry: &AttributeMapping,
    attribute: Option<&Attribute>,
) -> Option<&'static str> {
    let has = |fact| attribute.is_some_and(|one| one.is(fact));
    match (&entry.from, &entry.to) {
        (Some(from), _)
            if !has(Fact::MappedFrom) && attribute.is_none_or(|one| one.wire != *from) =>
        {
            Some("from")
        }
        (_, Some(_)) if !has(Fact::MappedTo) => Some("to"),
        _ => None,
    }
}

/// The dotted property paths of all attributes, for spelling suggestions.
pub fn known(attributes: &AttributeMap) -> Vec<String> {
    let mut all = Vec::new();
    for attribute in attributes.values() {
        all.push(attribute.wire.clone());
        if let Kind::Object(inner) = &attribute.kind {
            all.extend(
                known(inner)
                    .iter()
                    .map(|rest| format!("{}.{rest}", attribute.wire)),
            );
        }
    }
    all
}

/// Reports that `key` of `entry` names no property.
pub fn report(entry: &AttributeMapping, key: &str, known: Vec<String>, sink: &mut Sink) {
    let (what, path_text) = match key {
        "to" => ("request property", &entry.to),
        _ => ("property", &entry.from),
    };
    let path_text = path_text.as_deref().unwrap_or_default();
    unmatched(
        sink,
        &entry.position.child(key),
        lookup::lacks(what, path_text),
        path_text,
        known,
    );
}

//! Decides how to recognise the object among the elements of a list, where no operation reads it alone.
//!
//! ```text
//! read      GET    /teams/{team}/members            the element whose `login` equals the attribute `login`
//! delete    DELETE /teams/{team}/members/{login}
//! ```

use crate::diagnostic::Sink;
use crate::infer::{self, id_names};
use crate::lexicon::ids;
use crate::lower::attribute::address;
use crate::lower::operation::crud::Reading;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::OperationMapping;
use crate::model::{AttributeMap, Presence, Reason};
use crate::naming;
use crate::openapi::{Operation, Schema};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;

/// Maps the element properties that identify the object to the attributes that they are compared with: the mapping's
/// `where`, or else the id's property. `bound` has the attribute for each path parameter.
pub fn among(
    reading: &Reading,
    element: &Schema,
    attributes: &AttributeMap,
    bound: &BTreeMap<String, String>,
    (entry, is_assumed, sink): (Option<&OperationMapping>, bool, &mut Sink),
) -> Result<BTreeMap<String, String>, String> {
    if let Some(entry) = entry.filter(|entry| !entry.same.is_empty()) {
        return Ok(mapped_pairs((entry, is_assumed), element, attributes, sink));
    }
    let parameters = infer::parameters(&reading.named.path);
    let last = parameters.last().map(String::as_str).unwrap_or_default();
    let name = bound.get(last).cloned().unwrap_or_default();
    let wire = attributes.get(&name).map(|one| one.wire.clone());
    let of_attribute = wire
        .filter(|wire| PropertyPath::new(wire).is_pointer() || element.property(wire).is_some());
    let property = of_attribute.or_else(|| id_names::in_element(element, last));
    // The first part of a key such as `/tags/{type}/{value}`, which the list's path does not select.
    let unlisted = parameters
        .iter()
        .skip(infer::parameters(&reading.call.path).len());
    let others = unlisted
        .filter(|parameter| *parameter != last)
        .filter_map(|parameter| {
            let name = bound.get(parameter)?;
            let property = element.property(&attributes.get(name)?.wire)?;
            Some((property.name.clone(), name.clone()))
        });
    match property {
        Some(property) => Ok(others.chain([(property, name)]).into_map()),
        None => Err(format!(
            "no operation reads a single object, and the elements of `{}` do not have its \
             `{{{last}}}`",
            reading.call.call()
        )),
    }
}

/// If no path addresses the object, makes the compared attributes force replacement: writing another value would create
/// a second object.
pub fn keys(reading: &Reading, among: &BTreeMap<String, String>, attributes: &mut AttributeMap) {
    let parameters = |call: &Operation| infer::parameters(&call.path).len();
    if parameters(reading.named) > parameters(reading.call) {
        return;
    }
    for name in among.values() {
        let key = attributes.get_mut(name);
        if let Some(key) = key.filter(|key| key.presence != Presence::Computed) {
            key.replaces = true;
            key.reasons.push(infer::reason(
                "identity.where",
                "it identifies the object in its list",
            ));
        }
    }
}

/// The properties of an element that may hold the value of a parameter that takes an "ID or name". Empty unless the
/// element has all of them, because an object that is not found counts as deleted.
pub fn alternatives(element: &Schema, operation: &Operation, parameter: &str) -> Vec<String> {
    let declared = operation.parameter(parameter);
    let name = naming::words(parameter).unwrap_or_default();
    let described = naming::words(declared.map_or("", |one| &one.description)).unwrap_or_default();
    let is_key = |word: &str| {
        id::OPAQUE
            .iter()
            .copied()
            .chain(id::alternatives())
            .chain(ids::ALTERNATIVE_LOGINS)
            .any(|key| key == word)
    };
    let property = |key: &str| {
        let mut properties = element.properties().iter();
        Some(
            properties
                .find(|one| naming::fold(&one.name) == key)?
                .name
                .clone(),
        )
    };
    for words in [&name, &described] {
        let keys =
            BTreeSet::from_iter(words.iter().map(String::as_str).filter(|word| is_key(word)));
        if keys.len() > 1 && words.iter().any(|word| word == "or") {
            return keys
                .into_iter()
                .map(property)
                .collect::<Option<_>>()
                .unwrap_or_default();
        }
    }
    let is_any_key =
        name.last().is_some_and(|word| word == "identifier") && property("id").is_some();
    let keys = element.properties().iter().map(|one| one.name.clone());
    let is_identifying =
        |key: &String| is_key(&naming::fold(key)) || naming::fold(key).ends_with("identifier");
    keys.filter(|key| is_any_key && is_identifying(key))
        .collect()
}

/// Validates the mapping's `where`, and returns its pairs of property and attribute.
pub fn mapped_pairs(
    (entry, is_assumed): (&OperationMapping, bool),
    element: &Schema,
    attributes: &AttributeMap,
    sink: &mut Sink,
) -> BTreeMap<String, String> {
    let mut same = BTreeMap::new();
    for (property, name) in &entry.same {
        let place = entry.position.child("where").child(property);
        let first = property.trim_start_matches('/').split('/').next();
        let first = first.unwrap_or_default();
        let has_property =
            element.property(first).is_some() || is_assumed || first.starts_with('{');
        if !has_property {
            let known = element.properties().iter().map(|one| one.name.clone());
            let message = format!("the elements of the list have no property `{first}`");
            unmatched(sink, &place, message, first, known.collect());
        }
        if address::has_scalar(attributes, name) {
            if has_property {
                same.insert(property.clone(), name.clone());
            }
        } else {
            let known = address::scalars(attributes);
            let message =
                format!("`{property}` is compared with `{name}`, which is not a scalar attribute");
            unmatched(sink, &place, message, name, known);
        }
    }
    same
}

/// The reason to record if the object is read from a list.
pub fn reason(reading: &Reading) -> Option<Reason> {
    reading.listed.as_ref()?;
    Some(infer::reason(
        "read.list",
        format!(
            "no operation reads a single object, and `{}` lists all of them",
            reading.call.call()
        ),
    ))
}

//! Operations on templates, which are collection elements whose unknown values act as wildcards. A candidate element
//! fits a template if [`project`] turns it into that template.

use super::fit_set;
use crate::Value;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Replaces each set that is not wholly known with an unknown. Set elements have no position, so such a set cannot be
/// part of a hash key.
pub(super) fn coarse(template: &Value) -> Value {
    let entries = |entries: &BTreeMap<String, Value>| {
        let entries = entries.iter();
        entries
            .map(|(key, value)| (key.clone(), coarse(value)))
            .into_map()
    };
    match template {
        Value::Set(_) if !template.is_wholly_known() => Value::unknown(),
        Value::List(elements) => Value::List(elements.iter().map(coarse).collect()),
        Value::Object(members) => Value::Object(entries(members)),
        Value::Map(members) => Value::Map(entries(members)),
        other => other.clone(),
    }
}

pub(super) fn unknowns(template: &Value) -> usize {
    match template {
        Value::Unknown(_) => 1,
        Value::List(elements) | Value::Set(elements) => elements.iter().map(unknowns).sum(),
        Value::Map(members) | Value::Object(members) => members.values().map(unknowns).sum(),
        _ => 0,
    }
}

/// A quick test that every fitting candidate passes: it has the wholly known members of an object.
pub(super) fn may_fit(template: &Value, candidate: &Value) -> bool {
    let (Value::Object(own), Value::Object(other)) = (template, candidate) else {
        return true;
    };
    let mut known = own.iter().filter(|(_, value)| value.is_wholly_known());
    known.all(|(name, value)| other.get(name) == Some(value))
}

/// Copies the template's unknowns into the candidate.
pub(super) fn project(template: &Value, candidate: &Value) -> Value {
    #[cfg(test)]
    super::PROJECTIONS.with(|count| count.set(count.get() + 1));
    project_value(template, candidate)
}

fn project_value(template: &Value, candidate: &Value) -> Value {
    match (template, candidate) {
        (Value::Unknown(_), _) => template.clone(),
        (Value::List(left), Value::List(right)) if left.len() == right.len() => Value::List(
            left.iter()
                .zip(right)
                .map(|(left, right)| project_value(left, right))
                .collect(),
        ),
        (Value::Object(left), Value::Object(right)) => Value::Object(project_entries(left, right)),
        (Value::Map(left), Value::Map(right)) => Value::Map(project_entries(left, right)),
        (Value::Set(left), Value::Set(right))
            if !template.is_wholly_known() && fit_set(left, right) =>
        {
            template.clone()
        }
        _ => candidate.clone(),
    }
}

fn project_entries(
    left: &BTreeMap<String, Value>,
    right: &BTreeMap<String, Value>,
) -> BTreeMap<String, Value> {
    right
        .iter()
        .map(|(key, candidate)| {
            let value = left
                .get(key)
                .map_or_else(|| candidate.clone(), |t| project_value(t, candidate));
            (key.clone(), value)
        })
        .into_map()
}

/// The template with its known parts null, which leaves where its unknowns are. Templates of one shape share an index.
pub(crate) fn shape(template: &Value) -> Value {
    if template.is_wholly_known() {
        return Value::Null;
    }
    match template {
        Value::Unknown(_) => template.clone(),
        Value::List(elements) => Value::List(elements.iter().map(shape).collect()),
        // The order of set elements is no part of the shape.
        Value::Set(elements) => Value::set(elements.iter().map(shape)),
        Value::Object(members) => Value::Object(shapes(members)),
        Value::Map(entries) => Value::Map(shapes(entries)),
        _ => Value::Null,
    }
}

fn shapes(entries: &BTreeMap<String, Value>) -> BTreeMap<String, Value> {
    entries
        .iter()
        .map(|(key, value)| (key.clone(), shape(value)))
        .into_map()
}

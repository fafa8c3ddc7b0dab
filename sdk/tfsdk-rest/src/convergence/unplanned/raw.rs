//! Compares the *raw* values of two reads, as they were before hooks and expressions converted them. A conversion may hide
//! a change from Terraform:
//!
//! ```text
//!               raw               converted
//! read before   {"timeout": 90}   {"timeout": 1}    in whole minutes
//! read after    {"timeout": 60}   {"timeout": 1}    the write has changed 90 seconds to 60
//! ```

use super::{Unplanned, is_compared};
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::may_be_secret;
use crate::value::{decode_quietly, places};
use crate::wire::request::address;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::{id, stamp};

/// An object in a response.
#[derive(Clone, Copy)]
pub(crate) struct Converted<'a> {
    /// Before the hooks and expressions.
    pub raw: &'a Json,
    /// After them.
    pub json: &'a Json,
}

/// The changes that a conversion hides: where both reads have the same converted value, but not the same raw one.
pub(crate) fn find_raw(
    attributes: &'static [Attribute],
    read_before: Converted<'_>,
    read_after: Converted<'_>,
) -> Unplanned {
    let mut changes = Unplanned::new();
    for chain in leaves(attributes, &[]) {
        let address = address(&chain);
        let [before, after] =
            [read_before, read_after].map(|read| raw_by_converted(attributes, &address, read));
        let has_changed = before.iter().any(|(converted, old)| {
            (after.get(converted)).is_some_and(|new| has_replaced_value(old, new))
        });
        if has_changed {
            changes.insert(address);
        }
    }
    changes
}

/// Whether `new` has another value in place of one of `old`. Both have the raw values behind one converted value; there
/// are several if the attribute is in a list.
fn has_replaced_value(old: &[Value], new: &[Value]) -> bool {
    if old.iter().all(|raw| new.contains(raw)) {
        return false;
    }
    if new.iter().any(|raw| !old.contains(raw)) {
        return true;
    }
    // No value is new, as in `[90, 60]` to `[60, 60]`. If fewer elements have the converted value than before, the plan
    // may have changed or removed the missing one, so that is not reported.
    new.len() >= old.len()
}

/// The chains of attributes that lead to the arguments without members. Secrets are left out, since their stored form
/// may change with every write.
fn leaves(
    attributes: &'static [Attribute],
    outer: &[&'static Attribute],
) -> Vec<Vec<&'static Attribute>> {
    let mut chains = Vec::new();
    for attribute in attributes {
        let chain = [outer, &[attribute]].concat();
        match attribute.kind.members() {
            _ if !is_compared(attribute) || may_be_secret(attribute) => {}
            // An inline attribute has no property of its own to compare.
            [] if attribute.inline => {}
            [] => chains.push(chain),
            members => chains.extend(leaves(members, &chain)),
        }
    }
    chains
}

/// The raw values of the attribute at `address`, by what each was converted to.
fn raw_by_converted(
    attributes: &[Attribute],
    address: &str,
    read: Converted<'_>,
) -> BTreeMap<Value, Vec<Value>> {
    let mut raw_values = BTreeMap::<_, Vec<_>>::new();
    // An attribute inside a list has one JSON pointer for each element.
    for pointer in places::of(attributes, address, read.json, places::in_response) {
        let raw = read.raw_at(&pointer).and_then(comparable);
        if let Some((raw, converted)) = raw.zip(read.json.pointer(&pointer)) {
            raw_values
                .entry(decode_quietly(&Kind::Dynamic, converted))
                .or_default()
                .push(raw);
        }
    }
    raw_values
}

/// A raw value without its order and its timestamps. `None` for an object with an id: the response only embeds it, and
/// it changes by itself.
fn comparable(json: &Json) -> Option<Value> {
    match json {
        Json::Null => None,
        Json::Object(_) if id::PLAIN.iter().any(|name| json.get(name).is_some()) => None,
        Json::Object(properties) => {
            let lasting = properties
                .iter()
                .filter(|(name, _)| !stamp::is_of_server(name));
            let values =
                lasting.filter_map(|(name, value)| Some((name.clone(), comparable(value)?)));
            Some(Value::map(values))
        }
        Json::Array(elements) => {
            let mut values = elements
                .iter()
                .map(comparable)
                .collect::<Option<Vec<_>>>()?;
            values.sort();
            Some(Value::List(values))
        }
        scalar => Some(decode_quietly(&Kind::Dynamic, scalar).undynamic().clone()),
    }
}

impl<'a> Converted<'a> {
    /// The raw value from which the one at the pointer `place` was converted.
    fn raw_at(mut self, place: &str) -> Option<&'a Json> {
        for step in place.split('/').skip(1) {
            let pointer = format!("/{step}");
            let json = self.json.pointer(&pointer)?;
            let raw = match self.raw.as_array().zip(self.json.as_array()) {
                Some((raw, converted)) => source_of(step.parse().ok()?, converted, raw)?,
                None => self.raw.pointer(&pointer)?,
            };
            self = Self { raw, json };
        }
        Some(self.raw)
    }
}

/// The element of `raw` that became `converted[index]`. An expression may filter or sort a list, so that is the one with
/// the most equal properties. Among several, the position decides if no element has left the list.
fn source_of<'a>(index: usize, converted: &[Json], raw: &'a [Json]) -> Option<&'a Json> {
    let element = converted.get(index)?;
    if raw.get(index) == Some(element) {
        return raw.get(index);
    }
    let equal_properties = |candidate: &Json| {
        let properties = element.as_object().into_iter().flatten();
        properties
            .filter(|(name, value)| candidate.get(name).is_some_and(|other| other.eq(value)))
            .count()
    };
    let counts = Vec::from_iter(raw.iter().map(equal_properties));
    let most = *counts.iter().max()?;
    let best = Vec::from_iter((0..raw.len()).filter(|position| counts[*position] == most));
    match best[..] {
        [only] => raw.get(only),
        _ if raw.len() == converted.len() && best.contains(&index) => raw.get(index),
        _ => None,
    }
}

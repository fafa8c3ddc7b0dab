//! Compares the values of two reads before their conversions, which may hide a change.

use super::{Unplanned, is_compared, names_credential};
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::may_be_secret;
use crate::value::{decode_quietly, places};
use crate::wire::request::address;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::{id, stamp};

/// An object in a response, before and after its hooks and expressions.
#[derive(Clone, Copy)]
pub(crate) struct Converted<'a> {
    pub raw: &'a Json,
    pub json: &'a Json,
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
    let best = Vec::from_iter((0..raw.len()).filter(|at| counts[*at] == most));
    match best[..] {
        [only] => raw.get(only),
        _ if raw.len() == converted.len() && best.contains(&index) => raw.get(index),
        _ => None,
    }
}

/// The changes that a conversion hides, as whole minutes hide that 90 seconds have become 60.
pub(crate) fn find_raw(attributes: &'static [Attribute], reads: [Converted<'_>; 2]) -> Unplanned {
    let mut found = Unplanned::new();
    for chain in leaves(attributes, &[]) {
        let address = address(&chain);
        let [before, after] = reads.map(|read| raw_by_converted(attributes, &address, read));
        let change = before.iter().find_map(|(converted, old)| {
            let new = after.get(converted)?;
            // Elements may share a converted value, and the plan may take it from some of them.
            let lost = old.iter().find(|raw| !new.contains(raw))?;
            let gained = new.iter().find(|raw| !old.contains(raw));
            let replacement = gained.or(new.get(old.len() - 1))?;
            Some([lost.clone(), replacement.clone()])
        });
        if let Some(values) = change {
            let is_secret = values.iter().any(names_credential);
            found.insert(address, (!is_secret).then_some(values));
        }
    }
    found
}

/// The paths to the arguments without members. The stored form of a secret may change with every write.
fn leaves(
    attributes: &'static [Attribute],
    outer: &[&'static Attribute],
) -> Vec<Vec<&'static Attribute>> {
    let mut found = Vec::new();
    for attribute in attributes {
        let chain = [outer, &[attribute]].concat();
        match attribute.kind.members() {
            _ if !is_compared(attribute) || may_be_secret(attribute) => {}
            [] if attribute.inline => {}
            [] => found.push(chain),
            members => found.extend(leaves(members, &chain)),
        }
    }
    found
}

/// The raw values of the attribute at `address`, by what each was converted to.
fn raw_by_converted(
    attributes: &[Attribute],
    address: &str,
    read: Converted<'_>,
) -> BTreeMap<Value, Vec<Value>> {
    let mut found = BTreeMap::<_, Vec<_>>::new();
    for place in places::of(attributes, address, read.json, places::in_response) {
        let raw = read.raw_at(&place).and_then(comparable);
        if let Some((raw, converted)) = raw.zip(read.json.pointer(&place)) {
            found
                .entry(decode_quietly(&Kind::Dynamic, converted))
                .or_default()
                .push(raw);
        }
    }
    found
}

/// A raw value without its order and its timestamps. An object with an id is another object, which changes by itself.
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
        Json::Array(all) => {
            let mut values = all.iter().map(comparable).collect::<Option<Vec<_>>>()?;
            values.sort();
            Some(Value::List(values))
        }
        scalar => Some(decode_quietly(&Kind::Dynamic, scalar).undynamic().clone()),
    }
}

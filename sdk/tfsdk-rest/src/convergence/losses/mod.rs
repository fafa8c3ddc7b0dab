//! Compares the JSON before and after a write for the values that no argument of the resource has: undocumented and
//! ignored properties, and the parent and the siblings of an element. No plan would ever show their loss.
//!
//! ```text
//! before    {"name": "Tea", "rules": [{"port": 80, "note": "keep"}]}     note is not declared
//! after     {"name": "Coffee", "rules": [{"port": 80, "note": ""}]}      `rules/*/note` is lost
//! ```
//!
//! The document does not say which of these properties the server computes. So without further [`Evidence`], a property
//! counts as lost only if it is emptied, or is a setting that is switched off. This file finds the properties, and
//! `change` judges each. A `path` leads to the object being compared: it is empty, or ends in a slash as `rules/*/` does.

mod change;

pub(super) use change::changes_by_itself;

use super::unplanned::{counterparts, is_compared};
use crate::declaration::{Attribute, Kind};
use crate::value::decode_quietly;
use crate::value::secrets::may_be_secret;
use crate::value::undocumented::{Claim, claim};
use change::{counts_down, is_lost, is_switched_off};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::id;

/// A shorter string could be a part of another by chance.
const MIN_QUOTED: usize = 4;

/// What is known of a property beside its two values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// It may be a status or a count. `"note": "keep"` is lost if it becomes `""`, but not if it becomes `"other"`.
    None,
    /// It is an argument, or the server may have reset it because a body omitted it. Any change is a loss.
    MayBeReset,
}

/// Collects the properties that one write has lost.
#[derive(Clone, Debug, Default)]
pub(crate) struct Losses {
    /// The strings that the write has removed on purpose. A property that quotes one is derived from it.
    removed: BTreeSet<String>,
    /// Whether the later object is the response to a write, which may have fewer properties than a read.
    pub may_be_partial: bool,
    /// Whether the write removes an element, which lowers counts and positions by one.
    pub removes_element: bool,
    /// The result, such as `rules/*/note`.
    pub paths: BTreeSet<String>,
}

impl Losses {
    /// For a write that is meant to turn `old` into `new`.
    pub(crate) fn beside(old: &Json, new: &Json) -> Self {
        Self {
            removed: &strings(old) - &strings(new),
            ..Self::default()
        }
    }

    /// Compares the property `name` of an object before and after the write.
    pub(crate) fn property(
        &mut self,
        path: &str,
        name: &str,
        [old_object, new_object]: [&Json; 2],
        evidence: Evidence,
    ) {
        let values @ [before, after] =
            [old_object, new_object].map(|object| property_of(object, name));
        let is_left_out = self.may_be_partial && new_object.get(name).is_none();
        let is_renumbered = self.removes_element && counts_down(values);
        if before == after || is_left_out || is_renumbered || changes_by_itself(name, values) {
            return;
        }
        if let [Json::Object(properties), Json::Object(_)] = values {
            // An object with an id is another resource that the response only embeds, and may change by itself.
            if has_id(before) && has_id(after) {
                return;
            }
            for inner in properties.keys() {
                self.property(&format!("{path}{name}/"), inner, values, evidence);
            }
            return;
        }
        let is_loss = is_lost(values, evidence) && !self.quotes_removed_string(before);
        if is_loss || is_switched_off(name, values) {
            self.paths.insert(format!("{path}{name}"));
        }
    }

    /// Compares the properties that `attributes` lack, at any depth.
    pub(crate) fn unmanaged(
        &mut self,
        path: &str,
        attributes: &'static [Attribute],
        objects: [&Json; 2],
        evidence: Evidence,
    ) {
        self.unmanaged_below(path, attributes, &[], objects, evidence);
    }

    /// An attribute may be deep in the JSON, as `size` is at `/spec/size`. `outer` has the property names that lead
    /// from the object with `attributes` down to `objects`, such as `["spec"]`.
    fn unmanaged_below(
        &mut self,
        path: &str,
        attributes: &'static [Attribute],
        outer: &[&str],
        objects: [&Json; 2],
        evidence: Evidence,
    ) {
        let [Json::Object(properties), new_object @ Json::Object(_)] = objects else {
            return;
        };
        for (name, before) in properties {
            let after = property_of(new_object, name);
            if before == after {
                continue;
            }
            let steps = [outer, &[name.as_str()]].concat();
            let inner_path = format!("{path}{name}/");
            match claim(attributes, &steps) {
                Claim::Undocumented => self.property(path, name, objects, evidence),
                // The property only contains attributes, as `spec` does.
                Claim::Around => {
                    self.unmanaged_below(&inner_path, attributes, &steps, [before, after], evidence)
                }
                Claim::Attribute(attribute) if attribute.is_argument() => {
                    self.inside_argument(&inner_path, &attribute.kind, [before, after], evidence);
                }
                // The server may change a computed attribute, and a converted property belongs to its attribute.
                Claim::Attribute(_) | Claim::Converted => {}
            }
        }
    }

    /// Compares the undeclared properties of each object in an argument that the write has kept.
    fn inside_argument(&mut self, path: &str, kind: &Kind, values: [&Json; 2], evidence: Evidence) {
        let element_path = format!("{path}*/");
        match (*kind, values) {
            (Kind::Object(members), _) if is_same_object(kind, values) => {
                self.unmanaged(path, members, values, evidence);
            }
            (Kind::Map(element_kind), [Json::Object(entries), new_map]) => {
                for (key, before) in entries {
                    self.inside_argument(
                        &element_path,
                        element_kind,
                        [before, property_of(new_map, key)],
                        evidence,
                    );
                }
            }
            (
                Kind::List(element_kind) | Kind::Set(element_kind),
                [Json::Array(before), Json::Array(after)],
            ) => {
                let decode = |json: &Json| decode_quietly(element_kind, json);
                let [old, new] =
                    [before, after].map(|list| Vec::from_iter(list.iter().map(decode)));
                for (element, position) in before.iter().zip(counterparts(element_kind, &old, &new))
                {
                    if let Some(position) = position {
                        self.inside_argument(
                            &element_path,
                            element_kind,
                            [element, &after[position]],
                            evidence,
                        );
                    }
                }
            }
            _ => {}
        }
    }

    /// Compares every property of a list element that the write should have left alone, because it is about another
    /// element. Secrets have a check of their own.
    pub(crate) fn sibling(
        &mut self,
        path: &str,
        attributes: &'static [Attribute],
        objects: [&Json; 2],
    ) {
        let [before, _] = objects;
        for (name, _) in before.as_object().into_iter().flatten() {
            let Claim::Attribute(attribute) = claim(attributes, &[name.as_str()]) else {
                self.property(path, name, objects, Evidence::None);
                continue;
            };
            if !is_compared(attribute) || may_be_secret(attribute) {
                continue;
            }
            // An argument with a computed member may change by itself.
            let evidence = if attribute.kind.has(|member| !is_compared(member)) {
                Evidence::None
            } else {
                Evidence::MayBeReset
            };
            self.property(path, name, objects, evidence);
        }
    }

    /// Whether `value` contains a string that the write has removed on purpose, as a URL contains an old name.
    fn quotes_removed_string(&self, value: &Json) -> bool {
        let quotes = |text: &str, removed: &str| {
            if removed.len() < MIN_QUOTED {
                return text == removed;
            }
            text.contains(removed)
        };
        (strings(value).iter()).any(|text| self.removed.iter().any(|removed| quotes(text, removed)))
    }
}

/// Whether a nested object is the same one before and after. One with another key, such as its `name`, has replaced the
/// old one with all its properties.
fn is_same_object(kind: &Kind, objects: [&Json; 2]) -> bool {
    let has_key = kind
        .members()
        .iter()
        .any(|member| id::KEYS.contains(&member.name));
    let [before, after] = objects.map(|json| [decode_quietly(kind, json)]);
    !has_key || counterparts(kind, &before, &after) == [Some(0)]
}

fn property_of<'a>(object: &'a Json, name: &str) -> &'a Json {
    object.get(name).unwrap_or(&Json::Null)
}

fn has_id(object: &Json) -> bool {
    id::PLAIN.iter().any(|name| object.get(name).is_some())
}

/// The non-empty strings in `json`.
fn strings(json: &Json) -> BTreeSet<String> {
    match json {
        Json::String(text) if !text.is_empty() => BTreeSet::from([text.clone()]),
        Json::Array(elements) => elements.iter().flat_map(strings).collect(),
        Json::Object(properties) => properties.values().flat_map(strings).collect(),
        _ => BTreeSet::new(),
    }
}

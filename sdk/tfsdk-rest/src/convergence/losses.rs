//! Compares the JSON before and after a write for the values that no argument of the resource has: undocumented and
//! ignored properties, and the parent and the siblings of an element. No plan would ever show their loss.
//!
//! Nothing says which of them the server computes, so without further [`Evidence`] only an emptied one counts,
//! and a setting that is switched off.

use super::unplanned::{counterparts, is_compared};
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::may_be_secret;
use crate::value::undocumented::{Claim, claim};
use crate::value::{decode_quietly, is_empty, is_zero, time};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, id, stamp};

/// A shorter string could be a part of another by chance.
const MIN_QUOTED: usize = 4;
/// A greater number may be a Unix time.
const EARLIEST_TIME: f64 = 1.5e9;

/// What is known of a property beside its two values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// It may be a status or a count. `"note": "keep"` is lost if it becomes `""`, but not if it becomes `"other"`.
    None,
    /// It is an argument, or the server may have reset it because a body omitted it. Any change is a loss.
    MayBeReset,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Losses {
    /// The strings that the write has removed on purpose. A property that quotes one is derived from it.
    removed: BTreeSet<String>,
    /// Whether the later object is the response to a write, which may have fewer properties than a read.
    pub may_be_partial: bool,
    /// Whether the write removes an element, which lowers counts and positions by one.
    pub removes_element: bool,
    /// Such as `rules/*/note`.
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

    /// Compares the property `name` of two objects, whose `path` is empty or ends in a slash.
    pub(crate) fn property(
        &mut self,
        path: &str,
        name: &str,
        objects: [&Json; 2],
        evidence: Evidence,
    ) {
        let values @ [before, after] =
            objects.map(|object| object.get(name).unwrap_or(&Json::Null));
        let is_left_out = self.may_be_partial && objects[1].get(name).is_none();
        let is_renumbered = self.removes_element && counts_down(values);
        if before == after || is_left_out || is_renumbered || changes_by_itself(name, values) {
            return;
        }
        match values {
            // That is another object, which the response only embeds.
            [Json::Object(_), Json::Object(_)] if values.into_iter().all(has_id) => {}
            [Json::Object(properties), Json::Object(_)] => {
                for inner in properties.keys() {
                    self.property(&format!("{path}{name}/"), inner, values, evidence);
                }
            }
            _ if is_switched_off(name, values)
                || is_lost(values, evidence) && !self.is_derived(before) =>
            {
                self.paths.insert(format!("{path}{name}"));
            }
            _ => {}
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
        self.unmanaged_below(path, (attributes, &[]), objects, evidence);
    }

    /// `outer` leads from the object with `attributes` to `objects`, as `spec` does for an attribute at `/spec/size`.
    fn unmanaged_below(
        &mut self,
        path: &str,
        (attributes, outer): (&'static [Attribute], &[&str]),
        objects: [&Json; 2],
        evidence: Evidence,
    ) {
        let [Json::Object(properties), Json::Object(_)] = objects else {
            return;
        };
        for (name, before) in properties {
            let values = [before, objects[1].get(name).unwrap_or(&Json::Null)];
            if values[0] == values[1] {
                continue;
            }
            let (steps, inner) = ([outer, &[name.as_str()]].concat(), format!("{path}{name}/"));
            match claim(attributes, &steps) {
                Claim::Undocumented => self.property(path, name, objects, evidence),
                Claim::Around => {
                    self.unmanaged_below(&inner, (attributes, &steps), values, evidence)
                }
                Claim::Attribute(attribute) if attribute.is_argument() => {
                    self.inside(&inner, &attribute.kind, values, evidence);
                }
                Claim::Attribute(_) | Claim::Converted => {}
            }
        }
    }

    fn inside(&mut self, path: &str, kind: &Kind, values: [&Json; 2], evidence: Evidence) {
        match (*kind, values) {
            (Kind::Object(members), _) => {
                let [before, after] = values.map(|json| [decode_quietly(kind, json)]);
                let has_key = members.iter().any(|member| id::KEYS.contains(&member.name));
                if !has_key || counterparts(kind, &before, &after) == [Some(0)] {
                    self.unmanaged(path, members, values, evidence);
                }
            }
            (Kind::Map(element), [Json::Object(entries), after]) => {
                for (key, before) in entries {
                    let entry = [before, after.get(key).unwrap_or(&Json::Null)];
                    self.inside(&format!("{path}*/"), element, entry, evidence);
                }
            }
            (
                Kind::List(element) | Kind::Set(element),
                [Json::Array(before), Json::Array(after)],
            ) => {
                let decode = |json: &Json| decode_quietly(element, json);
                let [old, new] =
                    [before, after].map(|list| Vec::from_iter(list.iter().map(decode)));
                for (json, partner) in before.iter().zip(counterparts(element, &old, &new)) {
                    if let Some(index) = partner {
                        self.inside(
                            &format!("{path}*/"),
                            element,
                            [json, &after[index]],
                            evidence,
                        );
                    }
                }
            }
            _ => {}
        }
    }

    /// Compares all of an element that the write should have left alone. Its secrets have a check of their own.
    pub(crate) fn sibling(
        &mut self,
        path: &str,
        attributes: &'static [Attribute],
        objects: [&Json; 2],
    ) {
        for (name, _) in objects[0].as_object().into_iter().flatten() {
            let evidence = match claim(attributes, &[name.as_str()]) {
                Claim::Attribute(attribute)
                    if !is_compared(attribute) || may_be_secret(attribute) =>
                {
                    continue;
                }
                Claim::Attribute(attribute)
                    if !attribute.kind.has(|member| !is_compared(member)) =>
                {
                    Evidence::MayBeReset
                }
                _ => Evidence::None,
            };
            self.property(path, name, objects, evidence);
        }
    }

    fn is_derived(&self, value: &Json) -> bool {
        let quotes = |text: &String, removed: &String| {
            text == removed || removed.len() >= MIN_QUOTED && text.contains(removed.as_str())
        };
        strings(value)
            .iter()
            .any(|text| self.removed.iter().any(|removed| quotes(text, removed)))
    }
}

/// Only the name distinguishes a setting such as `is_private` from a status such as `is_empty` or `in_sync`.
fn is_switched_off(name: &str, values: [&Json; 2]) -> bool {
    const SETTINGS: [&str; 8] = [
        "private", "protect", "encrypt", "restrict", "enforce", "require", "enable", "locked",
    ];
    let name = fold(name);
    match values {
        [Json::Bool(true), Json::Bool(false)] => {
            let stem = name.strip_prefix("is").unwrap_or(name.as_str());
            let is_need = stem.starts_with("requires");
            let has_setting = SETTINGS.into_iter().any(|word| stem.starts_with(word));
            has_setting && !is_need || stem.ends_with("enabled") || stem.ends_with("protection")
        }
        [Json::Bool(false), Json::Bool(true)] => name.ends_with("public"),
        [before, after] => before.as_str() == Some("private") && after.as_str() == Some("public"),
    }
}

fn is_lost(values: [&Json; 2], evidence: Evidence) -> bool {
    let [before, after] = values.map(|json| decode_quietly(&Kind::Dynamic, json));
    if is_empty(&before) {
        return false;
    }
    if is_empty(&after) {
        return !is_zero(&before);
    }
    match (evidence, values) {
        (Evidence::None, _) => false,
        (Evidence::MayBeReset, [Json::Array(old), Json::Array(new)]) => {
            let is_missing =
                |element: &Json| element.as_object().is_none() && !new.contains(element);
            new.len() < old.len() || old.iter().any(is_missing)
        }
        (Evidence::MayBeReset, _) => true,
    }
}

/// Whether an honest server makes such a change in any write: it renews a version or an id, advances a time, or counts
/// one up.
pub(super) fn changes_by_itself(name: &str, values: [&Json; 2]) -> bool {
    let is_stamp =
        stamp::changes_with_writes(name) || stamp::is_of_server(name) || stamp::is_version(name);
    if is_stamp || id::OF_ELEMENTS.contains(&name) {
        return true;
    }
    let times = values.map(|json| json.as_str().and_then(time::loose_moment));
    match (values.map(number), times) {
        ([Some(before), Some(after)], _) => {
            after == before + 1.0 || EARLIEST_TIME < before && before < after
        }
        (_, [Some(before), Some(after)]) => before <= after,
        _ => false,
    }
}

fn counts_down(values: [&Json; 2]) -> bool {
    matches!(values.map(number), [Some(before), Some(after)] if after == before - 1.0)
}

fn number(json: &Json) -> Option<f64> {
    json.scalar_text()?.parse().ok()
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

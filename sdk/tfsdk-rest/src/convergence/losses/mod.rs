//! Compares the JSON before and after a write for the values that no argument of the resource has: undocumented and
//! ignored properties, and the parent and the siblings of an element. No plan would ever show their loss.
//!
//! ```text
//! before    {"name": "Tea", "rules": [{"port": 80, "note": "keep"}]}     note is not declared
//! after     {"name": "Coffee", "rules": [{"port": 80, "note": ""}]}      `rules/*/note` is lost
//! ```
//!
//! The document does not say which of these properties the server computes. So without further [`Evidence`], a property
//! counts as lost only if it is emptied, or is a setting that is switched off. The entry points are the `compare_` methods
//! of [`Losses`]. `undeclared` searches nested objects for the properties, and `change` judges each.
//!
//! A lost property is reported as `prefix` and its name. A `prefix` is empty, or ends in a slash as `rules/*/` does.

mod change;
mod undeclared;

pub(super) use change::{changes_by_itself, is_switched_off};

use super::unplanned::is_compared;
use crate::declaration::Attribute;
use crate::value::secrets::may_be_secret;
use crate::value::undocumented::{Claim, claim};
use change::{counts_down, is_lost};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::id;
use undeclared::{Scope, Search};

/// A shorter string could be a part of another by chance.
const MIN_QUOTED: usize = 4;

/// What is known of a property beside its two values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// The write clears a value or switches a mode, so the server may have emptied what depends on that.
    MayFollow,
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
    pub(crate) fn compare_property(
        &mut self,
        prefix: &str,
        name: &str,
        old_object: &Json,
        new_object: &Json,
        evidence: Evidence,
    ) {
        let [before, after] = [old_object, new_object].map(|object| property_of(object, name));
        let is_left_out = self.may_be_partial && new_object.get(name).is_none();
        let is_renumbered = self.removes_element && counts_down(before, after);
        if before == after || is_left_out || is_renumbered || changes_by_itself(name, before, after)
        {
            return;
        }
        if let (Json::Object(properties), Json::Object(_)) = (before, after) {
            // An object with an id is another resource that the response only embeds, and may change by itself.
            if has_id(before) && has_id(after) {
                return;
            }
            for inner in properties.keys() {
                self.compare_property(&format!("{prefix}{name}/"), inner, before, after, evidence);
            }
            return;
        }
        let is_loss = is_lost(before, after, evidence) && !self.quotes_removed_string(before);
        if is_loss || is_switched_off(name, before, after, evidence) {
            self.paths.insert(format!("{prefix}{name}"));
        }
    }

    /// Compares the properties that `attributes` lack, at any depth.
    pub(crate) fn compare_undeclared(
        &mut self,
        prefix: &str,
        attributes: &'static [Attribute],
        before: &Json,
        after: &Json,
        evidence: Evidence,
    ) {
        let mut search = Search {
            losses: self,
            evidence,
        };
        search.in_object(prefix, Scope::of(attributes), before, after);
    }

    /// Compares every property of a list element that the write should have left alone, because it is about another
    /// element. Secrets have a check of their own.
    pub(crate) fn compare_sibling(
        &mut self,
        prefix: &str,
        attributes: &'static [Attribute],
        before: &Json,
        after: &Json,
    ) {
        for (name, _) in before.as_object().into_iter().flatten() {
            let Claim::Attribute(attribute) = claim(attributes, &[name.as_str()]) else {
                self.compare_property(prefix, name, before, after, Evidence::None);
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
            self.compare_property(prefix, name, before, after, evidence);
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

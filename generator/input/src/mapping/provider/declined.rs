//! Parses `declined` in the mapping: the offers of a regeneration, and the questions that the author has dismissed.

use super::hooks::HooksMapping;
use crate::mapping::read::Reader;
use crate::mapping::{Mapping, Placed};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// Stands for all resources.
const ALL: &str = "*";
const QUESTION: &str = "a question with its reason, as in `{key.missing/id: REASON}`";
const ELEMENT: &str = "an offer as its note names it, or a question with its reason";

/// A question that needs no repair.
#[derive(Clone, Debug)]
pub struct Dismissal {
    pub id: String,
    pub reason: String,
}

impl Mapping {
    /// The offers under `declined`, by type name.
    pub fn declined_offers(&self) -> &BTreeMap<String, Placed<Vec<String>>> {
        &self.provider.hooks.declined
    }

    /// The questions under `declined`, by type name or `*`.
    pub fn dismissed_questions(&self) -> &BTreeMap<String, Vec<Dismissal>> {
        &self.provider.hooks.dismissed
    }

    /// The ids of those that apply to the type `name`.
    pub fn dismissals<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a String> + use<'a> {
        let lists = [name, ALL].map(|name| self.dismissed_questions().get(name));
        let dismissals = lists.into_iter().flatten().flatten();
        dismissals.map(|dismissal| &dismissal.id)
    }
}

impl Reader<'_> {
    /// `declined: {drink: [size-5c1e, {state.gone: a deleted drink can be restored}]}`
    pub(crate) fn declined(&mut self, tree: &Tree, at: &Position, hooks: &mut HooksMapping) {
        for (name, list) in self.entries_of(tree, at, "an object with an entry for each name") {
            let position = at.child(name);
            let is_for_all = &**name == ALL;
            if !is_for_all && !crate::naming::is_legal(name) {
                let wanted = "a name of lower-case letters, digits and underscores";
                self.reject(&position, list, wanted);
                continue;
            }
            let wanted = format!("a list in which each element is {ELEMENT}");
            let mut offers = Vec::new();
            for (element, place) in self.elements_of(list, &position, &wanted) {
                match element {
                    Tree::Object(_) => {
                        let dismissed = hooks.dismissed.entry(name.to_string()).or_default();
                        dismissed.extend(self.dismissed(element, &place));
                    }
                    _ if is_for_all => self.reject(&place, element, QUESTION),
                    Tree::String(offer) => offers.push(offer.to_string()),
                    _ => self.reject(&place, element, ELEMENT),
                }
            }
            if !is_for_all {
                let value = offers;
                hooks
                    .declined
                    .insert(name.to_string(), Placed { value, position });
            }
        }
    }

    fn dismissed(&mut self, reasons: &Tree, at: &Position) -> Vec<Dismissal> {
        let mut dismissals = Vec::new();
        for (id, reason) in reasons.members() {
            match reason.as_str() {
                Some(text) if !text.trim().is_empty() => dismissals.push(Dismissal {
                    id: id.to_string(),
                    reason: text.to_owned(),
                }),
                _ => self.reject(
                    &at.child(id),
                    reason,
                    "the reason why the question does not apply",
                ),
            }
        }
        dismissals
    }
}

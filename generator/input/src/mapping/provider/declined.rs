//! Parses `declined` in the mapping: the offers of a regeneration, and the questions that the author has dismissed.

use super::hooks::HooksMapping;
use crate::mapping::Placed;
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

/// Stands for all resources.
const ALL: &str = "*";
const QUESTION: &str = "a question with its reason, as in `{key.missing/id: REASON}`";
const ELEMENT: &str = "an offer as its note names it, or a question with its reason";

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

    fn dismissed(&mut self, reasons: &Tree, at: &Position) -> Vec<String> {
        let mut ids = Vec::new();
        for (id, reason) in reasons.members() {
            match reason.as_str() {
                Some(text) if !text.trim().is_empty() => ids.push(id.to_string()),
                _ => self.reject(
                    &at.child(id),
                    reason,
                    "the reason why the question does not apply",
                ),
            }
        }
        ids
    }
}

//! Grades a list or set that the server stored differently from what was sent, by matching each sent element to a stored
//! one.
//!
//! ```text
//! sent before    sent          stored             grade
//! none           ["A", "B"]    ["a", "b"]         Equal
//! none           ["b", "a"]    ["a", "b"]         Rearranged, unless it is a set
//! none           ["a"]         ["a", "b"]         Extended
//! none           ["a", "b"]    ["a"]              Different: an element is missing
//! ["a", "b"]     ["a"]         ["a", "b"]         Different: the removal was ignored
//! ```

use super::{WrittenValue, worst};
use crate::convergence::comparison::spelling::{folded, includes};
use crate::value::{Resemblance, elements};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;

impl WrittenValue<'_> {
    pub(super) fn grade_list(self) -> Resemblance {
        if self.keeps_removed_element() || self.has_ignored_order() {
            return Resemblance::Different;
        }
        let [sent, stored] = [self.sent, self.stored].map(elements);
        let has_same_length = sent.len() == stored.len();
        let is_equal = |(sent, stored)| self.grade_element(sent, stored) == Resemblance::Equal;
        if has_same_length && sent.iter().zip(stored).all(is_equal) {
            return Resemblance::Equal;
        }
        let is_ordered = matches!(self.sent.undynamic(), Value::List(_)) && !self.ignores_order;
        let grade = self.grade_in_any_order();
        if is_ordered || !has_same_length {
            return grade.min(Resemblance::Rearranged);
        }
        grade
    }

    /// Whether the server still has each element of the prior list, in any order and perhaps with added members.
    pub(super) fn keeps_all_elements(self) -> bool {
        let (before, stored) = (elements(self.sent_before), elements(self.stored));
        let is_kept = |old| stored.iter().any(|element| includes(element, old));
        !before.is_empty() && before.iter().all(is_kept)
    }

    /// A removed element does not count as kept if it is the server's spelling of a newly sent one.
    fn keeps_removed_element(self) -> bool {
        let (sent, sent_before) = (folded_set(self.sent), folded_set(self.sent_before));
        let missing = without(self.sent, self.stored);
        let least_grade = if self.accepts_similar {
            Resemblance::Extended
        } else {
            Resemblance::Rearranged
        };
        elements(self.stored).iter().any(|stored| {
            let spelling = folded(stored);
            let is_removed = sent_before.contains(&spelling) && !sent.contains(&spelling);
            let stands_for = |new: &&Value| self.grade_element(new, stored) >= least_grade;
            is_removed && !missing.iter().any(stands_for)
        })
    }

    /// Whether the server ignored a write that changed only the order. That is no harmless reordering.
    fn has_ignored_order(self) -> bool {
        self.sent != self.sent_before
            && self.stored == self.sent_before
            && elements(self.sent).len() == elements(self.stored).len()
            && without(self.sent, self.stored).is_empty()
    }

    /// Matches each sent element that the server lacks to a stored one that was not sent, preferably of the same spelling.
    fn grade_in_any_order(self) -> Resemblance {
        let stored_spellings = folded_set(self.stored);
        let mut unmatched = BTreeMap::<_, Vec<_>>::new();
        for element in without(self.stored, self.sent) {
            unmatched.entry(folded(element)).or_default().push(element);
        }
        let grade = worst(without(self.sent, self.stored).into_iter().map(|missing| {
            let spelling = folded(missing);
            let take_match = |candidates: &mut Vec<&Value>| self.take_match(missing, candidates);
            if let Some(grade) = unmatched.get_mut(&spelling).and_then(take_match) {
                return grade;
            }
            // The server has merged duplicates.
            if stored_spellings.contains(&spelling) {
                return Resemblance::Rearranged;
            }
            let grade = unmatched.values_mut().find_map(take_match);
            grade.unwrap_or(Resemblance::Different)
        }));
        let is_new = |element: &&Value| !elements(self.stored_before).contains(element);
        if unmatched.values().flatten().any(is_new) {
            return grade.min(Resemblance::Extended);
        }
        grade
    }

    /// Removes the first of `candidates` that resembles `sent`, and returns its grade.
    fn take_match(self, sent: &Value, candidates: &mut Vec<&Value>) -> Option<Resemblance> {
        let grades = (candidates.iter()).map(|stored| self.grade_element(sent, stored));
        let (position, grade) = grades
            .enumerate()
            .find(|(_, grade)| *grade != Resemblance::Different)?;
        candidates.remove(position);
        Some(grade)
    }

    /// An element has no history of its own, so it gets one that leads to the same conclusion as the list's.
    fn grade_element(self, sent: &Value, stored: &Value) -> Resemblance {
        let (sent_before, stored_before) = if self.follows_request() {
            (&Value::Null, &Value::Null)
        } else if self.sent == self.sent_before {
            // The list was once stored as it is sent.
            (sent, sent)
        } else {
            // The write has changed nothing on the server.
            (&Value::Null, stored)
        };
        let element = WrittenValue {
            sent,
            stored,
            sent_before,
            stored_before,
            ignores_order: false,
            ..self
        };
        element.grade_values()
    }
}

fn folded_set(list: &Value) -> BTreeSet<Value> {
    elements(list).iter().map(folded).collect()
}

/// The multiset difference: `[a, a, b]` without `[a]` is `[a, b]`.
fn without<'a>(list: &'a Value, other: &Value) -> Vec<&'a Value> {
    let mut counts = BTreeMap::<_, usize>::new();
    for element in elements(other) {
        *counts.entry(element).or_default() += 1;
    }
    let mut rest = Vec::new();
    for element in elements(list) {
        match counts.get_mut(element) {
            Some(count) if *count > 0 => *count -= 1,
            _ => rest.push(element),
        }
    }
    rest
}

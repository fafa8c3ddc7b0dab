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
//!
//! `Rearranged` is accepted. Added elements (`Extended`) show in the next plan, and `Different` is
//! drift. From worst to best, the grades are `Different`, `Extended`, `Similar`, `Rearranged` and `Equal`, so `min`
//! caps a grade.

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

    /// Whether the server still has an element that this write has removed. That element does not count if it may be
    /// the server's spelling of a newly sent one.
    fn keeps_removed_element(self) -> bool {
        let (sent, sent_before) = (folded_set(self.sent), folded_set(self.sent_before));
        let missing = without(self.sent, self.stored);
        // A merely `Similar` element may mean something else, so it counts only if the mapping has `equal: similar`.
        let least_grade = if self.accepts_similar {
            Resemblance::Extended
        } else {
            Resemblance::Rearranged
        };
        elements(self.stored).iter().any(|stored| {
            let spelling = folded(stored);
            let is_removed = sent_before.contains(&spelling) && !sent.contains(&spelling);
            let is_its_source = |new: &&Value| self.grade_element(new, stored) >= least_grade;
            is_removed && !missing.iter().any(is_its_source)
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
        // A stored element that is left over is an addition, unless the server had it before the write.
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

    /// Grades one element. Its values from before the write are not known, so they are made up such that
    /// `follows_request` gives the same answer for the element as for its list. That answer says whether the stored
    /// value is the server's reaction to the sent one, and not an old value or someone else's change.
    fn grade_element(self, sent: &Value, stored: &Value) -> Resemblance {
        let (sent_before, stored_before) = if self.follows_request() {
            // The server has acted on the write, so the element is graded as in a create.
            (&Value::Null, &Value::Null)
        } else if self.sent == self.sent_before {
            // The same list was sent before and stored unchanged, so the server does not rewrite this element.
            (sent, sent)
        } else {
            // A new list was sent and the stored one has not changed, so this element was there before.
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

/// The elements without differences in letter case, spaces, or a final dot or slash.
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

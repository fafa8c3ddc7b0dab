//! Compares lists and sets: pairs each expected element (from the plan or state) with one that the server has stored,
//! and compares the pairs. A *position* is an index into the server's list.
//!
//! ```text
//! expected    [a, b]
//! stored      [b, c, a]    a is paired with position 2, b with position 0, and c is an extra element
//! ```
//!
//! A read puts the extra elements into the state. A write reports the list as different, unless the server has added
//! them itself. `pairing` finds the pairs, and `order` decides whether their order counts.

mod order;
mod pairing;

use super::node::{Node, Role, UNKNOWN};
use super::verdict::Verdict;
use super::walk::resolve_unknowns;
use super::{Against, Comparison};
use crate::convergence::findings::Mismatch;
use crate::declaration::Kind;
use crate::value::{Resemblance, collection, elements};
use pairing::{Counterparts, Pairs};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// An element of the new state.
struct Element {
    /// Its position on the server; for a planned element that the server lacks, that in the plan.
    position: usize,
    value: Value,
}

impl Comparison<'_> {
    /// Compares a list or set, and returns its value for the state.
    pub(super) fn list(&mut self, list: &Node<'_>) -> Value {
        if list.expected.is_unknown() {
            let positions = 0..elements(list.stored).len();
            let values = positions.map(|position| self.take_stored(list, position));
            return collection(list.kind, values.collect());
        }
        // The configured and the prior version of each element. Only a list of objects with memory keys has them.
        let counterparts = self.counterparts(list);
        let counterparts = counterparts.as_ref();
        let mut pairs = self.pair_elements(list, counterparts);
        let order_counts = self.order_counts(list, counterparts, &pairs);

        // `Equal`, unless the server has reordered or extended the list.
        let grade = match counterparts {
            Some(counterparts) => {
                self.accept_server_changes(list, counterparts, order_counts, &mut pairs)
            }
            None => Resemblance::Equal,
        };

        let differences_before = self.result.differences.len();
        let (mut state, has_unrelated_pair) = self.compare_pairs(list, counterparts, &pairs);
        let has_wrong_order = order_counts && !pairs.are_in_order();
        if self.against == Against::State {
            // A read shows the extra elements, so that the next plan removes them.
            for &position in &pairs.extra {
                let value = self.take_stored(list, position);
                state.push(Element { position, value });
            }
            if order_counts {
                state.order_by_key(|element| element.position);
            }
            self.record_moves(list, &pairs, &state);
        } else if !pairs.are_complete() || has_wrong_order || has_unrelated_pair {
            // The difference of the whole list goes before those inside its elements.
            let found = stored_at(list, &pairs.stored_positions());
            self.report(list, differences_before, found);
        } else if grade != Resemblance::Equal {
            self.report_similar(list, grade);
        }
        let values = state.into_iter().map(|element| element.value);
        collection(list.kind, values.collect())
    }

    /// Accepts the order and the elements that the server itself has given to the list. Returns their grade.
    fn accept_server_changes(
        &mut self,
        list: &Node<'_>,
        counterparts: &Counterparts<'_>,
        order_counts: bool,
        pairs: &mut Pairs,
    ) -> Resemblance {
        let is_reordered = !order_counts && self.has_new_order(list, counterparts, pairs);
        let grade = self.drop_server_additions(list, counterparts, pairs);
        if is_reordered {
            return grade.min(Resemblance::Rearranged);
        }
        grade
    }

    /// The stored element at `position` as the state shows it.
    fn take_stored(&mut self, list: &Node<'_>, position: usize) -> Value {
        let stored = &elements(list.stored)[position];
        self.value(&list.element(position, &UNKNOWN, stored))
    }

    /// Compares each expected element with its stored partner, and returns the elements for the state.
    ///
    /// The flag says whether two elements differ that were paired only because they are similar. They may be unrelated,
    /// so their differences are dropped, and the caller reports the whole list.
    fn compare_pairs(
        &mut self,
        list: &Node<'_>,
        counterparts: Option<&Counterparts<'_>>,
        pairs: &Pairs,
    ) -> (Vec<Element>, bool) {
        let is_paired_in_place = list.is_ordered() && pairs.are_complete();
        let mut state = Vec::new();
        let mut has_unrelated_pair = false;
        for (index, expected) in elements(list.expected).iter().enumerate() {
            let Some(position) = pairs.partners[index] else {
                // Terraform requires the state after a write to have the planned elements.
                if self.against == Against::Plan {
                    state.push(Element {
                        position: index,
                        value: resolve_unknowns(list.element_kind(), expected, &Value::Null),
                    });
                }
                continue;
            };
            let mut element = list.element(index, expected, &elements(list.stored)[position]);
            if let Some(counterparts) = counterparts {
                counterparts.track(list, index, &mut element);
            }
            let differences_before = self.result.differences.len();
            let value = self.value(&element);
            state.push(Element { position, value });

            let is_same_element =
                pairs.is_exact[index] || is_paired_in_place || !expected.is_wholly_known();
            // A value that the response lacks does not make it another element.
            let differences = &self.result.differences[differences_before..];
            let is_contradicted = differences
                .iter()
                .any(|one| one.mismatch != Mismatch::Missing);
            if !is_same_element && is_contradicted {
                self.result.differences.truncate(differences_before);
                has_unrelated_pair = true;
            }
        }
        (state, has_unrelated_pair)
    }

    /// Empties `pairs.extra` if the server has added those elements by itself, such as a default rule. Returns `Equal`
    /// unless they are new.
    ///
    /// The extra elements together are compared like one value that the server has filled in. Its memory key is that of
    /// the list with `/-`, as in `/rules/-`.
    fn drop_server_additions(
        &mut self,
        list: &Node<'_>,
        counterparts: &Counterparts<'_>,
        pairs: &mut Pairs,
    ) -> Resemblance {
        let Some(keys) = &list.keys else {
            return Resemblance::Equal;
        };
        if pairs.extra.is_empty() || repeats_map_key(list, list.stored) {
            return Resemblance::Equal;
        }
        // An extra element that resembles a removed one has survived its removal, and is not the server's addition.
        // `classify` looks for the removed elements in `prior`.
        let still_configured: BTreeSet<_> = counterparts.prior_positions.iter().flatten().collect();
        let priors = counterparts.priors.iter().enumerate();
        let removed = priors.filter(|(position, _)| !still_configured.contains(position));
        let extra = Node {
            expected: &Value::Null,
            config: &Value::Null,
            prior: &Value::list(removed.map(|(_, prior)| prior.clone())),
            stored: &stored_at(list, &pairs.extra),
            keys: Some(keys.below(|key| format!("{key}/-"))),
            role: Role::ExtraElements,
            ..*list
        };
        let (sent, grade) = match self.classify(&extra) {
            Verdict::Normalised(sent) => (sent, Resemblance::Equal),
            Verdict::Similar(sent, grade) => (sent, grade),
            _ => return Resemblance::Equal,
        };
        // The memory gets the additions, and whether later plans must still show them.
        self.learn_added(&extra, grade);
        self.learn_normalisation(&extra, &sent);
        pairs.extra.clear();
        grade
    }

    /// Records where a read puts each element of the old state, so that its facts in the memory can follow it.
    fn record_moves(&mut self, list: &Node<'_>, pairs: &Pairs, new_state: &[Element]) {
        let Some(keys) = &list.keys else {
            return;
        };
        let mut new_state = Vec::from_iter(new_state);
        if matches!(list.kind, Kind::Set(_)) {
            // `Value::set` sorts its elements and drops duplicates, which changes their positions.
            new_state.order_by_key(|element| &element.value);
            new_state.dedup_by_key(|element| &element.value);
        }
        let mut new_positions = vec![None; elements(list.stored).len()];
        for (new, element) in new_state.into_iter().enumerate() {
            new_positions[element.position] = Some(new);
        }
        let old_to_new = (pairs.partners.iter().enumerate())
            .filter_map(|(old, on_server)| Some((old, new_positions[(*on_server)?]?)));
        self.moves.record(&keys.old, old_to_new.into_map());
    }
}

/// Whether Terraform sees `list` as a map, and two elements of `found` have one key. No state can have both.
pub(super) fn repeats_map_key(list: &Node<'_>, found: &Value) -> bool {
    let Some(key) = list.attribute.map_key() else {
        return false;
    };
    let keys = elements(found).iter().map(|one| one.attribute(key.name));
    BTreeSet::from_iter(keys).len() < elements(found).len()
}

/// A collection of the stored elements at `positions`.
fn stored_at(list: &Node<'_>, positions: &[usize]) -> Value {
    let stored = elements(list.stored);
    let selected = positions.iter().map(|position| stored[*position].clone());
    collection(list.kind, selected.collect())
}

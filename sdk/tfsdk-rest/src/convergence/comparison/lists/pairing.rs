//! Finds the counterparts of each expected element of a list or set: the stored element that it is compared with, and the
//! configured and the prior one, which locate its facts in the memory.
//!
//! ```text
//! expected    [{name: "a", port: 80}, {name: "b", port: 443}]
//! stored      [{name: "b", port: 443}, {name: "a", port: 81}]    in a list keyed by name, the partners are [1, 0]
//! ```
//!
//! The *memory* records how the server rewrites values. A *memory key*, such as `/rules/0`, says which value a fact is
//! about. A comparison is *learning* after a write, when it builds a new memory. A read only consults the old one.

use crate::convergence::comparison::Comparison;
use crate::convergence::comparison::node::Node;
use crate::declaration::{Equality, Kind};
use crate::value::elements;
use crate::value::pairing::{Pairing, pair, resembles};
use tfsdk::Value;

/// The expected elements, paired with stored ones.
pub(super) struct Pairs {
    /// For each expected element, its position on the server.
    pub partners: Vec<Option<usize>>,
    /// For each expected element, whether it was paired as declared, and not only by similarity.
    pub is_exact: Vec<bool>,
    /// The positions of the stored elements without a partner.
    pub extra: Vec<usize>,
}

impl Pairs {
    pub(super) fn are_complete(&self) -> bool {
        self.extra.is_empty() && self.partners.iter().all(Option::is_some)
    }

    pub(super) fn are_in_order(&self) -> bool {
        self.partners.iter().flatten().is_sorted()
    }

    /// The positions of the paired and the extra elements, in the server's order.
    pub(super) fn stored_positions(&self) -> Vec<usize> {
        let mut positions = self.extra.clone();
        positions.extend(self.partners.iter().flatten());
        positions.sort_unstable();
        positions
    }
}

/// The configured and the prior counterpart of each expected element.
pub(super) struct Counterparts<'a> {
    /// For each expected element, its configuration.
    configs: Vec<Value>,
    /// The elements of the prior state, in their own order.
    pub priors: &'a [Value],
    /// For each expected element, its position in the prior state.
    pub prior_positions: Vec<Option<usize>>,
}

impl Counterparts<'_> {
    /// Like `prior_positions`, with `None` for an element that has replaced an unrelated one.
    pub(super) fn retained_positions(&self) -> Vec<Option<usize>> {
        let retained = |(position, config): (&Option<usize>, &Value)| {
            let position = (*position)?;
            resembles(config, &self.priors[position]).then_some(position)
        };
        let elements = self.prior_positions.iter().zip(&self.configs);
        elements.map(retained).collect()
    }

    /// Gives `element`, which is at `index` of `list`, its memory keys, configuration and prior state.
    pub(super) fn track<'a>(&'a self, list: &Node<'_>, index: usize, element: &mut Node<'a>) {
        let prior_position = self.prior_positions[index];
        element.keys = (list.keys.as_ref()).map(|keys| keys.element(index, prior_position));
        element.config = &self.configs[index];
        element.prior = prior_position
            .and_then(|position| self.priors.get(position))
            .unwrap_or(&Value::Null);
    }
}

/// The configuration of each `planned` element. One that has none stands for itself.
fn configs_in_planned_order(planned: &[Value], configs: &[Value]) -> Vec<Value> {
    let pairs = planned.iter().zip(pair(planned, configs));
    pairs
        .map(|(element, position)| position.map_or(element, |index| &configs[index]).clone())
        .collect()
}

impl Comparison<'_> {
    /// `None` if the elements have no memory keys: the list has none, its elements are not objects, or a write has
    /// configured or got back no element.
    pub(super) fn counterparts<'a>(&self, list: &Node<'a>) -> Option<Counterparts<'a>> {
        if list.keys.is_none() || !list.has_keyed_parts() {
            return None;
        }
        let expected = elements(list.expected);
        if !self.is_learning {
            // A read expects the state, to which the memory belongs.
            return Some(Counterparts {
                configs: expected.to_vec(),
                priors: &[],
                prior_positions: (0..expected.len()).map(Some).collect(),
            });
        }
        if !list.configures_objects() {
            return None;
        }
        let (configs, priors) = (elements(list.config), elements(list.prior));
        let configs = match list.kind {
            Kind::List(_) if configs.len() == expected.len() => configs.to_vec(),
            // Computed members can give a planned set another order.
            _ => configs_in_planned_order(expected, configs),
        };
        Some(Counterparts {
            prior_positions: pair(&configs, priors),
            configs,
            priors,
        })
    }

    /// Pairs the elements by key, position or content, as declared. If there are `counterparts`, or the server may add
    /// to a member's JSON (`Equality::Subset`), the remaining ones are then paired by similarity.
    pub(super) fn pair_elements(
        &self,
        list: &Node<'_>,
        counterparts: Option<&Counterparts<'_>>,
    ) -> Pairs {
        let (expected, stored) = (elements(list.expected), elements(list.stored));
        let kind = list.element_kind();
        let mut pairing = Pairing::new(kind, list.equality, expected, stored);
        // With counterparts, the leftover elements stay unpaired here, and their similarity decides below.
        let pairs_rest_by_order = counterparts.is_none();
        match (list.kind, list.equality) {
            (Kind::List(_), Equality::KeyedBy(key) | Equality::MatchedBy(key)) => {
                pairing.by_key(key, pairs_rest_by_order)
            }
            _ if list.is_ordered() && expected.len() == stored.len() => {
                pairing.by_position(pairs_rest_by_order)
            }
            _ => {
                pairing.by_content(pairs_rest_by_order);
                if counterparts.is_some() && !self.is_learning {
                    self.unpair_rewritten(list, &mut pairing.partners);
                }
            }
        }
        let is_exact = pairing.partners.iter().map(Option::is_some).collect();
        if let Some(counterparts) = counterparts {
            pairing.by_similarity(&counterparts.configs);
        } else if kind.has(|attribute| attribute.sameness() == Equality::Subset) {
            pairing.by_similarity(expected);
        }
        Pairs {
            extra: pairing.unpaired(),
            partners: pairing.partners,
            is_exact,
        }
    }

    /// Undoes the pairs of the elements that the server is known to rewrite. If it stores `{name: "A"}` as `{name:
    /// "a"}`, then a stored `{name: "A"}` is another element, although it equals the state.
    fn unpair_rewritten(&self, list: &Node<'_>, partners: &mut [Option<usize>]) {
        let Some(keys) = &list.keys else {
            return;
        };
        for (index, partner) in partners.iter_mut().enumerate() {
            let key = format!("{}/{index}", keys.old);
            if self.memory.has_rewrite_below(&key) {
                *partner = None;
            }
        }
    }
}

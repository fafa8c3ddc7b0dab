//! Compares lists and sets: pairs each expected element (from the plan or state) with one that the server has stored,
//! and compares the pairs. The *memory* records, by element position, how the server rewrote objects in earlier writes.

use super::node::{Node, Role, UNKNOWN};
use super::rules::{Verdict, configures_objects, has_keyed_parts};
use super::walk::resolve_unknowns;
use super::{Against, Comparison};
use crate::convergence::memory::Fact;
use crate::declaration::{Equality, Kind};
use crate::value::pairing::{Pairing, pair, resembles};
use crate::value::{Resemblance, collection, elements};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::collect::IntoMap as _;

/// The configured and the prior counterpart of each expected element, which locate its facts in the memory.
struct Counterparts<'a> {
    configs: Vec<Value>,
    priors: &'a [Value],
    /// For each expected element, its position in `priors`.
    before: Vec<Option<usize>>,
}

impl Counterparts<'_> {
    /// Like `before`, with `None` for an element that has replaced an unrelated one.
    fn retained(&self) -> Vec<Option<usize>> {
        let all = self.before.iter().zip(&self.configs);
        all.map(|(at, config)| at.filter(|at| resembles(config, &self.priors[*at])))
            .collect()
    }

    /// Gives `element`, which is at `index` of `list`, its memory keys, configuration and prior state.
    fn track<'a>(&'a self, list: &Node<'_>, index: usize, element: &mut Node<'a>) {
        let before = self.before[index];
        element.keys = list.keys.as_ref().map(|keys| keys.element(index, before));
        element.config = &self.configs[index];
        element.prior = before
            .and_then(|at| self.priors.get(at))
            .unwrap_or(&Value::Null);
    }
}

impl Comparison<'_> {
    /// Compares a list or set, and returns its value for the state.
    pub(super) fn elements(&mut self, node: &Node<'_>) -> Value {
        let (expected, stored) = (elements(node.expected), elements(node.stored));
        if node.expected.is_unknown() {
            let all = stored.iter().enumerate();
            let all = all.map(|(index, one)| self.value(&node.element(index, &UNKNOWN, one)));
            return collection(node.kind, all.collect());
        }
        let counterparts = self.counterparts(node);
        let (pairing, exact) = self.pairing(node, counterparts.as_ref());
        let (partners, mut added) = (&pairing.partners, pairing.unpaired());
        let keeps_order = self.keeps_order(node, counterparts.as_ref(), partners);
        let mut resemblance = Resemblance::Equal;
        if let Some(counterparts) = &counterparts {
            let is_reordered = !keeps_order && self.has_new_order(node, counterparts, partners);
            let additions = self.drop_server_additions(node, counterparts, &mut added);
            resemblance = additions.min(Resemblance::Rearranged.only_if(is_reordered));
        }
        let is_complete = added.is_empty() && partners.iter().all(Option::is_some);
        let mut differs = !is_complete || keeps_order && !partners.iter().flatten().is_sorted();

        let start = self.result.differences.len();
        let mut compared = Vec::new();
        for (index, (item, partner)) in expected.iter().zip(partners).enumerate() {
            let Some(at) = *partner else {
                if self.against == Against::Plan {
                    let kind = node.kind.element().unwrap_or(node.kind);
                    compared.push((index, resolve_unknowns(kind, item, &Value::Null)));
                }
                continue;
            };
            let mut element = node.element(index, item, &stored[at]);
            if let Some(counterparts) = &counterparts {
                counterparts.track(node, index, &mut element);
            }
            let count = self.result.differences.len();
            compared.push((at, self.value(&element)));
            // A pair matched only by similarity may be two unrelated elements, so report the whole collection.
            let is_certain =
                exact[index] || node.is_ordered() && is_complete || !item.is_wholly_known();
            if !is_certain && self.result.differences.len() > count {
                self.result.differences.truncate(count);
                differs = true;
            }
        }

        if self.against == Against::State {
            for at in added {
                compared.push((at, self.value(&node.element(at, &UNKNOWN, &stored[at]))));
            }
            if keeps_order {
                compared.sort_by_key(|(at, _)| *at);
            }
            self.record_moves(node, partners, &compared);
        } else if differs {
            added.extend(partners.iter().flatten());
            added.sort_unstable();
            self.report(node, start, select(node, &added));
        } else if resemblance != Resemblance::Equal {
            self.report_similar(node, resemblance);
        }
        collection(
            node.kind,
            compared.into_iter().map(|(_, one)| one).collect(),
        )
    }

    /// Records where a read puts each element of the state. `compared` has the new elements in the order of the new
    /// list, and both it and `partners` identify an element by its position on the server.
    fn record_moves(
        &mut self,
        node: &Node<'_>,
        partners: &[Option<usize>],
        compared: &[(usize, Value)],
    ) {
        let (Some(keys), Against::State) = (&node.keys, self.against) else {
            return;
        };
        let mut in_state = Vec::from_iter(compared);
        if matches!(node.kind, Kind::Set(_)) {
            // As in `Value::set`.
            in_state.sort_by_key(|(_, element)| element);
            in_state.dedup_by_key(|(_, element)| element);
        }
        let mut new_positions = vec![None; elements(node.stored).len()];
        for (new, (on_server, _)) in in_state.into_iter().enumerate() {
            new_positions[*on_server] = Some(new);
        }
        let kept = (partners.iter().enumerate())
            .filter_map(|(old, on_server)| Some((old, new_positions[(*on_server)?]?)));
        self.moves.record(&keys.old, kept.into_map());
    }

    /// Whether a different order counts as a difference. Learns from a write if the server does not keep the order.
    fn keeps_order(
        &mut self,
        node: &Node<'_>,
        counterparts: Option<&Counterparts<'_>>,
        partners: &[Option<usize>],
    ) -> bool {
        let Some(counterparts) = counterparts.filter(|_| node.is_ordered()) else {
            return node.is_ordered();
        };
        if self.is_learning() && self.reorders(node, partners, &counterparts.retained()) {
            self.learn(node, Fact::Unordered);
            return false;
        }
        !self.is_unordered(node)
    }

    /// Whether this write is the first to show that the server reorders the configured objects, and the declaration
    /// does not say that their order is irrelevant.
    fn has_new_order(
        &mut self,
        node: &Node<'_>,
        counterparts: &Counterparts<'_>,
        partners: &[Option<usize>],
    ) -> bool {
        let has_order = node.is_ordered()
            || matches!(
                (node.kind, node.equality),
                (Kind::List(_), Equality::MatchedBy(_))
            );
        let is_written = self.is_learning() && !node.within.omitted;
        if !has_order || !is_written || partners.iter().flatten().is_sorted() {
            return false;
        }
        self.learn(node, Fact::Unordered);
        let is_repeated = (0..counterparts.priors.len())
            .map(Some)
            .eq(counterparts.before.iter().copied());
        !(is_repeated && self.is_unordered(node))
    }

    /// Pairs the elements by key, position or content, as declared, and returns which pairs are exact. If the memory
    /// applies, the remaining elements are then paired by similarity.
    fn pairing<'a>(
        &self,
        node: &Node<'a>,
        counterparts: Option<&Counterparts<'_>>,
    ) -> (Pairing<'a>, Vec<bool>) {
        let (expected, stored) = (elements(node.expected), elements(node.stored));
        let kind = node.kind.element().unwrap_or(node.kind);
        let mut pairing = Pairing::new(kind, node.equality, expected, stored);
        let is_tracked = counterparts.is_some();
        match (node.kind, node.equality) {
            (Kind::List(_), Equality::KeyedBy(key) | Equality::MatchedBy(key)) => {
                pairing.by_key(key, !is_tracked)
            }
            _ if node.is_ordered() && expected.len() == stored.len() => {
                pairing.by_position(!is_tracked)
            }
            _ => {
                pairing.by_content(!is_tracked);
                // The server rewrites this element, so a stored one that equals the state must be a different element.
                if let Some(keys) = node
                    .keys
                    .as_ref()
                    .filter(|_| is_tracked && !self.is_learning())
                {
                    for (index, partner) in pairing.partners.iter_mut().enumerate() {
                        partner.take_if(|_| {
                            self.memory
                                .has_normalised_parts(&format!("{}/{index}", keys.old))
                        });
                    }
                }
            }
        }
        let exact = pairing.partners.iter().map(Option::is_some).collect();
        if let Some(counterparts) = counterparts {
            pairing.by_similarity(&counterparts.configs);
        } else if kind.has(|one| one.sameness() == Equality::Subset) {
            pairing.by_similarity(expected);
        }
        (pairing, exact)
    }

    /// `None` if the memory does not apply to the elements.
    fn counterparts<'a>(&self, node: &Node<'a>) -> Option<Counterparts<'a>> {
        let expected = elements(node.expected);
        node.keys.as_ref().filter(|_| has_keyed_parts(node.kind))?;
        if !self.is_learning() {
            return Some(Counterparts {
                configs: expected.to_vec(),
                priors: &[],
                before: (0..expected.len()).map(Some).collect(),
            });
        }
        configures_objects(node).then(|| {
            let (configs, priors) = (elements(node.config), elements(node.prior));
            let configs = match node.kind {
                Kind::List(_) if configs.len() == expected.len() => configs.to_vec(),
                // Computed members can give a planned set another order.
                _ => (expected.iter().zip(pair(expected, configs)))
                    .map(|(item, at)| at.map_or(item, |at| &configs[at]).clone())
                    .collect(),
            };
            Counterparts {
                before: pair(&configs, priors),
                configs,
                priors,
            }
        })
    }

    /// Empties `added` if the server added those elements by itself. Returns `Equal` unless the write must warn of them.
    fn drop_server_additions(
        &mut self,
        node: &Node<'_>,
        counterparts: &Counterparts<'_>,
        added: &mut Vec<usize>,
    ) -> Resemblance {
        let Some(keys) = node.keys.as_ref().filter(|_| !added.is_empty()) else {
            return Resemblance::Equal;
        };
        let kept: BTreeSet<_> = counterparts.before.iter().flatten().collect();
        let priors = counterparts.priors.iter().enumerate();
        let removed = priors.filter(|(at, _)| !kept.contains(at));
        let extra = Node {
            expected: &Value::Null,
            config: &Value::Null,
            prior: &Value::list(removed.map(|(_, prior)| prior.clone())),
            stored: &select(node, added),
            keys: Some(keys.below(|key| format!("{key}/-"))),
            role: Role::ExtraElements,
            ..*node
        };
        let (sent, resemblance) = match self.classify(&extra) {
            Verdict::Normalised(sent) => (sent, Resemblance::Equal),
            Verdict::Similar(sent, resemblance) => (sent, resemblance),
            _ => return Resemblance::Equal,
        };
        self.learn_unproven(&extra, resemblance);
        self.learn_normalisation(&extra, &sent);
        added.clear();
        resemblance
    }
}

fn select(node: &Node<'_>, positions: &[usize]) -> Value {
    let stored = elements(node.stored);
    collection(
        node.kind,
        positions.iter().map(|at| stored[*at].clone()).collect(),
    )
}

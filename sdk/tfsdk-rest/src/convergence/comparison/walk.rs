//! Acts on the [`Verdict`] on one value: returns the value for the new state, reports a difference, or records the
//! server's rewrite in the memory. Objects, maps and lists lead back here for each of their parts.
//!
//! ```text
//! expected    stored      verdict       new state
//! "Tea "      "Tea"       Normalised    "Tea "
//! unknown     "Tea"       Chosen        "Tea"
//! "Tea"       "Coffee"    Drift         "Coffee" after a read; after a write "Tea", and a difference is reported
//! ```

use super::node::Node;
use super::significance::of_rewrite;
use super::verdict::Verdict;
use super::{Against, Comparison};
use crate::convergence::findings::{Difference, Mismatch};
use crate::convergence::memory::Fact;
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{Resemblance, chosen, collection, elements, holds_secrets, is_empty, member};
use tfsdk::Value;

impl Comparison<'_> {
    /// Compares one value and returns it for the state. Adds differences and learned facts to `self.result`.
    pub(super) fn value(&mut self, node: &Node<'_>) -> Value {
        let verdict = self.classify(node);
        self.resolve(verdict, node)
    }

    /// Acts on `verdict`, and returns the value for the state.
    pub(super) fn resolve(&mut self, verdict: Verdict, node: &Node<'_>) -> Value {
        // Each write builds a new memory, so this fact must be recorded again.
        if self.is_learning && self.is_unordered(node) {
            self.learn(node, Fact::Unordered);
        }
        match verdict {
            Verdict::Same => node.expected.clone(),
            Verdict::Normalised(sent) => {
                self.learn_normalisation(node, &sent);
                // Go on as if the server had returned the sent value, which the state then gets.
                self.value(&node.with_stored(&sent))
            }
            // `deploy-admin` for `deploy` is not recorded, so a refresh shows it.
            Verdict::Similar(_, Resemblance::Similar)
                if !node.within.accepts_similar && !node.is_fixed() =>
            {
                self.report_similar(node, Resemblance::Similar);
                resolve_unknowns(node.kind, node.expected, &Value::Null)
            }
            Verdict::Similar(sent, resemblance) => {
                self.learn_added(node, resemblance);
                self.report_similar(node, resemblance);
                self.resolve(Verdict::Normalised(sent), node)
            }
            Verdict::Rekeyed(stored) => {
                self.learn(node, Fact::FoldsKeys);
                self.value(&Node {
                    stored: &stored,
                    ..node.clone()
                })
            }
            // The part has only the expected members, so it is compared as an ordinary document.
            Verdict::Subset(part) => self.value(&Node {
                equality: match node.equality {
                    Equality::Subset => Equality::Json,
                    other => other,
                },
                ..node.with_stored(&part)
            }),
            Verdict::Chosen | Verdict::ByParts => self.parts(node),
            Verdict::Drift => self.drift(node),
        }
    }

    /// Compares the members, entries or elements. A value without parts is taken as it is stored.
    pub(super) fn parts(&mut self, node: &Node<'_>) -> Value {
        match (node.kind, node.stored) {
            (Kind::Object(attributes), Value::Object(_)) => self.object(attributes, node),
            (Kind::Map(_), Value::Map(stored)) => self.map(stored, node),
            (Kind::List(_) | Kind::Set(_), Value::List(_) | Value::Set(_)) => self.list(node),
            (_, Value::Unknown(_)) => Value::Null,
            (_, stored) => stored.clone(),
        }
    }

    /// A read takes the stored value. A write reports it, and keeps the planned one as Terraform requires.
    fn drift(&mut self, node: &Node<'_>) -> Value {
        // The stored value as a state would show it, without the parts that the server has filled in. With an unknown
        // expected value, this walk accepts whatever is stored.
        let stored_for_state = self.parts(&node.expecting_anything());
        // Unlike `is_empty`, `node.is_empty` counts the tag of a variant, as in `{"type": "cash"}`, as a value.
        let has_only_filled_parts = node.is_empty(&stored_for_state) && !is_empty(node.stored);
        let shows_nothing =
            has_only_filled_parts || has_only_unknown_variants(node.kind, &stored_for_state);
        // Neither side has anything that a plan could show, so there is no drift.
        if shows_nothing && node.is_zero(node.expected) {
            return node.expected.clone();
        }
        if self.against == Against::State {
            return stored_for_state;
        }
        self.report(node, self.result.differences.len(), stored_for_state);
        resolve_unknowns(node.kind, node.expected, &Value::Null)
    }

    /// Reports that the server has `found` in place of the planned value. `position` is the index in the list of
    /// differences, by which a collection gets ahead of its elements.
    pub(super) fn report(&mut self, node: &Node<'_>, position: usize, found: Value) {
        let may_show_values = !node.within.sensitive && !holds_secrets(node.kind);
        let difference = Difference {
            path: node.path(),
            mismatch: match node.expected {
                Value::Null => Mismatch::Kept,
                _ if node.is_zero(&found) => Mismatch::Missing,
                _ => Mismatch::Changed,
            },
            significance: self.significance_of_drift(node, &found),
            values: may_show_values.then(|| (node.expected.clone(), found)),
        };
        self.result.differences.insert(position, difference);
    }

    /// Notes that nothing proves the stored value to be the sent one, unless the mapping accepts that.
    pub(super) fn report_similar(&mut self, node: &Node<'_>, resemblance: Resemblance) {
        if node.within.accepts_similar {
            return;
        }
        let may_show_values = !node.holds_secret();
        self.result.similar.push(Difference {
            path: node.path(),
            mismatch: Mismatch::Similar,
            significance: of_rewrite(node, resemblance),
            values: may_show_values.then(|| (node.config.clone(), node.stored.clone())),
        });
    }
}

/// Whether `found` is a list of only undeclared variants, which are read as null. A plan could not show their removal.
pub(super) fn has_only_unknown_variants(kind: &Kind, found: &Value) -> bool {
    let has_variants = kind.members().iter().any(Attribute::is_form);
    has_variants && !elements(found).is_empty() && elements(found).iter().all(Value::is_null)
}

/// `expected`, with its unknown values taken from `stored`, or else null. Those inside collections always become null.
pub(super) fn resolve_unknowns(kind: &Kind, expected: &Value, stored: &Value) -> Value {
    let with_nulls = |element_kind, value| resolve_unknowns(element_kind, value, &Value::Null);
    match (kind, expected) {
        (_, Value::Unknown(_)) if stored.is_wholly_known() => stored.clone(),
        (_, Value::Unknown(_)) => Value::Null,
        (_, expected) if expected.is_wholly_known() => expected.clone(),
        (Kind::Object(attributes), expected) => {
            // If the stored object matches several variants, only one is kept, preferably the expected one.
            let stored = chosen(attributes, expected, stored);
            let shown = attributes.iter().filter(|attribute| attribute.is_shown());
            Value::object(shown.map(|Attribute { name, kind, .. }| {
                let value = resolve_unknowns(kind, member(expected, name), member(&stored, name));
                (*name, value)
            }))
        }
        (
            Kind::List(element_kind) | Kind::Set(element_kind),
            Value::List(all) | Value::Set(all),
        ) => {
            let resolved = all.iter().map(|element| with_nulls(element_kind, element));
            collection(kind, resolved.collect())
        }
        (Kind::Map(element_kind), Value::Map(entries)) => Value::map(
            (entries.iter()).map(|(key, entry)| (key.clone(), with_nulls(element_kind, entry))),
        ),
        (_, expected) => expected.clone(),
    }
}

//! Walks the expected (plan or state) and the stored object together, and turns the [`Verdict`] on each value into the
//! new state, a reported difference, or a record in the *memory* of the server's rewrites.

use super::node::{Node, Role};
use super::rules::{Verdict, is_absent};
use super::{Against, Comparison};
use crate::convergence::findings::{Difference, Mismatch};
use crate::convergence::memory::Fact;
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::{
    Resemblance, chosen, collection, configured, elements, holds_secrets, is_empty, is_empty_for,
    is_zero, member,
};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk::collect::IntoMap as _;

impl Comparison<'_> {
    /// Compares one value and returns it for the state. Adds differences and learned facts to `self.result`.
    pub(super) fn value(&mut self, node: &Node<'_>) -> Value {
        let verdict = self.classify(node);
        self.resolve(verdict, node)
    }

    fn resolve(&mut self, verdict: Verdict, node: &Node<'_>) -> Value {
        if self.is_learning() && self.is_unordered(node) {
            self.learn(node, Fact::Unordered);
        }
        match verdict {
            Verdict::Same => node.expected.clone(),
            Verdict::Normalised(sent) => {
                self.learn_normalisation(node, &sent);
                self.value(&node.with_stored(&sent))
            }
            Verdict::Similar(sent, resemblance) => {
                self.learn_unproven(node, resemblance);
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

    pub(super) fn parts(&mut self, node: &Node<'_>) -> Value {
        match (node.kind, node.stored) {
            (Kind::Object(attributes), Value::Object(_)) => self.object(attributes, node),
            (Kind::Map(_), Value::Map(stored)) => self.map(stored, node),
            (Kind::List(_) | Kind::Set(_), Value::List(_) | Value::Set(_)) => self.elements(node),
            (_, Value::Unknown(_)) => Value::Null,
            (_, stored) => stored.clone(),
        }
    }

    /// A read takes the stored value. A write reports it, and keeps the planned one as Terraform requires.
    fn drift(&mut self, node: &Node<'_>) -> Value {
        let found = self.parts(&node.expecting_anything());
        let has_only_filled_parts = node.is_empty(&found) && !is_empty(node.stored);
        if (has_only_filled_parts || is_unreadable(node.kind, &found))
            && node.is_zero(node.expected)
        {
            return node.expected.clone();
        }
        if self.against == Against::State {
            return found;
        }
        self.learn_unexplained(node);
        self.report(node, self.result.differences.len(), found);
        resolve_unknowns(node.kind, node.expected, &Value::Null)
    }

    /// Inserts the difference between the plan and `found` at position `at` of the differences.
    pub(super) fn report(&mut self, node: &Node<'_>, at: usize, found: Value) {
        let is_shown = !node.within.sensitive && !holds_secrets(node.kind);
        let difference = Difference {
            path: node.path(),
            mismatch: match node.expected {
                Value::Null => Mismatch::Kept,
                _ if node.is_zero(&found) => Mismatch::Missing,
                _ => Mismatch::Changed,
            },
            resemblance: Resemblance::Different,
            values: is_shown.then(|| (node.expected.clone(), found)),
        };
        self.result.differences.insert(at, difference);
    }

    /// Notes that the stored value is accepted without proof, unless the mapping accepts that.
    pub(super) fn report_similar(&mut self, node: &Node<'_>, resemblance: Resemblance) {
        if !node.within.accepts_similar {
            let is_shown = !node.holds_secret();
            self.result.similar.push(Difference {
                path: node.path(),
                mismatch: Mismatch::Similar,
                resemblance,
                values: is_shown.then(|| (node.config.clone(), node.stored.clone())),
            });
        }
    }

    /// Compares an object attribute by attribute, and returns it for the state.
    pub(super) fn object(&mut self, attributes: &'static [Attribute], node: &Node<'_>) -> Value {
        let stored = chosen(attributes, node.expected, node.stored);
        let has_exclusions = attributes.iter().any(Attribute::has_exclusions);
        // A variant that responses cannot show may come back as another one, which is no drift.
        let has_unreturned_variant = attributes.iter().any(|one| {
            let is_set = |expected: &Value| !expected.is_null() && !expected.is_unknown();
            one.is_form() && !one.returned && is_set(member(node.expected, one.name))
        });
        let shown = attributes.iter().filter(|attribute| attribute.is_shown());
        Value::object(shown.map(|attribute| {
            let config = self
                .is_learning()
                .then(|| configured(attribute, node.config));
            let mut child = node.member(attribute, &stored);
            if let Some(config) = config.as_deref() {
                child.config = config;
                child.within.omitted = self.omits(&child);
                if attribute.returned && !attribute.write_only {
                    self.learn_argument(node, &mut child);
                } else {
                    self.learn_configured(&child);
                }
            } else {
                child.keys.take_if(|keys| !self.memory.covers(&keys.old));
            }
            let is_computed = matches!(
                attribute.presence,
                Presence::Computed | Presence::OptionalComputed
            );
            let stays_null = node.within.plain_type && is_computed
                || has_unreturned_variant && attribute.is_form();
            let value = match stays_null && child.expected.is_null() {
                true => Value::Null,
                false if has_exclusions && self.mirrors_rival(attributes, node, &child) => {
                    if self.is_learning() {
                        self.learn_normalisation(&child, &Value::Null);
                    }
                    Value::Null
                }
                false => self.attribute(&child, node.expected.is_unknown()),
            };
            (attribute.name, value)
        }))
    }

    /// Whether the unset `child` is the server's other form of a sibling that is set and excludes it. A removed value that
    /// stays as it was is not, unless the server has derived one of the two before.
    fn mirrors_rival(
        &self,
        siblings: &'static [Attribute],
        object: &Node<'_>,
        child: &Node<'_>,
    ) -> bool {
        let was_derived = |one: &Node<'_>| {
            one.keys
                .as_ref()
                .is_some_and(|keys| self.memory.filled(&keys.old, one.kind).is_some())
        };
        let rivals = siblings.iter().filter(|one| one.excludes(child.attribute));
        let mut rivals = rivals
            .map(|one| object.member(one, object.stored))
            .filter(|one| !one.expected.is_null() && !is_zero(one.stored));
        child.expected.is_null()
            && !is_zero(child.stored)
            && rivals.any(|rival| {
                was_derived(child)
                    || self.is_learning() && (child.prior != child.stored || was_derived(&rival))
            })
    }

    /// Compares one attribute, allowing for those that reads do not return. `is_new`: the whole object was unknown.
    fn attribute(&mut self, node: &Node<'_>, is_new: bool) -> Value {
        let attribute = node.attribute;
        let is_first_read = self.against == Against::State && (is_new || node.expected.is_null());
        if attribute.write_only || is_first_read && !attribute.returned {
            Value::Null
        } else if !attribute.returned {
            // A value that only the response to the create shows fills in an unknown one.
            resolve_unknowns(node.kind, node.expected, node.stored)
        } else if is_first_read {
            first_read(attribute, self.value(&node.expecting_anything()))
        } else {
            self.value(node)
        }
    }

    /// Compares a map. When a read first puts a map into the state, the keys that the server filled in are not hidden.
    /// Otherwise a configuration could match the map without any write having warned of those keys.
    fn map(&mut self, stored: &BTreeMap<String, Value>, node: &Node<'_>) -> Value {
        let found = self.entries(stored, node);
        if self.against != Against::State || node.keys.is_none() || is_empty(&found) {
            return found;
        }
        let is_hidden = |key: &String| member(&found, key).is_null() && !stored[key].is_null();
        let has_shown = |shown: &BTreeMap<String, Value>| {
            (stored.keys()).any(|key| shown.contains_key(key) && is_hidden(key))
        };
        match node.expected.as_map().is_none_or(has_shown) {
            true => self.entries(stored, &node.with_stored(node.stored)),
            false => found,
        }
    }

    fn entries(&mut self, stored: &BTreeMap<String, Value>, node: &Node<'_>) -> Value {
        let expected = node.expected.as_map();
        let names: BTreeSet<_> = expected
            .into_iter()
            .flat_map(BTreeMap::keys)
            .chain(stored.keys())
            .collect();
        let entries = names.into_iter().filter_map(|name| {
            let mut entry = node.entry(name);
            let has_expected_key = expected.is_some_and(|expected| expected.contains_key(name));
            if is_absent(&entry, name) && !has_expected_key {
                return None;
            }
            let is_stored = stored.contains_key(name) || entry.expected.is_null();
            let is_expected = has_expected_key || expected.is_none();
            if is_expected != is_stored {
                entry.role = Role::OneSidedEntry;
            }
            entry.within.omitted = self.omits(&entry);
            self.learn_unknown_origin(&entry);
            let verdict = self.classify(&entry);
            let keeps_keys = self.against == Against::Plan && expected.is_some()
                || matches!(verdict, Verdict::Same);
            let value = self.resolve(verdict, &entry);
            // Null for a stored value means that the server filled in the entry.
            let stays = match keeps_keys {
                true => is_expected,
                false => !value.is_null() || is_stored && entry.stored.is_null(),
            };
            stays.then(|| (name.clone(), value))
        });
        Value::Map(entries.into_map())
    }
}

/// Whether `found` is a list of only unknown variants, which are read as null. A plan could not show their removal.
fn is_unreadable(kind: &Kind, found: &Value) -> bool {
    kind.members().iter().any(Attribute::is_form)
        && !elements(found).is_empty()
        && elements(found).iter().all(Value::is_null)
}

/// What a read stores for an attribute without a value in the state, as after an import. A required collection must
/// have been configured as empty. An empty optional value counts as omitted, unless it is the chosen variant.
fn first_read(attribute: &Attribute, found: Value) -> Value {
    let is_rest = matches!(attribute.kind, Kind::Map(_)) && !attribute.whole;
    let is_variant = attribute.inline && !is_rest;
    match (attribute.presence, &attribute.kind) {
        (Presence::Required, Kind::Map(_)) if found.is_null() => Value::Map(BTreeMap::new()),
        (Presence::Required, kind) if found.is_null() && kind.element().is_some() => {
            collection(kind, Vec::new())
        }
        (Presence::Optional, _)
            if attribute.provider_default().is_none()
                && !is_variant
                && (is_empty_for(attribute, &found) || is_unreadable(&attribute.kind, &found)) =>
        {
            Value::Null
        }
        _ => found,
    }
}

/// `expected`, with its unknown values taken from `stored`, or else null.
pub(super) fn resolve_unknowns(kind: &Kind, expected: &Value, stored: &Value) -> Value {
    let inside = |element, value| resolve_unknowns(element, value, &Value::Null);
    match (kind, expected) {
        (_, Value::Unknown(_)) if stored.is_wholly_known() => stored.clone(),
        (_, Value::Unknown(_)) => Value::Null,
        (_, expected) if expected.is_wholly_known() => expected.clone(),
        (Kind::Object(attributes), expected) => {
            let stored = chosen(attributes, expected, stored);
            let shown = attributes.iter().filter(|attribute| attribute.is_shown());
            Value::object(shown.map(|one| {
                let (expected, stored) = (member(expected, one.name), member(&stored, one.name));
                (one.name, resolve_unknowns(&one.kind, expected, stored))
            }))
        }
        (Kind::List(element) | Kind::Set(element), Value::List(all) | Value::Set(all)) => {
            collection(kind, all.iter().map(|one| inside(element, one)).collect())
        }
        (Kind::Map(element), Value::Map(all)) => Value::map(
            all.iter()
                .map(|(key, one)| (key.clone(), inside(element, one))),
        ),
        (_, expected) => expected.clone(),
    }
}

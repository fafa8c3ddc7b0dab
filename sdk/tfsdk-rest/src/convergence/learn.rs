//! Compares the object after a write with its configuration, and records the harmless differences.

use super::memory::{Fact, Memory};
use super::tolerance::{Write, includes, is_unrelated};
use super::visit::{NEW, attribute_key, entry_key};
use crate::declaration::{Attribute, Clear, Equality, Kind, Presence};
use crate::value::{
    View, collection, configured, elements, equal, holds_secrets, is_empty, is_zero, member,
    of_elements, pair, unpaired,
};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Which doubtful differences count as harmless.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Leniency {
    /// None: a new string that the server stored as an unrelated one may have been ignored.
    BeforeRepair,
    /// That string, which is an alias if a repair does not change it.
    Usual,
    /// Also a removed value that the server keeps: a nullable one, or a string in a map or a list element. An import
    /// cannot distinguish what the server filled in.
    AfterImport,
}

/// The memory after a write. `prior` is the state that `old` belongs to; null after a create.
pub(crate) fn learn(
    attributes: &'static [Attribute],
    old: &Memory,
    [config, prior, stored]: [&Value; 3],
    leniency: Leniency,
) -> Memory {
    let mut learner = Learner {
        old,
        leniency,
        new: Memory::default(),
    };
    if old.blanks_omitted() {
        learner.new.mark_blanks_omitted();
    }
    let root = Node {
        key: String::new(),
        old_key: String::new(),
        config,
        prior,
        stored,
        secret: false,
        replaces: false,
        in_collection: false,
    };
    learner.object(attributes, &root);
    learner.new
}

struct Learner<'a> {
    old: &'a Memory,
    new: Memory,
    leniency: Leniency,
}

struct Node<'a> {
    key: String,
    /// Differs from `key` where an element has moved.
    old_key: String,
    config: &'a Value,
    prior: &'a Value,
    stored: &'a Value,
    secret: bool,
    replaces: bool,
    in_collection: bool,
}

impl Node<'_> {
    fn member(&self, name: &str, key: impl Fn(&str) -> String) -> Self {
        Self {
            key: key(&self.key),
            old_key: key(&self.old_key),
            config: member(self.config, name),
            prior: member(self.prior, name),
            stored: member(self.stored, name),
            ..*self
        }
    }
}

impl Learner<'_> {
    fn object(&mut self, attributes: &'static [Attribute], parent: &Node<'_>) {
        for attribute in attributes
            .iter()
            .filter(|one| one.is_argument() && one.returned && !one.write_only)
        {
            let config = configured(attribute, parent.config);
            let node = Node {
                config: &config,
                secret: parent.secret || attribute.sensitive,
                replaces: parent.replaces || attribute.replaces,
                ..parent.member(attribute.name, |key| attribute_key(key, attribute))
            };
            self.note_default(attribute, &node);
            let is_computed = attribute.presence == Presence::OptionalComputed;
            if is_computed && attribute.is_reset() && !config.is_null() {
                self.new.mark(&node.key, Fact::Configured);
            }
            let is_hidden =
                node.prior.is_null() && self.old.filled(&node.old_key, &attribute.kind).is_some();
            let is_left_to_server =
                is_computed && !is_hidden || attribute.is_form() || parent.config.is_null();
            if !(config.is_null() && is_left_to_server) {
                self.value(attribute, &attribute.kind, &node);
            }
            // The defaults inside count once the object is configured.
            if let (Kind::Object(members), Value::Null, Value::Object(_)) =
                (attribute.kind, node.config, node.stored)
            {
                self.object(members, &node);
            }
        }
    }

    fn note_default(&mut self, attribute: &Attribute, node: &Node<'_>) {
        if node.secret || holds_secrets(&attribute.kind) {
            return;
        }
        let known = self
            .old
            .value(&node.old_key, Fact::Default, &attribute.kind);
        let is_chosen =
            node.config.is_null() && node.prior != node.stored && !is_empty(node.stored);
        let is_needed = attribute.is_reset() || attribute.presence == Presence::Optional;
        let default = if is_chosen && is_needed {
            Some(node.stored)
        } else {
            known.as_ref()
        };
        if let Some(default) =
            default.filter(|value| attribute.server_default().as_ref() != Some(value))
        {
            self.new.set(&node.key, Fact::Default, default);
        }
    }

    fn value(&mut self, attribute: &'static Attribute, kind: &Kind, node: &Node<'_>) {
        if self.old.has(&node.old_key, Fact::Unordered) {
            self.new.mark(&node.key, Fact::Unordered);
        }
        match (kind, node.config, node.stored) {
            (Kind::Object(members), Value::Object(_), Value::Object(_)) => {
                self.object(members, node)
            }
            (Kind::Map(element), _, Value::Map(stored))
                if !self.is_default(attribute, kind, node) =>
            {
                let configured = node.config.as_map().into_iter().flatten();
                let names: BTreeSet<_> = configured.chain(stored).map(|(name, _)| name).collect();
                for name in names {
                    let entry = Node {
                        in_collection: true,
                        secret: node.secret || crate::wire::redaction::is_telling(name),
                        ..node.member(name, |key| entry_key(key, name))
                    };
                    self.value(attribute, element, &entry);
                }
            }
            (
                Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members)),
                config,
                stored,
            ) if !is_empty(config) && !is_empty(stored) => {
                self.elements(attribute, kind, members, node);
            }
            _ => self.leaf(attribute, kind, node),
        }
    }

    fn elements(
        &mut self,
        attribute: &Attribute,
        kind: &Kind,
        members: &'static [Attribute],
        node: &Node<'_>,
    ) {
        let [configs, priors, stored] = [node.config, node.prior, node.stored].map(elements);
        let (partners, before) = (pair(configs, stored), pair(configs, priors));
        for (position, config) in configs.iter().enumerate() {
            let Some(partner) = partners[position] else {
                continue;
            };
            let element = Node {
                key: format!("{}/{position}", node.key),
                old_key: before[position]
                    .map_or_else(|| NEW.to_owned(), |at| format!("{}/{at}", node.old_key)),
                config,
                prior: before[position].map_or(&Value::Null, |at| &priors[at]),
                stored: &stored[partner],
                in_collection: true,
                ..*node
            };
            self.object(members, &element);
        }
        let kept_its_order = partners == before && !self.old.is_imported();
        if is_ordered(attribute, kind) && !partners.iter().flatten().is_sorted() && !kept_its_order
        {
            self.new.mark(&node.key, Fact::Unordered);
        }
        let rest = |partners, all: &[Value]| -> Vec<Value> {
            unpaired(partners, all.len())
                .into_iter()
                .map(|at| all[at].clone())
                .collect()
        };
        let (added, removed) = (rest(&partners, stored), rest(&before, priors));
        let is_kept = |stored: &Value| removed.iter().any(|prior| includes(stored, prior));
        if !added.is_empty() && !added.iter().any(is_kept) {
            let added = collection(kind, added);
            let secret = node.secret || holds_secrets(kind);
            self.new.record(
                &format!("{}/-", node.key),
                kind,
                [&Value::Null, &added],
                secret,
            );
        }
    }

    fn leaf(&mut self, attribute: &Attribute, kind: &Kind, node: &Node<'_>) {
        let (sent, stored) = (node.config, node.stored);
        let equality = match attribute.kind {
            Kind::Map(_) => of_elements(attribute.sameness()),
            _ => attribute.sameness(),
        };
        let is_same =
            equal(kind, equality, sent, stored, View::Whole) || is_zero(sent) && is_empty(stored);
        if is_same
            || equality == Equality::Subset && !sent.is_null()
            || !self.is_harmless(attribute, kind, node)
        {
            return;
        }
        if matches!(kind, Kind::List(_))
            && (!is_ordered(attribute, kind) || is_reordered(sent, stored))
        {
            self.new.mark(&node.key, Fact::Unordered);
        }
        self.new.record(
            &node.key,
            kind,
            [sent, stored],
            node.secret || holds_secrets(kind),
        );
    }

    fn is_harmless(&self, attribute: &Attribute, kind: &Kind, node: &Node<'_>) -> bool {
        let (sent, stored) = (node.config, node.stored);
        let recalled = |state| self.old.sent(&node.old_key, kind, [state, stored]);
        if self.is_default(attribute, kind, node) || recalled(sent).as_ref() == Some(sent) {
            return true;
        }
        if self.leniency == Leniency::AfterImport
            && sent.is_null()
            && (node.in_collection && stored.as_str().is_some() || attribute.clear == Clear::Null)
        {
            return true;
        }
        if self.leniency == Leniency::BeforeRepair
            && node.prior.is_null()
            && !node.secret
            && is_unrelated(sent, stored)
        {
            return false;
        }
        // A secret is often not returned. Nor would a replacement make a create-only value appear.
        if node.secret && is_empty(stored) || node.replaces && stored.is_null() {
            return node.prior.is_null() || recalled(node.prior).is_some();
        }
        let ignores_order = self.old.is_imported() || self.old.has(&node.old_key, Fact::Unordered);
        if ignores_order && equal(kind, Equality::Unordered, sent, stored, View::Whole) {
            return true;
        }
        let recorded = |fact| self.old.value(&node.old_key, fact, kind);
        let stored_before = match recorded(Fact::Stored) {
            Some(value) if recorded(Fact::Sent).as_ref() == Some(node.prior) => value,
            // The stored form of a secret, such as a hash or a mask, proves nothing about the write.
            _ if self.old.has(&node.old_key, Fact::Digest) => Value::Null,
            _ => node.prior.clone(),
        };
        Write {
            sent,
            stored,
            sent_before: node.prior,
            stored_before: &stored_before,
        }
        .was_accepted(attribute, kind)
    }

    /// Whether a removed value is back at the server's default.
    fn is_default(&self, attribute: &Attribute, kind: &Kind, node: &Node<'_>) -> bool {
        let observed = || self.old.value(&node.old_key, Fact::Default, kind);
        node.config.is_null()
            && !node.prior.is_null()
            && observed().or_else(|| attribute.server_default()).as_ref() == Some(node.stored)
    }
}

pub(super) fn is_ordered(attribute: &Attribute, kind: &Kind) -> bool {
    let by_content = matches!(
        attribute.sameness(),
        Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    matches!(kind, Kind::List(_)) && !by_content
}

fn is_reordered(sent: &Value, stored: &Value) -> bool {
    let positions: std::collections::BTreeMap<_, _> =
        elements(stored).iter().zip(0_usize..).collect();
    !elements(sent)
        .iter()
        .filter_map(|one| positions.get(one))
        .is_sorted()
}

//! Classifies the difference between an expected and a stored value.
//!
//! `classify` decides what counts as drift, and `is_harmless` what a write may learn. `tolerance` recognises
//! respellings for it.

use super::node::{Keys, Node, Role};
use super::tolerance::{Write, includes, is_unrelated};
use super::{Comparison, Leniency};
use crate::convergence::memory::Fact;
use crate::declaration::{Clear, Equality, Kind};
use crate::value::equality::json_text;
use crate::value::secrets::mask;
use crate::value::{View, elements, enum_members, equal, is_empty, is_zero};
use tfsdk::Value;

pub(super) enum Verdict {
    /// The values mean the same, so the expected spelling stays.
    Same,
    /// The server stores this value in its own way.
    Normalised(Value),
    /// Only this part of the stored document counts.
    Subset(Value),
    /// Nothing was expected, so the server chooses.
    Chosen,
    /// The members or elements decide.
    ByParts,
    /// The server has another value.
    Drift,
}

impl Comparison<'_> {
    /// The first rule that applies decides.
    pub(super) fn classify(&self, node: &Node<'_>) -> Verdict {
        if let Some(sent) = self.normalised_from(node) {
            return Verdict::Normalised(sent);
        }
        if node.expected.is_unknown() {
            return Verdict::Chosen;
        }
        if node.role == Role::OneSidedEntry {
            return Verdict::Drift;
        }
        if node.equality == Equality::Subset
            && let Some(part) = json_text::stated_part(node.kind, node.expected, node.stored)
        {
            return Verdict::Subset(part);
        }
        let has_parts = has_parts(node);
        let parts_have_facts = has_parts && node.keys.is_some() && has_keyed_parts(node.kind);
        if !parts_have_facts && self.is_same(node) {
            Verdict::Same
        } else if has_parts {
            Verdict::ByParts
        } else {
            Verdict::Drift
        }
    }

    fn is_same(&self, node: &Node<'_>) -> bool {
        let is_shuffled = || self.is_unordered(node) && has_same_elements(node, node.expected);
        node.expected.is_wholly_known() && is_equal(node, node.expected)
            || is_shuffled()
            || is_mask_of_expected(node)
            || is_same_enum_member(node)
    }

    /// The value that was sent, if the stored one is the server's way of keeping it. A write decides that again, and a
    /// read goes by what the last write has shown.
    fn normalised_from(&self, node: &Node<'_>) -> Option<Value> {
        let keys = node
            .keys
            .as_ref()
            .filter(|_| node.role != Role::LeftToServer)?;
        if !self.is_learning() {
            let state = Some(node.expected).filter(|state| !state.is_unknown());
            let values = [state.unwrap_or(&Value::Null), node.stored];
            return self.memory.sent(&keys.old, node.kind, values);
        }
        let is_subset = node.equality == Equality::Subset && !node.config.is_null();
        let is_normalised = self.is_learned_whole(node, keys)
            && !is_subset
            && !is_equal(node, node.config)
            && self.is_harmless(node, keys);
        is_normalised.then(|| node.config.clone())
    }

    /// Whether the value is judged as a whole, and not by its parts.
    fn is_learned_whole(&self, node: &Node<'_>, keys: &Keys) -> bool {
        match (node.kind, node.config, node.stored) {
            (Kind::Object(_), Value::Object(_), Value::Object(_)) => false,
            (Kind::Map(_), _, Value::Map(_)) => self.is_back_at_default(node, keys),
            _ => !configures_objects(node),
        }
    }

    /// Whether a write that stored another value than the configured one was carried out.
    fn is_harmless(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let (sent, stored, within) = (node.config, node.stored, node.within);
        if node.role == Role::ExtraElements {
            let is_removed = |one| {
                elements(node.prior)
                    .iter()
                    .any(|prior| includes(one, prior))
            };
            return !elements(stored).iter().any(is_removed);
        }
        let recalled = |state| self.memory.sent(&keys.old, node.kind, [state, stored]);
        if self.is_back_at_default(node, keys) || recalled(sent).as_ref() == Some(sent) {
            return true;
        }
        if self.leniency == Some(Leniency::AfterImport)
            && sent.is_null()
            && (within.collection && stored.as_str().is_some()
                || node.attribute.clear == Clear::Null)
        {
            return true;
        }
        if self.leniency == Some(Leniency::BeforeRepair)
            && node.prior.is_null()
            && !within.secret
            && is_unrelated(sent, stored)
        {
            return false;
        }
        // A secret is often not returned. Nor would a replacement make a create-only value appear.
        if within.secret && is_empty(stored) || within.create_only && stored.is_null() {
            return node.prior.is_null() || recalled(node.prior).is_some();
        }
        if (self.memory.is_imported() || self.is_unordered(node)) && has_same_elements(node, sent) {
            return true;
        }
        let write = Write {
            sent,
            stored,
            sent_before: node.prior,
            stored_before: &self.stored_before(node, keys),
        };
        write.was_accepted(node.attribute, node.kind)
    }

    /// What the server had for the prior value.
    fn stored_before(&self, node: &Node<'_>, keys: &Keys) -> Value {
        let recorded = |fact| self.memory.value(&keys.old, fact, node.kind);
        match recorded(Fact::Stored) {
            Some(value) if recorded(Fact::Sent).as_ref() == Some(node.prior) => value,
            // The stored form of a secret, such as a hash or a mask, proves nothing about the write.
            _ if self.memory.has(&keys.old, Fact::Digest) => Value::Null,
            _ => node.prior.clone(),
        }
    }

    /// Whether a removed value is back at the server's default.
    fn is_back_at_default(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let default = || {
            let observed = self.memory.value(&keys.old, Fact::Default, node.kind);
            observed.or_else(|| node.attribute.server_default())
        };
        node.config.is_null() && !node.prior.is_null() && default().as_ref() == Some(node.stored)
    }

    /// Whether the server is known not to keep the order of this list.
    pub(super) fn is_unordered(&self, node: &Node<'_>) -> bool {
        let keys = node.keys.as_ref();
        keys.is_some_and(|keys| self.memory.has(&keys.old, Fact::Unordered))
    }

    /// Whether a write has shown that the server reorders a list of objects. The order from before the write only
    /// shows that it ignored the write. `partners` and `before` are the positions in the response and the prior state.
    pub(super) fn reorders(&self, partners: &[Option<usize>], before: &[Option<usize>]) -> bool {
        let kept_its_order = partners == before && !self.memory.is_imported();
        !partners.iter().flatten().is_sorted() && !kept_its_order
    }
}

/// Equal as the attribute declares it. Servers often omit `false`, 0 and empty values.
fn is_equal(node: &Node<'_>, value: &Value) -> bool {
    is_zero(value) && is_empty(node.stored)
        || equal(node.kind, node.equality, value, node.stored, View::Whole)
}

fn has_same_elements(node: &Node<'_>, value: &Value) -> bool {
    equal(
        node.kind,
        Equality::Unordered,
        value,
        node.stored,
        View::Whole,
    )
}

/// A secret that the API does not show is no other secret.
fn is_mask_of_expected(node: &Node<'_>) -> bool {
    let strings = node.expected.as_str().zip(node.stored.as_str());
    node.within.sensitive && strings.is_some_and(|(secret, shown)| mask::covers(shown, secret))
}

/// Whether the response has the expected member of an enum in another letter case.
fn is_same_enum_member(node: &Node<'_>) -> bool {
    let members = enum_members(node.attribute);
    let strings = node.expected.as_str().zip(node.stored.as_str());
    strings.is_some_and(|(expected, stored)| {
        members.contains(&expected)
            && !members.contains(&stored)
            && expected.eq_ignore_ascii_case(stored)
    })
}

fn has_parts(node: &Node<'_>) -> bool {
    matches!(
        (node.kind, node.expected, node.stored),
        (Kind::Object(_), Value::Object(_), Value::Object(_))
            | (Kind::Map(_), Value::Map(_), Value::Map(_))
            | (
                Kind::List(_) | Kind::Set(_),
                Value::List(_) | Value::Set(_),
                Value::List(_) | Value::Set(_)
            )
    )
}

/// Whether the memory has keys for the parts of such a value. A list of scalars is remembered as a whole.
pub(super) fn has_keyed_parts(kind: &Kind) -> bool {
    match kind {
        Kind::List(element) | Kind::Set(element) => matches!(element, Kind::Object(_)),
        kind => matches!(kind, Kind::Object(_) | Kind::Map(_)),
    }
}

/// Whether a write sent a list of objects, and the server returned some.
pub(super) fn configures_objects(node: &Node<'_>) -> bool {
    has_keyed_parts(node.kind)
        && !elements(node.config).is_empty()
        && !elements(node.stored).is_empty()
}

//! Decides whether a value that the server has stored is the expected one (from the plan or state), a harmless rewrite
//! of it, or drift. A new rule on drift belongs in `classify` or `judge_write`.
//!
//! `classify` gives each value a [`Verdict`]. After a write, `judge_write` decides whether a rewrite is recorded in the
//! *memory* (private state), silently or with a warning; reads accept only recorded rewrites. A *survivor* is a value
//! that the configuration lacks and that an update could not remove.

use super::node::{Keys, Node, Role, Step};
use super::tolerance::{Write, includes};
use super::{Against, Comparison, Leniency, stays};
use crate::convergence::memory::Fact;
use crate::convergence::secrets::is_unread;
use crate::declaration::{Clear, Equality, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::followers::is_link_of_reference;
use crate::value::secrets::mask;
use crate::value::{Resemblance, View, elements, enum_members, equal, is_empty, is_zero, member};
use tfsdk::Value;
use tfsdk_conventions::stamp;

pub(super) enum Verdict {
    /// The values mean the same, so the expected spelling stays.
    Same,
    /// The stored value is the server's form of this sent value.
    Normalised(Value),
    /// Like `Normalised`, but nothing proves that both mean the same, so the write warns.
    Similar(Value, Resemblance),
    /// The stored map, with its keys in the letter case of the configuration.
    Rekeyed(Value),
    /// Only this part of the stored document counts.
    Subset(Value),
    /// The expected value is unknown, so the stored one is taken.
    Chosen,
    /// The members or elements are compared one by one.
    ByParts,
    /// The server has another value.
    Drift,
}

impl Comparison<'_> {
    /// Returns the verdict on one pair of values, without recording anything. The first rule that applies decides.
    pub(super) fn classify(&self, node: &Node<'_>) -> Verdict {
        if let Some(verdict) = self.normalisation(node) {
            return verdict;
        }
        if node.equality == Equality::Subset
            && node.role != Role::OneSidedEntry
            && let Some(part) = json_text::stated_part(node.kind, node.expected, node.stored)
        {
            let key = node.keys.as_ref().map(|keys| keys.old.as_str());
            let is_read = key.map_or(self.memory.is_imported(), |key| {
                self.memory.has_read_subset(node.attribute, key)
            });
            let values = [node.expected, node.prior, node.stored];
            return match !is_read && json_text::keeps_removed(node.kind, values) {
                true => Verdict::Drift,
                false => Verdict::Subset(part),
            };
        }

        if let Some(part) = self.without_added_nulls(node) {
            return Verdict::Subset(part);
        }
        if node.expected.is_unknown() {
            return Verdict::Chosen;
        }
        if node.role == Role::OneSidedEntry {
            return Verdict::Drift;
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

    /// The stored document without the members that [`is_absent`] describes, if it has any.
    fn without_added_nulls(&self, node: &Node<'_>) -> Option<Value> {
        let applies = matches!(node.kind, Kind::Json | Kind::Dynamic)
            && node.attribute.is_argument()
            && node.expected != node.stored
            && (self.against == Against::State || node.expected.is_wholly_known());
        applies.then(|| json_text::without_added_nulls(node.kind, node.expected, node.stored))?
    }

    fn is_same(&self, node: &Node<'_>) -> bool {
        let is_shuffled = || self.is_unordered(node) && has_same_elements(node, node.expected);
        node.expected.is_wholly_known() && is_equal(node, node.expected)
            || is_shuffled()
            || is_mask_of_expected(node)
            || is_same_enum_member(node)
    }

    /// The verdict if the server rewrote the sent value. A write grades the rewrite; a read looks it up in the memory.
    fn normalisation(&self, node: &Node<'_>) -> Option<Verdict> {
        if !node.within.strict && !node.stored.is_null() && is_derived_link(node) {
            return Some(Verdict::Normalised(Value::Null));
        }
        let keys = node
            .keys
            .as_ref()
            .filter(|_| node.role != Role::LeftToServer)?;
        let is_substituted = self.memory.has(&keys.old, Fact::Substituted);
        if node.within.strict && !is_empty(node.stored) && !is_substituted {
            return None;
        }
        if let Some(stored) = self.rekeyed(node, keys) {
            return Some(Verdict::Rekeyed(stored));
        }
        if !self.is_learning() {
            // The state shows the stored value, so a recorded rewrite belongs to an element that is gone.
            let is_other_element = node.within.list && node.expected == node.stored;
            if is_other_element || self.memory.has(&keys.old, Fact::Added) {
                return None;
            }
            let state = Some(node.expected).filter(|state| !state.is_unknown());
            let values = [state.unwrap_or(&Value::Null), node.stored];
            return self
                .memory
                .sent(&keys.old, node.kind, values)
                .map(Verdict::Normalised);
        }
        let is_subset = node.equality == Equality::Subset && !node.config.is_null();
        if !self.is_learned_whole(node, keys)
            || is_subset
            || is_substituted
            || is_equal(node, node.config)
        {
            return None;
        }
        let resemblance = match self.judge_write(node, keys) {
            Resemblance::Different => return None,
            Resemblance::Similar | Resemblance::Rearranged if is_mask_of_expected(node) => {
                return None;
            }
            Resemblance::Equal if !self.is_new_addition(node, keys) => {
                return Some(Verdict::Normalised(node.config.clone()));
            }
            Resemblance::Equal => Resemblance::Rearranged,
            // Only a replacement could remove the elements, and it would end the same way.
            Resemblance::Extended if node.within.create_only => Resemblance::Rearranged,
            resemblance => resemblance,
        };
        Some(Verdict::Similar(node.config.clone(), resemblance))
    }

    /// Whether the server has added a key to a configured map and no earlier write warned of that, or has kept the
    /// added elements that this write was to remove.
    fn is_new_addition(&self, node: &Node<'_>, keys: &Keys) -> bool {
        match node.parent {
            _ if self.memory.has(&keys.old, Fact::Added) => !node.within.omitted,
            Some((map, Step::Key(_)))
                if node.config.is_null()
                    && !map.config.is_null()
                    && node.role != Role::ExtraElements =>
            {
                match self.is_known_rewrite(node, keys) {
                    // A key that the state shows has come from a refresh.
                    true => map.prior.is_null() || !node.prior.is_null(),
                    // A survivor has a warning of its own.
                    false => self.judge_survivor(node, keys) != Resemblance::Equal,
                }
            }
            _ => false,
        }
    }

    /// Grades the stored objects that pair with no configured one. `node.prior` has those that the write removed.
    fn judge_extra_elements(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        let recorded = self
            .memory
            .value(&keys.old, Fact::Stored, node.kind)
            .unwrap_or_default();
        let kind = node.kind.element().unwrap_or(node.kind);
        // After an import, nothing shows that Terraform has set these elements.
        let may_be_added =
            self.leniency == Some(Leniency::Survivors) && self.memory.has_missed_write();
        let grade = |one: &Value| {
            if (elements(&recorded).iter())
                .any(|own| equal(kind, Equality::Exact, own, one, View::Returned))
            {
                Resemblance::Equal
            } else if !elements(node.prior)
                .iter()
                .any(|prior| includes(one, prior))
            {
                Resemblance::Extended
            } else if may_be_added {
                Resemblance::Rearranged
            } else {
                Resemblance::Different
            }
        };
        let worst = elements(node.stored).iter().map(grade).min();
        worst
            .unwrap_or(Resemblance::Equal)
            .only_if(!self.is_known_rewrite(node, keys))
    }

    /// Whether the value is judged as a whole, and not by its parts.
    fn is_learned_whole(&self, node: &Node<'_>, keys: &Keys) -> bool {
        match (node.kind, node.config, node.stored) {
            (Kind::Object(_), Value::Object(_), Value::Object(_)) => false,
            (Kind::Map(_), _, Value::Map(_)) => {
                self.is_back_at_default(node, keys) || self.is_known_rewrite(node, keys)
            }
            _ => !configures_objects(node),
        }
    }

    /// Grades a rewrite: `Equal` is recorded silently, `Different` is drift, and any other with a warning.
    fn judge_write(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if node.role == Role::ExtraElements && !node.within.omitted {
            return self.judge_extra_elements(node, keys);
        }
        if self.keeps_removed_key(node, keys) {
            return self.judge_survivor(node, keys);
        }
        if let Some(is_harmless) = self.is_harmless(node, keys) {
            return Resemblance::Different.only_if(!is_harmless);
        }
        let is_unordered = self.is_unordered(node);
        if (is_unordered || self.memory.has_missed_write()) && has_same_elements(node, node.config)
        {
            return Resemblance::Rearranged.only_if(!is_unordered || node.config != node.prior);
        }
        let stored_before = self.stored_before(node, keys);
        let trimmed = self
            .without_added_nulls(node)
            .filter(|_| !node.config.is_null());
        // The prior state shows the elements that the server added, which Terraform never sent.
        let sent_before = self.memory.value(&keys.old, Fact::Sent, node.kind);
        let sent_before = sent_before.filter(|_| self.memory.has(&keys.old, Fact::Added));
        let write = Write {
            sent_before: sent_before.as_ref().unwrap_or(node.prior),
            stored: trimmed.as_ref().unwrap_or(node.stored),
            may_merge: self.carried.is_partial() && !node.within.list,
            ..Write::of(node, &stored_before)
        };
        write
            .verdict(node.attribute, node.kind)
            .min(Resemblance::Different.only_if(keeps_removed(node) || ignores_tag(node)))
            .max(self.judge_survivor(node, keys))
    }

    /// Whether the circumstances of the write make the difference harmless; `None` if the two values decide.
    fn is_harmless(&self, node: &Node<'_>, keys: &Keys) -> Option<bool> {
        let (sent, stored, within) = (node.config, node.stored, node.within);
        let recalled = |state| self.memory.sent(&keys.old, node.kind, [state, stored]);
        if within.omitted {
            // A state from another provider has null for the server's 0.
            return Some(
                sent.is_null() && node.prior.is_null() && node.is_zero(stored)
                    || self.is_known_rewrite(node, keys)
                    || self.is_back_at_default(node, keys)
                    || self.was_in_filled_map(node)
                    || self.is_derived_in_update(node, keys),
            );
        }
        if self.is_back_at_default(node, keys)
            || self.is_known_rewrite(node, keys)
            || self.judge_survivor(node, keys) == Resemblance::Equal
        {
            return Some(true);
        }
        // The plan did not replace the object, so this create-only secret is one that the import could not read.
        if within.create_only
            && sent != node.prior
            && !sent.is_null()
            && is_unread(node.attribute, stored, sent)
        {
            return Some(true);
        }
        // A secret is often not returned. Nor would a replacement make a create-only value appear.
        if within.secret && is_empty(stored)
            || (within.create_only || within.withheld) && stored.is_null()
        {
            return Some(node.prior.is_null() || recalled(node.prior).is_some());
        }
        None
    }

    /// Whether an earlier write has shown that the server stores this for the configured value.
    pub(super) fn is_known_rewrite(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let recalled = self
            .memory
            .sent(&keys.old, node.kind, [node.config, node.stored]);
        recalled.as_ref() == Some(node.config)
    }

    /// Whether the server had filled in the whole map, with this entry.
    fn was_in_filled_map(&self, node: &Node<'_>) -> bool {
        let Some((map, Step::Key(key))) = node.parent else {
            return false;
        };
        let filled = map
            .keys
            .as_ref()
            .and_then(|keys| self.memory.filled(&keys.old, map.kind));
        node.config.is_null() && filled.is_some_and(|filled| member(&filled, key) == node.stored)
    }

    /// Grades a survivor, whose origin is unknown. Always `Different` unless the comparison is lenient.
    fn judge_survivor(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        let is_clearable = node.within.collection && node.stored.as_str().is_some()
            || node.attribute.clear == Clear::Null;
        let grade_as_create = || {
            let write = Write {
                sent_before: &Value::Null,
                ..Write::of(node, &Value::Null)
            };
            let is_shown = |one| {
                [node.config, node.prior]
                    .iter()
                    .any(|list| elements(list).contains(one))
            };
            match write.verdict(node.attribute, node.kind) {
                Resemblance::Extended if elements(node.stored).iter().all(is_shown) => {
                    Resemblance::Rearranged
                }
                resemblance => resemblance,
            }
        };
        if self.leniency != Some(Leniency::Survivors) {
            Resemblance::Different
        } else if self.memory.has_missed_write() && node.config.is_null() && is_clearable {
            Resemblance::Equal
        } else if self.memory.has_around(&keys.old, Fact::Unexplained) {
            grade_as_create()
        } else if self.memory.has_missed_write() && !node.config.is_null() {
            // The state has the server's value, not the one last sent, so the write is graded like a create.
            grade_as_create().min(Resemblance::Rearranged)
        } else {
            Resemblance::Different
        }
    }

    /// Whether the drift consists only of values that the write did not send, so that the server may have added them.
    pub(super) fn may_be_added_by_server(&self, node: &Node<'_>, keys: &Keys) -> bool {
        match node.within.omitted {
            true => node.config.is_null() && node.role != Role::LeftToServer,
            false if matches!(node.kind, Kind::Json) && self.carried.is_partial() => {
                Write::of(node, &self.stored_before(node, keys)).verdict(node.attribute, node.kind)
                    != Resemblance::Different
            }
            false if self.keeps_removed_key(node, keys) => false,
            // Some servers show a mask also for a secret that is not set.
            false => Write::of(node, &Value::Null).keeps_secret(),
        }
    }

    /// The value that the server stored for the prior state.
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
    pub(super) fn is_back_at_default(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let default = || {
            let observed = self.memory.value(&keys.old, Fact::Default, node.kind);
            observed.or_else(|| node.attribute.server_default())
        };
        node.config.is_null() && !node.prior.is_null() && default().as_ref() == Some(node.stored)
    }

    /// Whether the server is known not to keep the order of this list.
    pub(super) fn is_unordered(&self, node: &Node<'_>) -> bool {
        let keys = node.keys.as_ref();
        !node.within.strict && keys.is_some_and(|keys| self.memory.has(&keys.old, Fact::Unordered))
    }

    /// Whether this write shows that the server reorders a list of objects. If the old order comes back, the server
    /// only ignored the write. `partners` and `before` are each element's position in the response and the prior state.
    pub(super) fn reorders(
        &self,
        node: &Node<'_>,
        partners: &[Option<usize>],
        before: &[Option<usize>],
    ) -> bool {
        let kept_its_order = partners == before && !self.memory.has_missed_write();
        let may_learn = !node.within.omitted && !node.within.strict;
        may_learn && !partners.iter().flatten().is_sorted() && !kept_its_order
    }
}

/// Whether the server still has a removed attribute, though perhaps masked or with the members of others.
fn keeps_removed(node: &Node<'_>) -> bool {
    let is_removed =
        node.config.is_null() && !node.is_zero(node.prior) && node.prior.as_str() != Some("{}");
    is_removed
        && !node.is_zero(node.stored)
        && node.prior != node.stored
        && matches!(node.parent, Some((_, Step::Attribute)))
        && stays(node.attribute, node.prior, node.stored)
}

/// Whether the server has dropped a variant without values, or kept a removed one. Its values alone would pass for none.
fn ignores_tag(node: &Node<'_>) -> bool {
    let is_dropped = !node.is_zero(node.config) && node.is_zero(node.stored);
    let is_kept = node.config.is_null() && !node.is_zero(node.stored) && node.prior == node.stored;
    is_zero(node.config) && is_zero(node.stored) && (is_dropped || is_kept)
}

/// Whether `value` equals the stored one by the declared equality. Servers often omit `false`, 0 and empty values.
fn is_equal(node: &Node<'_>, value: &Value) -> bool {
    node.is_zero(value) && node.is_empty(node.stored)
        || equal(node.kind, node.equality, value, node.stored, View::Whole)
}

/// Whether a map entry of an argument counts as absent: if it is null, which is how servers list unset keys, or a
/// modification time among an object's additional properties.
pub(super) fn is_absent(entry: &Node<'_>, key: &str) -> bool {
    let is_stamp = entry.attribute.inline && stamp::is_of_server(key);
    (entry.stored.is_null() || is_stamp) && entry.attribute.is_argument()
}

fn has_same_elements(node: &Node<'_>, value: &Value) -> bool {
    let (kind, stored) = (node.kind, node.stored);
    equal(kind, Equality::Unordered, value, stored, View::Whole)
}

/// Whether the stored string is a mask, such as `****1234`, of the expected secret.
fn is_mask_of_expected(node: &Node<'_>) -> bool {
    let strings = node.expected.as_str().zip(node.stored.as_str());
    node.within.sensitive && strings.is_some_and(|(secret, shown)| mask::covers(shown, secret))
}

/// Whether the response has the expected member of an enum in another letter case.
fn is_same_enum_member(node: &Node<'_>) -> bool {
    let members = enum_members(node.attribute);
    let strings = node.expected.as_str().zip(node.stored.as_str());
    strings.is_some_and(|(expected, stored)| {
        !node.within.strict
            && members.contains(&expected)
            && !members.contains(&stored)
            && expected.eq_ignore_ascii_case(stored)
    })
}

/// Whether the node is an unconfigured URL that only repeats a sibling id. This needs no record in the memory.
pub(super) fn is_derived_link(node: &Node<'_>) -> bool {
    let is_unset = node.attribute.presence == Presence::Optional
        && node.expected.is_null()
        && node.config.is_null();
    match node.parent {
        Some((object, Step::Attribute)) if is_unset => {
            matches!(object.kind, Kind::Object(members) if is_link_of_reference(members, node.attribute, object.stored))
        }
        _ => false,
    }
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

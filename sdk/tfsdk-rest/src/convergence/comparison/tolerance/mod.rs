//! Grades a value that the server stored differently from what was sent: from `Equal` (another spelling) down to
//! `Different` (not stored). The values from before the write are evidence of whether the server has ignored it.
//!
//! ```text
//! sent before    stored before    sent      stored               grade
//! none           none             "Tea "    "Tea"                Equal
//! none           none             "main"    "refs/heads/main"    Similar
//! none           none             none      "blue"               Equal: the server's default
//! "red"          "red"            none      "red"                Different: the removal was ignored
//! ```
//!
//! From best to worst, the grades are `Equal`, `Rearranged` (another order, or further keys), `Similar`, `Extended` (a
//! list with elements that were not sent) and `Different`. `Similar` is an error unless the mapping accepts it.
//!
//! A *document* is free-form JSON. Two scalars are *proven* equal if they are certainly the same value, as `"Tea "` and
//! `"Tea"` are.
//!
//! An object, map or document gets the worst grade of its parts. `lists` grades lists and sets.

mod lists;

use super::node::Node;
use super::spelling::{is_proven_equal, is_respelled, parsed};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::secrets::mask;
use crate::value::{Resemblance, enum_members, is_empty, is_zero, member};
use tfsdk::{Number, Value};
use tfsdk_conventions::{is_listed, secret};

/// One value before and after a write.
#[derive(Clone, Copy, Debug)]
pub(super) struct WrittenValue<'a> {
    pub sent: &'a Value,
    pub stored: &'a Value,
    /// The prior state.
    pub sent_before: &'a Value,
    /// What the server had stored for the prior state.
    pub stored_before: &'a Value,
    /// A secret may come back hashed or encrypted.
    pub is_secret: bool,
    /// Whether its strings are members of an enum.
    pub is_enum: bool,
    /// Whether its name is that of an amount. `"3.10"` is then the number 3.1, and no version.
    pub is_amount: bool,
    /// Whether the request was partial, so that the stored document may also have members that someone else has added.
    pub may_merge: bool,
    /// The type of the innermost values.
    pub scalar_kind: &'static Kind,
    /// Whether the value is inside a document, where `"a "` and `"a"`, or null and 0, may mean different things.
    pub in_document: bool,
    /// Whether the value is a list that is declared to have no order.
    pub ignores_order: bool,
    /// Whether the mapping accepts a similar value.
    pub accepts_similar: bool,
}

impl<'a> WrittenValue<'a> {
    pub(super) fn of(node: &Node<'a>, stored_before: &'a Value) -> Self {
        let scalar_kind = innermost(node.kind);
        Self {
            sent: node.config,
            stored: node.stored,
            sent_before: node.prior,
            stored_before,
            is_secret: node.within.secret,
            is_enum: false,
            is_amount: names_amount(node.attribute.name),
            may_merge: false,
            scalar_kind,
            in_document: matches!(scalar_kind, Kind::Dynamic) && !node.config.is_null(),
            ignores_order: matches!(node.kind, Kind::List(_)) && !node.is_ordered(),
            accepts_similar: node.within.accepts_similar,
        }
    }

    fn member(self, name: &str) -> Self {
        Self {
            sent: member(self.sent, name),
            stored: member(self.stored, name),
            sent_before: member(self.sent_before, name),
            stored_before: member(self.stored_before, name),
            is_secret: self.is_secret || secret::mentions_credential(name),
            is_amount: self.is_amount || names_amount(name),
            ignores_order: false,
            ..self
        }
    }

    /// Grades the stored value of `attribute`, or of its element of `kind`, against the sent one.
    pub(super) fn grade(self, attribute: &Attribute, kind: &Kind) -> Resemblance {
        let allowed = enum_members(attribute);
        let is_enum_member = |text| allowed.contains(&text);
        match kind {
            Kind::Object(members) if self.sent.is_null() => self.grade_unsent_object(members),
            Kind::Json => self.grade_documents(),
            // Another member of the enum is another value, however alike the two are, as with `m` and `M`.
            _ if !self.sent.is_null() && self.stored.as_str().is_some_and(is_enum_member) => {
                Resemblance::Different
            }
            _ => {
                let is_enum = !allowed.is_empty();
                Self { is_enum, ..self }.grade_values()
            }
        }
    }

    /// Grades an object that was not sent, but that the server has. A member counts only if the removal of the object
    /// should have cleared it, and if it is not at its default.
    fn grade_unsent_object(self, members: &[Attribute]) -> Resemblance {
        let counted = members.iter().filter(|attribute| {
            // An *enforced* member must be at its default while it is not configured.
            let is_cleared = matches!(attribute.presence, Presence::Required | Presence::Optional)
                || attribute.is_enforced();
            let stored = member(self.stored, attribute.name);
            is_cleared && attribute.server_default().as_ref() != Some(stored)
        });
        worst(counted.map(|attribute| {
            self.member(attribute.name)
                .grade(attribute, &attribute.kind)
        }))
    }

    /// Grades strings by the JSON documents in them.
    fn grade_documents(self) -> Resemblance {
        let documents = [self.sent, self.stored, self.sent_before, self.stored_before].map(parsed);
        let [sent, stored, sent_before, stored_before] = documents.each_ref();
        if stored.is_null() && is_empty(sent) {
            return Resemblance::Equal;
        }
        let document = WrittenValue {
            sent,
            stored,
            sent_before,
            stored_before,
            in_document: !sent.is_null(),
            is_enum: false,
            ..self
        };
        document.grade_values()
    }

    /// Like `grade_by_type`, but detects an ignored update: if `"read"` is sent and the server still has the earlier
    /// `"read-write"`, that is no spelling of the new value.
    fn grade_values(self) -> Resemblance {
        let is_ignored = self.stored == self.sent_before && self.stored == self.stored_before;
        match self.grade_by_type() {
            Resemblance::Similar if is_ignored && !self.accepts_similar => Resemblance::Different,
            grade => grade,
        }
    }

    /// Descends into maps, lists and JSON strings.
    fn grade_by_type(self) -> Resemblance {
        let (sent, stored) = (self.sent.undynamic(), self.stored.undynamic());
        // In a list or map of documents, each string is one. A string inside a parsed document is only a string.
        let strings_are_documents = matches!(self.scalar_kind, Kind::Json) && !self.in_document;
        let is_proven = || is_proven_equal(self.scalar_kind, sent, stored);
        match (sent, stored) {
            _ if sent == stored => Resemblance::Equal,
            (Value::String(_), Value::String(_)) if strings_are_documents => self.grade_documents(),
            (
                Value::Map(sent) | Value::Object(sent),
                Value::Map(stored) | Value::Object(stored),
            ) => {
                let added = stored.keys().filter(|name| !sent.contains_key(*name));
                worst(sent.keys().chain(added).map(|name| self.grade_member(name)))
            }
            // Rounding to a float is harmless even in a document.
            (Value::Number(_), _) if is_proven() => Resemblance::Equal,
            _ if is_proven() => self.grade_equivalent(),
            _ if self.is_amount && is_same_decimal(sent, stored) => self.grade_equivalent(),
            _ if is_zero(sent) && is_zero(stored) => self.grade_equivalent(),
            (Value::Null, _) if self.keeps_secret() || self.ignores_removal() => {
                Resemblance::Different
            }
            // Nothing was sent, and the server has filled in a value.
            (Value::Null, _) => Resemblance::Equal,
            (Value::String(sent), Value::String(stored)) => self.grade_strings(sent, stored),
            (Value::List(_) | Value::Set(_), Value::List(_) | Value::Set(_)) => self.grade_list(),
            _ => Resemblance::Different,
        }
    }

    /// Grades two values that usually mean the same, such as `"a "` and `"a"`, or null and 0. In a document they may not.
    fn grade_equivalent(self) -> Resemblance {
        if !self.in_document || self.is_secret {
            Resemblance::Equal
        } else {
            Resemblance::Rearranged
        }
    }

    /// For a value that was not sent: whether the server has kept the earlier one.
    fn ignores_removal(self) -> bool {
        if self.sent_before.is_null() {
            return false;
        }
        self.stored == self.stored_before || self.keeps_all_elements()
    }

    /// Grades two strings that are not proven equal.
    fn grade_strings(self, sent: &str, stored: &str) -> Resemblance {
        // The server once stored this very string as it was sent, so it is unlikely to rewrite it.
        let was_stored_as_sent = self.sent == self.sent_before && !self.follows_request();
        // In these cases a prefix, a suffix or a slug is not plausible. Only case, spaces or a final dot may differ.
        if self.is_enum || stored.is_empty() || was_stored_as_sent {
            if is_respelled(self.sent.undynamic(), self.stored.undynamic()) {
                return Resemblance::Similar;
            }
            return Resemblance::Different;
        }
        // A secret may come back as any hash or ciphertext. It is enough that the server has reacted to it.
        if self.is_secret && self.follows_request() {
            return Resemblance::Equal;
        }
        let is_document = |text| json_text::parse_document(text).is_some();
        if is_document(sent) && is_document(stored) {
            let replaced_whole = Self {
                may_merge: false,
                ..self
            };
            return replaced_whole.grade_documents();
        }
        match Resemblance::of(sent, stored) {
            // A mask does not show the value, so it cannot contradict it.
            Resemblance::Similar if mask::covers(stored, sent) => Resemblance::Rearranged,
            grade => grade,
        }
    }

    /// Grades one member of an object or document, or one entry of a map.
    fn grade_member(self, name: &str) -> Resemblance {
        let part = self.member(name);
        // Servers often leave a member such as `password` out of every response.
        let is_never_returned = part.stored.is_null() && part.stored_before.is_null();
        if is_never_returned && secret::mentions_credential(name) {
            return Resemblance::Equal;
        }
        // A partial update keeps what someone else has added since the plan, so a new member need not be the server's.
        // It is therefore not tolerated as a default.
        let is_merging_update = self.may_merge && !self.sent_before.is_null();
        if is_merging_update && part.has_appeared_unsent() {
            return Resemblance::Different;
        }
        // A declared object has the same members in any case, but a map or document may have a further key.
        let has_free_keys = self.in_document || matches!(self.sent, Value::Map(_));
        if has_free_keys && part.sent.is_null() && !part.stored.is_null() {
            return part.grade_unsent_key();
        }
        part.grade_values()
    }

    /// Whether the server has a value that it did not have before, and that neither write has sent.
    fn has_appeared_unsent(self) -> bool {
        let is_unsent = self.sent.is_null() && self.sent_before.is_null();
        is_unsent && self.stored_before.is_null() && !is_zero(self.stored)
    }

    /// Grades a key that only the server has. It is a failed removal, or the server's addition.
    fn grade_unsent_key(self) -> Resemblance {
        let is_removal_ignored = !self.sent_before.is_null() && self.stored == self.stored_before;
        if is_removal_ignored {
            return Resemblance::Different;
        }
        self.grade_values().min(Resemblance::Rearranged)
    }

    /// Whether the server still shows a mask or hash for a removed secret.
    fn keeps_secret(self) -> bool {
        let is_removed = self.is_secret && self.sent.is_null() && !self.sent_before.is_null();
        is_removed && self.stored.as_str().is_some_and(mask::is_stand_in)
    }

    /// Whether the stored value is the server's reaction to the sent one. If the same value was sent before, the server
    /// must have rewritten it then too. If a new value was sent, the stored one must have changed.
    fn follows_request(self) -> bool {
        if self.sent == self.sent_before {
            self.sent_before != self.stored_before
        } else {
            self.stored != self.stored_before
        }
    }
}

/// Only the last word counts: a `cost_center` is no amount.
fn names_amount(name: &str) -> bool {
    const AMOUNTS: &str = "amount balance budget cost discount fee height latitude length longitude percent percentage price \
        quantity rate ratio salary tax threshold total weight width";
    is_listed(name.rsplit('_').next().unwrap_or_default(), AMOUNTS)
}

fn is_same_decimal(sent: &Value, stored: &Value) -> bool {
    let number = |value: &Value| Number::parse(value.as_str()?).ok();
    number(sent).is_some_and(|sent| number(stored) == Some(sent))
}

fn innermost(kind: &'static Kind) -> &'static Kind {
    kind.element().map_or(kind, innermost)
}

fn worst(grades: impl Iterator<Item = Resemblance>) -> Resemblance {
    grades.min().unwrap_or(Resemblance::Equal)
}

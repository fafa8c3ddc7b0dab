//! Grades a value that the server stored differently from what was sent: from `Equal` (another spelling) to
//! `Different` (not stored). [`Write`] does so for scalars, lists and JSON documents, using the values from before the
//! write as evidence.

use super::node::Node;
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::format::unit::lowercase_outside_units;
use crate::value::secrets::mask;
use crate::value::{
    Resemblance, decode_quietly, elements, enum_members, is_empty, is_zero, member,
};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::secret;
use unicode_normalization::UnicodeNormalization as _;

/// Whether two strings differ only in letter case outside a unit, spaces, or a final dot or slash.
pub(crate) fn is_respelled(left: &Value, right: &Value) -> bool {
    folded(left) == folded(right)
}

/// Whether two scalars of `kind` are certainly the same value.
pub(crate) fn is_proven_equal(kind: &Kind, left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::String(left), Value::String(right)) => {
            Resemblance::of(left, right) == Resemblance::Equal
        }
        (Value::Number(left), Value::Number(right)) => {
            // An integer that has lost digits, such as an id, is a different value.
            let may_round = matches!(kind, Kind::Number) || left.to_i128().is_none();
            left == right
                || may_round && left.to_f64().is_normal() && left.to_f64() == right.to_f64()
        }
        _ => left == right,
    }
}

/// Whether two values have the same letters and digits, apart from case, accents and the order of elements.
pub(crate) fn has_same_letters(left: &Value, right: &Value) -> bool {
    fn letters(value: &Value) -> Value {
        match value.undynamic() {
            Value::String(text) => {
                let signs = text.nfd().filter(|sign| sign.is_alphanumeric());
                Value::string(String::from_iter(signs).to_lowercase())
            }
            Value::List(all) | Value::Set(all) => {
                let mut all = Vec::from_iter(all.iter().map(letters));
                all.sort();
                Value::List(all)
            }
            Value::Map(all) | Value::Object(all) => {
                Value::map(all.iter().map(|(key, one)| (key.clone(), letters(one))))
            }
            other => other.clone(),
        }
    }
    letters(left) == letters(right)
}

/// Whether `whole` has every value that is set in `part`.
pub(super) fn includes(whole: &Value, part: &Value) -> bool {
    match part {
        Value::Object(members) | Value::Map(members) => members
            .iter()
            .all(|(name, one)| includes(member(whole, name), one)),

        part => is_zero(part) || whole.is_null() || is_respelled(whole, part),
    }
}

pub(in crate::convergence) fn folded(value: &Value) -> Value {
    let Some(text) = value.as_str() else {
        return value.clone();
    };
    let words: Vec<_> = text.split_whitespace().collect();
    Value::String(lowercase_outside_units(
        words.join(" ").trim_end_matches(['.', '/']),
    ))
}

/// One value before and after a write.
#[derive(Clone, Copy, Debug)]
pub(super) struct Write<'a> {
    pub sent: &'a Value,
    pub stored: &'a Value,
    /// The prior state.
    pub sent_before: &'a Value,
    pub stored_before: &'a Value,
    /// A secret may come back hashed or encrypted.
    pub is_secret: bool,
    /// Whether the server may have merged a document into one to which someone else had added.
    pub may_merge: bool,
    /// The type of the innermost values.
    pub scalars: &'static Kind,
    /// Inside a JSON document, only the same document is proven equal.
    pub in_document: bool,
    /// Whether the value is a list that is declared to have no order.
    pub ignores_order: bool,
    /// Whether the mapping accepts a similar value.
    pub accepts_similar: bool,
}

impl<'a> Write<'a> {
    pub(super) fn of(node: &Node<'a>, stored_before: &'a Value) -> Self {
        Self {
            sent: node.config,
            stored: node.stored,
            sent_before: node.prior,
            stored_before,
            is_secret: node.within.secret,
            may_merge: false,
            accepts_similar: node.within.accepts_similar,
            scalars: innermost(node.kind),
            in_document: matches!(innermost(node.kind), Kind::Dynamic) && !node.config.is_null(),
            ignores_order: matches!(node.kind, Kind::List(_)) && !node.is_ordered(),
        }
    }

    fn member(self, name: &str) -> Self {
        Self {
            sent: member(self.sent, name),
            stored: member(self.stored, name),
            sent_before: member(self.sent_before, name),
            stored_before: member(self.stored_before, name),
            is_secret: self.is_secret || secret::mentions_credential(name),
            ignores_order: false,
            ..self
        }
    }

    /// Grades the stored value against the sent one.
    pub(super) fn verdict(self, attribute: &Attribute, kind: &Kind) -> Resemblance {
        let is_member = |text| enum_members(attribute).contains(&text);
        match kind {
            Kind::Object(members) if self.sent.is_null() => {
                let cleared = members.iter().filter(|one| {
                    (matches!(one.presence, Presence::Required | Presence::Optional)
                        || one.is_enforced())
                        && one.server_default().as_ref() != Some(member(self.stored, one.name))
                });
                worst(cleared.map(|one| self.member(one.name).verdict(one, &one.kind)))
            }
            Kind::Json => self.grade_documents(),
            // Enum members such as `m` and `M` differ.
            _ if !self.sent.is_null() && self.stored.as_str().is_some_and(is_member) => {
                Resemblance::Different
            }
            _ => self.grade_values(!enum_members(attribute).is_empty()),
        }
    }

    fn grade_documents(self) -> Resemblance {
        let all = [self.sent, self.stored, self.sent_before, self.stored_before].map(parsed);
        let [sent, stored, sent_before, stored_before] = all.each_ref();
        let write = Write {
            sent,
            stored,
            sent_before,
            stored_before,
            in_document: !sent.is_null(),
            ..self
        };
        match stored.is_null() && is_empty(sent) {
            true => Resemblance::Equal,
            false => write.grade_values(false),
        }
    }

    /// Grades `stored` against `sent`. An old value that was stored as sent is no spelling of a similar new one.
    fn grade_values(self, is_enum: bool) -> Resemblance {
        let is_ignored = self.stored == self.sent_before && self.stored == self.stored_before;
        match self.grade_by_type(is_enum) {
            Resemblance::Similar if is_ignored && !self.accepts_similar => Resemblance::Different,
            resemblance => resemblance,
        }
    }

    /// Descends into maps, lists and JSON strings.
    fn grade_by_type(self, is_enum: bool) -> Resemblance {
        let (sent, stored) = (self.sent.undynamic(), self.stored.undynamic());
        match (sent, stored) {
            _ if sent == stored => Resemblance::Equal,
            (Value::String(_), Value::String(_))
                if matches!(self.scalars, Kind::Json) && !self.in_document =>
            {
                self.grade_documents()
            }
            (
                Value::Map(sent) | Value::Object(sent),
                Value::Map(stored) | Value::Object(stored),
            ) => {
                let names = sent
                    .keys()
                    .chain(stored.keys().filter(|name| !sent.contains_key(*name)));
                worst(names.map(|name| self.grade_member(name, is_enum)))
            }
            (Value::Number(_), _) if is_proven_equal(self.scalars, sent, stored) => {
                Resemblance::Equal
            }
            _ if is_proven_equal(self.scalars, sent, stored)
                || is_zero(sent) && is_zero(stored) =>
            {
                let unproven = match sent.is_null() || stored.is_null() {
                    true => Resemblance::Rearranged,
                    false => Resemblance::Similar,
                };
                unproven.only_if(self.in_document && !self.is_secret)
            }
            (Value::Null, _) if self.keeps_secret() => Resemblance::Different,
            (Value::Null, _) => Resemblance::Different.only_if(
                !self.sent_before.is_null()
                    && (self.stored == self.stored_before || self.keeps_all_elements()),
            ),
            (Value::String(sent), Value::String(stored)) => {
                self.grade_strings(sent, stored, is_enum)
            }
            (Value::List(_) | Value::Set(_), Value::List(_) | Value::Set(_)) => {
                self.grade_elements(is_enum)
            }
            _ => Resemblance::Different,
        }
    }

    /// Grades two strings. What the server kept may be its spelling of a new string too, so only the two are compared.
    fn grade_strings(self, sent: &str, stored: &str, is_enum: bool) -> Resemblance {
        let is_document = |text| json_text::parse_document(text).is_some();
        let is_new = self.sent != self.sent_before;
        if is_enum || stored.is_empty() || !self.follows_request() && !is_new {
            match is_respelled(self.sent.undynamic(), self.stored.undynamic()) {
                true => Resemblance::Similar,
                false => Resemblance::Different,
            }
        } else if self.is_secret && self.follows_request() {
            Resemblance::Equal
        } else if is_document(sent) && is_document(stored) {
            Self {
                may_merge: false,
                ..self
            }
            .grade_documents()
        } else {
            Resemblance::of(sent, stored)
        }
    }

    fn grade_member(self, name: &str, is_enum: bool) -> Resemblance {
        let own = self.member(name);
        let is_withheld = own.stored.is_null() && own.stored_before.is_null();
        let has_appeared = !self.sent_before.is_null()
            && [own.sent, own.sent_before, own.stored_before]
                .iter()
                .all(|one| one.is_null())
            && !is_zero(own.stored);
        // A new member of a declared object is normal, but a new key of a map or document is an addition.
        let is_open = self.in_document || matches!(self.sent, Value::Map(_));
        let is_added = is_open && own.sent.is_null() && !own.stored.is_null();
        let is_kept = is_added && !own.sent_before.is_null() && own.stored == own.stored_before;
        if is_withheld && secret::mentions_credential(name) {
            Resemblance::Equal
        } else if self.may_merge && has_appeared || is_kept {
            Resemblance::Different
        } else {
            own.grade_values(is_enum)
                .min(Resemblance::Rearranged.only_if(is_added))
        }
    }

    /// Whether the server still shows a mask or hash for a removed secret.
    pub(super) fn keeps_secret(self) -> bool {
        let is_removed = self.is_secret && self.sent.is_null() && !self.sent_before.is_null();
        is_removed && self.stored.as_str().is_some_and(mask::is_stand_in)
    }

    /// Whether the server still has each element of the prior list, in any order and perhaps with added members.
    fn keeps_all_elements(self) -> bool {
        let (before, stored) = (elements(self.sent_before), elements(self.stored));
        !before.is_empty()
            && before
                .iter()
                .all(|one| stored.iter().any(|stored| includes(stored, one)))
    }

    /// Whether the server reacts to this value: a changed one changed the stored one, or an unchanged one was rewritten
    /// in the earlier write too.
    fn follows_request(self) -> bool {
        match self.sent == self.sent_before {
            true => self.sent_before != self.stored_before,
            false => self.stored != self.stored_before,
        }
    }

    /// A missing element, or a kept removed one, is different.
    fn grade_elements(self, is_enum: bool) -> Resemblance {
        let [sent, stored, before] = [self.sent, self.stored, self.sent_before]
            .map(|list| elements(list).iter().map(folded).collect::<BTreeSet<_>>());
        // A removed element does not count as kept if it is the server's spelling of a newly sent one.
        let missing = without(self.sent, self.stored);
        let is_kept = |one: &&Value| {
            let own = folded(one);
            let least = if self.accepts_similar {
                Resemblance::Extended
            } else {
                Resemblance::Rearranged
            };
            let stands_for = |new: &&Value| self.grade_element(new, one, is_enum) >= least;
            before.contains(&own) && !sent.contains(&own) && !missing.iter().any(stands_for)
        };
        if elements(self.stored).iter().any(|one| is_kept(&one)) || self.has_ignored_order() {
            return Resemblance::Different;
        }
        let [all_sent, all_stored] = [self.sent, self.stored].map(elements);
        let is_in_place =
            |(sent, stored)| self.grade_element(sent, stored, is_enum) == Resemblance::Equal;
        if all_sent.len() == all_stored.len() && all_sent.iter().zip(all_stored).all(is_in_place) {
            return Resemblance::Equal;
        }
        let is_ordered = matches!(self.sent.undynamic(), Value::List(_)) && !self.ignores_order;
        let is_rearranged = is_ordered || all_sent.len() != all_stored.len();
        self.grade_pairs(&stored, is_enum)
            .min(Resemblance::Rearranged.only_if(is_rearranged))
    }

    /// Whether the server ignored a write that changed only the order. That is no harmless reordering.
    fn has_ignored_order(self) -> bool {
        self.sent != self.sent_before
            && self.stored == self.sent_before
            && elements(self.sent).len() == elements(self.stored).len()
            && without(self.sent, self.stored).is_empty()
    }

    /// Matches each sent element to a stored one of its own. `stored` has the stored elements, folded.
    fn grade_pairs(self, stored: &BTreeSet<Value>, is_enum: bool) -> Resemblance {
        let mut free = BTreeMap::<_, Vec<_>>::new();
        for one in without(self.stored, self.sent) {
            free.entry(folded(one)).or_default().push(one);
        }
        let pairs = worst(without(self.sent, self.stored).into_iter().map(|missing| {
            let own = folded(missing);
            let take = |all: &mut Vec<&Value>| {
                let verdicts = all
                    .iter()
                    .map(|one| self.grade_element(missing, one, is_enum));
                let (at, verdict) = verdicts
                    .enumerate()
                    .find(|(_, verdict)| *verdict != Resemblance::Different)?;
                all.remove(at);
                Some(verdict)
            };
            let found = match free.get_mut(&own).and_then(take) {
                None if stored.contains(&own) => Some(Resemblance::Rearranged),
                None => free.values_mut().find_map(take),
                found => found,
            };
            found.unwrap_or(Resemblance::Different)
        }));
        let is_new = |one: &&Value| !elements(self.stored_before).contains(one);
        pairs.min(Resemblance::Extended.only_if(free.values().flatten().any(is_new)))
    }

    fn grade_element(self, sent: &Value, stored: &Value, is_enum: bool) -> Resemblance {
        // Each element follows the request if the list does.
        let [sent_before, stored_before] = match self.follows_request() {
            true => [&Value::Null; 2],
            false if self.sent == self.sent_before => [sent; 2],
            false => [&Value::Null, stored],
        };
        let write = Write {
            sent,
            stored,
            sent_before,
            stored_before,
            ignores_order: false,
            ..self
        };
        write.grade_values(is_enum)
    }
}

/// The multiset difference: `[a, a, b]` without `[a]` is `[a, b]`.
fn without<'a>(list: &'a Value, other: &Value) -> Vec<&'a Value> {
    let mut counts = BTreeMap::<_, usize>::new();
    for one in elements(other) {
        *counts.entry(one).or_default() += 1;
    }
    let is_left = |one: &&Value| {
        let count = counts.get_mut(*one).filter(|count| **count > 0);
        count.map(|count| *count -= 1).is_none()
    };
    elements(list).iter().filter(is_left).collect()
}

fn innermost(kind: &'static Kind) -> &'static Kind {
    kind.element().map_or(kind, innermost)
}

fn worst(parts: impl Iterator<Item = Resemblance>) -> Resemblance {
    parts.min().unwrap_or(Resemblance::Equal)
}

pub(in crate::convergence) fn parsed(text: &Value) -> Value {
    let json = text.as_str().and_then(|text| Json::parse(text).ok());
    decode_quietly(&Kind::Dynamic, &json.unwrap_or_default())
}

//! Distinguishes a value that the server normalised or completed from a write that it refused.

use super::node::Node;
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::format::unit::lowercase_outside_units;
use crate::value::secrets::mask;
use crate::value::{Resemblance, decode_quietly, elements, enum_members, is_zero, member};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::secret;

/// Whether two strings differ only in letter case outside a unit, spaces, or a final dot or slash.
pub(crate) fn is_respelled(left: &Value, right: &Value) -> bool {
    folded(left) == folded(right)
}

/// Whether two scalars of `kind` are one value, whoever has written them.
pub(crate) fn is_proven_equal(kind: &Kind, left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::String(left), Value::String(right)) => {
            Resemblance::of(left, right) == Resemblance::Equal
        }
        (Value::Number(left), Value::Number(right)) => {
            // An integer that has lost digits, such as an id, is another one.
            let may_round = matches!(kind, Kind::Number) || left.to_i128().is_none();
            left == right
                || may_round && left.to_f64().is_normal() && left.to_f64() == right.to_f64()
        }
        _ => left == right,
    }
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

fn folded(value: &Value) -> Value {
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
    /// That of the scalars in the value.
    pub scalars: &'static Kind,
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
            scalars: innermost(node.kind),
        }
    }

    fn member(self, name: &str) -> Self {
        Self {
            sent: member(self.sent, name),
            stored: member(self.stored, name),
            sent_before: member(self.sent_before, name),
            stored_before: member(self.stored_before, name),
            is_secret: self.is_secret || secret::mentions_credential(name),
            ..self
        }
    }

    /// Whether the server carried out the write, and how surely with the same meaning.
    pub(super) fn verdict(self, attribute: &Attribute, kind: &Kind) -> Resemblance {
        let is_member = |text| enum_members(attribute).contains(&text);
        match kind {
            Kind::Object(members) if self.sent.is_null() => {
                let cleared = members.iter().filter(|one| {
                    (matches!(one.presence, Presence::Required | Presence::Optional)
                        || one.is_enforced())
                        && one.server_default().as_ref() != Some(member(self.stored, one.name))
                });
                least(cleared.map(|one| self.member(one.name).verdict(one, &one.kind)))
            }
            Kind::Json => self.of_documents(),
            // Members such as `m` and `M` differ.
            _ if !self.sent.is_null() && self.stored.as_str().is_some_and(is_member) => {
                Resemblance::Different
            }
            _ => self.of_values(!enum_members(attribute).is_empty()),
        }
    }

    fn of_documents(self) -> Resemblance {
        let all = [self.sent, self.stored, self.sent_before, self.stored_before].map(parsed);
        let [sent, stored, sent_before, stored_before] = all.each_ref();
        let write = Write {
            sent,
            stored,
            sent_before,
            stored_before,
            ..self
        };
        write.of_values(false)
    }

    fn of_values(self, is_enum: bool) -> Resemblance {
        match (self.sent.undynamic(), self.stored.undynamic()) {
            (sent, stored)
                if is_proven_equal(self.scalars, sent, stored)
                    || is_zero(sent) && is_zero(stored) =>
            {
                Resemblance::Equal
            }
            (Value::Null, _) => Resemblance::equal_if(
                self.sent_before.is_null()
                    || self.stored != self.stored_before && !self.keeps_all_elements(),
            ),
            (Value::String(sent), Value::String(stored)) => self.of_strings(sent, stored, is_enum),
            (
                Value::Map(sent) | Value::Object(sent),
                Value::Map(stored) | Value::Object(stored),
            ) => {
                let names = sent
                    .keys()
                    .chain(stored.keys().filter(|name| !sent.contains_key(*name)));
                least(names.map(|name| self.of_member(name, is_enum)))
            }
            (Value::List(_) | Value::Set(_), Value::List(_) | Value::Set(_)) => {
                self.of_elements(is_enum)
            }
            _ => Resemblance::Different,
        }
    }

    fn of_strings(self, sent: &str, stored: &str, is_enum: bool) -> Resemblance {
        let is_document = |text| json_text::within(text).is_some();
        if is_enum || stored.is_empty() || !self.follows_request() {
            // The value from before the write counts only if it differs in nothing but punctuation.
            match is_respelled(self.sent.undynamic(), self.stored.undynamic()) {
                true => Resemblance::Similar,
                false => Resemblance::Different,
            }
        } else if self.is_secret {
            Resemblance::Equal
        } else if is_document(sent) && is_document(stored) {
            Self {
                may_merge: false,
                ..self
            }
            .of_documents()
        } else {
            Resemblance::of(sent, stored).max(Resemblance::equal_if(mask::covers(stored, sent)))
        }
    }

    fn of_member(self, name: &str, is_enum: bool) -> Resemblance {
        let own = self.member(name);
        let is_withheld = own.stored.is_null() && own.stored_before.is_null();
        let has_appeared = !self.sent_before.is_null()
            && [own.sent, own.sent_before, own.stored_before]
                .iter()
                .all(|one| one.is_null())
            && !is_zero(own.stored);
        if is_withheld && secret::mentions_credential(name) {
            Resemblance::Equal
        } else if self.may_merge && has_appeared {
            Resemblance::Different
        } else {
            own.of_values(is_enum)
        }
    }

    /// A removed list is still there if the server has each element, in any order and completed.
    fn keeps_all_elements(self) -> bool {
        let (before, stored) = (elements(self.sent_before), elements(self.stored));
        !before.is_empty()
            && before
                .iter()
                .all(|one| stored.iter().any(|stored| includes(stored, one)))
    }

    /// A new value must change the stored one, and a value that was stored as sent must stay so.
    fn follows_request(self) -> bool {
        match self.sent == self.sent_before {
            true => self.sent_before != self.stored_before,
            false => self.stored != self.stored_before,
        }
    }

    /// The server may add, reorder and respell elements. It must neither drop one nor keep a removed one.
    fn of_elements(self, is_enum: bool) -> Resemblance {
        let [sent, stored, before] = [self.sent, self.stored, self.sent_before]
            .map(|list| elements(list).iter().map(folded).collect::<BTreeSet<_>>());
        let keeps_removed = stored.difference(&sent).any(|one| before.contains(one));
        let is_only_reordered = sent == before && self.sent != self.sent_before;
        if keeps_removed || is_only_reordered && self.stored == self.sent_before {
            return Resemblance::Different;
        }
        let mut added = without(self.stored, self.sent);
        least(without(self.sent, self.stored).into_iter().map(|missing| {
            let verdicts = added
                .iter()
                .map(|stored| self.of_element(missing, stored, is_enum));
            let found = verdicts
                .enumerate()
                .find(|(_, verdict)| *verdict != Resemblance::Different);
            found.map_or(Resemblance::Different, |(at, verdict)| {
                added.remove(at);
                verdict
            })
        }))
    }

    fn of_element(self, sent: &Value, stored: &Value, is_enum: bool) -> Resemblance {
        // A list that is as it was shows of each element that the write has not changed it.
        let stored_before = if self.follows_request() {
            &Value::Null
        } else {
            stored
        };
        let write = Write {
            sent,
            stored,
            sent_before: &Value::Null,
            stored_before,
            ..self
        };
        write.of_values(is_enum)
    }
}

/// The distinct elements of `list` that `other` lacks.
fn without<'a>(list: &'a Value, other: &Value) -> Vec<&'a Value> {
    let mut seen: BTreeSet<_> = elements(other).iter().map(plain).collect();
    Vec::from_iter(elements(list).iter().filter(|one| seen.insert(plain(one))))
}

fn innermost(kind: &'static Kind) -> &'static Kind {
    kind.element().map_or(kind, innermost)
}

fn least(parts: impl Iterator<Item = Resemblance>) -> Resemblance {
    parts.min().unwrap_or(Resemblance::Equal)
}

/// What the spellings of a string that are surely equal have in common.
fn plain(value: &Value) -> Value {
    let text = value
        .as_str()
        .map(|text| lowercase_outside_units(text.trim()));
    text.map_or_else(|| value.clone(), Value::String)
}

fn parsed(text: &Value) -> Value {
    let json = text.as_str().and_then(|text| Json::parse(text).ok());
    decode_quietly(&Kind::Dynamic, &json.unwrap_or_default())
}

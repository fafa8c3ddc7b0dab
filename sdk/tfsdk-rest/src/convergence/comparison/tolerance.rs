//! Distinguishes a value that the server normalised or completed from a write that it refused.

use super::node::Node;
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::{decode_quietly, elements, enum_members, is_respelling, is_zero, member};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::secret;

/// Whether two strings differ only in letter case, spaces, or a final dot or slash.
pub(crate) fn is_respelled(left: &Value, right: &Value) -> bool {
    folded(left) == folded(right)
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
    Value::String(words.join(" ").trim_end_matches(['.', '/']).to_lowercase())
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

    /// Whether the server carried out the write, in its own spelling.
    pub(super) fn was_accepted(self, attribute: &Attribute, kind: &Kind) -> bool {
        match kind {
            Kind::Object(members) if self.sent.is_null() => members
                .iter()
                .filter(|one| {
                    matches!(one.presence, Presence::Required | Presence::Optional)
                        || one.is_enforced()
                })
                .all(|one| {
                    let own = self.member(one.name);
                    one.server_default().as_ref() == Some(own.stored)
                        || own.was_accepted(one, &one.kind)
                }),
            Kind::Json => self.is_same_document(),
            // Members such as `m` and `M` differ.
            _ if !self.sent.is_null()
                && self
                    .stored
                    .as_str()
                    .is_some_and(|text| enum_members(attribute).contains(&text)) =>
            {
                false
            }
            _ => self.is_tolerable(!enum_members(attribute).is_empty()),
        }
    }

    fn is_same_document(self) -> bool {
        let all = [self.sent, self.stored, self.sent_before, self.stored_before].map(parsed);
        let [sent, stored, sent_before, stored_before] = all.each_ref();
        let write = Write {
            sent,
            stored,
            sent_before,
            stored_before,
            ..self
        };
        write.is_tolerable(false)
    }

    fn is_tolerable(self, is_enum: bool) -> bool {
        match (self.sent.undynamic(), self.stored.undynamic()) {
            (sent, stored) if is_respelled(sent, stored) || is_zero(sent) && is_zero(stored) => {
                true
            }
            (Value::Null, _) => {
                self.sent_before.is_null()
                    || self.stored != self.stored_before && !self.keeps_all_elements()
            }
            (Value::String(sent), Value::String(stored)) => {
                let is_document = |text| json_text::within(text).is_some();
                let is_same = || match is_document(sent) && is_document(stored) {
                    true => Self {
                        may_merge: false,
                        ..self
                    }
                    .is_same_document(),
                    false => is_respelling(sent, stored),
                };
                !is_enum
                    && !stored.is_empty()
                    && self.follows_request()
                    && (self.is_secret || is_same())
            }
            (
                Value::Map(sent) | Value::Object(sent),
                Value::Map(stored) | Value::Object(stored),
            ) => {
                let mut names = sent.keys().chain(stored.keys());
                names.all(|name| {
                    let own = self.member(name);
                    let is_withheld = own.stored.is_null() && own.stored_before.is_null();
                    let has_appeared = !self.sent_before.is_null()
                        && [own.sent, own.sent_before, own.stored_before]
                            .iter()
                            .all(|one| one.is_null())
                        && !is_zero(own.stored);
                    is_withheld && secret::mentions_credential(name)
                        || !(self.may_merge && has_appeared) && own.is_tolerable(is_enum)
                })
            }
            (Value::List(_) | Value::Set(_), Value::List(_) | Value::Set(_)) => {
                self.has_all_elements(is_enum)
            }
            _ => false,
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
    fn has_all_elements(self, is_enum: bool) -> bool {
        let [sent, stored, before] = [self.sent, self.stored, self.sent_before]
            .map(|list| elements(list).iter().map(folded).collect::<BTreeSet<_>>());
        let mut added: Vec<_> = stored.difference(&sent).collect();
        if added.iter().any(|one| before.contains(one)) {
            return false;
        }
        let is_only_reordered = sent == before && self.sent != self.sent_before;
        if is_only_reordered && self.stored == self.sent_before {
            return false;
        }
        sent.difference(&stored).all(|missing| {
            let respelled = added.iter().position(|stored| {
                let write = Write {
                    sent: missing,
                    stored,
                    sent_before: &Value::Null,
                    stored_before: &Value::Null,
                    ..self
                };
                write.is_tolerable(is_enum)
            });
            respelled.map(|at| added.remove(at)).is_some() && self.follows_request()
        })
    }
}

fn parsed(text: &Value) -> Value {
    let json = text.as_str().and_then(|text| Json::parse(text).ok());
    decode_quietly(&Kind::Dynamic, &json.unwrap_or_default())
}

//! [`Memory`] records how the server treats one object's values, such as "`Tea ` is stored as `Tea`" or "this list has
//! no order". Writes save it in the private state, so that reads and plans do not take those rewrites for drift.

use super::visit::attribute_key;
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::{View, canonical, decode_quietly, digest, untyped};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// A fact about one value. The names are part of the stored format.
#[derive(Clone, Copy, Debug)]
pub(super) enum Fact {
    /// The configured value, such as `Tea `. Null if the server filled the value in.
    Sent,
    /// What the server stored for [`Fact::Sent`], such as `Tea`.
    Stored,
    /// A digest of the sent and the stored value, recorded instead of both for a secret.
    Digest,
    /// The value that the server chose when none was configured.
    Default,
    /// This optional and computed argument was configured in the last apply.
    Configured,
    /// The server has lowered this unconfigured flag in an update, so plans leave it to the server.
    Lowered,
    /// The state has this unconfigured subset as it was read, with the members of others.
    Read,
    /// The server does not keep the order of this list.
    Unordered,
    /// The server changes the letter case of the keys of this map.
    FoldsKeys,
    /// The server replaced this create-only value with a different one, and no update can change that.
    Substituted,
    /// [`Fact::Stored`] has a scalar that only resembles the sent one, so every plan warns.
    Similar,
    /// [`Fact::Stored`] has elements that the server added. Reads show them until a write has tried to remove them.
    Added,
    /// This value came from an import, or appeared without the last update sending it, so the server may have set it.
    /// On the root key: the response to the last update was lost.
    Unexplained,
    /// On the root key `""`: the object has not been written since its import.
    Imported,
    /// On the root key: a partial update blanks the values that it omits.
    BlanksOmitted,
}

impl Fact {
    fn name(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Stored => "stored",
            Self::Digest => "digest",
            Self::Default => "default",
            Self::Configured => "configured",
            Self::Lowered => "lowered",
            Self::Read => "read",
            Self::Unordered => "unordered",
            Self::FoldsKeys => "folds_keys",
            Self::Substituted => "substituted",
            Self::Similar => "similar",
            Self::Added => "added",
            Self::Unexplained => "unexplained",
            Self::Imported => "imported",
            Self::BlanksOmitted => "blanks_omitted",
        }
    }
}

/// Facts by *key*: a JSON pointer into the response, such as `/rules/0/port`, which survives renaming an attribute.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Memory(BTreeMap<String, Json>);

impl Memory {
    pub(crate) fn decode(json: Json) -> Self {
        match json {
            Json::Object(facts) => Self(facts.into_iter().collect()),
            _ => Self::default(),
        }
    }

    pub(crate) fn encode(&self) -> Option<Json> {
        (!self.0.is_empty()).then(|| self.0.clone().into_iter().collect())
    }

    pub(crate) fn of_import() -> Self {
        let mut memory = Self::default();
        memory.mark("", Fact::Imported);
        memory
    }

    pub(crate) fn is_imported(&self) -> bool {
        self.has("", Fact::Imported)
    }

    /// Whether the provider has not seen the result of the last write.
    pub(crate) fn has_missed_write(&self) -> bool {
        self.is_imported() || self.has("", Fact::Unexplained)
    }

    /// Whether the state has a subset as the server returned it, with the members of others, and not as configured.
    pub(super) fn has_read_subset(&self, attribute: &Attribute, key: &str) -> bool {
        let is_unconfigured = attribute.presence == Presence::OptionalComputed
            && attribute.kind.element().is_none()
            && attribute.is_reset()
            && !self.has(key, Fact::Configured);
        self.is_imported()
            || self.has(key, Fact::Read)
            || is_unconfigured && !self.has_missed_write()
    }

    pub(crate) fn mark_missed_write(&mut self) {
        self.mark("", Fact::Unexplained);
    }

    pub(crate) fn blanks_omitted(&self) -> bool {
        self.has("", Fact::BlanksOmitted)
    }

    pub(crate) fn mark_blanks_omitted(&mut self) {
        self.mark("", Fact::BlanksOmitted);
    }

    /// Whether there is a fact about any attribute.
    pub(crate) fn has_values(&self) -> bool {
        self.covers("/")
    }

    /// Whether there may be a fact at or below `key`.
    pub(super) fn covers(&self, key: &str) -> bool {
        let next = self.0.range(key.to_owned()..).next();
        next.is_some_and(|(found, _)| found.starts_with(key))
    }

    /// Whether any value below `key` has the fact.
    fn has_below(&self, key: &str, fact: Fact) -> bool {
        let prefix = format!("{key}/");
        let mut below =
            (self.0.range(prefix.clone()..)).take_while(|(found, _)| found.starts_with(&prefix));
        below.any(|(found, _)| self.has(found, fact))
    }

    /// Whether a rewrite by the server is recorded for any value below `key`.
    pub(super) fn has_normalised_parts(&self, key: &str) -> bool {
        self.has_below(key, Fact::Stored) || self.has_below(key, Fact::Digest)
    }

    /// Whether the server has added elements to the top-level `attribute` that no plan has shown yet.
    pub(crate) fn has_additions(&self, attribute: &Attribute) -> bool {
        let key = attribute_key("", attribute);
        self.has(&key, Fact::Added) || self.has_below(&key, Fact::Added)
    }

    pub(super) fn has(&self, key: &str, fact: Fact) -> bool {
        self.get(key, fact).is_some()
    }

    /// Whether the value at `key`, or one that contains it, has the fact.
    pub(super) fn has_around(&self, key: &str, fact: Fact) -> bool {
        let outer = key.match_indices('/').map(|(at, _)| &key[..at]);
        outer.skip(1).chain([key]).any(|key| self.has(key, fact))
    }

    pub(super) fn has_anywhere(&self, fact: Fact) -> bool {
        self.0.values().any(|all| all.get(fact.name()).is_some())
    }

    /// Whether the state may have values that the server set and no write has shown to be its own.
    pub(crate) fn has_unknown_origins(&self) -> bool {
        self.is_imported() || self.has_anywhere(Fact::Unexplained)
    }

    pub(super) fn forget(&mut self, key: &str) {
        self.0.remove(key);
    }

    pub(super) fn rename_keys(&mut self, rename: impl Fn(&str) -> String) {
        for (key, facts) in std::mem::take(&mut self.0) {
            self.0.insert(rename(&key), facts);
        }
    }

    pub(super) fn unset(&mut self, key: &str, fact: Fact) {
        if let Some(Json::Object(facts)) = self.0.get_mut(key) {
            facts.retain(|name, _| name != fact.name());
        }
    }

    pub(super) fn mark(&mut self, key: &str, fact: Fact) {
        self.set(key, fact, &Value::Bool(true));
    }

    pub(super) fn value(&self, key: &str, fact: Fact, kind: &Kind) -> Option<Value> {
        self.get(key, fact).map(|json| typed(kind, json))
    }

    pub(super) fn set(&mut self, key: &str, fact: Fact, value: &Value) {
        let facts = self.0.entry(key.to_owned()).or_insert_with(Json::object);
        facts.insert(&format!("/{}", fact.name()), json(value));
    }

    /// Records that the server stores `stored` for `sent`; of a secret, only a digest.
    pub(super) fn record(
        &mut self,
        key: &str,
        kind: &Kind,
        [sent, stored]: [&Value; 2],
        secret: bool,
    ) {
        if !secret {
            self.set(key, Fact::Sent, sent);
            self.set(key, Fact::Stored, stored);
        } else if let Some(digest) = digest::of(&self.pair_text(key, kind, [sent, stored])) {
            self.set(key, Fact::Digest, &Value::string(digest));
        }
    }

    /// The value that was sent, if the server still has `stored` as recorded. For a secret, `state` if the digest
    /// matches.
    pub(super) fn sent(
        &self,
        key: &str,
        kind: &Kind,
        [state, stored]: [&Value; 2],
    ) -> Option<Value> {
        if let Some(digest) = self.get(key, Fact::Digest).and_then(Json::as_str) {
            let text = self.pair_text(key, kind, [state, stored]);
            return digest::matches(digest, &text).then(|| state.clone());
        }
        let recorded = self.value(key, Fact::Stored, kind)?;
        let unchanged = self.comparable(key, kind, &recorded) == self.comparable(key, kind, stored);
        self.value(key, Fact::Sent, kind).filter(|_| unchanged)
    }

    /// The value that the server filled in and the state does not show.
    pub(super) fn filled(&self, key: &str, kind: &Kind) -> Option<Value> {
        self.get(key, Fact::Sent).filter(|sent| sent.is_null())?;
        self.value(key, Fact::Stored, kind)
    }

    /// The pointer tokens directly below `key`.
    pub(super) fn children(&self, key: &str) -> Vec<&str> {
        let prefix = format!("{key}/");
        let below = self.0.range(prefix.clone()..);
        let rests = below.map_while(|(found, _)| found.strip_prefix(&prefix));
        rests.filter(|rest| !rest.contains('/')).collect()
    }

    fn get(&self, key: &str, fact: Fact) -> Option<&Json> {
        self.0.get(key)?.get(fact.name())
    }

    fn comparable(&self, key: &str, kind: &Kind, value: &Value) -> Value {
        let equality = match self.has(key, Fact::Unordered) {
            true => Equality::Unordered,
            false => Equality::Exact,
        };
        canonical(kind, equality, value, View::Returned)
    }

    fn pair_text(&self, key: &str, kind: &Kind, pair: [&Value; 2]) -> String {
        let pair = pair.map(|value| self.comparable(key, kind, value));
        json(&Value::list(pair)).to_string()
    }
}

fn json(value: &Value) -> Json {
    untyped::json(value).unwrap_or_default()
}

/// The inverse of [`json`]. Whatever no longer fits the schema becomes null.
pub(crate) fn typed(kind: &Kind, json: &Json) -> Value {
    match (kind, json) {
        (Kind::Json, Json::String(text)) => Value::string(text.as_str()),
        (Kind::List(element), Json::Array(all)) => {
            Value::list(all.iter().map(|one| typed(element, one)))
        }
        (Kind::Set(element), Json::Array(all)) => {
            Value::set(all.iter().map(|one| typed(element, one)))
        }
        (Kind::Map(element), Json::Object(all)) => Value::map(
            all.iter()
                .map(|(key, one)| (key.clone(), typed(element, one))),
        ),
        (Kind::Object(attributes), Json::Object(_)) => {
            let shown = attributes.iter().filter(|one| one.is_shown());
            Value::object(shown.map(|one| {
                let member = json.get(one.name).unwrap_or(&Json::Null);
                (one.name, typed(&one.kind, member))
            }))
        }
        _ => decode_quietly(kind, json),
    }
}

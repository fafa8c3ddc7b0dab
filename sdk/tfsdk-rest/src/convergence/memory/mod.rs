//! [`Memory`] records how the server treats one object's values. Writes save it in the private state, so that reads and
//! plans do not take the server's rewrites for drift.
//!
//! ```text
//! "":      {"imported": true}                     nothing was written since the import
//! "/name": {"sent": "Tea ", "stored": "Tea"}      the server trims the name
//! "/tags": {"unordered": true}                    it does not keep the order of the tags
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which facts are there? | `fact` |
//! | Under which key is a value? | `keys`; `moves` when a refresh changes its position |
//! | What did the server store for a sent value? | `rewrites` |

mod fact;
mod keys;
mod moves;
mod rewrites;

pub(super) use fact::Fact;
pub(super) use keys::{NEW_ELEMENT, attribute_key, entry_key, top_level_key};
pub(super) use moves::Moves;

use crate::declaration::{Attribute, Kind, Presence};
use crate::value::{decode_quietly, untyped};
use keys::OBJECT;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::IntoMap;

/// For each key, a JSON object of facts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Memory(BTreeMap<String, Json>);

/// The whole object.
impl Memory {
    pub(crate) fn decode(json: Json) -> Self {
        match json {
            Json::Object(facts) => Self(facts.into_map()),
            _ => Self::default(),
        }
    }

    pub(crate) fn encode(&self) -> Option<Json> {
        (!self.0.is_empty()).then(|| self.0.clone().into_iter().collect())
    }

    pub(crate) fn of_import() -> Self {
        let mut memory = Self::default();
        memory.mark(OBJECT, Fact::Imported);
        memory
    }

    pub(crate) fn is_imported(&self) -> bool {
        self.has(OBJECT, Fact::Imported)
    }

    /// Whether the provider has not seen the result of the last write: the object was imported, or the response was
    /// lost.
    pub(crate) fn has_missed_write(&self) -> bool {
        self.is_imported() || self.has(OBJECT, Fact::Unexplained)
    }

    /// Whether the provider has seen the result of the last write, and no secret in another form than it was sent.
    pub(crate) fn has_seen_secrets_as_sent(&self) -> bool {
        !self.has_missed_write() && !self.has_anywhere(Fact::Digest)
    }

    pub(crate) fn mark_missed_write(&mut self) {
        self.mark(OBJECT, Fact::Unexplained);
    }

    /// Whether a partial update is known to blank the values that it omits.
    pub(crate) fn blanks_omitted(&self) -> bool {
        self.has(OBJECT, Fact::BlanksOmitted)
    }

    /// The values that the server has chosen for omitted arguments, by their keys.
    pub(crate) fn defaults(&self) -> BTreeMap<String, Json> {
        let default = |key: &String| Some((key.clone(), self.get(key, Fact::Default)?.clone()));
        self.0.keys().filter_map(default).into_map()
    }

    pub(crate) fn mark_blanks_omitted(&mut self) {
        self.mark(OBJECT, Fact::BlanksOmitted);
    }

    /// Whether there is a fact about any attribute.
    pub(crate) fn has_values(&self) -> bool {
        // Every key but that of the whole object begins with a slash.
        self.covers("/")
    }
}

/// Single attributes.
impl Memory {
    /// Whether the server has added elements to the top-level `attribute` that no plan has shown yet.
    pub(crate) fn has_additions(&self, attribute: &Attribute) -> bool {
        let key = top_level_key(attribute);
        self.has(&key, Fact::Added) || self.has_below(&key, Fact::Added)
    }

    /// Whether a value inside the top-level `attribute` is recorded only by its digest, so that no request can take it
    /// from here.
    pub(crate) fn has_digest_in(&self, attribute: &Attribute) -> bool {
        self.has_below(&top_level_key(attribute), Fact::Digest)
    }

    /// Whether the state has a subset (a JSON document of which only the configured members count) as the server
    /// returned it, and not as it was configured. It may then have members that are not Terraform's.
    pub(super) fn has_read_subset(&self, attribute: &Attribute, key: &str) -> bool {
        if self.is_imported() || self.has(key, Fact::Read) {
            return true;
        }
        // The last write would have marked such an argument as `Configured`. Without the mark, its value came from a
        // read.
        let would_be_marked = attribute.presence == Presence::OptionalComputed
            && attribute.kind.element().is_none()
            && attribute.is_reset();
        would_be_marked && !self.has(key, Fact::Configured) && !self.has_missed_write()
    }
}

/// Facts by key.
impl Memory {
    pub(super) fn has(&self, key: &str, fact: Fact) -> bool {
        self.get(key, fact).is_some()
    }

    pub(super) fn has_below(&self, key: &str, fact: Fact) -> bool {
        let prefix = format!("{key}/");
        let mut below = (self.0.range(prefix.clone()..))
            .take_while(|(stored_key, _)| stored_key.starts_with(&prefix));
        below.any(|(stored_key, _)| self.has(stored_key, fact))
    }

    pub(super) fn has_anywhere(&self, fact: Fact) -> bool {
        self.0
            .values()
            .any(|facts| facts.get(fact.name()).is_some())
    }

    /// Whether there may be a fact at or below `key`.
    pub(super) fn covers(&self, key: &str) -> bool {
        let next = self.0.range(key.to_owned()..).next();
        next.is_some_and(|(stored_key, _)| stored_key.starts_with(key))
    }

    /// The last steps of the keys directly below `key`, still escaped: `team` for `/labels/team` below `/labels`.
    pub(super) fn children(&self, key: &str) -> Vec<&str> {
        let prefix = format!("{key}/");
        let below = self.0.range(prefix.clone()..);
        let rests = below.map_while(|(stored_key, _)| stored_key.strip_prefix(&prefix));
        rests.filter(|rest| !rest.contains('/')).collect()
    }

    pub(super) fn value(&self, key: &str, fact: Fact, kind: &Kind) -> Option<Value> {
        self.get(key, fact).map(|json| typed(kind, json))
    }

    fn get(&self, key: &str, fact: Fact) -> Option<&Json> {
        self.0.get(key)?.get(fact.name())
    }

    pub(super) fn set(&mut self, key: &str, fact: Fact, value: &Value) {
        let facts = self.0.entry(key.to_owned()).or_insert_with(Json::object);
        facts.insert(&format!("/{}", fact.name()), untyped_json(value));
    }

    pub(super) fn mark(&mut self, key: &str, fact: Fact) {
        self.set(key, fact, &Value::Bool(true));
    }

    pub(super) fn unset(&mut self, key: &str, fact: Fact) {
        if let Some(Json::Object(facts)) = self.0.get_mut(key) {
            facts.retain(|name, _| name != fact.name());
        }
    }

    pub(super) fn forget(&mut self, key: &str) {
        self.0.remove(key);
    }

    pub(super) fn forget_with_parts(&mut self, key: &str) {
        let inside = format!("{key}/");
        self.0
            .retain(|own, _| own != key && !own.starts_with(&inside));
    }

    fn rename_keys(&mut self, rename: impl Fn(&str) -> String) {
        for (key, facts) in std::mem::take(&mut self.0) {
            self.0.insert(rename(&key), facts);
        }
    }
}

fn untyped_json(value: &Value) -> Json {
    untyped::json(value).unwrap_or_default()
}

/// Decodes a value from the private state, which has it by attribute names. Whatever no longer fits the schema becomes
/// null.
pub(crate) fn typed(kind: &Kind, json: &Json) -> Value {
    match (kind, json) {
        (Kind::Json, Json::String(text)) => Value::string(text.as_str()),
        (Kind::List(inner), Json::Array(elements)) => {
            Value::list(elements.iter().map(|element| typed(inner, element)))
        }
        (Kind::Set(inner), Json::Array(elements)) => {
            Value::set(elements.iter().map(|element| typed(inner, element)))
        }
        (Kind::Map(inner), Json::Object(entries)) => {
            Value::map((entries.iter()).map(|(key, entry)| (key.clone(), typed(inner, entry))))
        }
        (Kind::Object(attributes), Json::Object(_)) => {
            let shown = attributes.iter().filter(|attribute| attribute.is_shown());
            Value::object(shown.map(|attribute| {
                let member = json.get(attribute.name).unwrap_or(&Json::Null);
                (attribute.name, typed(&attribute.kind, member))
            }))
        }
        _ => decode_quietly(kind, json),
    }
}

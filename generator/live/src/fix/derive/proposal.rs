//! Defines [`Fix`], a proposed mapping line, and classifies one by the keys that it sets.
//!
//! ```text
//! entries    [(["attributes", "note", "clear"], "send_null")]
//! evidence   null clears it on the server
//! written    resources: {widget: {attributes: {note: {clear: send_null}}}}
//! ```

use crate::draft::ACTIONS;
use gen_input::mapping::keys::{ATTRIBUTE, Trait};
use gen_search::tree;
use serde_json::Value as Json;

/// Mapping keys that decide how an argument is cleared. If the mapping sets one, no other is proposed.
pub fn clearing_keys() -> Vec<&'static str> {
    let keys = ATTRIBUTE.keys().filter(|key| key.is(Trait::Clears));
    keys.map(|key| key.name).collect()
}

/// Mapping entries of one resource that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// Keys below the resource, and the value. A last key `-` appends to a list; [`ACTIONS`] appends to the overlay.
    pub entries: Vec<(Vec<String>, Json)>,
    /// The observation behind it, for the report and the comment in the mapping.
    pub evidence: String,
}

impl Fix {
    pub fn new(keys: &[&str], value: impl Into<Json>, evidence: &str) -> Self {
        let empty = Self {
            entries: Vec::new(),
            evidence: evidence.to_owned(),
        };
        empty.and(keys, value)
    }

    pub fn attribute(path: &str, key: &str, value: impl Into<Json>, evidence: &str) -> Self {
        Self::new(&["attributes", path, key], value, evidence)
    }

    pub fn observed_default(path: &str, value: &Json) -> Self {
        Self::attribute(
            path,
            "default",
            value.clone(),
            &format!("a new object has {value}"),
        )
    }

    /// Adds another entry.
    pub fn and(mut self, keys: &[&str], value: impl Into<Json>) -> Self {
        self.entries.push((tree::steps(keys), value.into()));
        self
    }

    /// The value that it gives a key such as `clear` or `body`.
    pub fn value_of(&self, key: &str) -> Option<&Json> {
        let mut entries = self.entries.iter();
        let (_, value) = entries.find(|(keys, _)| keys.last().is_some_and(|last| last == key))?;
        Some(value)
    }

    pub fn sets(&self, key: &str, value: &str) -> bool {
        self.value_of(key).is_some_and(|own| own == value)
    }

    /// The attribute that it is about; `None` for the whole object.
    pub fn attribute_path(&self) -> Option<&str> {
        match &self.entries.first()?.0[..] {
            [section, path, ..] if section == "attributes" => Some(path),
            _ => None,
        }
    }

    /// Whether the server chooses the value of the unconfigured argument, which no plan then knows.
    pub fn leaves_to_server(&self) -> bool {
        self.sets("clear", "reset") || self.sets("default", "server")
    }

    /// Whether it only names the value that a removal sends: null, an empty one or a constant default.
    pub fn states_removal(&self) -> bool {
        let is_constant =
            |value: &Json| value != "server" && !value.is_object() && !value.is_null();
        let sets_constant = self.value_of("default").is_some_and(is_constant);
        let clears = self.sets("clear", "send_null") || self.sets("clear", "send_empty");
        self.entries.len() == 1 && (sets_constant || clears)
    }

    /// Whether the fix cannot affect another resource.
    pub fn is_local(&self) -> bool {
        !self
            .entries
            .iter()
            .any(|(keys, value)| may_affect_others(keys, value))
    }

    /// Whether both set the same key, or both decide how the same attribute is cleared.
    pub fn overlaps(&self, other: &Self) -> bool {
        self.entries.iter().any(|(keys, _)| {
            other
                .entries
                .iter()
                .any(|(other_keys, _)| conflicts(keys, other_keys))
        })
    }

    /// Whether it specifies how to find or delete the object, and so changes nothing for a single argument.
    pub fn is_about_finding(&self) -> bool {
        const FIRST_KEYS: [&str; 6] = ["id", "find", "list", "gone", "soft_delete", "delete"];
        const LAST_KEYS: [&str; 2] = ["gone", "unwrap"];
        self.entries.iter().any(|(keys, _)| {
            keys.first()
                .is_some_and(|key| FIRST_KEYS.contains(&key.as_str()))
                || keys
                    .last()
                    .is_some_and(|key| LAST_KEYS.contains(&key.as_str()))
        })
    }

    /// Whether it sets `replace`, or limits the update's body to a list of arguments, so that the others replace.
    pub fn forces_replacement(&self) -> bool {
        self.entries.iter().any(|(keys, value)| {
            let sets_replace = keys.last().is_some_and(|key| key == "replace") && *value != false;
            let limits_update = *keys == ["update", "body"] && value.is_array();
            sets_replace || limits_update
        })
    }
}

/// An overlay action may change a shared schema, and an entry that names an operation may take it from another resource.
fn may_affect_others(keys: &[String], value: &Json) -> bool {
    match keys {
        [section, ..] if section == "attributes" => false,
        // The short form, as in `read: GET /pets/{id}`.
        [_] if value.as_str().is_some_and(|call| call.contains(" /")) => true,
        _ => {
            let far_reaching = [ACTIONS[0], "then", "call", "list"];
            value.get("call").is_some()
                || keys.iter().any(|key| far_reaching.contains(&key.as_str()))
        }
    }
}

fn conflicts(keys: &[String], other: &[String]) -> bool {
    let appends = keys.last().is_none_or(|key| key == "-");
    if appends {
        return false;
    }
    let clears = |keys: &[String]| keys.len() == 3 && ATTRIBUTE.has(&keys[2], Trait::Clears);
    let clear_same_attribute = clears(keys) && clears(other) && keys[..2] == other[..2];
    keys == other || clear_same_attribute
}

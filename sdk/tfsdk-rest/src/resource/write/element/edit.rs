//! Adds, replaces or removes the resource's element in the JSON of its parent. The element is found by its key.
//!
//! | Collection | Before | After creating `b` |
//! | --- | --- | --- |
//! | List of objects | `[{"name": "a"}]` | `[{"name": "a"}, {"name": "b"}]` |
//! | List of keys | `["a"]` | `["a", "b"]` |
//! | Map | `{"a": 1}` | `{"a": 1, "b": 2}` |
//!
//! A create fails if an element already has the key. An update or a removal reports a missing element if none has it.

use super::Intent;
use super::parent::{Parent, converted};
use super::secrets;
use crate::convergence::unplanned::has_another_id;
use crate::declaration::{Equality, Kind};
use crate::failure::{Failure, Stop};
use crate::resource::identity;
use crate::resource::lookup::find;
use crate::resource::preserve::read_first;
use crate::resource::state::settle;
use crate::resource::write::{self, Write};
use crate::value::changes::value_changed;
use crate::value::{decode_quietly, entries, look_up, pointer};
use crate::wire::request::{Content, Phase, argument, is_merge_patch};
use tfsdk::value::json::Json;

/// The parent with the change, or the error for an element that no longer exists.
pub(super) enum Edited {
    Parent(Json),
    ElementMissing(Failure),
}

#[derive(PartialEq)]
enum Outcome {
    Done,
    Missing,
}

struct Editor<'a> {
    write: Write<'a>,
    parent: &'a Parent,
    intent: Intent,
    /// Whether an earlier attempt may have added the element.
    is_repeat: bool,
    /// Whether an element has the resource's key.
    has_key: &'a dyn Fn(&Json) -> bool,
    /// That key, for messages.
    key: &'a str,
}

/// Applies `intent` to a copy of `parent`. Fails if the collection has another JSON type than the mapping states.
pub(super) fn apply(
    write: Write<'_>,
    parent: &Parent,
    intent: Intent,
    is_repeat: bool,
) -> Result<Edited, Failure> {
    let (collection, call) = (parent.collection, &parent.read.call);
    let (read, place) = (collection.read, collection.pointer());
    let mut edited = parent.without_masks.clone();
    // A parent without elements may omit the collection, or have null for it.
    if edited.pointer(&place).is_none_or(Json::is_null) {
        let empty = if collection.is_map() {
            Json::object()
        } else {
            Json::Array(Vec::new())
        };
        edited.insert(&place, empty);
    }
    let criteria = find::criteria(write.resource.declaration.attributes, read, write.arguments)?;
    let key = &find::describe_criteria(write.exchange, &criteria);
    let has_key = &|element: &Json| criteria.iter().all(|part| part.is_in(element));
    let editor = Editor {
        write,
        parent,
        intent,
        is_repeat,
        has_key,
        key,
    };

    // The arms are the rows of the table above. `entries` names the property under which a bare key or a map's value is
    // seen as an object, so a list of objects has none. `among` has the parts of the key, each as (property, attribute).
    let outcome = match (edited.pointer_mut(&place), read.entries, read.among) {
        (Some(Json::Array(elements)), None, _) => editor.edit_objects(elements)?,
        (Some(Json::Array(keys)), Some(property), _) if collection.is_list_of_keys() => {
            editor.edit_keys(keys, property)?
        }
        (Some(Json::Object(map)), Some(value_property), &[(key_property, key_attribute)]) => {
            let layout = MapLayout {
                key_attribute,
                key_property,
                value_property,
            };
            match editor.edit_of_entry(map.iter(), layout)? {
                EntryEdit::Set { key, value } => {
                    map.insert(key, value);
                    Outcome::Done
                }
                EntryEdit::Remove { key } => {
                    map.shift_remove(&key);
                    Outcome::Done
                }
                EntryEdit::Missing => Outcome::Missing,
            }
        }
        _ => {
            return Err(Failure::new(format!(
                "The response to {call} has no {} at `{}`. Nothing was changed. Report this \
                 to the provider's maintainer.",
                if collection.is_map() { "map" } else { "list" },
                collection.element.at
            )));
        }
    };
    if outcome == Outcome::Missing {
        let failure = Failure::new(format!("{call} returned no element with {key}."))
            .introduced_by("The object was not found.");
        return Ok(Edited::ElementMissing(
            failure.or_advise("Plan and apply again to recreate it."),
        ));
    }
    Ok(Edited::Parent(edited))
}

/// How the entry `"a": 1` is seen as an element such as `{"name": "a", "value": 1}`.
struct MapLayout {
    key_attribute: &'static str,
    key_property: &'static str,
    value_property: &'static str,
}

/// What happens to the resource's entry in a map.
enum EntryEdit {
    Set {
        key: String,
        value: Json,
    },
    Remove {
        key: String,
    },
    /// An update or a removal has found no entry with the key.
    Missing,
}

impl Editor<'_> {
    fn edit_objects(&self, elements: &mut Vec<Json>) -> Result<Outcome, Failure> {
        let mut positions = (0..elements.len()).filter(|index| self.is_managed(&elements[*index]));
        match (positions.next(), positions.next()) {
            (None, _) if self.is_create() => elements.extend(self.new_element(None)?),
            (None, _) => return Ok(Outcome::Missing),
            (Some(index), None) => {
                let replacement = self.new_element(Some(&elements[index]))?;
                elements.splice(index..=index, replacement);
            }
            (Some(_), Some(_)) => {
                return Err(Failure::new(format!(
                    "{} returned several elements with {}, so the provider \
                     cannot identify the one to change. Nothing was changed. Remove the \
                     duplicates in the API.",
                    self.parent.read.call, self.key
                ))
                .introduced_by("Several objects match."));
            }
        }
        Ok(Outcome::Done)
    }

    /// Edits a list such as `["a", "b"]`. To compare it with the key, `"a"` is wrapped as `{property: "a"}`. An update
    /// changes nothing, since such an element has no other value.
    fn edit_keys(&self, keys: &mut Vec<Json>, property: &str) -> Result<Outcome, Failure> {
        let is_managed = |key: &Json| self.is_managed(&entries::element(key.clone(), property));
        let current = keys.iter().find(|key| is_managed(key));
        if self.is_create() {
            let added = self.new_element(current)?.unwrap_or_default();
            let is_new = current.is_none();
            keys.extend(
                added
                    .pointer(&pointer::of(property))
                    .filter(|_| is_new)
                    .cloned(),
            );
        } else if current.is_none() {
            return Ok(Outcome::Missing);
        } else if self.intent == Intent::Remove {
            keys.retain(|key| !is_managed(key));
        }
        Ok(Outcome::Done)
    }

    fn edit_of_entry<'m>(
        &self,
        mut map: impl Iterator<Item = (&'m String, &'m Json)>,
        layout: MapLayout,
    ) -> Result<EntryEdit, Failure> {
        let existing = map.find(|(key, value)| {
            !value.is_null()
                && (self.has_key)(&entries::element(key.as_str().into(), layout.key_property))
        });
        let configured_key = look_up(self.write.arguments, layout.key_attribute).and_then(argument);
        let key = match (existing, configured_key) {
            (Some((key, _)), _) => key.clone(),
            (None, Some(key)) if self.is_create() => key,
            (None, _) => return Ok(EntryEdit::Missing),
        };
        let current =
            existing.map(|(_, value)| entries::element(value.clone(), layout.value_property));
        let mut element = self.new_element(current.as_ref())?;
        if let Some(element) = &mut element
            && !self.is_create()
        {
            self.null_removed_values(element)?;
        }
        let value_pointer = pointer::of(layout.value_property);
        let value = element.and_then(|element| element.pointer(&value_pointer).cloned());
        Ok(match value {
            Some(value) => EntryEdit::Set { key, value },
            None => EntryEdit::Remove { key },
        })
    }

    /// Adds null to `element` for each value that the plan removes, since a merge patch keeps what it omits. They are
    /// found in the prior state, because the read lacks values such as passwords.
    fn null_removed_values(&self, element: &mut Json) -> Result<(), Failure> {
        let declaration = self.write.resource.declaration;
        let update = declaration.binding.update.as_ref();
        if update.is_some_and(is_merge_patch) {
            let prior = Content::unchanged(self.write.decision.content().prior);
            let before = self
                .write
                .exchange
                .element_body(&write::decision(declaration, prior))?;
            entries::mark_removed(element, &before);
        }
        Ok(())
    }

    /// The element that takes the place of `current`; `None` for a removal.
    fn new_element(&self, current: Option<&Json>) -> Result<Option<Json>, Failure> {
        let (write, key, call) = (self.write, self.key, &self.parent.read.call);
        if self.is_create() && current.is_some() && !self.is_repeat {
            return Err(Failure::new(format!(
                "An element with {key} already exists in the response to {call}. Import it \
                 instead of creating it."
            ))
            .stopping(Stop::ExistingElement));
        }
        if self.intent == Intent::Remove {
            if current.is_some_and(|current| is_replaced_since_plan(write, current)) {
                return Err(Failure::new(format!(
                    "Someone else has replaced the element with {key} since the plan: {call} returned it with another \
                     ID and other values. Nothing was changed. Plan again to see that element."
                )));
            }
            return Ok(None);
        }
        let with_masks = self.managed_with_masks();
        let read = current.map(|current| with_masks.as_ref().unwrap_or(current));
        if let Some(read) = read {
            // The comparison after the write needs the element as it was read. `current` lacks its masks, and with them
            // any secret that someone has rotated.
            write.exchange.note_json_before_write(read)?;
        }
        let decision = read_first::keeping_changes_of_others(write);
        let element = write
            .exchange
            .element_to_send(write.operation, &decision, current)?;
        if let Some(read) = read {
            secrets::check_element(write.with(&decision), self.parent, [read, &element])?;
        }
        Ok(Some(element))
    }

    /// The resource's element as it was read. `None` in a list of keys.
    fn managed_with_masks(&self) -> Option<Json> {
        let collection = self.parent.collection;
        let all = self.parent.with_masks.pointer(&collection.pointer())?;
        let (Some(value_property), Json::Object(map)) = (collection.read.entries, all) else {
            let mut objects = all
                .as_array()?
                .iter()
                .filter(|_| collection.read.entries.is_none());
            return objects.find(|element| self.is_managed(element)).cloned();
        };
        let &(key_property, _) = collection.read.among.first()?;
        let mut entries = map.iter();
        let (_, value) = entries.find(|(key, _)| {
            (self.has_key)(&entries::element(key.as_str().into(), key_property))
        })?;
        Some(entries::element(value.clone(), value_property))
    }

    /// Whether `element` is the one that this resource manages.
    fn is_managed(&self, element: &Json) -> bool {
        (self.has_key)(&converted(self.write.exchange, element))
    }

    fn is_create(&self) -> bool {
        self.write.decision.phase == Phase::Create
    }
}

/// Whether someone has put another element under the same key: `element` has another id and other values than the prior
/// state. A new id alone proves nothing, since some servers renew all ids in each write of the parent.
fn is_replaced_since_plan(write: Write<'_>, element: &Json) -> bool {
    let (declaration, prior) = (write.resource.declaration, write.decision.content().prior);
    let object = Kind::Object(declaration.attributes);
    let mut stored = decode_quietly(&object, &converted(write.exchange, element));
    identity::keep_identity(declaration, &mut stored, prior);
    let refreshed = settle::refreshed(write.resource, prior, stored);
    has_another_id(declaration.attributes, &[], [prior, &refreshed])
        && value_changed(&object, Equality::Exact, &refreshed, prior)
}

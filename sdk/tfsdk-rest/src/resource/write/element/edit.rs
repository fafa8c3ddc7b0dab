//! Adds, replaces or removes the resource's element in the JSON of its parent. The element is found by its key.
//!
//! | Collection | Before | After creating `b` |
//! | --- | --- | --- |
//! | List of objects | `[{"name": "a"}]` | `[{"name": "a"}, {"name": "b"}]` |
//! | List of keys | `["a"]` | `["a", "b"]` |
//! | Map | `{"a": 1}` | `{"a": 1, "b": 2}` |
//!
//! A create fails if the key is taken. An update or a removal reports the element as missing if it is not.

use super::Intent;
use super::parent::{Parent, converted};
use crate::convergence::unplanned::has_another_id;
use crate::declaration::{Equality, Kind};
use crate::failure::Failure;
use crate::resource::identity;
use crate::resource::lookup::find;
use crate::resource::state::settle;
use crate::resource::write::{self, Write, echo};
use crate::value::changes::value_changed;
use crate::value::{decode_quietly, entries, look_up, pointer};
use crate::wire::request::{Content, Phase, argument, is_merge_patch};
use tfsdk::value::json::Json;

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
    /// Whether an element has the resource's key.
    has_key: &'a dyn Fn(&Json) -> bool,
    /// That key, for messages.
    key: &'a str,
}

pub(super) fn apply(write: Write<'_>, parent: &Parent, intent: Intent) -> Result<Edited, Failure> {
    let (collection, call) = (parent.collection, &parent.read.call);
    let (read, place) = (collection.read, collection.pointer());
    let mut edited = parent.without_masks.clone();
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
        has_key,
        key,
    };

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
            match editor.new_entry(map.iter(), layout)? {
                Some(Entry { key, value }) => {
                    match value {
                        Some(value) => map.insert(key, value),
                        None => map.shift_remove(&key),
                    };
                    Outcome::Done
                }
                None => Outcome::Missing,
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
        let failure = Failure::new(format!("{call} returned no element with {key}."));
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

struct Entry {
    key: String,
    /// `None` for a removal.
    value: Option<Json>,
}

impl Editor<'_> {
    fn edit_objects(&self, elements: &mut Vec<Json>) -> Result<Outcome, Failure> {
        let mut own = (0..elements.len()).filter(|index| self.is_own(&elements[*index]));
        match (own.next(), own.next()) {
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
                )));
            }
        }
        Ok(Outcome::Done)
    }

    /// Each key is seen as an element with the one `property`.
    fn edit_keys(&self, keys: &mut Vec<Json>, property: &str) -> Result<Outcome, Failure> {
        let is_own = |key: &Json| self.is_own(&entries::element(key.clone(), property));
        let current = keys.iter().find(|key| is_own(key));
        if self.is_create() {
            let added = self.new_element(current)?.unwrap_or_default();
            keys.extend(added.pointer(&pointer::of(property)).cloned());
        } else if current.is_none() {
            return Ok(Outcome::Missing);
        } else if self.intent == Intent::Remove {
            keys.retain(|key| !is_own(key));
        }
        Ok(Outcome::Done)
    }

    /// The resource's entry among those of a `map`, after the write. `None` if it is missing.
    fn new_entry<'m>(
        &self,
        mut map: impl Iterator<Item = (&'m String, &'m Json)>,
        layout: MapLayout,
    ) -> Result<Option<Entry>, Failure> {
        let own = map.find(|(key, value)| {
            !value.is_null()
                && (self.has_key)(&entries::element(key.as_str().into(), layout.key_property))
        });
        let configured_key = look_up(self.write.arguments, layout.key_attribute).and_then(argument);
        let key = match (own, configured_key) {
            (Some((key, _)), _) => key.clone(),
            (None, Some(key)) if self.is_create() => key,
            (None, _) => return Ok(None),
        };
        let current = own.map(|(_, value)| entries::element(value.clone(), layout.value_property));
        let mut element = self.new_element(current.as_ref())?;
        if let Some(element) = &mut element
            && !self.is_create()
        {
            self.null_removed_values(element)?;
        }
        let value_pointer = pointer::of(layout.value_property);
        let value = element.and_then(|element| element.pointer(&value_pointer).cloned());
        Ok(Some(Entry { key, value }))
    }

    /// A merge patch keeps a removed value unless it has null there. Only the prior state has those that no read shows.
    fn null_removed_values(&self, element: &mut Json) -> Result<(), Failure> {
        let declaration = self.write.resource.declaration;
        if declaration
            .binding
            .update
            .as_ref()
            .is_some_and(is_merge_patch)
        {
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
        if self.is_create() && current.is_some() {
            return Err(Failure::new(format!(
                "An element with {key} already exists in the response to {call}. Import it \
                 instead of creating it."
            )));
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
        if let Some(current) = current {
            // A secret that someone has rotated is stripped like a mask, but the comparison after the write needs it.
            write
                .exchange
                .note_json_before_write(self.own_object_with_masks().unwrap_or(current))?;
        }
        let decision = echo::decision_for_echo(write);
        write
            .exchange
            .element_to_send(write.operation, &decision, current)
            .map(Some)
    }

    /// `None` unless the collection is a list of objects.
    fn own_object_with_masks(&self) -> Option<&Json> {
        let collection = self.parent.collection;
        if collection.read.entries.is_some() {
            return None;
        }
        let elements = collection.elements(&self.parent.with_masks);
        elements.into_iter().find(|element| self.is_own(element))
    }

    fn is_own(&self, element: &Json) -> bool {
        (self.has_key)(&converted(self.write.exchange, element))
    }

    fn is_create(&self) -> bool {
        self.write.decision.phase == Phase::Create
    }
}

/// Whether `element` has another id and other values than the prior state. The write of a sibling may renew an id alone.
fn is_replaced_since_plan(write: Write<'_>, element: &Json) -> bool {
    let (declaration, prior) = (write.resource.declaration, write.decision.content().prior);
    let object = Kind::Object(declaration.attributes);
    let mut stored = decode_quietly(&object, &converted(write.exchange, element));
    identity::keep_identity(declaration, &mut stored, prior);
    let refreshed = settle::refreshed(write.resource, prior, stored);
    has_another_id(declaration.attributes, &[], [prior, &refreshed])
        && value_changed(&object, Equality::Exact, &refreshed, prior)
}

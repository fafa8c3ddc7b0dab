//! Adds, changes and removes one element of an object's list: a scalar, or an object with a key.

use super::Exchange;
use super::matching::is_same;
use crate::description::Role;
use crate::sample::Sampler;
use crate::schema::{Schema, elements};
use crate::store::{Entry, Store};
use crate::{codec, patch, pointer, write};
use serde_json::{Value, json};

impl<'a> Exchange<'a> {
    /// Returns the element; `None` if the request addresses one that the list lacks.
    pub(super) fn edit_element(&self, entry: &mut Entry, store: &mut Store) -> Option<Entry> {
        let part = &self.step.part;
        let mut list = elements(&pointer::get(&entry.value, part).unwrap_or_default()).to_vec();
        let position = list.iter().position(|element| self.is_addressed(element));
        let values = self.patch(&self.element_schema(part));
        let value = match (self.step.role, position) {
            (Role::RemoveElement, position) => list.remove(position?),
            (Role::AddElement, None) => {
                let mut added = json!({});
                self.merge(&mut added, &values);
                self.complete_element(part, &mut added, store);
                list.push(added.clone());
                added
            }
            (_, position) => {
                let changed = &mut list[position?];
                // The element's body may be a JSON Patch.
                match self.step.object.as_ref().and_then(|at| self.sent(at)) {
                    Some(Value::Array(commands)) => {
                        *changed = patch::apply(changed.take(), &commands)?
                    }
                    _ => self.merge(changed, &values),
                }
                changed.clone()
            }
        };
        pointer::set(&mut entry.value, part, list.into());
        Some(Entry {
            value,
            serial: entry.serial,
            ..Entry::default()
        })
    }

    /// Completes the elements that the object's own create or update has brought.
    pub(super) fn complete_elements(&self, object: &mut Value, store: &mut Store) {
        let steps = self.resource.steps.iter();
        for step in steps.filter(|step| step.role == Role::AddElement) {
            let list = object.pointer_mut(&step.part).and_then(Value::as_array_mut);
            for element in list.into_iter().flatten() {
                self.complete_element(&step.part, element, store);
            }
        }
    }

    fn is_addressed(&self, element: &Value) -> bool {
        let keys = &self.step.element_keys;
        !keys.is_empty()
            && keys.iter().all(|key| {
                let values = self.sent(&key.sent).zip(pointer::get(element, &key.slot));
                values.is_some_and(|(sent, stored)| is_same(&sent, &stored))
            })
    }

    /// The server assigns the keys by which requests address the element, unless it has them.
    fn complete_element(&self, part: &str, element: &mut Value, store: &mut Store) {
        let (schema, serial) = (self.element_schema(part), store.new_entry("").serial);
        let steps = self.resource.steps.iter().filter(|step| step.part == part);
        for key in steps.flat_map(|step| &step.element_keys) {
            if pointer::get_set(element, &key.slot).is_none() {
                let field = pointer::schema_at(&schema, &key.slot).unwrap_or(schema.unknown());
                let parameter = &self.parameter_for(key)["schema"];
                let id = write::new_id(self.request, serial, &field, parameter);
                pointer::set(element, &key.slot, codec::typed(&field, json!(id)));
            }
        }
        Sampler::new(serial).fill(&schema, element);
    }

    fn element_schema(&self, part: &str) -> Schema<'a> {
        let object = self.object_schema();
        self.schema_of(&[Role::ListPart], part)
            .or_else(|| pointer::schema_at(&object, &format!("{part}/*")))
            .unwrap_or_else(|| object.unknown())
    }

    /// Whether the response is the element, and not the object that has it.
    pub(super) fn returns_element(&self, element: &Entry) -> bool {
        let returned = self.request.document.payload(self.request.route).names();
        element.value.is_object() && returned != self.object_schema().names()
    }
}

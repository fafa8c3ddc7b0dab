//! Creates, updates and deletes the objects of a described resource.

use super::matching::is_same;
use super::{Exchange, is_pointer, stored, translate};
use crate::description::{Key, Role, State, Step};
use crate::respond::{self, Reply};
use crate::route::{Route, Verb};
use crate::sample::Sampler;
use crate::schema::{Schema, elements};
use crate::store::{Entry, Store};
use crate::{codec, complete, foreign, patch, pointer, receipt, unsent, write};
use serde_json::{Value, json};

impl Exchange<'_> {
    pub(super) fn create(&self, store: &mut Store) -> Reply {
        let request = self.request;
        let mut entry = Entry {
            value: json!({}),
            creator: request.route.name(),
            described_by: self.creator().to_owned(),
            absent: self.resource.unset.clone(),
            ..store.new_entry(&request.path)
        };
        self.store_values(&mut entry);
        let object = self.object_schema().narrow(&entry.value);
        self.generate_keys(&mut entry, &object);
        self.complete_elements(&mut entry.value, store);
        let existing = self.twin(store, &entry);
        if existing.is_some() && !self.may_overwrite() {
            return respond::error(request, 409, "already exists");
        }
        let key = existing.unwrap_or_else(|| self.new_key(store, &entry));
        receipt::add(request, &mut entry, &object, &key);
        self.complete(&mut entry, &object, |entry| {
            complete::new_object(request, entry, &object);
        });
        if let Some((_, parents)) = self.resource.identity.split_last() {
            let parents = Vec::from_iter(parents.iter().filter_map(|slot| stored(&entry, slot)));
            foreign::add(request, store, &key, &mut entry, &object, &parents);
        }
        store.write(&key, entry.clone(), request.faults.stale_reads);
        self.written(store, &key, &entry)
    }

    pub(super) fn update(&self, store: &mut Store, key: &str) -> Reply {
        let request = self.request;
        let mut entry = Entry {
            pending: None,
            ..store.objects[key].clone()
        };
        let mut element = None;
        match self.step.role {
            Role::JsonPatch => {
                let commands = self.step.object.as_ref().and_then(|at| self.sent(at));
                match patch::apply(entry.value, elements(&commands.unwrap_or_default())) {
                    Some(patched) => entry.value = patched,
                    None => return respond::error(request, 422, "the patch does not apply"),
                }
            }
            Role::Update => {
                self.store_values(&mut entry);
                self.complete_elements(&mut entry.value, store);
            }
            _ => match self.edit_element(&mut entry, store) {
                Some(edited) => element = Some(edited),
                None => return self.gone(),
            },
        }
        let object = self.object_schema().narrow(&entry.value);
        self.complete(&mut entry, &object, |entry| {
            unsent::clear_text(&object, &write::sent(request, &object).1, &mut entry.value);
            Sampler::new(entry.serial).fill(&object, &mut entry.value);
        });
        store.write(key, entry.clone(), request.faults.stale_reads);
        let returned = element.filter(|element| self.returns_element(element));
        self.written(store, key, &returned.unwrap_or(entry))
    }

    pub(super) fn delete(&self, store: &mut Store, key: &str) -> Reply {
        let entry = Entry {
            pending: None,
            ..store.objects[key].clone()
        };
        store.remove(key, self.request.faults.stale_reads);
        self.written(store, key, &entry)
    }

    /// The request's values as a merge patch for an object of `schema`.
    pub(super) fn patch(&self, schema: &Schema) -> Value {
        let is_new = matches!(self.step.role, Role::Create | Role::AddElement);
        let mut input = self.input.clone();
        if is_new || self.request.route.verb == Verb::Put {
            let body = self.request.document.schema(self.request.body_schema);
            complete::defaults(&body, &mut input["body"]);
        }
        let object = self.step.object.as_ref();
        let object = object.and_then(|at| pointer::get(&input, at));
        let mut patch = object.filter(Value::is_object).unwrap_or(json!({}));
        let is_complete = is_new || !self.step.resets.is_empty();
        translate::apply(&self.step.moves, &input, is_complete, schema, &mut patch);
        patch
    }

    fn store_values(&self, entry: &mut Entry) {
        let patch = self.patch(&self.object_schema());
        let slots = self
            .resource
            .identity
            .iter()
            .chain(&self.resource.generated);
        let keys = Vec::from_iter(slots.filter_map(|slot| Some((slot, stored(entry, slot)?))));
        self.merge(&mut entry.value, &patch);
        // A key may be inside an object that the request has replaced.
        for (slot, value) in keys {
            if stored(entry, slot).is_none() {
                pointer::set(&mut entry.value, slot, value);
            }
        }
        for one in self.step.moves.iter().filter(|one| !is_pointer(&one.slot)) {
            if let Some(value) = self.sent(&one.sent) {
                entry.unreturned.insert(one.slot.clone(), value);
            }
        }
    }

    pub(super) fn merge(&self, value: &mut Value, patch: &Value) {
        let replaced = self.step.replaces.iter();
        let replaced = replaced.filter(|at| pointer::get(patch, at).is_some());
        for at in self.step.resets.iter().chain(replaced) {
            pointer::remove(value, at);
        }
        patch::merge(value, patch);
    }

    fn generate_keys(&self, entry: &mut Entry, object: &Schema) {
        for slot in &self.resource.generated {
            if stored(entry, slot).is_none() {
                let field = pointer::schema_at(object, slot).unwrap_or_else(|| object.unknown());
                let keys = self.resource.steps.iter().flat_map(|step| &step.keys);
                let mut parameters = keys
                    .filter(|key| key.slot == *slot)
                    .map(|key| &self.parameter_for(key)["schema"]);
                let parameter = parameters
                    .find(|schema| !schema.is_null())
                    .unwrap_or(&Value::Null);
                let id = write::new_id(self.request, entry.serial, &field, parameter);
                pointer::set(&mut entry.value, slot, codec::typed(&field, json!(id)));
            }
        }
        let own = self.resource.identity.last();
        entry.id = own.and_then(|slot| codec::text(&stored(entry, slot)?));
    }

    /// The document's parameter that takes `key`; null if there is none.
    pub(super) fn parameter_for(&self, key: &Key) -> &Value {
        let document = self.request.document;
        let of_step = |step: &Step| {
            let mut keys = step.keys.iter().chain(&step.element_keys);
            let sent = pointer::steps(&keys.find(|own| *own == key)?.sent);
            let route = document.operation(&step.operation)?;
            let name = match sent.as_slice() {
                // The mapping may have renamed the last parameter.
                [place, name] if place == "path" && !route.parameters.contains(name) => {
                    route.parameters.last()?
                }
                [place, name] if place != "body" => name,
                _ => return None,
            };
            Some(document.strictest_parameter(route, name))
        };
        let mut steps = self.resource.steps.iter();
        steps.find_map(of_step).unwrap_or(&Value::Null)
    }

    /// The stored object that has the identity of `entry`.
    fn twin(&self, store: &Store, entry: &Entry) -> Option<String> {
        let is_twin = |other: &Entry| {
            let mut slots = self.resource.identity.iter();
            slots.all(|slot| {
                let [own, others] = [entry, other].map(|one| stored(one, slot).unwrap_or_default());
                is_same(&own, &others)
            })
        };
        let mut all = store.objects.iter();
        let twin = all.find(|(_, other)| self.owns(other) && is_twin(other));
        twin.map(|(key, _)| key.clone())
    }

    fn may_overwrite(&self) -> bool {
        self.step.is_singleton || self.request.route.method != "POST"
    }

    /// The object's own path if a step has one, so that other routes find it too.
    fn new_key(&self, store: &Store, entry: &Entry) -> String {
        let mut steps = self.resource.steps.iter();
        let own = steps.find_map(|step| self.path_of(step, entry));
        let below = |name: &str| {
            let collection = self.request.path.trim_end_matches('/');
            format!("{collection}/{}", codec::encode(name))
        };
        let mut candidates = own.into_iter().chain(entry.id.as_deref().map(below));
        (candidates.find(|key| store.key(key).is_none()))
            .unwrap_or_else(|| below(&entry.serial.to_string()))
    }

    /// The path of a read or a delete that addresses the object by its path alone.
    fn path_of(&self, step: &Step, entry: &Entry) -> Option<String> {
        let is_in_path = step.keys.iter().all(|key| key.sent.starts_with("/path/"));
        if !is_in_path || !matches!(step.role, Role::Read | Role::Delete) {
            return None;
        }
        let template = Route::of_name(&step.operation)?;
        let values = template.parameters.iter().map(|name| {
            let sent = format!("/path/{}", name.trim_matches(['*', '+']));
            let key = step.keys.iter().find(|key| key.sent == sent)?;
            Some(codec::encode(&codec::text(&stored(entry, &key.slot)?)?))
        });
        Some(template.expand(&values.collect::<Option<Vec<_>>>()?))
    }

    /// Lets `fill` add the server's values, and then corrects them to what the description states.
    fn complete(&self, entry: &mut Entry, object: &Schema, fill: impl FnOnce(&mut Entry)) {
        for (at, slot) in &self.resource.mirrors {
            if let Some(value) = stored(entry, slot) {
                pointer::set(&mut entry.value, at, value);
            }
        }
        let sent = entry.value.clone();
        fill(entry);
        for at in &self.resource.unset {
            if pointer::get_set(&sent, at).is_none() {
                pointer::remove(&mut entry.value, at);
            }
        }
        if let Some(marker) = &self.resource.soft_delete
            && !has_state(&sent, marker)
            && has_state(&entry.value, marker)
        {
            leave_state(&mut entry.value, marker, object);
        }
        for at in &self.step.clears {
            pointer::remove(&mut entry.value, at);
        }
        for state in &self.step.states {
            enter_state(&mut entry.value, state, object);
        }
    }
}

fn has_state(value: &Value, state: &State) -> bool {
    let current = pointer::get(value, &state.at);
    let current = current.as_ref().and_then(codec::text);
    current.is_some_and(|text| state.values.contains(&text))
}

/// Gives `value` the first of the states that `schema` allows. Returns whether it has one of them now.
pub fn enter_state(value: &mut Value, state: &State, schema: &Schema) -> bool {
    if has_state(value, state) {
        return true;
    }
    // A further read may return a property that `schema` lacks.
    let property = pointer::schema_at(schema, &state.at).unwrap_or_else(|| schema.unknown());
    let mut states = state.values.iter();
    let Some(allowed) = states.find_map(|text| pointer::allowed(&property, text)) else {
        return false;
    };
    pointer::set(value, &state.at, allowed);
    true
}

fn leave_state(value: &mut Value, state: &State, schema: &Schema) {
    let property = pointer::schema_at(schema, &state.at).unwrap_or_else(|| schema.unknown());
    let listed = property.values().iter().filter_map(codec::text);
    let others = listed.chain(["true", "false", "1", "0"].map(str::to_owned));
    let others = State {
        at: state.at.clone(),
        values: others.filter(|text| !state.values.contains(text)).collect(),
    };
    enter_state(value, &others, schema);
}

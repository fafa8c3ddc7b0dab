//! Serves the resources that a mapping corrects as their [`crate::description`] states, without guessing from paths and
//! names. Requests are still validated, and responses have only what their schemas allow.
//!
//! An object is stored as reads return it. `matching` finds a request's steps and object, `translate` converts its values,
//! `write` and `elements` store them, and `respond` and `task` build the response.

mod elements;
mod matching;
mod respond;
mod task;
mod translate;
mod write;

use crate::description::{Resource, Role, Step};
use crate::request::Request;
use crate::respond::Reply;
use crate::schema::Schema;
use crate::store::{Entry, Store};
use crate::{etag, pointer, read};
use serde_json::Value;

/// A request as one step of a resource.
struct Exchange<'a> {
    request: &'a Request<'a>,
    resource: &'a Resource,
    step: &'a Step,
    /// The request, for the description's pointers.
    input: Value,
}

/// `None` if the request is not about one of `resources`.
pub fn reply<'a>(
    request: &'a Request<'a>,
    resources: impl Iterator<Item = &'a Resource>,
    store: &mut Store,
) -> Option<Reply> {
    let all = matching::exchanges(request, resources);
    let best = all.first()?;
    let (lists, others): (Vec<_>, Vec<_>) = all.iter().partition(|one| one.step.role == Role::List);
    for exchange in others {
        if let Some(reply) = exchange.serve(store) {
            let mut lists = lists;
            lists.retain(|list| list.creator() != exchange.creator());
            return Some(respond::with_lists(reply, &lists, store));
        }
    }
    let is_foreign = |key: String| all.iter().all(|one| !one.owns(&store.objects[&key]));
    let has_foreign_object = store.find(request).is_some_and(is_foreign);
    match lists.first() {
        Some(list) if has_foreign_object && list.may_be_in_parent() => {
            let parent = read::read(request, store);
            Some(respond::with_lists(parent, &lists, store))
        }
        Some(list) => Some(list.list(&lists, store)),
        None if has_foreign_object || best.step.is_singleton => None,
        None => Some(best.gone()),
    }
}

impl<'a> Exchange<'a> {
    /// `None` if the step needs an object, and there is none.
    fn serve(&self, store: &mut Store) -> Option<Reply> {
        let key = match (self.step.role, self.find(store)) {
            (Role::Create, _) if self.upserts_existing(store) => return None,
            (Role::Create, _) => return Some(self.create(store)),
            (Role::Accompany, key) => {
                let entry = key.map(|key| store.objects[&key].clone());
                return Some(self.written(store, "", &entry.unwrap_or_default()));
            }
            (Role::Read, None) => return self.read_deleted(store),
            (_, key) => key?,
        };
        let is_read = matches!(self.step.role, Role::Read | Role::ReadPart | Role::ListPart);
        if !is_read && let Some(refusal) = etag::refusal(self.request, store.objects.get(&key)) {
            return Some(refusal);
        }
        match self.step.role {
            Role::Read => Some(self.read(&store.read(&key)?)),
            Role::ReadPart => self.read_part(&store.objects[&key]),
            Role::ListPart => Some(self.list_part(&store.objects[&key])),
            Role::Delete => Some(self.delete(store, &key)),
            _ => Some(self.update(store, &key)),
        }
    }

    /// Whether the create is also an update, which finds a stored object by values of the body other than its id.
    fn upserts_existing(&self, store: &Store) -> bool {
        let own = self.resource.identity.last();
        let is_upsert = |step: &&Step| {
            step.role == Role::Update
                && step.operation == self.step.operation
                && step.keys.iter().any(|key| key.sent.starts_with("/body"))
                && step.keys.iter().all(|key| Some(&key.slot) != own)
        };
        self.resource.steps.iter().filter(is_upsert).any(|step| {
            let update = Exchange {
                request: self.request,
                resource: self.resource,
                step,
                input: self.input.clone(),
            };
            update.find(store).is_some()
        })
    }

    /// The operation that creates the resource's objects.
    fn creator(&self) -> &'a str {
        let create = self.resource.steps.first();
        create.map_or("", |create| &create.operation)
    }

    fn owns(&self, entry: &Entry) -> bool {
        entry.described_by == self.creator()
    }

    /// The schema of what the first step with one of `roles` returns: the object, or the elements of a list.
    fn schema_of(&self, roles: &[Role], part: &str) -> Option<Schema<'a>> {
        let document = self.request.document;
        let mut steps = self.resource.steps.iter();
        let step = steps.find(|step| roles.contains(&step.role) && step.part == part)?;
        let route = document.operation(&step.operation)?;
        let body = document.body(route.success(step.role == Role::Create).1);
        let schema = pointer::schema_at(&body, document.inside_envelope(&step.unwrap))?;
        let is_list = matches!(step.role, Role::List | Role::ListPart) || schema.kind() == "array";
        match (&step.entries, is_list) {
            (Some(entries), _) if !entries.value.is_empty() => None,
            (_, true) => pointer::below(&schema, pointer::EACH),
            (_, false) => Some(schema),
        }
    }

    fn object_schema(&self) -> Schema<'a> {
        self.schema_of(&[Role::Read, Role::List], "")
            .or_else(|| self.schema_of(&[Role::Create], ""))
            .unwrap_or_else(|| self.request.document.schema(&Value::Null))
    }
}

/// Whether a slot is a pointer into the object, and not the name of a value that no response has.
fn is_pointer(slot: &str) -> bool {
    slot.is_empty() || slot.starts_with('/')
}

fn stored(entry: &Entry, slot: &str) -> Option<Value> {
    match is_pointer(slot) {
        true => pointer::get_set(&entry.value, slot),
        false => entry.unreturned.get(slot).cloned(),
    }
}

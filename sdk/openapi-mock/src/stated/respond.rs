//! Builds the responses of a described resource, with the object where the description has it.

use super::write::enter_state;
use super::{Exchange, stored};
use crate::description::{Entries, Location, Role, State};
use crate::document::media;
use crate::respond::{self, Reply};
use crate::sample::Sampler;
use crate::schema::{ELEMENT, Schema, elements, members};
use crate::store::{Entry, Store};
use crate::task::{self, Written};
use crate::{codec, etag, page, pointer};
use serde_json::{Value, json};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::placeholder;

/// Adds the elements of `lists` to the response of a read that returns their parent.
pub fn with_lists(mut reply: Reply, lists: &[&Exchange], store: &mut Store) -> Reply {
    for list in lists.iter().filter(|list| list.may_be_in_parent()) {
        if list.find(store).is_some()
            && let Ok(mut parent) = serde_json::from_str(&reply.body)
            && let Ok(page) = serde_json::from_str(&list.list(&[*list], store).body)
            && let Some(elements) = pointer::get(&page, &list.step.unwrap)
        {
            pointer::set(&mut parent, &list.step.unwrap, elements);
            reply.body = Value::to_string(&parent);
        }
    }
    reply
}

impl<'a> Exchange<'a> {
    pub(super) fn may_be_in_parent(&self) -> bool {
        self.request.route.method == "GET" && !self.step.unwrap.is_empty()
    }

    fn is_new(&self) -> bool {
        matches!(self.step.role, Role::Create | Role::AddElement)
    }

    pub(super) fn response_schema(&self) -> Schema<'a> {
        let response = self.request.route.success(self.is_new()).1;
        self.request.document.body(response)
    }

    /// The schema at a pointer into the whole response; `None` if the document excludes it.
    pub(super) fn in_response(&self, at: &str) -> Option<Schema<'a>> {
        let at = self.request.document.inside_envelope(at);
        pointer::schema_at(&self.response_schema(), at)
    }

    /// The value of the attribute that a placeholder names, as text.
    pub(super) fn placeholder(&self, address: &str, entry: &Entry) -> Option<String> {
        codec::text(&stored(entry, self.resource.placeholders.get(address)?)?)
    }

    /// The steps to the object in the response; none if the document excludes the description's.
    fn envelope(&self, entry: &Entry) -> Vec<String> {
        let (mut schema, mut path) = (self.response_schema(), Vec::new());
        for step in pointer::steps(self.request.document.inside_envelope(&self.step.unwrap)) {
            let Some(inner) = pointer::below(&schema, &step) else {
                return Vec::new();
            };
            let is_element = step == pointer::EACH || pointer::index(&step).is_some();
            path.push(match placeholder::address(&step) {
                Some(address) => self.placeholder(address, entry).unwrap_or(step),
                None if is_element && schema.kind() != "object" => ELEMENT.to_owned(),
                None if step == pointer::EACH => entry.id.clone().unwrap_or(step),
                None => step,
            });
            schema = inner;
        }
        path
    }

    fn body(&self, entry: &Entry) -> Value {
        let path = self.envelope(entry);
        let path = Vec::from_iter(path.iter().map(String::as_str));
        let schema = self.response_schema().narrow(&entry.value);
        respond::body(self.request, entry, &schema, &path)
    }

    fn success(&self, body: Value) -> Reply {
        let status = self.request.route.success(self.is_new()).0;
        respond::success(self.request, status, body)
    }

    pub(super) fn read(&self, entry: &Entry) -> Reply {
        match etag::is_unchanged(self.request, entry) {
            true => Reply::new(304, None),
            false => etag::add(self.request, entry, false, self.success(self.body(entry))),
        }
    }

    /// Reads an object that was removed: as a stale read shows it, or with the marker of a soft delete.
    pub(super) fn read_deleted(&self, store: &mut Store) -> Option<Reply> {
        let (key, mut entry) = store.stale.iter().find_map(|(key, (entry, _))| {
            let entry = entry
                .as_ref()
                .filter(|_| !store.objects.contains_key(key))?;
            (self.owns(entry) && self.addresses(entry)).then(|| (key.clone(), entry.clone()))
        })?;
        if let Some(stale) = store.read(&key) {
            return Some(self.read(&stale));
        }
        let (marker, object) = (self.resource.soft_delete.as_ref()?, self.object_schema());
        pointer::schema_at(&object, &marker.at)?;
        let values = match marker.values.is_empty() {
            true => any_marker(&object, &marker.at),
            false => marker.values.clone(),
        };
        let at = marker.at.clone();
        entry.pending = None;
        enter_state(&mut entry.value, &State { at, values }, &object).then(|| self.read(&entry))
    }

    /// Responds with the objects of `lists`, which are steps of this operation.
    pub(super) fn list(&self, lists: &[&Exchange], store: &mut Store) -> Reply {
        let mut keys = store.children(&self.request.path);
        keys.retain(|key| store.objects[key].described_by.is_empty());
        keys.extend(lists.iter().flat_map(|list| list.find_all(store)));
        keys.order_by_key(|key| (store.objects[key].serial, key.clone()));
        keys.dedup();
        let mut entries = Vec::from_iter(keys.iter().filter_map(|key| store.read(key)));
        page::filter(self.request, &mut entries, |name| self.has_parameter(name));
        match &self.step.entries {
            Some(shape) => self.entries(shape, &entries),
            None => self.page(&entries),
        }
    }

    fn has_parameter(&self, name: &str) -> bool {
        let keys = self.step.keys.iter().map(|key| &key.sent);
        let mut known = keys.chain(self.step.constants.keys());
        known.any(|at| pointer::steps(at) == ["query", name])
    }

    fn page(&self, entries: &[Entry]) -> Reply {
        let path = self.envelope(entries.first().unwrap_or(&Entry::default()));
        let path = Vec::from_iter(path.iter().map(String::as_str));
        page::list(self.request, &self.response_schema(), &path, entries)
    }

    /// Responds with a map of the objects, or a list of their keys.
    fn entries(&self, shape: &Entries, entries: &[Entry]) -> Reply {
        if shape.key == shape.value {
            let keys = entries.iter().filter_map(|entry| part(entry, &shape.key));
            return self.page(&Vec::from_iter(keys));
        }
        let map = entries.iter().filter_map(|entry| {
            let key = codec::text(&pointer::get(&entry.value, &shape.key)?)?;
            Some((key, pointer::get(&entry.value, &shape.value)?))
        });
        self.success(self.body(&Entry {
            value: map.collect(),
            ..Entry::default()
        }))
    }

    /// `None` if the object lacks the part, and the server would not supply it.
    pub(super) fn read_part(&self, entry: &Entry) -> Option<Reply> {
        if self.step.part.is_empty() {
            return Some(self.success(self.body(entry)));
        }
        Some(self.success(self.body(&part(entry, &self.step.part)?)))
    }

    pub(super) fn list_part(&self, entry: &Entry) -> Reply {
        let list = pointer::get(&entry.value, &self.step.part).unwrap_or_default();
        let entries = elements(&list).iter().map(|element| Entry {
            value: element.clone(),
            serial: entry.serial,
            ..Entry::default()
        });
        self.page(&Vec::from_iter(entries))
    }

    /// Responds to a write of the object at `key`.
    pub(super) fn written(&self, store: &mut Store, key: &str, entry: &Entry) -> Reply {
        let (request, step, is_new) = (self.request, self.step, self.is_new());
        let written = Written {
            key,
            entry,
            schema: &self.object_schema(),
            is_new,
        };
        let is_located = step.id.is_some() || !step.unwrap.is_empty() || !step.tasks.is_empty();
        if !is_located && task::is_returned(request, &written) {
            return task::finish(request, store, &written);
        }
        let mut reply = self.acknowledgement(entry);
        // An undocumented `Location` would give away the id that a task's `result` must supply.
        let response = request.route.success(is_new).1;
        let is_documented =
            members(&response["headers"]).any(|(name, _)| name.eq_ignore_ascii_case("location"));
        if step.role == Role::Create && (step.tasks.is_empty() || is_documented) {
            reply = self.with_value(
                reply,
                &Location::Header("location".into()),
                &request.url(key),
            );
        }
        if let Some((location, id)) = step.id.as_ref().zip(entry.id.as_ref()) {
            let text = if self.is_link(location) {
                &request.url(key)
            } else {
                id
            };
            reply = self.with_value(reply, location, text);
        }
        for task in &step.tasks {
            reply = self.start_task(task, store, &written, reply);
        }
        etag::add(request, entry, is_new, reply)
    }

    /// The status and the body of the response to a write. Without a documented body, it has only what the step locates.
    fn acknowledgement(&self, entry: &Entry) -> Reply {
        let (status, response) = self.request.route.success(self.is_new());
        let urls = self.step.tasks.iter().map(|task| &task.url);
        let mut locations = self.step.id.iter().chain(urls);
        if matches!(status, 204 | 205) {
            Reply::new(status, None)
        } else if media(response).is_some() || !self.step.unwrap.is_empty() {
            self.success(self.body(entry))
        } else if locations.any(|location| !matches!(location, Location::Header(_))) {
            self.success(json!({}))
        } else {
            Reply::new(status, None)
        }
    }

    fn is_link(&self, location: &Location) -> bool {
        match location {
            Location::Header(name) => name.eq_ignore_ascii_case("location"),
            Location::Body(at) => self
                .in_response(at)
                .is_some_and(|schema| matches!(schema.get("format").as_str(), Some("uri" | "url"))),
            Location::Path(_) => false,
        }
    }

    /// Adds `text` to the response, unless the document excludes it there.
    pub(super) fn with_value(&self, mut reply: Reply, location: &Location, text: &str) -> Reply {
        match location {
            Location::Header(name) if self.request.may_send_header(name, self.is_new()) => {
                return reply.with(name, text);
            }
            Location::Body(at) => {
                if let Some(schema) = self.in_response(at)
                    && let Ok(mut body) = serde_json::from_str(&reply.body)
                {
                    pointer::set(&mut body, at, codec::typed(&schema, json!(text)));
                    reply.body = Value::to_string(&body);
                }
            }
            _ => {}
        }
        reply
    }

    /// The response for a missing object.
    pub(super) fn gone(&self) -> Reply {
        let Some((status, body)) = &self.step.gone else {
            return respond::error(self.request, 404, "not found");
        };
        match serde_json::from_str(body) {
            Ok(Value::String(message)) if *status >= 300 => {
                respond::error(self.request, *status, &message)
            }
            Ok(body) => Reply::new(*status, Some(body)),
            Err(_) => respond::error(self.request, *status, "not found"),
        }
    }
}

fn part(entry: &Entry, at: &str) -> Option<Entry> {
    Some(Entry {
        value: pointer::get_set(&entry.value, at)?,
        serial: entry.serial,
        ..Entry::default()
    })
}

/// Values for a marker of which any value means deleted: a flag, a number or a timestamp.
fn any_marker(object: &Schema, at: &str) -> Vec<String> {
    let property = pointer::schema_at(object, at).filter(|one| one.kind() == "string");
    let sample = property.map(|property| Sampler::new(1).id(&property, &property));
    let sample = sample.as_ref().and_then(codec::text);
    sample
        .into_iter()
        .chain(["true", "1"].map(str::to_owned))
        .collect()
}

//! Serves operations whose method and path do not show their role, such as `POST /getPet`. `gen test` describes each as
//! a lifecycle *step* in the document's `x-mock-steps`.
//!
//! A step names its `create` and `read` operations and the JSON Pointers `values`, to the object in its request, and
//! `object`, to that in the read's response. Each of its `keys` identifies the object: it has the pointer `stored` and
//! one of `path`, `query` and `body`.

use crate::request::Request;
use crate::respond::{self, Reply};
use crate::route::Verb;
use crate::schema::{Schema, elements};
use crate::store::{Entry, Store};
use crate::task::{self, Written};
use crate::{codec, complete, moves, page, patch, receipt, write};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// `None` if the operation is not in `x-mock-steps`.
pub fn reply(request: &Request, store: &mut Store) -> Option<Reply> {
    let description = request.document.root["x-mock-steps"].get(request.route.name())?;
    let step = Step {
        request,
        description,
    };
    Some(match (description["step"].as_str()?, step.find(store)) {
        ("create", None) => step.create(store),
        ("list", _) => step.list(store),
        (_, None) => respond::error(request, 404, "not found"),
        ("read", Some(key)) => step.read(store, &key),
        ("delete", Some(key)) => step.delete(store, &key),
        (_, Some(key)) => step.update(store, &key),
    })
}

struct Step<'a> {
    request: &'a Request<'a>,
    description: &'a Value,
}

impl<'a> Step<'a> {
    fn text(&self, name: &str) -> &'a str {
        self.description[name].as_str().unwrap_or_default()
    }

    /// The response of the read, and the properties that lead to the object or the list in it.
    fn read_response(&self) -> (Schema<'a>, Vec<&'a str>) {
        let document = self.request.document;
        let read = document
            .routes
            .iter()
            .find(|one| one.name() == self.text("read"));
        let response = document.body(read.unwrap_or(self.request.route).success(false).1);
        (response, self.text("object").split('/').skip(1).collect())
    }

    fn object(&self) -> Schema<'a> {
        let (response, path) = self.read_response();
        let object = response.at(&path);
        if object.kind() == "array" {
            object.items()
        } else {
            object
        }
    }

    /// The pointers into a stored object, with the values that the request has for them.
    fn keys(&self) -> Vec<(&'a str, Option<String>)> {
        let request = self.request;
        let keys = elements(&self.description["keys"]).iter().map(|key| {
            let in_path = || request.argument(key["path"].as_str()?);
            let in_query = || {
                Some(
                    request
                        .query
                        .iter()
                        .find(|one| key["query"] == one.0)?
                        .1
                        .clone(),
                )
            };
            let in_body = || codec::text(request.body.pointer(key["body"].as_str()?)?);
            (
                key["stored"].as_str().unwrap_or_default(),
                in_path().or_else(in_query).or_else(in_body),
            )
        });
        keys.collect()
    }

    /// The store keys of all objects that this step's create has made.
    fn all(&self, store: &Store) -> Vec<String> {
        let all = store.objects.iter();
        let own = all.filter(|(_, entry)| entry.creator == self.text("create"));
        own.map(|(key, _)| key.clone()).collect()
    }

    /// Finds the object with the request's keys. A create finds one only as an upsert: with keys, or of a singleton.
    fn find(&self, store: &Store) -> Option<String> {
        // A parent's `{id}` has the same pointer as the object's own, which comes last.
        let keys: BTreeMap<_, _> = self.keys().into_map();
        self.all(store).into_iter().find(|key| {
            let object = store.objects[key].visible();
            keys.iter().all(|(pointer, wanted)| {
                let stored = object.pointer(pointer).and_then(codec::text);
                wanted.is_some() && (stored.is_none() || stored == *wanted)
            })
        })
    }

    fn values(&self, object: &Schema) -> Value {
        let body = self.request.body.pointer(self.text("values"));
        let mut values = body
            .filter(|body| body.is_object())
            .cloned()
            .unwrap_or(json!({}));
        for (name, text) in self
            .request
            .query
            .iter()
            .filter(|(name, _)| object.has(name))
        {
            values[name] = codec::typed(&object.property(name), json!(text));
        }
        values
    }

    fn create(&self, store: &mut Store) -> Reply {
        let (request, object) = (self.request, self.object());
        let mut entry = store.new_entry(&request.path);
        entry.value = self.values(&object);
        let id = self.keys().pop().filter(|(_, sent)| sent.is_none());
        if let Some(name) = id.and_then(|(pointer, _)| pointer.strip_prefix('/')) {
            write::identify(request, &mut entry, &object, name, &Value::Null);
        }
        let key = format!("{}/{}", request.path.trim_end_matches('/'), entry.serial);
        receipt::add(request, &mut entry, &object, &key);
        complete::new_object(request, &mut entry, &object);
        moves::attach(request, &mut entry);
        store.write(&key, entry.clone(), request.faults.stale_reads);
        self.finish(store, &key, &entry, true)
    }

    fn read(&self, store: &mut Store, key: &str) -> Reply {
        match store.read(key) {
            Some(entry) => respond::object(self.request, &entry, &self.object(), false),
            None => respond::error(self.request, 404, "not found"),
        }
    }

    fn list(&self, store: &mut Store) -> Reply {
        let entries = Vec::from_iter(self.all(store).iter().filter_map(|key| store.read(key)));
        let (response, path) = self.read_response();
        page::list(self.request, &response, &path, &entries)
    }

    fn update(&self, store: &mut Store, key: &str) -> Reply {
        let mut entry = Entry {
            pending: None,
            ..store.objects[key].clone()
        };
        let values = self.values(&self.object());
        // A `PUT` replaces each value that it has, where a merge would keep the other keys of a map.
        if self.request.route.verb == Verb::Put
            && let Some(stored) = entry.value.as_object_mut()
        {
            stored.retain(|name, _| values.get(name).is_none());
        }
        patch::merge(&mut entry.value, &values);
        store.write(key, entry.clone(), self.request.faults.stale_reads);
        self.finish(store, key, &entry, false)
    }

    fn delete(&self, store: &mut Store, key: &str) -> Reply {
        let entry = Entry {
            pending: None,
            ..store.objects[key].clone()
        };
        store.remove(key, self.request.faults.stale_reads);
        self.finish(store, key, &entry, false)
    }

    fn finish(&self, store: &mut Store, key: &str, entry: &Entry, is_new: bool) -> Reply {
        let schema = &self.object();
        task::finish(
            self.request,
            store,
            &Written {
                key,
                entry,
                schema,
                is_new,
            },
        )
    }
}

//! Objects by path, with the usual meaning of each method. Any path can be a collection.

use crate::{Request, Response};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::ops::{Deref, DerefMut};

type OnWrite = Box<dyn FnMut(&str, &mut Json) + Send>;

/// Dereferences to its objects.
pub struct Store {
    objects: BTreeMap<String, Json>,
    /// The responses for objects that were put as text or bytes.
    opaque: BTreeMap<String, Response>,
    /// Gets the map key and the object before each write is stored.
    pub on_write: OnWrite,
    merges_nested: bool,
    /// A prefix of paths that the map's keys omit.
    pub base: &'static str,
    /// The property that names an object in its path. The store assigns `id`, and the client any other.
    pub key: &'static str,
    pub last_id: u64,
    pub format_id: fn(u64) -> Json,
}

impl Default for Store {
    /// `PATCH` merges nested objects, and keeps nulls.
    fn default() -> Self {
        Self {
            objects: BTreeMap::new(),
            opaque: BTreeMap::new(),
            on_write: Box::new(|_, _| {}),
            merges_nested: true,
            base: "",
            key: "id",
            last_id: 0,
            format_id: |number| json!(number.to_string()),
        }
    }
}

impl Store {
    /// `PATCH` replaces top-level properties.
    pub fn shallow() -> Self {
        Self {
            merges_nested: false,
            ..Self::default()
        }
    }

    pub fn on_write(mut self, edit: impl FnMut(&str, &mut Json) + Send + 'static) -> Self {
        self.on_write = Box::new(edit);
        self
    }

    /// [`Store::handle`] for any media type, with an `ETag`.
    pub fn respond(&mut self, request: &Request) -> Response {
        let (method, path) = (request.method(), request.path().trim_end_matches('/'));
        if method == "PUT" && request.is_opaque() {
            let response = Response::raw(200, request.bytes.clone());
            let response = response.header("content-type", request.header("content-type"));
            self.opaque.insert(path.to_owned(), response);
            self.objects.insert(path.to_owned(), request.decoded());
            return Response::empty(204);
        }
        let (status, body) = self.handle(method, path, &request.decoded());
        let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(body.to_string());
        match self.opaque.get(path) {
            _ if status >= 300 => Response::new(status, body),
            Some(response) if method == "GET" => response.clone(),
            _ => Response::new(status, body).header("etag", format!("\"{hash:x}\"")),
        }
    }

    pub fn handle(&mut self, method: &str, path: &str, body: &Json) -> (u16, Json) {
        let key = self.map_key(path);
        let sent = Json::Object(body.as_object().cloned().unwrap_or_default());
        let not_found = (404, json!({"message": "there is no such object"}));
        match (method, self.objects.get(&key).cloned()) {
            ("GET", Some(object)) => (200, object),
            ("GET", None) => match self.list(path) {
                list if list.is_empty() && path.matches('/').count() > 1 => not_found,
                list => (200, list.into()),
            },
            ("POST", None) => self.create(path, sent),
            ("PUT", None) => (201, self.write(key, sent)),
            ("PUT", Some(old)) => {
                let mut object = old.get("id").map_or(json!({}), |id| json!({"id": id}));
                merge(&mut object, &sent, false);
                (200, self.write(key, object))
            }
            ("PATCH" | "POST", Some(mut object)) => {
                merge(&mut object, &sent, self.merges_nested);
                (200, self.write(key, object))
            }
            ("DELETE", Some(_)) => {
                self.objects.remove(&key);
                (204, Json::Null)
            }
            _ => not_found,
        }
    }

    /// The objects directly below `path`.
    pub fn list(&self, path: &str) -> Vec<Json> {
        let prefix = self.map_key(&format!("{path}/"));
        let is_child = |key: &str| {
            key.strip_prefix(&prefix)
                .is_some_and(|id| !id.contains('/'))
        };
        let children = self.objects.iter().filter(|(key, _)| is_child(key));
        children.map(|(_, object)| object.clone()).collect()
    }

    pub fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    fn create(&mut self, path: &str, mut object: Json) -> (u16, Json) {
        if self.key == "id" {
            object["id"] = (self.format_id)(self.next_id());
        }
        let key = match object.get(self.key) {
            Some(Json::String(name)) => self.map_key(&format!("{path}/{name}")),
            Some(number) => self.map_key(&format!("{path}/{number}")),
            None => return (422, json!({"message": format!("{} is missing", self.key)})),
        };
        if self.key != "id" && self.objects.contains_key(&key) {
            return (409, json!({"message": "there is such an object already"}));
        }
        (201, self.write(key, object))
    }

    fn write(&mut self, key: String, mut object: Json) -> Json {
        (self.on_write)(&key, &mut object);
        self.objects.insert(key, object.clone());
        object
    }

    fn map_key(&self, path: &str) -> String {
        path.strip_prefix(self.base).unwrap_or(path).to_owned()
    }
}

impl Deref for Store {
    type Target = BTreeMap<String, Json>;

    fn deref(&self) -> &Self::Target {
        &self.objects
    }
}

impl DerefMut for Store {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.objects
    }
}

fn merge(object: &mut Json, changes: &Json, nested: bool) {
    for (name, change) in changes.as_object().into_iter().flatten() {
        match &mut object[name] {
            inner if nested && inner.is_object() && change.is_object() => {
                merge(inner, change, true)
            }
            inner => *inner = change.clone(),
        }
    }
}

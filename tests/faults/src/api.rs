//! The in-memory API behind the fault matrix's server, without any faults. Each collection has one trait: `cups` return
//! only an id on create, `mugs` need `If-Match`, and `kegs`, `vats` and `tuns` take time to create, update and delete.

use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The number of reads until an object is ready, or gone after an asynchronous delete.
const POLLS: u32 = 2;

#[derive(Clone, Debug)]
struct Object {
    name: Json,
    reads: u32,
    version: u32,
    is_deleting: bool,
}

#[derive(Debug, Default)]
pub struct Api {
    objects: Mutex<BTreeMap<u64, Object>>,
}

impl Api {
    fn objects(&self) -> MutexGuard<'_, BTreeMap<u64, Object>> {
        self.objects.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn names(&self) -> BTreeMap<String, Json> {
        let objects = self.objects();
        let names = objects.iter();
        names
            .map(|(id, object)| (id.to_string(), object.name.clone()))
            .collect()
    }

    /// Simulates a concurrent write to the object at `path`: only its version changes.
    pub fn bump_version(&self, path: &str) {
        let id = path.rsplit('/').next().and_then(|id| id.parse().ok());
        let Some(id): Option<u64> = id else {
            return;
        };
        if let Some(object) = self.objects().get_mut(&id) {
            object.version += 1;
        }
    }

    /// Executes a request.
    pub fn handle(
        &self,
        method: &str,
        path: &str,
        body: &Json,
        if_match: Option<&str>,
    ) -> Response {
        let mut parts = path.trim_start_matches('/').split('/');
        let collection = parts.next().unwrap_or_default();
        let id: Option<u64> = parts.next().and_then(|id| id.parse().ok());
        let mut objects = self.objects();
        match (method, id) {
            ("POST", None) => {
                let id = objects.last_key_value().map_or(1, |(last, _)| last + 1);
                let object = Object {
                    name: body["name"].clone(),
                    reads: if collection == "kegs" { 0 } else { POLLS },
                    version: 1,
                    is_deleting: false,
                };
                let response = match collection {
                    "cups" => Response::of(201, json!({"id": id.to_string()})),
                    _ => object.response(201, collection, id),
                };
                objects.insert(id, object);
                response
            }
            ("GET", None) => {
                let all = objects.iter();
                let all = all.map(|(id, object)| object.response(200, collection, *id).body);
                Response::of(200, all.collect())
            }
            (_, None) => Response::of(405, Json::Null),
            (method, Some(id)) => {
                if objects.get(&id).is_some_and(|object| object.is_gone()) {
                    objects.remove(&id);
                }
                let Some(object) = objects.get_mut(&id) else {
                    return Response::of(404, json!({"message": "there is no such thing"}));
                };
                if collection == "mugs" && method != "GET" && if_match != Some(&object.tag()) {
                    return Response::of(412, json!({"message": "another version"}));
                }
                match method {
                    "PATCH" => {
                        object.name = body["name"].clone();
                        object.version += 1;
                        object.reads = 0;
                    }
                    "DELETE" if collection == "tuns" => {
                        object.is_deleting = true;
                        object.reads = 0;
                        return Response::of(202, Json::Null);
                    }
                    "DELETE" => {
                        objects.remove(&id);
                        return Response::of(200, json!({"deleted": true}));
                    }
                    _ => object.reads += 1,
                }
                object.response(200, collection, id)
            }
        }
    }
}

impl Object {
    fn tag(&self) -> String {
        format!("\"v{}\"", self.version)
    }

    fn is_gone(&self) -> bool {
        self.is_deleting && self.reads >= POLLS
    }

    fn response(&self, status: u16, collection: &str, id: u64) -> Response {
        let mut body = json!({"id": id.to_string(), "name": self.name});
        if matches!(collection, "kegs" | "vats") {
            let state = if self.reads < POLLS {
                "FILLING"
            } else {
                "FULL"
            };
            body["state"] = json!(state);
        }
        let tag = (collection == "mugs").then(|| self.tag());
        Response { status, body, tag }
    }
}

/// A response without a fault.
#[derive(Clone, Debug)]
pub struct Response {
    pub status: u16,
    pub body: Json,
    /// The `ETag`.
    pub tag: Option<String>,
}

impl Response {
    pub fn of(status: u16, body: Json) -> Self {
        Self {
            status,
            body,
            tag: None,
        }
    }
}

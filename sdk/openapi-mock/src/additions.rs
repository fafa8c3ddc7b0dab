//! Makes up what someone else could add to a stored object: a value for a property that it lacks, and one more element for
//! each list. Only properties count that a write at the object's path takes, and that its read returns.

use crate::document::Index;
use crate::route::Verb;
use crate::sample::Sampler;
use crate::schema::Schema;
use serde_json::Value;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::{id, stamp};

/// Differs from the serials of all objects, so that its samples do too.
const SERIAL: u64 = 7;

/// One value of someone else.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Addition {
    /// The path of the object.
    pub path: String,
    /// The JSON pointer of the property, or of the list.
    pub pointer: String,
    value: Value,
    is_element: bool,
}

impl Addition {
    /// Changes nothing if the object lacks the list, or has the property.
    pub fn add_to(&self, objects: &mut BTreeMap<String, Value>) {
        let Some((object, (outer, name))) = objects
            .get_mut(&self.path)
            .zip(self.pointer.rsplit_once('/'))
        else {
            return;
        };
        let Some(Value::Object(members)) = object.pointer_mut(outer) else {
            return;
        };
        match (members.get_mut(name), self.is_element) {
            (Some(Value::Array(list)), true) => list.push(self.value.clone()),
            (None, false) => _ = members.insert(name.to_owned(), self.value.clone()),
            _ => {}
        }
    }

    pub fn is_in(&self, objects: &BTreeMap<String, Value>) -> bool {
        match objects
            .get(&self.path)
            .and_then(|object| object.pointer(&self.pointer))
        {
            Some(Value::Array(list)) if self.is_element => {
                list.iter().any(|one| has(one, &self.value))
            }
            stored => stored == Some(&self.value),
        }
    }
}

/// The mock may complete an element.
fn has(stored: &Value, added: &Value) -> bool {
    match added {
        Value::Object(members) => members
            .iter()
            .all(|(name, value)| stored.get(name) == Some(value)),
        _ => stored == added,
    }
}

pub fn of(document: &Index, path: &str, stored: &Value) -> Vec<Addition> {
    let mut search = Search {
        path,
        sampler: Sampler::new(SERIAL),
        found: Vec::new(),
    };
    let routes = document.routes.find("GET", path).unwrap_or_default();
    if let Some((read, _)) = routes.first()
        && let Some(write) = document
            .route(Verb::Put, &read.shape)
            .or_else(|| document.route(Verb::Patch, &read.shape))
    {
        let request = document.body(&write.operation["requestBody"]);
        search.object([&request, &document.object(read)], stored, "");
    }
    search.found
}

struct Search<'a> {
    path: &'a str,
    sampler: Sampler,
    found: Vec<Addition>,
}

impl Search<'_> {
    fn object(&mut self, schemas: [&Schema; 2], stored: &Value, outer: &str) {
        let [request, read] = schemas.map(|schema| schema.narrow(stored));
        for name in request
            .names()
            .into_iter()
            .filter(|name| read.has(name) && !name.contains(['/', '~']))
        {
            let (written, shown) = (request.property(name), read.property(name));
            let pointer = format!("{outer}/{name}");
            match stored.get(name) {
                _ if written.is_read_only() || shown.flag("writeOnly") => {}
                None if is_set_by_server(name, &written) => {}
                Some(inner @ Value::Object(_)) => self.object([&written, &shown], inner, &pointer),
                Some(Value::Array(list)) => {
                    self.element([&written.items(), &shown.items()], list, name, pointer)
                }
                None if is_plain(&written) && written.kind() == shown.kind() => {
                    let value = self.sampler.value(&written, name);
                    self.add(pointer, value, false);
                }
                _ => {}
            }
        }
    }

    fn element(
        &mut self,
        [written, shown]: [&Schema; 2],
        list: &[Value],
        name: &str,
        pointer: String,
    ) {
        let mut names = written.names();
        names.retain(|name| {
            shown.has(name)
                && !shown.property(name).flag("writeOnly")
                && is_plain(&written.property(name))
        });
        let members = names.into_iter().map(|name| {
            (
                name.to_owned(),
                self.sampler.value(&written.property(name), name),
            )
        });
        let members = members.into_map();
        let value = match written.kind() {
            "object" => Value::Object(members),
            "string" if shown.kind() == "string" => self.sampler.value(written, name),
            _ => return,
        };
        if !list.iter().any(|one| has(one, &value)) {
            self.add(pointer, value, true);
        }
    }

    fn add(&mut self, pointer: String, value: Value, is_element: bool) {
        // A body may omit an empty value, which means the same.
        if !value.is_null() && value != 0 && value != "" {
            let path = self.path.to_owned();
            self.found.push(Addition {
                path,
                pointer,
                value,
                is_element,
            });
        }
    }
}

/// Whether a property without `readOnly` is read-only all the same: by its name, as `updated_at`, or by its description.
fn is_set_by_server(name: &str, schema: &Schema) -> bool {
    stamp::is_of_server(name)
        || id::is_creation_time(name)
        || schema.flag("x-mock-called-read-only")
}

/// A string or a number that the server does not choose.
fn is_plain(schema: &Schema) -> bool {
    matches!(schema.kind(), "string" | "integer")
        && !schema.is_read_only()
        && schema.default_value().is_null()
}

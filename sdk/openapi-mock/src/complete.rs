//! Adds the server's fields to an object created on the mock: ids, timestamps, statuses, defaults and parameters.

use crate::request::Request;
use crate::route::{Route, Verb, split};
use crate::sample::{self, Sampler};
use crate::schema::{Schema, elements};
use crate::store::Entry;
use crate::words::{self, among, fold};
use crate::{codec, envelope, unsent, write};
use serde_json::{Map, Value, json};

type Fields = Map<String, Value>;

/// Completes a new object with parameters, defaults, generated fields and nested objects.
pub fn new_object(request: &Request, entry: &mut Entry, object: &Schema) {
    let object = object.narrow(&entry.value);
    let writable = write::sent(request, &object).1;
    let Some(fields) = entry.value.as_object_mut() else {
        return;
    };
    add_parameters(request, &object, fields);
    let accepted = Accepted::of(request, &object);
    let mut sampler = Sampler::new(entry.serial);
    let mut pending = Map::new();
    for name in object.names() {
        let property = object.property(name);
        let is_writable = writable.has(name) && !property.flag("readOnly");
        let is_generated = !is_writable
            && (words::is_status(name)
                || among(name, words::IDS)
                || among(name, "done created createdat updatedat"));
        if unsent::is_reference(&object, &writable, name) {
            entry.references.push(name.to_owned());
            fields.entry(name).or_insert(Value::Null);
        }
        if fields.contains_key(name) {
            continue;
        }
        if !is_writable && let Some(status) = transitional(name, &property) {
            pending.insert(name.to_owned(), status);
        }
        // The server chooses among the values that a client could have sent.
        if (object.requires(name) || is_generated)
            && property.values().is_empty()
            && property.get("default").is_null()
            && let Some(value) = accepted.value(name).filter(|one| property.admits(one))
        {
            fields.insert(name.to_owned(), value);
        } else if is_generated || sample::is_section(&property, name) && !accepted.has(name) {
            fields.insert(name.to_owned(), sampler.value(&property, name));
        } else if is_writable
            && object.requires(name)
            && !property.admits(&Value::Null)
            && !property.flag("writeOnly")
            && property.default_value().is_null()
        {
            let mut value = match unsent::is_free_text(&object, &writable, name) {
                true => json!(""),
                false => sampler.value(&property, name),
            };
            unsent::conform(&mut value, &writable.property(name), name, &mut sampler);
            fields.insert(name.to_owned(), value);
        }
    }
    entry.pending = (!pending.is_empty()).then(|| (pending.into(), request.faults.pending_reads));
    sampler.fill(&object, &mut entry.value);
}

/// Adds the defaults of a request's schema to its body, in every object that the body has.
pub fn defaults(schema: &Schema, body: &mut Value) {
    if !schema.exists() || !(body.is_object() || body.is_array()) {
        return;
    }
    let schema = schema.narrow(body);
    for element in body.as_array_mut().into_iter().flatten() {
        defaults(&schema.items(), element);
    }
    let Some(fields) = body.as_object_mut() else {
        return;
    };
    for name in schema.names() {
        let property = schema.property(name);
        let default = property.default_value();
        if let Some(member) = fields.get_mut(name) {
            defaults(&property, member);
        } else if !default.is_null() && property.admits(default) && !property.flag("readOnly") {
            fields.insert(name.to_owned(), default.clone());
        }
    }
}

/// The value of a status field while the object is not ready.
fn transitional(name: &str, property: &Schema) -> Option<Value> {
    match words::is_status(name) && sample::word(property, words::FINAL).is_some() {
        true => sample::word(property, words::TRANSITIONAL),
        false => (name == "done").then_some(json!(false)),
    }
}

/// Copies path and query parameters into the fields that are named like them.
fn add_parameters(request: &Request, object: &Schema, fields: &mut Fields) {
    let (route, names) = (request.route, object.names());
    // A new element of a collection does not have its parent's id, although both may be called `uuid`.
    let is_element = !route.is_item() && request.document.child(route).is_some();
    let is_own_id = |name: &str| is_element && among(name, words::IDS);
    let mut add = |owner: &Schema, field: &str, text: Value| {
        let value = codec::typed(&owner.property(field), text);
        if owner.property(field).admits(&value) {
            fields.entry(field).or_insert(value);
        }
    };
    for parameter in route.parameters.iter().rev() {
        let field = match route.is_item() && route.parameters.last() == Some(parameter) {
            true => words::field_for(parameter, &names),
            false => parent_field(route, parameter, &names).filter(|name| !is_own_id(name)),
        };
        if let Some(field) = field {
            add(object, field, json!(request.argument(parameter)));
        }
    }
    if names.is_empty() && object.get("additionalProperties").is_object() {
        return;
    }
    let returned = request.document.payload(route);
    let in_path = route.parameters.iter().filter(|name| !is_own_id(name));
    let in_path = in_path.filter_map(|name| Some((name.clone(), request.argument(name)?)));
    for (name, text) in in_path.chain(request.query.iter().cloned()) {
        if let Some(owner) = [object, &returned].into_iter().find(|one| one.has(&name)) {
            add(owner, &name, json!(text));
        }
    }
}

/// The field for a parent's parameter: `rack_id` for `/racks/{id}`, or the one of the same name.
fn parent_field<'a>(route: &Route, parameter: &str, names: &[&'a str]) -> Option<&'a str> {
    let above = route.template.split(&format!("{{{parameter}}}")).next()?;
    let parent = words::stem(split(above).1);
    let is_qualified = |name: &&str| {
        let noun = fold(name).strip_suffix(&fold(parameter)).map(words::stem);
        noun.as_ref() == Some(&parent)
    };
    let mut names = names.iter().copied();
    (names.clone().find(is_qualified)).or_else(|| names.find(|name| fold(name) == fold(parameter)))
}

/// The values that clients may send for an object's fields: the bodies of its writes, and the filters of its list.
struct Accepted<'a> {
    bodies: Vec<Schema<'a>>,
    filters: Vec<(&'a str, Schema<'a>)>,
}

impl<'a> Accepted<'a> {
    fn of(request: &Request<'a>, object: &Schema) -> Self {
        let (document, route) = (request.document, request.route);
        let item = match route.is_item() {
            true => None,
            false => (document.child(route)).or_else(|| document.distant_item(route)),
        };
        let shapes = [Some(route), item].into_iter().flatten();
        let writes = shapes.flat_map(|own| {
            [Verb::Post, Verb::Put, Verb::Patch].map(|verb| document.route(verb, &own.shape))
        });
        let bodies = writes.flatten().flat_map(|write| {
            let body = document.body(&write.operation["requestBody"]);
            [body.at(&envelope::around(&body, object)), body]
        });
        let list = document.route(Verb::Get, &route.shape).into_iter();
        let filters = list
            .flat_map(|list| elements(&list.operation["parameters"]))
            .filter_map(|one| Some((one["name"].as_str()?, document.schema(&one["schema"]))));
        Self {
            bodies: [write::sent(request, object).1]
                .into_iter()
                .chain(bodies)
                .collect(),
            filters: filters.collect(),
        }
    }

    fn has(&self, name: &str) -> bool {
        let is_writable = |body: &Schema| body.has(name) && !body.property(name).flag("readOnly");
        self.bodies.iter().any(is_writable)
    }

    /// One of the values of the first `enum` for `name`.
    fn value(&self, name: &str) -> Option<Value> {
        let filters = self.filters.iter().filter(|(own, _)| *own == name);
        let mut schemas = (self.bodies.iter().map(|body| body.property(name)))
            .chain(filters.map(|(_, schema)| schema.clone()));
        schemas.find_map(|schema| {
            let settled = sample::word(&schema, words::FINAL).filter(|_| words::is_status(name));
            settled.or_else(|| schema.values().first().cloned())
        })
    }
}

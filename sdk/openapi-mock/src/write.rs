//! Handles the mock's writes. The method, the path and the neighbouring routes decide whether a request creates,
//! updates or deletes an object, or is an action on one.

use crate::request::Request;
use crate::respond::{self, Reply};
use crate::route::{Route, Verb, split};
use crate::sample::Sampler;
use crate::schema::{Schema, elements, members};
use crate::store::{Entry, Store};
use crate::task::{self, Written};
use crate::words::{self, among, fold};
use crate::{codec, complete, envelope, etag, foreign, moves, patch, receipt, unsent};
use serde_json::{Value, json};

pub fn write(request: &Request, store: &mut Store) -> Reply {
    let Request {
        document, route, ..
    } = request;
    let supports = |verb| document.route(verb, &route.shape).is_some();
    if let Some(item) = document.allocated_item(route) {
        return create(request, store, Some(item), &document.object(item));
    }
    let element = document.element(&route.shape);
    if adds_to_collection(request, element.as_ref()) {
        let is_singleton = element.is_none()
            && route.suffix.is_empty()
            && (supports(Verb::Get) || supports(Verb::Delete));
        let item = document
            .composite_item(route)
            .or_else(|| document.child(route))
            .or_else(|| document.distant_item(route).filter(|_| !is_singleton));
        if item.is_some() || element.is_some() || !route.suffix.is_empty() {
            let read = item
                .map(|item| document.object(item))
                .filter(|object| !object.names().is_empty());
            return create(
                request,
                store,
                item,
                &read.or(element).unwrap_or_else(|| document.object(route)),
            );
        }
    }
    let mut key = store.find(request);
    let is_action = !route.is_item() && !supports(Verb::Get) && !supports(Verb::Delete);
    if is_action {
        key = key.or_else(|| {
            store.key(
                request
                    .path
                    .trim_end_matches('/')
                    .rsplit_once(['/', ':'])?
                    .0,
            )
        });
    }
    if let Some(refusal) = etag::refusal(request, key.as_ref().map(|key| &store.objects[key])) {
        return refusal;
    }
    let is_member = key
        .as_ref()
        .is_some_and(|key| crate::store::same(split(key).0, &request.path));
    let object = element
        .filter(|_| is_member)
        .unwrap_or_else(|| document.object(route));
    match key {
        Some(key) if route.verb == Verb::Delete => {
            let entry = Entry {
                pending: None,
                ..store.objects[&key].clone()
            };
            store.remove(&key, request.faults.stale_reads);
            task::finish(
                request,
                store,
                &Written {
                    key: &key,
                    entry: &entry,
                    schema: &object,
                    is_new: false,
                },
            )
        }
        None if route.verb == Verb::Delete
            && !store.children(&request.path).is_empty()
            && request.query.is_empty()
            && request.body.is_null() =>
        {
            store.remove(&request.path, 0);
            respond::object(request, &Entry::default(), &object, false)
        }
        None if misses_element(request, store) => respond::error(request, 404, "not found"),
        None if !may_upsert(request) => respond::error(request, 404, "not found"),
        key => update(request, store, key, &object, is_action),
    }
}

/// Whether the request creates an element of a collection, and does not write the object at its own path.
fn adds_to_collection(request: &Request, element: Option<&Schema>) -> bool {
    let Request {
        document, route, ..
    } = request;
    let sends_element =
        element.is_some_and(|element| members(&request.body).any(|(name, _)| element.has(name)));
    let accepted = document.schema(request.body_schema).names();
    let is_empty_element = request.body == json!({})
        && !route.is_item()
        && element.is_some_and(|element| accepted.iter().any(|name| element.has(name)));
    let sends_element = sends_element || is_empty_element;
    let sends_whole = || {
        document.route(Verb::Get, &route.shape).is_some_and(|read| {
            let has_same_fields = accepted.len() > 1
                && route.suffix.is_empty()
                && element.is_some()
                && document.payload(read).names() == accepted;
            has_same_fields
                || members(&request.body)
                    .any(|(name, value)| value.is_array() && document.payload(read).has(name))
        })
    };
    match route.verb {
        Verb::Post if route.is_item() => {
            let is_object = [Verb::Get, Verb::Delete]
                .iter()
                .any(|verb| document.route(*verb, &route.shape).is_some());
            let is_free_form = document.object(route).names().is_empty();
            let creates_element = (element.is_some() || is_free_form) && route.may_create();
            (sends_element || creates_element || !is_object) && document.child(route).is_some()
        }
        Verb::Post => {
            document.child(route).is_some()
                || !(request.body.is_array()
                    || sends_whole()
                    || document.is_posted_whole(&route.shape))
        }
        Verb::Put => {
            (sends_element || !route.is_item() && document.route(Verb::Get, &route.shape).is_none())
                && document.child(route).is_some()
                && document.route(Verb::Post, &route.shape).is_none()
        }
        _ => false,
    }
}

/// Whether a `PATCH` that has found no object is for an element of its collection, and not for a singleton at that path.
fn misses_element(request: &Request, store: &Store) -> bool {
    let route = request.route;
    let element = request.document.element(&route.shape);
    let sends_element =
        element.is_some_and(|element| members(&request.body).any(|(name, _)| element.has(name)));
    route.verb == Verb::Patch
        && !route.is_item()
        && sends_element
        && !store.children(&request.path).is_empty()
}

/// Whether the item can be changed but neither created nor deleted, so it must exist from the start.
pub fn is_setting(
    Request {
        document, route, ..
    }: &Request,
) -> bool {
    let supports = |verb| document.route(verb, &route.shape).is_some();
    supports(Verb::Patch)
        && !supports(Verb::Delete)
        && document.route(Verb::Post, split(&route.shape).0).is_none()
}

/// Whether a write to a missing object creates it.
fn may_upsert(request: &Request) -> bool {
    let Request {
        document, route, ..
    } = request;
    let is_posted = route.is_item()
        && document
            .route(Verb::Post, split(&route.shape).0)
            .is_some_and(|post| split(&post.template).1 != split(&route.template).1);
    match route.verb {
        Verb::Delete => false,
        Verb::Patch => !route.is_item() && route.suffix.is_empty() || is_setting(request),
        Verb::Post if document.route(Verb::Get, split(&route.shape).0).is_none() => true,
        _ => {
            !is_posted || request.body.is_null() || request.body == json!({}) || route.may_create()
        }
    }
}

/// The body and its schema without their envelope.
pub fn sent<'a>(request: &Request<'a>, object: &Schema) -> (Value, Schema<'a>) {
    let schema = request
        .document
        .schema(request.body_schema)
        .narrow(&request.body);
    if let Some(name) = envelope::batch(&schema, object)
        && let [only] = elements(&request.body[name])
    {
        return (only.clone(), schema.property(name).items());
    }
    match envelope::around(&schema, object)[..] {
        [name] if request.body[name].is_object() => {
            (request.body[name].clone(), schema.property(name))
        }
        _ if request.body.is_null() => (json!({}), schema),
        _ => (request.body.clone(), schema),
    }
}

fn create(request: &Request, store: &mut Store, item: Option<&Route>, object: &Schema) -> Reply {
    let mut entry = store.new_entry(&request.path);
    let (body, schema) = sent(request, object);
    entry.value = match body {
        Value::Array(mut batch) if batch.len() == 1 => batch.remove(0),
        value => value,
    };
    if !entry.value.is_object() {
        entry.value = json!({"content": entry.value});
    }
    let object = &object.narrow(&entry.value);
    let key = match item {
        Some(item) => {
            let is_below = item.shape.starts_with(&request.route.shape);
            let values = item.parameters.iter().enumerate().map(|(index, name)| {
                let inherited = match is_below {
                    true => request.arguments.get(index).cloned(),
                    false if index + 1 == item.parameters.len() => None,
                    false => request
                        .argument(name)
                        .map(|value| codec::encode(&value))
                        .or(request.arguments.get(index).cloned()),
                };
                // The item's path may name a parent that the collection's path only calls `id`.
                if let Some(parent) = &inherited
                    && object.property(name).kind() == "string"
                    && request.argument(name).is_none()
                    && entry.value[name].is_null()
                {
                    entry.value[name] = json!(codec::decode(parent));
                }
                inherited.unwrap_or_else(|| {
                    identify(
                        request,
                        &mut entry,
                        object,
                        name,
                        request.document.strictest_parameter(item, name),
                    )
                })
            });
            item.expand(&values.collect::<Vec<_>>())
        }
        None => format!(
            "{}/{}",
            request.path.trim_end_matches('/'),
            identify(request, &mut entry, object, "id", &Value::Null)
        ),
    };
    if let Some(key) = store.key(&key) {
        return match item.is_some_and(|item| is_upsert(request, item, &schema, &entry)) {
            true => update(request, store, Some(key), object, false),
            false => respond::error(request, 409, "already exists"),
        };
    }
    receipt::add(request, &mut entry, object, &key);
    complete::defaults(&schema, &mut entry.value);
    complete::new_object(request, &mut entry, object);
    moves::attach(request, &mut entry);
    foreign::add(request, store, &key, &mut entry, object, &[]);
    store.write(&key, entry.clone(), request.faults.stale_reads);
    task::finish(
        request,
        store,
        &Written {
            key: &key,
            entry: &entry,
            schema: object,
            is_new: true,
        },
    )
}

/// Whether the create takes an optional id, and nothing else updates the item.
fn is_upsert(request: &Request, item: &Route, body: &Schema, entry: &Entry) -> bool {
    let is_optional_id = |name: &&str| {
        fold(name) == "id" && !body.requires(name) && codec::text(&entry.value[name]) == entry.id
    };
    let updates =
        [Verb::Put, Verb::Patch, Verb::Post].map(|verb| request.document.route(verb, &item.shape));
    updates.iter().all(Option::is_none)
        && request.route.operation["responses"]["409"].is_null()
        && body.names().iter().any(is_optional_id)
}

/// The encoded value of a new object's path parameter: the client's choice, or a generated one.
pub fn identify(
    request: &Request,
    entry: &mut Entry,
    object: &Schema,
    name: &str,
    parameter: &Value,
) -> String {
    if let (false, Some(id)) = (
        object.has(name),
        codec::text(&entry.value["metadata"][name]),
    ) {
        return codec::encode(entry.id.insert(id));
    }
    let returned = request.document.payload(request.route);
    let mut fields = [object.names(), returned.names()].concat();
    fields.extend(members(&entry.value).map(|(name, _)| name.as_str()));
    let field = words::field_for(name, &fields).unwrap_or("id").to_owned();
    let schema = if object.has(&field) && returned.property(&field).kind() != "integer" {
        object.property(&field)
    } else {
        returned.property(&field)
    };
    let in_query = request
        .query
        .iter()
        .find(|(key, _)| fold(key) == fold(name) || *key == field);
    let id = codec::text(&entry.value[&field])
        .or_else(|| codec::text(&entry.value[field.trim_start_matches('_')]))
        .or(in_query.map(|(_, id)| id.clone()))
        .unwrap_or_else(|| new_id(request, entry.serial, &schema, &parameter["schema"]));
    if entry.value[&field].is_null() {
        entry.value[&field] = codec::typed(&schema, json!(id));
    }
    // A request's `labelID` is the `id` of the label that reads show.
    if !object.has(&field)
        && let Some(own) = words::field_for(name, &object.names())
        && entry.value[own].is_null()
    {
        entry.value[own] = codec::typed(&object.property(own), json!(id));
    }
    // The `{id}` of `/companies/{id}` is the `CompanyID` of a company.
    let is_own_id = |field: &str| {
        let noun = fold(field).strip_suffix("id").map(words::stem);
        noun.is_some_and(|noun| {
            let own = words::stem(request.route.noun());
            noun == own
                || noun.len() > 3
                    && own.ends_with(&noun)
                    && !request.document.schema(request.body_schema).has(field)
        })
    };
    for schema in [object, &returned] {
        for own in schema.names().into_iter().filter(|own| is_own_id(own)) {
            if entry.value[own].is_null() && !schema.has(&field) {
                entry.value[own] = codec::typed(&schema.property(own), json!(id));
            }
        }
    }
    codec::encode(entry.id.insert(id))
}

/// An id that suits its field if possible, and in any case the schema of its path parameter.
pub fn new_id(request: &Request, serial: u64, field: &Schema, parameter: &Value) -> String {
    request.document.id(serial, field, parameter)
}

fn update(
    request: &Request,
    store: &mut Store,
    key: Option<String>,
    object: &Schema,
    is_action: bool,
) -> Reply {
    let created = key.is_none();
    let key = key.unwrap_or_else(|| request.path.clone());
    let mut entry = store.objects.get(&key).cloned().unwrap_or_else(|| Entry {
        value: json!({}),
        ..store.new_entry(split(&key).0)
    });
    let (body, schema) = sent(request, object);
    let wrapped = request.body.get("patch").or(request.body.get("Operations"));
    let operations = elements(wrapped.unwrap_or(&request.body));
    let is_patch = match operations.first() {
        Some(first) => first["op"].is_string(),
        None => request.body.is_array() && schema.items().has("op"),
    };
    if is_patch {
        match patch::apply(entry.value, operations) {
            Some(patched) => entry.value = patched,
            None => return respond::error(request, 422, "the patch does not apply"),
        }
    } else if request.route.verb == Verb::Put && entry.value.is_object() && body.is_object() {
        replace(&mut entry.value, &body, &schema);
    } else if body.is_object() || created || !is_action {
        patch::merge(&mut entry.value, &body);
    }
    entry.pending = None;
    if let Some(fields) = entry.value.as_object_mut() {
        let takes_query = request.body.is_null() && !is_action;
        for (name, text) in &request.query {
            if takes_query && object.has(name) {
                fields.insert(
                    name.clone(),
                    codec::typed(&object.property(name), json!(text)),
                );
            }
        }
        for name in &entry.references {
            fields.entry(name).or_insert(Value::Null);
        }
    }
    if created || request.route.verb == Verb::Put {
        complete::defaults(&schema, &mut entry.value);
    }
    if created {
        complete::new_object(request, &mut entry, object);
    } else if !is_action {
        unsent::clear_text(object, &schema, &mut entry.value);
        Sampler::new(entry.serial).fill(object, &mut entry.value);
    }
    moves::attach(request, &mut entry);
    if created && !is_action {
        foreign::add(request, store, &key, &mut entry, object, &[]);
    }
    if !(is_action && created) {
        store.write(&key, entry.clone(), request.faults.stale_reads);
    }
    task::finish(
        request,
        store,
        &Written {
            key: &key,
            entry: &entry,
            schema: object,
            is_new: created,
        },
    )
}

/// Applies a `PUT`. Fields that it cannot have stay, also in the section that holds an object's fields.
fn replace(stored: &mut Value, new: &Value, schema: &Schema) {
    let is_section = |name: &str| {
        among(name, "attributes properties spec")
            && new[name].is_object()
            && !schema.property(name).is_open()
    };
    let Some(fields) = stored.as_object_mut() else {
        return stored.clone_from(new);
    };
    fields.retain(|name, _| {
        !schema.has(name)
            || schema.property(name).flag("readOnly")
            || among(name, words::IDS)
            || is_section(name)
    });
    for (name, value) in members(new) {
        let field = fields.entry(name).or_insert(Value::Null);
        match is_section(name) {
            true => replace(field, value, &schema.property(name)),
            false => field.clone_from(value),
        }
    }
}

//! Creates, updates, deletes and actions.

use crate::request::Request;
use crate::respond::{self, Reply};
use crate::route::{Route, Verb, split};
use crate::sample::{self, Sampler};
use crate::schema::{Schema, elements, members};
use crate::store::{Entry, Store};
use crate::words::{self, among, fold};
use crate::{codec, envelope, moves, patch};
use serde_json::{Map, Value, json};

pub fn write(request: &Request, store: &mut Store) -> Reply {
    let Request {
        document, route, ..
    } = request;
    let supports = |verb| document.route(verb, &route.shape).is_some();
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
    let etag = key.as_ref().map(|key| store.objects[key].etag());
    let differs = |wanted: &str| {
        etag.as_ref()
            .is_some_and(|etag| wanted != "*" && !wanted.contains(etag.trim_matches('"')))
    };
    if request.header("if-match").is_some_and(differs)
        || etag.is_some() && request.header("if-none-match") == Some("*")
    {
        return respond::error(request, 412, "the precondition failed");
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
            finish(request, store, &key, &entry, &object, false)
        }
        None if route.verb == Verb::Delete
            && !store.children(&request.path).is_empty()
            && request.query.is_empty()
            && request.body.is_null() =>
        {
            store.remove(&request.path, 0);
            respond::object(request, &Entry::default(), &object, false)
        }
        None if !may_upsert(request) => respond::error(request, 404, "not found"),
        key => update(request, store, key, &object, is_action),
    }
}

fn adds_to_collection(request: &Request, element: Option<&Schema>) -> bool {
    let Request {
        document, route, ..
    } = request;
    let sends_element =
        element.is_some_and(|element| members(&request.body).any(|(name, _)| element.has(name)));
    let sends_whole = || {
        document.route(Verb::Get, &route.shape).is_some_and(|read| {
            members(&request.body)
                .any(|(name, value)| value.is_array() && document.payload(read).has(name))
        })
    };
    match route.verb {
        Verb::Post if route.is_item() => {
            let is_object = [Verb::Get, Verb::Delete]
                .iter()
                .any(|verb| document.route(*verb, &route.shape).is_some());
            let is_free_form = document.object(route).names().is_empty();
            let creates_element =
                (element.is_some() || is_free_form) && route.success(true).0 == 201;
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
            !is_posted
                || request.body.is_null()
                || request.body == json!({})
                || route.success(true).0 == 201
        }
    }
}

/// The body and its schema without their envelope.
fn sent<'a>(request: &Request<'a>, object: &Schema) -> (Value, Schema<'a>) {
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
    entry.value = match sent(request, object).0 {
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
                    identify(request, &mut entry, object, name, item.parameter(name))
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
    if store.key(&key).is_some() {
        return respond::error(request, 409, "already exists");
    }
    complete(request, &mut entry, object);
    moves::attach(request, &mut entry);
    store.write(&key, entry.clone(), request.faults.stale_reads);
    finish(request, store, &key, &entry, object, true)
}

/// The encoded value of a new object's path parameter: the client's choice, or a generated one.
fn identify(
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
        return codec::encode(&id);
    }
    let returned = request.document.payload(request.route);
    let mut fields = [object.names(), returned.names()].concat();
    fields.extend(members(&entry.value).map(|(name, _)| name.as_str()));
    let field = words::field_for(name, &fields).unwrap_or("id").to_owned();
    let schema = if object.has(&field) {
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
        .unwrap_or_else(|| {
            let id = Sampler::new(entry.serial)
                .id(&schema, &request.document.schema(&parameter["schema"]));
            codec::text(&id).unwrap_or_default()
        });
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
    codec::encode(&id)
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
    let operations = elements(request.body.get("patch").unwrap_or(&request.body));
    if operations
        .first()
        .is_some_and(|first| first["op"].is_string())
    {
        match patch::apply(entry.value, operations) {
            Some(patched) => entry.value = patched,
            None => return respond::error(request, 422, "the patch does not apply"),
        }
    } else if let (Verb::Put, Value::Object(stored), Value::Object(new)) =
        (request.route.verb, &mut entry.value, &body)
    {
        stored.retain(|name, _| {
            !schema.has(name) || schema.property(name).flag("readOnly") || among(name, words::IDS)
        });
        stored.extend(new.clone());
    } else if body.is_object() || created || !is_action {
        patch::merge(&mut entry.value, &body);
    }
    entry.pending = None;
    if created {
        complete(request, &mut entry, object);
    } else if !is_action {
        Sampler::new(entry.serial).fill(object, &mut entry.value);
    }
    moves::attach(request, &mut entry);
    if !(is_action && created) {
        store.write(&key, entry.clone(), request.faults.stale_reads);
    }
    finish(request, store, &key, &entry, object, created)
}

/// Adds what the server knows about a new object: parameters, generated fields and defaults.
pub fn complete(request: &Request, entry: &mut Entry, object: &Schema) {
    let object = object.narrow(&entry.value);
    let writable = sent(request, &object).1;
    let names = object.names();
    let Some(fields) = entry.value.as_object_mut() else {
        return;
    };
    for parameter in request.route.parameters.iter().rev() {
        let field =
            match request.route.is_item() && request.route.parameters.last() == Some(parameter) {
                true => words::field_for(parameter, &names),
                false => names
                    .iter()
                    .copied()
                    .find(|name| fold(name) == fold(parameter)),
            };
        if let Some(field) = field {
            let value = codec::typed(&object.property(field), json!(request.argument(parameter)));
            if object.property(field).admits(&value) {
                fields.entry(field).or_insert(value);
            }
        }
    }
    let returned = request.document.payload(request.route);
    let is_map = names.is_empty() && object.get("additionalProperties").is_object();
    let in_path = request
        .route
        .parameters
        .iter()
        .filter_map(|name| Some((name.clone(), request.argument(name)?)));
    for (name, text) in in_path.chain(request.query.iter().cloned()) {
        if let Some(owner) = [&object, &returned]
            .into_iter()
            .find(|schema| schema.has(&name))
            && !is_map
        {
            let value = codec::typed(&owner.property(&name), json!(text));
            if owner.property(&name).admits(&value) {
                fields.entry(name).or_insert(value);
            }
        }
    }
    let mut sampler = Sampler::new(entry.serial);
    let mut pending = Map::new();
    for name in names {
        let property = object.property(name);
        // The server chooses among the values that a client could have sent.
        if object.requires(name)
            && property.values().is_empty()
            && property.get("default").is_null()
            && let Some(first) = writable.property(name).values().first()
            && property.admits(first)
        {
            fields.entry(name).or_insert_with(|| first.clone());
        }
        if fields.contains_key(name) || writable.has(name) && !property.flag("readOnly") {
            continue;
        }
        if words::is_status(name) && sample::word(&property, words::FINAL).is_some() {
            pending.extend(
                sample::word(&property, words::TRANSITIONAL).map(|word| (name.to_owned(), word)),
            );
        } else if name == "done" {
            pending.insert(name.to_owned(), json!(false));
        }
        if words::is_status(name)
            || among(name, words::IDS)
            || among(name, "done created createdat updatedat")
        {
            fields.insert(name.to_owned(), sampler.value(&property, name));
        }
    }
    entry.pending = (!pending.is_empty()).then(|| (pending.into(), request.faults.pending_reads));
    sampler.fill(&object, &mut entry.value);
}

/// Responds with the object, or with an operation object if the document describes one.
fn finish(
    request: &Request,
    store: &mut Store,
    key: &str,
    entry: &Entry,
    object: &Schema,
    created: bool,
) -> Reply {
    let document = request.document;
    let returned = document.payload(request.route);
    let names = returned.names();
    let (status, response) = request.route.success(created);
    let header = members(&response["headers"])
        .map(|(name, _)| name.as_str())
        .find(|name| fold(name).contains("operation"));
    let poll = document
        .routes
        .iter()
        .filter(|route| document.polls(route))
        .find(|route| {
            let refers =
                |id: &String| !among(id, words::IDS) && !object.has(id) && returned.has(id);
            header.is_some()
                || route.parameters.last().is_some_and(refers)
                || !names.is_empty() && document.payload(route).names() == names
        });
    let Some((poll, parameter)) = poll.and_then(|poll| Some((poll, poll.parameters.last()?)))
    else {
        let reply = respond::object(request, entry, object, created);
        let locates = created || status == 202 && request.route.verb != Verb::Delete;
        return if locates && request.may_send_header("location", created) {
            reply.with("location", request.url(key))
        } else {
            reply
        };
    };
    let schema = document.payload(poll);
    let mut operation = Entry {
        value: json!({"response": entry.value, "result": entry.value}),
        ..store.new_entry("")
    };
    for name in schema.names().into_iter().chain(names) {
        let subject = [
            "resource",
            "target",
            "entity",
            &words::stem(request.route.noun()),
        ]
        .iter()
        .any(|word| fold(name).starts_with(word));
        if subject && fold(name).ends_with("id") {
            operation.value[name] = json!(codec::decode(split(key).1));
        }
    }
    let id = identify(
        request,
        &mut operation,
        &schema,
        parameter,
        poll.parameter(parameter),
    );
    let parents = request
        .arguments
        .iter()
        .cloned()
        .chain(std::iter::repeat(split(key).1.to_owned()));
    let path = poll.expand(
        &parents
            .take(poll.parameters.len() - 1)
            .chain([id])
            .collect::<Vec<_>>(),
    );
    complete(request, &mut operation, &schema);
    let reply = match returned.names() == object.names() {
        true => respond::object(request, entry, object, created),
        false => respond::object(request, &operation, &returned, created),
    };
    store.operations.insert(path.clone(), operation);
    match header.or(request
        .may_send_header("location", created)
        .then_some("location"))
    {
        Some(name) => reply.with(name, request.url(&path)),
        None => reply,
    }
}

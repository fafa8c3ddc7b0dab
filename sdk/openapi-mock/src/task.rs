//! Responds to a write on the mock. If the document describes asynchronous operations, it also stores a *task*: the
//! operation object that the client polls afterwards.

use crate::description::is_target;
use crate::document::Index;
use crate::progress::States;
use crate::request::Request;
use crate::respond::{self, Reply};
use crate::route::{Route, Verb, split};
use crate::sample::{self, Sampler};
use crate::schema::{Schema, members};
use crate::store::{Entry, Store};
use crate::words::{self, among, fold};
use crate::{codec, complete, envelope, patch, write};
use serde_json::{Map, Value, json};
use tfsdk_conventions::collections::IntoMap;

const LINKS: [&str; 5] = ["url", "uri", "href", "link", "self"];
const TASKS: [&str; 6] = ["status", "task", "operation", "job", "poll", "monitor"];
const SUCCESSES: &str = "succeeded success successful completed complete done finished";

/// An object that a request has written.
pub struct Written<'a> {
    pub key: &'a str,
    pub entry: &'a Entry,
    pub schema: &'a Schema<'a>,
    pub is_new: bool,
}

/// Responds with the object, or with an operation object if the document describes one.
pub fn finish(request: &Request, store: &mut Store, written: &Written) -> Reply {
    let (document, is_new) = (request.document, written.is_new);
    let (status, response) = request.route.success(is_new);
    let (body, returned) = (document.body(response), document.payload(request.route));
    let header = operation_header(response);
    let polls = || polls_for(request);
    let with_object = || respond::object(request, written.entry, written.schema, is_new);
    let may_locate = request.may_send_header("location", is_new);

    let Some(poll) = polls().find(|poll| header.is_some() || returns_task(request, poll, written))
    else {
        let mut reply = with_object();
        let mentioned = polls().filter(|poll| mentions(&body, poll, written.schema));
        if let Some(poll) = mentioned.min_by_key(|poll| (poll.parameters.len(), poll.shape.len())) {
            let task = Task::start(request, store, poll, written);
            task.describe(&body, &mut reply, false);
            store.progress.announce(&task.path, &mut reply);
        }
        let locates = is_new || status == 202 && request.route.verb != Verb::Delete;
        return match locates && may_locate {
            true => reply.with("location", request.url(written.key)),
            false => reply,
        };
    };
    let task = Task::start(request, store, poll, written);
    let is_task = returned.names() != written.schema.names();
    let mut reply = match is_task {
        true => respond::object(request, &task.entry, &returned, is_new),
        false => with_object(),
    };
    task.describe(&body, &mut reply, is_task);
    store.progress.announce(&task.path, &mut reply);
    match header.or(may_locate.then_some("location")) {
        Some(name) => reply.with(name, request.url(&task.path)),
        None => reply,
    }
}

/// Whether [`finish`] responds with an operation object, or with its URL in a header.
pub fn is_returned(request: &Request, written: &Written) -> bool {
    let has_header = operation_header(request.route.success(written.is_new).1).is_some();
    let mut polls = polls_for(request);
    polls.any(|poll| has_header || returns_task(request, poll, written))
}

/// The fault of a request that addresses an object by the id of a task, which the client has never polled.
pub fn mistaken_id(
    request: &Request,
    store: &Store,
    is_polled: impl Fn(&str) -> bool,
) -> Option<String> {
    let id = request
        .arguments
        .last()
        .filter(|_| request.route.is_item())?;
    let mut tasks = store.operations.keys();
    let task = tasks.find(|path| split(path).1 == id && !is_polled(path))?;
    let is_object = store.find(request).is_some() || store.deleted.contains(&request.path);
    if is_object || request.document.polls(request.route) {
        return None;
    }
    Some(format!(
        "`{id}` is the id of the task at `{task}`, and not of an object"
    ))
}

/// Whether `read` returns work that can succeed, as a write to another collection does too.
pub fn is_shared_result(document: &Index, read: &Route) -> bool {
    let task = document.payload(read);
    let names = task.names();
    let mut states = names.iter().filter(|name| words::is_status(name));
    let can_succeed = states.any(|name| sample::word(&task.property(name), SUCCESSES).is_some());
    let collection = split(&read.shape).0;
    let mut writes = document
        .routes
        .iter()
        .filter(|route| route.verb != Verb::Get && !route.shape.starts_with(collection));
    can_succeed
        && writes.any(|write| {
            document.payload(write).names() == names && !returns_own_object(document, write)
        })
}

/// Whether the response of `write` is the written object: the request takes each of its properties, or the item has them.
/// Another read with these properties, such as one by a UUID, is then no task.
fn returns_own_object(document: &Index, write: &Route) -> bool {
    let returned = document.payload(write).names();
    let has_all = |schema: Schema| returned.iter().all(|name| schema.has(name));
    let item = if write.is_item() {
        Some(write)
    } else {
        document.child(write)
    };
    let read = item.and_then(|item| document.route(Verb::Get, &item.shape));
    has_all(document.body(&write.operation["requestBody"]))
        || read.is_some_and(|read| has_all(document.payload(read)))
}

/// The routes that may read a task of this write. Objects that users edit are no tasks, although `/v1/actions/{id}` may
/// only read the to-do items that `/v2/actions` writes.
fn polls_for<'a>(request: &Request<'a>) -> impl Iterator<Item = &'a Route> {
    let (document, route) = (request.document, request.route);
    let item = document.child(route).unwrap_or(route);
    let is_edited = [Verb::Put, Verb::Patch]
        .into_iter()
        .any(|verb| item.is_item() && document.route(verb, &item.shape).is_some());
    let polls = document.polled();
    polls.filter(move |poll| !is_edited || poll.noun() != item.noun())
}

fn operation_header(response: &Value) -> Option<&str> {
    let mut names = members(&response["headers"]).map(|(name, _)| name.as_str());
    names.find(|name| fold(name).contains("operation"))
}

/// Whether the write's response is the task that the route `poll` returns, or has its id.
fn returns_task(request: &Request, poll: &Route, written: &Written) -> bool {
    let returned = request.document.payload(request.route);
    let names = returned.names();
    let refers =
        |id: &String| !among(id, words::IDS) && !written.schema.has(id) && returned.has(id);
    poll.parameters.last().is_some_and(refers)
        || !names.is_empty() && request.document.payload(poll).names() == names
}

/// Whether a response has a section for the task of `poll`, or a link to it, that the object lacks.
fn mentions(body: &Schema, poll: &Route, object: &Schema) -> bool {
    let mut names = body.names().into_iter().filter(|name| !object.has(name));
    names.any(|name| {
        is_section(name, poll)
            || is_link(name) && names_task(name)
            || among(name, "links") && body.property(name).names().into_iter().any(names_task)
    })
}

fn is_section(name: &str, poll: &Route) -> bool {
    words::stem(name) == words::stem(poll.noun())
}

fn is_link(name: &str) -> bool {
    LINKS.iter().any(|word| fold(name).ends_with(word))
}

fn names_task(name: &str) -> bool {
    TASKS.iter().any(|word| fold(name).starts_with(word))
}

/// The properties of a task that are named after the object that it works on, with that object's id or URL: `target.id`,
/// `buoy_id`, `resourceUrl`. An `assignee` with an id is not among them.
fn target_of(request: &Request, schema: &Schema, written: &Written) -> Map<String, Value> {
    let id = json!(codec::decode(split(written.key).1));
    let noun = words::stem(request.route.noun());
    let is_owner = |name: &str| is_target(name) || words::stem(name) == noun;
    let value_of = |name: &str, property: &Schema, suffix: &str| match among(suffix, words::IDS) {
        true => Some(codec::typed(property, id.clone())),
        false => is_link(name).then(|| json!(request.url(written.key))),
    };
    let values = schema.names().into_iter().filter_map(|name| {
        let property = schema.property(name);
        if is_owner(name) {
            let members = property.names().into_iter().filter_map(|own| {
                Some((own.to_owned(), value_of(own, &property.property(own), own)?))
            });
            let section: Map<_, _> = members.into_map();
            return (!section.is_empty()).then(|| (name.to_owned(), section.into()));
        }
        let folded = fold(name);
        let mut suffixes = words::IDS.split(' ').chain(LINKS);
        let suffix = suffixes.find(|end| folded.strip_suffix(end).is_some_and(is_owner))?;
        Some((name.to_owned(), value_of(name, &property, suffix)?))
    });
    values.collect()
}

/// What a task with `schema` says about the object: its target, also in a section such as `outcome`, and its result.
fn about_object(request: &Request, schema: &Schema, written: &Written) -> Map<String, Value> {
    let mut task = target_of(request, schema, written);
    for name in schema.names() {
        let inner = target_of(request, &schema.property(name), written);
        let mut section = task.remove(name).unwrap_or_default();
        if matches!(name, "response" | "result") {
            section.clone_from(&written.entry.value);
        }
        if !inner.is_empty() {
            patch::merge(&mut section, &inner.into());
        }
        if !section.is_null() {
            task.insert(name.to_owned(), section);
        }
    }
    task
}

/// The states of the task that `poll` returns.
fn states_of(document: &Index, poll: &Route) -> States {
    let (body, task) = (document.body(poll.success(false).1), document.payload(poll));
    let mut at = document.undocumented_envelope().to_owned();
    if body.names() != task.names() {
        at.extend(
            envelope::around(&body, &task)
                .iter()
                .map(|name| format!("/{name}")),
        );
    }
    States::by_document(&task, &at)
}

/// A stored operation object.
struct Task<'a> {
    request: &'a Request<'a>,
    poll: &'a Route,
    path: String,
    entry: Entry,
}

impl<'a> Task<'a> {
    fn start(request: &'a Request, store: &mut Store, poll: &'a Route, written: &Written) -> Self {
        let (document, object_id) = (request.document, split(written.key).1);
        let schema = document.payload(poll);
        let mut value = target_of(request, &document.payload(request.route), written);
        value.extend(about_object(request, &schema, written));
        let mut entry = Entry {
            value: value.into(),
            ..store.new_entry("")
        };
        let parents = request.arguments.iter().cloned();
        let mut values: Vec<_> = parents
            .chain(std::iter::repeat(object_id.to_owned()))
            .take(poll.parameters.len().saturating_sub(1))
            .collect();
        values.extend(
            poll.parameters.last().map(|name| {
                write::identify(request, &mut entry, &schema, name, poll.parameter(name))
            }),
        );
        let path = poll.expand(&values);
        complete::new_object(request, &mut entry, &schema);
        store.operations.insert(path.clone(), entry.clone());
        // The task may be the object itself, and the fault `pending_reads` has its own count of polls.
        if schema.names() != written.schema.names() && request.faults.pending_reads == 0 {
            store.progress.start(&path, states_of(document, poll));
        }
        Self {
            request,
            poll,
            path,
            entry,
        }
    }

    /// Makes the links and the task's section in a response refer to this task.
    fn describe(&self, schema: &Schema, reply: &mut Reply, is_task: bool) {
        let Ok(mut body) = serde_json::from_str::<Value>(&reply.body) else {
            return;
        };
        if let Some(documented) = body.pointer_mut(self.request.document.undocumented_envelope()) {
            self.refer(schema, documented, is_task, 2);
        }
        reply.body = body.to_string();
    }

    /// `is_task` if the value describes the task, so that its own link is the task's.
    fn refer(&self, schema: &Schema, value: &mut Value, is_task: bool, depth: usize) {
        let Some(fields) = value.as_object_mut() else {
            return;
        };
        for name in schema.names() {
            let property = schema.property(name);
            let is_own = is_task && LINKS.contains(&fold(name).as_str());
            let is_about = names_task(name) && (is_link(name) || !schema.has("id") && depth < 2);
            let is_section = is_section(name, self.poll);
            if property.kind() == "string" && property.values().is_empty() && (is_own || is_about) {
                fields.insert(name.to_owned(), json!(self.link(&property)));
            } else if property.kind() == "object"
                && depth > 0
                && (is_section || is_own || is_about || among(name, "links"))
            {
                let inner = fields.entry(name).or_insert(json!({}));
                if is_section && inner.is_object() {
                    self.identify(&property, inner);
                }
                Sampler::new(self.entry.serial).fill(&property, inner);
                self.refer(
                    &property,
                    inner,
                    is_task || is_section || is_about,
                    depth - 1,
                );
            }
        }
    }

    fn identify(&self, schema: &Schema, section: &mut Value) {
        let parameter = self.poll.parameters.last();
        if let Some(field) = parameter.and_then(|name| words::field_for(name, &schema.names())) {
            let id = codec::decode(split(&self.path).1);
            section[field] = codec::typed(&schema.property(field), json!(id));
        }
    }

    /// A path if the schema wants a relative reference, and otherwise a URL.
    fn link(&self, schema: &Schema) -> String {
        let pattern = schema.get("pattern").as_str().unwrap_or_default();
        match pattern.starts_with("^/") || pattern.starts_with("^\\/") {
            true => self.path.clone(),
            false => self.request.url(&self.path),
        }
    }
}

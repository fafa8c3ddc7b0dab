//! Responds to a write on the mock. If the document describes asynchronous operations, it also stores a *task*: the
//! operation object that the client polls afterwards.

use crate::document::Index;
use crate::request::Request;
use crate::respond::{self, Reply};
use crate::route::{Route, Verb, split};
use crate::sample::{self, Sampler};
use crate::schema::{Schema, members};
use crate::store::{Entry, Store};
use crate::words::{self, among, fold};
use crate::{codec, complete, write};
use serde_json::{Value, json};

const LINKS: [&str; 5] = ["url", "uri", "href", "link", "self"];
const TASKS: [&str; 6] = ["status", "task", "operation", "job", "poll", "monitor"];
const SUCCESSES: &str = "succeeded success successful completed complete done finished";
const TARGETS: &str = "entity object reference resource subject target";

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
    let polls = || document.polled();
    let with_object = || respond::object(request, written.entry, written.schema, is_new);
    let may_locate = request.may_send_header("location", is_new);

    let Some(poll) = polls().find(|poll| header.is_some() || returns_task(request, poll, written))
    else {
        let mut reply = with_object();
        let mentioned = polls().filter(|poll| mentions(&body, poll, written.schema));
        if let Some(poll) = mentioned.min_by_key(|poll| (poll.parameters.len(), poll.shape.len())) {
            Task::start(request, store, poll, written).describe(&body, &mut reply, false);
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
    match header.or(may_locate.then_some("location")) {
        Some(name) => reply.with(name, request.url(&task.path)),
        None => reply,
    }
}

/// Whether [`finish`] responds with an operation object, or with its URL in a header.
pub fn is_returned(request: &Request, written: &Written) -> bool {
    let has_header = operation_header(request.route.success(written.is_new).1).is_some();
    let mut polls = request.document.polled();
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
    can_succeed && writes.any(|write| document.payload(write).names() == names)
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

/// Fills the section of a task that has the id or the URL of the object that it works on.
fn name_target(request: &Request, schema: &Schema, written: &Written, task: &mut Value) {
    let id = json!(codec::decode(split(written.key).1));
    let mut sections = schema.names();
    sections.retain(|name| schema.property(name).has("id") && task[name].is_null());
    if sections.len() > 1 {
        sections.retain(|name| among(name, TARGETS));
    }
    for name in sections {
        let section = schema.property(name);
        task[name] = json!({"id": codec::typed(&section.property("id"), id.clone())});
        for link in section.names().into_iter().filter(|link| is_link(link)) {
            task[name][link] = json!(request.url(written.key));
        }
    }
    for name in schema.names().into_iter().filter(|name| is_link(name)) {
        if TARGETS.split(' ').any(|word| fold(name).starts_with(word)) {
            task[name] = json!(request.url(written.key));
        }
    }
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
        let mut entry = Entry {
            value: json!({"response": written.entry.value, "result": written.entry.value}),
            ..store.new_entry("")
        };
        let subjects = [
            "resource",
            "target",
            "entity",
            &words::stem(request.route.noun()),
        ];
        for name in [schema.names(), document.payload(request.route).names()].concat() {
            let folded = fold(name);
            if subjects.iter().any(|word| folded.starts_with(word)) && folded.ends_with("id") {
                entry.value[name] = json!(codec::decode(object_id));
            }
        }
        name_target(request, &schema, written, &mut entry.value);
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

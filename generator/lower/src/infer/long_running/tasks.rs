//! Recognises the tasks of an API by their structure: a write returns an object that is not the written one, and that a
//! `GET` returns by its id, with a state. Users neither create nor edit such objects.
//!
//! `POST /buoys` and `GET /tasks/{id}` both return `{id, state, target: {id}}`, so the provider polls `/tasks/{id}`
//! until `state` is `success`, and the new buoy's id is at `target.id`. A *receipt* such as `{taskId}` has only
//! the task's id.

use super::outcomes::Outcomes;
use super::{Authorship, target};
use crate::infer::wording::has_status;
use crate::infer::{flat, json_pointer, key};
use crate::model::{LifeStep, Sign, Wait};
use crate::naming::{fold, singular};
use crate::openapi::{Api, Method, Operation, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::status::TASK_NOUNS;
use tfsdk_conventions::{Template, id};

/// A task in the response to a write.
#[derive(Clone, Debug)]
pub struct Task {
    /// Its `result` is set only if the response lacks the object.
    pub wait: Wait,
    /// Whether the response has nothing of the written object.
    pub is_alone: bool,
    /// The JSON pointer at which the response already has the object's id.
    pub object_id: Option<String>,
    /// What the document leaves open, as the end of a sentence.
    pub doubt: Option<String>,
    /// Whether the API calls it a task, a job or the like.
    pub is_named: bool,
}

/// A part of a response that may be a task.
struct Section {
    /// Its property path; empty for the whole response.
    path: Vec<String>,
    schema: Rc<Schema>,
    /// Whether the write evidently starts it, so that it is a task even if users can start others.
    is_started: bool,
}

/// An operation that reads one task.
struct Poll<'a> {
    operation: &'a Operation,
    /// The task's envelope, such as `action.`.
    envelope: String,
    task: Rc<Schema>,
    outcomes: Outcomes,
}

/// The tasks that `call` returns. `object` is the schema of the object that it writes.
pub fn find(api: &Api, call: &Operation, object: &Schema) -> Vec<Task> {
    let mut sections = sections(api, call, object);
    let Some(response) = call.success().map(|schema| flat(api, schema)) else {
        return Vec::new();
    };
    // Beside an id, a `job` may be what the object belongs to.
    let may_start = has_status(call, "202") || response.property("id").is_none();
    let is_receipt = may_start
        && id_of(&response)
            .is_some_and(|id| noun_in(id).is_some() && object.property(id).is_none());
    if is_receipt && sections.iter().all(|section| !section.path.is_empty()) {
        sections.push(Section::new(Vec::new(), response.clone()));
    }
    let tasks = sections.into_iter().filter_map(|mut section| {
        section.is_started =
            may_start && (is_named_task(&section) || is_receipt && section.path.is_empty());
        let poll = poll_of(api, call, &section)
            .filter(|poll| !is_edited_by(api, call, poll) && !is_own_status(api, call, &section))?;
        let result = target::named(api, &poll.task, &own_noun(call));
        // A receipt may come with the object.
        let has_object =
            is_receipt && section.path.is_empty() && !is_part_of(&response, &poll.task);
        let is_whole = section.path.is_empty() && !has_object;
        task(api, call, object, (&section, is_whole), &poll, result)
    });
    tasks.collect()
}

impl Section {
    fn new(path: Vec<String>, schema: Rc<Schema>) -> Self {
        Self {
            path,
            schema,
            is_started: false,
        }
    }
}

/// The path of the collection that `call` writes to, such as `/v2/actions` for `PUT /v2/actions/{id}`.
fn own_collection(call: &Operation) -> &str {
    collection(call).unwrap_or(call.path.trim_end_matches('/'))
}

fn own_noun(call: &Operation) -> String {
    singular(&fold(
        own_collection(call).rsplit('/').next().unwrap_or_default(),
    ))
}

/// Whether users edit what `poll` reads at the path of `call`, as they do a to-do item in a later version of the API.
fn is_edited_by(api: &Api, call: &Operation, poll: &Poll<'_>) -> bool {
    let item = key(&format!("{}/{{}}", own_collection(call)));
    let is_edit = |one: &Operation| {
        matches!(one.method, Method::Put | Method::Patch) && key(&one.path) == item
    };
    own_noun(call) == collection_noun(poll.operation) && api.operations.iter().any(is_edit)
}

/// Whether the write returns what `GET /kilns/{id}/status` does: the status of its object, whose `id` is no task's.
fn is_own_status(api: &Api, call: &Operation, section: &Section) -> bool {
    let own = key(&format!("{}/status", call.path));
    let returns_it = |one: &Operation| {
        one.method == Method::Get
            && key(&one.path) == own
            && one
                .success()
                .is_some_and(|schema| flat(api, schema).position == section.schema.position)
    };
    !section.is_started && super::starting_with(api, &call.path).iter().any(returns_it)
}

/// The task that the mapping describes by `wait`, if `call` returns it.
pub fn stated(api: &Api, call: &Operation, object: &Schema, wait: &Wait) -> Option<Task> {
    let place = match &wait.sign {
        Sign::Attribute(_) | Sign::Gone => return None,
        Sign::Header(name) => return in_header(api, call, object, name, wait),
        Sign::Answer(place) => place.as_str(),
        Sign::Path(path) => Template::new(path).parameters().last()?,
    };
    let mut path = Vec::from_iter(place.trim_start_matches('/').split(['.', '/']));
    let pointer = json_pointer::of(&path).replace("/*", "/0");
    json_pointer::schema_at(api, call.success()?, &pointer)?;
    let name = path.pop()?;
    let path = Vec::from_iter(path.into_iter().map(str::to_owned));
    let response = flat(api, call.success()?);
    let is_own_key = path.is_empty() && id::KEYS.contains(&fold(name).as_str());
    if is_own_key && !is_task_of(api, &response, object, wait) {
        return None;
    }
    let is_alone = is_own_key || lacks_object(api, &response, object, &path);
    Some(completed(api, call, wait.clone(), &path, is_alone))
}

/// `Location` is the URL of a task only beside a 202.
fn in_header(
    api: &Api,
    call: &Operation,
    object: &Schema,
    name: &str,
    wait: &Wait,
) -> Option<Task> {
    let is_accepted = call.responses.iter().any(|one| one.status == "202");
    if name.eq_ignore_ascii_case("location") && !is_accepted {
        return None;
    }
    let response = call.success().map(|schema| flat(api, schema));
    let is_alone = response.is_none_or(|response| !is_object(&response, object));
    Some(completed(
        api,
        call,
        wait.clone(),
        &[],
        is_alone && is_accepted,
    ))
}

/// Whether a response with a plain `id` is the task that `wait` polls, and not an object.
fn is_task_of(api: &Api, response: &Schema, object: &Schema, wait: &Wait) -> bool {
    let documented = match &wait.sign {
        Sign::Path(path) => api
            .operations
            .iter()
            .find(|one| one.method == Method::Get && key(&one.path) == key(path)),
        _ => None,
    };
    match documented.and_then(|poll| polled(api, poll)) {
        Some((_, task)) => is_part_of(response, &task) && !is_part_of(&task, object),
        None => !is_object(response, object),
    }
}

/// The response, unless it is the object, and its objects down to the second level that the object does not have.
fn sections(api: &Api, call: &Operation, object: &Schema) -> Vec<Section> {
    const DEEPEST: usize = 2;
    let Some(response) = call.success() else {
        return Vec::new();
    };
    let mut all = vec![Section::new(Vec::new(), flat(api, response))];
    let mut next = 0;
    while let Some(outer) = all.get(next) {
        next += 1;
        let is_wrapped_object = !outer.path.is_empty() && is_part_of(object, &outer.schema);
        if outer.path.len() >= DEEPEST || is_wrapped_object && !object.properties().is_empty() {
            continue;
        }
        let inner = inner_sections(api, outer, object);
        all.extend(inner);
    }
    all.retain(|one| id_of(&one.schema).is_some());
    all.retain(|one| {
        is_named_task(one)
            || Outcomes::of(api, &one.schema).is_some() && !is_part_of(&one.schema, object)
    });
    all
}

fn inner_sections(api: &Api, outer: &Section, object: &Schema) -> Vec<Section> {
    let mut all = Vec::new();
    for property in outer.schema.properties() {
        if object.property(&property.name).is_some() {
            continue;
        }
        let mut path = [&outer.path[..], std::slice::from_ref(&property.name)].concat();
        let mut schema = flat(api, &property.schema);
        if let Shape::Array(Some(element)) = &schema.shape {
            path.push("*".to_owned());
            schema = flat(api, element);
        }
        if !schema.properties().is_empty() {
            all.push(Section::new(path, schema));
        }
    }
    all
}

/// Whether it is `action` or an element of `actions`.
fn is_named_task(section: &Section) -> bool {
    noun_of(section).is_some_and(|noun| TASK_NOUNS.contains(&noun.as_str()))
}

fn noun_of(section: &Section) -> Option<String> {
    let name = section.path.iter().rfind(|step| *step != "*")?;
    Some(singular(&fold(name)))
}

/// The property that identifies a task: `id`, `task_id`, or else `name`.
fn id_of(task: &Schema) -> Option<&str> {
    let named = |is_wanted: &dyn Fn(&str) -> bool| {
        let mut names = task.properties().iter().map(|one| one.name.as_str());
        names.find(|name| is_wanted(&fold(name)))
    };
    named(&|name| noun_in(name).is_some())
        .or_else(|| named(&|name| id::ASSIGNED.contains(&name)))
        .or_else(|| named(&|name| name == "name"))
}

/// `job` for `jobId`.
fn noun_in(id: &str) -> Option<&'static str> {
    let id = fold(id);
    let has_id = |noun: &&str| {
        id.strip_prefix(*noun)
            .is_some_and(|rest| id::ASSIGNED.contains(&rest))
    };
    TASK_NOUNS.iter().copied().find(has_id)
}

/// Whether `whole` has every property of `part`.
fn is_part_of(part: &Schema, whole: &Schema) -> bool {
    let mut properties = part.properties().iter();
    properties.all(|one| whole.property(&one.name).is_some())
}

/// Whether most properties of `response` are those of the object.
fn is_object(response: &Schema, object: &Schema) -> bool {
    let all = response.properties();
    let shared = all
        .iter()
        .filter(|one| object.property(&one.name).is_some());
    2 * shared.count() > all.len()
}

/// Whether a response has neither the object nor its id beside the task at `path`.
fn lacks_object(api: &Api, response: &Schema, object: &Schema, path: &[String]) -> bool {
    for property in response.properties() {
        let mut schema = flat(api, &property.schema);
        if let Some(element) = schema.element() {
            schema = flat(api, element);
        }
        let has_object = match path {
            [own, inner @ ..] if *own == property.name => {
                let is_task = inner.iter().all(|step| step == "*");
                !is_task && !lacks_object(api, &schema, object, inner)
            }
            _ => {
                id::ASSIGNED.contains(&fold(&property.name).as_str()) || is_object(&schema, object)
            }
        };
        if has_object {
            return false;
        }
    }
    !is_object(response, object)
}

/// The task in the response of `poll`, with its envelope.
fn polled(api: &Api, poll: &Operation) -> Option<(String, Rc<Schema>)> {
    let response = flat(api, poll.success()?);
    if Outcomes::of(api, &response).is_some() {
        return Some((String::new(), response));
    }
    response.properties().iter().find_map(|property| {
        let inner = flat(api, &property.schema);
        Outcomes::of(api, &inner)?;
        id_of(&inner)?;
        Some((format!("{}.", property.name), inner))
    })
}

/// The path of the collection that `poll` reads from, such as `/v2/tasks` for `/v2/tasks/{id}/status`.
pub(super) fn collection(poll: &Operation) -> Option<&str> {
    let item = poll.path.trim_end_matches('/');
    let item = item.strip_suffix("/status").unwrap_or(item);
    let (collection, last) = item.rsplit_once('/')?;
    (last.starts_with('{') && last.ends_with('}')).then_some(collection)
}

pub(super) fn collection_noun(poll: &Operation) -> String {
    let name = collection(poll).and_then(|path| path.rsplit('/').next());
    singular(&fold(name.unwrap_or_default()))
}

/// The operation that reads the tasks of `section`. Of several, that with the shortest path serves most writes.
fn poll_of<'a>(api: &'a Api, call: &Operation, section: &Section) -> Option<Poll<'a>> {
    let reads = api
        .operations
        .iter()
        .filter(|one| one.method == Method::Get);
    let mut polls = Vec::from_iter(reads.filter_map(|one| as_poll(api, call, one, section)));
    if polls.len() > 1 {
        polls.retain(|poll| is_beside(poll.operation, call, section));
    }
    polls.retain(|poll| has_parents(poll.operation, call, section));
    polls.into_iter().min_by_key(|Poll { operation, .. }| {
        let url = |one: &Operation| one.servers.first().map(|server| server.url.clone());
        let is_elsewhere = url(operation) != url(call);
        (
            is_elsewhere,
            operation.deprecated,
            operation.path.split('/').count(),
        )
    })
}

fn as_poll<'a>(
    api: &Api,
    call: &Operation,
    operation: &'a Operation,
    section: &Section,
) -> Option<Poll<'a>> {
    let collection = collection(operation)?;
    let (envelope, task) = polled(api, operation)?;
    let outcomes = Outcomes::of(api, &task)?;
    let noun = collection_noun(operation);
    let is_same =
        is_part_of(&section.schema, &task) && section.schema.property(&outcomes.field).is_some();
    let is_receipt = section.is_started && id_of(&section.schema).and_then(noun_in) == Some(&noun);
    let is_named = is_receipt || is_named_task(section) && noun_of(section) == Some(noun.clone());
    // A status without a documented success is that of any object.
    let ends = !outcomes.done.is_empty() || TASK_NOUNS.iter().any(|word| noun.ends_with(word));
    if !(is_same || is_named) || !ends {
        return None;
    }
    let is_started = section.is_started
        && is_named
        && !call.path.starts_with(collection)
        && (has_status(call, "202") || Authorship::of(api, operation) != Authorship::Edited);
    if !is_started && is_written_by_users(api, collection) {
        return None;
    }
    Some(Poll {
        operation,
        envelope,
        task,
        outcomes,
    })
}

pub(super) fn is_written_by_users(api: &Api, collection: &str) -> bool {
    let near = super::starting_with(api, Template::new(collection).prefix());
    let collection = key(collection);
    let item = format!("{collection}/{{}}");
    near.iter().any(|one| match one.method {
        Method::Post => key(&one.path) == collection,
        Method::Put | Method::Patch => key(&one.path) == item,
        _ => false,
    })
}

/// The segments of the poll's path before its collection, each with the segment of the write's path in its place.
fn parents<'a>(poll: &'a Operation, call: &'a Operation) -> Vec<(&'a str, &'a str)> {
    let base = collection(poll).and_then(|path| path.rsplit_once('/'));
    let own = call.path.split('/').chain(std::iter::repeat(""));
    Vec::from_iter(base.unwrap_or_default().0.split('/').zip(own))
}

/// Whether the poll is below the same parents as the write: `/servers/actions/{id}` is not for volumes.
fn is_beside(poll: &Operation, call: &Operation, section: &Section) -> bool {
    let mut segments = parents(poll, call).into_iter();
    segments.all(|(wanted, own)| wanted == own || is_filled(wanted, own, section))
}

/// Whether each parent of the task has a value.
fn has_parents(poll: &Operation, call: &Operation, section: &Section) -> bool {
    let segments = parents(poll, call);
    let has_none = segments.iter().all(|(wanted, _)| !wanted.contains('{'));
    has_none || is_beside(poll, call, section)
}

fn is_filled(segment: &str, own: &str, section: &Section) -> bool {
    segment.starts_with('{') && (own.starts_with('{') || parent_in(segment, section).is_some())
}

/// The property of the task with the value of a parent's segment, such as `projectId` for `{project_id}`.
fn parent_in<'a>(segment: &str, section: &'a Section) -> Option<&'a str> {
    let mut names = section
        .schema
        .properties()
        .iter()
        .map(|one| one.name.as_str());
    names.find(|name| fold(name) == fold(segment) && Some(*name) != id_of(&section.schema))
}

/// The poll's path with the places of its parameters in the write's response, such as `/actions/{action.id}`.
fn url(poll: &Operation, call: &Operation, section: &Section) -> Option<String> {
    let placeholder = |name: &str| {
        let steps = section.path.iter().map(String::as_str).chain([name]);
        format!("{{{}}}", Vec::from_iter(steps).join("."))
    };
    let mut segments = Vec::from_iter(poll.path.split('/').map(str::to_owned));
    let last = segments.iter().rposition(|one| one.starts_with('{'))?;
    let own = parent_in(&segments[last], section).or(id_of(&section.schema))?;
    segments[last] = placeholder(own);
    for (segment, (_, own)) in segments.iter_mut().zip(parents(poll, call)) {
        if segment.starts_with('{') && !own.starts_with('{') {
            *segment = placeholder(parent_in(segment, section)?);
        }
    }
    Some(segments.join("/"))
}

/// `is_whole` says that the response is nothing but the task. `result` is the place of the object in the task.
fn task(
    api: &Api,
    call: &Operation,
    object: &Schema,
    (section, is_whole): (&Section, bool),
    poll: &Poll<'_>,
    result: Option<String>,
) -> Option<Task> {
    // Many objects have an `id` and a `status` too, but a `task_id` is not theirs.
    let has_named_id = section.is_started && id_of(&section.schema).and_then(noun_in).is_some();
    if !has_named_id && !object.properties().is_empty() && is_part_of(&poll.task, object) {
        return None;
    }
    let inside = |name: &str| format!("{}{name}", poll.envelope);
    let outcomes = &poll.outcomes;
    let wait = Wait {
        after: vec![LifeStep::Create, LifeStep::Update, LifeStep::Delete],
        sign: Sign::Path(url(poll.operation, call, section)?),
        // Without documented states, the runtime recognises the usual ones.
        field: match outcomes.done.is_empty() {
            true => String::new(),
            false => inside(&outcomes.field),
        },
        done: outcomes.done.clone(),
        fail: outcomes.fail.clone(),
        outcome: outcomes.outcome.as_deref().map(inside).unwrap_or_default(),
        success: outcomes.success.clone(),
        message: outcomes.message.as_deref().map(inside).unwrap_or_default(),
        error: outcomes.error.as_deref().map(inside).unwrap_or_default(),
        result: result.as_deref().map(inside).unwrap_or_default(),
        every: None,
        delay: None,
    };
    let response = flat(api, call.success()?);
    let is_alone = is_whole || lacks_object(api, &response, object, &section.path);
    Some(Task {
        doubt: outcomes.doubt(),
        is_named: TASK_NOUNS.contains(&collection_noun(poll.operation).as_str()),
        ..completed(api, call, wait, &section.path, is_alone)
    })
}

/// The task at `path` in the response of `call`.
fn completed(api: &Api, call: &Operation, mut wait: Wait, path: &[String], is_alone: bool) -> Task {
    if !is_alone {
        wait.result.clear();
    }
    Task {
        object_id: target::id_in_response(api, call, &wait.result, path),
        wait,
        is_alone,
        doubt: None,
        is_named: false,
    }
}

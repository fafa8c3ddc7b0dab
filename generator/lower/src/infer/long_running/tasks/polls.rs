//! Chooses the operation that reads a task, and fills its path from the write's response.
//!
//! ```text
//! POST /volumes                 {"action": {"id": 7, "status": "running"}}
//!
//! GET /servers/actions/{id}     below another parent
//! GET /volumes/actions/{id}     fits
//! GET /actions/{id}             fits, and is shorter: `/actions/{action.id}`
//! ```

use super::candidates::Candidate;
use super::schemas::{id_of, is_part_of};
use crate::infer::long_running::outcomes::Outcomes;
use crate::infer::long_running::{Authorship, starting_with};
use crate::infer::wording::has_status;
use crate::infer::{flat, key};
use crate::naming::{fold, singular};
use crate::openapi::{Api, Method, Operation, Schema};
use std::rc::Rc;
use tfsdk_conventions::Template;
use tfsdk_conventions::status::TASK_NOUNS;

/// An operation that reads one task.
pub struct Poll<'a> {
    pub operation: &'a Operation,
    /// The task's envelope, such as `action.`.
    pub envelope: String,
    pub task: Rc<Schema>,
    pub outcomes: Outcomes,
    /// `/v2/tasks` for `GET /v2/tasks/{id}`.
    collection: &'a str,
}

/// The poll for a `candidate` in the response of `call`. Of several, that with the shortest path serves most writes.
pub fn best<'a>(api: &'a Api, call: &Operation, candidate: &Candidate) -> Option<Poll<'a>> {
    let mut polls: Vec<_> = api
        .operations
        .iter()
        .filter_map(|operation| Poll::new(api, operation))
        .filter(|poll| poll.reads(api, call, candidate))
        .collect();
    // The only poll may be at any path that needs no values.
    let is_only = polls.len() == 1;
    polls.retain(|poll| {
        let is_reachable = is_only && !poll.has_parent_parameters(call);
        is_reachable || poll.has_parents_of(call, candidate)
    });
    polls.into_iter().min_by_key(|Poll { operation, .. }| {
        let is_elsewhere = server_of(operation) != server_of(call);
        let length = operation.path.split('/').count();
        (is_elsewhere, operation.deprecated, length)
    })
}

fn server_of(operation: &Operation) -> Option<&str> {
    operation.servers.first().map(|server| server.url.as_str())
}

impl<'a> Poll<'a> {
    /// `None` unless `operation` reads an object with a state by its id.
    fn new(api: &Api, operation: &'a Operation) -> Option<Self> {
        if operation.method != Method::Get {
            return None;
        }
        let collection = collection(operation)?;
        let (envelope, task) = task_in_response(api, operation)?;
        Some(Self {
            outcomes: Outcomes::of(api, &task)?,
            operation,
            envelope,
            task,
            collection,
        })
    }

    /// Whether it reads the `candidate` in the response of `call`, and that is a task.
    fn reads(&self, api: &Api, call: &Operation, candidate: &Candidate) -> bool {
        let noun = collection_noun(self.operation);
        let has_same_noun = candidate.noun_of_evident_id() == Some(&noun)
            || candidate.noun_of_name().as_ref() == Some(&noun);
        let has_same_schema = is_part_of(&candidate.schema, &self.task)
            && candidate.schema.property(&self.outcomes.field).is_some();
        if !has_same_noun && !has_same_schema {
            return false;
        }
        // A status without a documented success is that of any object.
        let has_task_noun = TASK_NOUNS.iter().any(|word| noun.ends_with(word));
        if self.outcomes.done.is_empty() && !has_task_noun {
            return false;
        }
        let is_started = has_same_noun && candidate.is_evident() && self.is_started_by(api, call);
        is_started || !is_written_by_users(api, self.collection)
    }

    /// `POST /servers` may start a job even if `POST /jobs` starts others. A job that users edit needs a 202 for that.
    fn is_started_by(&self, api: &Api, call: &Operation) -> bool {
        if call.path.starts_with(self.collection) {
            return false;
        }
        has_status(call, "202") || Authorship::of(api, self.operation) != Authorship::Edited
    }

    /// The segments of its path before the collection's name, each with the segment that the write's path has there.
    fn parents<'s>(&'s self, call: &'s Operation) -> impl Iterator<Item = (&'s str, &'s str)> {
        let (parents, _) = self.collection.rsplit_once('/').unwrap_or_default();
        let of_write = call.path.split('/').chain(std::iter::repeat(""));
        parents.split('/').zip(of_write)
    }

    fn has_parent_parameters(&self, call: &Operation) -> bool {
        self.parents(call).any(|(segment, _)| segment.contains('{'))
    }

    /// Whether it is below the same parents as the write. The write's path or the task must have each one's id.
    fn has_parents_of(&self, call: &Operation, candidate: &Candidate) -> bool {
        self.parents(call).all(|(segment, of_write)| {
            if is_parameter(segment) {
                is_parameter(of_write) || property_for(segment, candidate).is_some()
            } else {
                segment == of_write
            }
        })
    }

    /// Its path with the property paths of its parameters in the write's response, such as `/actions/{action.id}`.
    pub fn url(&self, call: &Operation, candidate: &Candidate) -> Option<String> {
        let placeholder = |name: &str| {
            let mut steps = candidate.path.clone();
            steps.push(name.to_owned());
            format!("{{{}}}", steps.join("."))
        };
        let mut segments: Vec<_> = self.operation.path.split('/').map(str::to_owned).collect();
        let last = segments.iter_mut().rfind(|segment| is_parameter(segment))?;
        *last = placeholder(property_for(last, candidate).or(id_of(&candidate.schema))?);
        // A parameter that the write's path has too keeps its name.
        for (segment, (_, of_write)) in segments.iter_mut().zip(self.parents(call)) {
            if is_parameter(segment) && !is_parameter(of_write) {
                *segment = placeholder(property_for(segment, candidate)?);
            }
        }
        Some(segments.join("/"))
    }
}

fn is_parameter(segment: &str) -> bool {
    segment.starts_with('{')
}

/// The task's property for a path `parameter`, such as `projectId` for `{project_id}`. It is never the task's own id.
fn property_for<'a>(parameter: &str, candidate: &'a Candidate) -> Option<&'a str> {
    let properties = candidate.schema.properties().iter();
    let mut names = properties.map(|property| property.name.as_str());
    names.find(|name| fold(name) == fold(parameter) && Some(*name) != id_of(&candidate.schema))
}

/// The envelope and the task in the response of `poll`.
pub fn task_in_response(api: &Api, poll: &Operation) -> Option<(String, Rc<Schema>)> {
    let response = flat(api, poll.success()?);
    if Outcomes::of(api, &response).is_some() {
        return Some((String::new(), response));
    }
    response.properties().iter().find_map(|property| {
        let inner = flat(api, &property.schema);
        let is_task = Outcomes::of(api, &inner).is_some() && id_of(&inner).is_some();
        is_task.then(|| (format!("{}.", property.name), inner))
    })
}

/// The path of the collection that `poll` reads from, such as `/v2/tasks` for `/v2/tasks/{id}/status`.
pub fn collection(poll: &Operation) -> Option<&str> {
    let item = poll.path.trim_end_matches('/');
    let item = item.strip_suffix("/status").unwrap_or(item);
    let (collection, last) = item.rsplit_once('/')?;
    (is_parameter(last) && last.ends_with('}')).then_some(collection)
}

/// `task` for `/v2/tasks/{id}`.
pub fn collection_noun(poll: &Operation) -> String {
    let name = collection(poll).and_then(|path| path.rsplit('/').next());
    singular(&fold(name.unwrap_or_default()))
}

/// Whether users create or edit the objects of `collection`.
pub fn is_written_by_users(api: &Api, collection: &str) -> bool {
    let nearby = starting_with(api, Template::new(collection).prefix());
    let collection = key(collection);
    let item = format!("{collection}/{{}}");
    nearby.iter().any(|operation| match operation.method {
        Method::Post => key(&operation.path) == collection,
        Method::Put | Method::Patch => key(&operation.path) == item,
        _ => false,
    })
}

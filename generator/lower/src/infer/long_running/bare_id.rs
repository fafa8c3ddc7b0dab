//! Recognises a task of which the response to a write has only the id, in a property that is not named like an id.
//!
//! | Response | Beside | Polls |
//! | --- | --- | --- |
//! | `{"task": "n1:7"}` | `GET /_tasks/{task_id}` | `/_tasks/{task}` |
//! | `{"data": "UPID:7"}`, described as "The task's UPID" | `GET /tasks/{upid}/status` | `/tasks/{data}/status` |
//!
//! The wait has no `field`, so the runtime judges the task by the usual words.

use super::tasks::{Task, collection, collection_noun, is_written_by_users};
use crate::infer::flat;
use crate::model::{LifeStep, Sign, Wait};
use crate::naming::fold;
use crate::openapi::{Api, Method, Operation, Property, Schema, Shape};
use tfsdk_conventions::is_listed;
use tfsdk_conventions::status::TASK_NOUNS;

/// `object` is the schema of the object that `call` writes.
pub fn find(api: &Api, call: &Operation, object: &Schema) -> Option<Task> {
    let response = flat(api, call.success()?);
    let [only] = response.properties() else {
        return None;
    };
    let noun = noun_of(api, only).filter(|_| object.property(&only.name).is_none())?;
    let polls = api
        .operations
        .iter()
        .filter(|one| reads_tasks(api, one, noun));
    let urls = polls.filter_map(|poll| url(poll, call, &only.name));
    let wait = Wait {
        after: vec![LifeStep::Create, LifeStep::Update, LifeStep::Delete],
        sign: Sign::Path(urls.min_by_key(String::len)?),
        field: String::new(),
        done: Vec::new(),
        fail: Vec::new(),
        outcome: String::new(),
        success: Vec::new(),
        message: String::new(),
        error: String::new(),
        result: String::new(),
        every: None,
        delay: None,
    };
    Some(Task {
        wait,
        is_alone: true,
        object_id: None,
        doubt: None,
        is_named: true,
    })
}

/// `task` for a string or an integer with that name, or whose description has that word and one for an id.
fn noun_of(api: &Api, property: &Property) -> Option<&'static str> {
    let schema = flat(api, &property.schema);
    if !matches!(schema.shape, Shape::String | Shape::Integer) || !schema.values.is_empty() {
        return None;
    }
    let prose = schema.description.to_lowercase();
    let words = Vec::from_iter(prose.split(|sign: char| !sign.is_alphabetic()));
    let names_id = words
        .iter()
        .any(|word| is_listed(word, "id uid uuid upid identifier handle"));
    let name = fold(&property.name);
    TASK_NOUNS
        .iter()
        .copied()
        .find(|noun| name == *noun || names_id && words.contains(noun))
}

/// Whether `poll` returns one `noun` that users do not write, with a state where the runtime looks for one.
fn reads_tasks(api: &Api, poll: &Operation, noun: &str) -> bool {
    if poll.method != Method::Get || collection_noun(poll) != noun {
        return false;
    }
    let (Some(path), Some(response)) = (collection(poll), poll.success()) else {
        return false;
    };
    let has_state = |task: &Schema| {
        let mut names = task.properties().iter().map(|one| one.name.as_str());
        names.any(|name| is_listed(name, "status state phase done finished completed"))
    };
    let response = flat(api, response);
    let mut envelopes = ["data", noun]
        .into_iter()
        .filter_map(|name| response.property(name));
    let is_stateful =
        has_state(&response) || envelopes.any(|one| has_state(&flat(api, &one.schema)));
    is_stateful && !is_written_by_users(api, path)
}

/// The path of `poll` with `property` as its last parameter. `None` if it has a parent that `call` lacks.
fn url(poll: &Operation, call: &Operation, property: &str) -> Option<String> {
    let (parents, last) = poll.path.rsplit_once("/{")?;
    let (_, rest) = last.split_once('}')?;
    let mut own = call.path.split('/');
    let has_parents = parents.split('/').all(|wanted| {
        let own = own.next().unwrap_or_default();
        !wanted.starts_with('{') || own == wanted
    });
    has_parents.then(|| format!("{parents}/{{{property}}}{rest}"))
}

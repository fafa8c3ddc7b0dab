//! Recognises the tasks of an API by their structure. A write returns an object that is not the written one, and a `GET`
//! returns that by its id, with a state. Users neither create nor edit such objects.
//!
//! ```text
//! POST /buoys        {"id": 7, "state": "running", "target": {"id": 3}}     or only {"taskId": 7}
//! GET  /tasks/7      {"id": 7, "state": "success", "target": {"id": 3}}
//! ```
//!
//! The provider polls `/tasks/{id}` until `state` is `success`, and the new buoy's id is at `target.id`.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which parts of the write's response may be tasks? | `candidates` |
//! | Which operation reads such a part, and at which URL? | `polls` |
//! | Does the response have the task of a mapping's `wait`? | `mapped` |
//! | Is a schema the task's, or the written object's? | `schemas` |

mod candidates;
mod mapped;
mod polls;
mod schemas;

pub use mapped::stated;
pub(super) use polls::{collection, collection_noun, is_written_by_users};

use super::target;
use crate::infer::{flat, key};
use crate::model::{LifeStep, Sign, Wait};
use crate::naming::{fold, singular};
use crate::openapi::{Api, Method, Operation, Schema};
use candidates::{Candidate, Evidence};
use polls::Poll;
use schemas::{is_part_of, lacks_object};
use tfsdk_conventions::status::TASK_NOUNS;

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

impl Task {
    /// The task at the property `path` of the response of `call`.
    fn at(api: &Api, call: &Operation, path: &[String], mut wait: Wait, is_alone: bool) -> Self {
        if !is_alone {
            wait.result.clear();
        }
        Self {
            object_id: target::id_in_response(api, call, &wait.result, path),
            wait,
            is_alone,
            doubt: None,
            is_named: false,
        }
    }
}

/// The tasks that `call` returns. `object` is the schema of the object that it writes.
pub fn find(api: &Api, call: &Operation, object: &Schema) -> Vec<Task> {
    let Some(response) = call.success().map(|schema| flat(api, schema)) else {
        return Vec::new();
    };
    let write = Write {
        api,
        call,
        object,
        response: &response,
    };
    let candidates = candidates::of(api, call, &response, object);
    candidates
        .iter()
        .filter_map(|candidate| write.task(candidate))
        .collect()
}

struct Write<'a> {
    api: &'a Api,
    call: &'a Operation,
    /// The written object.
    object: &'a Schema,
    response: &'a Schema,
}

impl Write<'_> {
    fn task(&self, candidate: &Candidate) -> Option<Task> {
        let poll = polls::best(self.api, self.call, candidate)?;
        if self.is_edited_by_users(&poll)
            || self.is_status_of_object(candidate)
            || self.polls_written_object(candidate, &poll)
        {
            return None;
        }
        let wait = self.wait(candidate, &poll)?;
        let is_alone = self.is_only_task(candidate, &poll)
            || lacks_object(self.api, self.response, self.object, &candidate.path);
        Some(Task {
            doubt: poll.outcomes.doubt(),
            is_named: TASK_NOUNS.contains(&collection_noun(poll.operation).as_str()),
            ..Task::at(self.api, self.call, &candidate.path, wait, is_alone)
        })
    }

    /// `POST /v2/tasks` returns what `GET /v1/tasks/{id}` does, but `PATCH /v2/tasks/{id}` shows that it is a to-do item.
    fn is_edited_by_users(&self, poll: &Poll<'_>) -> bool {
        let item = key(&format!("{}/{{}}", self.collection()));
        let is_edit = |operation: &Operation| {
            matches!(operation.method, Method::Put | Method::Patch) && key(&operation.path) == item
        };
        self.noun() == collection_noun(poll.operation) && self.api.operations.iter().any(is_edit)
    }

    /// `PUT /kilns/{id}` returns what `GET /kilns/{id}/status` does, whose `id` is the kiln's.
    fn is_status_of_object(&self, candidate: &Candidate) -> bool {
        if candidate.is_evident() {
            return false;
        }
        let status_path = key(&format!("{}/status", self.call.path));
        let is_candidate = |schema| flat(self.api, schema).position == candidate.schema.position;
        let nearby = super::starting_with(self.api, &self.call.path);
        nearby.iter().any(|read| {
            read.method == Method::Get
                && key(&read.path) == status_path
                && read.success().is_some_and(is_candidate)
        })
    }

    /// Many objects have an `id` and a `status` too, but a `task_id` is not theirs.
    fn polls_written_object(&self, candidate: &Candidate, poll: &Poll<'_>) -> bool {
        candidate.noun_of_evident_id().is_none()
            && !self.object.properties().is_empty()
            && is_part_of(&poll.task, self.object)
    }

    /// Whether the response is nothing but the task.
    fn is_only_task(&self, candidate: &Candidate, poll: &Poll<'_>) -> bool {
        match candidate.evidence {
            // The id may come beside the object's properties.
            Evidence::TaskId => is_part_of(self.response, &poll.task),
            Evidence::Name | Evidence::Shape => candidate.path.is_empty(),
        }
    }

    fn wait(&self, candidate: &Candidate, poll: &Poll<'_>) -> Option<Wait> {
        let outcomes = &poll.outcomes;
        let in_envelope = |name: Option<&str>| match name {
            Some(name) => format!("{}{name}", poll.envelope),
            None => String::new(),
        };
        // Without documented states, the runtime recognises the usual ones.
        let field = (!outcomes.done.is_empty()).then_some(outcomes.field.as_str());
        let result = target::named(self.api, &poll.task, &self.noun());
        Some(Wait {
            after: vec![LifeStep::Create, LifeStep::Update, LifeStep::Delete],
            sign: Sign::Path(poll.url(self.call, candidate)?),
            field: in_envelope(field),
            done: outcomes.done.clone(),
            fail: outcomes.fail.clone(),
            outcome: in_envelope(outcomes.outcome.as_deref()),
            success: outcomes.success.clone(),
            message: in_envelope(outcomes.message.as_deref()),
            error: in_envelope(outcomes.error.as_deref()),
            result: in_envelope(result.as_deref()),
            every: None,
            delay: None,
        })
    }

    /// `/v2/actions` for `PUT /v2/actions/{id}`.
    fn collection(&self) -> &str {
        collection(self.call).unwrap_or(self.call.path.trim_end_matches('/'))
    }

    /// `action` for `PUT /v2/actions/{id}`.
    fn noun(&self) -> String {
        let name = self.collection().rsplit('/').next().unwrap_or_default();
        singular(&fold(name))
    }
}

//! The asynchronous operations that a write has started and the provider waits for. An interrupted run saves them in
//! the private state, and the next one resumes the wait.

use crate::declaration::Step;
use std::time::Duration;
use tfsdk::value::json::Json;

const STEPS: [(Step, &str); 3] = [
    (Step::Create, "create"),
    (Step::Update, "update"),
    (Step::Delete, "delete"),
];

/// The progress of waiting for one create, update or delete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Underway {
    pub step: Step,
    /// Each unfinished operation: the index of the declared wait that polls it, and the URL to poll.
    pub operations: Vec<(usize, String)>,
    /// The pause that the API asked for before the first poll. Not saved in the private state.
    pub retry_after: Option<Duration>,
    /// Whether the operations are done and have returned the object. Not saved either.
    pub has_finished: bool,
}

impl Underway {
    /// A wait after the write `step` that has no operation to poll.
    pub(crate) fn after(step: Step) -> Self {
        Self {
            step,
            operations: Vec::new(),
            retry_after: None,
            has_finished: false,
        }
    }

    /// Whether the response to the write announced operations, which may be done by now.
    pub(crate) fn has_operations(&self) -> bool {
        self.has_finished || !self.operations.is_empty()
    }

    pub(super) fn encode(&self) -> Json {
        let numbered = self.operations.iter().enumerate();
        let operations = numbered.map(|(position, (wait, url))| {
            let members = [("wait", wait.to_string()), ("address", url.clone())];
            let one = members.map(|(name, text)| (name, Json::String(text)));
            (position.to_string(), one.into_iter().collect::<Json>())
        });
        let step = STEPS.iter().find(|(step, _)| *step == self.step);
        let step = Json::from(step.map_or("read", |(_, name)| name));
        Json::from_iter([("after", step), ("operations", operations.collect())])
    }

    pub(super) fn decode(json: Json) -> Option<Self> {
        let after = json.get("after")?.as_str()?;
        let (step, _) = STEPS.iter().find(|(_, name)| *name == after)?;
        let operations = json.get("operations")?.as_object()?.values().map(|one| {
            let wait = one.get("wait")?.as_str()?.parse().ok()?;
            Some((wait, one.get("address")?.as_str()?.to_owned()))
        });
        Some(Self {
            operations: operations.collect::<Option<_>>()?,
            ..Self::after(*step)
        })
    }
}

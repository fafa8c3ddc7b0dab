//! Reads from the schema of a task how it reports success and failure.

use crate::infer::{flat, keywords};
use crate::lexicon::tasks::{MESSAGES, STATES};
use crate::naming::fold;
use crate::openapi::{Api, Schema, Shape};
use tfsdk_conventions::is_listed;
use tfsdk_conventions::status::{self, Progress};

pub struct Outcomes {
    /// The property with the state.
    pub field: String,
    /// Empty if the document does not list the states.
    pub done: Vec<String>,
    pub fail: Vec<String>,
    /// A second property that says whether an ended task has succeeded, and its values for that.
    pub outcome: Option<String>,
    pub success: Vec<String>,
    /// The states that are neither an outcome nor evidently work.
    unclear: Vec<String>,
    /// The property path that explains a failure.
    pub message: Option<String>,
    /// The property that has a value only after a failure, for a task without a failed state.
    pub error: Option<String>,
}

impl Outcomes {
    /// `None` if `task` has no state.
    pub fn of(api: &Api, task: &Schema) -> Option<Self> {
        let (field, values) = state(api, task)?;
        let mut outcomes = Self {
            field,
            done: Vec::new(),
            fail: Vec::new(),
            outcome: None,
            success: Vec::new(),
            unclear: Vec::new(),
            message: message(api, task),
            error: None,
        };
        for value in values {
            match status::of_documented_task(&value) {
                Some(Progress::Succeeded) => outcomes.done.push(value),
                Some(Progress::Failed) => outcomes.fail.push(value),
                Some(_) => {}
                None => outcomes.unclear.push(value),
            }
        }
        outcomes.drop_stages();
        if outcomes.fail.is_empty() {
            outcomes.add_outcome(api, task);
        }
        if outcomes.done.is_empty() {
            outcomes.fail.clear();
        } else if outcomes.fail.is_empty() {
            outcomes.error = task.property("error").map(|one| one.name.clone());
        }
        Some(outcomes)
    }

    /// Beside `completed`, `validation_completed` is work in progress. Of several such states alone, any may be.
    fn drop_stages(&mut self) {
        if self.done.len() > 1 {
            self.done.retain(|state| !status::ends_stage(state));
        }
    }

    /// Takes a second enum with both a success and a failure, as in `state: [running, stopped]` and `grade: [ok, error]`.
    fn add_outcome(&mut self, api: &Api, task: &Schema) {
        let others = task
            .properties()
            .iter()
            .filter(|one| one.name != self.field);
        let enums = others.map(|one| (&one.name, keywords::enum_values(api, &one.schema)));
        let has_both = |values: &[String]| {
            let is_failure = |value: &String| status::of_task(value) == Some(Progress::Failed);
            values.iter().any(|value| status::is_good_outcome(value))
                && values.iter().any(is_failure)
        };
        let candidates = enums.filter(|(_, values)| has_both(values));
        let Some((name, mut values)) = candidates.min_by_key(|(name, _)| !status::is_outcome(name))
        else {
            return;
        };
        self.done.extend(
            self.unclear
                .extract_if(.., |state| status::is_stopped(state)),
        );
        if !self.done.is_empty() {
            values.retain(|value| status::is_good_outcome(value));
            (self.outcome, self.success) = (Some(name.clone()), values);
        }
    }

    /// What the document leaves open.
    pub fn doubt(&self) -> Option<String> {
        if self.done.is_empty() {
            return Some(format!(
                "the document does not say which `{}` means success",
                self.field
            ));
        }
        let unclear = self.unclear.first()?;
        Some(format!(
            "the document does not say whether `{unclear}` ends a task"
        ))
    }
}

/// The property with the state, and its values. A flag `done` is a state too.
fn state(api: &Api, task: &Schema) -> Option<(String, Vec<String>)> {
    let mut all = Vec::new();
    for property in task.properties() {
        let schema = flat(api, &property.schema);
        let values = match schema.shape {
            Shape::String if is_listed(&fold(&property.name), STATES) => {
                keywords::enum_values(api, &property.schema)
            }
            Shape::Boolean if property.name == "done" => vec!["true".to_owned()],
            _ => continue,
        };
        all.push((property.name.clone(), values));
    }
    all.into_iter().min_by_key(|(_, values)| values.is_empty())
}

fn message(api: &Api, task: &Schema) -> Option<String> {
    let error = task.property("error").map(|one| flat(api, &one.schema));
    if error.is_some_and(|error| error.property("message").is_some()) {
        return Some("error.message".to_owned());
    }
    MESSAGES.into_iter().find_map(|name| {
        let found = task
            .properties()
            .iter()
            .find(|one| fold(&one.name) == name)?;
        (flat(api, &found.schema).shape == Shape::String).then(|| found.name.clone())
    })
}

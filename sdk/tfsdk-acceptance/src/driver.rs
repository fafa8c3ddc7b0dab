//! What the lifecycle needs from Terraform, real or in miniature.

mod harness;
mod terraform;

pub(crate) use harness::Harness;
pub(crate) use terraform::Terraform;

use crate::Failure;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::fmt;
use tfsdk_testing::Action;

/// Stands for an unknown value in a planned object.
const UNKNOWN: &str = "(known after apply)";

/// Manages one resource.
pub(crate) trait Driver {
    /// The default is the empty state.
    type State: Default;

    async fn is_valid(&mut self, config: &Json) -> bool;
    /// The attributes of a data source.
    async fn read(&mut self, type_name: &str, config: &Json) -> Result<Json, Failure>;
    /// Refreshes and plans, without changing the state.
    async fn plan(&mut self, config: &Json) -> Result<Plan, Failure>;
    /// Refreshes, plans and applies.
    async fn apply(&mut self, config: &Json) -> Result<(), Failure>;
    async fn import(&mut self, id: &str) -> Result<(), Failure>;
    async fn destroy(&mut self) -> Result<(), Failure>;
    fn attributes(&self) -> Json;
    fn state(&self) -> Self::State;
    fn set_state(&mut self, state: Self::State);
}

pub(crate) struct Plan {
    pub action: Action,
    /// The known values that change: the path without list indexes, and a description.
    pub changes: Vec<(String, String)>,
}

impl Plan {
    fn new(action: Action, before: &Json, after: &Json) -> Self {
        let mut plan = Self {
            action,
            changes: Vec::new(),
        };
        if matches!(action, Action::Update | Action::Replace) {
            plan.compare("", before, after);
        }
        plan
    }

    fn compare(&mut self, path: &str, before: &Json, after: &Json) {
        match (before, after) {
            _ if before == after || after == UNKNOWN => {}
            (Json::Object(_) | Json::Null, Json::Object(new)) if !new.is_empty() => {
                let old = before.as_object().into_iter().flat_map(|old| old.keys());
                for name in old.chain(new.keys()).collect::<BTreeSet<_>>() {
                    let path = format!("{path}.{name}");
                    self.compare(path.trim_start_matches('.'), &before[name], &after[name]);
                }
            }
            (Json::Array(old), Json::Array(new)) if old.len() == new.len() => {
                for (old, new) in old.iter().zip(new) {
                    self.compare(path, old, new);
                }
            }
            _ => self
                .changes
                .push((path.to_owned(), format!("{before} -> {after}"))),
        }
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.action {
            Action::NoOp => "the plan is empty",
            Action::Create => "the plan creates the object",
            Action::Update => "the plan updates the object",
            Action::Replace => "the plan replaces the object",
            Action::Delete => "the plan deletes the object",
        })?;
        self.changes
            .iter()
            .try_for_each(|(path, change)| write!(f, "; {path}: {change}"))
    }
}

/// A value of the harness as JSON.
pub(crate) fn json(value: &tfsdk_testing::Value) -> Json {
    let known = value.map_unknowns(&|_| tfsdk_testing::Value::text(UNKNOWN));
    serde_json::from_str(&tfsdk_testing::value::to_json(&known)).unwrap_or_default()
}

//! The Terraform commands that a lifecycle test needs, as one trait for the real binary and for the simulated core of
//! `tfsdk_testing` (the harness).

mod harness;
mod terraform;

pub(crate) use harness::Harness;
pub(crate) use terraform::Terraform;

use crate::Failure;
use serde_json::Value as Json;

use std::fmt;
use tfsdk_testing::Action;
use tfsdk_testing::changes::Summary;
pub(crate) use tfsdk_testing::changes::json;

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

impl From<Summary> for Plan {
    fn from(summary: Summary) -> Self {
        let describe = |(path, before, after)| (path, format!("{before} -> {after}"));
        Self {
            action: summary.action,
            changes: summary.changes.into_iter().map(describe).collect(),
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

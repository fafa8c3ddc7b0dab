//! Limits the requests that one resource's live test spends on trying mapping lines (`--budget`).
//!
//! With a budget of 400, no new candidate line is tried once 400 requests have followed the first whole lifecycle. There
//! are two exceptions: each failed argument gets three trials, and a check that an earlier run has proven gets any number.
//! A line that has helped is still verified, since it could not be written otherwise.

use super::ResourceTest;
use crate::body;
use crate::outcome::{Cell, Key, attribute_of};
use std::collections::{BTreeMap, BTreeSet};

const DEFAULT_BUDGET: u32 = 400;
const QUICK_BUDGET: u32 = 60;
/// The trials that a failed argument gets even if other arguments have spent the budget.
const GUARANTEED_TRIALS: usize = 3;

#[derive(Default)]
pub(super) struct Budget {
    /// How many requests this test had sent when its first whole lifecycle ended. The budget counts from there.
    start: std::cell::OnceCell<u32>,
    /// How many requests the latest whole lifecycle took, as an estimate for the next.
    lifecycle: std::cell::Cell<u32>,
    /// How many trials each argument has asked for. An empty name stands for the whole object.
    trials: BTreeMap<String, usize>,
    /// The arguments for which a line was left untried.
    denied: BTreeSet<String>,
}

impl ResourceTest<'_, '_> {
    /// Records the cost of the whole lifecycle that has just ended.
    pub(super) fn note_whole_lifecycle(&self, requests_before: u32) {
        let requests = self.context.server.own_requests();
        self.budget.start.get_or_init(|| requests);
        self.budget.lifecycle.set(requests - requests_before);
    }

    fn spent(&self) -> u32 {
        let requests = self.context.server.own_requests();
        requests - self.budget.start.get().unwrap_or(&requests)
    }

    pub(super) fn can_afford_lifecycle(&self) -> bool {
        self.spent() + self.budget.lifecycle.get() <= self.limit()
    }

    fn limit(&self) -> u32 {
        let effort = &self.context.effort;
        effort.budget.unwrap_or(if effort.is_quick {
            QUICK_BUDGET
        } else {
            DEFAULT_BUDGET
        })
    }

    /// Whether a line may be tried for the check. It counts the trial, and remembers a refusal for the report.
    pub(super) fn grant_trial(&mut self, key: &Key) -> bool {
        let argument = body::root(attribute_of(key).unwrap_or_default());
        let trials = self.budget.trials.entry(argument.to_owned()).or_default();
        *trials += 1;
        let is_guaranteed = *trials <= GUARANTEED_TRIALS;
        let has_failed = matches!(self.best.outcome.cells.get(key), Some(Cell::Failed(_)));
        let recorded = self.context.recorded.get(self.type_name);
        let was_proven = recorded.is_some_and(|recorded| recorded.has_proven(key));
        let is_exempt = was_proven || (has_failed && is_guaranteed);
        let is_granted = is_exempt || self.spent() < self.limit();
        if !is_granted {
            self.budget.denied.insert(argument.to_owned());
        }
        is_granted
    }

    pub(super) fn note_on_budget(&self) -> Option<String> {
        if self.budget.denied.is_empty() {
            return None;
        }
        let names = self.budget.denied.iter().map(|name| match name.as_str() {
            "" => "the whole object".to_owned(),
            name => format!("`{name}`"),
        });
        Some(format!(
            "the budget of {} requests ran out before all mapping fixes were tried for {}; \
             test this resource again with a higher `--budget`",
            self.limit(),
            Vec::from_iter(names).join(", ")
        ))
    }
}

//! Limits the requests that one resource's live test spends on trying mapping lines (`--budget`).
//!
//! With a budget of 400, no new candidate is tried once 400 requests have followed the first lifecycle, except as
//! `grant_trial` says. A line that has helped is still verified, since it could not be written otherwise.

use super::ResourceTest;
use crate::body;
use crate::outcome::{Cell, Key, attribute_of};
use std::collections::{BTreeMap, BTreeSet};

const USUAL: u32 = 400;
const QUICK: u32 = 60;
/// The trials of a failed argument that no other can use up.
const OWN_TRIALS: usize = 3;

#[derive(Default)]
pub(super) struct Budget {
    /// The count of requests after the first lifecycle.
    start: std::cell::OnceCell<u32>,
    /// The requests of the latest whole lifecycle.
    lifecycle: std::cell::Cell<u32>,
    /// How many trials each argument has asked for. An empty name stands for the whole object.
    trials: BTreeMap<String, usize>,
    /// Those for which a line was left untried.
    denied: BTreeSet<String>,
}

impl ResourceTest<'_, '_> {
    /// `start` is the count of requests before that lifecycle.
    pub(super) fn note_whole_lifecycle(&self, start: u32) {
        let requests = self.context.server.own_requests();
        self.budget.start.get_or_init(|| requests);
        self.budget.lifecycle.set(requests - start);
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
        effort
            .budget
            .unwrap_or(if effort.is_quick { QUICK } else { USUAL })
    }

    /// Whether a line may be tried for the check. Beyond the budget, a failed argument still gets its own trials, and a
    /// check that the record has as proven gets all.
    pub(super) fn grant_trial(&mut self, key: &Key) -> bool {
        let argument = body::root(attribute_of(key).unwrap_or_default());
        let trials = self.budget.trials.entry(argument.to_owned()).or_default();
        *trials += 1;
        let is_own_share = *trials <= OWN_TRIALS;
        let has_failed = matches!(self.best.outcome.cells.get(key), Some(Cell::Failed(_)));
        let recorded = self.context.recorded.get(self.type_name);
        let was_proven = recorded.is_some_and(|recorded| recorded.has_proven(key));
        let is_exempt = was_proven || (has_failed && is_own_share);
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

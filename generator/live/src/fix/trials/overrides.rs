//! Applies the `accept` and `skip` rules of the `--overrides` file to the results of a resource's checks.
//!
//! If a rule for `motto` accepts `remove` because "the server keeps it", that failed check becomes "not applicable" with
//! this reason. A rule also covers the attributes inside its argument.
//!
//! `accept` covers a check that has failed or is *open*: not tried, or only partly proven. `skip` covers only open checks.

use super::ResourceTest;
use super::line::is_for_argument;
use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::{Cell, Key, Outcome, Step, attribute_of};

impl ResourceTest<'_, '_> {
    /// Marks the checks that a rule accepts or skips as not applicable, and returns them.
    pub(super) fn apply_overrides(&self, outcome: &mut Outcome) -> Vec<Key> {
        let rules = self.test_plan().map(|plan| plan.rules).unwrap_or_default();
        let mut closed = Vec::new();
        for (key, cell) in &mut outcome.cells {
            let Some(path) = attribute_of(key) else {
                continue;
            };
            if !cell.is_open() && !matches!(cell, Cell::Failed(_)) {
                continue;
            }
            let (step, _) = key;
            let check_name = step.check().to_string();
            let mut applicable = body::parents(path)
                .chain([path])
                .filter_map(|outer| rules.get(outer));
            let reason = applicable.find_map(|rule| {
                // A skip hides no failure.
                let skip = if cell.is_open() {
                    rule.skip.as_ref()
                } else {
                    None
                };
                rule.accept.get(&check_name).or(skip)
            });
            if let Some(reason) = reason {
                *cell = Cell::not_applicable(reason);
                closed.push(key.clone());
            }
        }
        closed
    }

    /// Whether an earlier run has proven the update of the fix's argument, or the user accepts that it fails. Either way
    /// a failed update may be a fault of the server, so only the user may decide on a replacement.
    pub(super) fn may_be_updatable(&self, fix: &Fix) -> bool {
        let rules = self.test_plan().map(|plan| plan.rules).unwrap_or_default();
        let is_failure_accepted = rules.iter().any(|(path, rule)| {
            rule.accept.contains_key(&Step::Update.to_string()) && is_for_argument(fix, path)
        });
        let recorded = self.context.recorded.get(self.type_name);
        let was_proven = recorded.is_some_and(|recorded| {
            recorded
                .proven
                .keys()
                .any(|path| is_for_argument(fix, path))
        });
        is_failure_accepted || was_proven
    }
}

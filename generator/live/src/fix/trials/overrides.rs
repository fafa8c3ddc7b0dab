//! Applies the `accept` and `skip` rules of the `--overrides` file to the results of a resource's checks.
//!
//! If a rule for `motto` accepts `remove` because "the server keeps it", that failed check becomes "not applicable" with
//! this reason. A rule also covers the attributes inside its argument.

use super::ResourceTest;
use super::line::is_for_argument;
use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::{Cell, Key, Outcome, Step, attribute_of};

impl ResourceTest<'_, '_> {
    /// Closes the checks that a rule accepts or skips, and returns them.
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
                rule.accept.get(&key.0.check().to_string()).or(skip)
            });
            if let Some(reason) = reason {
                *cell = Cell::not_applicable(reason);
                closed.push(key.clone());
            }
        }
        closed
    }

    /// Whether the record has proven the argument's update, or the user accepts that it fails. Either way the server may
    /// be at fault, so only the user may decide on a replacement.
    pub(super) fn is_updatable(&self, fix: &Fix) -> bool {
        let rules = self.test_plan().map(|one| one.rules).unwrap_or_default();
        let accepted = rules
            .iter()
            .filter(|(_, rule)| rule.accept.contains_key(&Step::Update.to_string()));
        let recorded = self.context.recorded.get(self.type_name);
        let mut paths = accepted
            .map(|(path, _)| path)
            .chain(recorded.into_iter().flat_map(|one| one.proven.keys()));
        paths.any(|path| is_for_argument(fix, path))
    }
}

//! Applies the `accept` and `skip` rules of the `--overrides` file to the results of a resource's checks.
//!
//! If a rule for `motto` accepts `remove` because "the server keeps it", that failed check becomes "not applicable" with
//! this reason. A rule also covers the attributes inside its argument.
//!
//! `accept` covers a check that has failed or is *open*: not tried, or only partly proven. `skip` covers only open checks.
//!
//! A check needs neither if the provider does what the mapping declares, as when it leaves alone a removed argument with
//! `default: server`.

use super::ResourceTest;
use super::line::is_for_argument;
use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::{Cause, Cell, Key, Outcome, Step, attribute_of};
use crate::plan::is_stated;
use gen_model::model::Attribute;

impl ResourceTest<'_, '_> {
    /// Marks the checks that a rule accepts or skips as not applicable, and returns them.
    pub(super) fn apply_overrides(&self, outcome: &mut Outcome) -> Vec<Key> {
        let Some(test_plan) = self.test_plan() else {
            return Vec::new();
        };
        let (rules, mut closed) = (&test_plan.rules, Vec::new());
        for (key, cell) in &mut outcome.cells {
            let Some(path) = attribute_of(key) else {
                continue;
            };
            if !cell.is_open() && !matches!(cell, Cell::Failed(_)) {
                continue;
            }
            let (step, _) = key;
            let mut around = body::parents(path)
                .chain([path])
                .filter_map(|outer| test_plan.attribute(outer));
            if let Some(reason) = around.find_map(|attribute| declared(attribute, *step, cell)) {
                *cell = Cell::not_applicable(reason);
                continue;
            }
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
        is_failure_accepted || was_proven || self.was_updated(fix)
    }

    /// Whether a lifecycle of this run has stored a new value of the fix's argument by an update.
    pub(super) fn was_updated(&self, fix: &Fix) -> bool {
        self.updated
            .borrow()
            .iter()
            .any(|path| is_for_argument(fix, path))
    }
}

/// How the mapping declares the result that `cell` has for the attribute.
fn declared(attribute: &Attribute, step: Step, cell: &Cell) -> Option<&'static str> {
    let (is_limited, cause) = match cell {
        Cell::Limited(failure) => (true, failure.cause),
        Cell::Failed(failure) => (false, failure.cause),
        _ => return None,
    };
    match (step, cause) {
        (Step::Remove, Cause::NotRemoved)
            if is_limited
                && attribute.default.is_none()
                && !attribute.handling.keeps_unconfigured
                && is_stated(attribute, &["default", "computed"]) =>
        {
            Some("the mapping leaves a removed value to the server")
        }
        (_, Cause::NotRead)
            if is_limited
                && !attribute.is_readable()
                && is_stated(attribute, &["read", "write_only"]) =>
        {
            Some("the mapping declares that the provider does not read it")
        }
        (Step::Import, Cause::SharedCollection) if is_stated(attribute, &["own", "equal"]) => Some(
            "the mapping leaves the server's own elements alone, and an import cannot tell them apart",
        ),
        _ => None,
    }
}

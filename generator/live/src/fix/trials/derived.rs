//! Tries the mapping lines that follow from the live test's experiment.

use super::{Attempt, Kind, Line, Repair, fixes};
use crate::body;
use crate::fix::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::outcome::{Cell, Outcome, attribute_of};
use crate::table::Table;

impl Repair<'_, '_> {
    fn derive(&self, table: &Table) -> derive::Derived {
        let fixer = self.fixer.borrow();
        fixer.derive(
            self.type_name,
            table,
            &fixes(&self.best.lines),
            self.best.analysis.clone(),
        )
    }

    /// Whether the experiment calls for lines, and none changes an operation. The first lifecycle can then have them.
    pub(super) fn derives_only_details(&self) -> bool {
        if self.is_stopped() || !self.may_try() || self.table.needs_put.is_some() {
            return false;
        }
        let derived = self.derive(&self.table);
        !derived.fixes.is_empty()
            && derived
                .fixes
                .iter()
                .all(|fix| fix.attribute_path().is_some())
    }

    /// Tries the experiment's lines together, because many work only in combination, and then without each.
    pub(super) async fn try_derived(&mut self) -> Result<(), String> {
        let earlier = self.best.clone();
        // If the resource needs the `PUT`, the observations with `PATCH` are useless.
        if self.table.needs_put.is_some() && !self.table.has_children {
            let put = Table {
                needs_put: self.table.needs_put.clone(),
                ..Table::default()
            };
            if self.add(self.derive(&put).fixes) {
                self.run_experiment().await?;
            }
        }
        if self.is_stopped()
            || !self.may_try() && self.baseline.is_some() && !earlier.outcome.cells.is_empty()
        {
            self.best = earlier;
            return Ok(());
        }

        self.add_derived(&earlier.outcome);
        if !self.best.outcome.cells.is_empty() {
            return Ok(());
        }
        self.best.outcome = self
            .run_lifecycle(&self.best.analysis, Scope::Whole)
            .await?;
        if self.best.outcome.is_finished {
            self.learn_routes().await;
        }
        self.release_children(&self.best.outcome);
        self.known = self.attempt_to_beat(earlier).await;
        if self.baseline.is_none() {
            let mut attempts = self.known.iter().chain([&self.best]);
            self.baseline = attempts
                .find(|attempt| attempt.lines.iter().all(|line| line.kind == Kind::Observed))
                .cloned();
        }
        let known = self.known.clone();
        if let Some(known) = &known {
            self.drop_harmful(known).await;
            self.drop_if_useless(known).await;
        }
        self.keep_evident_lines();
        self.prune(false).await;
        if let Some(known) = known {
            self.keep_unless_worse(known);
        }
        Ok(())
    }

    /// Adds the lines to the best attempt, and keeps their alternatives for later.
    fn add_derived(&mut self, earlier: &Outcome) {
        let mut derived = self.derive(&self.table);
        derived
            .fixes
            .retain(|fix| !self.may_break_variants(fix) && may_help(fix, earlier));
        let advice = derived
            .refused
            .into_iter()
            .map(|fix| Line::new(fix, Kind::Advice));
        self.spare = advice.collect();
        self.spare.extend(
            derived
                .alternatives
                .into_iter()
                .map(|fix| Line::new(fix, Kind::Remedy)),
        );
        self.add(derived.fixes);
    }

    /// The attempt without the derived lines, if there is one or a failure calls for it.
    async fn attempt_to_beat(&mut self, earlier: Attempt) -> Option<Attempt> {
        self.are_lines_harmless = false;
        if !earlier.outcome.cells.is_empty() {
            return Some(earlier);
        }
        if self.baseline.is_some()
            || !self.best.outcome.has_failures()
            || earlier.lines.len() >= self.best.lines.len()
        {
            return self.baseline.clone();
        }
        // A line may cause the failure of another argument, which only a lifecycle without all of them shows.
        let purpose = "without the proposed fixes";
        self.are_lines_harmless = self.fails_alike_with(earlier.lines.clone(), purpose).await;
        if self.are_lines_harmless {
            return None;
        }
        self.attempt(earlier.lines, Scope::Whole, purpose).await
    }
}

/// A line for one argument has nothing to repair if nothing fails, and every check of that argument is proven.
fn may_help(fix: &Fix, outcome: &Outcome) -> bool {
    let Some(path) = fix.attribute_path() else {
        return true;
    };
    let is_own = |key| attribute_of(key).is_some_and(|own| body::is_related(own, path));
    let mut cells = outcome
        .cells
        .iter()
        .filter(|(key, _)| is_own(key))
        .peekable();
    outcome.has_failures()
        || cells.peek().is_none()
        || cells.any(|(_, cell)| !matches!(cell, Cell::Proven))
}

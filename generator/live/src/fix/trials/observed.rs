//! Adds the lines that the experiment's raw requests prove by themselves: a query for omitted properties, `optional`,
//! `computed`, and the `clear` of a free-form object. They come before the first lifecycle, and a lifecycle without them
//! runs only if they may do harm.

use super::conclusion::describe;
use super::{Kind, Line, Repair, concern};
use crate::body;
use crate::fix::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::outcome::{Cell, Key, attribute_of};
use crate::plan::TestPlan;
use crate::table::Created;

/// The first experiment ends early for `optional`, the second may find a query, and the third has both.
const MOST_REPEATS: usize = 2;

impl Repair<'_, '_> {
    /// Runs the experiment, which replaces `table`, and repeats it with the lines that let it see more.
    pub(super) async fn run_experiment(&mut self) -> Result<(), String> {
        let is_first = self.table.created.is_none();
        let may_write = self.fixer.borrow().may_write();
        self.measure(may_write && is_first && !self.context.effort.is_quick)
            .await?;
        for _ in 0..MOST_REPEATS {
            let has_selected = self.add_selection();
            if !has_selected && !self.table.is_unfinished {
                break;
            }
            self.add_optional();
            self.measure(false).await?;
        }
        if is_first && self.withdraw_optional() {
            self.measure(false).await?;
        }
        let optional = self.best.lines.iter().filter(|line| makes_optional(line));
        self.table.made_optional = optional
            .filter_map(|line| line.fix.attribute_path())
            .map(str::to_owned)
            .collect();
        self.add_for_arguments();
        self.complete_search_lines();
        Ok(())
    }

    /// Adds the lines that can be written, in place of earlier ones for the same keys. Returns whether there are any.
    fn add_observed(&mut self, mut fixes: Vec<Fix>) -> bool {
        let fixer = self.fixer.borrow();
        fixes.retain(|fix| fixer.may_write() && fixer.can_add(self.type_name, fix));
        if fixes.is_empty() {
            return false;
        }
        let mut lines = self.best.lines.clone();
        lines.retain(|line| {
            makes_optional(line) || !fixes.iter().any(|fix| fix.overlaps(&line.fix))
        });
        lines.extend(fixes.into_iter().map(|fix| Line::new(fix, Kind::Observed)));
        self.set_lines(lines)
    }

    /// Makes these lines the best attempt, without an outcome. Returns whether they give a provider.
    fn set_lines(&mut self, lines: Vec<Line>) -> bool {
        let Some(analysis) = self.draft(&lines) else {
            return false;
        };
        self.best.lines = lines;
        self.best.analysis = analysis;
        self.best.outcome = Default::default();
        true
    }

    fn add_selection(&mut self) -> bool {
        // With a query, the test would no longer recognise a singleton.
        let Some(test_plan) = self.test_plan().filter(|plan| !plan.is_singleton()) else {
            return false;
        };
        let fix = derive::selection(&self.table, &self.best.analysis, &test_plan);
        self.add_observed(Vec::from_iter(fix))
    }

    fn add_optional(&mut self) {
        let Some(test_plan) = self.test_plan() else {
            return;
        };
        let mut fixes = Vec::new();
        for path in self.table.needless.clone() {
            let obstacle = why_still_required(&test_plan, &path, self.gets_find());
            if obstacle.is_none() {
                fixes.push(Fix::attribute(
                    &path,
                    "optional",
                    true,
                    "the server accepts a create without it",
                ));
            }
            let reason = obstacle.unwrap_or("`optional` could not be added to the mapping");
            self.needless.insert(path, reason.to_owned());
            self.omission.clone_from(&self.table.omission);
        }
        self.add_observed(fixes);
    }

    /// Takes back each `optional` that the experiment with it has not confirmed. Returns whether there was any.
    fn withdraw_optional(&mut self) -> bool {
        let Some(test_plan) = self.test_plan() else {
            return false;
        };
        let mut kept = Vec::new();
        for line in &self.best.lines {
            if makes_optional(line)
                && let Some(path) = line.fix.attribute_path()
                && let Some(reason) =
                    derive::why_not_optional(&self.table, &self.best.analysis, &test_plan, path)
            {
                self.needless
                    .insert(path.to_owned(), format!("with `optional`, {reason}"));
            } else {
                kept.push(line.clone());
            }
        }
        kept.len() < self.best.lines.len() && self.set_lines(kept)
    }

    pub(super) fn has_new_find(&self) -> bool {
        let mut entries = self.best.lines.iter().flat_map(|line| &line.fix.entries);
        entries.any(|(keys, _)| *keys == ["find"])
    }

    /// Whether this run has proposed a `find`, or may still do so.
    fn gets_find(&self) -> bool {
        self.has_new_find()
            || self.table.task.is_none()
                && self.table.created.as_ref().is_some_and(Created::lacks_id)
    }

    fn add_for_arguments(&mut self) {
        let Some(test_plan) = self.test_plan() else {
            return;
        };
        let mut counters = derive::counters(&self.table, &self.best.analysis, &test_plan);
        counters.retain(|counter| counter.doubt.is_none());
        let mut fixes = derive::free_form_clearings(&self.table, &self.best.analysis, &test_plan);
        fixes.extend(counters.into_iter().map(|counter| counter.fix));
        self.add_observed(fixes);
    }

    /// The search proposes a `find` by one value and a partial update. Only the experiment shows what those lack.
    fn complete_search_lines(&mut self) {
        let Some(test_plan) = self.test_plan() else {
            return;
        };
        let mut lines = self.best.lines.clone();
        for line in &mut lines {
            let fix = derive::with_full_find(line.fix.clone(), &self.table, &test_plan);
            line.fix = derive::with_full_template(fix, &self.table, &test_plan);
        }
        if super::fixes(&lines) != super::fixes(&self.best.lines) {
            self.set_lines(lines);
        }
    }

    /// Takes back `optional` where the argument's checks suffer, and all observed lines if they make requests fail.
    pub(super) async fn check_observed(&mut self) {
        let mut suspects = self.best.lines.clone();
        suspects.retain(|line| makes_optional(line) && self.unproven_check(&line.fix).is_some());
        self.withdraw_if_better(&suspects).await;

        let is_broken =
            self.best.outcome.failures().any(|(key, failure)| {
                attribute_of(key).is_none() || !failure.cause.is_about_value()
            });
        if is_broken {
            let mut suspects = self.best.lines.clone();
            suspects.retain(|line| line.kind == Kind::Observed);
            self.withdraw_if_better(&suspects).await;
        }
    }

    fn unproven_check(&self, fix: &Fix) -> Option<&Key> {
        let path = fix.attribute_path()?;
        let mut cells = self.best.outcome.cells.iter();
        let (key, _) = cells.find(|(key, cell)| {
            body::is_within(&key.1, path) && (cell.is_open() || matches!(cell, Cell::Failed(_)))
        })?;
        Some(key)
    }

    async fn withdraw_if_better(&mut self, suspects: &[Line]) {
        if suspects.is_empty() {
            return;
        }
        let mut lines = self.best.lines.clone();
        lines.retain(|line| {
            !suspects
                .iter()
                .any(|suspect| suspect.fix.overlaps(&line.fix))
        });
        if !suspects.iter().any(makes_optional)
            && self
                .fails_alike_with(lines.clone(), "without the first fixes")
                .await
        {
            return;
        }
        let Some(without) = self
            .attempt(lines, Scope::Whole, "without the first fixes")
            .await
        else {
            return;
        };
        let mut gains = without.outcome.gains(&self.best.outcome);
        gains.retain(|key| concern::concerns(suspects, &self.best.outcome, key));
        let Some(gain) = gains.first().copied().cloned() else {
            return;
        };
        let is_own = |line: &Line, key: &Key| {
            let paths = line.fix.attribute_path().zip(attribute_of(key));
            paths.is_some_and(|(own, path)| body::is_related(own, path))
        };
        let mut culprits = suspects.to_vec();
        culprits.retain(|line| gains.iter().any(|key| is_own(line, key)));
        let is_explained = |key: &&Key| culprits.iter().any(|line| is_own(line, key));
        if culprits.len() < suspects.len() && gains.iter().all(is_explained) {
            return Box::pin(self.withdraw_if_better(&culprits)).await;
        }
        for line in suspects {
            let result = describe(
                &self.best.outcome,
                self.unproven_check(&line.fix).unwrap_or(&gain),
            );
            if makes_optional(line)
                && let Some(path) = line.fix.attribute_path()
            {
                self.needless
                    .insert(path.to_owned(), format!("with `optional`, {result}"));
            }
            self.discard(line, result);
        }
        self.best = without;
    }
}

/// Such a line stays beside others that decide how its argument is cleared.
pub(super) fn makes_optional(line: &Line) -> bool {
    let mut keys = line.fix.entries.iter().filter_map(|(keys, _)| keys.last());
    line.kind == Kind::Observed && keys.any(|key| key == "optional")
}

fn why_still_required(test_plan: &TestPlan, path: &str, gets_find: bool) -> Option<&'static str> {
    let resource = &test_plan.resource;
    let lookups = resource.find.iter().chain(&resource.operations.read);
    let mut compared = Vec::from_iter(lookups.flat_map(|lookup| lookup.among.values().cloned()));
    if gets_find {
        compared.extend(derive::distinguishing_arguments(test_plan));
    }
    if compared.iter().any(|own| body::is_within(own, path)) {
        Some("the provider finds the object by its required values")
    } else if test_plan.has_variants() {
        Some(super::unwritten::ONE_VARIANT)
    } else {
        None
    }
}

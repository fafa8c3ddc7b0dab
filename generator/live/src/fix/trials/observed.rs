//! Runs the experiment, and adds the lines that its raw requests prove without a trial.
//!
//! | Observation | Line |
//! | --- | --- |
//! | A read returns `owner` only with `?expand=owner` | That query for the read (a *selection*) |
//! | A create without the required `rank` works | `optional` |
//! | The server counts a number by itself | `computed` |
//! | Any update gives the elements of a list new ids, which has failed a check | `volatile` |
//! | One request empties a free-form object, such as a JSON argument | Its `clear` |
//!
//! The first two let the experiment see more, so it is repeated with them. `withdrawal` takes back harmful ones.

use super::{Kind, Line, ResourceTest};
use crate::body;
use crate::fix::derive::{self, Fix};
use crate::fix::experiment::{self, Extent, Settings};
use crate::log::Observed;
use crate::plan::TestPlan;
use crate::table::{Created, Table};

/// The first experiment may end early to get `optional`. Its repetition may find a selection, and the next has both.
const MOST_REPEATS: usize = 2;
/// A quick run has no experiment once this many objects could not be deleted: one of the search, and one of the lifecycle.
const MOST_STUCK_QUICKLY: usize = 2;

impl ResourceTest<'_, '_> {
    /// Runs the experiment, which replaces `table`, and repeats it with the lines that let it see more.
    pub(super) async fn run_experiment(&mut self) -> Result<(), String> {
        if self.context.effort.is_quick
            && self.context.stuck_count(self.type_name) >= MOST_STUCK_QUICKLY
        {
            return Ok(());
        }
        // No earlier experiment has created an object. Only such a run tries creates without required arguments.
        let is_first = self.table.created.is_none();
        let may_write = self.fixer.borrow().may_write();
        // The screening that has settled some arguments has also tried those creates.
        let extent =
            if may_write && is_first && self.settled.is_empty() && !self.context.effort.is_quick {
                Extent::UntilLinesAreFound
            } else {
                Extent::Whole
            };
        self.run_experiment_once(extent).await?;
        for _ in 0..MOST_REPEATS {
            let has_selected = self.add_selection();
            if !has_selected && !self.table.is_unfinished {
                break;
            }
            self.add_optional();
            self.run_experiment_once(Extent::Whole).await?;
        }
        // Observations that were made with a withdrawn `optional` do not describe the resource any more.
        if is_first && self.withdraw_optional() {
            self.run_experiment_once(Extent::Whole).await?;
        }
        let optional = self.best.lines.iter().filter(|line| line.makes_optional());
        self.table.made_optional = optional
            .filter_map(|line| line.fix.attribute_path())
            .map(str::to_owned)
            .collect();
        self.add_clearings_and_counters();
        self.complete_search_lines();
        Ok(())
    }

    pub(super) async fn measure(&self, extent: Extent) -> Result<Table, String> {
        let settings = Settings {
            extent,
            may_propose_list_refresh: self.fixer.borrow().may_write()
                && self.context.effort.explores,
            recorded: &self.recorded,
            settled: &self.settled,
        };
        let test_plans = self
            .context
            .test_plans(&self.best.analysis, self.type_name)?;
        Box::pin(experiment::run(
            self.context,
            &self.best.analysis,
            &test_plans,
            settings,
        ))
        .await
    }

    /// Runs the experiment once, which replaces `table`.
    async fn run_experiment_once(&mut self, extent: Extent) -> Result<(), String> {
        // The search has set this flag, so it must outlive the table that the experiment replaces.
        let is_searched = self.table.is_searched;
        self.judge_lines();
        self.table = self.measure(extent).await?;
        self.table.is_searched = is_searched;
        self.context.add_to_log(self.type_name, || {
            Observed::Experiment(self.table.clone().into())
        });
        if self.table.first_read().is_some() {
            self.fixer.borrow_mut().note_measured(self.type_name);
        }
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
        // An `optional` stays beside a later line for its argument, which would be required again without it.
        lines.retain(|line| {
            line.makes_optional() || !fixes.iter().any(|fix| fix.overlaps(&line.fix))
        });
        lines.extend(fixes.into_iter().map(|fix| Line::new(fix, Kind::Observed)));
        self.set_lines(lines)
    }

    /// Adds the lines for the renewed members of elements, if a write has failed for one. Returns whether there are any.
    pub(super) fn add_renewals(&mut self) -> bool {
        let (fixes, outcome) = (self.renewal_lines(), &self.best.outcome);
        let has_failed_for = |fix: &Fix| {
            let mut groups = outcome.failed_groups.iter();
            groups.any(|group| fix.attribute_path() == Some(group.failure.attribute.as_str()))
        };
        fixes.iter().any(has_failed_for) && self.add_observed(fixes)
    }

    /// Adds the query with which the read returns more. Returns whether there is one.
    fn add_selection(&mut self) -> bool {
        // With a query, the test would no longer recognise a singleton.
        let Some(test_plan) = self.test_plan().filter(|plan| !plan.is_singleton()) else {
            return false;
        };
        let fix = derive::selection(&self.table, &self.best.analysis, &test_plan);
        self.add_observed(Vec::from_iter(fix))
    }

    /// Makes optional each required argument that a raw create has done without, unless something else needs it.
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
            // The report uses this reason only if the argument is still required in the end. It also quotes
            // `omission`, the create that has worked without these arguments.
            let reason = obstacle.unwrap_or("`optional` could not be added to the mapping");
            self.still_required.insert(path, reason.to_owned());
            self.create_without_required
                .clone_from(&self.table.omission);
        }
        self.add_observed(fixes);
    }

    /// Takes back each `optional` that the experiment with it has not confirmed. Returns whether there was any.
    fn withdraw_optional(&mut self) -> bool {
        let Some(test_plan) = self.test_plan() else {
            return false;
        };
        let mut confirmed = Vec::new();
        for line in &self.best.lines {
            if line.makes_optional()
                && let Some(path) = line.fix.attribute_path()
                && let Some(reason) =
                    derive::why_not_optional(&self.table, &self.best.analysis, &test_plan, path)
            {
                self.still_required
                    .insert(path.to_owned(), format!("with `optional`, {reason}"));
            } else {
                confirmed.push(line.clone());
            }
        }
        confirmed.len() < self.best.lines.len() && self.set_lines(confirmed)
    }

    /// Whether the best lines have a `find`, which looks a new object up in the list because the create returns no id.
    pub(super) fn has_new_find(&self) -> bool {
        let mut entries = self.best.lines.iter().flat_map(|line| &line.fix.entries);
        entries.any(|(keys, _)| *keys == ["find"])
    }

    /// Whether this run has proposed a `find`, or may still do so.
    fn gets_find(&self) -> bool {
        let lacks_id = self.table.created.as_ref().is_some_and(Created::lacks_id);
        // The task that a create starts may still return the id.
        self.has_new_find() || (lacks_id && self.table.task.is_none())
    }

    fn add_clearings_and_counters(&mut self) {
        let Some(test_plan) = self.test_plan() else {
            return;
        };
        let mut counters = derive::counters(&self.table, &self.best.analysis, &test_plan);
        counters.retain(|counter| counter.doubt.is_none() && !self.was_updated(&counter.fix));
        let mut fixes = derive::free_form_clearings(&self.table, &self.best.analysis, &test_plan);
        fixes.extend(counters.into_iter().map(|counter| counter.fix));
        self.add_observed(fixes);
    }

    /// Completes two lines of the search with what only the experiment shows. Its `find` compares one value, and may need
    /// more to tell objects apart. Its update has only the changed arguments, which may erase the others.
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
}

/// Why the argument must stay required, although the server accepts a create without it.
fn why_still_required(test_plan: &TestPlan, path: &str, gets_find: bool) -> Option<&'static str> {
    let resource = &test_plan.resource;
    let lookups = resource.find.iter().chain(&resource.operations.read);
    // `among` has the arguments by which the provider picks its object from a list.
    let mut compared = Vec::from_iter(lookups.flat_map(|lookup| lookup.among.values().cloned()));
    if gets_find {
        compared.extend(derive::distinguishing_arguments(test_plan));
    }
    if compared
        .iter()
        .any(|argument| body::is_within(argument, path))
    {
        Some("the provider finds the object by its required values")
    } else if test_plan.has_variants() {
        // The test creates only one variant, and another may need the argument.
        Some(super::unwritten::ONE_VARIANT)
    } else {
        None
    }
}

//! Runs the live test of one resource, and the loop that finds the mapping lines which repair it.
//!
//! `rounds` has the order of the steps, and `budget` their limit.
//!
//! The search, the experiment and the failed checks only propose lines. `derived`, `prune` and `candidates` rebuild the provider
//! with and without each, and run its lifecycle. A line stays if some *cell* (one check of one argument) is better with
//! it and no proven cell is lost; `outcome/comparison.rs` decides that. So a new kind of remedy is only a new proposal.
//!
//! `evident` spares the run without a line where its result is known, and `adaptations` also keeps a line that saves the
//! runtime a repair. A further exception is a line from a search before the first lifecycle. Without it the provider would
//! lose objects, so it must only pass the create and the destroy.

mod adaptations;
mod batch;
mod beside;
mod budget;
mod candidates;
mod concern;
mod conclusion;
mod derived;
mod evident;
mod observed;
mod optional_lines;
mod proposals;
mod prune;
mod rounds;
mod smallest_create;
mod unused;
mod unwritten;

pub use beside::recurs;
pub use conclusion::{Tested, Tried};

use crate::context::Context;
use crate::draft::edit;
use crate::fix::derive::{self, Fix};
use crate::fix::mapping::Fixer;
use crate::fix::{experiment, search};
use crate::lifecycle;
use crate::lifecycle::Scope;
use crate::log::Observed;
use crate::outcome::{Outcome, Recorded, Step, attribute_of};
use crate::plan::TestPlan;
use crate::table::Table;
use gen_lower::report::Analysis;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Each trial of a type that cannot be deleted leaves one more object.
const MOST_STUCK: usize = 6;
/// With more failed checks, a lifecycle for those alone is hardly shorter than a whole one.
const MOST_RECHECKED: usize = 6;

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Remedy,
    /// It may do harm that no test shows, so the user decides.
    Advice,
    /// Raw requests have proven it, so it needs no trial.
    Observed,
}

/// A proposed mapping line.
#[derive(Clone)]
struct Line {
    fix: Fix,
    kind: Kind,
    /// The failure that occurred without the line; `None` until it has been tried so.
    proof: Option<String>,
}

impl Line {
    fn new(fix: Fix, kind: Kind) -> Self {
        Self {
            fix,
            kind,
            proof: (kind == Kind::Observed).then(String::new),
        }
    }
}

/// One lifecycle, run with further lines.
#[derive(Clone)]
struct Attempt {
    lines: Vec<Line>,
    analysis: Rc<Analysis>,
    outcome: Outcome,
}

struct Repair<'a, 'f> {
    context: &'a Context<'a>,
    fixer: &'a RefCell<Fixer<'f>>,
    type_name: &'a str,
    table: Table,
    /// The experiment leaves out its proven arguments, for as long as the lifecycle confirms them.
    recorded: Recorded,
    /// With only the user's mapping. Under `--fix`, a search may come first instead, so that no objects are lost.
    baseline: Option<Attempt>,
    /// The best attempt before the lines of the latest experiment.
    known: Option<Attempt>,
    best: Attempt,
    /// Lines that were proposed, and are not among the best.
    spare: Vec<Line>,
    tried: Vec<Tried>,
    /// The arguments for which another update was tried: its operation, or `None` if it has failed.
    updates: BTreeMap<String, Option<String>>,
    notes: Vec<String>,
    /// The required arguments that a create does not need, each with the reason to report if it stays required.
    needless: BTreeMap<String, String>,
    /// The create that has worked without them, for the report.
    omission: String,
    /// The lifecycles that have run into the timeout.
    timeouts: std::cell::Cell<usize>,
    budget: budget::Budget,
    /// Whether the failures of the best attempt also occur without its lines.
    are_lines_harmless: bool,
}

/// Tests the resource, and hands its accepted lines to `fixer`.
///
/// # Errors
/// Why the resource cannot be tested.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Tested, String> {
    let best = Attempt {
        lines: Vec::new(),
        analysis: fixer.borrow().without_assumption(type_name),
        outcome: Outcome::default(),
    };
    let mut repair = Repair {
        context,
        fixer,
        type_name,
        table: Table::default(),
        recorded: context
            .recorded
            .get(type_name)
            .map(Recorded::trusted)
            .unwrap_or_default(),
        baseline: None,
        known: None,
        best,
        spare: Vec::new(),
        tried: Vec::new(),
        updates: BTreeMap::new(),
        notes: Vec::new(),
        needless: BTreeMap::new(),
        omission: String::new(),
        timeouts: 0.into(),
        budget: budget::Budget::default(),
        are_lines_harmless: false,
    };
    let result = Box::pin(repair.improve()).await;
    if result.is_err() {
        fixer.borrow_mut().accept(type_name, &[]);
    }
    result?;
    if let Some(test_plan) = repair.test_plan() {
        let mut refusals = context.refusals.borrow_mut();
        refusals.note(&test_plan, &repair.table, &repair.best.outcome);
    }
    let note = repair.note_on_budget();
    let mut tested = Box::pin(repair.conclude()).await;
    tested.outcome.notes.extend(note);
    Ok(tested)
}

impl Repair<'_, '_> {
    fn may_try(&self) -> bool {
        // Each further trial would take as long.
        let is_slow = self.best.outcome.has_timed_out() && self.timeouts.get() > 1;
        !is_slow && self.context.stuck_count(self.type_name) < MOST_STUCK
    }

    fn test_plan(&self) -> Option<TestPlan> {
        let planner = self.context.options.planner(&self.best.analysis);
        planner.test_plan(self.type_name)
    }

    fn is_stopped(&self) -> bool {
        self.context.server.stopped().is_some()
    }

    /// Adds the lines for the structure that a search finds. Returns whether there are any.
    async fn search(&mut self) -> Result<bool, String> {
        let fixes = match search::run(self.context, self.fixer, self.type_name).await? {
            Ok(fixes) => fixes,
            Err(why) => {
                self.notes
                    .push(format!("the search for other operations ended: {why}"));
                return Ok(false);
            }
        };
        self.table.is_searched = true;
        let has_added = self.add(fixes);
        self.learn_routes().await;
        Ok(has_added)
    }

    /// Adds these lines to the best attempt, which then has no outcome yet. Returns whether it has changed.
    fn add(&mut self, fixes: Vec<Fix>) -> bool {
        let mut lines = self.best.lines.clone();
        lines.extend(fixes.into_iter().map(|fix| Line::new(fix, Kind::Remedy)));
        let is_new = lines.len() > self.best.lines.len();
        let Some(analysis) = is_new.then(|| self.draft(&lines)).flatten() else {
            return false;
        };
        let outcome = Outcome::default();
        self.best = Attempt {
            lines,
            analysis,
            outcome,
        };
        true
    }

    async fn learn_routes(&self) {
        if let Some(resource) = self.best.analysis.model.resources.get(self.type_name) {
            self.context
                .server
                .learn_routes(self.type_name, resource)
                .await;
        }
    }

    /// Runs the experiment, which replaces `table`.
    async fn measure(&mut self, may_end_early: bool) -> Result<(), String> {
        let analysis = self.best.analysis.clone();
        // A quick run tries too few arguments to trust the list.
        let may_fix = self.fixer.borrow().may_write() && !self.context.effort.is_quick;
        let test_plans = self.context.test_plans(&analysis, self.type_name)?;
        let is_searched = self.table.is_searched;
        self.table = Box::pin(experiment::run(
            self.context,
            &analysis,
            &test_plans,
            may_fix,
            may_end_early,
            &self.recorded,
        ))
        .await?;
        self.table.is_searched = is_searched;
        self.context.add_to_log(self.type_name, || {
            Observed::Experiment(self.table.clone().into())
        });
        self.fixer
            .borrow_mut()
            .note_measured(self.type_name, &self.table);
        Ok(())
    }

    /// Whether the line only makes an argument required, which untested variants of the resource may not need.
    fn may_break_variants(&self, fix: &Fix) -> bool {
        let only_requires = fix.entries.len() == 1 && fix.value_of("required").is_some();
        let mut demanded = self.table.demanded_by_variants.iter();
        let is_always_demanded = demanded.any(|path| fix.attribute_path() == Some(path.as_str()));
        only_requires
            && !is_always_demanded
            && self.test_plan().is_some_and(|plan| plan.has_variants())
    }

    /// Goes back to `known` if one of its proven cells is lost. Returns whether further lines stay.
    fn keep_unless_worse(&mut self, known: Attempt) -> bool {
        let mut new = self.best.lines.clone();
        new.retain(|line| known.lines.iter().all(|one| one.fix != line.fix));
        let Some(key) = self.best.loss(&known).cloned() else {
            return !new.is_empty();
        };
        let worse = std::mem::replace(&mut self.best, known);
        for line in &new {
            self.discard(line, conclusion::describe(&worse.outcome, &key));
        }
        false
    }

    /// Rebuilds the model with these lines; `None` if the mapping is then invalid, or lacks the resource.
    fn draft(&self, lines: &[Line]) -> Option<Rc<Analysis>> {
        let (new, old) = (fixes(lines), fixes(&self.best.lines));
        let mut changed = (new.iter().filter(|one| !old.contains(one)))
            .chain(old.iter().filter(|one| !new.contains(one)));
        let before = Some(&*self.best.analysis).filter(|_| changed.all(Fix::is_local));
        let analysis = self.fixer.borrow().trial(self.type_name, &new, before)?;
        analysis
            .model
            .resources
            .contains_key(self.type_name)
            .then(|| analysis.into())
    }

    async fn run_lifecycle(&self, analysis: &Analysis, scope: Scope) -> Result<Outcome, String> {
        let test_plans = self.context.test_plans(analysis, self.type_name)?;
        let is_whole = matches!(scope, Scope::Whole);
        let run = lifecycle::run(
            self.context,
            analysis,
            &test_plans,
            &self.table,
            &self.best.outcome,
            scope,
        );
        let requests = self.context.server.own_requests();
        let adjustments = self.context.adjustments(self.type_name);
        let mut outcome = Box::pin(run).await?;
        self.check_smallest_create(analysis, &adjustments, &mut outcome);
        if is_whole {
            self.note_whole_lifecycle(requests);
        }
        self.timeouts
            .update(|count| count + usize::from(outcome.has_timed_out()));
        Ok(outcome)
    }

    /// Runs a lifecycle with these lines; `None` if that is impossible. `purpose` is shown in the progress line.
    async fn attempt(&self, lines: Vec<Line>, scope: Scope, purpose: &str) -> Option<Attempt> {
        if let Some(known) = self.earlier_attempt_with(&lines) {
            return Some(Attempt {
                lines,
                ..known.clone()
            });
        }
        let analysis = self
            .draft(&lines)
            .filter(|_| !self.is_stopped() && self.may_try())?;
        self.context.set_purpose(purpose);
        let mut outcome = self.run_lifecycle(&analysis, scope.clone()).await;
        // A lost connection is no evidence against a line.
        if outcome.as_ref().is_ok_and(Outcome::has_lost_response)
            && !self.is_stopped()
            && self.may_try()
        {
            outcome = self.run_lifecycle(&analysis, scope).await;
        }
        self.context.set_purpose("");
        let outcome = outcome.ok().filter(|_| !self.is_stopped())?;
        Some(Attempt {
            lines,
            analysis,
            outcome,
        })
    }

    /// Whether a short lifecycle with only `lines` has the failures of the best attempt too, which saves a whole one.
    async fn fails_alike_with(&self, lines: Vec<Line>, purpose: &str) -> bool {
        let (best, Some(test_plan)) = (&self.best, self.test_plan()) else {
            return false;
        };
        if self.context.effort.is_quick || !best.outcome.is_finished {
            return false;
        }
        let mut failed = Vec::from_iter(best.outcome.failures().map(|(key, _)| key));
        failed.retain(|(step, path)| {
            *step != Step::Remove
                || !derive::is_unremovable(&self.table, &best.analysis, &test_plan, path)
        });
        let (of_arguments, of_object): (Vec<_>, Vec<_>) = failed
            .into_iter()
            .partition(|key| attribute_of(key).is_some());
        if of_arguments.len() > MOST_RECHECKED {
            return false;
        }
        for keys in [of_object, of_arguments] {
            if keys.is_empty() {
                continue;
            }
            let scope = Scope::of(keys.iter().copied().filter_map(attribute_of));
            let Some(other) = self.attempt(lines.clone(), scope, purpose).await else {
                return false;
            };
            if !keys
                .iter()
                .all(|(step, path)| other.outcome.has_failed(*step, path))
            {
                return false;
            }
        }
        true
    }

    fn earlier_attempt_with(&self, lines: &[Line]) -> Option<&Attempt> {
        let mut all = self.baseline.iter().chain(&self.known);
        all.find(|one| fixes(&one.lines) == fixes(lines))
    }

    fn line_text(&self, fix: &Fix) -> String {
        edit::line(&self.fixer.borrow().additions_for(self.type_name, fix))
    }

    /// Records for the report that the line did not help.
    fn discard(&mut self, line: &Line, result: String) {
        if self.tried.iter().all(|one| one.fix != line.fix) {
            let (fix, line) = (line.fix.clone(), self.line_text(&line.fix));
            self.tried.push(Tried { fix, line, result });
        }
    }
}

fn fixes(lines: &[Line]) -> Vec<Fix> {
    lines.iter().map(|one| one.fix.clone()).collect()
}

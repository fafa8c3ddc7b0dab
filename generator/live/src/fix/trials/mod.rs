//! Tests one resource, and decides by trials which fixes it needs. [`run`] is the entry point.
//!
//! The search, the experiment and the failed checks only propose fixes. A fix stays if some check is better with it (a
//! *gain*) and no proven check is worse (a *loss*); `outcome/comparison.rs` decides that. So a new kind of fix is only a
//! new proposal. The modules `observed`, `evident` and `adaptations` keep some fixes without that comparison.
//!
//! The fixes of a search that runs before the first lifecycle are not compared either, because a trial without them
//! could lose objects. They only have to pass the create and the destroy.
//!
//! | Question | Module |
//! | --- | --- |
//! | In which order do the steps run? | `rounds`, `screening` |
//! | What is a line on trial, and how does a trial run? | `line`, `trial` |
//! | When does a search for other operations run? | `structure` |
//! | Which lines do raw requests prove, and when are they taken back? | `observed`, `withdrawal` |
//! | How are the lines from `derive` tried? | `derived` |
//! | Which other lines may fix a check, and how are they tried? | `proposals`, `shortlist`, `batch`, `candidates` |
//! | Is a line needed, or harmful? | `prune`, `groups`, `effect`, `harmful` |
//! | Which lines is it unsafe to leave out? | `routes` |
//! | Which lines stay although no check fails without them? | `evident`, `adaptations`, `accepted_references` |
//! | Which results count against a line? | `blame`, `smallest_create` |
//! | How many requests may trials take? | `budget` |
//! | Was a failure due to a test that ran at the same time? | `concurrency` |
//! | Do two types own one value? | `conflicts` |
//! | Does the delete of a parent take the object? | `cascades` |
//! | Does the example on the page work? | `example` |
//! | Which attributes hold secrets? | `credentials` |
//! | Which lines are written? | `conclusion`, `objections`, `replaced_update`, `kept_arguments` |
//! | What does the report say of the others? | `remedies`, `missed_proofs`, `unwritten`, `optional_lines`, `describe` |
//! | Which checks does the user accept or skip, or declare in the mapping? | `overrides` |
//! | Might an unused operation update or delete the object? | `unused_operations`, `unproven_replacements` |
//!
//! A *line* is a fix with its state in the trials. The *best* trial has the lines kept so far. A *whole* lifecycle runs
//! all checks, and a *short* one those of a few arguments. A *stuck* object could not be deleted. The *record* is the
//! saved result of an earlier run. A check's `Cell` is *limited* if the provider follows its mapping, but that does
//! less than the check asks for. An empty path stands for the whole object.

mod accepted_references;
mod adaptations;
mod batch;
mod blame;
mod budget;
mod candidates;
mod cascades;
mod conclusion;
mod concurrency;
mod conflicts;
mod credentials;
mod derived;
mod describe;
mod effect;
mod evident;
mod example;
mod groups;
mod harmful;
mod kept_arguments;
mod line;
mod missed_proofs;
mod objections;
mod observed;
mod optional_lines;
mod overrides;
mod proposals;
mod prune;
mod remedies;
mod replaced_update;
mod rounds;
mod routes;
mod screening;
mod shortlist;
mod smallest_create;
mod structure;
mod trial;
mod unproven_replacements;
mod unused_operations;
mod unwritten;
mod withdrawal;

pub use conclusion::{Tested, Tried};
pub use concurrency::recurs;

use crate::context::Context;
use crate::draft::edit;
use crate::fix::derive::Fix;
use crate::fix::mapping::Fixer;
use crate::outcome::{Conflict, Outcome, Recorded};
use crate::plan::TestPlan;
use crate::table::Table;
use gen_lower::report::Analysis;
use line::{Kind, Line, Need, fixes};
use replaced_update::OldUpdate;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use trial::{Trial, WithoutDerived};

/// The state of one resource's test.
struct ResourceTest<'a, 'f> {
    context: &'a Context<'a>,
    fixer: &'a RefCell<Fixer<'f>>,
    type_name: &'a str,
    table: Table,
    /// The record. The experiment skips the arguments that it has proven, as long as the lifecycle confirms them.
    recorded: Recorded,
    /// The arguments that the screening has found no fault with, or in a quick run no failure. The experiment skips these too.
    settled: BTreeSet<String>,
    /// The screening, if its results for the settled arguments still stand.
    screening: Option<screening::Screening>,
    /// The arguments that a lifecycle has stored by an update.
    updated: RefCell<BTreeSet<String>>,
    old_update: std::cell::Cell<OldUpdate>,
    conflicts: RefCell<Vec<Conflict>>,
    /// The `Outcome::cascades` of all lifecycles.
    cascades: RefCell<BTreeSet<(String, String)>>,
    /// The `Outcome::credentials` of all lifecycles.
    credentials: RefCell<BTreeSet<String>>,
    /// What earlier experiments had against each line of that time. One that runs with a line cannot judge it.
    objections: Vec<(Fix, Option<String>)>,
    /// The latest test plan, with the model that it is for.
    test_plan: RefCell<Option<(Rc<Analysis>, Option<TestPlan>)>>,
    /// The trial with only the user's mapping and observed lines. `None` until it has run, which it never does if a
    /// search has first added lines.
    baseline: Option<Trial>,
    /// What the lines of the latest experiment are compared with. Only `try_derived` sets it.
    without_derived: WithoutDerived,
    /// The trial with the lines kept so far.
    best: Trial,
    /// Lines that are not in the best trial, and that `candidates` may try for a failed check.
    set_aside: Vec<Line>,
    /// Lines that did not help, for the report.
    tried: Vec<Tried>,
    /// By argument, an unused update operation whose trial was inconclusive.
    inconclusive_updates: BTreeMap<String, String>,
    /// Why a search has ended. The report has these only if a failure remains without a remedy.
    notes: Vec<String>,
    /// The required arguments that a create does not need, each with the reason to report if it stays required.
    still_required: BTreeMap<String, String>,
    /// The create that has worked without them, for the report.
    create_without_required: String,
    /// The lifecycles that have run into the timeout.
    timeouts: std::cell::Cell<usize>,
    budget: budget::Budget,
}

/// How far a test goes.
#[derive(Clone, Copy, PartialEq)]
pub enum Pass {
    /// A create and a destroy, and the whole test only if those fail or cannot be tried.
    Existence,
    /// The whole test of a resource that has passed `Existence`.
    Checks,
}

/// Tests the resource, and hands its accepted lines to `fixer`. `None` if it has passed [`Pass::Existence`].
///
/// # Errors
/// Why the resource cannot be tested.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
    pass: Pass,
) -> Result<Option<Tested>, String> {
    // Start without the temporary entry that `scope::assumed` may have added to make the resource testable.
    let best = Trial {
        lines: Vec::new(),
        analysis: fixer.borrow().without_assumption(type_name),
        outcome: Outcome::default(),
    };
    let mut test = ResourceTest {
        context,
        fixer,
        type_name,
        table: Table::default(),
        recorded: context
            .recorded
            .get(type_name)
            .map(Recorded::trusted)
            .unwrap_or_default(),
        settled: BTreeSet::new(),
        screening: None,
        updated: RefCell::default(),
        old_update: OldUpdate::Unproven.into(),
        conflicts: RefCell::default(),
        cascades: RefCell::default(),
        credentials: RefCell::default(),
        objections: Vec::new(),
        test_plan: RefCell::default(),
        baseline: None,
        without_derived: WithoutDerived::Unknown,
        best,
        set_aside: Vec::new(),
        tried: Vec::new(),
        inconclusive_updates: BTreeMap::new(),
        notes: Vec::new(),
        still_required: BTreeMap::new(),
        create_without_required: String::new(),
        timeouts: 0.into(),
        budget: budget::Budget::default(),
    };
    if pass == Pass::Existence && Box::pin(test.can_exist()).await? {
        return Ok(None);
    }
    // This runs the search, the experiment and the trials, and leaves the best trial in `test`.
    let result = Box::pin(test.improve()).await;
    if result.is_err() {
        // This writes nothing, and only removes the temporary entry with which the resource was made testable.
        fixer.borrow_mut().accept(type_name, &[]);
    }
    result?;
    if let Some(test_plan) = test.test_plan() {
        // The tests of later resources can avoid the test values that the server has refused here.
        let mut refusals = context.refusals.borrow_mut();
        refusals.note(&test_plan, &test.table, &test.best.outcome);
        if test.table.created.is_some() {
            refusals.note_unfixed(type_name, test.best.outcome.symptoms());
        }
    }
    let budget_note = test.note_on_budget();
    let mut tested = Box::pin(test.conclude()).await;
    tested.outcome.notes.extend(budget_note);
    Ok(Some(tested))
}

impl ResourceTest<'_, '_> {
    fn test_plan(&self) -> Option<TestPlan> {
        let (analysis, mut latest) = (&self.best.analysis, self.test_plan.borrow_mut());
        latest.take_if(|(known, _)| !Rc::ptr_eq(known, analysis));
        let build = || {
            (
                analysis.clone(),
                self.context.planner(analysis).test_plan(self.type_name),
            )
        };
        latest.get_or_insert_with(build).1.clone()
    }

    fn is_stopped(&self) -> bool {
        self.context.server.stopped().is_some()
    }

    /// Adds these lines to the best trial, which must then run again. Returns whether it has changed.
    fn add_proposed(&mut self, fixes: Vec<Fix>) -> bool {
        if fixes.is_empty() {
            return false;
        }
        let mut lines = self.best.lines.clone();
        lines.extend(fixes.into_iter().map(|fix| Line::new(fix, Kind::Proposed)));
        self.set_lines(lines)
    }

    /// Makes these lines the best trial, without an outcome. Returns whether they give a provider.
    fn set_lines(&mut self, lines: Vec<Line>) -> bool {
        let Some(analysis) = self.rebuild(&lines) else {
            return false;
        };
        let outcome = Outcome::default();
        self.best = Trial {
            lines,
            analysis,
            outcome,
        };
        true
    }

    fn set_need(&mut self, fix: &Fix, need: Need) {
        if let Some(line) = self.best.lines.iter_mut().find(|line| line.fix == *fix) {
            line.need = need;
        }
    }

    /// Whether no failure of the best trial can be due to its lines.
    fn are_lines_harmless(&self) -> bool {
        matches!(self.without_derived, WithoutDerived::SameFailures)
            || !self.best.outcome.has_failures()
    }

    /// Whether the line only makes an argument required, which untested variants of the resource may not need. For
    /// example, `port` may be needed only while `protocol` is `http`. A *variant* is another value of a required enum,
    /// or another choice among conflicting arguments.
    fn may_break_variants(&self, fix: &Fix) -> bool {
        let only_requires = fix.entries.len() == 1 && fix.value_of("required").is_some();
        let mut demanded = self.table.demanded_by_variants.iter();
        let is_demanded_by_all_variants =
            demanded.any(|path| fix.attribute_path() == Some(path.as_str()));
        only_requires
            && !is_demanded_by_all_variants
            && self.test_plan().is_some_and(|plan| plan.has_variants())
    }

    /// Goes back to `earlier`, and so drops all new lines, if one of its proven checks is lost.
    fn revert_if_loss_remains(&mut self, earlier: &Trial) {
        let Some(key) = self.best.loss(earlier).cloned() else {
            return;
        };
        let worse = std::mem::replace(&mut self.best, earlier.clone());
        for line in &worse.lines_added_since(earlier) {
            self.note_unhelpful(line, describe::describe(&worse.outcome, &key));
        }
    }

    /// The fix as one line of YAML, for the progress display and the report.
    fn line_text(&self, fix: &Fix) -> String {
        edit::line(&self.fixer.borrow().additions_for(self.type_name, fix))
    }

    /// Records for the report that the line did not help.
    fn note_unhelpful(&mut self, line: &Line, result: String) {
        if self.tried.iter().all(|tried| tried.fix != line.fix) {
            let (fix, line) = (line.fix.clone(), self.line_text(&line.fix));
            self.tried.push(Tried { fix, line, result });
        }
    }
}

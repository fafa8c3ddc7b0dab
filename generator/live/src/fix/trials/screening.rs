//! Runs the cheap lifecycles that come before any search, and decides whether a search follows and what it is about.
//!
//! | Lifecycle | If it fails |
//! | --- | --- |
//! | One create and destroy | The search and the experiment look at everything |
//! | The *screening*: all checks, with many arguments in each request | The experiment skips the *settled* arguments, which had no fault |
//!
//! If only the removal of `width` fails in a type with thirty arguments, the experiment changes only `width`.

use super::ResourceTest;
use super::adaptations::OF_PARTIAL_BODY;
use super::rounds::Next;
use crate::body;
use crate::fix::experiment::{self, Extent};
use crate::lifecycle::Scope;
use crate::log::Observed;
use crate::outcome::{OF_REMOVAL, Outcome, Step, Symptom, attribute_of};
use crate::plan::{TestPlan, candidates};
use gen_model::model::Presence;
use std::collections::BTreeSet;
use tfsdk_rest::observe::Adaptation;

pub(super) struct Screening {
    outcome: Outcome,
    /// The arguments whose checks the experiment may help to decide.
    undecided: BTreeSet<String>,
}

impl ResourceTest<'_, '_> {
    /// Whether the rest of the test can wait, because an object can be created and destroyed, or it would be an object
    /// too many to try. If that fails, the best trial has the outcome.
    pub(super) async fn can_exist(&mut self) -> Result<bool, String> {
        let is_assumed = self.fixer.borrow().is_assumed(self.type_name);
        let Some(test_plan) = self.test_plan() else {
            return Ok(false);
        };
        if is_assumed || self.lacks_operations() || self.context.effort.is_quick {
            return Ok(false);
        }
        let was_proven =
            !self.recorded.is_stale && self.recorded.has_proven(&(Step::Destroy, String::new()));
        if was_proven || test_plan.is_singleton() || !test_plan.can_delete() {
            return Ok(true);
        }
        let outcome = self
            .run_lifecycle(&self.best.analysis, Scope::Existence)
            .await?;
        if outcome.is_proven(Step::Create, "") && outcome.is_proven(Step::Destroy, "") {
            return Ok(true);
        }
        self.best.outcome = outcome;
        Ok(false)
    }

    /// Runs the screening. Unless the test can end with it, sets the arguments that are settled.
    pub(super) async fn screen(&mut self) -> Result<Next, String> {
        self.best.outcome = self
            .run_lifecycle(&self.best.analysis, Scope::Screening)
            .await?;
        if !self.is_stopped() && self.add_renewals() {
            self.best.outcome = self
                .run_lifecycle(&self.best.analysis, Scope::Screening)
                .await?;
        }
        if self.is_stopped() {
            return Ok(Next::Conclude);
        }
        let Some(test_plan) = self.test_plan() else {
            return Ok(Next::Conclude);
        };
        if self.context.effort.is_quick {
            return Ok(self.conclude_quick_screening(test_plan));
        }
        self.retry_rejected_references(&test_plan).await?;
        let judged = self.judged(&self.best.outcome);
        if concerns_all_arguments(&judged) {
            self.recorded.proven.clear();
            return Ok(Next::TryLines);
        }
        if self.has_needless_requirement(&test_plan).await? {
            return Ok(Next::TryLines);
        }
        let undecided = self.undecided(&judged);
        let suspects = &undecided | &self.adapted(&judged);
        let has_object_failed = judged
            .failures()
            .any(|(key, _)| attribute_of(key).is_none());
        let may_lack_gone = judged.is_absence_guessed && self.fixer.borrow().may_write();
        if suspects.is_empty()
            && !self.best.outcome.has_unexplained_group()
            && !has_object_failed
            && !may_lack_gone
            && !self.may_lack_writes()
            && self.next_candidate(&[]).is_none()
        {
            self.accept_screening();
            return Ok(Next::Conclude);
        }
        self.settled = changeable_arguments(test_plan);
        self.settled.retain(|path| {
            let has_worked =
                judged.is_proven(Step::Update, path) || judged.is_proven(Step::Create, path);
            has_worked && !suspects.iter().any(|other| body::is_related(other, path))
        });
        if !has_object_failed && !self.updated.borrow().is_empty() {
            self.screening = Some(Screening {
                outcome: self.best.outcome.clone(),
                undecided,
            });
        }
        self.recorded
            .proven
            .retain(|path, _| self.settled.contains(path));
        Ok(Next::TryLines)
    }

    /// A quick run has no other lifecycle, so this is the baseline unless a search has added lines.
    fn conclude_quick_screening(&mut self, test_plan: TestPlan) -> Next {
        if self.best.lines.is_empty() {
            self.baseline = Some(self.best.clone());
        }
        self.settled = changeable_arguments(test_plan);
        self.unsettle();
        match self.judged(&self.best.outcome).has_failures() && self.may_improve() {
            true => Next::TryLines,
            false => Next::Conclude,
        }
    }

    /// Lets the next experiment change all arguments, or in a quick run those that a failure is about.
    pub(super) fn unsettle(&mut self) {
        let (is_quick, outcome) = (self.context.effort.is_quick, &self.best.outcome);
        self.settled.retain(|path| {
            let is_it = |other: &str| !other.is_empty() && body::is_related(other, path);
            let mut failures = outcome.failures();
            is_quick && !failures.any(|((_, checked), one)| is_it(checked) || is_it(&one.attribute))
        });
    }

    /// The outcome without the failures that the overrides accept.
    pub(super) fn judged(&self, outcome: &Outcome) -> Outcome {
        let mut judged = outcome.clone();
        self.apply_overrides(&mut judged);
        judged
    }

    /// Gives references their own lifecycle if nothing is amiss but that the server has rejected a group with them, as it
    /// does a rack's new `location_id` beside a `group_id` of the old one. If that decides them, no experiment is needed.
    async fn retry_rejected_references(&mut self, test_plan: &TestPlan) -> Result<(), String> {
        let judged = self.judged(&self.best.outcome);
        let undecided = self.undecided(&judged);
        let was_dropped = |path: &String| {
            let mut groups = judged.failed_groups.iter();
            let was_tried_alone = groups.any(|group| group.paths == std::slice::from_ref(path));
            test_plan.references.contains_key(path) && !was_tried_alone
        };
        let is_amiss = judged.has_failures()
            || !self.adapted(&judged).is_empty()
            || concerns_all_arguments(&judged);
        if is_amiss || undecided.is_empty() || !undecided.iter().all(was_dropped) {
            return Ok(());
        }
        if undecided
            .iter()
            .any(|path| self.may_be_alternative(test_plan, path))
        {
            return Ok(());
        }
        let later = self
            .run_lifecycle(&self.best.analysis, Scope::Suspects(undecided))
            .await?;
        let completed = self.best.outcome.completed_by(later);
        let screened = std::mem::replace(&mut self.best.outcome, completed);
        if !self.undecided(&self.judged(&self.best.outcome)).is_empty() {
            self.best.outcome = screened;
        }
        Ok(())
    }

    /// Whether every create needs the reference, although it is optional. An object then mostly takes one of several, such
    /// as a `device_id` or a `machine_id`, and only the experiment puts one in the place of another.
    fn may_be_alternative(&self, test_plan: &TestPlan, path: &String) -> bool {
        let is_optional = test_plan
            .attribute(path)
            .is_some_and(|one| one.presence != Presence::Required);
        let is_demanded = self
            .context
            .adjustments(self.type_name)
            .added
            .contains(path);
        is_optional && (is_demanded || test_plan.is_always_given(path))
    }

    fn accept_screening(&mut self) {
        self.best.outcome.blame_failed_groups();
        self.context.options.searches.finish(self.type_name);
        self.context
            .add_to_log(self.type_name, || Observed::Created);
        self.fixer.borrow_mut().note_measured(self.type_name);
    }

    /// The outcome of the user's mapping after the experiment. Where it can, it repeats only the undecided checks.
    pub(super) async fn complete_screening(&mut self) -> Result<Outcome, String> {
        let screening = self.screening.take();
        let analysis = &self.best.analysis;
        let still_holds = !self.settled.is_empty() && self.best.lines.is_empty();
        let Some(Screening {
            mut outcome,
            undecided,
        }) = screening.filter(|_| still_holds)
        else {
            return self.run_lifecycle(analysis, Scope::Whole).await;
        };
        if !undecided.is_empty() {
            let later = self.run_lifecycle(analysis, Scope::Suspects(undecided));
            outcome = outcome.completed_by(later.await?);
        }
        // If the suspects pass alone, only a whole lifecycle can find the arguments that they conflict with.
        if outcome.has_unexplained_group() {
            let mut whole = self.run_lifecycle(analysis, Scope::Whole).await?;
            whole.keep_proofs_of(&outcome);
            return Ok(whole);
        }
        outcome.blame_failed_groups();
        Ok(outcome)
    }

    /// The arguments with such a symptom, unless other types have already searched for a line against it in vain.
    fn with_symptom(
        &self,
        judged: &Outcome,
        is_wanted: impl Fn(Symptom) -> bool,
    ) -> BTreeSet<String> {
        let refusals = self.context.refusals.borrow();
        let mut symptoms = judged.symptoms();
        symptoms.retain(|one| is_wanted(one.1) && !refusals.is_settled(self.type_name, one));
        symptoms.into_iter().map(|(path, _)| path).collect()
    }

    /// The arguments for which `--fix` may find a line that saves the provider a request.
    fn adapted(&self, judged: &Outcome) -> BTreeSet<String> {
        let may_write = self.fixer.borrow().may_write();
        self.with_symptom(judged, |symptom| {
            may_write && matches!(symptom, Symptom::Adapted(one) if may_be_avoided(one))
        })
    }

    /// The arguments whose checks may end better after the experiment. `judged` lacks the accepted failures.
    fn undecided(&self, judged: &Outcome) -> BTreeSet<String> {
        let is_undecided = |path: &&String| {
            let mut cells = judged.cells.iter();
            cells.any(|((_, checked), cell)| body::is_related(checked, path) && cell.is_open())
        };
        let lost = self
            .recorded
            .lost_in(&self.best.outcome)
            .filter_map(attribute_of);
        let mut suspects =
            self.with_symptom(judged, |symptom| matches!(symptom, Symptom::Check(..)));
        suspects.extend(judged.suspects.iter().filter(is_undecided).cloned());
        suspects.extend(lost.map(str::to_owned));
        // A member may fail only while its siblings are set, or unset.
        let objects = suspects.iter().filter_map(|path| path.rsplit_once('.'));
        let objects = Vec::from_iter(objects.map(|(object, _)| object.to_owned()));
        suspects.extend(objects);
        suspects
    }

    /// Whether a create works without an argument that the document requires. No check of the provider can show that.
    async fn has_needless_requirement(&mut self, test_plan: &TestPlan) -> Result<bool, String> {
        let may_try =
            self.fixer.borrow().may_write() && self.best.outcome.is_proven(Step::Destroy, "");
        // The object keeps only its name, by which the cleanup must find it.
        let mut name = test_plan.name.iter();
        let is_findable = name.all(|name| self.best.outcome.is_proven(Step::Import, name));
        if !may_try
            || !is_findable
            || experiment::dispensable_arguments(test_plan, &self.recorded).is_empty()
        {
            return Ok(false);
        }
        let table = self.measure(Extent::Omissions).await?;
        Ok(!table.needless.is_empty())
    }

    /// Whether a check has failed for an argument that the experiment has skipped.
    pub(super) fn has_unsettled_failure(&self) -> bool {
        let judged = self.judged(&self.best.outcome);
        let mut failures = judged.failures();
        failures.any(|((_, path), failure)| {
            self.settled.contains(path) || self.settled.contains(&failure.attribute)
        })
    }
}

/// All that an experiment may change: the plain arguments, the references and the name.
pub(super) fn changeable_arguments(test_plan: TestPlan) -> BTreeSet<String> {
    let plain = candidates(&test_plan).into_iter();
    plain
        .chain(test_plan.references.into_keys())
        .chain(test_plan.name)
        .collect()
}

/// Whether the arguments that have passed may yet be part of a fault.
fn concerns_all_arguments(outcome: &Outcome) -> bool {
    let mut adaptations = outcome.adaptations.keys();
    outcome.has_interplay
        || outcome.reads_nothing()
        || outcome.has_overwritten()
        || adaptations.any(|one| OF_PARTIAL_BODY.contains(one))
}

/// Whether a mapping line can make the adaptation needless.
fn may_be_avoided(adaptation: Adaptation) -> bool {
    OF_REMOVAL.contains(&adaptation)
        || matches!(
            adaptation,
            Adaptation::CompleteCreate | Adaptation::DropNamedProperty
        )
}

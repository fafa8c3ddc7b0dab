//! Takes many arguments at once through the live test's checks (update, import, drift, removal), and splits a group
//! that fails until the failing argument is alone. The result of one check of one argument is a *cell*.

use super::Lifecycle;
use super::raw_reads::Seen;
use super::samples::{Sample, Source};
use crate::body;
use crate::fix::derive::ArgumentStatus;
use crate::outcome::{Cause, Cell, Checked, FailedGroup, Failure, Step};
use crate::plan::is_stated;
use crate::table::blame::named_arguments;
use gen_model::model::{Kind, Presence};
use serde_json::Value as Json;
use std::collections::VecDeque;
use tfsdk_conventions::collections::OrderBy;

/// A queue of groups. Each has the paths of arguments that are tried together.
pub(super) type Groups = VecDeque<Vec<String>>;

impl Lifecycle<'_> {
    /// Checks all arguments that can be updated in place. Returns whether a usable object is left.
    pub(super) async fn change_arguments(&mut self) -> bool {
        let mut paths = self.sampled_paths();
        paths.retain(|path| self.is_updated_in_place(path));
        let doubtful = self.doubtful_arguments(&paths);
        // Doubtful arguments are tried alone first. Those that pass join the others, which must not erase them.
        if !self
            .change_groups(doubtful.iter().map(|path| vec![path.clone()]).collect())
            .await
        {
            return false;
        }
        let has_passed = |path: &String| self.has_passed_update(path);
        let is_needed = paths.len() > doubtful.len()
            || self.can_recreate() && doubtful.iter().filter(|one| has_passed(one)).count() > 1;
        paths.retain(|path| {
            is_needed
                && (!doubtful.contains(path) || has_passed(path) && self.may_join_others(path))
        });
        // The name comes last, because the object's URL may change.
        let name = (self.test_plan.name.iter())
            .filter(|path| self.is_updated_in_place(path) && self.is_in_scope(path));
        let names = name.map(|path| vec![path.clone()]).collect();
        if !(self.change_groups([paths].into()).await
            && self.apply_subsets().await
            && self.reorder_lists().await
            && self.change_groups(names).await
            && self.find_renewed_members().await
            && self.separate_sources().await)
        {
            return false;
        }
        // If the server accepts no change at all, the values are hardly to blame.
        let is_decided = |((step, _), cell): (&(Step, String), &Cell)| {
            *step == Step::Update && cell.reason().is_none()
        };
        if !self.outcome.cells.iter().any(is_decided)
            && self.unseen.iter().all(|(step, _)| *step != Step::Update)
            && self.outcome.scope.is_none()
            && let Some(failure) = self.rejection.take()
        {
            self.record(Step::Update, &failure.attribute.clone(), Err(failure));
        }
        true
    }

    pub(super) fn is_updated_in_place(&self, path: &str) -> bool {
        let step = self.outcome.reported_step(&(Step::Update, path.to_owned()));
        !self.test_plan.replaces(path) && self.ruled_out(step).is_none()
    }

    /// Whether a change of the argument has failed in this lifecycle or the last, and would make any group fail.
    pub(super) fn has_failed_before(&self, path: &str) -> bool {
        [self.earlier, &self.outcome]
            .iter()
            .any(|one| one.has_failed(Step::Update, path) || one.has_failed(Step::Drift, path))
    }

    /// Whether raw requests have tried every way to remove it. Any group with it would fail, and be repeated.
    fn is_unremovable(&self, path: &str) -> bool {
        self.statuses.get(path) == Some(&ArgumentStatus::Unremoved)
            && crate::fix::derive::is_unremovable(
                self.table,
                self.fixture.analysis,
                self.test_plan,
                path,
            )
    }

    /// The arguments to try alone: those that the experiment or a failure has left in doubt, those from which the
    /// server may derive others, or all if the object cannot be recreated after a failed group.
    pub(super) fn doubtful_arguments(&self, paths: &[String]) -> Vec<String> {
        let is_suspect = |path: &&String| {
            !self.can_recreate()
                || self.statuses.get(*path) == Some(&ArgumentStatus::Suspect)
                || self.has_failed_before(path)
                || self.is_expected_to_fail(path)
                || self.is_unremovable(path)
                || self.may_be_source(path)
                || !self.may_join_others(path)
        };
        paths.iter().filter(is_suspect).cloned().collect()
    }

    /// Whether it can be updated and removed in a group. A change that replaces the object would fail the whole group.
    pub(super) fn may_join_others(&self, path: &str) -> bool {
        let mut around = body::parents(path)
            .chain([path])
            .filter_map(|own| self.test_plan.attribute(own));
        around.all(|one| one.replaces_when.is_empty()) && !self.changes_others(path)
    }

    /// Whether its value would replace the samples of others: it has companions besides the objects around it, or it is an
    /// object whose members are set one by one.
    pub(super) fn changes_others(&self, path: &str) -> bool {
        if self
            .fixture
            .companions(path)
            .paths()
            .any(|other| !body::is_within(path, other))
        {
            return true;
        }
        let is_given = self.test_plan.overrides["update"][path].is_object();
        let is_object = self
            .test_plan
            .attribute(path)
            .is_some_and(|attribute| attribute.kind.object().is_some());
        is_object
            && self.sampled_paths().iter().any(|other| {
                other != path
                    && body::is_within(other, path)
                    && (is_given || self.test_plan.unset_objects_around(other).contains(&path))
            })
    }

    /// Checks each group and undoes its changes; a failed group is split and requeued. `false` if the object is lost.
    async fn change_groups(&mut self, mut groups: Groups) -> bool {
        while let Some(group) = groups.pop_front().filter(|_| !self.is_over()) {
            let (config, samples) = (self.subject.config.clone(), self.samples(&group).await);
            let id = self.id();
            let result = self.check_group(&samples, &config).await;
            // The subsets go on from the last large group, and the destroy does not need the old name.
            let may_stay = group.len() > 1 || group == self.test_plan.name.as_slice();
            let is_last = groups.is_empty() && self.id() == id;
            if result.is_ok() && may_stay && is_last && self.can_recreate() {
                break;
            }
            if let Err(failure) = &result {
                self.split(&samples, failure, &mut groups);
            }
            let is_hung = result
                .as_ref()
                .is_err_and(|one| one.cause == Cause::Timeout);
            if is_hung || !self.restore_config(config, result.err()).await {
                return false;
            }
            if (group.len() == 1 || !groups.is_empty())
                && self.has_kept_choice(&group).await
                && !self.recreate().await
            {
                return false;
            }
        }
        true
    }

    /// Whether a string with `default: server` has kept the test's value, which may rule out the arguments that follow.
    async fn has_kept_choice(&mut self, group: &[String]) -> bool {
        let may_keep = |path: &&String| {
            let attribute = self.test_plan.attribute(path);
            attribute.is_some_and(|one| {
                one.presence == Presence::OptionalComputed
                    && one.kind == Kind::String
                    && is_stated(one, &["default"])
            })
        };
        let paths = Vec::from_iter(group.iter().filter(may_keep));
        if paths.is_empty() || self.is_screening || !self.can_recreate() || self.is_over() {
            return false;
        }
        let read = self.read().await;
        paths
            .iter()
            .any(|path| self.stored(&read, path) != self.stored(&self.initial, path))
    }

    /// Queues the parts of a failed group first: the arguments that the failure names and the others, or else halves.
    pub(super) fn split(&mut self, samples: &[Sample], failure: &Failure, groups: &mut Groups) {
        if self.is_screening {
            return self.drop_suspects(samples, failure, groups);
        }
        let mut paths = Vec::from_iter(samples.iter().map(|one| one.path.clone()));
        if failure.cause == Cause::NotRemoved
            && paths.len() > 1
            && self.outcome.has_failed(Step::Remove, &failure.attribute)
        {
            let count = paths.len();
            paths.retain(|path| {
                !self.outcome.has_failed(Step::Remove, path)
                    || !self.has_update_and_drift_result(path)
            });
            if paths.len() < count {
                return groups.push_front(paths);
            }
        }
        let named = failure
            .rejection()
            .map(|one| named_arguments(self.test_plan, &one.body));
        let is_blamed = |path: &String| {
            body::is_within(&failure.attribute, path)
                || named
                    .iter()
                    .flatten()
                    .any(|(name, _)| body::is_within(path, name))
        };
        paths.order_by_key(|path| !is_blamed(path));
        let size = match paths.iter().filter(|path| is_blamed(path)).count() {
            _ if paths.len() < 2 => return,
            // This failure needs two arguments to occur, and is recorded already.
            _ if failure.cause == Cause::Overwritten => 1,
            count if count == 0 || count == paths.len() => paths.len().div_ceil(2),
            count => {
                groups.push_front(paths.split_off(count));
                count
            }
        };
        for part in paths.chunks(size).rev() {
            groups.push_front(part.to_vec());
        }
    }

    fn has_update_and_drift_result(&self, path: &str) -> bool {
        let has_result = |step| self.outcome.cell(step, path).is_some();
        has_result(Step::Update) && has_result(Step::Drift)
    }

    /// Runs all checks on one group. The first argument changes alone, so that one update has the smallest
    /// configuration and the next must keep it. What remains of a rejected group changes at once.
    pub(super) async fn check_group(&mut self, samples: &[Sample], config: &Json) -> Checked {
        let mut changed = samples.to_vec();
        changed.retain(|one| one.source != Source::Configured);
        if samples.is_empty() {
            return Ok(());
        }
        let earlier = self.snapshot();
        let alone = changed
            .first()
            .filter(|one| !self.was_in_rejected_group(&one.path));
        for part in <[_; 2]>::from(changed.split_at(usize::from(alone.is_some()))) {
            let result = self.update(part).await;
            self.record_failure(
                Step::Update,
                samples,
                result.and_then(|()| self.expect_read(samples)),
            )?;
        }
        self.changed_alone.extend(alone.map(|one| one.path.clone()));
        for sample in &changed {
            self.record_pass(Step::Update, &sample.path);
            self.note_excluded(&sample.path).await;
        }
        self.prove_kept_secrets(&changed).await;
        if samples
            .iter()
            .any(|one| Some(&one.path) != self.test_plan.name.as_ref())
        {
            self.plan_targets(Step::Update).await;
            self.compare_refresh().await;
        }
        self.import().await;
        match self.drift(samples, config).await {
            // The removal can still be tried.
            Err(failure) if samples.len() == 1 => {
                if failure.cause == Cause::Rejected {
                    self.drift_since(earlier, &samples[0]).await;
                }
                let is_ready = self
                    .restore_config(config.clone(), Some(failure.clone()))
                    .await;
                let samples = self.samples(std::slice::from_ref(&samples[0].path)).await;
                if !is_ready || samples.is_empty() || self.update(&samples).await.is_err() {
                    return Err(failure);
                }
                self.remove(&samples, true).await
            }
            Err(failure) => Err(failure),
            Ok(()) => self.remove(samples, true).await,
        }
    }

    fn was_in_rejected_group(&self, path: &String) -> bool {
        let mut groups = self.outcome.failed_groups.iter();
        groups.any(|group| group.failure.cause == Cause::Rejected && group.paths.contains(path))
    }

    /// Fails a group that has a value which the provider does not read, so that its arguments are tried one by one.
    pub(super) fn expect_read(&self, samples: &[Sample]) -> Checked {
        let is_unread = |one: &&Sample| matches!(self.seen.get(&one.path), Some(Seen::Unread(_)));
        let unread = samples.iter().find(is_unread).filter(|_| samples.len() > 1);
        unread.map_or(Ok(()), |one| {
            Err(Failure::new(Cause::NotRead, "").of(&one.path))
        })
    }

    /// Records a failure if its argument was tried alone. The failure of a group is recorded when its parts are tried.
    pub(super) fn record_failure(
        &mut self,
        step: Step,
        samples: &[Sample],
        result: Checked,
    ) -> Checked {
        let Err(failure) = result else { return Ok(()) };
        let failure = self.with_evidence(failure);
        let paths = samples.iter().map(|one| one.path.clone()).collect();
        self.outcome.failed_groups.push(FailedGroup {
            step,
            paths,
            failure: failure.clone(),
        });
        match (samples, failure.cause) {
            (_, Cause::Overwritten) => {
                self.record(Step::Update, &failure.attribute, Err(failure.clone()))
            }
            ([sample], _) | ([sample, ..], Cause::Timeout) => {
                let failure = failure.clone().of(&sample.path);
                let cell = self
                    .excused_cell(step, sample, &failure)
                    .unwrap_or(Cell::Failed(failure));
                self.record(step, &sample.path, cell);
            }
            _ => {}
        }
        Err(failure)
    }

    /// The cell for a failure that is not the provider's fault, or that a generated value may have caused.
    fn excused_cell(&mut self, step: Step, sample: &Sample, failure: &Failure) -> Option<Cell> {
        let write = failure.traffic.iter().rfind(|one| one.is_write());
        let is_refused = (matches!(failure.cause, Cause::ProviderError | Cause::Rejected)
            || step == Step::Remove)
            && write.is_some_and(|one| {
                matches!(one.status, 202 | 400 | 402..=404 | 409 | 422 | 500)
                    && !body::says_immutable(&one.body)
            });
        let is_ignored = failure.cause == Cause::NotStored
            || failure.cause == Cause::ProviderWarning
                && body::is_within(&failure.attribute, &sample.path);
        let is_overridden_in_create = self.test_plan.overrides["create"]
            .get(&sample.path)
            .is_some();
        let is_excused = match (failure.cause, sample.source, step) {
            (Cause::Replaced, ..) => return Some(Cell::NotApplicable(failure.message.clone())),
            (Cause::InvalidConfiguration, _, Step::Remove) => {
                return Some(Cell::not_applicable(
                    "the configuration is invalid without it",
                ));
            }
            (Cause::InvalidConfiguration, ..) if let Some(reason) = self.conflict(&sample.path) => {
                return Some(Cell::NotTried(reason));
            }
            (Cause::InvalidConfiguration, source, _) => {
                source != Source::Valid || !self.test_plan.is_overridden(&sample.path)
            }
            (_, _, Step::Remove) if is_refused && is_overridden_in_create => {
                return Some(Cell::Limited(failure.clone().into()));
            }
            (_, _, Step::Remove) => false,
            (Cause::ProviderWarning, Source::Guess, _) if is_ignored => {
                return Some(Cell::Limited(failure.clone().into()));
            }
            (_, Source::Guess | Source::Initial, _) => is_refused || is_ignored,
            // A value that suits an update may not suit a create, and a change may not be reversible.
            (_, source, Step::Create | Step::Drift) => {
                is_refused
                    && (source != Source::Valid || self.test_plan.is_overridden(&sample.path))
            }
            _ => false,
        };
        if is_excused && is_refused && step == Step::Update {
            self.rejection.get_or_insert_with(|| failure.clone().into());
        }
        if is_excused {
            self.outcome.suspects.insert(sample.path.clone());
        }
        is_excused.then(|| {
            Cell::NotTried(format!(
                "the test's value was not accepted: {}",
                failure.message
            ))
        })
    }

    /// Restores `config`. A failure other than a rejection may have changed the object, so a new one is created.
    pub(super) async fn restore_config(
        &mut self,
        config: Json,
        failure: Option<Box<Failure>>,
    ) -> bool {
        let left_object_unchanged = failure.as_ref().is_none_or(|one| {
            matches!(
                one.cause,
                Cause::Rejected | Cause::InvalidConfiguration | Cause::Replaced
            )
        });
        if failure.is_none() && self.subject.config == config {
            return true;
        }
        self.subject.config = config;
        if left_object_unchanged || !self.can_recreate() {
            let applied = self.apply_in_place().await;
            let is_back = applied.is_ok_and(|one| one.warning.is_ok());
            if is_back || !self.can_recreate() {
                return is_back;
            }
        }
        self.recreate().await
    }
}

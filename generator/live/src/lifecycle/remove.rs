//! Checks in the live test that an argument which is removed from the configuration gets the value that a new object
//! has. The result of one check of one argument is a *cell*.

use super::Lifecycle;
use super::samples::Sample;
use super::update::with_advice;
use crate::body;
use crate::fix::derive::ArgumentStatus;
use crate::outcome::{Cause, Cell, Checked, Failure, Step};
use crate::table::is_found_without_name;
use gen_model::model::{Equality, Fact, Presence, Switched};
use serde_json::Value as Json;
use tfsdk_conventions::collections::OrderBy;

const KEEPS_NAME: &str = "the test never unsets the name";

impl Lifecycle<'_> {
    /// The cell for an argument whose removal is not tried; `None` if it is tried.
    pub(super) fn why_not_removed(&self, path: &str) -> Option<Cell> {
        let attribute = self.test_plan.attribute(path)?;
        let adjustments = self.context.adjustments(&self.test_plan.type_name);
        Some(match () {
            () if attribute.presence == Presence::Required || attribute.is(Fact::Needed) => {
                Cell::not_applicable("it is required")
            }
            () if attribute.presence == Presence::OptionalComputed && self.has_members(path) => {
                Cell::not_applicable("unsetting it leaves its elements on the server")
            }
            () if self.is_needed_by_rule(path) => Cell::not_applicable("a rule needs it"),
            () if self.stays_switched(path) => Cell::not_applicable("no operation can unset it"),
            () if attribute.sensitive
                && !self.test_plan.is_reference(path)
                && !self.may_unset_secret(path) =>
            {
                Cell::not_applicable("the test never unsets this secret")
            }
            () if adjustments.added.iter().any(|name| name == path) => {
                let rejected = adjustments.rejected(path, "it");
                let message = format!("the server rejects {rejected}, although it is optional");
                Cell::Limited(Failure::new(Cause::Rejected, message).of(path))
            }
            () if self.test_plan.name.as_deref() == Some(path) && !self.has_assigned_id() => {
                Cell::not_applicable(KEEPS_NAME)
            }
            () if self.test_plan.is_always_given(path) => Cell::not_tried(
                "unsetting it is untested: the overrides set it in every test object",
            ),
            () => return self.ruled_out(Step::Remove),
        })
    }

    /// Whether a new object has done without the secret, and the state would show its removal.
    fn may_unset_secret(&self, path: &str) -> bool {
        let is_in_state = self
            .test_plan
            .attribute(path)
            .is_some_and(|one| !one.write_only);
        is_in_state && !self.test_plan.is_singleton() && body::get(&self.base, path).is_null()
    }

    fn stays_switched(&self, path: &str) -> bool {
        let switches = self.test_plan.resource.switches_at(path);
        !switches.is_empty() && switches.iter().all(|(_, effect)| *effect != Switched::Null)
    }

    fn has_members(&self, path: &str) -> bool {
        let mut follow_ups = self.test_plan.resource.operations.then.iter();
        follow_ups.any(|then| then.edited() == Some(path))
    }

    fn has_assigned_id(&self) -> bool {
        let token = &self.context.server.token;
        is_found_without_name(self.test_plan, &self.id().into(), token)
    }

    /// Removes the arguments. With `is_staged`, one is removed first, to check that this update keeps the others.
    pub(super) async fn remove(&mut self, samples: &[Sample], is_staged: bool) -> Checked {
        let mut removed = samples.to_vec();
        removed.retain(|one| self.why_not_removed(&one.path).is_none());
        // An argument that needs the provider's second way of clearing is the likeliest to erase others, so it goes
        // first, unless a removal has failed already.
        let has_failed = self
            .outcome
            .failures()
            .any(|((step, _), _)| *step == Step::Remove);
        removed.order_by_key(|one| self.is_unremoved(&one.path) == has_failed);
        let Some(first) = removed.first() else {
            return Ok(());
        };
        let count = usize::from(is_staged && !(has_failed && self.is_unremoved(&first.path)));
        for (part, is_last) in [(&removed[..count], false), (&removed[count..], true)] {
            if !part.is_empty() && self.try_begin(Step::Remove) {
                let result = self.unset(part, is_last).await;
                self.record_failure(Step::Remove, samples, result)?;
            }
        }
        self.import().await;
        Ok(())
    }

    /// Records the removal of the arguments that the one at `path` has just taken the place of.
    pub(super) async fn note_excluded(&mut self, path: &str) {
        for other in self.fixture.companions(path).excludes {
            let read = self.read().await;
            let [before, after] = [&self.initial, &read].map(|one| self.decoded(one, &other));
            if !read.is_null() && !body::is_blank(&before) && body::is_blank(&after) {
                self.record(Step::Remove, &other, Cell::Proven);
            }
        }
    }

    fn is_unremoved(&self, path: &str) -> bool {
        self.statuses.get(path) == Some(&ArgumentStatus::Unremoved)
    }

    /// Applies the configuration without these arguments, and records their cells.
    async fn unset(&mut self, samples: &[Sample], is_last: bool) -> Checked {
        let (config, id, before) = (self.subject.config.clone(), self.id(), self.read().await);
        let state = self.fixture.terraform.state(&self.subject.address);
        let rows = samples
            .iter()
            .flat_map(|one| self.configured_rows(&one.path));
        let rows = Vec::from_iter(rows);
        let paths = Vec::from_iter(samples.iter().map(|one| one.path.as_str()));
        for path in &paths {
            self.configure(path, &Json::Null).await;
        }
        let hard_to_clear =
            Vec::from_iter(rows.iter().filter(|row| self.is_unremoved(row)).cloned());
        self.outcome.hard_to_clear.extend(hard_to_clear);
        let warning = self.apply_in_place().await?.warning;
        let after = self.read().await;
        if is_last || self.is_screening {
            self.note_unremoved(samples, &after, &warning);
        }
        let cells = samples
            .iter()
            .map(|one| self.removal_cell(one, &after, warning.is_ok()));
        let cells = cells.collect::<Checked<Vec<_>>>();
        let kept = self.expect_others_kept(&paths, [&before, &after]);
        with_advice(cells.clone().and(kept), warning)?;
        self.expect_empty_plan("after the removal").await?;
        let mut drifted = Vec::new();
        for (sample, cell) in samples.iter().zip(cells?) {
            // An empty document is a subset of anything.
            let is_subset = self
                .test_plan
                .attribute(&sample.path)
                .is_some_and(|one| one.equality == Equality::Subset);
            let has_drifted = matches!(cell, Cell::Proven)
                && self.is_visible(&sample.path)
                && !(is_subset && sample.value == "{}");
            for row in rows.iter().filter(|row| body::is_within(row, &sample.path)) {
                match self.is_visible(&sample.path) {
                    true => self.record(Step::Remove, row, cell.clone()),
                    false => drop(self.unseen.insert((Step::Remove, row.clone()))),
                }
            }
            let known = self.outcome.cell(Step::Drift, &sample.path);
            drifted
                .extend((has_drifted && known.is_none_or(Cell::is_open)).then(|| sample.clone()));
        }
        // To the earlier state, the removal is drift. That checks the arguments without a second value.
        if !drifted.is_empty() && self.id() == id && self.ruled_out(Step::Drift).is_none() {
            let current = self.fixture.terraform.state(&self.subject.address);
            self.expect_drift_in_plan(&drifted, state, config).await?;
            self.fixture
                .terraform
                .set_state(&self.subject.address, current);
        }
        Ok(())
    }

    /// Records a failure for each remaining value that no request mentioned, or that raw requests could not remove
    /// either. Its group then need not be split to find the cause.
    fn note_unremoved(&mut self, samples: &[Sample], read: &Json, warning: &Checked) {
        let traffic = self.context.server.traffic();
        let is_expected = |one: &&Sample| {
            let tracer = self.tracer(&one.path, &Json::Null);
            self.is_screening
                || self.is_unremoved(&one.path)
                || traffic
                    .iter()
                    .all(|write| tracer.own_keys(&write.sent).is_none())
        };
        for sample in Vec::from_iter(samples.iter().filter(is_expected)) {
            let own = warning.clone().or_else(|one| {
                match body::is_within(&one.attribute, &sample.path) {
                    true => Err(one),
                    false => Ok(()),
                }
            });
            if let Err(failure) = self.removal_cell(sample, read, own.is_ok()) {
                let _ = self.record_failure(
                    Step::Remove,
                    std::slice::from_ref(sample),
                    with_advice(Err(failure), own),
                );
            }
        }
    }
}

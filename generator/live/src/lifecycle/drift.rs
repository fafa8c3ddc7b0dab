//! Checks in the live test that a plan shows changes made outside Terraform, and that an apply reverts them.

use super::Lifecycle;
use super::raw_reads::Seen;
use super::samples::Sample;
use crate::body;
use crate::fixture::State;
use crate::outcome::{Cause, Cell, Checked, Failure, Step};
use serde_json::Value as Json;
use tfsdk_testing::Action;

/// The subject at one moment.
pub(super) struct Snapshot {
    state: State,
    attributes: Json,
    config: Json,
}

impl Lifecycle<'_> {
    /// Simulates drift: applies each sample's second value, then puts back the earlier state. The next plan must show
    /// the change, and its apply must revert it. `base` is the configuration before the samples.
    pub(super) async fn drift(&mut self, samples: &[Sample], base: &Json) -> Checked {
        let (mut own, mut outside) = (Vec::new(), Vec::new());
        for sample in samples {
            match sample.other.clone() {
                _ if !self.is_visible(&sample.path) => self.record_pass(Step::Drift, &sample.path),
                Some((value, _)) if self.is_respelling(&sample.path, &value) => {
                    let why = "drift is untested: its test values have the same canonical form";
                    self.record(Step::Drift, &sample.path, Cell::not_applicable(why));
                }
                Some((value, source)) => {
                    own.push(sample.clone());
                    outside.push(Sample {
                        value,
                        source,
                        ..sample.clone()
                    });
                }
                None => {}
            }
        }
        if own.is_empty() || !self.try_begin(Step::Drift) {
            return Ok(());
        }
        let (config, id) = (self.subject.config.clone(), self.id());
        let state = self.fixture.terraform.state(&self.subject.address);
        let blamed = if samples.len() > 1 { samples } else { &outside };
        let changed = self.update_after_import(&outside).await;
        self.record_failure(Step::Drift, blamed, changed)?;
        if self.id() != id {
            for sample in &own {
                self.record(
                    Step::Drift,
                    &sample.path,
                    Cell::not_applicable(
                        "drift is untested: changing it gives the object another id",
                    ),
                );
            }
            let changed = self.update(&own).await;
            return self.record_failure(Step::Update, samples, changed);
        }
        let changed = Vec::from_iter(own.iter().filter(|one| self.is_visible(&one.path)).cloned());
        let drifted = self.snapshot();
        let noticed = self.expect_drift_in_plan(&changed, state, config).await;
        self.record_failure(Step::Drift, samples, noticed)?;
        if self.is_revert_needless(samples, base) {
            let address = &self.subject.address;
            self.fixture.terraform.set_state(address, drifted.state);
            return Ok(());
        }
        let reverted = self.update(&own).await;
        self.has_reverted_drift |= reverted.is_ok();
        self.record_failure(Step::Drift, samples, reverted)
    }

    /// Whether the mapping's `equal` makes `value` the same as the configured one.
    fn is_respelling(&self, path: &str, value: &Json) -> bool {
        let mut other = self.subject.config.clone();
        body::set(&mut other, path, value.clone());
        let codec = self.test_plan.codec();
        codec.is_respelling(&self.subject.config.to_string(), &other.to_string())
    }

    /// Whether it would only repeat the update that has just passed, and then have to be undone. That is so for a name:
    /// its update is from `a` to `b`, and its drift from `b` to `a`.
    fn is_revert_needless(&self, samples: &[Sample], base: &Json) -> bool {
        let stays = |sample: &Sample| self.why_not_removed(&sample.path).is_some();
        self.has_reverted_drift && self.subject.config == *base && samples.iter().all(stays)
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            state: self.fixture.terraform.state(&self.subject.address),
            attributes: self.state(),
            config: self.subject.config.clone(),
        }
    }

    /// For a value that cannot go back, such as a size that only grows: to the `earlier` state, its update is drift.
    pub(super) async fn drift_since(&mut self, mut earlier: Snapshot, sample: &Sample) {
        let path = &sample.path;
        let is_open = self
            .outcome
            .cell(Step::Drift, path)
            .is_some_and(Cell::is_open);
        // Without an earlier value in the state, the plan would show a change even if the provider read nothing.
        let value = body::get(&earlier.attributes, path);
        if is_open && !value.is_null() {
            body::set(&mut earlier.config, path, value.clone());
            let (current, samples) = (self.snapshot(), std::slice::from_ref(sample));
            // If the plan fails, the check stays open.
            let _ = self
                .expect_drift_in_plan(samples, earlier.state, earlier.config)
                .await;
            self.fixture
                .terraform
                .set_state(&self.subject.address, current.state);
            self.subject.config = current.config;
        }
        if self.outcome.is_proven(Step::Drift, path) {
            self.outcome.note(format!("a plan shows drift in `{path}`, but the server has refused to change the value back"));
        }
    }

    pub(super) fn is_visible(&self, path: &str) -> bool {
        self.seen.get(path).is_some_and(Seen::is_visible)
    }

    pub(super) fn id(&self) -> Vec<Json> {
        let (state, names) = (self.state(), self.test_plan.resource.import.iter());
        names.map(|name| body::get(&state, name).clone()).collect()
    }

    /// Checks that a plan from the earlier `state` and `config` shows each sample. That state stays if it does.
    pub(super) async fn expect_drift_in_plan(
        &mut self,
        samples: &[Sample],
        state: State,
        config: Json,
    ) -> Checked {
        self.begin(Step::Drift);
        let address = self.subject.address.clone();
        let current = self.fixture.terraform.state(&address);
        self.fixture.terraform.set_state(&address, state);
        let changed = std::mem::replace(&mut self.subject.config, config);
        let plan = self.plan().await?;
        if !matches!(plan.action, Action::NoOp | Action::Update) {
            return Err(self.unexpected_plan(&plan, "after a change on the server"));
        }
        for Sample { path, .. } in samples {
            if plan
                .changes
                .iter()
                .any(|(own, ..)| body::is_related(own, path))
            {
                self.record_pass(Step::Drift, path);
                continue;
            }
            let message =
                format!("`{path}` was changed on the server, and the plan does not show it");
            let cell = self.unread_cell(path, "the plan does not show a change on the server");
            let cell = cell
                .unwrap_or_else(|| Cell::Failed(Failure::new(Cause::NotRead, message).of(path)));
            self.record(Step::Drift, path, cell);
            self.fixture.terraform.set_state(&address, current.clone());
        }
        if samples.is_empty() {
            self.fixture.terraform.set_state(&address, current);
        }
        self.subject.config = changed;
        Ok(())
    }
}

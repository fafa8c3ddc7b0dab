//! Checks in the live test that an update in place stores the new values and keeps the others.

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::fixture::status::Pauses;
use crate::fixture::{Applied, Instance, Planned};
use crate::outcome::{Cause, Checked, Failure, OF_REMOVAL, Step};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_rest::observe::Adaptation;
use tfsdk_testing::Action;
use tfsdk_testing::changes::Summary;

pub(super) const REPLACES: &str = "a change forces replacement";

/// For how long a server may not find a new object in its updates.
const LONGEST_UNKNOWN: Duration = Duration::from_secs(15);

impl Lifecycle<'_> {
    /// Applies the test object's configuration in place. Users never update as soon after a create as the test does,
    /// so once in a lifecycle it waits for a server that does not know the object yet.
    pub(super) async fn apply_in_place(&mut self) -> Checked<Applied> {
        let mut result = self.plan_and_update().await;
        let mut attempt = 0;
        while result.is_err() && self.fixture.should_repeat(attempt).await {
            result = self.plan_and_update().await;
            attempt += 1;
        }
        if self.has_awaited_subject || !self.is_subject_unknown(&result) {
            return result;
        }
        self.has_awaited_subject = true;
        let mut pauses = Pauses::within(LONGEST_UNKNOWN);
        while self.is_subject_unknown(&result) && pauses.next().await {
            result = self.plan_and_update().await;
        }
        result
    }

    /// Whether the update has failed with a 404 that names the object. The 404 for a wrong path mostly does not.
    fn is_subject_unknown(&self, result: &Checked<Applied>) -> bool {
        let traffic = self.context.server.traffic();
        let last_write = traffic.iter().rfind(|one| one.is_write());
        let is_unknown = last_write.is_some_and(|write| {
            write.status == 404 && body::mentions(&write.body, &self.subject.marker)
        });
        result.is_err() && is_unknown
    }

    /// Plans and applies one update, and checks that the provider waited for the server.
    async fn plan_and_update(&mut self) -> Checked<Applied> {
        self.context.server.learn_secrets(&self.subject.config);
        let Instance {
            address, config, ..
        } = self.subject.clone();
        self.fixture.terraform.validate(&address, &config).await?;
        let Planned { plan, warning } = self.fixture.terraform.plan(&address, &config).await?;
        match plan.action {
            Action::NoOp => {
                let warning = self.unless_reported(warning);
                return Ok(Applied { warning });
            }
            Action::Update => {}
            Action::Replace
                if !plan
                    .changes
                    .iter()
                    .any(|(path, ..)| self.is_reported(path) && self.test_plan.replaces(path)) =>
            {
                return Err(Failure::new(Cause::Replaced, REPLACES));
            }
            _ => return Err(self.unexpected_plan(&plan, "before the update")),
        }
        let (id, before) = (self.id(), self.state());
        self.current = None;
        let applied = self
            .fixture
            .terraform
            .apply_planned(&address, &config)
            .await
            .map_err(|failure| self.excuse_collision(failure))?;
        self.record_adaptations(&self.changed_arguments(&plan));
        self.expect_awaited().await?;
        if self.id() != id || self.read().await.is_null() {
            self.fixture
                .expect_identified(self.test_plan, &self.subject)
                .await?;
        }
        self.note_outputs(&plan, &before);
        let warning = self
            .unless_reported(applied.warning)
            .and(self.unless_reported(warning));
        Ok(Applied { warning })
    }

    /// Records the adaptations of the apply that has just succeeded, and has changed the arguments at `paths`.
    pub(super) fn record_adaptations(&mut self, paths: &[String]) {
        for (type_name, adaptation) in self.context.server.take_adaptations() {
            if type_name == self.test_plan.type_name {
                let known = self.outcome.adaptations.entry(adaptation).or_default();
                known.extend(paths.iter().cloned());
                if OF_REMOVAL.contains(&adaptation) {
                    self.note_hard_to_clear(adaptation, paths);
                }
                if adaptation == Adaptation::DropNamedProperty {
                    let refused = self.context.server.refused_properties();
                    self.outcome.refused_properties.extend(refused);
                }
            }
        }
    }

    fn changed_arguments(&self, plan: &Summary) -> Vec<String> {
        let mut rows = self.rows();
        rows.retain(|row| {
            plan.changes
                .iter()
                .any(|(path, ..)| body::is_related(path, row))
        });
        rows
    }

    /// Puts the value into the subject's configuration, with those of its companions.
    pub(super) async fn configure(&mut self, path: &str, value: &Json) {
        let base = (&self.base, &*self.subject.marker);
        for (changed, value) in self.fixture.changes(base, path, value).await {
            // The object around it keeps the members that it has already.
            let is_around = changed != path && body::is_within(path, &changed);
            if !is_around || body::get(&self.subject.config, &changed).is_null() {
                self.raise_version(&changed, &value);
                body::set(&mut self.subject.config, &changed, value);
            }
        }
    }

    /// A new write-only value is sent only with a new version, so the test changes both, as users do.
    fn raise_version(&mut self, path: &str, value: &Json) {
        let config = &mut self.subject.config;
        if let Some(version) = self.test_plan.resource.versions.get(path)
            && !value.is_null()
            && value != body::get(config, path)
        {
            let next = body::get(config, version)
                .as_i64()
                .unwrap_or(1)
                .saturating_add(1);
            body::set(config, version, next.into());
        }
    }

    /// No read shows a write-only value, but its new version must have caused a request.
    fn expect_versions_sent(&self, paths: &[&str]) -> Checked {
        let versioned = paths
            .iter()
            .find(|path| self.test_plan.resource.versions.contains_key(**path));
        match versioned {
            Some(path)
                if !self
                    .context
                    .server
                    .traffic()
                    .iter()
                    .any(|one| one.is_write()) =>
            {
                Err(Failure::new(
                    Cause::NotStored,
                    format!("a new version of `{path}` has caused no request"),
                )
                .of(path))
            }
            _ => Ok(()),
        }
    }

    /// Sets the values. The server must then have them and the other arguments, and the plan must be empty.
    pub(super) async fn update(&mut self, samples: &[Sample]) -> Checked {
        self.update_from(self.subject.config.clone(), samples).await
    }

    /// The same for an object that was last applied with the configuration `earlier`.
    pub(super) async fn update_from(&mut self, earlier: Json, samples: &[Sample]) -> Checked {
        let Some(first) = samples.first() else {
            return Ok(());
        };
        self.begin(
            self.outcome
                .reported_step(&(Step::Update, first.path.clone())),
        );
        let before = self.read().await;
        for sample in samples {
            self.configure(&sample.path, &sample.value).await;
        }
        let applied = self.apply_in_place().await;
        self.note_changes(samples);
        let (warning, after) = (applied?.warning, self.read().await);
        let paths = Vec::from_iter(samples.iter().map(|one| one.path.as_str()));
        let stored = paths.iter().try_for_each(|path| {
            self.expect_stored(
                Step::Update,
                path,
                body::get(&earlier, path),
                [&before, &after],
            )
        });
        self.note_interplay(&earlier, [&before, &after]);
        let kept = self.expect_others_kept(&paths, [&before, &after]);
        with_advice(
            stored.and(kept).and(self.expect_versions_sent(&paths)),
            warning,
        )?;
        self.expect_empty_plan("after the update").await
    }

    /// Notes the values that may have reached the server, in case the object cannot be deleted.
    pub(super) fn note_changes(&self, samples: &[Sample]) {
        let traffic = self.context.server.traffic();
        if traffic
            .iter()
            .any(|one| one.is_write() && !(400..500).contains(&one.status))
        {
            for sample in samples {
                self.fixture
                    .note_change(&self.subject, &sample.path, &sample.value);
            }
        }
    }
}

/// The failure that raw reads found, with the mapping lines that the warning suggests; or else that warning.
pub(super) fn with_advice(checked: Checked, warning: Checked) -> Checked {
    match (checked, warning) {
        (Err(mut failure), Err(warning)) => {
            failure.advice = warning.advice;
            Err(failure)
        }
        (checked, warning) => checked.and(warning),
    }
}

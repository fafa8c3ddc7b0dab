//! Changing arguments in place.

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::fixture::Instance;
use crate::outcome::{Cause, Checked, Failure, Step};
use tfsdk_testing::Action;

pub(super) const REPLACES: &str = "a change replaces the object";

impl Lifecycle<'_> {
    /// Applies the subject's configuration, and waits as the provider should have. The inner result is its warning.
    pub(super) async fn apply_in_place(&mut self) -> Checked<Checked> {
        self.context.server.learn_secrets(&self.subject.config);
        let Instance {
            address, config, ..
        } = self.subject.clone();
        self.fixture.terraform.validate(&address, &config).await?;
        let (plan, warning) = self.fixture.terraform.plan(&address, &config).await?;
        match plan.action {
            Action::NoOp => return Ok(self.unless_known(warning)),
            Action::Update => {}
            Action::Replace
                if !plan
                    .changes
                    .iter()
                    .any(|(path, ..)| self.is_known(path) && self.test_plan.replaces(path)) =>
            {
                return Err(Failure::new(Cause::Replaced, REPLACES));
            }
            _ => return Err(self.unexpected(&plan, "before the update")),
        }
        let id = self.id();
        self.current = None;
        let later = self
            .fixture
            .terraform
            .apply_planned(&address, &config)
            .await?;
        self.expect_awaited().await?;
        if self.id() != id || self.read().await.is_null() {
            self.fixture
                .expect_identified(self.test_plan, &self.subject)
                .await?;
        }
        Ok(self.unless_known(later).and(self.unless_known(warning)))
    }

    /// Sets the values. The server must then have them and the other arguments, and the plan must be empty.
    pub(super) async fn update(&mut self, samples: &[Sample]) -> Checked {
        let Some(first) = samples.first() else {
            return Ok(());
        };
        self.begin(
            self.outcome
                .reported_step(&(Step::Update, first.path.clone())),
        );
        let (earlier, before) = (self.subject.config.clone(), self.read().await);
        for sample in samples {
            body::set(&mut self.subject.config, &sample.path, sample.value.clone());
        }
        let applied = self.apply_in_place().await;
        self.note_changes(samples);
        let (warning, after) = (applied?, self.read().await);
        let paths = Vec::from_iter(samples.iter().map(|one| one.path.as_str()));
        let stored = paths.iter().try_for_each(|path| {
            self.expect_stored(
                Step::Update,
                path,
                body::get(&earlier, path),
                [&before, &after],
            )
        });
        let kept = self.expect_others_kept(&paths, [&before, &after]);
        with_advice(stored.and(kept), warning)?;
        self.expect_stable("after the update").await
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

/// The witness's failure with the lines that the provider's warning suggests, or else that warning.
pub(super) fn with_advice(witnessed: Checked, warning: Checked) -> Checked {
    match (witnessed, warning) {
        (Err(mut failure), Err(warning)) => {
            failure.advice = warning.advice;
            Err(failure)
        }
        (witnessed, warning) => witnessed.and(warning),
    }
}

//! Trying the arguments in turn, and telling a bad sample from a fault of the provider.

use super::Lifecycle;
use crate::live::body::{self, Stored};
use crate::live::outcome::{Cause, Failure, Step};
use crate::live::plan::{Class, Probe, Quotas, candidates};
use crate::model::Sent;
use serde_json::Value as Json;

/// Each method returns whether a sound object is left for the following steps.
impl Lifecycle<'_> {
    pub(super) async fn change_arguments(&mut self) -> bool {
        let mut quotas = Quotas::default();
        for path in candidates(self.recipe) {
            // The values contain the marker, which changes when the object is renewed.
            let probe = self.with_sampler(self.recipe, &self.subject.marker, |sampler| {
                sampler.probe(&path)
            });
            let is_wanted =
                |probe: &Probe| self.context.options.every_attribute || quotas.allow(probe);
            let Some(probe) = probe
                .filter(|probe| is_wanted(probe) && !self.is_left_out(&path) && !self.is_over())
            else {
                continue;
            };
            if !self.exercise(&probe).await && !self.renew().await {
                return false;
            }
            let outcome = &self.outcome;
            quotas.count(
                &probe,
                outcome.has_passed(Step::Update, &path) || outcome.has_failed(Step::Update, &path),
            );
        }
        // If the server accepts no change at all, the values are hardly to blame.
        let has_tested = self.has_updated
            || self
                .outcome
                .failures()
                .any(|(step, _, failure)| step == Step::Update && !failure.is_doubtful);
        if let Some((path, failure)) = self.rejection.take().filter(|_| !has_tested) {
            self.record(Step::Update, &path, Err(failure.of(&path)))
                .await;
        }
        for (step, reason) in [
            (
                Step::Update,
                "no argument could be changed; give one under `update` in the `--overrides` file",
            ),
            (Step::Drift, "no returned argument has a second value"),
            (Step::Remove, "no optional argument could be set"),
        ] {
            self.outcome.not_applicable(step, reason);
        }
        !self.is_over()
    }

    /// Sets the argument, imports it, changes it outside Terraform, and removes it.
    async fn exercise(&mut self, probe: &Probe) -> bool {
        let path = probe.path.as_str();
        let configured = body::get(&self.subject.config, path).clone();
        let initial = self.read_argument(path, &configured).await;
        if let Some(value) = self.new_value(probe, &configured, &initial)
            && self.can_change(path)
            && self.applies(Step::Update)
        {
            if let Err(failure) = self.change(path, value).await {
                return self
                    .judge(probe, value, &configured, failure.of(path))
                    .await;
            }
            self.outcome.record(Step::Update, path, Ok(()));
            self.import().await;
            let earlier = Some(&configured).filter(|one| !one.is_null());
            let other = earlier.or(probe.values.iter().find(|other| *other != value));
            if let Some(other) = other
                && !self.drift(path, other).await
            {
                return false;
            }
        }
        let before = if configured.is_null() {
            initial
        } else {
            Stored::Absent
        };
        self.remove(probe, before).await
    }

    /// The first of the probe's values that the object does not have.
    fn new_value<'p>(
        &self,
        probe: &'p Probe,
        configured: &Json,
        initial: &Stored,
    ) -> Option<&'p Json> {
        let current = body::get(&self.state(), &probe.path).clone();
        // A string that the server or the document has chosen is one of few, or generated.
        let is_chosen = probe.class == Class::Word
            && initial.value().is_some_and(|one| !body::is_empty(one))
            && !body::mentions(configured, &self.subject.marker);
        probe.values.iter().find(|value| {
            let is_new = **value != current
                && !initial.covers(value)
                && !(current.is_null() && body::is_empty(value));
            *value != configured && (probe.is_given || is_new && !is_chosen)
        })
    }

    /// Records a failed update, or only notes it if the sample is to blame.
    async fn judge(
        &mut self,
        probe: &Probe,
        value: &Json,
        configured: &Json,
        failure: Box<Failure>,
    ) -> bool {
        let path = probe.path.as_str();
        let is_guess =
            !probe.is_given && (!probe.is_text() || failure.cause == Cause::InvalidConfiguration);
        let replaces = self.recipe.attribute(path).is_some_and(|one| one.replaces);
        let is_ignored = failure.cause == Cause::NotStored
            || failure.cause == Cause::ProviderWarning
                && probe.class == Class::Words
                && failure.attribute == path;
        if !is_guess || !is_ignored && !self.is_disliked(&failure) {
            return self
                .record_change(Step::Update, path, failure, is_guess)
                .await;
        }
        if !is_ignored || replaces || !self.can_renew() {
            return self.note_rejection(path, configured, &failure).await;
        }
        // The sample is valid if a create stores it. Otherwise it may be out of range, or depend on another argument.
        let mut failure = self.with_evidence(failure).await;
        let is_missing = self.is_missing(path, &failure);
        let is_valid = probe.in_create && self.is_stored_by_create(path, value).await;
        if is_valid && is_missing {
            blame_update(&mut failure, path);
        }
        failure.is_doubtful = !is_valid;
        match is_valid || value.is_boolean() {
            true => self.outcome.record(Step::Update, path, Err(failure)),
            false => self
                .outcome
                .notes
                .push(failure.as_note(&self.recipe.type_name, path)),
        }
        false
    }

    /// Records a failed change. A value that is missing afterwards is either never returned or
    /// ignored by updates, which only a create with it can distinguish.
    pub(super) async fn record_change(
        &mut self,
        step: Step,
        path: &str,
        failure: Box<Failure>,
        is_guess: bool,
    ) -> bool {
        let mut failure = self.with_evidence(failure).await;
        let value = body::get(&failure.config, path).clone();
        let may_be_create_only = self
            .recipe
            .attribute(path)
            .is_some_and(|one| !one.replaces && one.sent != Sent::OnUpdate);
        if self.is_missing(path, &failure) {
            let is_returned = self.is_listed_for_others(path, &value).await;
            if may_be_create_only && self.is_stored_by_create(path, &value).await {
                blame_update(&mut failure, path);
            } else if is_returned {
                failure.is_doubtful = is_guess;
                failure.is_returned_for_others = true;
                failure.message =
                    format!("`{path}` was not stored, although other objects have it");
            }
        }
        if self.context.server.stopped().is_none() {
            self.outcome.record(step, path, Err(failure));
        }
        false
    }

    /// Whether the provider has warned of a value that the server's object lacks.
    fn is_missing(&self, path: &str, failure: &Failure) -> bool {
        let value = body::get(&failure.config, path);
        let lacks_it = |object| {
            self.stored(object, path, value)
                .value()
                .is_none_or(body::is_empty)
        };
        failure.cause == Cause::ProviderWarning
            && failure.attribute == path
            && !body::is_empty(value)
            && failure.stored.as_ref().is_some_and(lacks_it)
    }

    /// Whether the list shows the property for some object, but not for the subject.
    async fn is_listed_for_others(&self, path: &str, value: &Json) -> bool {
        let (server, marker) = (&self.context.server, &self.subject.marker);
        let Some(index) = server.latest(marker) else {
            return false;
        };
        let (all, _) = server.list(&server.object(index)).await.unwrap_or_default();
        let has_it = |one: &Json| {
            self.stored(one, path, value)
                .value()
                .is_some_and(|own| !body::is_empty(own))
        };
        let own = all.iter().find(|one| body::is_marked(one, marker));
        own.is_some_and(|own| !has_it(own)) && all.iter().any(has_it)
    }

    /// Replaces the subject by one that is created with the value.
    async fn is_stored_by_create(&mut self, path: &str, value: &Json) -> bool {
        self.extra = Some((path.to_owned(), value.clone()));
        let is_stored = self.renew().await && self.read_argument(path, value).await.covers(value);
        self.extra = None;
        is_stored
    }

    /// Whether the schema, the server or its task refused the value as such.
    pub(super) fn is_disliked(&self, failure: &Failure) -> bool {
        let traffic = self.context.server.traffic();
        let write = traffic.iter().rfind(|one| one.is_write());
        let is_refused = write.is_some_and(|one| {
            matches!(one.status, 202 | 400 | 402..=404 | 409 | 422 | 500) && !one.says_immutable()
        });
        failure.cause == Cause::InvalidConfiguration
            || failure.cause == Cause::ProviderError && is_refused
    }

    pub(super) async fn note_rejection(
        &mut self,
        path: &str,
        configured: &Json,
        failure: &Failure,
    ) -> bool {
        let is_in_place = self.recipe.attribute(path).is_some_and(|one| !one.replaces);
        if failure.cause == Cause::ProviderError && is_in_place && self.rejection.is_none() {
            let traffic = self.context.server.traffic();
            self.rejection = Some((
                path.to_owned(),
                Box::new(Failure {
                    traffic,
                    ..failure.clone()
                }),
            ));
        }
        self.outcome
            .notes
            .push(failure.as_note(&self.recipe.type_name, path));
        body::set(&mut self.subject.config, path, configured.clone());
        self.expect_stable("").await.is_ok()
    }
}

/// Replaces the provider's warning, which suggests `read: never`.
fn blame_update(failure: &mut Failure, path: &str) {
    failure.cause = Cause::NotStored;
    failure.message = format!("a create stores `{path}`, but an update does not");
}

//! The steps that change the object: update, drift, reference and rename.

use super::Lifecycle;
use crate::live::body::{self, Stored, covers};
use crate::live::outcome::{Cause, Checked, Failure, Step};
use crate::live::plan::{Probe, probes, renamed};
use crate::live::server::Stage;
use serde_json::Value as Json;
use tfsdk_testing::Action;

/// Each method returns whether a sound object is left for the following steps.
impl Lifecycle<'_> {
    pub(super) async fn change_arguments(&mut self) -> bool {
        let all = self.context.options.every_attribute;
        for index in 0.. {
            // The values contain the marker, which changes when the object is renewed.
            let probe = self.with_sampler(self.recipe, &self.subject.marker, |sampler| {
                probes(sampler, all).into_iter().nth(index)
            });
            let Some(probe) = probe.filter(|_| !self.is_over()) else {
                break;
            };
            if !self.exercise(&probe).await && !self.renew().await {
                return false;
            }
        }
        // If the server accepts no change at all, the values are hardly to blame.
        let has_tested = self.has_updated
            || self
                .outcome
                .failures()
                .any(|(step, ..)| step == Step::Update);
        if let Some((path, failure)) = self.rejection.take().filter(|_| !has_tested) {
            self.record(Step::Update, &path, Err(failure.of(&path)))
                .await;
        }
        self.outcome.not_applicable(
            Step::Update,
            "no argument could be changed; give one under `update` in the overrides",
        );
        self.outcome
            .not_applicable(Step::Drift, "no returned argument has a second value");
        self.outcome
            .not_applicable(Step::Remove, "no optional argument could be set");
        !self.is_over()
    }

    /// Sets the argument, changes it outside Terraform, and removes it.
    async fn exercise(&mut self, probe: &Probe) -> bool {
        let path = probe.path.as_str();
        let configured = body::get(&self.subject.config, path).clone();
        let initial = self.read_argument(path, &configured).await;
        let current = body::get(&self.state(), path).clone();
        let is_new = |value: &&Json| {
            **value != configured
                && (probe.is_given
                    || **value != current
                        && !initial.covers(value)
                        && !(current.is_null() && body::is_empty(value)))
        };
        if let Some(value) = probe
            .values
            .iter()
            .find(is_new)
            .filter(|_| self.can_change(path))
            && self.applies(Step::Update)
        {
            match self.change(path, value).await {
                Err(failure) if self.is_bad_guess(probe, &failure) => {
                    return self.note_rejection(path, &configured, &failure).await;
                }
                result => {
                    if !self
                        .record(
                            Step::Update,
                            path,
                            result.map_err(|failure| failure.of(path)),
                        )
                        .await
                    {
                        return false;
                    }
                }
            }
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

    /// A replacement is tried only where the old object can be deleted.
    fn can_change(&self, path: &str) -> bool {
        self.recipe.attribute(path).is_some_and(|one| !one.replaces)
            || self.recipe.can_delete() && self.original.is_none()
    }

    /// Whether the server or the schema merely disliked a value that the test made up.
    fn is_bad_guess(&self, probe: &Probe, failure: &Failure) -> bool {
        let traffic = self.context.server.traffic();
        let status = traffic
            .iter()
            .rfind(|one| one.is_write())
            .map_or(0, |one| one.status);
        let is_rejected = failure.cause == Cause::ProviderError
            && matches!(status, 400 | 402 | 403 | 409 | 422 | 500);
        // A number without an example or a default may be out of range, or the server's own counter.
        let is_arbitrary = self
            .recipe
            .attribute(&probe.path)
            .is_some_and(|one| one.example.is_none() && one.default.is_none());
        let is_ignored_number = failure.cause == Cause::NotStored
            && is_arbitrary
            && probe.values.iter().any(Json::is_number);
        !probe.is_given
            && (is_ignored_number
                || failure.cause == Cause::InvalidConfiguration
                || is_rejected && !probe.is_text)
    }

    async fn note_rejection(&mut self, path: &str, configured: &Json, failure: &Failure) -> bool {
        if failure.cause == Cause::ProviderError && self.rejection.is_none() {
            let traffic = self.context.server.traffic();
            self.rejection = Some((
                path.to_owned(),
                Box::new(Failure {
                    traffic,
                    ..failure.clone()
                }),
            ));
        }
        self.outcome.notes.push(format!(
            "`{path}` is not tested, because its sample was rejected; give one under `resources.{}.update` in the overrides. {}",
            self.recipe.type_name, failure.message
        ));
        body::set(&mut self.subject.config, path, configured.clone());
        self.expect_stable("").await.is_ok()
    }

    /// Applies the subject's configuration, and waits as the provider should have.
    pub(super) async fn apply(&mut self, action: Action) -> Checked<Checked> {
        let subject = self.subject.clone();
        let server = &self.context.server;
        let warning = match (action, server.latest(&subject.marker)) {
            (Action::Replace, Some(old)) => {
                let result = self.apply_creating(self.recipe, &subject).await;
                let new = server.latest(&subject.marker).filter(|new| *new != old);
                // Otherwise the cleanup checks that the old object is gone.
                if new.is_some_and(|new| server.object(new).id() == server.object(old).id()) {
                    server.update(old, |old| old.stage = Stage::Gone);
                }
                result?
            }
            _ => {
                self.terraform
                    .apply(&subject.address, &subject.config)
                    .await?
            }
        };
        self.expect_awaited().await?;
        self.expect_identified(self.recipe, &subject).await?;
        Ok(warning)
    }

    async fn change(&mut self, path: &str, value: &Json) -> Checked {
        let before = self.look().await.found().unwrap_or_default();
        let earlier = body::get(&self.subject.config, path).clone();
        body::set(&mut self.subject.config, path, value.clone());
        self.context.server.learn_secrets(&self.subject.config);
        self.terraform
            .validate(&self.subject.address, &self.subject.config)
            .await?;
        let action = self.plan().await?.action;
        let warning = self.apply(action).await?;
        let after = self.look().await.found().unwrap_or_default();
        let (old, new) = (
            self.stored(&before, path, &earlier),
            self.stored(&after, path, value),
        );
        let is_secret = self.recipe.attribute(path).is_some_and(|one| one.sensitive);
        let is_ignored = match (&new, &old) {
            _ if new.covers(value) || is_secret => false,
            (Stored::Named(stored), _) if stored.is_boolean() && value.is_boolean() => true,
            (Stored::Absent, _) => {
                old.covers(&earlier) && !earlier.is_null() && !body::is_empty(value)
                    || !earlier.is_null() && self.stored(&after, path, &earlier).covers(&earlier)
            }
            _ => {
                new == old
                    && self.recipe.attribute(path).is_some_and(|one| {
                        one.is_readable() || old.covers(&earlier) && !earlier.is_null()
                    })
            }
        };
        if is_ignored {
            let stored = self.show(path, new.value().or(old.value()).unwrap_or(&Json::Null));
            let message = format!(
                "`{path}` was set to {}, but the server has {stored}",
                self.show(path, value)
            );
            return Err(Failure::new(Cause::NotStored, message));
        }
        if action == Action::Update {
            self.has_updated = true;
            self.expect_others_kept(path, &before, &after)?;
        }
        warning?;
        self.expect_settled("after the update").await
    }

    pub(super) async fn expect_settled(&mut self, when: &str) -> Checked {
        match self.recipe.resource.operations.read {
            Some(_) => self.expect_stable(when).await,
            None => Ok(()),
        }
    }

    fn expect_others_kept(&self, changed: &str, before: &Json, after: &Json) -> Checked {
        let others = self.subject.config.as_object().into_iter().flatten();
        for (name, value) in
            others.filter(|(name, _)| changed.split('.').next() != Some(name.as_str()))
        {
            let now = self.stored(after, name, value);
            if !body::is_empty(value)
                && self.stored(before, name, value).covers(value)
                && now.value().is_none_or(body::is_empty)
                && !after.is_null()
            {
                return Err(Failure::new(
                    Cause::Overwritten,
                    format!("the update of `{changed}` erased `{name}` on the server"),
                )
                .of(name));
            }
        }
        Ok(())
    }

    /// Somebody else, with a copy of the state, sets `other`.
    async fn drift(&mut self, path: &str, other: &Json) -> bool {
        let value = body::get(&self.subject.config, path).clone();
        if self.recipe.attribute(path).is_none_or(|one| one.replaces) || !self.applies(Step::Drift)
        {
            return true;
        }
        if !self.read_argument(path, &value).await.covers(&value) {
            self.outcome.unreturned.insert(path.to_owned());
            return true;
        }
        let own = self.subject.clone();
        let state = self.terraform.core.state(&own.address).cloned();
        body::set(&mut self.subject.config, path, other.clone());
        let changed = self.apply(Action::Update).await;
        let has_drifted = changed.is_ok()
            && self
                .read_argument(path, other)
                .await
                .value()
                .is_none_or(|now| !covers(now, &value) || !covers(&value, now));
        // An update that gives the object a new id leaves nothing to drift.
        let identity = |state: &Json| {
            self.recipe
                .resource
                .import
                .iter()
                .map(|name| body::get(state, name).clone())
                .collect::<Vec<_>>()
        };
        let has_moved = state
            .as_ref()
            .is_some_and(|state| identity(&state.json()) != identity(&self.state()));
        self.subject = own;
        if !has_drifted || has_moved {
            return self.apply(Action::Update).await.is_ok();
        }
        self.terraform.core.set_state(&self.subject.address, state);
        self.context.server.take_traffic();
        let result = self.repair(path, &value, other).await;
        self.record(
            Step::Drift,
            path,
            result.map_err(|failure| failure.of(path)),
        )
        .await
    }

    async fn repair(&mut self, path: &str, value: &Json, other: &Json) -> Checked {
        let plan = self.plan().await?;
        if plan.action == Action::NoOp {
            // Diagnosis looks for the value that the server has now.
            body::set(&mut self.subject.config, path, other.clone());
            return Err(Failure::new(
                Cause::NotRead,
                format!("`{path}` was changed on the server, and the plan is empty"),
            ));
        }
        if plan.action != Action::Update {
            return Err(self.unexpected(&plan, "after a change on the server"));
        }
        self.apply(Action::Update).await??;
        if !self.read_argument(path, value).await.covers(value) {
            return Err(Failure::new(
                Cause::NotStored,
                format!("the apply did not restore `{path}`"),
            ));
        }
        self.expect_stable("after repairing drift").await
    }

    pub(super) async fn change_reference(&mut self) -> bool {
        let recipe = self.recipe;
        let changeable = recipe
            .references
            .iter()
            .filter(|(path, one)| !one.is_parent && self.can_change(path));
        for (path, reference) in changeable.take(2).collect::<Vec<_>>() {
            if !self.applies(Step::Reference) {
                break;
            }
            let configured = body::get(&self.subject.config, path).clone();
            let result = match self.create_referenced(reference).await {
                Ok(target) => {
                    self.context.server.take_traffic();
                    self.change(path, &self.referenced(recipe, path, reference, &target))
                        .await
                }
                Err(failure) => Err(failure),
            };
            // An optional reference is inferred from its name alone.
            let guess = Probe {
                path: path.clone(),
                values: Vec::new(),
                is_text: false,
                is_given: reference.is_needed,
                in_create: true,
            };
            let is_sound = match result {
                Err(failure)
                    if failure.cause == Cause::Parent || self.is_bad_guess(&guess, &failure) =>
                {
                    self.note_rejection(path, &configured, &failure).await
                }
                result => {
                    self.record(
                        Step::Reference,
                        path,
                        result.map_err(|failure| failure.of(path)),
                    )
                    .await
                }
            };
            if !is_sound && !self.renew().await {
                return false;
            }
        }
        self.outcome.not_applicable(
            Step::Reference,
            "no argument refers to another resource, apart from its parents",
        );
        true
    }

    pub(super) async fn rename(&mut self) -> bool {
        let marker = self.subject.marker.clone();
        let name = self
            .recipe
            .name
            .as_deref()
            .filter(|path| self.can_change(path) && self.original.is_none());
        let old = name
            .and_then(|path| body::get(&self.subject.config, path).as_str())
            .unwrap_or_default();
        let new = old
            .replace(&marker, &renamed(&marker))
            .replace(&marker.to_uppercase(), &renamed(&marker).to_uppercase());
        let old = Json::from(old);
        let Some(path) = name.filter(|_| old != new) else {
            self.outcome
                .not_applicable(Step::Rename, "it has no name that can change");
            return true;
        };
        if !self.applies(Step::Rename) {
            return true;
        }
        match self.change(path, &new.into()).await {
            Err(failure) if failure.cause == Cause::InvalidConfiguration => {
                self.outcome
                    .not_applicable(Step::Rename, "no second name passes validation");
                body::set(&mut self.subject.config, path, old);
                true
            }
            result => {
                self.record(Step::Rename, "", result.map_err(|failure| failure.of(path)))
                    .await
                    || self.renew().await
            }
        }
    }
}

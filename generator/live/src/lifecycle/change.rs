//! Changing the object and checking the result: update, drift, reference and rename.

use super::Lifecycle;
use crate::body::{self, Stored, covers};
use crate::derive::Standing;
use crate::outcome::{Cause, Checked, Failure, Step};
use crate::plan::renamed;
use crate::server::Stage;
use serde_json::Value as Json;
use tfsdk_testing::Action;

/// Each needs an object of its own.
const MOST_REFERENCES: usize = 2;

/// A method that returns `bool` says whether a sound object is left for the following steps.
impl Lifecycle<'_> {
    /// A replacement is tried only where the old object can be deleted.
    pub(super) fn can_change(&self, path: &str) -> bool {
        self.recipe.attribute(path).is_some_and(|one| !one.replaces) || self.can_renew()
    }

    /// Applies the subject's configuration, and waits as the provider should have.
    pub(super) async fn apply(&mut self, action: Action) -> Checked<Checked> {
        let subject = self.subject.clone();
        let server = &self.context.server;
        let warning = match (action, server.latest(&subject.marker)) {
            (Action::Replace, Some(old)) => {
                let result = self.bench.apply_creating(self.recipe, &subject).await;
                let new = server.latest(&subject.marker).filter(|new| *new != old);
                // Otherwise the cleanup checks that the old object is gone.
                if new.is_some_and(|new| server.object(new).id() == server.object(old).id()) {
                    server.update(old, |old| old.stage = Stage::Gone);
                }
                result?
            }
            _ => {
                self.bench
                    .terraform
                    .apply(&subject.address, &subject.config)
                    .await?
            }
        };
        self.expect_awaited().await?;
        self.bench.expect_identified(self.recipe, &subject).await?;
        Ok(warning)
    }

    pub(super) async fn change(&mut self, path: &str, value: &Json) -> Checked {
        let before = self.look().await.found().unwrap_or_default();
        let earlier = body::get(&self.subject.config, path).clone();
        body::set(&mut self.subject.config, path, value.clone());
        self.context.server.learn_secrets(&self.subject.config);
        self.bench
            .terraform
            .validate(&self.subject.address, &self.subject.config)
            .await?;
        let action = self.plan().await?.action;
        self.bench.note_change(&self.subject, path, value);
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
            let [earlier, now] = [before, after].map(|one| self.stored(one, name, value));
            if earlier.value().is_some_and(|one| !body::is_empty(one))
                && earlier.covers(value)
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
    pub(super) async fn drift(&mut self, path: &str, other: &Json) -> bool {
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
        let (state, attributes) = (self.bench.terraform.state(&own.address), self.state());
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
        let has_moved = identity(&attributes) != identity(&self.state());
        self.subject = own;
        if !has_drifted || has_moved {
            return self.apply(Action::Update).await.is_ok();
        }
        self.bench.terraform.set_state(&self.subject.address, state);
        self.context.server.take_traffic();
        let result = self.repair(path, &value).await;
        self.record(
            Step::Drift,
            path,
            result.map_err(|failure| failure.of(path)),
        )
    }

    async fn repair(&mut self, path: &str, value: &Json) -> Checked {
        let plan = self.plan().await?;
        if plan.action == Action::NoOp {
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
        let mut changeable: Vec<_> = recipe.references.iter().collect();
        changeable.retain(|(path, one)| {
            let is_unusable = matches!(self.standings.get(*path), Some(Standing::Unusable(_)));
            !one.is_parent
                && !self.bench.withholds(path)
                && self.can_change(path)
                && (one.is_needed || !is_unusable)
        });
        changeable.sort_by_key(|(path, _)| self.standings.get(*path) != Some(&Standing::Suspect));
        for (path, reference) in changeable.into_iter().take(MOST_REFERENCES) {
            if !self.applies(Step::Reference) {
                break;
            }
            let configured = body::get(&self.subject.config, path).clone();
            let result = match self.bench.create_referenced(reference).await {
                Ok(target) => {
                    self.context.server.take_traffic();
                    self.change(
                        path,
                        &self.bench.referenced(recipe, path, reference, &target),
                    )
                    .await
                }
                Err(failure) => Err(failure),
            };
            // An optional reference is inferred from its name alone.
            let is_sound = match result {
                Err(failure) => {
                    let failure = failure.of(path);
                    self.judge(
                        Step::Reference,
                        path,
                        &configured,
                        failure,
                        !reference.is_needed,
                    )
                    .await
                }
                Ok(()) => self.record(Step::Reference, path, Ok(())),
            };
            if !is_sound && !self.renew().await {
                return false;
            }
        }
        let reason = match recipe.untried.is_empty() {
            true => "no argument refers to another resource, apart from its parents",
            false => "its references are to resources that the command line does not name",
        };
        self.outcome.not_applicable(Step::Reference, reason);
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
        let replaces = self.recipe.attribute(path).is_some_and(|one| one.replaces);
        match self.change(path, &new.into()).await {
            Ok(()) if replaces => {
                let note = format!("a new `{path}` destroys the object and creates another");
                self.outcome.not_applicable(Step::Rename, &note);
                self.outcome.notes.push(note);
                true
            }
            Err(failure) if failure.cause == Cause::InvalidConfiguration => {
                self.outcome
                    .not_applicable(Step::Rename, "no second name passes validation");
                body::set(&mut self.subject.config, path, old);
                true
            }
            result => {
                self.record(Step::Rename, "", result.map_err(|failure| failure.of(path)))
                    || self.renew().await
            }
        }
    }
}

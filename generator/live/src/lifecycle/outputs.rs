//! Observes which updates change the values that the server sets. This checks nothing; `--fix` writes `stable` and
//! `volatile` from it.
//!
//! Other steps only replace the elements of a list. To see whether the server renews the id of one that stays, this adds
//! three updates:
//!
//! ```text
//! rules = [a]       the id of a is 1
//! rules = [a, b]    it is 2, so the list renews it
//! note = "new"      it is still 2, so other updates do not
//! ```

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::fix::derive;
use crate::outcome::{Cause, Checked, Step};
use crate::plan::is_stated;
use crate::table::outputs::{Effect, OutputUpdate, Renewal, RenewedMembers};
use gen_model::model::{Attribute, Kind, PlanRule, Presence};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_testing::changes::Summary;

/// How many arguments a lifecycle updates alone to learn which of them an output changes with.
const MOST_SEPARATED: usize = 12;

impl Lifecycle<'_> {
    /// Notes what the update of `plan` has done to each output, whose prior value is in the state `before`.
    pub(super) fn note_outputs(&mut self, plan: &Summary, before: &Json) {
        let (attributes, after) = (&self.test_plan.resource.attributes, self.state());
        // The summary lacks a removed argument that becomes unknown, and the state one that no read returns.
        let planned: BTreeSet<&str> = plan
            .changes
            .iter()
            .map(|(path, ..)| body::root(path))
            .collect();
        let mut arguments = BTreeSet::new();
        for (name, attribute) in attributes.iter() {
            let has_changed = planned.contains(name.as_str()) || before[name] != after[name];
            if attribute.presence.is_argument() && has_changed {
                arguments.insert(name.clone());
            }
        }
        self.note_credentials();
        let id = self.id();
        for (name, attribute) in attributes.iter() {
            // The state has the server's value only where the plan has left it open.
            if is_always_unknown(attribute) {
                let update = OutputUpdate {
                    arguments: arguments.clone(),
                    effect: self.effect(&before[name], &after[name]),
                    value: before[name].clone(),
                    id: id.clone(),
                };
                let updates = self.outcome.output_updates.entry(name.clone());
                updates.or_default().push(update);
            }
        }
    }

    fn effect(&self, before: &Json, after: &Json) -> Effect {
        if before != after {
            return Effect::Changed;
        }
        let text = before.to_string().to_lowercase();
        let names_other_object = text
            .replace(&self.subject.marker, "")
            .contains(&self.context.server.token);
        if body::is_empty(before) || names_other_object {
            Effect::Inconclusive
        } else {
            Effect::Kept
        }
    }

    /// Updates each argument alone that has changed an output only in a group. Returns whether a usable object is left.
    pub(super) async fn separate_sources(&mut self) -> bool {
        if self.context.effort.is_quick || !self.can_recreate() || self.outcome.has_failures() {
            return true;
        }
        let suspects = derive::inseparable_sources(self.test_plan, &self.outcome.output_updates);
        if suspects.is_empty() {
            return true;
        }
        let mut paths = self.sampled_paths();
        paths.retain(|path| {
            suspects.contains(body::root(path))
                && self.is_updated_in_place(path)
                && self.has_passed_update(path)
        });
        if paths.len() > MOST_SEPARATED {
            return true;
        }
        let config = self.subject.config.clone();
        let adaptations = self.outcome.adaptations.clone();
        let failure = self.update_one_by_one(&paths).await.err();
        let is_usable = !self.is_over() && self.restore_config(config, failure).await;
        self.outcome.adaptations = adaptations;
        is_usable
    }

    async fn update_one_by_one(&mut self, paths: &[String]) -> Checked {
        for path in paths {
            if let Some(sample) = self.change_of(path).await {
                self.update(&[sample]).await?;
            }
        }
        Ok(())
    }

    /// Tries each list once in a run. Returns whether a usable object is left.
    pub(super) async fn find_renewed_members(&mut self) -> bool {
        if self.context.effort.is_quick || !self.can_recreate() {
            return true;
        }
        for path in self.sampled_paths() {
            let members = self.kept_members(&path);
            if members.is_empty() || self.has_tried(&path) || !self.is_update_proven(&path) {
                continue;
            }
            let config = self.subject.config.clone();
            let adaptations = self.outcome.adaptations.clone();
            let (renewals, failure) = match self.renewals(&path, members).await {
                Ok(renewals) => (renewals, None),
                Err(failure) => (BTreeMap::new(), Some(failure)),
            };
            let update = self.test_plan.resource.operations.update.clone();
            let found = RenewedMembers { update, renewals };
            self.context
                .renewed_members
                .borrow_mut()
                .insert(path, found);
            let is_usable = !self.is_over() && self.restore_config(config, failure).await;
            // These updates are no checks, so what they have needed asks for no line.
            self.outcome.adaptations = adaptations;
            if !is_usable {
                return false;
            }
        }
        true
    }

    /// The argument may be a suspect all the same, since a renewed id fails the updates of others.
    fn is_update_proven(&self, path: &str) -> bool {
        self.outcome.is_proven(Step::Update, path)
    }

    fn has_tried(&self, path: &str) -> bool {
        let (tried, operations) = (
            self.context.renewed_members.borrow(),
            &self.test_plan.resource.operations,
        );
        tried
            .get(path)
            .is_some_and(|found| found.update == operations.update)
    }

    /// The members of the list's elements that the server sets, and that plans promise to keep.
    fn kept_members(&self, path: &str) -> Vec<String> {
        let follow_ups = &self.test_plan.resource.operations.then;
        let has_own_requests = follow_ups.iter().any(|then| then.edited() == Some(path));
        let Some(list) = self.test_plan.attribute(path) else {
            return Vec::new();
        };
        let Kind::List(element) = &list.kind else {
            return Vec::new();
        };
        if has_own_requests || !self.is_read(path) {
            return Vec::new();
        }
        let mut names = Vec::new();
        for (name, member) in element.object().into_iter().flatten() {
            // Requests may list an `id`, by which some servers recognise an element.
            let is_optional_id = name == "id"
                && member.presence == Presence::OptionalComputed
                && member.default.is_none();
            let is_of_server = member.presence == Presence::Computed || is_optional_id;
            if is_of_server && is_kept_scalar(member) {
                names.push(name.clone());
            }
        }
        names
    }

    /// Those of `members` that the server renews. Empty if the test has no values with which to show that.
    async fn renewals(
        &mut self,
        path: &str,
        mut members: Vec<String>,
    ) -> Checked<BTreeMap<String, Renewal>> {
        let mut renewals = BTreeMap::new();
        let Some(sample) = self.samples(&[path.to_owned()]).await.pop() else {
            return Ok(renewals);
        };
        let Some([first, second]) = self.two_elements(&sample).await else {
            return Ok(renewals);
        };
        members.retain(|name| first[name].is_null() && second[name].is_null());
        let with = |value| Sample {
            value,
            ..sample.clone()
        };
        let alone = self.elements_after(path, with(json!([first]))).await?;
        let extended = self
            .elements_after(path, with(json!([first, second])))
            .await?;
        members.retain(|name| is_renewed(name, &alone, &extended));
        if members.is_empty() || (alone.len(), extended.len()) != (1, 2) {
            return Ok(renewals);
        }

        let Some(other) = self.change_beside(path).await else {
            return Ok(renewals);
        };
        let later = self.elements_after(path, other).await?;
        for name in members {
            let renewal = if is_renewed(&name, &extended, &later) {
                Renewal::InEveryUpdate
            } else {
                Renewal::WithList
            };
            renewals.insert(name, renewal);
        }
        Ok(renewals)
    }

    /// Applies `sample`, and returns the elements of the list at `path` in a raw read.
    async fn elements_after(&mut self, path: &str, sample: Sample) -> Checked<Vec<Json>> {
        // The provider warns the test of each renewed value.
        if let Err(failure) = self.update(&[sample]).await
            && failure.cause != Cause::ProviderWarning
        {
            return Err(failure);
        }
        let read = self.read().await;
        let list = self.decoded(&read, path);
        Ok(list.as_array().cloned().unwrap_or_default())
    }

    /// A new value for some argument other than the list at `path`.
    async fn change_beside(&mut self, path: &str) -> Option<Sample> {
        let mut paths = self.sampled_paths();
        paths.extend(self.test_plan.name.clone());
        paths.retain(|other| {
            body::root(other) != body::root(path)
                && self.is_updated_in_place(other)
                && self.is_update_proven(other)
        });
        let other = paths.into_iter().next()?;
        self.change_of(&other).await
    }

    /// A value for the argument at `path` that the subject does not have now.
    async fn change_of(&mut self, path: &str) -> Option<Sample> {
        let sample = self.samples(&[path.to_owned()]).await.pop()?;
        let configured = body::get(&self.subject.config, path);
        let values = [&sample.value, body::get(&self.base, path)];
        let value = values
            .into_iter()
            .find(|value| !value.is_null() && *value != configured)?
            .clone();
        Some(Sample { value, ..sample })
    }
}

fn is_always_unknown(attribute: &Attribute) -> bool {
    attribute.presence == Presence::Computed
        && attribute.plan == PlanRule::ChangesOnUpdate
        && attribute.changes_with.is_empty()
}

fn is_kept_scalar(member: &Attribute) -> bool {
    member.plan == PlanRule::KeepsPriorValue
        && member.kind.is_primitive()
        && member.is_readable()
        && !member.sensitive
        && !is_stated(member, &["volatile", "stable"])
}

/// Whether the `later` elements all have the member `name`, and none has the value of an `earlier` one.
fn is_renewed(name: &str, earlier: &[Json], later: &[Json]) -> bool {
    let is_set = |element: &Json| !body::is_empty(&element[name]);
    let is_new = |element: &Json| earlier.iter().all(|old| old[name] != element[name]);
    !later.is_empty()
        && earlier.iter().all(is_set)
        && later
            .iter()
            .all(|element| is_set(element) && is_new(element))
}

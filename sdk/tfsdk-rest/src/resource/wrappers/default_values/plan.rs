//! Converts a plan to the declared view before the wrapped resource adjusts it, and back afterwards. The framework's
//! *proposed* plan knows nothing of the defaults, so they are merged in here, and a changed default becomes an update.
//!
//! ```text
//! default_labels: {env = "test"} -> {env = "prod"}
//!
//!   labels     = {team = "a"}
//! ~ labels_all = {team = "a", env = "test" -> "prod"}
//! ```

use super::entries::Previous;
use super::split::{Split, is_computed};
use crate::value::{at, planned_at, put};
use tfsdk::Value;

impl Split {
    /// The declared view of the `proposed` plan. All three values are presented ones.
    pub(super) fn declared_proposal(
        &self,
        proposed: &Value,
        config: &Value,
        prior: &Value,
    ) -> Value {
        let all = self.planned_entries(proposed, config, prior);
        let mut plan = proposed.clone();
        if self.has_defaults() {
            self.clear_unconfigured_parents(config, &mut plan);
        }
        self.declared_with(plan, all)
    }

    /// The planned value of `labels_all`.
    fn planned_entries(&self, proposed: &Value, config: &Value, prior: &Value) -> Value {
        let (proposed_own, prior_all) =
            (planned_at(proposed, self.address), self.all_entries(prior));
        let configured =
            self.entries
                .merged_config(&self.defaults, planned_at(config, self.address), prior_all);
        if configured.is_unknown() {
            return configured;
        }
        if !self.is_server_chosen(config) {
            return self.entries.merged(&self.defaults, proposed_own, prior_all);
        }
        // The resource configures no entries, so these are the defaults.
        if !configured.is_null() {
            return configured;
        }
        // There are no defaults either, so the server's entries stay.
        let is_unchanged =
            self.is_computed(self.address) && proposed_own == at(prior, self.address);
        if is_unchanged {
            prior_all.clone()
        } else {
            proposed_own.clone()
        }
    }

    /// The framework keeps the prior value of an unconfigured computed object, with the arguments that were configured then.
    /// The defaults make the wrapped resource see that object as configured, so those arguments must be null.
    fn clear_unconfigured_parents(&self, config: &Value, plan: &mut Value) {
        for parent in self
            .parents()
            .filter(|parent| planned_at(config, parent).is_null())
        {
            for argument in self.members(parent).filter(|member| !is_computed(member)) {
                put(plan, &format!("{parent}.{}", argument.name), Value::Null);
            }
        }
    }

    /// The presented view of `plan`, which the wrapped resource has made from the `proposed` one.
    pub(super) fn presented_plan(
        &self,
        plan: Value,
        proposed: &Value,
        config: &Value,
        prior: &Value,
    ) -> Value {
        let all = planned_at(&plan, self.address).clone();
        let is_changed = prior.is_null() || all != *self.all_entries(prior);
        let own = if is_changed && self.is_server_chosen(config) {
            self.entries.own(&all, &self.defaults, Previous::NONE)
        } else {
            planned_at(proposed, self.address).clone()
        };
        let mut plan = self.with_entries(plan, own, all);

        // A parent that exists only for the defaults becomes null or unknown again.
        let added_parent = self
            .parents()
            .find(|parent| at(proposed, parent).as_object().is_none());
        if self.has_defaults()
            && let Some(parent) = added_parent
        {
            put(&mut plan, parent, at(proposed, parent).clone());
        }
        plan
    }

    fn has_defaults(&self) -> bool {
        !self.entries.is_empty(&self.defaults)
    }

    /// Whether the server chooses the resource's own entries, because they are computed and not configured.
    fn is_server_chosen(&self, config: &Value) -> bool {
        let mut addresses = self.parents().chain([self.address]);
        let unset = addresses.find(|one| planned_at(config, one).is_null());
        unset.is_some_and(|one| self.is_computed(one))
    }
}

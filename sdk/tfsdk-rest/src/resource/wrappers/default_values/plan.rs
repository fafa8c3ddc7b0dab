//! Merges the provider's default entries into a plan. The plan that the framework *proposes* knows nothing of them, so this
//! is where a changed default becomes an update.
//!
//! Terraform sees the *presented* view, with the resource's own entries in `labels` and all in `labels_all`. The wrapped
//! resource adjusts the plan in the *declared* view, with all in `labels`. A *parent* is an object around `labels`, such as
//! `metadata`. `self.address` is the dotted address of `labels`, such as `metadata.labels`.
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
        let proposed_own = planned_at(proposed, self.address);
        // Both merges take the prior entries only to keep the order of a list.
        let prior_all = self.all_entries(prior);
        let configured_own = planned_at(config, self.address);
        // This merge is unknown if a key is, since that key may turn out to override a default.
        let configured = self
            .entries
            .merged_config(&self.defaults, configured_own, prior_all);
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
        // There are no defaults either. If the framework keeps the computed `labels`, `labels_all` stays too.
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
        // Configured entries must stay as proposed. Only those that the server chooses follow from the new `labels_all`.
        let own = if is_changed && self.is_server_chosen(config) {
            // With no earlier state to go by, every entry that does not equal a default is the resource's own.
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
    pub(super) fn is_server_chosen(&self, config: &Value) -> bool {
        let mut addresses = self.parents().chain([self.address]);
        let outermost_unset = addresses.find(|address| planned_at(config, address).is_null());
        outermost_unset.is_some_and(|address| self.is_computed(address))
    }
}

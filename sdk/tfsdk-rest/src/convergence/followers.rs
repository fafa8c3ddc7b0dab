//! Handles *followers* in an update: unconfigured values that the server derived from an argument which now changes.
//!
//! ```text
//! changed argument        follower                         tie        plan       request
//! name, from "My Shop"    motto = "my shop is the best"    Mention    stays      has it: the resemblance may be chance
//! name, from "My Shop"    slug = "my-shop"                 Slug       unknown    omits it, unless the server needs it
//! shelf_id                shelf_name = "top"               Link       unknown    always omits it
//! ```
//!
//! The *tie* says how surely the value depends on the old argument: `Mention` < `Slug` < `Link`. A follower's value is
//! in the prior state if it is optional and computed, and otherwise only in the memory, as a value that the server has
//! filled in.

use super::memory::{Fact, Memory, top_level_key};
use super::stale::{keys_in_edited_elements, keys_of_stale_members, stale_members};
use super::visit::{Place, Traversal, descend_if};
use crate::declaration::{Attribute, Plan, Presence};
use crate::value::followers::{Changes, Tie};
use crate::value::{aliases, changed, is_zero, member};
use tfsdk::Value;
use tfsdk_conventions::id;

/// The followers of one update.
pub(crate) struct Followers<'a> {
    attributes: &'static [Attribute],
    memory: &'a Memory,
    config: &'a Value,
    prior: &'a Value,
    /// The old values of the arguments that the update changes.
    changes: Changes,
}

impl<'a> Followers<'a> {
    pub(crate) fn of(
        attributes: &'static [Attribute],
        memory: &'a Memory,
        config: &'a Value,
        prior: &'a Value,
    ) -> Self {
        Self {
            attributes,
            memory,
            config,
            prior,
            changes: Changes::of(attributes, config, prior),
        }
    }

    /// The top-level arguments that are followers, also those whose value is only in the memory.
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        let followers = (self.attributes.iter()).filter(|attribute| self.is_follower(attribute));
        followers.map(|attribute| attribute.name)
    }

    /// The unconfigured top-level arguments whose setting changes under its other name.
    pub(crate) fn aliases(&self) -> impl Iterator<Item = &'static str> {
        self.attributes
            .iter()
            .filter(|attribute| {
                member(self.config, attribute.name).is_null() && self.has_changed_alias(attribute)
            })
            .map(|attribute| attribute.name)
    }

    fn is_follower(&self, attribute: &Attribute) -> bool {
        let is_unconfigured =
            attribute.is_argument() && member(self.config, attribute.name).is_null();
        if is_unconfigured && self.has_changed_alias(attribute) {
            return true;
        }
        if self.changes.is_empty() || !is_unconfigured {
            return false;
        }
        let is_tied = |value: &Value| self.changes.tie_of(attribute, value).is_some();
        let filled = self
            .memory
            .filled(&top_level_key(attribute), &attribute.kind);
        if filled.as_ref().is_some_and(is_tied) {
            return true;
        }
        attribute.presence == Presence::OptionalComputed
            && is_tied(member(self.prior, attribute.name))
    }

    /// Whether the configuration changes or removes the setting of `attribute` under its other name.
    fn has_changed_alias(&self, attribute: &Attribute) -> bool {
        let is_changed = |used: &Attribute| {
            let [new, old] = [self.config, self.prior].map(|object| member(object, used.name));
            let is_left_to_server = new.is_null()
                && used.may_be_computed()
                && !self.memory.has(&top_level_key(used), Fact::Configured);
            !is_left_to_server && changed(used, new, old)
        };
        aliases::other_names(self.attributes, attribute, self.prior).any(is_changed)
    }

    /// Gives the unknown slugs and mentions in `plan` their prior values, for a server that has rejected a request
    /// without them. Links stay unknown, so the request omits them.
    pub(crate) fn restore_slugs(&self, plan: &mut Value) {
        self.restore(plan, Value::is_unknown);
    }

    /// Restores in `stored` the prior value of each slug that the server blanked instead of deriving it again.
    pub(crate) fn restore_blanked(&self, stored: &mut Value) {
        self.restore(stored, is_zero);
    }

    /// Restores the prior value of each follower that is missing in `object`. A link is never restored, since it points
    /// to the old target, and a request with it could move the object back there.
    fn restore(&self, object: &mut Value, is_missing: fn(&Value) -> bool) {
        if self.changes.is_empty() {
            return;
        }
        let traversal = Traversal::new(self.attributes, [self.prior, self.config]);
        traversal.visit(object, |place, value, [prior, config]| {
            let attribute = place.attribute;
            let is_missing_follower =
                config.is_null() && self.would_keep_prior_value(place) && is_missing(value);
            let is_slug_or_mention = || {
                let tie = self.changes.tie_of(attribute, prior);
                matches!(tie, Some(Tie::Mention | Tie::Slug))
            };
            if is_missing_follower && is_slug_or_mention() {
                value.clone_from(prior);
            }
            // The prior members do not fit a nested object that now has another id, name or type. Nor are they safe in
            // a list element whose configuration is only a guess.
            let has_stale_members = stale_members(attribute, config, prior).next().is_some();
            descend_if(!place.is_guessed && !has_stale_members)
        });
    }

    /// Whether the plan would have the prior value of this unconfigured argument if it were no follower.
    fn would_keep_prior_value(&self, place: &Place<'_>) -> bool {
        // An argument that the last apply configured has been removed, and returns to its default.
        let is_removed = self.memory.has(&place.key, Fact::Configured);
        place.attribute.presence == Presence::OptionalComputed
            && place.attribute.plan == Plan::KeepsPriorValue
            && !is_removed
    }

    /// A copy of the memory without the recorded defaults that were derived from the old argument values, since
    /// removing an argument would send such a default back. `None` if there are none.
    pub(crate) fn without_outdated_defaults(&self) -> Option<Memory> {
        if !self.memory.has_anywhere(Fact::Default) {
            return None;
        }
        let mut keys = self.outdated_keys();
        keys.retain(|key| self.memory.has(key, Fact::Default));
        if keys.is_empty() {
            return None;
        }
        let mut memory = self.memory.clone();
        for key in &keys {
            memory.unset(key, Fact::Default);
        }
        Some(memory)
    }

    /// The keys at which a default, if there is one, is outdated.
    fn outdated_keys(&self) -> Vec<String> {
        let is_name = |key: &String| key.rsplit('/').next().is_some_and(id::names_target);
        // An earlier release has taken the value of an alias for the default of its other name.
        let outdated_by_alias = self.attributes.iter().filter(|attribute| {
            let (key, kind) = (top_level_key(attribute), &attribute.kind);
            let stored = self.memory.filled(&key, kind);
            let stored = stored
                .as_ref()
                .unwrap_or(member(self.prior, attribute.name));
            self.memory.value(&key, Fact::Default, kind).as_ref() == Some(stored)
                && self.has_changed_alias(attribute)
        });
        let mut keys: Vec<String> = outdated_by_alias.map(top_level_key).collect();
        let traversal = Traversal::new(self.attributes, [self.prior]);
        traversal.inspect(self.config, |place, config, [prior]| {
            if self.has_derived_default(place, prior) {
                keys.push(place.key.clone());
            }
            // A nested object with another id or type has other defaults.
            keys.extend(keys_of_stale_members(place, config, prior));
            // In a list or set element that the update edits, only the defaults of ids, names and URLs are outdated.
            let in_elements = keys_in_edited_elements(place, config, prior);
            keys.extend(in_elements.into_iter().filter(is_name));
            descend_if(self.memory.covers(&place.key))
        });
        keys
    }

    /// Whether the recorded default was derived from an argument that changes: it is a slug or a link of that
    /// argument, as `"my-shop"` is of `"My Shop"`. A default with a slash, such as a URL, also counts if only the
    /// attribute's `prior` value shows that tie.
    fn has_derived_default(&self, place: &Place<'_>, prior: &Value) -> bool {
        let attribute = place.attribute;
        let Some(default) = self
            .memory
            .value(&place.key, Fact::Default, &attribute.kind)
        else {
            return false;
        };
        let is_slug_or_link = |value| self.changes.tie_of(attribute, value) >= Some(Tie::Slug);
        let is_path = default.as_str().is_some_and(|text| text.contains('/'));
        is_slug_or_link(&default) || (is_path && is_slug_or_link(prior))
    }
}

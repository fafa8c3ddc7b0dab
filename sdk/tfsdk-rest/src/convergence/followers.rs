//! Handles *followers* in an update: unconfigured values that the server derived from an argument which now changes,
//! such as a slug or a link with the old name.
//!
//! The plan has links and slugs as unknown, and the request omits them so that the server derives them again. A value
//! that may resemble the argument only by chance is planned and sent as usual.

use super::memory::{Fact, Memory};
use super::plan::stale_members;
use super::restore::in_edited_elements;
use super::visit::{Peers, attribute_key, visit};
use crate::declaration::{Attribute, Plan, Presence};
use crate::value::followers::{Changes, Tie};
use crate::value::{is_zero, member};
use tfsdk::Value;
use tfsdk_conventions::id;

pub(crate) struct Followers<'a> {
    attributes: &'static [Attribute],
    memory: &'a Memory,
    config: &'a Value,
    prior: &'a Value,
    changes: Changes,
}

impl<'a> Followers<'a> {
    pub(crate) fn of(
        attributes: &'static [Attribute],
        memory: &'a Memory,
        [config, prior]: [&'a Value; 2],
    ) -> Self {
        Self {
            attributes,
            memory,
            config,
            prior,
            changes: Changes::of(attributes, config, prior),
        }
    }

    /// The top-level arguments that are followers, also those whose value is only in the memory (private state).
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        let unconfigured = self.attributes.iter().filter(|one| {
            !self.changes.is_empty() && one.is_argument() && member(self.config, one.name).is_null()
        });
        let following = unconfigured.filter(|one| {
            let filled = self.memory.filled(&attribute_key("", one), &one.kind);
            let shown = Some(member(self.prior, one.name))
                .filter(|_| one.presence == Presence::OptionalComputed);
            let mut values = filled.iter().chain(shown);
            values.any(|value| self.changes.tie_of(one, value).is_some())
        });
        following.map(|one| one.name)
    }

    /// Gives the unknown slugs in `plan` their prior values. Links stay unknown, so the request omits them.
    pub(crate) fn restore_slugs(&self, plan: &mut Value) {
        self.restore(plan, |value, tie| value.is_unknown() && tie < Tie::Link);
    }

    /// Restores in `stored` the prior value of each slug that the server blanked instead of deriving it again.
    pub(crate) fn restore_blanked(&self, stored: &mut Value) {
        self.restore(stored, |value, tie| is_zero(value) && tie < Tie::Link);
    }

    /// Restores the prior value of each follower in `object` that `applies` accepts, given how it resembles the
    /// argument.
    fn restore(&self, object: &mut Value, applies: impl Fn(&Value, Tie) -> bool) {
        if self.changes.is_empty() {
            return;
        }
        let root = Peers::root(self.prior, self.config);
        let attributes = self.attributes;
        visit(attributes, object, &root, &mut |attribute, value, peers| {
            let tie = || self.changes.tie_of(attribute, peers.prior);
            if attribute.presence == Presence::OptionalComputed
                && attribute.plan == Plan::KeepsPriorValue
                && peers.other.is_null()
                && !self.memory.has(&peers.key, Fact::Configured)
                && tie().is_some_and(|tie| applies(value, tie))
            {
                value.clone_from(peers.prior);
            }
            !peers.guessed
                && stale_members(attribute, peers.other, peers.prior)
                    .next()
                    .is_none()
        });
    }

    /// A copy of the memory without the recorded defaults that were derived from the old argument values, since
    /// removing an argument would send such a default back. `None` if there are none.
    pub(crate) fn without_outdated_defaults(&self) -> Option<Memory> {
        self.memory.has_anywhere(Fact::Default).then_some(())?;
        let mut outdated = Vec::new();
        let root = Peers::root(self.prior, &Value::Null);
        let (attributes, copy) = (self.attributes, &mut self.config.clone());
        visit(attributes, copy, &root, &mut |attribute, config, peers| {
            let default = self
                .memory
                .value(&peers.key, Fact::Default, &attribute.kind);
            let is_tied = |value| self.changes.tie_of(attribute, value) >= Some(Tie::Slug);
            if default.as_ref().is_some_and(|default| {
                let is_link = default.as_str().is_some_and(|text| text.contains('/'));
                is_tied(default) || is_link && is_tied(peers.prior)
            }) {
                outdated.push(peers.key.clone());
            }
            let stale = stale_members(attribute, config, peers.prior);
            outdated.extend(stale.map(|one| attribute_key(&peers.key, one)));
            let in_elements = in_edited_elements(attribute, config, peers).into_iter();
            outdated.extend(
                in_elements.filter(|key| key.rsplit('/').next().is_some_and(id::names_target)),
            );
            self.memory.covers(&peers.key)
        });
        outdated.retain(|key| self.memory.has(key, Fact::Default));
        outdated.first()?;
        let mut memory = self.memory.clone();
        outdated
            .iter()
            .for_each(|key| memory.unset(key, Fact::Default));
        Some(memory)
    }
}

//! Applies the rules of this folder to a [`Decision`]: the values from which the requests of a write are built. Each
//! method makes the requests keep or omit values that the configuration does not mention. The other edits of a decision
//! are in `wire::request::decision::edits`.
//!
//! A decision has two *sides*, the plan and the prior state, and a partial body has what differs between them:
//!
//! ```text
//! colour = "blue" is put into    PUT                     PATCH
//! both sides                     has "colour": "blue"    does not have it
//! the plan alone                 has "colour": "blue"    has "colour": "blue"
//! ```

use super::removal::null_members;
use super::restore::restore_filled;
use super::visit::{Traversal, descend_if};
use super::{Followers, Memory, Theirs, drop_masks};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::at;
use crate::value::secrets::{mask, may_be_secret};
use crate::wire::request::{Content, Decision, address};
use tfsdk::Value;

impl Decision {
    /// Keeps the unconfigured values that the server has filled into `state`, according to `memory`.
    pub(crate) fn keep_filled(&mut self, memory: &Memory, state: &Value) {
        let attributes = self.attributes;
        for object in self.sides_mut() {
            restore_filled(attributes, memory, state, object);
        }
    }

    /// Keeps the unconfigured values that someone else has changed since the plan.
    pub(crate) fn keep_theirs(&mut self, theirs: &Theirs) {
        let theirs = theirs.except_planned_changes(self.content().plan);
        for object in self.sides_mut() {
            theirs.put_into(object);
        }
    }

    /// For the update of one list element: takes its ids, versions and other values that the server assigns from
    /// `stored`, a fresh read of it. The prior state may be outdated, because a request for one element may renew those
    /// values in all. They go into both sides, so they count as no change.
    pub(crate) fn take_assigned(&mut self, stored: &Value) {
        for address in assigned_addresses(self.attributes, self.content(), stored) {
            self.hold(&address, at(stored, &address));
        }
    }

    /// Omits the masks and hashes that stand for secrets which `config` lacks, or has only from the state because of
    /// `ignore_changes`.
    pub(crate) fn omit_masks(&mut self, config: &Value) {
        let attributes = self.attributes;
        for object in self.sides_mut() {
            drop_masks(attributes, config, object);
        }
        for secret in self
            .ignored_masks()
            .iter()
            .chain(&self.kept_by_server(config))
        {
            *self = self.without(secret);
        }
    }

    /// The addresses of the unconfigured values outside collections that only the state has, and that the server keeps if
    /// a request omits them. Someone may have changed them since.
    fn kept_by_server(&self, config: &Value) -> Vec<String> {
        let mut addresses = Vec::new();
        self.walk(&mut |attribute, chain, values| {
            let is_kept = attribute.is_kept_unread() && attribute.is_kept_by_omission();
            let is_unchanged = !values.prior.is_null() && values.wanted == values.prior;
            if is_kept && is_unchanged && at(config, &address(chain)).is_null() {
                addresses.push(address(chain));
            }
            matches!(attribute.kind, Kind::Object(_))
        });
        addresses
    }

    /// The addresses of the secrets outside collections for which `ignore_changes` has put a mask into the plan.
    fn ignored_masks(&self) -> Vec<String> {
        let mut addresses = Vec::new();
        self.walk(&mut |attribute, chain, values| {
            let is_mask =
                values.wanted.as_str().is_some_and(mask::is_mask) && may_be_secret(attribute);
            if is_mask && !attribute.is_kept_by_mask() && self.is_ignored(&address(chain)) {
                addresses.push(address(chain));
            }
            // The result says whether the walk descends.
            matches!(attribute.kind, Kind::Object(_))
        });
        addresses
    }

    /// Sends the versions for optimistic locking from `prior`, since the plan has them as unknown.
    pub(crate) fn send_versions(&mut self, prior: &Value) {
        let traversal = Traversal::new(self.attributes, [prior]);
        traversal.visit(self.plan_mut(), |place, planned, [prior]| {
            if planned.is_unknown() && place.attribute.is_lock_version() {
                planned.clone_from(prior);
            }
            descend_if(matches!(place.attribute.kind, Kind::Object(_)))
        });
    }

    /// Sends the prior values that the server has derived from an old name, for a server that has rejected a request
    /// without them.
    pub(crate) fn send_slugs(&mut self, followers: &Followers<'_>) {
        followers.restore_slugs(self.plan_mut());
    }

    /// Sends null for the members of each object that `content` removes, but that the request still has. Such an object
    /// may have to stay because it holds a shared collection with the elements of others.
    pub(crate) fn clear_members_of_removed(&mut self, content: Content<'_>) {
        null_members(
            self.attributes,
            content.prior,
            content.plan,
            self.plan_mut(),
        );
    }
}

/// The addresses of the values outside collections that the server assigns and returns. Those are the computed
/// attributes, and the unconfigured arguments that are left to the server, unless they are sensitive.
fn assigned_addresses(
    attributes: &'static [Attribute],
    content: Content<'_>,
    stored: &Value,
) -> Vec<String> {
    let mut addresses = Vec::new();
    let traversal = Traversal::new(attributes, [stored, content.config]);
    traversal.inspect(content.plan, |place, planned, [stored, config]| {
        let (attribute, address) = (place.attribute, place.address());
        let is_chosen_by_server =
            attribute.may_be_computed() && attribute.provider_default().is_none();
        // The plan only repeats a prior value, which the server no longer has.
        let is_dropped =
            is_chosen_by_server && stored.is_null() && planned == at(content.prior, &address);
        // A version for optimistic locking must be the latest, even if the plan has a value for it.
        let has_version = attribute.is_lock_version() && !planned.is_null();
        let is_left_to_server = planned.is_unknown() || is_dropped || has_version;
        let is_assigned_argument = config.is_null() && !attribute.sensitive && is_left_to_server;
        let is_assigned = attribute.presence == Presence::Computed || is_assigned_argument;
        if is_assigned && attribute.returned {
            addresses.push(address);
        }
        descend_if(matches!(attribute.kind, Kind::Object(_)))
    });
    addresses
}

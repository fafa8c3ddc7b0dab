//! The edits of a [`Decision`] that apply a rule of this layer. All others are in `wire::request::decision::edits`.
//!
//! An edit of both sides gives a request other values, but no further change. An edit of the plan alone adds a change.

use super::plan::{echo_versions, is_version};
use super::removal::null_members;
use super::visit::{Peers, visit};
use super::{Followers, Memory, Theirs, drop_masks, replace_lowered, restore_filled};
use crate::declaration::{Kind, Presence};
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
        let theirs = theirs.beside(self.content().plan);
        for object in self.sides_mut() {
            theirs.put_into(object);
        }
    }

    /// Takes the ids, versions and other values that the server assigns from `stored`, because each request for an
    /// element may renew those of all.
    pub(crate) fn take_assigned(&mut self, stored: &Value) {
        let content = self.content();
        let (root, mut assigned) = (Peers::root(stored, content.config), Vec::new());
        visit(
            self.attributes,
            &mut content.plan.clone(),
            &root,
            &mut |attribute, value, peers| {
                let is_dropped = attribute.may_be_computed()
                    && attribute.provider_default().is_none()
                    && peers.prior.is_null()
                    && *value == *at(content.prior, &peers.address());
                let is_open = peers.other.is_null()
                    && !attribute.sensitive
                    && (value.is_unknown()
                        || is_dropped
                        || is_version(attribute) && !value.is_null());
                if attribute.returned && (attribute.presence == Presence::Computed || is_open) {
                    assigned.push(peers.address());
                }
                matches!(attribute.kind, Kind::Object(_))
            },
        );
        for address in &assigned {
            self.hold(address, at(stored, address));
        }
    }

    /// Keeps the flags false that the server has lowered in `stored`, the object after the write of `content`.
    pub(crate) fn keep_lowered(&mut self, content: Content<'_>, stored: &Value) {
        let attributes = self.attributes;
        for object in self.sides_mut() {
            replace_lowered(attributes, (content, stored), &Value::Bool(false), object);
        }
    }

    /// Omits the masks and hashes that stand for secrets which `config` lacks, or has only from the state.
    pub(crate) fn omit_masks(&mut self, config: &Value) {
        let attributes = self.attributes;
        for object in self.sides_mut() {
            drop_masks(attributes, config, object);
        }
        let mut ignored = Vec::new();
        self.walk(&mut |attribute, chain, step| {
            let is_mask =
                step.wanted.as_str().is_some_and(mask::is_mask) && may_be_secret(attribute);
            if is_mask && self.is_ignored(&address(chain)) {
                ignored.push(address(chain));
            }
            matches!(attribute.kind, Kind::Object(_))
        });
        for secret in &ignored {
            *self = self.without(secret);
        }
    }

    /// Sends the versions in `prior`, which the plan leaves to the server.
    pub(crate) fn send_versions(&mut self, prior: &Value) {
        echo_versions(self.attributes, prior, self.plan_mut());
    }

    /// Sends the prior slugs, which the plan leaves to the server.
    pub(crate) fn send_slugs(&mut self, followers: &Followers<'_>) {
        followers.restore_slugs(self.plan_mut());
    }

    /// Sends null for the members of each object that `content` removes, but that the request still has.
    pub(crate) fn clear_members_of_removed(&mut self, content: Content<'_>) {
        null_members(
            self.attributes,
            [content.prior, content.plan],
            self.plan_mut(),
        );
    }
}

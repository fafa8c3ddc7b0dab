//! The edits of a [`Decision`] that apply a rule of this layer. All others are in `wire::request::decision::edits`.
//!
//! An edit of both sides gives a request other values, but no further change. An edit of the plan alone adds a change.

use super::plan::echo_versions;
use super::removal::null_members;
use super::{Followers, Memory, Theirs, drop_masks, replace_lowered, restore_filled};
use crate::wire::request::{Content, Decision};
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
        for object in self.sides_mut() {
            theirs.put_into(object);
        }
    }

    /// Keeps the flags false that the server has lowered in `stored`, the object after the write of `content`.
    pub(crate) fn keep_lowered(&mut self, content: Content<'_>, stored: &Value) {
        let attributes = self.attributes;
        for object in self.sides_mut() {
            replace_lowered(attributes, (content, stored), &Value::Bool(false), object);
        }
    }

    /// Omits the masks and hashes that stand for secrets which `config` lacks.
    pub(crate) fn omit_masks(&mut self, config: &Value) {
        let attributes = self.attributes;
        for object in self.sides_mut() {
            drop_masks(attributes, config, object);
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

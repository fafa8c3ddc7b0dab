//! Chooses the fix for an optional argument that the server fills in, so that its removal restores that initial value.
//!
//! | Argument | Fix |
//! | --- | --- |
//! | A change forces replacement | `default: server` |
//! | An object, of which the server fills in only some members | `default: {}` |
//! | A new object has `3`, and only sending `3` restores that | `default: 3` |
//! | Null, an empty value or omitting it restores the value | `clear: reset` |
//! | A removal stores null, or none was tried | `clear: reset`, so that the provider still sends it |
//! | Nothing restores it | `default: server` |
//!
//! There is no fix if the model already has the argument as optional and computed, and removes it in a way that works.
//!
//! `working_removals` has the ways of clearing the argument that the test has seen to work, and is `None` if it tried
//! none. `usual_removal` is the way that the provider tries first.

use super::optional_argument::OptionalArgument;
use crate::body::is_blank;
use crate::fix::derive::Fix;
use crate::plan::{is_argument, is_setting};
use crate::table::Removal;
use gen_model::model::{Kind, PlanRule, Presence};
use serde_json::{Value as Json, json};

impl OptionalArgument<'_> {
    /// `None` if the model is right.
    pub(super) fn for_server_value(&self, initial: &Json) -> Option<Fix> {
        let evidence = if is_blank(initial) && self.changes_with_others {
            "an update of another argument has given it a value"
        } else {
            "a new object without it has a value"
        };
        // No update can restore a create-only value.
        if self.attribute.replaces {
            return (!self.is_optional_computed()).then(|| self.left_to_server(evidence));
        }
        if self.is_planned_by_members() {
            return Some(self.entry(
                "default",
                json!({}),
                "a new object has some of its nested attributes",
            ));
        }
        // The provider already plans a default for it.
        if self.is_optional_computed() && self.attribute.is_enforced() {
            return None;
        }
        if self.must_send(initial)
            && let Some(default) = self.constant_default()
        {
            return Some(default);
        }
        // Plans accept the server's value already.
        if self.is_optional_computed() && !self.is_reset_wrongly() {
            return None;
        }
        Some(if self.is_boolean() {
            // With `clear: reset`, the provider would plan `false`.
            self.left_to_server(evidence)
        } else if self.can_reset() {
            self.entry("clear", "reset", evidence)
        } else if self.working_removals.is_none() {
            self.for_untried_removal(evidence)
        } else if self.stores_null {
            let evidence = format!("{evidence}, and a removal has stored null");
            self.entry("clear", "reset", &evidence)
        } else {
            // A request that does not work would only add an error to each removal.
            self.left_to_server(&format!("{evidence}, and no removal has restored that"))
        })
    }

    /// That the server keeps a removed value would be a guess, so the provider goes on sending the removal. A member has no
    /// removal of its own while its object is sent as a whole.
    fn for_untried_removal(&self, evidence: &str) -> Fix {
        if self.path.contains('.') {
            self.left_to_server(evidence)
        } else {
            self.entry("clear", "reset", evidence)
        }
    }

    /// Whether only a request with the initial value itself is known to restore it.
    fn must_send(&self, initial: &Json) -> bool {
        // A boolean cannot have `clear: reset`, which plans `false` whatever the server fills in.
        if self.is_boolean() {
            return true;
        }
        let has_tried_removals = self.working_removals.is_some();
        if has_tried_removals {
            return self.works(Removal::Initial) && !self.can_reset();
        }
        // No removal was tried, so the value decides. A setting, such as a number or a member of an enum, is safe to
        // send. A keyword is less sure, and so does not change a model that already accepts the server's value.
        is_setting(&self.path, self.attribute, initial)
            || (self.is_keyword && !self.is_optional_computed())
    }

    /// Whether the provider's way of removing the argument does not match the server.
    fn is_reset_wrongly(&self) -> bool {
        let keeps_value_when_removed = self.usual_removal.is_none();
        if keeps_value_when_removed {
            return self.can_reset();
        }
        // The provider sends a reset, but no request has made the server derive a value such as a slug again.
        self.is_copied && self.working_removals.is_some() && !self.can_reset()
    }

    /// Whether `default: {}` fits, with which plans show drift in some members while the server sets others.
    fn is_planned_by_members(&self) -> bool {
        let Kind::Object(members) = &self.attribute.kind else {
            return false;
        };
        let has_member = |presence| members.values().any(|member| member.presence == presence);
        // A create would send `{}`, which a server may resolve to any object if this is a reference.
        let may_be_reference =
            !self.has_writable_member || members.get("id").is_some_and(is_argument);
        if may_be_reference || has_member(Presence::Required) || self.stores_null {
            return false;
        }
        if self.attribute.presence == Presence::Optional {
            return true;
        }
        // An optional and computed object is planned as a whole. That is wrong only if a part of it changes.
        let keeps_prior_value =
            self.is_optional_computed() && self.attribute.plan == PlanRule::KeepsPriorValue;
        let has_changing_member = members
            .values()
            .any(|member| member.plan == PlanRule::ChangesOnUpdate);
        // Removing the object sends a reset. Values in its optional members may then be left over or filled in by the
        // server, and the provider cannot distinguish the two.
        let is_partly_emptied =
            self.attribute.effective_reset().is_some() && has_member(Presence::Optional);
        keeps_prior_value && (has_changing_member || is_partly_emptied)
    }
}

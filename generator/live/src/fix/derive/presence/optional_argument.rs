//! Chooses `default` or `clear` for one optional argument, from the observations about it.
//!
//! The first row that applies decides:
//!
//! | The argument | Fix |
//! | --- | --- |
//! | Has a value in a singleton that existed before | `default: server` |
//! | Changes when another is updated, which plans do not expect | `clear: reset` and `volatile` |
//! | Starts at `5`, although the provider plans `3` | `default: 5`, or else `clear: reset` or `default: server` |
//! | Starts with any other value, or gets one when another is updated | See `server_value` |
//! | Stays empty, and the provider's request does not clear it | The way that does, such as `clear: send_null` |
//! | Stays empty, and that request clears it | None |
//!
//! A boolean never gets `clear: reset`, because the provider would then plan `false`, whatever the server fills in.
//!
//! A [`Removal`] is what an update sends to clear the argument: `Null`, `Empty`, its `Initial` value, or `Plain`, which
//! is nothing in a full body, and null or an empty array in a partial one.

use super::constant::Constancy;
use crate::body::{covers, is_blank};
use crate::fix::derive::Fix;
use crate::plan::is_stated;
use crate::table::Removal;
use gen_model::model::{Attribute, Kind, Literal, PlanRule, Presence, Reset};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// An optional argument, and what the recorded responses show about it.
pub(super) struct OptionalArgument<'a> {
    pub path: String,
    pub attribute: &'a Attribute,
    /// Its value in a new object without it; `None` if every new object had it configured.
    pub initial: Option<Json>,
    pub constancy: Constancy,
    /// Whether an object may have null in place of `initial`, which a default would leave without a configuration.
    pub has_null_state: bool,
    /// Whether an update has set it to null.
    pub stores_null: bool,
    /// Whether it is the name that every test object has.
    pub is_name: bool,
    /// Whether an update of another argument has changed it.
    pub changes_with_others: bool,
    /// The ways of clearing it that worked; `None` if none was tried.
    pub working_removals: Option<BTreeSet<Removal>>,
    /// The way of clearing it that the provider tries first.
    pub usual_removal: Option<Removal>,
    /// Whether an update has stored one of its members.
    pub has_writable_member: bool,
    /// Whether the server stored a generated text in it, which shows that it is not a reference.
    pub is_free_text: bool,
    /// Whether `initial` is a keyword that identifies nothing.
    pub is_keyword: bool,
    /// Whether `initial` is a host, a region, a time, or may be the id of another object.
    pub is_account_specific: bool,
    /// Whether it holds a point in time, which the server may set later.
    pub is_time: bool,
    /// Whether the server made `initial` from another argument, as a slug from the name.
    pub is_copied: bool,
    /// Whether `initial` is the setting of an existing singleton, and so not a default.
    pub is_existing_singleton: bool,
}

impl OptionalArgument<'_> {
    /// The entries that would explain the argument, the best first.
    pub fn fixes(&self) -> Vec<Fix> {
        let Some(fix) = self.fix() else {
            return Vec::new();
        };
        match self.independent_default() {
            // With a constant default, the plan of a removal shows the value, so that is tried first.
            Some(default) if fix.leaves_to_server() => vec![default, fix],
            _ => vec![fix],
        }
    }

    /// `None` if the model is right.
    fn fix(&self) -> Option<Fix> {
        if self.is_existing_singleton {
            return self.for_singleton();
        }
        if self.needs_volatile() {
            let reset = self.entry(
                "clear",
                "reset",
                "an update of another argument has changed it",
            );
            return Some(reset.and(&["attributes", &self.path, "volatile"], true));
        }
        let initial = self.initial.as_ref().unwrap_or(&Json::Null);
        // `covers` is an equality that allows for order, letter case and members that the server adds.
        let differs_from_plan = self
            .assumed_default()
            .is_some_and(|assumed| !covers(initial, &assumed));
        if !initial.is_null() && differs_from_plan {
            return Some(self.for_wrong_default());
        }
        // Even 0 is a value that a plan would show.
        let starts_with_value = !is_blank(initial) || initial.is_number();
        let gets_value_later = self.changes_with_others && !self.is_boolean();
        if starts_with_value || gets_value_later {
            return self.for_server_value(initial);
        }
        self.for_clearing()
    }

    fn for_singleton(&self) -> Option<Fix> {
        if is_blank(self.initial.as_ref()?) || self.attribute.presence != Presence::Optional {
            return None;
        }
        Some(self.left_to_server("the singleton has a value although it is not configured"))
    }

    /// Whether updates of other arguments change it, although plans promise that they do not.
    fn needs_volatile(&self) -> bool {
        let attribute = self.attribute;
        // A default that every plan has (`is_enforced`) stays in force, except that of a JSON argument. A create-only
        // argument cannot be reset.
        let has_planned_value = attribute.is_enforced() && attribute.kind != Kind::Json;
        let may_vary = !self.is_boolean() && !has_planned_value && !attribute.replaces;
        let is_decided = attribute.plan == PlanRule::ChangesOnUpdate
            || is_stated(attribute, &["volatile", "stable"]);
        self.changes_with_others && may_vary && !is_decided
    }

    /// The fix for an argument whose initial value is not the one that the provider plans. That value becomes the
    /// default if it is constant, and cannot be a reference or a derived name.
    fn for_wrong_default(&self) -> Fix {
        let evidence = "a new object has another value than the documented default";
        match self.constant_default() {
            Some(default) => default,
            None if self.is_boolean() || self.attribute.replaces => self.left_to_server(evidence),
            None => self.entry("clear", "reset", evidence),
        }
    }

    /// The fix for an argument that is empty unless configured, if the provider's usual request does not clear it.
    fn for_clearing(&self) -> Option<Fix> {
        if self.usual_removal.is_some_and(|usual| self.works(usual)) {
            return None;
        }
        // The server may fill in a value that every new object had configured. If it does so for a name, the experiment
        // has tried no removal.
        if self.is_optional_computed() && self.initial.is_none() && !self.is_name {
            return None;
        }
        // Null is not `false` to the server's other clients, so a boolean prefers its initial value.
        if self.is_boolean() && self.works(Removal::Initial) {
            self.constant_default()
        } else if self.works(Removal::Null) {
            Some(self.entry("clear", "send_null", "null clears it on the server"))
        } else if self.works(Removal::Empty) {
            Some(self.entry(
                "clear",
                "send_empty",
                "an empty value clears it on the server",
            ))
        } else if self.works(Removal::Plain) && self.is_optional_computed() && !self.is_time {
            // Omitting it works, but a computed argument keeps its value. So may a time, which the server may set later.
            Some(self.entry("clear", "reset", "an update without it has cleared it"))
        } else if self.works(Removal::Initial) {
            self.constant_default()
        } else {
            None
        }
    }

    /// The value that the provider plans while the argument is not configured.
    pub(super) fn assumed_default(&self) -> Option<Json> {
        if !self.is_optional_computed() {
            return None;
        }
        let Reset::To(literal) = self.attribute.effective_reset()? else {
            // Without a documented default, a boolean is reset to `false`.
            return self.is_boolean().then_some(false.into());
        };
        match &**literal {
            Literal::String(text) => Some(text.as_str().into()),
            Literal::Boolean(flag) => Some((*flag).into()),
            Literal::Number(text) | Literal::Json(text) => serde_json::from_str(text).ok(),
        }
    }

    /// Whether some request without a value makes the server restore the initial one.
    pub(super) fn can_reset(&self) -> bool {
        self.works(Removal::Plain) || self.works(Removal::Null) || self.works(Removal::Empty)
    }

    pub(super) fn works(&self, removal: Removal) -> bool {
        self.working_removals
            .as_ref()
            .is_some_and(|working| working.contains(&removal))
    }

    pub(super) fn is_boolean(&self) -> bool {
        self.attribute.kind == Kind::Boolean
    }

    /// Whether the model already lets the server or a default supply the value.
    pub(super) fn is_optional_computed(&self) -> bool {
        self.attribute.presence == Presence::OptionalComputed
    }

    pub(super) fn left_to_server(&self, evidence: &str) -> Fix {
        self.entry("default", "server", evidence)
    }

    pub(super) fn entry(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::attribute(&self.path, key, value, evidence)
    }
}

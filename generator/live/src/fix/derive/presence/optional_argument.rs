//! Chooses `default`, `clear` or `optional` for one optional argument, from the observations about it.
//!
//! | Initial value | Removal that works | Fix |
//! | --- | --- | --- |
//! | Always `3` | Sending `3` | `default: 3` |
//! | Chosen by the server | Null, empty or omitted | `clear: reset` |
//! | Chosen by the server | None | `default: server` |
//! | Empty | Null, which the provider does not send | `clear: send_null` |

use crate::body::{covers, is_blank};
use crate::fix::derive::Fix;
use crate::plan::{choices, is_argument, is_setting, is_stated};
use crate::table::Removal;
use gen_model::model::{Attribute, Kind, Literal, PlanRule, Presence, Reset};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// An optional argument, and what the recorded responses show about it.
pub(super) struct OptionalArgument<'a> {
    pub path: String,
    pub attribute: &'a Attribute,
    /// Its value in a new object without it; `None` if every new object had it configured.
    pub initial: Option<Json>,
    /// Whether a second new object had the same.
    pub is_constant: bool,
    /// Whether some other new object had another value, as with a position that starts at 0.
    pub varies: bool,
    /// Whether a new object with other values for the other arguments had the same.
    pub is_independent: bool,
    /// Whether `initial` is a number that may be the id of another object.
    pub may_refer: bool,
    /// Whether an update of another argument has changed it.
    pub is_derived: bool,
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
    /// Whether `initial` is a host, a region, an id or a time.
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
            Some(default) if fix.hides_drift() => vec![default, fix],
            _ => vec![fix],
        }
    }

    /// `None` if the model is right.
    fn fix(&self) -> Option<Fix> {
        if self.is_existing_singleton {
            return self.for_singleton();
        }
        if self.is_unexpectedly_derived() {
            let reset = self.entry(
                "clear",
                "reset",
                "the server derives it from other arguments",
            );
            return Some(reset.and(&["attributes", &self.path, "volatile"], true));
        }
        let initial = self.initial.as_ref().unwrap_or(&Json::Null);
        if !initial.is_null()
            && self
                .assumed_default()
                .is_some_and(|assumed| !covers(initial, &assumed))
        {
            return Some(self.for_wrong_default(initial));
        }
        // Even 0 is a value that a plan would show.
        if !is_blank(initial) || initial.is_number() {
            return self.for_server_value(initial);
        }
        if self.is_derived && !self.is_boolean() {
            return self.for_server_value(&Json::Null);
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
    fn is_unexpectedly_derived(&self) -> bool {
        let attribute = self.attribute;
        let has_planned_value = attribute.is_enforced() && attribute.kind != Kind::Json;
        let may_vary = !self.is_boolean() && !has_planned_value && !attribute.replaces;
        let is_decided = attribute.plan == PlanRule::ChangesOnUpdate
            || is_stated(attribute, &["volatile", "stable"]);
        self.is_derived && may_vary && !is_decided
    }

    /// The fix for an argument whose initial value is not the one that the provider plans.
    fn for_wrong_default(&self, initial: &Json) -> Fix {
        let evidence = "a new object has another value than the documented default";
        match self.constant_default(initial) {
            Some(default) => default,
            None if self.is_boolean() || self.attribute.replaces => self.left_to_server(evidence),
            None => self.entry("clear", "reset", evidence),
        }
    }

    /// The fix for an argument that has a value although it is not configured.
    fn for_server_value(&self, initial: &Json) -> Option<Fix> {
        let evidence = "the server fills in a value";
        // No update can restore a create-only value.
        if self.attribute.replaces {
            return (!self.is_optional_computed()).then(|| self.left_to_server(evidence));
        }
        if self.is_planned_by_members() {
            return Some(self.entry(
                "default",
                json!({}),
                "the server fills in some of its nested attributes",
            ));
        }
        // The provider already plans a default for it.
        if self.is_optional_computed() && self.attribute.is_enforced() {
            return None;
        }
        if self.must_send(initial)
            && let Some(default) = self.constant_default(initial)
        {
            return Some(default);
        }
        if self.is_optional_computed() && !self.is_reset_wrongly() {
            return None;
        }
        Some(if self.is_boolean() {
            self.left_to_server(evidence)
        } else if self.can_reset() {
            self.entry("clear", "reset", evidence)
        } else if self.working_removals.is_some() {
            // A request that does not work would only add an error to each removal.
            self.left_to_server("the server fills in a value, and no request makes it do so again")
        } else {
            self.left_to_server(evidence)
        })
    }

    /// Whether only a request with the initial value itself is known to restore it.
    fn must_send(&self, initial: &Json) -> bool {
        if self.is_boolean() {
            return true;
        }
        if self.working_removals.is_some() {
            return self.works(Removal::Initial) && !self.can_reset();
        }
        is_setting(&self.path, self.attribute, initial)
            || (self.is_keyword && !self.is_optional_computed())
    }

    /// Whether the provider omits a reset that would work, or sends one for a copied value that stays as it is.
    fn is_reset_wrongly(&self) -> bool {
        match self.usual_removal {
            None => self.can_reset(),
            Some(_) => self.is_copied && self.working_removals.is_some() && !self.can_reset(),
        }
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
        if may_be_reference || has_member(Presence::Required) {
            return false;
        }
        if self.attribute.presence == Presence::Optional {
            return true;
        }
        let keeps_prior_value =
            self.is_optional_computed() && self.attribute.plan == PlanRule::KeepsPriorValue;
        let has_changing_member = members
            .values()
            .any(|member| member.plan == PlanRule::ChangesOnUpdate);
        // The provider cannot distinguish values that a removal left from values that the server filled in.
        let is_partly_emptied =
            self.attribute.effective_reset().is_some() && has_member(Presence::Optional);
        keeps_prior_value && (has_changing_member || is_partly_emptied)
    }

    /// The fix for an argument that is empty unless configured, if the provider's usual request does not clear it.
    fn for_clearing(&self) -> Option<Fix> {
        if self.usual_removal.is_some_and(|usual| self.works(usual)) {
            return None;
        }
        // The server may fill in a value that every new object had configured.
        if self.is_optional_computed() && self.initial.is_none() {
            return None;
        }
        if self.is_boolean() && self.works(Removal::Initial) {
            self.constant_default(self.initial.as_ref()?)
        } else if self.works(Removal::Null) {
            Some(self.entry("clear", "send_null", "null clears it on the server"))
        } else if self.works(Removal::Empty) {
            Some(self.entry(
                "clear",
                "send_empty",
                "an empty value clears it on the server",
            ))
        } else if self.works(Removal::Plain) && self.is_optional_computed() && !self.is_time {
            Some(self.entry("optional", true, "it is empty unless it is configured"))
        } else if self.works(Removal::Initial) {
            self.constant_default(self.initial.as_ref()?)
        } else {
            None
        }
    }

    /// The initial value as the default, if it is constant and cannot be a reference or a derived name.
    fn constant_default(&self, initial: &Json) -> Option<Fix> {
        let is_plain = match initial {
            Json::Bool(_) => true,
            Json::Number(_) => !self.may_refer,
            // `default: server` has another meaning.
            Json::String(text) if text == "server" || self.is_account_specific => false,
            Json::String(_) => {
                let is_choice =
                    choices(self.attribute).is_some() || self.assumed_default().is_some();
                is_choice
                    || self.is_keyword
                    || self.is_free_text
                    || is_setting(&self.path, self.attribute, initial)
            }
            _ => false,
        };
        let is_fixed = (self.is_constant || is_blank(initial)) && !self.varies && !self.is_derived;
        (is_plain && is_fixed && !self.is_time).then(|| Fix::observed_default(&self.path, initial))
    }

    /// The value of a new object as the default, if it depends on neither the account, the time nor other arguments.
    fn independent_default(&self) -> Option<Fix> {
        let initial = self.initial.as_ref()?;
        let is_fixed = self.is_constant && self.is_independent && !self.is_derived;
        let is_plain = self.is_keyword || is_setting(&self.path, self.attribute, initial);
        let belongs_to_account =
            self.is_account_specific || self.is_time || (initial.is_number() && self.may_refer);
        (is_fixed && is_plain && !belongs_to_account)
            .then(|| Fix::observed_default(&self.path, initial))
    }

    /// The value that the provider plans while the argument is not configured.
    fn assumed_default(&self) -> Option<Json> {
        if !self.is_optional_computed() {
            return None;
        }
        let Reset::To(literal) = self.attribute.effective_reset()? else {
            return self.is_boolean().then_some(false.into());
        };
        match &**literal {
            Literal::String(text) => Some(text.as_str().into()),
            Literal::Boolean(flag) => Some((*flag).into()),
            Literal::Number(text) | Literal::Json(text) => serde_json::from_str(text).ok(),
        }
    }

    /// Whether some request without a value makes the server restore the initial one.
    fn can_reset(&self) -> bool {
        self.works(Removal::Plain) || self.works(Removal::Null) || self.works(Removal::Empty)
    }

    fn works(&self, removal: Removal) -> bool {
        self.working_removals
            .as_ref()
            .is_some_and(|working| working.contains(&removal))
    }

    fn is_boolean(&self) -> bool {
        self.attribute.kind == Kind::Boolean
    }

    /// Whether the model already lets the server or a default supply the value.
    fn is_optional_computed(&self) -> bool {
        self.attribute.presence == Presence::OptionalComputed
    }

    fn left_to_server(&self, evidence: &str) -> Fix {
        self.entry("default", "server", evidence)
    }

    fn entry(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::attribute(&self.path, key, value, evidence)
    }
}

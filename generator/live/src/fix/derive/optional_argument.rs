//! Chooses `default`, `clear` or `optional` for one optional argument, from what `values` has found out about it.

use super::{Fix, is_stated};
use crate::body::{self, is_blank};
use crate::plan::is_setting;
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
    pub working: Option<BTreeSet<Removal>>,
    /// The way of clearing it that the provider tries first.
    pub usual: Option<Removal>,
    /// Whether an update has stored one of its members.
    pub has_writable_member: bool,
    /// Whether the server stored a generated text in it, which shows that it is not a reference.
    pub is_free_text: bool,
    /// Whether `initial` is a keyword that identifies nothing.
    pub is_plain_word: bool,
    /// Whether `initial` is a host, a region, an id or a time.
    pub is_particular: bool,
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

    /// The value of a new object as the default, if it depends on neither the account, the time nor other arguments.
    fn independent_default(&self) -> Option<Fix> {
        let initial = self.initial.as_ref()?;
        let is_fixed = self.is_constant && self.is_independent && !self.is_derived;
        let is_plain = self.is_plain_word || is_setting(&self.path, self.attribute, initial);
        let is_local = self.is_particular || self.is_time || initial.is_number() && self.may_refer;
        (is_fixed && is_plain && !is_local).then(|| Fix::observed_default(&self.path, initial))
    }

    /// Chooses the entry for this argument; `None` if the model is right. A value that the server fills in calls for a
    /// `default`, and a removal that does not work for `clear`.
    fn fix(&self) -> Option<Fix> {
        if self.is_existing_singleton {
            let is_set = self.initial.as_ref().is_some_and(|one| !is_blank(one));
            let evidence = "the singleton has a value although it is not configured";
            return (is_set && self.attribute.presence == Presence::Optional)
                .then(|| self.entry("default", "server", evidence));
        }
        let fix = match self.initial.as_ref().filter(|one| !one.is_null()) {
            Some(initial)
                if self
                    .assumed_default()
                    .is_some_and(|assumed| !body::covers(initial, &assumed)) =>
            {
                self.corrected_default(initial)
            }
            Some(initial) if !is_blank(initial) || initial.is_number() => {
                self.fix_for_server_value(initial)
            }
            _ if self.is_derived && self.attribute.kind != Kind::Boolean => {
                self.fix_for_server_value(&Json::Null)
            }
            _ => self.fix_for_clearing(),
        };
        let may_vary = self.attribute.kind != Kind::Boolean
            && (!self.attribute.is_enforced() || self.attribute.kind == Kind::Json)
            && !self.attribute.replaces;
        let is_known = self.attribute.plan != PlanRule::ChangesOnUpdate
            && !is_stated(self.attribute, &["volatile", "stable"]);
        if !self.is_derived || !may_vary || !is_known {
            return fix;
        }
        let evidence = "the server derives it from other arguments";
        Some(
            self.entry("clear", "reset", evidence)
                .and(&["attributes", &self.path, "volatile"], true),
        )
    }

    fn entry(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::attribute(&self.path, key, value, evidence)
    }

    /// The value that the provider plans while the argument is not configured.
    fn assumed_default(&self) -> Option<Json> {
        match self
            .attribute
            .effective_reset()
            .filter(|_| self.attribute.presence == Presence::OptionalComputed)?
        {
            Reset::To(literal) => match &**literal {
                Literal::String(text) => Some(text.as_str().into()),
                Literal::Boolean(flag) => Some((*flag).into()),
                Literal::Number(text) | Literal::Json(text) => serde_json::from_str(text).ok(),
            },
            _ => (self.attribute.kind == Kind::Boolean).then_some(false.into()),
        }
    }

    fn corrected_default(&self, initial: &Json) -> Option<Fix> {
        let evidence = "a new object has another value than the documented default";
        self.default(initial).or_else(|| {
            Some(
                match self.attribute.kind == Kind::Boolean || self.attribute.replaces {
                    true => self.entry("default", "server", evidence),
                    false => self.entry("clear", "reset", evidence),
                },
            )
        })
    }

    /// Proposes a new object's value as the default, if it is constant and cannot be a reference or a derived name.
    fn default(&self, initial: &Json) -> Option<Fix> {
        let is_choice =
            crate::plan::choices(self.attribute).is_some() || self.assumed_default().is_some();
        let is_plain = match initial {
            Json::Bool(_) => true,
            Json::Number(_) => !self.may_refer,
            Json::String(text) => {
                !self.is_particular
                    && (is_choice
                        || self.is_plain_word
                        || self.is_free_text
                        || is_setting(&self.path, self.attribute, initial))
                    && text != "server"
            }
            _ => false,
        };
        let is_fixed = (self.is_constant || is_blank(initial)) && !self.varies && !self.is_derived;
        (is_plain && is_fixed && !self.is_time).then(|| Fix::observed_default(&self.path, initial))
    }

    fn works(&self, removal: Removal) -> bool {
        self.working
            .as_ref()
            .is_some_and(|all| all.contains(&removal))
    }

    /// Proposes `default: {}`, so that plans show drift in some members while the server fills in or changes others.
    fn planned_by_members(&self) -> Option<Fix> {
        let Kind::Object(members) = &self.attribute.kind else {
            return None;
        };
        let changes = |one: &Attribute| one.plan == PlanRule::ChangesOnUpdate;
        let is_kept = self.attribute.presence == Presence::OptionalComputed
            && self.attribute.plan == PlanRule::KeepsPriorValue;
        // The provider cannot distinguish values that a removal left from values that the server filled in.
        let is_partly_emptied = self.attribute.effective_reset().is_some()
            && members
                .values()
                .any(|one| one.presence == Presence::Optional);
        // A create would send `{}`, which a server may resolve to any object if this is a reference.
        let is_embedded_object = self.has_writable_member
            && members
                .get("id")
                .is_none_or(|id| !crate::plan::is_argument(id));
        let applies = is_embedded_object
            && members
                .values()
                .all(|one| one.presence != Presence::Required)
            && (self.attribute.presence == Presence::Optional
                || is_kept && members.values().any(changes)
                || is_kept && is_partly_emptied);
        let evidence = "the server fills in some of its nested attributes";
        applies.then(|| self.entry("default", json!({}), evidence))
    }

    /// The entry for an argument that has a value although it is not configured.
    fn fix_for_server_value(&self, initial: &Json) -> Option<Fix> {
        let attribute = self.attribute;
        let (is_computed, evidence) = (
            attribute.presence == Presence::OptionalComputed,
            "the server fills in a value",
        );
        if attribute.replaces {
            return (!is_computed).then(|| self.entry("default", "server", evidence));
        }
        if let Some(fix) = self.planned_by_members() {
            return Some(fix);
        }
        let removal_resets = [Removal::Plain, Removal::Null, Removal::Empty]
            .into_iter()
            .any(|one| self.works(one));
        // Where no removal could be tried, only the value itself is sure to restore it.
        let needs_value = attribute.kind == Kind::Boolean
            || self.works(Removal::Initial) && !removal_resets
            || self.working.is_none()
                && (is_setting(&self.path, attribute, initial)
                    || self.is_plain_word && !is_computed);
        let resets_in_vain =
            self.is_copied && self.usual.is_some() && self.working.is_some() && !removal_resets;
        match self.default(initial).filter(|_| needs_value) {
            _ if attribute.is_enforced() && is_computed => None,
            Some(fix) => Some(fix),
            None if is_computed && (self.usual.is_some() || !removal_resets) && !resets_in_vain => {
                None
            }
            None if attribute.kind == Kind::Boolean => {
                Some(self.entry("default", "server", evidence))
            }
            // A request that does not work would only add an error to each removal.
            None if self.working.is_some() && !removal_resets => Some(self.entry(
                "default",
                "server",
                "the server fills in a value, and no request makes it do so again",
            )),
            None if removal_resets => Some(self.entry("clear", "reset", evidence)),
            None => Some(self.entry("default", "server", evidence)),
        }
    }

    /// The entry for an argument that is empty unless configured, and that the provider's usual request does not clear.
    fn fix_for_clearing(&self) -> Option<Fix> {
        self.working
            .as_ref()
            .filter(|_| !self.usual.is_some_and(|usual| self.works(usual)))?;
        let is_computed = self.attribute.presence == Presence::OptionalComputed;
        let clear = |how: &str, what: &str| {
            self.entry("clear", how, &format!("{what} clears it on the server"))
        };
        let by_default = || {
            self.default(self.initial.as_ref()?)
                .filter(|_| self.works(Removal::Initial))
        };
        match () {
            // The server may fill in a value that every new object had configured.
            () if is_computed && self.initial.is_none() => None,
            () if self.attribute.kind == Kind::Boolean && self.works(Removal::Initial) => {
                by_default()
            }
            () if self.works(Removal::Null) => Some(clear("send_null", "null")),
            () if self.works(Removal::Empty) => Some(clear("send_empty", "an empty value")),
            () if self.works(Removal::Plain) && is_computed && !self.is_time => {
                Some(self.entry("optional", true, "it is empty unless it is configured"))
            }
            () => by_default(),
        }
    }
}

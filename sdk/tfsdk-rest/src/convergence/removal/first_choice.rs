//! Chooses how the first request clears a removed argument.
//!
//! ```text
//! removed argument                               body     choice
//! one with a declared way to clear it            any      Implicit: the body follows the declaration
//! a reset one with the default 3                 any      3
//! a reset string                                 PUT      Implicit: the body omits it
//! a reset string                                 PATCH    ""
//! a nested one that reads do not return          PATCH    null
//! a map {"a": 1} that no read has shown          PATCH    {"a": null}
//! a secret that reads do not return              PUT      "", or null if that is invalid
//! the twin of a computed secret                  any      the same
//! ```
//!
//! A *reset* argument returns to its default when it is removed. `may_be_merged` holds for a *plain* PATCH, whose media
//! type does not say whether the server merges or replaces nested objects, nor what null means.

use super::choices::{Choice, Removed};
use super::empty::empty;
use crate::convergence::memory::Fact;
use crate::convergence::unshown;
use crate::declaration::{Body, Equality, Kind, Method, Presence};
use crate::value::member;
use crate::wire::request::{View, is_json_patch, kind as body_style, may_be_merged, with_nulls};
use tfsdk::Value;

impl Removed<'_> {
    /// The way that is most likely to clear the argument.
    pub(super) fn first_choice(&self) -> Choice {
        let attribute = self.attribute;
        if self.has_declared_clear() {
            return Choice::Implicit;
        }
        if self.prior.is_unknown()
            && self.default().is_none()
            && let Some(choice) = self.choice_for_unshown()
        {
            return choice;
        }
        if attribute.is_reset() {
            // Of a subset, Terraform manages only some members. Null would remove the server's own too.
            if attribute.sameness() == Equality::Subset
                && attribute.presence == Presence::OptionalComputed
            {
                return Choice::explicit_if_some(empty(attribute, self.prior));
            }
            if let Some(default) = self.default() {
                return Choice::Explicit(default);
            }
            // Only objects and JSON documents need a prior value to be emptied, and `prefers_empty` excludes those.
            if self.prefers_empty()
                && let Some(empty) = empty(attribute, &Value::Null)
            {
                return Choice::Explicit(empty);
            }
        }
        if self.is_unverifiable_secret() {
            return empty(attribute, &Value::Null).map_or_else(Choice::null, Choice::Explicit);
        }
        if self.may_stay_unnoticed() {
            return Choice::null();
        }
        Choice::Implicit
    }

    /// The choice for a value that responses omit, where the usual one would leave it on the server. Only the memory has
    /// its keys, and no read would lead to a second request.
    fn choice_for_unshown(&self) -> Option<Choice> {
        let (attribute, update) = (self.attribute, self.update);
        let sent = unshown::recorded(self.memory, self.place)?;
        let has_keys = matches!(attribute.kind, Kind::Map(_) | Kind::Json);
        let emptied = empty(attribute, &sent).filter(|_| has_keys);
        let is_partial = update.method == Method::Patch || View::of(update) != View::Whole;
        let may_merge = is_partial && !is_json_patch(update) && !self.place.in_list;
        // A JSON Patch has no `remove` for a member that the prior state lacks.
        let has_no_command = is_json_patch(update) && !self.is_top_level && !self.place.in_list;
        match emptied {
            Some(emptied) if may_merge => {
                let values = [&emptied, &sent, &sent];
                Some(Choice::Explicit(with_nulls(&attribute.kind, values)))
            }
            Some(emptied) if attribute.sameness() == Equality::Subset => {
                Some(Choice::Explicit(emptied))
            }
            _ => has_no_command.then(Choice::null),
        }
    }

    /// The default that a write has shown, or else the documented one. An attribute has none if it belongs to another
    /// `oneOf` variant than the planned object.
    fn default(&self) -> Option<Value> {
        if self.place.is_of_other_variant {
            return None;
        }
        let attribute = self.attribute;
        let Some(mut default) = self
            .memory
            .value(&self.place.key, Fact::Default, &attribute.kind)
        else {
            return attribute.server_default();
        };
        // A server that merges would keep the members that the default of an object lacks.
        let emptied = empty(attribute, self.prior).unwrap_or_default();
        for (name, value) in default.as_object_mut().into_iter().flatten() {
            if value.is_null() {
                value.clone_from(member(&emptied, name));
            }
        }
        Some(default)
    }

    /// Whether the empty value is safer than null or omission.
    fn prefers_empty(&self) -> bool {
        let kind = self.attribute.kind;
        if !matches!(
            kind,
            Kind::String | Kind::Boolean | Kind::List(_) | Kind::Set(_) | Kind::Map(_)
        ) {
            return false;
        }
        // If the server ignored a null or an omission, no read would lead to a second request.
        if self.is_unverifiable() {
            return true;
        }
        // An omitted map that survives would need two more requests: the empty map, and its keys as null.
        let is_map_in_full_body =
            matches!(kind, Kind::Map(_)) && body_style(self.update) == Body::Full;
        // A plain PATCH has no defined meaning for null.
        self.is_top_level && (may_be_merged(self.update) || is_map_in_full_body)
    }

    /// Whether the server may keep the secret, and no read would show that: a full body would only omit it, or no state
    /// has the value of its twin, so that it looks like one that the server has generated.
    pub(super) fn is_unverifiable_secret(&self) -> bool {
        let attribute = self.attribute;
        let is_only_omitted = !attribute.returned && View::of(self.update) == View::Whole;
        let is_computed_twin = attribute.is_cleared_when_removed() && self.is_of_twin();
        attribute.sensitive && (is_only_omitted || is_computed_twin)
    }

    fn is_of_twin(&self) -> bool {
        *self.prior == Value::unknown_not_null()
    }

    /// Whether a server that merges nested objects would keep the omitted value, and no read would show that.
    fn may_stay_unnoticed(&self) -> bool {
        // This is a PATCH (`View::Top`) whose body the mapping lists or gives as a template.
        let is_spelled_out_patch =
            matches!(body_style(self.update), Body::Only(_) | Body::Fixed(_))
                && View::of(self.update) == View::Top;
        let may_merge = may_be_merged(self.update) || is_spelled_out_patch;
        // Lists are replaced whole.
        let is_in_nested_object = !self.is_top_level && !self.place.in_list;
        may_merge && is_in_nested_object && self.is_unverifiable()
    }

    /// Whether no read can show that the value is cleared. `prior` is unknown if the server may have any value, as
    /// after a failed update (see `Decision::doubt`).
    fn is_unverifiable(&self) -> bool {
        // The prior value of a twin is unknown too, but unless the server may choose one, any that remains is that.
        let shows_in_read = self.is_of_twin() && !self.attribute.may_be_computed();
        !self.attribute.returned || self.prior.is_unknown() && !shows_in_read
    }
}

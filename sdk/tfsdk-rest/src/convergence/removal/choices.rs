//! Chooses the value that clears one removed argument, from its declaration, its known default and the style of the body.
//!
//! ```text
//! removed reset argument      body     first choice    second choice
//! a string                    PUT      None            ""
//! a string                    PATCH    ""              null
//! a number                    PUT      None            null
//! one with the default 3      any      3               null
//! ```
//!
//! With `None`, the body's style decides: a full body omits the property, and a partial one has null. `explicit_null()`
//! is sent as null in any body.
//!
//! A *reset* argument returns to its default when it is removed. `Clear::ByBody` means that the mapping has no `clear`
//! for the argument. `View::Whole` is a full body, and `View::Top` a PATCH with each changed top-level attribute whole.
//! `may_be_merged` holds for a plain PATCH, of which it is unknown whether the server merges or replaces nested objects.

use super::empty::{allows_empty, empty, is_flag_cleared_only_by_null, is_string_chosen_by_server};
use crate::convergence::comparison::stays;
use crate::convergence::memory::{Fact, Memory};
use crate::convergence::visit::Place;
use crate::declaration::{Attribute, Body, Clear, Equality, Kind, Operation, Presence};
use crate::value::{is_zero_for, member};
use crate::wire::request::{View, explicit_null, kind as body_style, may_be_merged};
use tfsdk::Value;

/// One removed argument.
pub(super) struct Removed<'a> {
    pub attribute: &'static Attribute,
    pub place: &'a Place<'a>,
    pub prior: &'a Value,
    /// The value that the server still has.
    pub stored: &'a Value,
    /// Whether it is a property of the body itself, and not of a nested object.
    pub is_top_level: bool,
    pub update: &'a Operation,
    pub memory: &'a Memory,
}

impl Removed<'_> {
    /// The value that is most likely to clear the argument.
    pub(super) fn first_choice(&self) -> Option<Value> {
        let attribute = self.attribute;
        // The declaration states how it is cleared, and the body follows that.
        if attribute.clear != Clear::ByBody {
            return None;
        }
        if attribute.is_reset() {
            // Of a subset, Terraform manages only some members. Null would remove the server's own too.
            if attribute.sameness() == Equality::Subset
                && attribute.presence == Presence::OptionalComputed
            {
                return empty(attribute, self.prior);
            }
            if let Some(default) = self.default() {
                return Some(default);
            }
            if self.prefers_empty()
                && let Some(empty) = empty(attribute, &Value::Null)
            {
                return Some(empty);
            }
        }
        self.may_stay_unnoticed().then(explicit_null)
    }

    /// The value to send if the first choice did not clear the argument.
    pub(super) fn second_choice(&self) -> Option<Value> {
        let attribute = self.attribute;
        let first = self.first_choice();
        if self.seems_cleared() {
            return first;
        }
        if first.is_none() {
            return self.choice_after_none();
        }
        // A server that merges ignores an empty map or subset. The choice stays, and the repeated request has null for
        // each remaining key.
        if matches!(attribute.kind, Kind::Map(_)) || attribute.sameness() == Equality::Subset {
            return first;
        }
        Some(explicit_null())
    }

    /// The second choice if the first request omitted the property, or had null by the style of its body.
    fn choice_after_none(&self) -> Option<Value> {
        let attribute = self.attribute;
        if attribute.clear != Clear::ByBody {
            return self.choice_after_declared_clear();
        }
        // A partial body sends `[]` for a removed list, so null is the way that remains.
        let is_list = matches!(attribute.kind, Kind::List(_) | Kind::Set(_));
        if is_list && self.is_top_level && may_be_merged(self.update) {
            return Some(explicit_null());
        }
        let has_sent_null = self.is_top_level && View::of(self.update) != View::Whole;
        if has_sent_null {
            return empty(attribute, self.stored);
        }
        // The first request has omitted the property. Only a reset argument may be emptied in place of null.
        if !attribute.is_reset() {
            return Some(explicit_null());
        }
        empty(attribute, self.stored).or_else(|| Some(explicit_null()))
    }

    /// The second choice if the declaration states how the argument is cleared. Only null has an alternative: the empty
    /// value.
    fn choice_after_declared_clear(&self) -> Option<Value> {
        let attribute = self.attribute;
        let is_nullable = attribute.clear == Clear::Null && attribute.is_reset();
        // The `true` that remains after null may be the server's default.
        if !is_nullable || is_flag_cleared_only_by_null(attribute) {
            return None;
        }
        // Not for lists: where null is allowed, an empty list means something else.
        match attribute.kind {
            Kind::String | Kind::Boolean | Kind::Map(_) | Kind::Json => {
                empty(attribute, self.stored)
            }
            _ => None,
        }
    }

    /// The value for a server that may have rejected a null. If no other choice is left, a prior value that is empty or
    /// zero is sent again.
    pub(super) fn choice_without_null(&self) -> Option<Value> {
        match self.first_choice() {
            Some(first) if first == explicit_null() => None,
            Some(first) => Some(first),
            None => self.second_choice().or_else(|| {
                let is_empty_already = is_zero_for(self.attribute, self.prior);
                is_empty_already.then(|| self.prior.clone())
            }),
        }
    }

    /// For a server that accepts neither null nor omission: the empty value, or else the prior one. The rest of the
    /// update then succeeds, and the comparison warns of the value that stayed.
    pub(super) fn last_resort(&self) -> Option<Value> {
        let attribute = self.attribute;
        if let Some(first) = self.first_choice() {
            return Some(first);
        }
        if attribute.clear != Clear::ByBody || !attribute.returned {
            return None;
        }
        empty(attribute, self.prior).or_else(|| Some(self.prior.clone()))
    }

    /// Whether it is a string that the server should choose, but whose omission may have caused a rejection.
    pub(super) fn may_be_required_string(&self) -> bool {
        let attribute = self.attribute;
        // A partial body has null for a removed property, so its rejection does not show that the property is required.
        let may_be_required = match View::of(self.update) {
            View::Whole => true,
            View::Top if !self.is_top_level => true,
            _ => self.is_top_level && self.update.always.contains(&attribute.name),
        };
        let can_be_empty = attribute.clear == Clear::ByBody && allows_empty(attribute);
        may_be_required && can_be_empty && is_string_chosen_by_server(attribute)
    }

    /// The default that a write has shown, or else the documented one. An attribute of another variant has none.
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
        if self.is_unverifiable() {
            return true;
        }
        // An omitted map that survives would need two more requests: the empty map, and its keys as null.
        let is_map_in_full_body =
            matches!(kind, Kind::Map(_)) && body_style(self.update) == Body::Full;
        // A plain PATCH has no defined meaning for null.
        self.is_top_level && (may_be_merged(self.update) || is_map_in_full_body)
    }

    /// Whether a server that merges nested objects would keep the omitted value, and no read would show that.
    fn may_stay_unnoticed(&self) -> bool {
        // This is a PATCH whose body the mapping lists or gives as a template.
        let is_spelled_out_patch =
            matches!(body_style(self.update), Body::Only(_) | Body::Fixed(_))
                && View::of(self.update) == View::Top;
        let may_merge = may_be_merged(self.update) || is_spelled_out_patch;
        // Lists are replaced whole.
        let is_in_nested_object = !self.is_top_level && !self.place.in_list;
        may_merge && is_in_nested_object && self.is_unverifiable()
    }

    /// Whether no read can show that the value is cleared.
    fn is_unverifiable(&self) -> bool {
        !self.attribute.returned || self.prior.is_unknown()
    }

    /// Whether nothing shows that the first choice has failed.
    fn seems_cleared(&self) -> bool {
        let attribute = self.attribute;
        // If the server may choose the value, any other than the prior one may be its default.
        let is_new_default = attribute.presence == Presence::OptionalComputed
            && !stays(attribute, self.prior, self.stored);
        is_zero_for(attribute, self.stored) || is_new_default || !attribute.returned
    }
}

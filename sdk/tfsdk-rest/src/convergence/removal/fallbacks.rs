//! Chooses the further ways to clear a removed argument, for a server that has rejected the first request.
//!
//! If a PUT requires `note`, it rejects both null and a body without it. The last resort is then `"note": ""`.

use super::choices::{Choice, Removed};
use super::empty::{allows_empty, empty, is_string_chosen_by_server};
use crate::value::is_zero_for;
use crate::wire::request::View;

impl Removed<'_> {
    /// The choice for a server that may have rejected a null.
    pub(super) fn choice_without_null(&self) -> Choice {
        let first = self.first_choice();
        // A server that rejects an empty secret may still take null.
        if self.is_unverifiable_secret() && !self.has_declared_clear() && first != Choice::null() {
            return Choice::null();
        }
        if first == Choice::null() {
            return Choice::Implicit;
        }
        if first != Choice::Implicit {
            return first;
        }
        match self.second_choice() {
            // No other way is left, but a prior value that is empty or zero can be sent again.
            Choice::Implicit if is_zero_for(self.attribute, self.prior) => {
                Choice::Explicit(self.prior.clone())
            }
            second => second,
        }
    }

    /// For a server that accepts neither null nor omission: the empty value, or else the prior one. The rest of the
    /// update then succeeds, and the comparison warns of the value that stayed. That needs a read that returns it.
    pub(super) fn last_resort(&self) -> Choice {
        let first = self.first_choice();
        // A server that takes neither may erase the secret that a full body omits, unless it is known to keep it.
        if self.is_unverifiable_secret() && !self.attribute.is_kept_by_omission() {
            return Choice::Implicit;
        }
        if first != Choice::Implicit || self.has_declared_clear() || !self.attribute.returned {
            return first;
        }
        Choice::Explicit(empty(self.attribute, self.prior).unwrap_or_else(|| self.prior.clone()))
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
        let can_be_empty = !self.has_declared_clear() && allows_empty(attribute);
        may_be_required && can_be_empty && is_string_chosen_by_server(attribute)
    }
}

//! Chooses how a second request clears a removed argument that the server has kept, or whose removal it has rejected.
//!
//! ```text
//! the first request had              the second has
//! "", or a default                   null
//! null                               the empty value, such as ""
//! no such property                   the empty value for a *reset* argument, and else null
//! {} for a map                       {} again
//! ```
//!
//! A reset argument returns to its default when it is removed. A full body is a `View::Whole`.

use super::choices::{Choice, Removed};
use super::empty::{empty, is_flag_cleared_only_by_null};
use crate::convergence::comparison::stays;
use crate::declaration::{Clear, Equality, Kind, Presence};
use crate::value::is_zero_for;
use crate::wire::request::{View, may_be_merged};

impl Removed<'_> {
    /// The way to try if the first choice did not clear the argument. Otherwise the first choice stays.
    pub(super) fn second_choice(&self) -> Choice {
        let attribute = self.attribute;
        let first = self.first_choice();
        if self.seems_cleared() {
            return first;
        }
        if self.has_declared_clear() {
            return self.choice_after_declared_clear();
        }
        if first == Choice::Implicit {
            return self.choice_after_implicit();
        }
        // A server that merges ignores an empty map or subset. The choice stays, and the repeated request has null for
        // each remaining key.
        if matches!(attribute.kind, Kind::Map(_)) || attribute.sameness() == Equality::Subset {
            return first;
        }
        Choice::null()
    }

    /// The style of the body has decided what the first request had.
    fn choice_after_implicit(&self) -> Choice {
        let attribute = self.attribute;
        let is_list = matches!(attribute.kind, Kind::List(_) | Kind::Set(_));
        let has_sent_empty_list = is_list && self.is_top_level && may_be_merged(self.update);
        if has_sent_empty_list {
            return Choice::null();
        }
        let has_sent_null = self.is_top_level && View::of(self.update) != View::Whole;
        if has_sent_null {
            return Choice::explicit_if_some(empty(attribute, self.stored));
        }
        // The first request has omitted the property. Only a reset argument may be emptied in place of null.
        match empty(attribute, self.stored) {
            Some(empty) if attribute.is_reset() => Choice::Explicit(empty),
            _ => Choice::null(),
        }
    }

    /// Of the declared ways, only null has an alternative: the empty value. Any other is repeated.
    fn choice_after_declared_clear(&self) -> Choice {
        let attribute = self.attribute;
        let is_nullable = attribute.clear == Clear::Null && attribute.is_reset();
        // The `true` that remains after null may be the server's default.
        if !is_nullable || is_flag_cleared_only_by_null(attribute) {
            return Choice::Implicit;
        }
        // Not for lists: where null is allowed, an empty list means something else.
        match attribute.kind {
            Kind::String | Kind::Boolean | Kind::Map(_) | Kind::Json => {
                Choice::explicit_if_some(empty(attribute, self.stored))
            }
            _ => Choice::Implicit,
        }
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

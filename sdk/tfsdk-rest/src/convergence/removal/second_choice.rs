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

/// What the first request had for the argument.
enum Sent {
    /// Whatever the declared [`Clear`] specifies.
    DeclaredClear,
    /// The value of a [`Choice::Explicit`].
    Explicit,
    EmptyList,
    Null,
    Nothing,
}

impl Removed<'_> {
    /// The way to try if the first choice did not clear the argument. Otherwise the first choice stays.
    pub(super) fn second_choice(&self) -> Choice {
        let attribute = self.attribute;
        let first = self.first_choice();
        if self.seems_cleared() {
            return first;
        }
        let empty = || empty(attribute, self.stored);
        let is_merged_by_key =
            matches!(attribute.kind, Kind::Map(_)) || attribute.sameness() == Equality::Subset;
        match self.sent_for(&first) {
            Sent::DeclaredClear if self.may_empty_instead_of_declared_null() => {
                Choice::explicit_if_some(empty())
            }
            Sent::DeclaredClear => Choice::Implicit,
            // A server that merges ignores `{}`. The repeated request has null for each remaining key.
            Sent::Explicit if is_merged_by_key => first,
            Sent::Null => Choice::explicit_if_some(empty()),
            Sent::Nothing if attribute.is_removable() => {
                empty().map_or_else(Choice::null, Choice::Explicit)
            }
            Sent::Explicit | Sent::EmptyList | Sent::Nothing => Choice::null(),
        }
    }

    fn sent_for(&self, first: &Choice) -> Sent {
        let is_list = matches!(self.attribute.kind, Kind::List(_) | Kind::Set(_));
        match first {
            _ if self.has_declared_clear() => Sent::DeclaredClear,
            Choice::Explicit(_) => Sent::Explicit,
            _ if !self.is_top_level => Sent::Nothing,
            _ if is_list && may_be_merged(self.update) => Sent::EmptyList,
            _ if View::of(self.update) == View::Whole => Sent::Nothing,
            _ => Sent::Null,
        }
    }

    /// Of the declared ways, only null has an alternative. As after an omission, only a reset argument may be emptied.
    fn may_empty_instead_of_declared_null(&self) -> bool {
        let attribute = self.attribute;
        // Not a list: where null is allowed, an empty list means something else.
        let empty_means_unset = matches!(
            attribute.kind,
            Kind::String | Kind::Boolean | Kind::Map(_) | Kind::Json
        );
        attribute.clear == Clear::Null
            && attribute.is_reset()
            && empty_means_unset
            // The `true` that remains after null may be the server's default.
            && !is_flag_cleared_only_by_null(attribute)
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

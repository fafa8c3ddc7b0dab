//! The requests of a resource besides its main ones, each with its role.

use super::{Operation, Switch};

/// When an additional request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// After a create.
    Create,
    /// After an update.
    Update,
    /// After a create or an update.
    Either,
    /// Before the object is deleted.
    BeforeDelete,
    /// After the object is deleted.
    Delete,
}

/// A request besides the main create, read, update and delete.
#[derive(Clone, Copy, Debug)]
pub enum Then {
    /// Sends settings that the main operations do not accept, if an attribute in its body is configured (create) or
    /// changed (update). It is always sent if its body has no attributes, and on every delete.
    FollowUp(When, Operation),
    /// Is sent only if the object lacks a value that it leads to.
    Switch(Switch),
    /// See [`further_read`].
    Read(Operation),
    /// See [`member_edit`].
    Member(Operation),
}

impl Then {
    /// The API operation.
    pub const fn operation(&self) -> &Operation {
        match self {
            Self::FollowUp(_, operation) | Self::Read(operation) | Self::Member(operation) => {
                operation
            }
            Self::Switch(switch) => &switch.operation,
        }
    }

    /// Whether it is a follow-up or a switch that may be sent at `step`.
    pub(crate) fn accompanies(&self, step: When) -> bool {
        match self {
            Self::FollowUp(when, _) => when.covers(step),
            Self::Switch(switch) => switch.when.covers(step),
            Self::Read(_) | Self::Member(_) => false,
        }
    }
}

/// Follows every read of the object, and returns these attributes.
///
/// The response is merged into the object, or is the property that [`Operation::wraps`] names.
/// With `wraps("/members/*")` it is a list, of which all pages are read.
pub const fn further_read(mut operation: Operation, supplies: &'static [&'static str]) -> Then {
    operation.supplies = supplies;
    Then::Read(operation)
}

/// Is sent once for each element that the collection `NAME` gains, changes or loses. Its path parameters, query or fixed
/// body refer to a scalar as `NAME.added` or `NAME.removed`.
///
/// A list of objects with a key has `NAME.to-add`, `NAME.to-remove` and, for an update, `NAME.to-patch` (the changed
/// members) or `NAME.to-put` (all members). `NAME.to-remove.id` is one member, which the object then lacks. The
/// [`Sent`](super::Sent) of a member says which of these requests take it.
pub const fn member_edit(operation: Operation) -> Then {
    Then::Member(operation)
}

/// Follows a create.
pub const fn after_create(operation: Operation) -> Then {
    Then::FollowUp(When::Create, operation)
}

/// Follows an update.
pub const fn after_update(operation: Operation) -> Then {
    Then::FollowUp(When::Update, operation)
}

/// Follows a create and an update.
pub const fn after_either(operation: Operation) -> Then {
    Then::FollowUp(When::Either, operation)
}

/// Precedes a deletion.
pub const fn before_delete(operation: Operation) -> Then {
    Then::FollowUp(When::BeforeDelete, operation)
}

/// Follows a deletion.
pub const fn after_delete(operation: Operation) -> Then {
    Then::FollowUp(When::Delete, operation)
}

impl When {
    /// Whether a request with this `When` accompanies `step`.
    pub(crate) fn covers(self, step: Self) -> bool {
        match self {
            Self::Either => matches!(step, Self::Create | Self::Update),
            own => own == step,
        }
    }
}

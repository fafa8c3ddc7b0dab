//! Additional requests that accompany a create, an update or a delete.

use super::Operation;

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

/// An additional request for settings that the main operations do not accept.
///
/// It is sent if an attribute in its body is configured (create) or changed (update). It is always
/// sent if its body has no attributes, and on every delete.
///
/// A request whose path parameters, query or fixed body refer to `NAME.added` or `NAME.removed` is
/// instead sent once for each element that the set `NAME` gains or loses. One that
/// [supplies](Operation::supplies) attributes follows each read.
///
/// A list of objects with a key has `NAME.to-add`, `NAME.to-remove` and, for an update, `NAME.to-patch` (the changed
/// members) or `NAME.to-put` (all members). `NAME.to-remove.id` is one member, which the object then lacks. The
/// [`Sent`](super::Sent) of a member says which of these requests take it.
#[derive(Clone, Copy, Debug)]
pub struct Then {
    /// When the request is sent.
    pub when: When,
    /// The API operation.
    pub operation: Operation,
}

/// Follows a create.
pub const fn after_create(operation: Operation) -> Then {
    Then {
        when: When::Create,
        operation,
    }
}

/// Follows an update.
pub const fn after_update(operation: Operation) -> Then {
    Then {
        when: When::Update,
        operation,
    }
}

/// Follows a create and an update.
pub const fn after_either(operation: Operation) -> Then {
    Then {
        when: When::Either,
        operation,
    }
}

/// Precedes a deletion.
pub const fn before_delete(operation: Operation) -> Then {
    Then {
        when: When::BeforeDelete,
        operation,
    }
}

/// Follows a deletion.
pub const fn after_delete(operation: Operation) -> Then {
    Then {
        when: When::Delete,
        operation,
    }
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

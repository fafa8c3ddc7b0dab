//! The kinds of failure in which the provider itself declines to send a write.

/// Why the provider has not sent a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Stop {
    /// It may erase a secret, or another value that no read shows.
    Secret,
    /// It would undo a change that someone has made since the plan, or since the read that it was built from.
    Outdated,
    /// The reads before it kept returning an older object than the state has, or none.
    StaleRead,
    /// A conversion of the mapping would lose or change a value that the plan keeps.
    LossyConversion,
    /// It would overwrite an existing element that the plan shows as new.
    ExistingElement,
    /// It removes an element, and the API does not show an earlier addition or update as planned.
    UnconfirmedElement,
    /// No request can carry the change of a value that no read shows.
    Unsendable,
    /// It is a delete that may cascade to objects that Terraform does not manage.
    Cascade,
}

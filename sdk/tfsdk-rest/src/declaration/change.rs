//! Changes that an update cannot make, of an attribute that it can change otherwise.

/// A kind of change of one attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// A number decreases, or a collection loses an element.
    Shrinks,
    /// A number increases, or a collection gains an element.
    Grows,
    /// From null to a value.
    Set,
    /// From a value to null.
    Unset,
    /// From one of the first values to one of the second; an empty list stands for any but null.
    Between(&'static [&'static str], &'static [&'static str]),
}

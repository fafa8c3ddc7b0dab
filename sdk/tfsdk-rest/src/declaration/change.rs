//! The kinds of change that can force the replacement of an otherwise updatable attribute.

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
    /// From a value in the first list to one in the second. An empty list matches any non-null
    /// value.
    Between(&'static [&'static str], &'static [&'static str]),
}

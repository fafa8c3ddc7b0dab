//! The steps that bring a stored state from one schema version to the next.

/// One change to a stored state.
///
/// A path is attribute names joined by dots. It passes through lists and sets by itself; `*` stands
/// for every value of a map. A path that a state does not have is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Migration {
    /// Renames or moves an attribute: old path, new path.
    Move(&'static str, &'static str),
    /// Removes an attribute.
    Drop(&'static str),
    /// Turns a value into a list of that one value.
    Wrap(&'static str),
    /// Turns a list of at most one value into that value.
    Unwrap(&'static str),
    /// Converts a value, or each value of a collection, to a string.
    ToString(&'static str),
    /// Converts to a whole number.
    ToInteger(&'static str),
    /// Converts to a number.
    ToNumber(&'static str),
    /// Converts to a boolean.
    ToBoolean(&'static str),
}

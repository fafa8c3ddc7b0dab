//! The steps that bring a stored state from one schema version to the next.

/// A state upgrade step.
///
/// Paths are dotted attribute names. They traverse lists and sets implicitly, and `*` matches every
/// value of a map. A path that is not in the state is skipped.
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
    /// Converts to an integer.
    ToInteger(&'static str),
    /// Converts to a number.
    ToNumber(&'static str),
    /// Converts to a boolean.
    ToBoolean(&'static str),
    /// Converts a value, or each value of a collection, to the string that is paired with its text, or else to that text.
    Translate(&'static str, &'static [(&'static str, &'static str)]),
    /// Turns a list of objects into a map by one of their members: path, member.
    ToMap(&'static str, &'static str),
    /// Turns such a map back into a list, in which the member is a string.
    ToList(&'static str, &'static str),
}

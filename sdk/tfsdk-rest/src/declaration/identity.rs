//! How a create learns the new object's ID, and what it does if the object exists.

/// Where the create response returns the new object's ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told {
    /// In this header, as the ID or a URL that ends with it.
    Header(&'static str),
    /// At this JSON pointer in the body; empty if the body is the ID.
    Answer(&'static str),
}

/// Reads the ID from the header `name`.
pub const fn told_by_header(name: &'static str) -> Told {
    Told::Header(name)
}

/// Reads the ID from the response body at the JSON pointer `pointer`.
pub const fn told_by_answer(pointer: &'static str) -> Told {
    Told::Answer(pointer)
}

/// The policy for creating an object that already exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnConflict {
    /// Sends the create request and lets the API decide.
    AsAnswered,
    /// Adopts the existing object into the state and updates it to match the plan.
    Adopt,
    /// Fails and leaves the object unchanged. The provider checks for it before a create that would
    /// overwrite it.
    Refuse,
}

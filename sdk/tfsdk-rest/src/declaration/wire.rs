//! The location of an attribute in requests and responses.

/// The API's name of a property, or a JSON pointer (starting with `/`) to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wire {
    /// The same property in requests and responses; empty for the attribute's name.
    Same(&'static str),
    /// The response property and the request property, behind a reference to keep attributes small.
    Different(&'static [&'static str; 2]),
}

impl Wire {
    /// The property in responses.
    pub const fn in_response(&self) -> &'static str {
        match self {
            Self::Same(place) => place,
            Self::Different([place, _]) => place,
        }
    }
}

//! Where the API has an attribute.

/// The API's name of a property, or a JSON pointer (starting with `/`) to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wire {
    /// Of requests and responses alike; empty when it is the attribute's name.
    Same(&'static str),
    /// Of responses, and of requests. Behind a reference, so that attributes stay small.
    Different(&'static [&'static str; 2]),
}

impl Wire {
    /// Where responses have it.
    pub const fn in_response(&self) -> &'static str {
        match self {
            Self::Same(place) => place,
            Self::Different([place, _]) => place,
        }
    }
}

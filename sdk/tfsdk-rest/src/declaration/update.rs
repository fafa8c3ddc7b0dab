//! How an update clears a removed value, and where it sends its update mask.

/// The value to send for an attribute that was removed from the configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clear {
    /// In a partial body, an empty list for lists and otherwise null. Omitted from a full body.
    ByBody,
    /// Null.
    Null,
    /// Null, and in full bodies also when it never had a value: the property is `required` and `nullable`.
    AlwaysNull,
    /// The empty value: `""`, `[]` or `{}`.
    Empty,
    /// Nothing: the API keeps its value.
    Omit,
}

/// Where an update sends its mask, the list of changed properties.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mask {
    /// In this query parameter, comma-separated.
    Joined(&'static str),
    /// In this query parameter, repeated for each property.
    Repeated(&'static str),
    /// In this top-level body property, comma-separated. A pointer that ends in `/*` is that of a list.
    Body(&'static str),
}

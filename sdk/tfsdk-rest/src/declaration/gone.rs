//! How an API says that an object is not there any more.

/// A response that means the object does not exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gone {
    /// The status.
    pub status: u16,
    /// JSON that the body must contain; empty to match any body.
    pub body: &'static str,
}

/// Matches a response with this status.
pub const fn gone(status: u16) -> Gone {
    Gone { status, body: "" }
}

/// Matches a response with this status whose body contains the JSON `body`.
pub const fn gone_with(status: u16, body: &'static str) -> Gone {
    Gone { status, body }
}

/// How to recognize a soft-deleted object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SoftDelete {
    /// JSON pointer into the object.
    pub field: &'static str,
    /// The values that mean deleted; empty for any value.
    pub values: &'static [&'static str],
}

/// The object is deleted once `field` is set, for example to a timestamp or `true`.
pub const fn deleted_once_set(field: &'static str) -> SoftDelete {
    SoftDelete { field, values: &[] }
}

/// It is deleted when `field` has one of `values`.
pub const fn deleted_at(field: &'static str, values: &'static [&'static str]) -> SoftDelete {
    SoftDelete { field, values }
}

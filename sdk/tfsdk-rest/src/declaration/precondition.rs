//! Optimistic locking: how a write names the version of the object that it changes.

/// How a request specifies the object version that it applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IfMatch {
    /// Sends the object's last `ETag` in `If-Match`, if one is known.
    Known,
    /// Always sends `If-Match`, reading the object first if no `ETag` is known.
    Needed,
    /// Sends the last read value of this attribute in the body.
    Field(&'static str),
}

impl IfMatch {
    /// Whether the version is an `ETag`.
    pub const fn is_tag(&self) -> bool {
        matches!(self, Self::Known | Self::Needed)
    }
}

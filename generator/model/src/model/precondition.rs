//! Optimistic locking: how a write states the version of the object that it expects.

use serde::{Deserialize, Serialize};

/// How a request sends the object's version.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IfMatch {
    /// In `If-Match`, if an ETag is known.
    Known,
    /// In `If-Match`; the object is read first if no ETag is known.
    Needed,
    /// In the body, as the value that this attribute had when it was read last.
    Field(String),
}

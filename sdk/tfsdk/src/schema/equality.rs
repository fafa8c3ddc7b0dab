//! The trait for semantic equality: whether two different values mean the same, such as `"1h"` and `"60m"`.

use crate::Value;
use std::fmt::Debug;

/// Semantic equality of two known values of an attribute. For equal values the prior representation
/// is kept in plan, apply and read, so that a server's normalisation causes no drift.
pub trait Equality: Debug + Send + Sync {
    /// Whether `left` and `right` mean the same. Both are known and not null.
    fn equal(&self, left: &Value, right: &Value) -> bool;

    /// The canonical form of a value, if one exists. Lets the engine match elements of large
    /// collections without comparing every pair.
    fn canonical(&self, value: &Value) -> Option<Value> {
        let _ = value;
        None
    }
}

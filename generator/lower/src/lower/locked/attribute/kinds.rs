//! Compares the locked type of an attribute with the inferred one, and combines the two.
//!
//! ```text
//! locked            inferred          combined
//! list of string    set of string     list of string
//! integer           number            number
//! string            object            not compatible
//! ```
//!
//! A `Scalar` is a value for which the API takes several types, such as a string or a number. Terraform has it as a
//! string.

use crate::model::Kind;

/// Whether values of the locked type are values of the inferred one, apart from their order and their members.
pub fn are_compatible(locked: &Kind, inferred: &Kind) -> bool {
    match (locked, inferred) {
        (Kind::List(locked) | Kind::Set(locked), Kind::List(inferred) | Kind::Set(inferred))
        | (Kind::Map(locked), Kind::Map(inferred)) => are_compatible(locked, inferred),
        (Kind::Object(_), Kind::Object(_))
        | (Kind::Integer, Kind::Number)
        | (Kind::String | Kind::Scalar(_), Kind::Scalar(_))
        | (Kind::Scalar(_), Kind::String) => true,
        _ => locked == inferred,
    }
}

/// The inferred type with the lists, sets and strings of the locked one.
pub fn combined(locked: &Kind, inferred: &Kind) -> Kind {
    match (locked, inferred) {
        (Kind::List(locked), Kind::List(inferred) | Kind::Set(inferred)) => {
            Kind::List(combined(locked, inferred).into())
        }
        (Kind::Set(locked), Kind::List(inferred) | Kind::Set(inferred)) => {
            Kind::Set(combined(locked, inferred).into())
        }
        (Kind::Map(locked), Kind::Map(inferred)) => Kind::Map(combined(locked, inferred).into()),
        // A wider scalar would send the same string as a number or a boolean.
        (Kind::String | Kind::Scalar(_), Kind::Scalar(_)) => locked.clone(),
        _ => inferred.clone(),
    }
}

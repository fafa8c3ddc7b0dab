//! The traits that a Rust type needs to be a field of a `#[derive(Model)]` struct: conversion from and to Terraform
//! values, and a schema.

use crate::Value;
use crate::schema::Attribute;
use crate::value::ValueError;
use std::fmt::Debug;

/// Conversion from a Terraform value.
pub trait FromValue: Sized {
    /// Reads `value`.
    ///
    /// # Errors
    /// The value is of another type, out of range, null or unknown where that cannot be; with the
    /// path to the part that is wrong. The message never shows a value, which may be sensitive.
    fn from_value(value: &Value) -> Result<Self, ValueError>;
}

/// Conversion into a Terraform value.
pub trait IntoValue {
    /// The value.
    fn into_value(self) -> Value;
}

/// A type that an attribute can have: `bool`, `String`, the integers up to 64 bits, `f32`, `f64`,
/// [`Number`](crate::Number), [`Value`] for an attribute of type `any`, the types in
/// [`custom`](crate::custom), structs with `#[derive(Model)]` and without blocks, and `Vec`,
/// [`Set`](super::Set) and maps by `String` of any of these.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be the type of an attribute",
    label = "if this is a struct of yours, write `#[derive(tfsdk::Model)]` on it",
    note = "supported types are `bool`, `String`, integers up to 64 bits, `f32`, `f64`, `tfsdk::Number`, `tfsdk::Value`, the types in `tfsdk::custom`, structs with `#[derive(Model)]` that have no blocks, and `Vec`, `Set` and `BTreeMap<String, _>` of these"
)]
pub trait AttributeType: FromValue + IntoValue {
    /// The type used in a plan during apply.
    type Plan: FromValue + IntoValue + Clone + Debug + PartialEq;

    /// The type used where any part may be null or unknown.
    type Draft: FromValue + IntoValue + Clone + Debug + PartialEq;

    /// The nesting depth of objects in this type. Evaluating it makes the compiler reject recursive structs, and
    /// structs with blocks inside attributes.
    #[doc(hidden)]
    const DEPTH: u32 = 0;

    /// An optional attribute of this type, with the checks and the equality that belong to it.
    fn attribute() -> Attribute;
}

//! The types that every stage of the generator shares.

pub mod diagnostic;
pub mod model;
pub mod naming;
pub mod source;

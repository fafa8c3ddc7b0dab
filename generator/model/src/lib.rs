//! The types that every stage of the generator shares: input files as trees ([`source`]), errors and warnings
//! ([`diagnostic`]), naming rules ([`naming`]), and the provider's [`model`].

pub mod diagnostic;
pub mod model;
pub mod naming;
pub mod source;

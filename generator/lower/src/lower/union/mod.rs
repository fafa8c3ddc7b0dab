//! Lowers `oneOf` and `anyOf`: finds the variants and what distinguishes them, and lays them out as attributes.
//!
//! If only some bodies have variants, the properties of all variants are merged and optional.

mod alignment;
mod by_constant;
mod by_content;
mod by_presence;
mod flattened;
pub mod layout;
pub mod naming;
pub mod narrowing;
mod pairing;
mod sharing;
pub mod speakeasy;
pub mod variant;

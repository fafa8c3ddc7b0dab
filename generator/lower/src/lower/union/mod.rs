//! Lowers `oneOf` and `anyOf`: finds the variants and what distinguishes them, and lays them out as attributes.
//!
//! If only some bodies have variants, the properties of all variants are merged and optional.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which variants does one body have? | `variant` |
//! | What are they called? | `naming`, `by_constant`, `by_content`, `speakeasy` |
//! | Which properties do they share? | `layout`, `sharing` |
//! | How do the variants of the other bodies correspond? | `pairing`, `alignment`, `narrowing` |
//! | How is a union validated that is flattened into one object? | `flattened`, `by_presence` |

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

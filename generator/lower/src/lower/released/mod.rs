//! Keeps providers of earlier mapping versions as they were released: their type names, schemas and requests.
//!
//! Each module is called for every version, and checks the version itself.

pub mod additions;
pub mod constants_in_braces;
pub mod former_names;
pub mod same_schema;

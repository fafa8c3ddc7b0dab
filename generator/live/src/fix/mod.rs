//! Finds the mapping lines that make a failing resource pass.

pub(crate) mod derive;
pub(crate) mod experiment;
pub(crate) mod mapping;
pub(crate) mod scope;
pub(crate) mod search;
pub(crate) mod trials;

//! Relations between parts of two models, for the lock and for the report of changes.

pub mod equivalence;
pub mod strictness;

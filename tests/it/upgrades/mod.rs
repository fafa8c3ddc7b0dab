//! What users keep when the release of `gen`, the document or the provider changes.

mod compatibility;
mod evolve;
pub(crate) mod takeover;

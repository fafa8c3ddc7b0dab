//! The questions whose findings can be certain. Mapping version 5 makes a candidate of a resource that has one, so what
//! counts as certain is frozen with that version, and uses none of the word lists of `gen-review`.

pub mod create;
pub mod key_sources;

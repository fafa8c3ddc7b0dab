//! The questions whose findings can be certain. A resource that has one becomes a candidate, so this module
//! uses none of the word lists of `gen-review`.

pub mod create;
pub mod key_sources;

//! Deserialises a `model.yaml`, without any check.
//!
//! The model's deserialisers are megabytes of code for each format. In a crate of their own they are compiled once,
//! for size, and beside the other stages.

use gen_model::model::Provider;
use gen_model::source::{self, SourceFile, canonical};
use std::ops::Range;
use std::path::Path;

/// The model in a parsed file.
///
/// # Errors
/// What is wrong, and at which bytes.
#[inline(never)]
pub fn parse(file: &SourceFile) -> Result<Provider, (String, Range<usize>)> {
    source::typed(file)
}

/// The model in a file that is as `gen` wrote it, by [`canonical::read`].
#[inline(never)]
pub fn stream(path: &Path, skip: &mut dyn FnMut(&str, &str, usize) -> bool) -> Option<Provider> {
    canonical::read(path, skip)
}

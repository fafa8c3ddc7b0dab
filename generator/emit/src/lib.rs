//! The generator's last stage: turns the checked model into a provider crate's Rust, pages, examples and tests.
//!
//! `view` computes every string, `render` fills the templates with them, and `files` writes the result or compares it
//! with the disk. Templates only print: every decision is taken before one runs.

pub mod files;
pub mod render;
pub mod view;

use files::{FileSet, Problem};
use gen_lower::{infer, report};
use gen_model::{diagnostic, model, naming, source};

/// Renders all files of the crate in memory, except the OpenAPI document for its tests.
///
/// # Errors
/// Only a bug in `gen`.
pub fn generate(model: &model::Provider, sdk: &view::Sdk) -> Result<FileSet, Problem> {
    let mut files = FileSet::default();
    render::render(model, sdk, &files::Handwritten::default(), &mut files)?;
    Ok(files)
}

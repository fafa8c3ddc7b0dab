//! From the model to the files of a provider crate.

pub mod files;
pub mod render;
pub mod view;

use files::{FileSet, Problem};
use gen_lower::{infer, report};
use gen_model::{diagnostic, model, naming, source};

/// From the model to text: all files of the crate but the test document, in memory.
///
/// # Errors
/// A mistake of ours.
pub fn generate(model: &model::Provider, sdk: &view::Sdk) -> Result<FileSet, Problem> {
    let mut files = FileSet::default();
    render::render(model, sdk, &files::Handwritten::default(), &mut files)?;
    Ok(files)
}

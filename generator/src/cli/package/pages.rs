//! Renders the provider's pages for a registry: the folder `docs` of its crate, with the project's hand-written parts.

use crate::cli::arguments::InputArguments;
use crate::cli::report;
use crate::diagnostic::Sink;
use crate::files::{FileSet, Handwritten, Problem};
use crate::model::Provider;
use crate::render::{self, PageSizes};
use crate::source::Sources;
use crate::view::Sdk;
use std::collections::BTreeMap;
use std::path::Path;

/// The texts by their paths below `docs/`. Prints the warnings about them.
pub fn render(
    model: &Provider,
    root: &Path,
    input: &InputArguments,
) -> Result<BTreeMap<String, String>, Problem> {
    let mut model = model.clone();
    model.tests = false;
    let handwritten = Handwritten::read(&Path::new(".").join(root))?;
    let (mut files, mut sink) = (FileSet::default(), Sink::default());
    let mut destination = PageSizes::new(&mut files, &mut sink);
    for warning in render::render(&model, &Sdk::vendored(), &handwritten, &mut destination)? {
        report::message("warning", &warning, input.format);
    }
    report::diagnostics(&sink, &Sources::default(), input);
    let page = |(path, text): (&str, &str)| {
        Some((path.strip_prefix("docs/")?.to_owned(), text.to_owned()))
    };
    Ok(files.iter().filter_map(page).collect())
}

//! The generated files of a crate that has no record of them.

use crate::diagnostic::Sink;
use crate::files::has_marker;
use crate::source::Sources;
use crate::view::Sdk;
use std::path::Path;

/// The paths that the text of a `model.yaml` generates. An invalid model has none, so nothing is deleted.
pub fn paths_of_model(text: &str) -> Vec<String> {
    paths(text).unwrap_or_default()
}

fn paths(text: &str) -> Option<Vec<String>> {
    let sources = Sources::default();
    let file = sources.add(Path::new("model.yaml"), text.to_owned()).ok()?;
    let model = gen_lower::replay::checked(&sources, file, &mut Sink::default()).ok()?;
    let files = crate::generate(&model, &Sdk::vendored()).ok()?;
    let generated = files
        .iter()
        .filter_map(|(path, text)| has_marker(text).then_some(path));
    let document = model.tests.then_some("tests/openapi.json");
    Some(generated.chain(document).map(str::to_owned).collect())
}

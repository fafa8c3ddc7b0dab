//! What the review needs in order to put the document beside a finished model.

pub use crate::fit::body::Body;
pub use crate::fit::index::Index;

use crate::diagnostic::Sink;
use crate::model::Provider;
use crate::report::Analysis;

/// A model with only the resource that the candidate `name` would be if the mapping listed it. `None` if that fails.
pub fn with_candidate(analysis: &Analysis, name: &str) -> Option<Provider> {
    let candidate = analysis.model.candidates.get(name)?;
    let (sources, sink) = (&analysis.api.sources, &mut Sink::default());
    let text = serde_json::json!({"resources": {name: candidate.at}}).to_string();
    let file = sources.add("candidate.json".as_ref(), text).ok()?;
    let (model, _) = crate::lower_amended(analysis, file, &[name].into(), sink);
    (!sink.has_errors()).then_some(model)
}

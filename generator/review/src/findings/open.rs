//! Lists the open questions for a command that generates: without repairs and places, which take time to find.

use super::{Entry, grouped, is_asked, of_types, provider};
use crate::diagnostic::Sink;
use crate::mapping::Mapping;
use crate::model::Provider;
use crate::openapi::Api;

/// The questions about the provider and its types, the worst first, apart from those that only the diagnostics in `warned` ask.
pub fn open(api: &Api, mapping: &Mapping, model: &Provider, warned: &Sink) -> Vec<Entry> {
    let mut all = of_types((api, mapping), model, warned.diagnostics(), &|_| true);
    all.retain(|one| {
        is_asked(one) && !one.is_answered(mapping) && (one.is_finding || !one.is_warned)
    });
    let mut entries = Vec::from_iter(grouped(all.iter()).iter().map(|group| Entry::of(group)));
    entries.extend(provider::unlocated_entries(api, mapping, model));
    entries
}

/// All questions about the provider and its types, each for one type.
pub fn open_by_type(api: &Api, mapping: &Mapping, model: &Provider, warned: &Sink) -> Vec<Entry> {
    let mut all = of_types((api, mapping), model, warned.diagnostics(), &|_| true);
    all.retain(|question| is_asked(question) && !question.is_answered(mapping));
    let of_types = all.iter().map(|question| Entry::of(&[question]));
    let of_provider = provider::unlocated_entries(api, mapping, model);
    of_provider.into_iter().chain(of_types).collect()
}

//! Recognises the dismissals that show a suspected secret. Lowering reads them, so they match no question.

use crate::audit::{ALL, Kind};
use crate::report::Analysis;

/// Whether the dismissal `id` under `name` is about a value that lowering would otherwise hide.
pub fn is_read_by_lowering(analysis: &Analysis, name: &str, id: &str) -> bool {
    let model = &analysis.model;
    let Some(address) = id.strip_prefix(&format!("{}/", Kind::SecretShown.as_str())) else {
        return false;
    };
    let resources = model
        .resources
        .iter()
        .map(|(name, one)| (name, &one.attributes));
    let sources = model
        .data_sources
        .iter()
        .map(|(name, one)| (name, &one.attributes));
    let actions = model
        .actions
        .iter()
        .map(|(name, one)| (name, &one.arguments));
    let ephemeral = model
        .ephemeral
        .iter()
        .map(|(name, one)| (name, &one.attributes));
    let mut all = resources.chain(sources).chain(actions).chain(ephemeral);
    let wanted = format!("{}_{name}", model.name);
    let entry = analysis.mapping.resources.get(name);
    // An entry has the address before `rename`.
    entry.is_some_and(|entry| entry.attributes.contains_key(address))
        || all.any(|(type_name, own)| {
            (name == ALL || *type_name == wanted) && own.find(address).is_some()
        })
}

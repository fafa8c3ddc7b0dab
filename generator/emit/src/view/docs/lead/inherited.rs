//! Recognises the descriptions that types inherit from a base class, such as a serializer's "Adds support for tags."
//!
//! "A secret of a pipeline." on `org_secret`, `team_secret` and `user_secret` is not one: it names each of them.

use super::grammar::stems;
use crate::model::{Fact, Lookup, Provider};
use crate::view::name::without_prefix;
use std::collections::{BTreeSet, HashMap, HashSet};

/// A text that describes this many different things comes from a base schema.
pub const LEAST_SHARED: usize = 3;

pub fn descriptions(provider: &Provider) -> HashSet<&str> {
    let resources = provider.resources.iter();
    let resources = resources.map(|(name, one)| (name, &one.description, &one.reasons));
    // A list has another name than its objects, and would count them twice.
    let sources = provider.data_sources.iter();
    let sources = sources.filter(|(_, one)| matches!(one.lookup, Lookup::One));
    let sources = sources.map(|(name, one)| (name, &one.description, &one.reasons));

    let mut described: HashMap<&str, BTreeSet<&str>> = HashMap::new();
    for (name, text, reasons) in resources.chain(sources) {
        if !Fact::MappedDescription.is_among(reasons) {
            let name = without_prefix(&provider.name, name);
            described.entry(text).or_default().insert(name);
        }
    }
    described.retain(|text, names| names.len() >= LEAST_SHARED && !mentions_each(text, names));
    described.into_keys().collect()
}

fn mentions_each(text: &str, names: &BTreeSet<&str>) -> bool {
    let words = stems(text);
    names
        .iter()
        .all(|name| stems(name).iter().any(|word| words.contains(word)))
}

//! Collects the schema keywords that the provider does not validate, such as `if`, and reports them in one note.

use super::relation;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::openapi::Api;
use crate::source::{Position, Tree};
use std::collections::{BTreeMap, BTreeSet};

const KEYWORDS: [&str; 5] = [
    "contains",
    "dependentSchemas",
    "if",
    "not",
    "unevaluatedItems",
];

/// The schemas that use each keyword.
pub(crate) type Unchecked = BTreeMap<&'static str, BTreeSet<Position>>;

/// Records the unvalidated keywords of `node`.
pub fn read(api: &Api, position: &Position, node: &Tree) {
    for keyword in KEYWORDS {
        let is_supported = match node.get(keyword) {
            None => continue,
            Some(inner) => keyword == "not" && relation::understands(inner),
        };
        if !is_supported {
            let mut all = api.unchecked.borrow_mut();
            all.entry(keyword).or_default().insert(position.clone());
        }
    }
}

pub fn report_unchecked(found: &Unchecked, sink: &mut Sink) {
    let first = found
        .iter()
        .flat_map(|(keyword, places)| places.iter().map(move |place| (place, *keyword)))
        .min();
    let Some((place, keyword)) = first else {
        return;
    };
    let names: Vec<String> = found
        .iter()
        .map(|(name, places)| match places.len() {
            1 => format!("`{name}`"),
            count => format!("`{name}` ({count} times)"),
        })
        .collect();
    let message = format!(
        "the provider does not validate these schema keywords: {}",
        names.join(", ")
    );
    sink.push(
        Diagnostic::note(Code::Unread, message)
            .at(&place.child(keyword), "first used here")
            .help(
                "the API checks them during apply; to check earlier, add `validate` or \
             `relations` to the mapping",
            ),
    );
}

//! Finds the descriptions that unrelated schemas inherit from a base class, and that say nothing about any of them.
//!
//! "A serializer that takes further options." on `Poll`, `Shelf` and `Kiln` is one. "An animal." on `Pet`, `PatchedPet`
//! and `PetRequest` is not, and neither is "A secret." on `TeamKey`, `UserKey` and `SiteKey`: those names share a word.

use super::description::clean;
use crate::lexicon::references::{CLASS_SUFFIXES, REPRESENTATIONS};
use crate::model::{Fact, Reason};
use crate::naming;
use crate::openapi::Api;
use crate::source::Tree;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::is_listed;

/// Two schemas with one text may be the request and the response of one object.
const LEAST_SCHEMAS: usize = 3;

pub fn of(api: &Api) -> BTreeSet<String> {
    let mut names_by_text: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for document in &api.documents {
        let file = api.sources.file(*document);
        let tree = &file.tree;
        let components = tree.get("components").and_then(|all| all.get("schemas"));
        let schemas = components.or(tree.get("definitions")).map(Tree::members);
        for (name, schema) in schemas.unwrap_or_default() {
            if let Some(text) = inheritable_description(schema) {
                let names = names_by_text.entry(clean(text)).or_default();
                names.insert(name.to_string());
            }
        }
    }
    names_by_text.retain(|text, names| names.len() >= LEAST_SCHEMAS && !are_related(text, names));
    names_by_text.into_keys().collect()
}

/// Why a page omits such a description.
pub fn reason() -> Reason {
    Fact::BorrowedDescription.because("many unrelated schemas have its description")
}

/// That of an object, or of an enum whose values it does not explain. The text of a scalar such as `Duration` is true of
/// every property that has it.
fn inheritable_description(schema: &Tree) -> Option<&str> {
    let text = schema.get("description")?.as_str()?;
    let is_object = schema.get("properties").is_some() || schema.get("allOf").is_some();
    let first_value = schema.list("enum").first().and_then(Tree::scalar_text);
    (is_object || first_value.is_some_and(|value| !text.contains(&value))).then_some(text)
}

/// Whether the names have a word in common, or the text has a word of each.
fn are_related(text: &str, names: &BTreeSet<String>) -> bool {
    let nouns: Vec<BTreeSet<String>> = names.iter().map(|name| nouns_of(name)).collect();
    let mentioned: BTreeSet<String> = text
        .split(|letter: char| !letter.is_alphanumeric())
        .map(|word| naming::singular(&word.to_lowercase()))
        .collect();
    let is_in_all = |noun: &String| nouns.iter().all(|own| own.contains(noun));
    nouns.iter().take(1).flatten().any(is_in_all)
        || nouns.iter().all(|own| !own.is_disjoint(&mentioned))
}

/// The words of a schema's name, without its package, and without those for a representation such as `Request`.
fn nouns_of(name: &str) -> BTreeSet<String> {
    let class = name.rsplit('.').next().unwrap_or(name);
    naming::words(class)
        .unwrap_or_default()
        .iter()
        .filter(|word| !is_listed(word, REPRESENTATIONS) && !is_listed(word, CLASS_SUFFIXES))
        .map(|word| naming::singular(word))
        .collect()
}

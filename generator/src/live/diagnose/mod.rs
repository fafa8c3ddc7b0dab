//! From a failure and its traffic to the mapping entries that may explain it, the most likely first.
//!
//! No candidate ignores an attribute, or stops reading a value that the server returns.

mod attribute;
mod lists;
mod object;
mod overlay;
mod update;

use super::body::Stored;
use super::fix::Fix;
use super::outcome::{Cause, Failure, Step};
use super::plan::Recipe;
use crate::model;
use crate::openapi;
use crate::report::Analysis;
use serde_json::Value as Json;

/// One failure, with what is needed to interpret it.
pub struct Evidence<'a> {
    pub analysis: &'a Analysis,
    pub recipe: &'a Recipe,
    pub step: Step,
    pub failure: &'a Failure,
    /// The run's token, by which its values are recognised.
    pub token: &'a str,
}

pub fn candidates(evidence: &Evidence) -> Vec<Fix> {
    let failure = evidence.failure;
    if matches!(
        failure.cause,
        Cause::Parent | Cause::InvalidConfiguration | Cause::SharedCollection
    ) {
        return Vec::new();
    }
    let rules = [
        object::envelope,
        object::id,
        object::wrapper,
        object::assigned_id,
        object::gone,
        object::soft_delete,
        object::emptied,
        object::lagging_reads,
        attribute::location,
        attribute::removal,
        update::style,
        update::respelled_name,
        update::other_operation,
        attribute::comparison,
        attribute::ownership,
        attribute::replacement,
        lists::pagination,
    ];
    let mut all = failure.fixes.clone();
    for fix in rules.iter().flat_map(|rule| rule(evidence)) {
        if all.iter().all(|known| known.entries != fix.entries) {
            all.push(fix);
        }
    }
    all.into_iter()
        .map(|fix| overlay::completed(evidence, fix))
        .collect()
}

/// What `object`, a raw response, shows of the argument at `path`.
pub fn stored(recipe: &Recipe, object: &Json, path: &str, value: &Json, token: &str) -> Stored {
    let keys = recipe.wire_keys(path);
    match keys.is_empty() || keys.iter().all(String::is_empty) {
        true if object.is_null() => Stored::Absent,
        true => Stored::Named(object.clone()),
        false => Stored::find(object, &keys, value, token),
    }
}

impl Evidence<'_> {
    /// The document's operations, with their methods and paths as the model spells them.
    fn documented(&self) -> impl Iterator<Item = (model::Method, String, &openapi::Operation)> {
        self.analysis.api.operations.iter().map(|one| {
            let (method, path) = crate::lower::spelled(one);
            (method, path, one)
        })
    }

    /// The provider's and the test's requests of the failed step, the latest first.
    fn traffic(&self) -> impl Iterator<Item = &super::server::Exchange> {
        self.failure.traffic.iter().rev()
    }
}

/// Keys as the mapping names a property: with dots, or as a JSON pointer if they contain one.
fn property_path<T: AsRef<str>>(keys: &[T]) -> String {
    let keys = keys.iter().map(AsRef::as_ref);
    match keys.clone().any(|key| key.contains(['.', '/', '*'])) {
        true => keys
            .map(|key| format!("/{}", key.replace('~', "~0").replace('/', "~1")))
            .collect(),
        false => keys.collect::<Vec<_>>().join("."),
    }
}

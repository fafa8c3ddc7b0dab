//! Lists the operations that the test of a resource may send, so that the user can see them before a run.
//!
//! For `pet`, that is the model's `PATCH /pets/{id}`, but also `POST /pets/edit`, which a search may try, and
//! `PUT /pets/{id}/note`, which the experiment may try.

use super::Searches;
use super::other_writes::{put_beside, writes_at};
use gen_input::openapi;
use gen_lower::lower::spelled;
use gen_lower::report::Analysis;
use gen_model::model::{Operation, Resource};
use gen_search::Family;
use std::collections::BTreeSet;

impl Searches {
    /// The operations that the test of a resource may send, its own included.
    pub fn calls(&self, analysis: &Analysis, type_name: &str) -> Vec<String> {
        let Some(resource) = analysis.model.resources.get(type_name) else {
            return Vec::new();
        };
        let family = self.family(type_name);
        let searched = family.iter().flat_map(Family::operations);
        let mut calls = Vec::from_iter(searched.map(gen_search::Operation::call));
        calls.extend(Self::modelled_calls(analysis, type_name));
        calls.extend(other_updates(analysis, resource, family.as_ref()));
        // If a delete is refused, the provider suggests an operation such as `POST /pets/{id}/deactivate`.
        calls.extend(analysis.model.deactivations().remove(type_name));
        without_repeats(calls)
    }

    /// The operations that the resource has before the test, also those that the document lacks.
    #[doc(hidden)]
    pub fn modelled_calls(analysis: &Analysis, type_name: &str) -> Vec<String> {
        let Some(resource) = analysis.model.resources.get(type_name) else {
            return Vec::new();
        };
        let call = |operation: &Operation| match analysis.documented(operation) {
            Some(documented) => documented.call(),
            None => operation.call(),
        };
        without_repeats(operations_of(resource).map(call).collect())
    }
}

/// Whether the resource sends the operation with this index.
pub(crate) fn uses(analysis: &Analysis, resource: &Resource, index: usize) -> bool {
    operations_of(resource).any(|operation| analysis.index_of(operation) == Some(index))
}

fn operations_of(resource: &Resource) -> impl Iterator<Item = &Operation> {
    let operations = &resource.operations;
    let steps = operations.steps().into_iter().flatten();
    steps
        .chain(&operations.list)
        .chain(&resource.find)
        .chain(operations.then.iter().map(|then| &then.call))
}

/// The writes that the experiment may try for a value that the update does not store or remove. They depend on the read
/// and the update, which a search may replace by any of the `family`.
fn other_updates(analysis: &Analysis, resource: &Resource, family: Option<&Family>) -> Vec<String> {
    let modelled = &resource.operations;
    let mut read_paths = Vec::from_iter(modelled.read.iter().map(|read| read.path.clone()));
    let mut updates = Vec::new();
    if let Some(update) = &modelled.update {
        updates.push((update.method, update.path.clone()));
    }
    if let Some(family) = family {
        let documented = &analysis.api.operations;
        for read in &family.reads {
            let (_, path) = spelled(&documented[read.index]);
            read_paths.push(path);
        }
        for update in &family.updates {
            updates.push(spelled(&documented[update.index]));
        }
    }
    // Only a path such as `/pets/{id}` or `/pets/{id}/` is the URL of one object.
    read_paths.retain(|path| path.ends_with(['}', '/']));
    let nearby = read_paths.iter().flat_map(|url| writes_at(analysis, url));
    let puts = updates
        .iter()
        .filter_map(|(method, path)| put_beside(analysis, *method, path));
    nearby.chain(puts).map(openapi::Operation::call).collect()
}

fn without_repeats(mut calls: Vec<String>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    calls.retain(|call| seen.insert(call.clone()));
    calls
}

//! Lists the operations that the test of a resource may send, so that the user can see them before a run. The
//! run is then limited to the same list.
//!
//! For `pet`, that is the model's `PATCH /pets/{id}`, but also `POST /pets/edit`, which a search may try, and
//! `PUT /pets/{id}/note`, which the experiment may try.

use super::Searches;
use super::ignored::Ignored;
use super::other_writes::{put_beside, writes_at};
use crate::plan::{Listed, Permitted};
use gen_input::openapi;
use gen_lower::lower::spelled;
use gen_lower::report::Analysis;
use gen_model::model::{Operation, Resource};
use gen_search::Family;
use std::collections::BTreeSet;

impl Searches {
    /// The operations that the test of a resource may send, its own included.
    pub fn calls(&self, analysis: &Analysis, type_name: &str) -> Vec<String> {
        texts(self.of_test(analysis, type_name))
    }

    /// The operations that the resource has before the test, also those that the document lacks.
    pub fn own_calls(&self, analysis: &Analysis, type_name: &str) -> Vec<String> {
        texts(self.of_resource(analysis, type_name))
    }

    /// All that a run may send. Each of `tests` has the types that it creates.
    pub(crate) fn permitted(
        &self,
        analysis: &Analysis,
        tests: &[(String, Vec<String>)],
    ) -> Permitted {
        let created = BTreeSet::from_iter(tests.iter().flat_map(|(_, created)| created));
        let tested = tests
            .iter()
            .flat_map(|(name, _)| self.of_test(analysis, name));
        let fixtures = created
            .iter()
            .flat_map(|name| self.of_resource(analysis, name));
        let ignored = Ignored::new(analysis);
        let operations = analysis.api.operations.iter();
        Permitted {
            listed: tested.chain(fixtures).collect(),
            ignored: operations
                .filter(|one| ignored.has(one))
                .map(documented)
                .collect(),
        }
    }

    fn of_resource(&self, analysis: &Analysis, type_name: &str) -> Vec<Listed> {
        match self.before_assumption.get(type_name) {
            Some(own) => own.clone(),
            None => modelled(analysis, type_name),
        }
    }

    fn of_test(&self, analysis: &Analysis, type_name: &str) -> Vec<Listed> {
        let Some(resource) = analysis.model.resources.get(type_name) else {
            return Vec::new();
        };
        let (family, operations) = (self.family(type_name), &analysis.api.operations);
        let searched = family.iter().flat_map(Family::operations);
        let mut all = Vec::from_iter(searched.map(|one| documented(&operations[one.index])));
        all.extend(self.of_resource(analysis, type_name));
        all.extend(other_updates(analysis, resource, family.as_ref()));
        // If a delete is refused, the provider suggests an operation such as `POST /pets/{id}/deactivate`.
        if let Some(call) = self.deactivation(analysis, type_name) {
            let is_meant = |one: &&openapi::Operation| {
                let (method, path) = spelled(one);
                one.call() == call || format!("{} {path}", method.as_str()) == call
            };
            let meant = operations.iter().filter(is_meant);
            all.extend(
                meant
                    .filter(|one| !analysis.is_ignored(one))
                    .map(documented),
            );
        }
        all
    }

    fn deactivation(&self, analysis: &Analysis, type_name: &str) -> Option<&str> {
        let all = self.deactivations.get_or_init(|| {
            let found = analysis.model.deactivations().into_iter();
            found.map(|(name, call)| (name.to_owned(), call)).collect()
        });
        all.get(type_name).map(String::as_str)
    }
}

pub(super) fn modelled(analysis: &Analysis, type_name: &str) -> Vec<Listed> {
    let listed = |operation: &Operation| Listed {
        call: match analysis.documented(operation) {
            Some(documented) => documented.call(),
            None => operation.call(),
        },
        method: operation.method,
        path: operation.path.clone(),
    };
    let resource = analysis.model.resources.get(type_name);
    resource
        .into_iter()
        .flat_map(operations_of)
        .map(listed)
        .collect()
}

fn documented(operation: &openapi::Operation) -> Listed {
    let (method, path) = spelled(operation);
    Listed {
        call: operation.call(),
        method,
        path,
    }
}

/// Whether the resource sends the operation with this index.
pub(crate) fn uses(analysis: &Analysis, resource: &Resource, index: usize) -> bool {
    operations_of(resource).any(|operation| analysis.index_of(operation) == Some(index))
}

pub(super) fn operations_of(resource: &Resource) -> impl Iterator<Item = &Operation> {
    let operations = &resource.operations;
    let steps = operations.steps().into_iter().flatten();
    steps
        .chain(&operations.list)
        .chain(&resource.find)
        .chain(operations.then.iter().map(|then| &then.call))
}

/// The writes that the experiment may try for a value that the update does not store or remove. They depend on the read
/// and the update, which a search may replace by any of the `family`.
fn other_updates(analysis: &Analysis, resource: &Resource, family: Option<&Family>) -> Vec<Listed> {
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
    nearby.chain(puts).map(documented).collect()
}

fn texts(operations: Vec<Listed>) -> Vec<String> {
    let mut calls = Vec::from_iter(operations.into_iter().map(|one| one.call));
    let mut seen = BTreeSet::new();
    calls.retain(|call| seen.insert(call.clone()));
    calls
}

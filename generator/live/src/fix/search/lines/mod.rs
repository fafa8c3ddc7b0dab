//! Compares the model of a resource with the structure that a search has found, and returns a fix for each difference.
//!
//! If the model reads with `GET /pets/{id}`, but the search could read only with `GET /pets/show?id=7`, the fix is
//! `read: {call: GET /pets/show, query: …}`. A step in which both agree gets none.
//!
//! | Question | Mapping keys | Module |
//! | --- | --- | --- |
//! | Which request does each step send? | `create`, `read`, `update`, `delete` | `requests` |
//! | Where do its responses have the object? | `unwrap` | `envelopes` |
//! | Where does a new object's id come from? | `id`, `find`, `computed` | `id` |
//! | Do some arguments need a request of their own? | `then`, `replace` | `setters` |
//! | How does a read show that the object is deleted? | `gone`, `soft_delete` | `derive::gone` |
//! | Is the model's id as good a key as the name that was sent? | `replace` | `kept_key` |
//! | Which attribute holds a key or a path parameter? | | `names` |
//!
//! Where a function takes an optional `resource`, `None` means that the model has nothing yet, so every fix is needed.

mod envelopes;
mod id;
mod kept_key;
mod names;
mod requests;
mod setters;

use crate::fix::derive::{Fix, gone};
use gen_lower::report::Analysis;
use gen_model::model::{Body, Operation, Resource};
use gen_search::{Entries, Step, Structure};
use serde_json::Value as Json;

/// Implements [`Entries`], whose methods such as `request_of` and `key` spell the structure in the mapping's terms.
pub struct Lines<'a> {
    structure: &'a Structure,
    type_name: &'a str,
    /// The last word of the type's name.
    noun: &'a str,
    /// The resource before the search. Its attributes keep their names.
    inferred: Option<&'a Resource>,
    /// The analysis before the search.
    analysis: &'a Analysis,
    /// Whether `inferred` exists only through a temporary entry.
    is_assumed: bool,
}

/// One step of the lifecycle, as the search has found it and as the model has it.
struct Comparison<'a> {
    /// `create`, `read`, `update` or `delete`.
    name: &'static str,
    found: &'a Step,
    /// `None` unless the model uses the same operation for this step.
    modelled: Option<(&'a Resource, &'a Operation)>,
}

impl<'a> Lines<'a> {
    pub fn new(
        structure: &'a Structure,
        analysis: &'a Analysis,
        type_name: &'a str,
        is_assumed: bool,
    ) -> Self {
        Self {
            structure,
            type_name,
            noun: type_name.rsplit('_').next().unwrap_or(type_name),
            inferred: analysis.model.resources.get(type_name),
            analysis,
            is_assumed,
        }
    }

    /// The fixes that the model in `analysis` needs to match the structure. Unlike `self.analysis`, it may be a draft
    /// that has some fixes already.
    pub fn lacking(&self, analysis: &Analysis) -> Vec<Fix> {
        self.fixes(analysis, analysis.model.resources.get(self.type_name))
    }

    /// The fixes that describe the whole structure, whatever the model has.
    pub fn complete(&self) -> Vec<Fix> {
        self.fixes(self.analysis, None)
    }

    fn fixes(&self, analysis: &Analysis, resource: Option<&Resource>) -> Vec<Fix> {
        let mut fixes = Vec::new();
        for step in comparisons(self.structure, analysis, resource) {
            fixes.extend(self.request(&step));
            fixes.extend(self.envelope(&step));
        }
        // If the fixes so far are all the same `unwrap`, one entry for the whole resource replaces them.
        if let Some(shared) = self.shared_envelope(&fixes) {
            fixes = vec![shared];
        }
        // Where the id comes from (`id` or `find`), and `computed` for a required id that the server ignores.
        fixes.extend(self.id_entry(resource));
        fixes.extend(self.assigned_id(resource));
        // `then` for arguments with a request of their own, and `replace` for the key that finds the object there.
        fixes.extend(self.setters(analysis, resource));
        fixes.extend(self.replacing_key(resource));
        fixes.extend(self.replacing_name(resource));
        fixes.extend(gone::of_search(self.structure, resource));
        // A missing list alone is no reason to change a model that works.
        let lacks_list = resource.is_none_or(|resource| resource.operations.list.is_none());
        if lacks_list && !fixes.is_empty() {
            fixes.extend(self.list());
        }
        fixes
    }

    fn list(&self) -> Option<Fix> {
        let list = self.structure.list.as_ref()?;
        Some(Fix::new(
            &["list"],
            self.operation("list", list),
            "it has the new object",
        ))
    }

    /// The attribute values that the provider of `resource` reads from an object without an envelope.
    fn decoded(&self, resource: &Resource, object: &Json) -> Json {
        let codec = gen_declared::codec(self.type_name, resource);
        serde_json::from_str(&codec.read(&object.to_string()).values).unwrap_or_default()
    }
}

/// The steps that the search has found, in the order of the lifecycle.
fn comparisons<'a>(
    structure: &'a Structure,
    analysis: &Analysis,
    resource: Option<&'a Resource>,
) -> Vec<Comparison<'a>> {
    let compare = |name, found: &'a Step, operation: Option<&'a Operation>| {
        let is_same = |operation: &&Operation| {
            analysis.index_of(operation) == Some(found.call.operation.index)
        };
        Comparison {
            name,
            found,
            modelled: resource.zip(operation.filter(is_same)),
        }
    };
    let create = resource.map(|resource| &resource.operations.create);
    let read = resource.and_then(|resource| resource.operations.read.as_ref());
    let update = resource.and_then(|resource| resource.operations.update.as_ref());
    let delete = resource.and_then(|resource| resource.operations.delete.as_ref());
    let mut steps = vec![
        compare("create", &structure.create, create),
        compare("read", &structure.read, read),
    ];
    // The search sends no JSON Patch, so it has not shown that such an update is wrong.
    let is_untried = update.is_some_and(|update| update.body == Body::JsonPatch);
    if !is_untried && let Some(found) = &structure.update {
        steps.push(compare("update", found, update));
    }
    steps.push(compare("delete", &structure.delete, delete));
    steps
}

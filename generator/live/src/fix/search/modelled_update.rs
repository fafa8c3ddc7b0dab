//! Watches a search's requests to see whether the model's own update works. If it does, the search sends another update
//! only for an argument that the model cannot update.
//!
//! After a working `PATCH /pets/{id}` that has no `note`, the search still tries `PUT /pets/{id}/note`, but not
//! `POST /pets/edit` with the same properties as the `PATCH`.

use crate::fix::scope::{Names, uses};
use gen_lower::report::Analysis;
use gen_model::model::Resource;
use gen_search::{BODY, Call, Response, tree};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::fold;

pub struct ModelledUpdate<'a> {
    analysis: &'a Analysis,
    resource: &'a Resource,
    /// The values that the latest create sent.
    created: BTreeSet<String>,
    /// The values that the latest read returned.
    returned: BTreeSet<String>,
    /// The new values of the model's update, which the server has just accepted. A read with one shows that it works.
    expected: BTreeSet<String>,
    has_worked: bool,
}

impl<'a> ModelledUpdate<'a> {
    pub fn new(analysis: &'a Analysis, resource: &'a Resource) -> Self {
        Self {
            analysis,
            resource,
            created: BTreeSet::new(),
            returned: BTreeSet::new(),
            expected: BTreeSet::new(),
            has_worked: false,
        }
    }

    pub fn note_create(&mut self, call: &Call) {
        self.created = values(&call.request);
    }

    pub fn note_read(&mut self, response: &Response) {
        if response.is_success() {
            self.returned = values(&response.body);
            self.has_worked |= !self.expected.is_disjoint(&self.returned);
        }
    }

    pub fn note_update(&mut self, call: &Call, response: &Response) {
        self.expected.clear();
        if response.is_success() && self.update_index() == Some(call.operation.index) {
            let known = &self.created | &self.returned;
            self.expected = &values(&call.request[BODY]) - &known;
            // No read can show more of an update that has no value to change.
            self.has_worked |= self.expected.is_empty();
        }
    }

    /// Whether `call` could store nothing that the model's update does not.
    pub fn makes_needless(&self, call: &Call) -> bool {
        let index = call.operation.index;
        let create = self.analysis.index_of(&self.resource.operations.create);
        let (Some(create), Some(update)) = (create, self.update_index()) else {
            return false;
        };
        if !self.has_worked || uses(self.analysis, self.resource, index) {
            return false;
        }
        let api = &self.analysis.api;
        let inputs = |index: usize| Names::of_request(api, &api.operations[index]).names;
        let mut not_updated = &inputs(create) - &inputs(update);
        // The input with the object's key only selects the object, and stores nothing.
        if let Some((steps, _)) = &call.key {
            not_updated.remove(&fold(tree::name(steps)));
        }
        not_updated.is_disjoint(&inputs(index))
    }

    fn update_index(&self) -> Option<usize> {
        self.analysis
            .index_of(self.resource.operations.update.as_ref()?)
    }
}

/// The scalars of a body. A string is recognised under any name, and another value only under its own.
fn values(body: &Json) -> BTreeSet<String> {
    let leaves = tree::leaves(body).into_iter();
    leaves
        .map(|(steps, value)| match value {
            Json::String(_) => value.to_string(),
            _ => format!("{}: {value}", fold(tree::name(&steps))),
        })
        .collect()
}

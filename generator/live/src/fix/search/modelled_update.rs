//! Follows a search to see whether the model's own update works. Another one is then sent only for an argument that the
//! model cannot update: after a working `PATCH /pets/{id}` without `note`, `PUT /pets/{id}/note` is, and `POST /pets/edit` is not.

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
    /// The values of the latest create, and of the latest read.
    created: BTreeSet<String>,
    shown: BTreeSet<String>,
    /// The new values of the model's update, which the server has just accepted.
    awaited: BTreeSet<String>,
    has_worked: bool,
}

impl<'a> ModelledUpdate<'a> {
    pub fn new(analysis: &'a Analysis, resource: &'a Resource) -> Self {
        Self {
            analysis,
            resource,
            created: BTreeSet::new(),
            shown: BTreeSet::new(),
            awaited: BTreeSet::new(),
            has_worked: false,
        }
    }

    pub fn note_create(&mut self, call: &Call) {
        self.created = values(&call.request);
    }

    pub fn note_read(&mut self, response: &Response) {
        if response.is_success() {
            self.shown = values(&response.body);
            self.has_worked |= !self.awaited.is_disjoint(&self.shown);
        }
    }

    pub fn note_update(&mut self, call: &Call, response: &Response) {
        self.awaited.clear();
        let update = self.resource.operations.update.as_ref();
        let index = update.and_then(|update| self.analysis.index_of(update));
        if response.is_success() && index == Some(call.operation.index) {
            let known = &self.created | &self.shown;
            self.awaited = &values(&call.request[BODY]) - &known;
            // No read can show more of an update that has no value to change.
            self.has_worked |= self.awaited.is_empty();
        }
    }

    /// Whether `call` could store nothing that the model's update does not.
    pub fn makes_needless(&self, call: &Call) -> bool {
        let index = call.operation.index;
        let operations = &self.resource.operations;
        let create = self.analysis.index_of(&operations.create);
        let update = operations
            .update
            .as_ref()
            .and_then(|update| self.analysis.index_of(update));
        let (Some(create), Some(update)) = (create, update) else {
            return false;
        };
        if !self.has_worked || uses(self.analysis, self.resource, index) {
            return false;
        }
        let api = &self.analysis.api;
        let inputs = |index: usize| Names::of_request(api, &api.operations[index]).names;
        let mut not_updated = &inputs(create) - &inputs(update);
        if let Some((steps, _)) = &call.key {
            not_updated.remove(&fold(tree::name(steps)));
        }
        not_updated.is_disjoint(&inputs(index))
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

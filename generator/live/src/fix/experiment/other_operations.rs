//! Finds the operations other than the resource's update that may set an argument.
//!
//! If `PATCH /pets/{id}` ignores `owner`, the documented `PUT /pets/{id}/owner` is tried, because its body has that
//! property.

use super::Experiment;
use crate::body;
use crate::fix::scope::writes_at;
use gen_model::model::{Attribute, Body, Operation, Then};

impl Experiment<'_> {
    /// The follow-up request (`then` in the mapping) with which the model sends the argument after an update.
    pub(super) fn follow_up_for(&self, path: &str) -> Option<Operation> {
        let root = body::root(path);
        let carries = |then: &&Then| then.when.is_after_update() && then.carried().contains(&root);
        let then = self
            .test_plan
            .resource
            .operations
            .then
            .iter()
            .find(carries)?;
        Some(then.call.clone())
    }

    /// The documented writes at the object's URL, or one segment below it, that take the argument and that the model
    /// does not use.
    pub(super) fn other_operations(&self, path: &str) -> Vec<Operation> {
        let (resource, root) = (&self.test_plan.resource, body::root(path));
        // For a nested argument, another operation would take over its whole top-level object from an update that works.
        if root != path && self.has_working_update() {
            return Vec::new();
        }
        let (Some(read), Some(attribute)) =
            (&resource.operations.read, resource.attributes.get(root))
        else {
            return Vec::new();
        };
        // An object that is picked from a list (`among`), or read by a query, has no URL to write to.
        let has_own_url = read.among.is_empty() && read.path.ends_with(['}', '/']);
        if !has_own_url {
            return Vec::new();
        }
        let mut others = Vec::new();
        for documented in writes_at(self.fixture.analysis, &read.path) {
            let (method, url) = gen_lower::lower::spelled(documented);
            let candidate = Operation {
                method,
                path: url,
                body: Body::Only(vec![root.to_owned()]),
                ..read.clone()
            };
            // A `/status` operation often takes the whole object, but is not meant to change the rest of it.
            let is_for_status =
                candidate.path.trim_end_matches('/').ends_with("/status") && root != "status";
            if !is_for_status
                && !self.is_modelled(&candidate)
                && self.has_in_body(documented, attribute)
            {
                others.push(candidate);
            }
        }
        others
    }

    fn is_modelled(&self, candidate: &Operation) -> bool {
        let operations = &self.test_plan.resource.operations;
        let follow_ups = operations.then.iter().map(|then| &then.call);
        let mut writes = operations
            .update
            .iter()
            .chain([&operations.create])
            .chain(follow_ups);
        writes.any(|write| write.method == candidate.method && write.path == candidate.path)
    }

    /// Whether the operation's documented request body has the attribute's property.
    fn has_in_body(
        &self,
        documented: &gen_input::openapi::Operation,
        attribute: &Attribute,
    ) -> bool {
        let Some(schema) = documented.body().and_then(|body| body.schema.as_ref()) else {
            return false;
        };
        self.fixture
            .analysis
            .api
            .schema(schema)
            .property(&attribute.request_property())
            .is_some()
    }
}

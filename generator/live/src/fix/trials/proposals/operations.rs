//! Proposes lines for a resource's update and delete.
//!
//! | Result | Line |
//! | --- | --- |
//! | Every change forces replacement, and `PUT /pets/{id}` is unused | That operation as `update` |
//! | A destroy leaves the object, and `POST /pets/{id}/remove` is unused | That operation as `delete` |

use super::Proposals;
use crate::fix::derive::Fix;
use crate::fix::scope::uses;
use crate::outcome::{Cell, Step};
use crate::plan::TestPlan;
use gen_lower::report::Analysis;
use gen_search::{Family, Operation};
use serde_json::json;

impl Proposals<'_> {
    /// Proposes unused update operations, for an argument whose change replaces a resource that has no update.
    pub(super) fn unused_updates(&self, path: &str) -> Vec<Fix> {
        let resource = &self.test_plan.resource;
        // A key names or addresses the object, so its change rightly replaces that.
        let is_needlessly_replaced = self.test_plan.replaces(path) && !self.test_plan.is_key(path);
        let has_test_value = !matches!(
            self.outcome.cell(Step::Create, path),
            Some(Cell::NotTried(_))
        );
        if !is_needlessly_replaced || !has_test_value || resource.operations.update.is_some() {
            return Vec::new();
        }
        let mut calls = self.unused(|family| &family.updates);
        // If the name is the id, a second create can only fail or change the object. So the create may be an upsert.
        let name = self.test_plan.name.as_ref();
        if name.is_some_and(|name| resource.key() == Some(name)) {
            calls.push(resource.operations.create.call());
        }
        let fix = |call: String| {
            Fix::new(
                &["update"],
                call.as_str(),
                &format!("{call} changes the object in place"),
            )
        };
        calls.into_iter().map(fix).collect()
    }

    /// Proposes each unused delete operation twice: as it is, and with all arguments in its body.
    pub(super) fn unused_deletes(&self) -> Vec<Fix> {
        if !lacks_delete(self.analysis, self.test_plan) {
            return Vec::new();
        }
        let fixes = |call: String| {
            let evidence = format!("{call} deletes the object");
            [json!(call), json!({"call": call, "body": "full"})]
                .map(|entry| Fix::new(&["delete"], entry, &evidence))
        };
        self.unused(|family| &family.deletes)
            .into_iter()
            .flat_map(fixes)
            .collect()
    }

    /// Those of the selected operations that the resource does not use, as `METHOD /path`.
    fn unused(&self, select: impl Fn(&Family) -> &Vec<Operation>) -> Vec<String> {
        let operations = self.family.iter().flat_map(select);
        let unused = operations
            .filter(|operation| !uses(self.analysis, &self.test_plan.resource, operation.index));
        unused.map(Operation::call).collect()
    }
}

/// Whether a destroy leaves the object, although the mapping does not say so.
pub fn lacks_delete(analysis: &Analysis, test_plan: &TestPlan) -> bool {
    let entry = analysis
        .mapping
        .resources
        .get(analysis.short(&test_plan.type_name));
    !test_plan.is_singleton()
        && !test_plan.can_delete()
        && entry.is_none_or(|entry| entry.on_destroy.is_none())
}

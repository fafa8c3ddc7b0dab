//! Proposes lines for a resource's update and delete.
//!
//! | Result | Line |
//! | --- | --- |
//! | Every change forces replacement, and `PUT /pets/{id}` is unused | That operation as `update` |
//! | A destroy leaves the object, and `POST /pets/{id}/remove` is unused | That operation as `delete` |
//! | The read of a deleted object returns 200 with `"state": "deleted"` | That response under `read.gone` |

use super::Proposals;
use crate::body;
use crate::fix::derive::Fix;
use crate::fix::scope::uses;
use crate::outcome::{Cell, Failure, Step};
use crate::plan::{TestPlan, arguments};
use gen_lower::report::Analysis;
use gen_search::{Family, Operation, tree};
use serde_json::{Value as Json, json};

impl Proposals<'_> {
    /// Proposes unused update operations, for an argument whose change replaces a resource that has no update.
    pub(super) fn unused_updates(&self, path: &str) -> Vec<Fix> {
        let (resource, create) = (
            &self.test_plan.resource,
            &self.test_plan.resource.operations.create,
        );
        let is_needlessly_replaced = self.test_plan.replaces(path) && !self.test_plan.is_key(path);
        let is_sent = !matches!(
            self.outcome.cell(Step::Create, path),
            Some(Cell::NotTried(_))
        );
        if !is_needlessly_replaced || !is_sent || resource.operations.update.is_some() {
            return Vec::new();
        }
        // Where the name is the key, a second create can only fail or change the object.
        let is_named = self
            .test_plan
            .name
            .as_ref()
            .is_some_and(|name| resource.import.last() == Some(name));
        let upsert = is_named.then(|| create.call());
        let fix = |call: String| {
            Fix::new(
                &["update"],
                call.as_str(),
                &format!("{call} changes the object in place"),
            )
        };
        self.unused(|family| &family.updates)
            .into_iter()
            .chain(upsert)
            .map(fix)
            .collect()
    }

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

    fn unused(&self, all: impl Fn(&Family) -> &Vec<Operation>) -> Vec<String> {
        let all = self.family.iter().flat_map(all);
        let unused = all.filter(|one| !uses(self.analysis, &self.test_plan.resource, one.index));
        unused.map(Operation::call).collect()
    }

    /// Proposes `gone` for values that changed in the read of a deleted object, if the list no longer has the object.
    pub(super) fn signs_of_absence(&self, failure: &Failure) -> Vec<Fix> {
        let deletion = self
            .table
            .deletion
            .as_ref()
            .filter(|one| one.is_unlisted && one.after.status < 300);
        let Some(([before, after], deletion)) = failure.reads.as_ref().zip(deletion) else {
            return Vec::new();
        };
        let arguments = arguments(&self.test_plan.resource.attributes, 0);
        let properties = Vec::from_iter(
            arguments
                .iter()
                .flat_map(|(path, _)| self.test_plan.wire_keys(path)),
        );
        let mut places = tree::leaves(before);
        places.retain(|(keys, value)| {
            let after_destroy = tree::get(after, keys);
            let after_raw_delete = tree::get(&deletion.after.body, keys);
            let has_changed = !body::is_empty(value) && after_destroy != *value;
            // A user may give an argument that value.
            let is_argument = keys.iter().any(|key| properties.contains(key));
            has_changed && after_destroy == after_raw_delete && !is_argument
        });
        let fix = |(keys, _): &(tree::Steps, &Json)| {
            let mut sign = Json::Null;
            tree::put(&mut sign, keys, tree::get(after, keys).clone());
            let evidence = format!(
                "the reads of two deleted objects had this `{}`",
                tree::spelled(keys)
            );
            Fix::new(
                &["read", "gone"],
                json!([404, {"status": deletion.after.status, "body": sign}]),
                &evidence,
            )
        };
        places.iter().take(3).map(fix).collect()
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
        && entry.is_none_or(|one| one.on_destroy.is_none())
}

//! Finds the documented operations near a resource that nothing uses, such as `POST /pets/{id}/rename`. The report
//! lists them, and `unproven_replacements` looks for an update among them.
//!
//! Any of them might also be a delete. So the destroy of a resource without a delete counts as not tried, until the
//! mapping confirms that there is none.

use super::ResourceTest;
use super::proposals::lacks_delete;
use crate::fix::scope::uses;
use crate::outcome::{Cell, Outcome, Step};
use gen_input::openapi::{Method, Operation};
use gen_search::Family;

const MOST_SHOWN: usize = 6;

impl ResourceTest<'_, '_> {
    /// The unused operations that a search may try, and those at or below the resource's URL or its create's folder.
    pub(super) fn unused(&self) -> Vec<&Operation> {
        let analysis = &self.best.analysis;
        let family = self.context.options.searches.family(self.type_name);
        let mut prefixes = Vec::from_iter(self.object_path());
        prefixes.extend(family.as_ref().and_then(folder_of_create));
        let mut unused = Vec::new();
        for (index, operation) in analysis.api.operations.iter().enumerate() {
            let is_below_resource = prefixes
                .iter()
                .any(|prefix| operation.path.starts_with(prefix));
            let mut searchable = family.iter().flat_map(|family| family.operations());
            let is_near = is_below_resource || searchable.any(|member| member.index == index);
            let mut resources = analysis.model.resources.values();
            if is_near
                && !analysis.is_ignored(operation)
                && !resources.any(|resource| uses(analysis, resource, index))
            {
                unused.push(operation);
            }
        }
        unused
    }

    /// The path of the read, if it is the object's own, such as `/pets/{id}`.
    fn object_path(&self) -> Option<String> {
        let analysis = &self.best.analysis;
        let resource = analysis.model.resources.get(self.type_name)?;
        let read = analysis.documented(resource.operations.read.as_ref()?)?;
        read.path
            .ends_with(['}', '/'])
            .then(|| read.path.as_str().to_owned())
    }

    /// The first few unused operations as `METHOD /path`, writes first.
    pub(super) fn unused_calls(&self) -> Vec<String> {
        let mut unused_operations = self.unused();
        unused_operations.sort_by_key(|operation| operation.method == Method::Get);
        unused_operations
            .into_iter()
            .take(MOST_SHOWN)
            .map(Operation::call)
            .collect()
    }

    /// Marks a destroy without a delete as untried. Nothing proves that the API lacks one, so the mapping must say so.
    pub(super) fn flag_missing_delete(&self, outcome: &mut Outcome) -> Option<()> {
        let analysis = &self.best.analysis;
        let plan = self.test_plan()?;
        let cell = outcome.cells.get_mut(&(Step::Destroy, String::new()))?;
        if lacks_delete(analysis, &plan) && matches!(cell, Cell::NotApplicable(_)) {
            *cell = Cell::not_tried(
                "a destroy leaves the object on the server; name the operation that deletes it under `delete`, \
                 or confirm that there is none by setting `on_destroy` to `forget`",
            );
        }
        Some(())
    }
}

/// `/user/` for `POST /user/add`, whose siblings such as `/user/get` are there.
fn folder_of_create(family: &Family) -> Option<String> {
    let (folder, _) = family.create.path.rsplit_once('/')?;
    // `topic` has the words of the create's path without its verb. A folder such as `/api/` would match everything.
    let is_named_after_resource = folder.rsplit('/').next()?.starts_with(family.topic.last()?);
    is_named_after_resource.then(|| format!("{folder}/"))
}

//! Finds the documented operations near a resource that nothing uses. The report lists them.
//!
//! They also cast doubt on a check that "does not apply". If a change of `name` forces replacement while an unused
//! `POST /pets/{id}/rename` accepts `name`, the update check counts as not tried. So does the destroy of a resource
//! without a delete, until the mapping confirms that there is none.

use super::ResourceTest;
use super::proposals::lacks_delete;
use crate::body;
use crate::fix::derive::{Fix, is_stated};
use crate::fix::scope::uses;
use crate::outcome::{Cell, Outcome, Step};
use gen_input::openapi::{Method, Operation};
use gen_model::model::Attribute;
use gen_search::Family;

const MOST_SHOWN: usize = 6;

impl ResourceTest<'_, '_> {
    /// The unused operations that a search may try, and those at or below the resource's URL or its create's folder.
    fn unused(&self) -> Vec<&Operation> {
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

    /// If `fix` names an update operation, records for each argument whether its trial has ruled that operation out.
    pub(super) fn note_update(&mut self, fix: &Fix, outcome: &Outcome) {
        let Some(call) = update_of(fix) else {
            return;
        };
        // An operation that fails for one argument may be no update at all.
        let has_failed = outcome
            .failures()
            .any(|((step, _), _)| *step == Step::Update);
        // The create is tried as an upsert too, but only on a guess, so it casts no doubt on a replacement.
        let family = self.context.options.searches.family(self.type_name);
        let mut updates = family.iter().flat_map(|family| &family.updates);
        let is_documented_update = updates.any(|update| update.call() == call);
        let is_ruled_out = has_failed || !is_documented_update;

        let checks = self.best.outcome.cells.keys();
        for (_, path) in checks.filter(|(step, _)| *step == Step::Update) {
            let inconclusive = self.tried_updates.entry(path.clone()).or_default();
            if inconclusive.is_none() && !is_ruled_out {
                *inconclusive = Some(call.to_owned());
            }
        }
    }

    fn has_tried_update(&self, call: &str) -> bool {
        self.tried
            .iter()
            .any(|tried| update_of(&tried.fix) == Some(call))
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

    /// Marks a forced replacement as untried if an unused write accepts the argument, and no trial has ruled it out.
    pub(super) fn flag_unproven_replacements(&self, outcome: &mut Outcome) {
        let unused = self.unused();
        let Some(plan) = self.test_plan() else {
            return;
        };
        for ((step, path), cell) in &mut outcome.cells {
            if *step != Step::Update || !matches!(cell, Cell::NotApplicable(_)) {
                continue;
            }
            let Some(attribute) = plan.attribute(body::root(path)) else {
                continue;
            };
            // A change of the object's name or id rightly replaces it, and the user's own `replace` settles the question.
            let is_unconfirmed =
                plan.replaces(path) && !plan.is_key(path) && !is_stated(attribute, &["replace"]);
            if is_unconfirmed && let Some(write) = self.possible_update(path, attribute, &unused) {
                *cell = Cell::NotTried(format!(
                    "a change forces replacement, and the test could not show whether {write} stores it; \
                    name the operation that does under `update`, or confirm the replacement with `replace`"
                ));
            }
        }
    }

    /// An operation whose trial was inconclusive, or else an untried one whose body has the argument.
    fn possible_update(
        &self,
        path: &str,
        attribute: &Attribute,
        unused: &[&Operation],
    ) -> Option<String> {
        if let Some(Some(call)) = self.tried_updates.get(path) {
            return Some(call.clone());
        }
        let accepts_argument = |operation: &Operation| {
            let schema = operation.body().and_then(|body| body.schema.as_ref());
            schema.is_some_and(|schema| {
                self.best
                    .analysis
                    .api
                    .schema(schema)
                    .property(&attribute.request_property())
                    .is_some()
            })
        };
        unused
            .iter()
            .filter(|operation| accepts_argument(operation) && !creates_another(operation))
            .map(|operation| operation.call())
            .find(|call| !self.has_tried_update(call))
    }
}

/// The operation that the fix sets as `update`, such as `PUT /pets/{id}`.
fn update_of(fix: &Fix) -> Option<&str> {
    let (_, call) = fix.entries.iter().find(|(keys, _)| *keys == ["update"])?;
    call.as_str()
}

/// Whether it is a `POST` that returns 201, such as `POST /pets/{id}/clone`, and so is no update.
fn creates_another(operation: &Operation) -> bool {
    let mut statuses = operation
        .responses
        .iter()
        .map(|response| response.status.as_str());
    let first_success = statuses.find(|status| status.starts_with('2'));
    operation.method == Method::Post && first_success == Some("201")
}

/// `/user/` for `POST /user/add`, whose siblings such as `/user/get` are there.
fn folder_of_create(family: &Family) -> Option<String> {
    let (folder, _) = family.create.path.rsplit_once('/')?;
    // `topic` has the words of the create's path without its verb. A folder such as `/api/` would match everything.
    let is_named_after_resource = folder.rsplit('/').next()?.starts_with(family.topic.last()?);
    is_named_after_resource.then(|| format!("{folder}/"))
}

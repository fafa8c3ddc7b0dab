//! Marks the update check of an argument that forces replacement as not tried, if an unused operation might update it.
//!
//! If a change of `motto` forces replacement, its update check "does not apply". But if the unused `POST
//! /pets/{id}/edit` accepts `motto`, the user must name that operation or confirm the replacement, unless a trial has
//! ruled it out.

use super::ResourceTest;
use crate::body;
use crate::fix::derive::{Fix, is_stated};
use crate::outcome::{Cell, Outcome, Step};
use gen_input::openapi::{Method, Operation};
use gen_model::model::Attribute;

impl ResourceTest<'_, '_> {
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
            // A change of the object's name or id rightly replaces it, and the user's own `replace` settles the
            // question.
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
        if let Some(call) = self.inconclusive_updates.get(path) {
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

    /// If `fix` names an update operation that its trial has not ruled out, records it for each argument that has none
    /// yet.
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
        if has_failed || !is_documented_update {
            return;
        }

        let checks = self.best.outcome.cells.keys();
        for (_, path) in checks.filter(|(step, _)| *step == Step::Update) {
            self.inconclusive_updates
                .entry(path.clone())
                .or_insert_with(|| call.to_owned());
        }
    }

    fn has_tried_update(&self, call: &str) -> bool {
        self.tried
            .iter()
            .any(|tried| update_of(&tried.fix) == Some(call))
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

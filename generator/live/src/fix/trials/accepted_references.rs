//! Finds the `reference` lines for the targets that no page names yet.
//!
//! The test creates a shelf for the string `shelf`. If a read then shows its key, and the server refuses the key of a
//! deleted shelf, `--fix` writes `shelf: {reference: shelf.id}`, so that the page names the target too. After only the
//! first, a note suggests the line.

use super::ResourceTest;
use crate::body;
use crate::fix::derive::Fix;
use crate::fix::experiment::rejects_missing_target;
use crate::outcome::Step;
use crate::plan::TestPlan;
use tfsdk_conventions::id;

impl ResourceTest<'_, '_> {
    /// They change no request, so they get no trial.
    pub(super) async fn accepted_references(&mut self) -> Vec<Fix> {
        let Some(test_plan) = self.test_plan() else {
            return Vec::new();
        };
        let mut fixes = Vec::new();
        for path in test_plan.references.keys() {
            let Some(mut fix) = self.reference_line(&test_plan, path) else {
                continue;
            };
            if self.is_stopped()
                || !self.has_stored_target(&test_plan, path)
                || !self.may_add_without_trial(&fix)
            {
                continue;
            }
            if self.checks_target(path).await {
                fix.evidence += ", and not that of a deleted one";
                fixes.push(fix);
            } else {
                fix.evidence += ", but may take any value";
                let note = self.suggestion(&fix);
                self.best.outcome.note(note);
            }
        }
        fixes
    }

    async fn checks_target(&self, path: &str) -> bool {
        let analysis = &self.best.analysis;
        let Ok(test_plans) = self.context.test_plans(analysis, self.type_name) else {
            return false;
        };
        let may_create = !self.context.effort.is_quick
            && self.best.outcome.is_proven(Step::Destroy, "")
            && self.may_start_trial();
        may_create
            && Box::pin(rejects_missing_target(
                self.context,
                analysis,
                &test_plans,
                path,
            ))
            .await
    }

    /// Whether a read has shown the key of a test object, and no value of the overrides, in the argument.
    fn has_stored_target(&self, test_plan: &TestPlan, path: &str) -> bool {
        let outcome = &self.best.outcome;
        let steps = [Step::Create, Step::Update];
        !test_plan.is_overridden(path)
            && test_plan.pair(path).is_none()
            && steps.iter().any(|step| outcome.is_proven(*step, path))
            && !steps.iter().any(|step| outcome.has_failed(*step, path))
    }

    /// `None` if the page has a target already, if the mapping denies one, or if the value proves none.
    fn reference_line(&self, test_plan: &TestPlan, path: &str) -> Option<Fix> {
        let (model, used) = (&self.best.analysis.model, test_plan.references.get(path)?);
        let address = used.address(path);
        let mut published = model.references_of(self.type_name);
        let is_decided = published.any(|(own, _)| body::is_within(own, &address))
            || model
                .resources
                .get(self.type_name)?
                .denies_reference(&address);
        // A path parameter may come from any object that has it too.
        if is_decided || used.is_placeholder || used.is_parent {
            return None;
        }
        // A server that takes a quota's `limit` for the `limit` of a pool has only taken a number.
        let target = model.resources.get(&used.type_name)?;
        let is_key = target.import.contains(&used.attribute)
            || id::OPAQUE.contains(&used.attribute.as_str())
            || id::is_name(&used.attribute);
        if !is_key {
            return None;
        }
        let (name, key) = (model.without_prefix(&used.type_name), &used.attribute);
        let evidence = format!("the server has stored the `{key}` of a new `{name}`");
        Some(Fix::attribute(
            &address,
            "reference",
            format!("{name}.{key}"),
            &evidence,
        ))
    }
}

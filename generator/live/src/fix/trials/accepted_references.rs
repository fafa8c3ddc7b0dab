//! Finds the `reference` lines for the targets that no page names yet, once the server has accepted their ids.
//!
//! The test creates a shelf for the string `shelf`. If a read then shows its key, `--fix` writes
//! `shelf: {reference: shelf.id}`, so that the page names the target too.

use super::{Kind, Line, ResourceTest};
use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::Step;
use crate::plan::TestPlan;
use tfsdk_conventions::id;

impl ResourceTest<'_, '_> {
    /// They change no request, so they get no trial.
    pub(super) fn accepted_references(&self) -> Vec<Fix> {
        if self.is_stopped() {
            return Vec::new();
        }
        let Some(test_plan) = self.test_plan() else {
            return Vec::new();
        };
        let mut fixes = Vec::new();
        for path in test_plan.references.keys() {
            if self.has_stored_target(&test_plan, path) {
                fixes.extend(self.reference_line(&test_plan, path));
            }
        }
        let fixer = self.fixer.borrow();
        fixes.retain(|fix| fixer.may_write() && fixer.can_add(self.type_name, fix));
        drop(fixer);
        let mut lines = self.best.lines.clone();
        lines.extend(
            fixes
                .iter()
                .map(|fix| Line::new(fix.clone(), Kind::Observed)),
        );
        if fixes.is_empty() || self.rebuild(&lines).is_none() {
            return Vec::new();
        }
        fixes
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
        let evidence = format!("the server has accepted the `{key}` of a new `{name}`");
        Some(Fix::attribute(
            &address,
            "reference",
            format!("{name}.{key}"),
            &evidence,
        ))
    }
}

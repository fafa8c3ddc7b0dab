//! Keeps a line that replaces the update from ending the changes that only the old update made.
//!
//! ```text
//! PATCH /zones/7 {"kind": "Master"}   422, and 204 with `PUT`: the search proposes that
//! PATCH /zones/7 {"rrsets": […]}      the test has no valid value, so it cannot see that only this stores them
//! ```
//!
//! A trial compares only the arguments that the test can change. The others are *unproven*:
//!
//! | The old update | With unproven arguments, the line |
//! | --- | --- |
//! | Has returned 404, 405 or 501, and stored nothing | Is written |
//! | Is the same operation, and has stored nothing with its own key, envelope and body | Is written |
//! | Is another operation that takes single arguments | Also has it under `then`, for those arguments |
//! | Any other | Is only suggested |

use super::{Line, ResourceTest};
use crate::body;
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::{Outcome, Step};
use crate::plan::{TestPlan, is_argument, is_stated};
use gen_lower::report::Analysis;
use gen_model::model::{Body, Operation, Sent};
use serde_json::json;
use std::collections::BTreeSet;

/// The statuses of an operation that the server does not have.
const MISSING: [u16; 3] = [404, 405, 501];

/// What the lifecycles have shown of the update in the user's mapping, from the least to the most telling.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OldUpdate {
    Unproven,
    Missing,
    Working,
}

impl ResourceTest<'_, '_> {
    pub(super) fn note_old_update(&self, analysis: &Analysis, outcome: &Outcome) {
        let original = &self.fixer.borrow().analysis;
        if update_of(analysis, self.type_name) != update_of(original, self.type_name) {
            return;
        }
        let has_stored = outcome.cells.keys().any(|(step, path)| {
            *step == Step::Update && !path.is_empty() && outcome.is_proven(*step, path)
        });
        let is_missing = outcome.failures().any(|((step, _), failure)| {
            let status = failure.rejection().map(|rejection| rejection.status);
            *step == Step::Update && status.is_some_and(|status| MISSING.contains(&status))
        });
        let seen = if has_stored {
            OldUpdate::Working
        } else if is_missing {
            OldUpdate::Missing
        } else {
            OldUpdate::Unproven
        };
        self.old_update.update(|known| known.max(seen));
    }

    /// Completes the lines for the update with a follow-up for the unproven arguments, or else objects to them.
    pub(super) async fn check_replaced_update(&mut self) {
        let Some((old, unproven)) = self.unproven_by_new_update() else {
            return;
        };
        let names = format!("`{}`", unproven.join("`, `"));
        if self.keep_as_follow_up(&old, &unproven, &names).await {
            return;
        }
        let objection = format!(
            "no update with it has stored {names}, which {} may have changed",
            old.call()
        );
        for (fix, known) in &mut self.objections {
            if is_for_update(fix) {
                known.get_or_insert_with(|| objection.clone());
            }
        }
    }

    /// The old update, and its unproven top-level arguments. `None` if the best lines put none at risk.
    fn unproven_by_new_update(&self) -> Option<(Operation, Vec<String>)> {
        let fixer = self.fixer.borrow();
        let has_line = self.best.lines.iter().any(|line| is_for_update(&line.fix));
        if !has_line || fixer.is_assumed(self.type_name) {
            return None;
        }
        let before = self
            .context
            .planner(&fixer.analysis)
            .test_plan(self.type_name)?;
        let after = self.test_plan()?;
        let old = before.resource.operations.update.as_ref()?;
        let new = after.resource.operations.update.as_ref()?;
        let may_have_worked = match self.old_update.get() {
            OldUpdate::Missing => false,
            OldUpdate::Unproven => old.call() != new.call(),
            OldUpdate::Working => true,
        };
        if !may_have_worked || sends_alike(old, new) {
            return None;
        }
        let rows = before.rows();
        let roots: BTreeSet<&str> = rows.iter().map(|row| body::root(row)).collect();
        let unproven: Vec<String> = roots
            .into_iter()
            .filter(|name| is_in_update(&before, name) && self.is_unproven(&after, name))
            .map(str::to_owned)
            .collect();
        (!unproven.is_empty()).then(|| (old.clone(), unproven))
    }

    fn is_unproven(&self, test_plan: &TestPlan, name: &str) -> bool {
        let outcome = &self.best.outcome;
        // Another line has decided that no update of the resource's own changes it.
        let is_left_out = test_plan.attribute(name).is_none_or(|attribute| {
            !is_argument(attribute)
                || attribute.sent == Sent::Never
                || is_stated(attribute, &["replace"])
        });
        let mut follow_ups = test_plan.resource.operations.then.iter();
        let has_follow_up =
            follow_ups.any(|then| then.when.is_after_update() && then.carried().contains(&name));
        let is_stored = outcome.cells.keys().any(|(step, path)| {
            // For a value that no read returns, an accepted update is all the proof that either operation has.
            let is_accepted = outcome.unreturned.contains(path) && !outcome.has_failed(*step, path);
            let has_worked = outcome.is_proven(*step, path) || is_accepted;
            *step == Step::Update && body::root(path) == name && has_worked
        });
        !is_left_out && !has_follow_up && !is_stored
    }

    /// Adds the old update under `then` to the line that names the new one. Returns whether no check is worse with that.
    async fn keep_as_follow_up(
        &mut self,
        old: &Operation,
        unproven: &[String],
        names: &str,
    ) -> bool {
        let mut lines = self.best.lines.clone();
        let Some(index) = lines.iter().position(|line| names_update(&line.fix)) else {
            return false;
        };
        if !takes_single_arguments(old) {
            return false;
        }
        // It goes last, because another line may set the whole list of `then`.
        let line = lines.remove(index);
        let follow_up = json!({"when": "update", "call": old.call(), "body": unproven});
        let mut fix = line.fix.clone().and(&["then", "-"], follow_up);
        fix.evidence += &format!("; no test has shown that it stores {names}");
        let judged = (fix.clone(), self.objection(&line.fix));
        lines.push(Line { fix, ..line });

        let purpose = "with the old update for some arguments";
        let Some(trial) = self.run_trial(lines, Scope::Whole, purpose).await else {
            return false;
        };
        let resource = trial.analysis.model.resources.get(self.type_name);
        let mut follow_ups = resource
            .iter()
            .flat_map(|resource| &resource.operations.then);
        let is_kept = follow_ups.any(|then| sends_alike(old, &then.call));
        if !is_kept || trial.loss(&self.best).is_some() {
            return false;
        }
        self.best = trial;
        self.objections.push(judged);
        true
    }
}

fn update_of<'a>(analysis: &'a Analysis, type_name: &str) -> Option<&'a Operation> {
    let resource = analysis.model.resources.get(type_name)?;
    resource.operations.update.as_ref()
}

fn is_for_update(fix: &Fix) -> bool {
    let mut first_keys = fix.entries.iter().filter_map(|(keys, _)| keys.first());
    first_keys.any(|key| key == "update")
}

fn names_update(fix: &Fix) -> bool {
    let mut entries = fix.entries.iter();
    entries.any(|(keys, _)| *keys == ["update"] || *keys == ["update", "call"])
}

fn is_in_update(test_plan: &TestPlan, name: &str) -> bool {
    let is_in_body = test_plan
        .attribute(name)
        .is_some_and(|attribute| attribute.sent != Sent::Never);
    is_in_body && test_plan.is_updated(name) && !test_plan.is_key(name)
}

fn takes_single_arguments(update: &Operation) -> bool {
    matches!(update.body, Body::ByMethod | Body::Changed | Body::Only(_))
        && !update.sends_full_object()
}

/// Whether both send a changed argument to the same place in the same way. A larger body only has more beside it.
fn sends_alike(old: &Operation, new: &Operation) -> bool {
    let has_own_layout =
        |operation: &Operation| matches!(operation.body, Body::JsonPatch | Body::Fixed(_));
    let is_laid_out_alike = old.body == new.body || !(has_own_layout(old) || has_own_layout(new));
    old.call() == new.call()
        && old.path_parameters == new.path_parameters
        && old.wraps == new.wraps
        && old.media_type == new.media_type
        && old.mask == new.mask
        && is_laid_out_alike
}

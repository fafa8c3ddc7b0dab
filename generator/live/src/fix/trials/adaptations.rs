//! Keeps the mapping lines that spare the provider an *adaptation*: a further request, with which the runtime works
//! around a server that rejects or ignores the planned one. No check fails without these lines, so only `--fix` looks
//! for them, as its last step.
//!
//! | The provider has had to | Line that makes its first request work |
//! | --- | --- |
//! | Send `""` after the server rejected null | `clear: send_empty` |
//! | Repeat a partial update with more arguments | `update.body: full` or `echo` |
//! | Send an update, because the create ignored a value | That update under `then`, with `when: create` |
//! | Leave out a response property that it first sent back | `undocumented` and `computed` for that property |
//! | Conclude from the list that a 403 means a deleted object, and warn | `gone` |
//!
//! The lines for the body and for `gone` come from `derive`. The modules `effect` and `harmful` judge them, and ask
//! `ends_adaptation` whether they help.

use super::describe::describe;
use super::{Kind, Line, Need, ResourceTest};
use crate::body;
use crate::fix::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::outcome::{OF_REMOVAL, Outcome, Step};
use crate::plan::TestPlan;
use gen_model::{model, naming};
use serde_json::{Value as Json, json};
use tfsdk_rest::observe::Adaptation;

/// The adaptations to a server that needs more than the changed arguments in an update.
pub(super) const OF_PARTIAL_BODY: &[Adaptation] = &[
    Adaptation::AddDemanded,
    Adaptation::ResendIgnored,
    Adaptation::RestoreReset,
    Adaptation::RestoreEmpty,
    Adaptation::RepeatUnchanged,
];

impl ResourceTest<'_, '_> {
    /// Whether an adaptation that the line should avoid occurred `without` it, and not `with` it. It does not count
    /// if, with the line, the write of one argument has erased another.
    pub(super) fn ends_adaptation(&self, fix: &Fix, with: &Outcome, without: &Outcome) -> bool {
        self.fixer.borrow().may_write()
            && self.is_adapted(fix, without)
            && !self.is_adapted(fix, with)
            && !with.has_overwritten()
    }

    /// Whether `outcome` has an adaptation that the line should avoid. A line for a removal concerns only its own argument.
    fn is_adapted(&self, fix: &Fix, outcome: &Outcome) -> bool {
        if fix.value_of("gone").is_some() {
            return outcome.is_absence_guessed;
        }
        let avoided = self.avoided_by(fix).iter();
        let mut occurrences = avoided.filter_map(|adaptation| outcome.adaptations.get(adaptation));
        match fix.attribute_path() {
            Some(path) if fix.states_removal() => occurrences.any(|paths| paths.contains(path)),
            _ => occurrences.next().is_some(),
        }
    }

    /// The adaptations that the line avoids, because the first request then has what they would send.
    fn avoided_by(&self, fix: &Fix) -> &'static [Adaptation] {
        // A full body overwrites more, so one argument that needs another does not justify it.
        let needs_whole_body = self.table.needs_whole_body || self.table.erases_omitted;
        // The key `-` appends to a list, here to `then`.
        let follow_up = fix.value_of("-");
        if fix.states_removal() {
            OF_REMOVAL
        } else if needs_whole_body && (fix.sets("body", "full") || fix.sets("body", "echo")) {
            OF_PARTIAL_BODY
        } else if follow_up.is_some_and(|then| then["when"] == "create") {
            &[Adaptation::CompleteCreate]
        } else if fix.value_of("computed").is_some() {
            &[Adaptation::DropNamedProperty]
        } else {
            &[]
        }
    }

    /// Tries the lines for the remaining adaptations together. If only some end theirs, it tries those again.
    ///
    /// The budget does not apply: the next run would find these lines, and change a mapping that has already passed.
    pub(super) async fn try_ending_adaptations(&mut self) {
        let mut fixes = self.lines_for_adaptations();
        while !fixes.is_empty() {
            let new_lines = Vec::from_iter(
                fixes
                    .iter()
                    .map(|fix| Line::new(fix.clone(), Kind::Proposed)),
            );
            let lines = [self.best.lines.clone(), new_lines.clone()].concat();
            let Some(trial) = self
                .run_trial(lines, Scope::Whole, "with fixes that avoid retries")
                .await
            else {
                return;
            };
            // A check that was proven before, and that the new lines may have lost, rejects them all.
            if let Some(lost_check) = trial.loss(&self.best).cloned() {
                for line in &new_lines {
                    self.note_unhelpful(line, describe(&trial.outcome, &lost_check));
                }
                return;
            }
            fixes.retain(|fix| {
                self.ends_adaptation(fix, &trial.outcome, &self.best.outcome)
                    || self.has_become_evident(fix, &trial.outcome)
            });
            if fixes.len() == new_lines.len() {
                self.best = trial;
                self.tried.retain(|tried| !fixes.contains(&tried.fix));
                // `Presumed` keeps a line although no check has failed without it.
                for fix in &fixes {
                    self.set_need(fix, Need::Presumed);
                }
                return;
            }
        }
    }

    fn lines_for_adaptations(&self) -> Vec<Fix> {
        let (fixer, outcome) = (self.fixer.borrow(), &self.best.outcome);
        if outcome.adaptations.is_empty() || !fixer.may_write() || self.context.effort.is_quick {
            return Vec::new();
        }
        let Some(test_plan) = self.test_plan() else {
            return Vec::new();
        };
        let mut fixes = derive::removal_lines(&self.table, &self.best.analysis, &test_plan);
        let mut shown = shown_clearings(&test_plan, outcome);
        shown.retain(|new| fixes.iter().all(|fix| !fix.overlaps(new)));
        fixes.extend(shown);
        fixes.extend(follow_up_of_create(&test_plan, outcome));
        fixes.extend(
            outcome
                .refused_properties
                .iter()
                .filter_map(|name| computed_attribute(name)),
        );
        fixes.retain(|fix| {
            !self.has_had_its_trial(fix)
                && self.is_adapted(fix, outcome)
                && fixer.can_add(self.type_name, fix)
                && self.objection(fix).is_none()
        });
        fixes
    }

    /// Whether an earlier step has rejected the line or set it aside. That does not count if another line has mended
    /// its argument: a list's `clear` shows no effect while the list fails for its order.
    fn has_had_its_trial(&self, fix: &Fix) -> bool {
        let set_aside = self.set_aside.iter().find(|line| line.fix == *fix);
        if set_aside.is_some_and(|line| line.kind == Kind::Advice) {
            return true;
        }
        let is_tried = self.tried.iter().any(|tried| tried.fix == *fix);
        (set_aside.is_some() || is_tried) && !self.is_argument_mended(fix)
    }

    fn is_argument_mended(&self, fix: &Fix) -> bool {
        let path = fix.attribute_path();
        let mut kept = self.best.lines.iter();
        path.is_some() && kept.any(|line| line.fix.attribute_path() == path)
    }

    /// Whether `evident` would have kept this line for a removal, had its argument been mended earlier. One apply
    /// removes many arguments, so an adaptation for another may remain.
    fn has_become_evident(&self, fix: &Fix, with: &Outcome) -> bool {
        let is_removed = |path| with.is_proven(Step::Remove, path);
        fix.states_removal()
            && self.is_argument_mended(fix)
            && fix.attribute_path().is_some_and(is_removed)
    }
}

/// The line for each argument that the provider has removed only at a later attempt. The experiment lacks some of the
/// provider's ways, such as `{}` for a free-form object.
fn shown_clearings(test_plan: &TestPlan, outcome: &Outcome) -> Vec<Fix> {
    let line = |(path, sent): (&String, &Json)| {
        let is_open = !derive::is_stated(
            test_plan.attribute(path)?,
            &["clear", "default", "computed"],
        );
        let is_json = test_plan.attribute(path)?.kind == model::Kind::Json;
        let (key, how, evidence) = match sent {
            Json::Null => ("clear", "send_null", "null clears it on the server"),
            // A JSON string has no empty value of its own.
            Json::Object(_) if is_json => (
                "default",
                "{}",
                "only an empty object clears it on the server",
            ),
            Json::Bool(_) | Json::Number(_) => return None,
            _ => (
                "clear",
                "send_empty",
                "an empty value clears it on the server",
            ),
        };
        let has_worked = body::is_empty(sent) && outcome.is_proven(Step::Remove, path);
        (is_open && has_worked).then(|| Fix::attribute(path, key, how, evidence))
    };
    outcome.clearings.iter().filter_map(line).collect()
}

/// The line that sends the update after each create. `None` if a create check has failed: the provider's own update after
/// the create has then not stored all that the create ignored.
fn follow_up_of_create(test_plan: &TestPlan, outcome: &Outcome) -> Option<Fix> {
    if outcome
        .failures()
        .any(|((step, _), _)| step.check() == Step::Create)
    {
        return None;
    }
    let update = test_plan.resource.operations.update.as_ref()?;
    let then = json!({"when": "create", "call": update.call()});
    Some(Fix::new(
        &["then", "-"],
        then,
        "a create ignores a value that an update stores",
    ))
}

/// Declares an undocumented property of responses, so that updates no longer send it back.
fn computed_attribute(property: &str) -> Option<Fix> {
    let name = naming::attribute(property).ok()?;
    let evidence = "the server rejects an update that sends it back";
    let mut fix = Fix::attribute(&name, "undocumented", true, evidence)
        .and(&["attributes", &name, "computed"], true);
    if name != property {
        fix = fix.and(&["attributes", &name, "from"], property);
    }
    Some(fix)
}

//! Summarises the recorded checks of one resource, with the reasons for which the overrides waive some.

use super::{Grade, OBJECT, Record};
use crate::plan::{Rule, Rules};
use gen_model::model::Provider;
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RecordedVerdict {
    #[default]
    Untested,
    /// The record lacks it, and the overrides skip it.
    Skipped,
    /// Nothing has failed, and a check was not tried.
    Incomplete,
    Failed,
    Passed,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Summary {
    pub verdict: RecordedVerdict,
    /// The parts of the resource that have changed since its test.
    pub stale: Vec<&'static str>,
    pub failures: Vec<RecordedCheck>,
    pub untried: Vec<RecordedCheck>,
    pub waived: Vec<Waiver>,
    /// Why the resource is skipped, or all of its failures are waived.
    pub waiver: Option<String>,
}

#[derive(Clone, Debug, Serialize)]
pub struct RecordedCheck {
    /// Empty for a step of the whole object.
    pub argument: String,
    pub check: String,
}

#[derive(Clone, Debug, Serialize)]
pub struct Waiver {
    pub argument: String,
    pub check: String,
    /// Empty if the overrides no longer give one.
    pub reason: String,
}

impl Record {
    /// Leaves `stale` empty, because that depends on the code of hooks.
    pub fn summary(&self, model: &Provider, type_name: &str, overrides: &Json) -> Summary {
        let entry = &overrides["resources"][type_name];
        let skip = reason(entry["skip"].as_str());
        let mut summary = Summary::default();
        let Some(rows) = self.resources.get(type_name) else {
            if skip.is_some() {
                summary.verdict = RecordedVerdict::Skipped;
            }
            summary.waiver = skip;
            return summary;
        };
        // The live test reports malformed rules. Here they only waive nothing.
        let rules = Rules::parse(overrides).unwrap_or_default();
        let rules = rules.by_argument(model, type_name);
        for (row, grades) in rows {
            let argument = if row == OBJECT { "" } else { row.as_str() };
            for (check, grade) in grades {
                let of_rule = rules.get(row).and_then(|rule| reason_of_rule(rule, check));
                let of_step = reason(entry["not_applicable"][check].as_str());
                let recorded = RecordedCheck {
                    argument: argument.to_owned(),
                    check: check.clone(),
                };
                summary.add(recorded, *grade, of_rule.or(of_step));
            }
        }
        summary.verdict = summary.verdict_of_checks();
        if summary.verdict == RecordedVerdict::Failed {
            summary.waiver = skip.or_else(|| summary.reasons_for_failures());
        }
        summary
    }
}

impl Summary {
    fn add(&mut self, recorded: RecordedCheck, grade: Grade, reason: Option<String>) {
        let is_waived = match grade {
            Grade::Proven => false,
            Grade::Accepted => true,
            Grade::Failed | Grade::Untried | Grade::NotApplicable => reason.is_some(),
        };
        if is_waived {
            self.waived.push(Waiver {
                argument: recorded.argument.clone(),
                check: recorded.check.clone(),
                reason: reason.unwrap_or_default(),
            });
        }
        match grade {
            Grade::Failed => self.failures.push(recorded),
            Grade::Untried => self.untried.push(recorded),
            Grade::Accepted | Grade::NotApplicable | Grade::Proven => {}
        }
    }

    fn verdict_of_checks(&self) -> RecordedVerdict {
        if !self.failures.is_empty() {
            RecordedVerdict::Failed
        } else if !self.untried.is_empty() {
            RecordedVerdict::Incomplete
        } else {
            RecordedVerdict::Passed
        }
    }

    /// `None` if a failure has no reason.
    fn reasons_for_failures(&self) -> Option<String> {
        let mut reasons = BTreeSet::new();
        for failure in &self.failures {
            let waiver = self.waived.iter().find(|waiver| {
                waiver.argument == failure.argument && waiver.check == failure.check
            })?;
            reasons.insert(waiver.reason.as_str());
        }
        Some(reasons.into_iter().collect::<Vec<_>>().join("; "))
    }
}

fn reason_of_rule(rule: &Rule, check: &str) -> Option<String> {
    let text = rule.accept.get(check).or(rule.skip.as_ref());
    reason(text.map(String::as_str))
}

fn reason(text: Option<&str>) -> Option<String> {
    let text = text?.trim();
    (!text.is_empty()).then(|| text.to_owned())
}

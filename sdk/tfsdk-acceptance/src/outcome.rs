//! The result of a test, step by step.

use crate::Step;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt;

/// The kind of a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// The mock or the provider did not start.
    Setup,
    /// The test's configuration does not pass validation.
    InvalidConfiguration,
    /// A request violates the document.
    InvalidRequest,

    /// The provider reported an error.
    ProviderError,
    /// The provider broke a rule of Terraform's protocol.
    ProtocolViolation,
    /// The plan, or the result of a data source, is not the one that the step expects.
    UnexpectedPlan,
    /// The object can still be read after it was destroyed, or a value after it was removed.
    NotDestroyed,
    /// The time limit was reached.
    Timeout,
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// Why a step failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Failure {
    /// The kind.
    pub cause: Cause,
    /// What was observed.
    pub detail: String,
}

impl Cause {
    pub(crate) fn with(self, detail: impl ToString) -> Failure {
        Failure {
            cause: self,
            detail: detail.to_string(),
        }
    }
}

impl From<tfsdk_testing::Failure> for Failure {
    fn from(failure: tfsdk_testing::Failure) -> Self {
        match failure {
            tfsdk_testing::Failure::Violations(_) => Cause::ProtocolViolation.with(failure),
            tfsdk_testing::Failure::Errors(messages) => {
                let errors = messages.iter().filter(|message| message.is_error);
                let errors: Vec<_> = errors
                    .map(|error| format!("{}: {}", error.summary, error.detail))
                    .collect();
                Cause::ProviderError.with(errors.join("\n"))
            }
            _ => Cause::ProviderError.with(failure),
        }
    }
}

/// The result of one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// It ran, and its checks hold.
    Passed,
    /// It did not run, for this reason.
    NotApplicable(String),
    /// It failed, so later steps did not run.
    Failed(Failure),
}

/// The result of one test.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Outcome {
    /// Why no step ran, or the test could not judge one.
    pub skipped: Option<String>,
    /// The steps that were reached.
    pub steps: BTreeMap<Step, Verdict>,
    /// What the mock received, as in `POST /pets 201`.
    pub requests: Vec<String>,
    /// What the mock stored after each step.
    #[serde(skip)]
    pub stored: BTreeMap<Step, BTreeMap<String, serde_json::Value>>,
}

impl Outcome {
    /// The step that failed.
    pub fn failure(&self) -> Option<(Step, &Failure)> {
        self.steps.iter().find_map(|(step, verdict)| match verdict {
            Verdict::Failed(failure) => Some((*step, failure)),
            _ => None,
        })
    }

    /// The step and the cause of the failure, as in `create: invalid-request`.
    pub fn signature(&self) -> Option<String> {
        self.failure()
            .map(|(step, failure)| format!("{step}: {}", failure.cause))
    }

    /// One line for everything that did not pass.
    pub fn remarks(&self) -> Vec<String> {
        let steps = self.steps.iter();
        let steps = steps.filter_map(|(step, verdict)| remark(step, verdict));
        self.skipped
            .iter()
            .map(|reason| format!("SKIPPED: {reason}"))
            .chain(steps)
            .collect()
    }
}

pub(crate) fn remark(step: &impl fmt::Display, verdict: &Verdict) -> Option<String> {
    match verdict {
        Verdict::Passed => None,
        Verdict::NotApplicable(reason) => Some(format!("{step} does not apply: {reason}")),
        Verdict::Failed(Failure { cause, detail }) => Some(format!("{step}: {cause}: {detail}")),
    }
}

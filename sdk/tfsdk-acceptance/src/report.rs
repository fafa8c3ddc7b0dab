//! The result of a test with its checks.

use crate::outcome::remark;
use crate::{Check, Failure, Outcome, Verdict};
use serde::ser::{Serialize, SerializeStruct, Serializer};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// An [`Outcome`] with the results of the checks. It serialises like one that has them among its steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// The steps of the case.
    pub outcome: Outcome,
    /// The checks that were reached.
    pub checks: BTreeMap<Check, Verdict>,
    /// The objects on a real server that could not be destroyed.
    pub remaining: Vec<String>,
    /// What the request lacked, if the test failed at an invalid one.
    pub lacks: Vec<openapi_mock::Lack>,
    /// What the mapping states about the server. A pass rests on those without an obstacle, and does not cover the others.
    pub statements: Vec<openapi_mock::Statement>,
    /// The failure on the mock that follows the mapping, if this is the failure on the one that does not.
    #[doc(hidden)]
    pub as_stated: Option<Box<Report>>,
    /// Whether the test failed because the provider changed or deleted somebody else's object.
    #[doc(hidden)]
    pub is_harmful: bool,
    /// Whether the document forbids the generated values of the create, so that the test has looked for others.
    #[doc(hidden)]
    pub has_amended_create: bool,
    /// Why the provider has declined to send a write, if that is the failure. Known only of one inside this process.
    #[doc(hidden)]
    pub stop: Option<tfsdk_rest::observe::Stop>,
    /// The values that the document forbids in the step that failed.
    pub(crate) offences: Vec<openapi_mock::origin::Offence>,
    /// Whether the test failed at a generated value, and found no valid one.
    pub(crate) lacks_valid_value: bool,
    /// Whether `remove` did not run because the provider rejects its configuration.
    pub(crate) has_invalid_removal: bool,
}

impl Report {
    /// The report of a test that did not run.
    pub fn skipped(reason: &str) -> Self {
        let mut report = Self::default();
        report.outcome.skipped = Some(reason.to_owned());
        report
    }

    /// The same report with a skip in place of its failure. `excuse` says why the mock cannot judge that.
    #[doc(hidden)]
    #[must_use]
    pub fn excused(self, excuse: &str) -> Self {
        crate::origin::skip(self, excuse)
    }

    /// The steps and then the checks, by name.
    pub fn verdicts(&self) -> impl Iterator<Item = (String, &Verdict)> {
        let steps = self.outcome.steps.iter();
        let checks = self.checks.iter();
        (steps.map(|(step, verdict)| (step.to_string(), verdict)))
            .chain(checks.map(|(check, verdict)| (check.to_string(), verdict)))
    }

    /// The step or check that failed.
    pub fn failure(&self) -> Option<(String, &Failure)> {
        self.verdicts().find_map(|(name, verdict)| match verdict {
            Verdict::Failed(failure) => Some((name, failure)),
            _ => None,
        })
    }

    /// The step or check and the cause of the failure, as in `remove: not-destroyed`.
    pub fn signature(&self) -> Option<String> {
        self.failure()
            .map(|(name, failure)| format!("{name}: {}", failure.cause))
    }

    /// One line for everything that did not pass.
    pub fn remarks(&self) -> Vec<String> {
        let mut remarks = self.outcome.remarks();
        let checks = self.checks.iter();
        remarks.extend(checks.filter_map(|(check, verdict)| remark(check, verdict)));
        remarks.extend(self.remaining.iter().cloned());
        remarks.extend(self.unfollowed());
        remarks
    }

    /// One line for each statement that the mock has followed, if the test has passed.
    pub fn followed(&self) -> Vec<String> {
        let has_passed = self.outcome.skipped.is_none() && self.failure().is_none();
        let all = self.statements.iter();
        let followed = all.filter(|one| has_passed && one.obstacle.is_none());
        Vec::from_iter(followed.map(|one| format!("{}: {}", one.key, one.text)))
    }

    /// One line for each obstacle, with the keys of the statements that it keeps the mock from following.
    pub fn unfollowed(&self) -> Vec<String> {
        let mut keys = BTreeMap::<_, BTreeSet<_>>::new();
        for statement in &self.statements {
            if let Some(obstacle) = &statement.obstacle {
                keys.entry(obstacle)
                    .or_default()
                    .insert(statement.key.as_str());
            }
        }
        let lines = keys.into_iter().map(|(obstacle, keys)| {
            format!(
                "not followed ({}): {obstacle}",
                Vec::from_iter(keys).join(", ")
            )
        });
        lines.collect()
    }
}

impl Serialize for Report {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut fields = serializer.serialize_struct("Report", 3)?;
        fields.serialize_field("skipped", &self.outcome.skipped)?;
        fields.serialize_field("steps", &self.verdicts().into_map::<BTreeMap<_, _>>())?;
        fields.serialize_field("requests", &self.outcome.requests)?;
        if !self.statements.is_empty() {
            fields.serialize_field("mapping", &self.statements)?;
        }
        fields.end()
    }
}

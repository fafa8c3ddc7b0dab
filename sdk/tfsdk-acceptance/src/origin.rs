//! Decides whether a failure on the mock is the provider's, by the origin of the offending value or response.
//!
//! | Origin | Result |
//! | --- | --- |
//! | The test's generated values | `amend` replaces the value, and the test is repeated. Without a valid one, a skip |
//! | The mock, which has made it up | A skip |
//! | The mapping, which overrules the document there, or has an expression | A skip |
//! | The mock's guess at the operations | A skip, if the test passes with the provider's guess |
//! | The provider, or the owner's overrides | A failure |

use crate::{Cause, Check, Report, Verdict};
use openapi_mock::description::{Departure, Scope};
use openapi_mock::origin::Origin;

const NEEDS_LIVE_TEST: &str = "needs a live test (`--live`), because";

/// Whether the provider has done what no origin excuses: harmed somebody else's object, or ignored a failed task.
pub(crate) fn is_inexcusable(report: &Report) -> bool {
    let failed_task = report.checks.get(&Check::FailedTask);
    report.is_harmful || matches!(failed_task, Some(Verdict::Failed(_)))
}

/// Why the failure is not the provider's, as a clause.
pub(crate) fn excuse(report: &Report, departures: &[Departure]) -> Option<String> {
    let (step, failure) = report.failure()?;
    match failure.cause {
        _ if report.lacks_valid_value => {
            Some("the test has no valid value; give one in the overrides".to_owned())
        }
        Cause::InvalidRequest => of_request(report),
        _ if rests_on_responses(failure.cause) => of_responses(&step, failure.cause, departures),
        _ => None,
    }
}

/// Whether other responses might have prevented a failure.
fn rests_on_responses(cause: Cause) -> bool {
    matches!(
        cause,
        Cause::ProviderError | Cause::UnexpectedPlan | Cause::NotDestroyed | Cause::Timeout
    )
}

/// Whether the failure may come from the mock's guess at what each operation does.
pub(crate) fn may_be_misread(report: &Report) -> bool {
    let cause = report.failure().map(|(_, failure)| failure.cause);
    // A second test would only wait as long.
    let is_quick = cause != Some(Cause::Timeout);
    cause.is_some_and(rests_on_responses) && is_quick
}

/// One offence of the provider makes the request its fault.
fn of_request(report: &Report) -> Option<String> {
    let excuses = report.offences.iter().map(|offence| match &offence.origin {
        Origin::Mock => {
            Some("the mock has made up a value that is invalid in a request".to_owned())
        }
        Origin::Mapping(key) => Some(unfollowed(key)),
        Origin::Client => None,
    });
    excuses.collect::<Option<Vec<_>>>()?.into_iter().next()
}

fn of_responses(step: &str, cause: Cause, departures: &[Departure]) -> Option<String> {
    let departure = departures.iter().find(|one| match &one.scope {
        Scope::Responses => true,
        Scope::Steps(steps) => steps.iter().any(|own| own == step),
        Scope::Writes => matches!(cause, Cause::ProviderError | Cause::Timeout),
        Scope::Value { .. } | Scope::Absence { .. } => false,
    })?;
    Some(unfollowed(&departure.key))
}

fn unfollowed(key: &str) -> String {
    format!("the mock cannot follow the mapping's `{key}` within the document")
}

/// The mock returns what it was sent, so it can judge only expressions that are each other's inverse.
pub(crate) fn of_expressions(keys: &[String]) -> Option<String> {
    let names = keys.join("`, `");
    (!keys.is_empty()).then(|| format!("the mock cannot follow the expressions at `{names}`"))
}

/// Turns the failure into a skip. The steps before it keep their verdicts.
pub(crate) fn skip(mut report: Report, excuse: &str) -> Report {
    if let Some((step, failure)) = report.failure() {
        // The rest is the provider's advice, which takes the mock for the API.
        let first_line = failure.detail.lines().next().unwrap_or_default();
        let detail = first_line
            .split(". ")
            .take(2)
            .collect::<Vec<_>>()
            .join(". ");
        let reason = format!("{NEEDS_LIVE_TEST} {excuse}; {step} fails on the mock: {detail}");
        report.outcome.skipped = Some(reason);
    }
    let has_not_failed = |verdict: &Verdict| !matches!(verdict, Verdict::Failed(_));
    report.outcome.steps.retain(|_, one| has_not_failed(one));
    report.checks.retain(|_, one| has_not_failed(one));
    report.as_stated = None;
    report
}

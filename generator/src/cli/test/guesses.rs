//! Turns failures of `gen test` into skips where only two guesses disagree. The mock guesses from paths and names which
//! operations belong together, and so does inference. The document cannot say which of them is right.

use super::{Found, Reports, causes};
use crate::files::Problem;
use crate::lifecycle::Tests;
use crate::mapping::ResourceMapping;
use crate::report::Analysis;
use crate::{mock_moves, mock_steps, openapi};
use openapi_mock::Document;
use tfsdk_acceptance::{Cases, Cause, Report};

/// Repeats the doubtful tests on a mock that is given each operation's purpose, and still validates all requests. One that
/// passes there is skipped.
pub fn skip_disputed(
    reports: &mut Reports,
    found: &Found,
    analysis: &Analysis,
    tests: Tests<'_>,
) -> Result<(), Problem> {
    let mut cases = Cases {
        provider: tests.cases.provider.clone(),
        resources: tests.cases.resources.clone(),
    };
    cases.resources.retain(|name, _| {
        let mut findings = found.get(name).into_iter().flatten();
        let entry = analysis
            .mapping
            .resources
            .get(analysis.model.entry_of(name));
        let is_unexplained = |report| {
            may_be_the_mocks(report) && !findings.any(|one| causes::may_cause(one, report))
        };
        reports.get(name).is_some_and(is_unexplained) && !entry.is_some_and(states_operations)
    });
    if cases.resources.is_empty() {
        return Ok(());
    }
    let mut bundle = mock_moves::add(openapi::bundle(&analysis.api), &analysis.model);
    bundle[openapi_mock::STRICT] = true.into();
    for resource in cases
        .resources
        .keys()
        .filter_map(|name| analysis.model.resources.get(name))
    {
        for (call, step) in mock_steps::all_of(resource) {
            bundle[mock_steps::KEY][call] = step;
        }
    }
    let document = Document::new(bundle).map_err(|error| Problem::bug(&error.to_string()))?;
    let told = Tests {
        cases: &cases,
        document: &document,
        attribute_depth: 0,
        ..tests
    };
    for (name, second) in told.run(&analysis.model, |_| {}) {
        if let Some(report) = reports.get_mut(&name)
            && let Some((step, _)) = report.failure()
            && second.failure().is_none()
        {
            *report = Report::skipped(&format!(
                "needs a live test (`--live`), because the document does not show that its operations belong \
                 together; {step} fails on the mock, and passes if the mock assumes that they do. \
                 If they are right, name the `create` in the mapping"
            ));
        }
    }
    Ok(())
}

/// An invalid request contradicts the document, whatever the mock guesses.
fn may_be_the_mocks(report: &Report) -> bool {
    report.failure().is_some_and(|(_, failure)| {
        matches!(
            failure.cause,
            Cause::ProviderError | Cause::UnexpectedPlan | Cause::NotDestroyed
        )
    })
}

/// What the author states is no guess, and a failure may show a slip in it.
fn states_operations(entry: &ResourceMapping) -> bool {
    let operations = [
        &entry.create,
        &entry.read,
        &entry.update,
        &entry.delete,
        &entry.list,
    ];
    operations.iter().any(|one| one.is_some())
        || entry.identity.id.is_some()
        || entry.envelope.is_some()
        || entry.element.is_some()
}

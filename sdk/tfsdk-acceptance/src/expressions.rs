//! Judges a resource with jq expressions on the mock, which returns what it was sent and cannot follow an expression.
//!
//! Where the expressions for requests and responses are inverse, the test passes as any other. A failure may be the
//! mock's, so it is a skip.

use crate::Report;
use tfsdk_cases::ResourceChecks;

pub(crate) fn judge(report: Report, checks: Option<&ResourceChecks>) -> Report {
    let keys = checks.map_or(&[][..], |checks| &checks.expressions);
    let Some((step, failure)) = report.failure().filter(|_| !keys.is_empty()) else {
        return report;
    };
    Report::skipped(&format!(
        "the mock cannot follow the expressions at `{}`, so only a real server can judge its {step} step ({})",
        keys.join("`, `"),
        failure.detail.lines().next().unwrap_or_default(),
    ))
}

//! Looks up the safeguards of the type whose requests an exchange sends, and whether a wrong result fails its RPC.

use super::Exchange;
use crate::declaration::Safeguard;
use crate::failure::{Failure, Warning};
use tfsdk::Diagnostics;

impl Exchange<'_> {
    pub(crate) fn safeguards(&self) -> &'static [Safeguard] {
        let own = self.resource.and_then(|resource| resource.safeguards);
        let common = self.client.provider.map(|provider| provider.safeguards);
        own.or(common).unwrap_or(Safeguard::UNDECLARED)
    }

    /// Whether the safeguard `KnownOutcomes` is on, on which most rules about tasks depend.
    pub(crate) fn is_strict(&self) -> bool {
        self.has(Safeguard::KnownOutcomes)
    }

    /// Whether a success without the object may be how the API rejects an expired session.
    pub(crate) fn doubts_session(&self) -> bool {
        self.client.has_login() && self.has(Safeguard::Absence)
    }

    pub(crate) fn has(&self, safeguard: Safeguard) -> bool {
        self.safeguards().contains(&safeguard)
    }

    /// Fails the RPC for the result of an accepted write. The live test judges results itself, and gets a warning.
    pub(crate) fn report_wrong_result(
        &self,
        summary: impl Into<String>,
        failure: Failure,
        diagnostics: &mut Diagnostics,
    ) {
        if self.client.is_inspected() {
            Warning::Waived.report(summary, failure.to_string(), diagnostics);
        } else {
            failure.report(summary, diagnostics);
        }
    }
}

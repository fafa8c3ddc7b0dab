//! Looks up the safeguards of the type whose requests an exchange sends.

use super::Exchange;
use crate::declaration::Safeguard;

impl Exchange<'_> {
    pub(crate) fn safeguards(&self) -> &'static [Safeguard] {
        let type_name = self.resource.map(|resource| resource.type_name);
        let extensions = &self.client.extensions;
        extensions.safeguards_of(type_name.unwrap_or(Safeguard::OTHER_TYPES))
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
}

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

    pub(crate) fn has(&self, safeguard: Safeguard) -> bool {
        self.safeguards().contains(&safeguard)
    }
}

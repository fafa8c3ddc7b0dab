//! Errors and warnings for response values that do not match the schema.

use super::Exchange;
use crate::failure::{FOR_MAINTAINER, Failure};
use crate::value::{Misfit, Weight};
use crate::wire::response::Decoded;
use tfsdk::{AttributePath, Diagnostics};

const MAX_SHOWN: usize = 5;

const UPGRADE: &str = "Upgrade the provider, or report this to its maintainer.";

impl Exchange<'_> {
    /// The failure for a value that the provider cannot do without.
    pub(crate) fn misfit(&self, misfit: &Misfit) -> Failure {
        Failure::new(misfit.describe(&self.secrets).to_string()).or_advise(UPGRADE)
    }

    /// The value at, above or below `path` that was read as null because it does not match the schema.
    pub(crate) fn unreadable(&self, path: &AttributePath) -> Option<Misfit> {
        let misfits = self.misfits.lock().ok()?;
        let mut misfits = misfits.iter().filter(|one| !one.path.is_root());
        let found = misfits.find(|one| path.starts_with(&one.path) || one.path.starts_with(path));
        found.cloned()
    }

    /// Warns of a value that is read as null.
    pub(crate) fn warn_of(&self, misfit: &Misfit, diagnostics: &mut Diagnostics) {
        let text = misfit.describe(&self.secrets);
        match misfit.weight {
            Weight::OtherVariant => diagnostics.warning(
                "Unknown variant in the response",
                format!(
                    "{text} The provider reads the value as null, and applying the configuration \
                     overwrites it. To keep the value, upgrade the provider before you apply, or \
                     ask its maintainer to support this variant."
                ),
            ),
            Weight::Computed | Weight::Wrong => diagnostics.warning(
                "Unexpected type in the response",
                format!(
                    "{text} The provider cannot read this value and treats it as null; other \
                     attributes are not affected. Do not rely on it in the configuration. \
                     {UPGRADE}\n\n{FOR_MAINTAINER} put `{{type: json}}` in the attribute's \
                     mapping entry to accept any type."
                ),
            ),
        }
    }
}

/// Checks that a response is usable.
///
/// # Errors
/// The values that do not match the schema, as one failure.
pub(crate) fn fitting(exchange: &Exchange<'_>, decoded: &Decoded) -> Result<(), Failure> {
    // Computed values are the whole result of anything but a managed resource.
    let computed = of(decoded, Weight::Computed).filter(|_| exchange.object.is_none());
    let texts: Vec<_> = of(decoded, Weight::Wrong)
        .chain(computed)
        .map(|misfit| misfit.describe(&exchange.secrets).to_string())
        .collect();
    match texts.is_empty() {
        true => Ok(()),
        false => Err(Failure::new(texts.join("\n")).or_advise(UPGRADE)),
    }
}

/// Warns of the values that are read as null in a response that is usable otherwise.
pub(crate) fn other_forms(
    exchange: &Exchange<'_>,
    decoded: &Decoded,
    diagnostics: &mut Diagnostics,
) {
    for misfit in of(decoded, Weight::OtherVariant).chain(of(decoded, Weight::Computed)) {
        exchange.warn_of(misfit, diagnostics);
    }
}

fn of(decoded: &Decoded, weight: Weight) -> impl Iterator<Item = &Misfit> {
    let misfits = decoded.misfits.iter();
    misfits
        .filter(move |misfit| misfit.weight == weight)
        .take(MAX_SHOWN)
}

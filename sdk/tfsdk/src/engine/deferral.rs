//! Checks that a response defers its operation only if Terraform allows deferral in this run.

use crate::deferral::Deferred;
use crate::{Context, Diagnostics};

/// Returns `deferred` if deferral is allowed. Otherwise adds an error, since Terraform's own would only blame the
/// provider.
pub(super) fn checked(
    type_name: &str,
    context: &Context,
    deferred: Option<Deferred>,
    diagnostics: &mut Diagnostics,
) -> Option<Deferred> {
    let reason = deferred?;
    if context.allows_deferral() {
        return Some(reason);
    }
    diagnostics.extend(not_allowed(type_name, reason));
    None
}

/// The error for a deferral in a run that does not allow one.
pub(super) fn not_allowed(what: &str, reason: Deferred) -> Diagnostics {
    Diagnostics::from_error(
        "Deferral is not allowed",
        format!(
            "{what} must be deferred because {}, but this run does not allow deferral. Create the missing dependencies first, with -target or in a separate configuration, or run Terraform with -allow-deferral if your version supports it.",
            reason.because()
        ),
    )
}

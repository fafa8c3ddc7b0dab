//! [`Warning`], the only way in which the runtime warns. A warning means that nothing is wrong with this RPC, but that
//! users have something to do.
//!
//! | The provider has seen | Outcome |
//! | --- | --- |
//! | A wrong result or a loss, or it cannot know the outcome | A [`Failure`](super::Failure). The state gets what the server has |
//! | Nothing wrong | Silence, and a line from `Exchange::log` |
//! | Nothing wrong, but something for users to do | A [`Warning`] |

use tfsdk::{AttributePath, Diagnostics};

/// The kinds of warnings. `docs/reference/runtime/errors.md` lists them in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Warning {
    /// Ctrl-C has ended a wait or a read, after the API had accepted every request.
    Interrupted,
    /// An earlier run has left the object incomplete, or a value in doubt.
    Unfinished,
    /// A plan finds the object with a status such as `failed`, or an ephemeral value has expired when it is opened.
    Unusable,
    /// An apply destroys, resets or overwrites something, and its diff does not make that clear.
    PlannedLoss,
    /// The configuration has changed a value that no request can send and no read can check.
    StateOnly,
    /// A read has removed the object from the state, or an import has found none, without a plain 404.
    Gone,
    /// A read has not returned everything: a list is incomplete, or an object was not refreshed.
    IncompleteRead,
    /// A response lacks a documented property, or has a value that the provider cannot decode.
    UnreadableValue,
    /// The API has added elements to a configured list.
    AddedElements,
    /// A create has taken an existing object, as the mapping allows.
    Adopted,
    /// Something remains in the API that Terraform does not manage.
    LeftBehind,
    /// The provider block or the environment has an unsafe or unused setting.
    ProviderSetting,
    /// An error that the mapping's `safeguards` turn off, or that the live test judges itself.
    Waived,
}

impl Warning {
    pub(crate) fn report(
        self,
        summary: impl Into<String>,
        detail: impl Into<String>,
        diagnostics: &mut Diagnostics,
    ) {
        diagnostics.warning(summary, detail);
    }

    /// Terraform prints the attribute's line of the configuration with the warning.
    pub(crate) fn report_at(
        self,
        path: AttributePath,
        summary: impl Into<String>,
        detail: impl Into<String>,
        diagnostics: &mut Diagnostics,
    ) {
        diagnostics.attribute_warning(path, summary, detail);
    }
}

//! Deferred operations: whether the simulated Terraform allows them, and the reasons that a provider may give.

use super::Core;

/// Why a provider defers an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deferral {
    /// Relevant parts of the resource's configuration are unknown.
    ResourceConfigUnknown,
    /// The provider's configuration is unknown.
    ProviderConfigUnknown,
    /// A prerequisite does not exist yet.
    AbsentPrerequisite,
}

/// Whether the client allows deferrals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Deferrals {
    /// Terraform's default.
    #[default]
    Refused,
    /// As with `-allow-deferral`.
    Allowed,
}

impl Deferral {
    pub(super) fn of(reason: i32) -> Option<Self> {
        match reason {
            1 => Some(Self::ResourceConfigUnknown),
            2 => Some(Self::ProviderConfigUnknown),
            3 => Some(Self::AbsentPrerequisite),
            _ => None,
        }
    }
}

impl Core {
    /// Sets whether the provider may defer operations.
    pub fn set_deferrals(&mut self, deferrals: Deferrals) {
        self.deferrals = deferrals;
    }
}

//! Records the outcome of `ConfigureProvider`, which decides whether later RPCs may call the API.

use crate::Diagnostics;
use crate::deferral::Deferred;
use std::sync::{PoisonError, RwLock};

/// Whether the provider is configured, and why not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ProviderStatus {
    /// Not configured yet, or configuring failed.
    #[default]
    Unconfigured,
    Ready,
    /// The config has unknown values: plans are made without a configured provider.
    Offline,
    /// The config has unknown values, or the provider asked for it: all operations are deferred.
    Deferred(Deferred),
}

#[derive(Debug, Default)]
pub(super) struct SharedStatus(RwLock<ProviderStatus>);

impl SharedStatus {
    pub(super) fn get(&self) -> ProviderStatus {
        *self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn set(&self, status: ProviderStatus) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = status;
    }
}

impl ProviderStatus {
    /// Fails unless the provider is configured.
    pub(super) fn require_ready(self) -> Result<(), Diagnostics> {
        let detail = match self {
            Self::Ready => return Ok(()),
            Self::Unconfigured => {
                "The provider's configuration is not known yet, or is invalid. Fix any earlier errors and run Terraform again."
            }
            Self::Offline => {
                "Part of the provider's configuration is not known before apply, and this operation needs the API. Create the resources that the provider block depends on first, with -target or in a separate configuration."
            }
            Self::Deferred(_) => {
                "Part of the provider's configuration is not known before apply, so all of its resources and data sources are deferred. Apply this plan, and then plan again."
            }
        };
        Err(Diagnostics::from_error(
            "The provider is not configured",
            detail,
        ))
    }
}

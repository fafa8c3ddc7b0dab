//! How far the provider has come with its configuration.

use crate::Diagnostics;
use crate::deferral::Deferred;
use std::sync::{PoisonError, RwLock};

/// Whether there is a configured provider, and what stands for it otherwise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Standing {
    /// Not configured, or an error came up.
    #[default]
    Unconfigured,
    /// Configured.
    Ready,
    /// Not configured on purpose: plans are made without it.
    Offline,
    /// Not configured on purpose: everything is put off.
    Deferred(Deferred),
}

/// The present standing.
#[derive(Debug, Default)]
pub(super) struct Standings(RwLock<Standing>);

impl Standings {
    pub(super) fn get(&self) -> Standing {
        *self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn set(&self, standing: Standing) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = standing;
    }
}

impl Standing {
    /// Refuses what has to ask the API while there is no configured provider.
    pub(super) fn refuse(self) -> Result<(), Diagnostics> {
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

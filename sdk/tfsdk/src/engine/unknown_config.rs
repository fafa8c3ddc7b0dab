//! Decides what `ConfigureProvider` does when the `provider` block has unknown values during a plan: configure anyway,
//! plan offline, defer or fail. The strictest `Provider::when_unknown` of the unknown attributes wins.

use super::registry::ProviderStatus;
use crate::Diagnostics;
use crate::deferral::{Deferred, WhenUnknown};
use crate::provider::{ConfigureRequest, Provider};

/// The status of a provider that must stay unconfigured, or `None` to configure it.
///
/// # Errors
/// The provider needs an unknown attribute, or a deferral that this run does not allow.
pub(super) async fn decide<P: Provider>(
    provider: &P,
    request: &ConfigureRequest<'_>,
) -> Result<Option<ProviderStatus>, Diagnostics> {
    let unknown = request
        .config
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(_, value)| !value.is_wholly_known())
        .map(|(name, _)| (provider.when_unknown(name), name.as_str()));
    let strictest = unknown.max_by_key(|(policy, _)| *policy);
    match strictest {
        Some((WhenUnknown::Refuse, name)) => Err(unknown_attribute_error(name)),
        Some((WhenUnknown::Defer, name)) => {
            if request.context.allows_deferral() {
                Ok(Some(ProviderStatus::Deferred(
                    Deferred::ProviderConfigUnknown,
                )))
            } else {
                Err(unknown_attribute_error(name))
            }
        }
        Some((WhenUnknown::PlanOffline, _)) => Ok(Some(ProviderStatus::Offline)),
        Some((WhenUnknown::Configure, _)) | None => {
            let Some(reason) = provider.deferral(request).await else {
                return Ok(None);
            };
            if request.context.allows_deferral() {
                Ok(Some(ProviderStatus::Deferred(reason)))
            } else {
                Err(super::deferral::not_allowed("The provider", reason))
            }
        }
    }
}

fn unknown_attribute_error(name: &str) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    diagnostics.attribute_error(
        crate::AttributePath::root().attribute(name),
        "The provider's configuration is not known yet",
        format!(
            "The value of {name:?} depends on a resource that does not exist yet, so the provider cannot be configured during the plan. Create that resource first, with -target or in a separate configuration, or set a known value."
        ),
    );
    diagnostics
}

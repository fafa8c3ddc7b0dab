//! Upgrades a stored identity to the current identity schema, for `UpgradeResourceIdentity`.

use crate::engine::{Target, guard};
use crate::resource::{UpgradeIdentityRequest, UpgradeIdentityResponse};
use crate::value::json::{Members, decode};
use crate::{Diagnostics, Value};

/// Calls `Resource::upgrade_identity` for one version after the other.
pub(crate) async fn upgrade(
    target: Target<'_>,
    version: i64,
    json: &[u8],
) -> Result<Value, Diagnostics> {
    let Some(schema) = target.identity.schema else {
        return Err(fault(&target, "the resource type has no identity schema."));
    };
    let mut json = std::str::from_utf8(json)
        .map_err(|_| fault(&target, "the stored identity is not UTF-8."))?
        .to_owned();
    if version > schema.version {
        return Err(unusable(
            &target,
            "a newer release of the provider stored this identity. Use that release or a later one.",
        ));
    }
    for version in version.max(0)..schema.version {
        let mut response = UpgradeIdentityResponse::default();
        let request = UpgradeIdentityRequest {
            context: target.context,
            version,
            json: &json,
        };
        let work = target.resource.upgrade_identity(request, &mut response);
        guard::run(target.type_name, "upgrading a stored identity", work).await?;
        if response.diagnostics.has_errors() {
            return Err(response.diagnostics);
        }
        json = response.json.ok_or_else(|| {
            let next = version + 1;
            fault(
                &target,
                &format!(
                    "the provider cannot upgrade the identity from version {version} to version \
                     {next}."
                ),
            )
        })?;
    }
    let identity = decode(json.as_bytes(), &schema.value_type(), Members::Lenient)
        .map_err(|error| fault(&target, &format!("{error}.")))?;
    if identity.is_null() {
        return Err(fault(&target, "the upgraded identity is null."));
    }
    Ok(identity)
}

fn fault(target: &Target<'_>, what: &str) -> Diagnostics {
    let advice = "Remove the resource from the state and import it again.";
    unusable(target, &format!("{what} {advice}"))
}

fn unusable(target: &Target<'_>, what: &str) -> Diagnostics {
    let detail = format!("{}: {what}", target.type_name);
    Diagnostics::from_error("The stored identity cannot be used", detail)
}

//! Stops the first update after an import if it would erase a secret that users have never configured. Terraform writes
//! null for every sensitive value in generated configuration, and a plan must have null for an argument that is not computed.
//!
//! | Imported | Configured | Result |
//! | --- | --- | --- |
//! | `{"X-Key": "s3"}` | Null | The plan fails |
//! | `{"X-Key": "s3"}` | `{}` | The secret is erased |

use crate::convergence::unconfigured_secrets;
use crate::declaration::Attribute;
use crate::failure::{Failure, RISKY_WRITE, Stop};
use crate::resource::RestResource;
use crate::resource::identity::object_key::object_key;
use crate::wire::request::Content;
use tfsdk::Value;
use tfsdk_conventions::secret;

pub(crate) fn check_imported_secrets(
    resource: &RestResource,
    content: Content<'_>,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let Some(update) = &declaration.binding.update else {
        return Ok(());
    };
    if !resource.memory().is_imported() {
        return Ok(());
    }
    let mut secrets = unconfigured_secrets(declaration.attributes, content);
    // In a shared collection (`own: listed`), an update leaves the unconfigured elements alone.
    secrets.retain(|address| !declaration.binding.owns_listed.contains(&address.as_str()));
    if !is_run_of_import(resource, content.prior) {
        for attribute in declaration.attributes {
            if is_everyday_collection(attribute) {
                secrets.remove(attribute.name);
            }
        }
    }
    if secrets.is_empty() {
        return Ok(());
    }
    let names = secrets.into_iter().collect::<Vec<_>>().join("`, `");
    let failure = Failure::new(format!(
        "{} {} was not sent, because it may erase a secret: `{names}`. The imported object has it, and the \
         configuration does not. Nothing was changed.",
        update.method.http(),
        update.path
    )).introduced_by(RISKY_WRITE);
    Err(failure
        .or_advise("To keep the secret, configure it or add it to `ignore_changes`. To erase it, configure an empty value.")
        .stopping(Stop::Secret))
}

/// Whether an `import` block has just read the object, so that no earlier configuration can have had its values.
/// Terraform generates configuration only for such a block.
fn is_run_of_import(resource: &RestResource, prior: &Value) -> bool {
    let key = object_key(resource.declaration, prior);
    let client = resource.client.as_ref();
    client.is_some_and(|client| client.recent.has_imported(&key))
}

/// Whether it is a hidden map or list such as `variables`, and not one such as `passwords`. Users often remove one, and a plan
/// without changes leaves no sign that they have configured it since the import.
fn is_everyday_collection(attribute: &Attribute) -> bool {
    attribute.sensitive
        && attribute.kind.element().is_some()
        && !secret::mentions_credential(attribute.name)
}

//! Stops the first update after an import if it would erase a secret that users have never configured. Terraform writes
//! null for every sensitive value in generated configuration, and a plan must have null for an argument that is not computed.
//!
//! | Imported | Configured | Result |
//! | --- | --- | --- |
//! | `{"X-Key": "s3"}` | Null | The plan fails |
//! | `{"X-Key": "s3"}` | `{}` | The secret is erased |

use crate::convergence::unconfigured_secrets;
use crate::failure::{Failure, Stop};
use crate::resource::RestResource;
use crate::wire::request::Content;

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
    // Users may have configured it since the import, in a plan without changes. Nothing shows that, and the removal of
    // a whole collection, such as `variables`, is an everyday change. The plan has its line, and a warning names it.
    for attribute in declaration.attributes {
        if attribute.sensitive && attribute.kind.element().is_some() {
            secrets.remove(attribute.name);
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
    ));
    Err(failure
        .or_advise("To keep the secret, configure it or add it to `ignore_changes`. To erase it, configure an empty value.")
        .stopping(Stop::Secret))
}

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
use crate::value::{is_empty, member};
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
    if !is_first_plan(resource, content.prior) {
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

/// Marks an import that has read a hidden map or list, and takes the mark away in the next read. Terraform stores that
/// read only if its run has passed [`check_imported_secrets`], so the mark lasts until a configuration has had the values.
pub(crate) fn note_read(resource: &RestResource, state: &Value, is_import: bool) {
    let has_collection = resource.declaration.attributes.iter().any(|attribute| {
        is_everyday_collection(attribute) && !is_empty(member(state, attribute.name))
    });
    let was_marked = std::mem::replace(
        &mut resource.private.get().is_newly_imported,
        is_import && has_collection,
    );
    if let Some(client) = &resource.client {
        let key = object_key(resource.declaration, state);
        client.recent.note_read(key, is_import || was_marked);
    }
}

/// Whether no earlier configuration can have had the values of the imported object.
fn is_first_plan(resource: &RestResource, prior: &Value) -> bool {
    let key = object_key(resource.declaration, prior);
    let client = resource.client.as_ref();
    let is_marked = resource.private.get().is_newly_imported;
    is_marked || client.is_some_and(|client| client.recent.has_imported(&key))
}

/// Whether it is a hidden map or list such as `variables`, and not one such as `passwords`. Users often remove one, and a plan
/// without changes cannot record that they have configured it since the import.
fn is_everyday_collection(attribute: &Attribute) -> bool {
    attribute.sensitive
        && attribute.kind.element().is_some()
        && !secret::mentions_credential(attribute.name)
}

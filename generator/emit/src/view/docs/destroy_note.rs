//! The note on a page that says what destroying a resource does.

use crate::model::{Attribute, Cascades, Kind, OnDestroy, Provider, Resource, Returned, Sent};
use tfsdk_conventions::force_destroy;

/// What a practitioner has to know before destroying it.
pub fn note(resource: &Resource) -> String {
    let mut note = match &resource.on_destroy {
        OnDestroy::Delete => String::new(),
        OnDestroy::Forget => {
            "\n\n~> Destroying this resource only removes it from the Terraform state. The remote object is not deleted."
                .to_owned()
        }
        OnDestroy::Error => {
            "\n\n~> This resource cannot be destroyed. To stop managing it, use a `removed` block with `destroy = false`."
                .to_owned()
        }
        OnDestroy::Reset(values) => {
            let names: Vec<_> = values.keys().map(|name| format!("`{name}`")).collect();
            format!(
                "\n\n~> Destroying this resource resets {}. The remote object is not deleted.",
                names.join(", ")
            )
        }
    };
    if !resource.protected_by.is_empty() {
        note.push_str(&format!(
            "\n\n~> To destroy or replace this resource, first set `{} = false` and apply.",
            resource.protected_by
        ));
    }
    note
}

/// The note for a resource whose delete takes other objects.
pub fn cascade_note(cascades: &Cascades) -> String {
    let types: Vec<_> = cascades
        .types()
        .iter()
        .map(|name| format!("`{name}`"))
        .collect();
    format!(
        "~> The API deletes this object's {} objects with it. A destroy or replacement fails while any remain, \
         unless you have applied `{} = true`.",
        types.join(" and "),
        cascades.forced_by
    )
}

/// The argument that the runtime adds to such a resource, with its name.
pub fn force_argument(provider: &Provider, type_name: &str) -> Option<(String, Attribute)> {
    let name = provider.added_force_argument(type_name)?;
    let attribute = Attribute {
        kind: Kind::Boolean,
        sent: Sent::Never,
        returned: Returned::Never,
        description: force_destroy::description(provider.cascades(type_name)?.types()),
        ..Attribute::default()
    };
    Some((name.to_owned(), attribute))
}

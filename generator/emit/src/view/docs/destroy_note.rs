//! The note on a page that says what destroying a resource does.

use crate::model::{OnDestroy, Resource};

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

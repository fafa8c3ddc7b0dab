//! Warns of a name under `docs.example` that is no argument, and that the page's example therefore omits.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Mapping, Placed};
use crate::model::Provider;

pub fn report(mapping: &Mapping, provider: &Provider, sink: &mut Sink) {
    for (name, entry) in &mapping.resources {
        let type_name = format!("{}_{name}", provider.name);
        let Some(resource) = provider.resources.get(&type_name) else {
            continue;
        };
        for Placed { value, position } in &entry.page.example_arguments {
            let attribute = resource.attributes.get(value);
            if attribute.is_some_and(|attribute| attribute.presence.is_argument()) {
                continue;
            }
            let message =
                format!("`{type_name}` has no argument `{value}`, so its example omits it");
            sink.push(
                Diagnostic::warning(Code::MappingUnmatched, message)
                    .at(position, "this name")
                    .help("correct or remove the name"),
            );
        }
    }
}

//! Prints the audit's finding that a new object's id has no known source as a warning, with its likeliest repair.

use crate::audit::{Audit, Finding, Repair};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::identity::missing_id::is_open_response;
use crate::mapping::keys::{BlockKey, ResourceKey};
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::Provider;
use crate::openapi::Api;
use tfsdk_conventions::suggestion::Suggestion;

const REMEDIES: &str = "set `id` to an attribute, a header or a property path of the response, or name a list \
    that returns the object under `find`";

pub fn report(api: &Api, mapping: &Mapping, provider: &Provider, sink: &mut Sink) {
    let audit = Audit::new(api, provider);
    let prefix = format!("{}_", provider.name);
    for (type_name, resource) in &provider.resources {
        let Some(finding) = audit.missing_id(type_name, resource) else {
            continue;
        };
        let entry_name = provider.entry_of(type_name);
        let entry = mapping.resources.get(entry_name);
        let create = audit.operations.get(&resource.operations.create.call());
        // The response may have an id that the document does not show, so the review's question is enough.
        if is_open_response(api, create.and_then(|create| create.success()))
            || entry.is_some_and(|entry| is_undocumented(entry, &finding.subject))
        {
            continue;
        }
        let name = type_name.strip_prefix(&prefix).unwrap_or(type_name);
        let label = format!("a new `{name}` cannot be identified");
        let mut warning = Diagnostic::warning(Code::IdUntold, finding.message.clone())
            .at(&finding.position, label);
        warning.subjects = vec![name.to_owned()];
        if let Some(stated) = entry.and_then(|entry| entry.identity.id.as_ref()) {
            warning = warning.at(&stated.position, "not found here either");
        }
        sink.push(warning.help(help(entry_name, &finding)));
    }
}

/// Whether the mapping states that responses have the attribute, although the document omits it.
fn is_undocumented(entry: &ResourceMapping, address: &str) -> bool {
    let own = entry.attributes.get(address);
    own.is_some_and(|own| own.is_undocumented())
}

fn help(entry_name: &str, finding: &Finding) -> String {
    let place = finding.repairs.iter().find_map(|repair| match repair {
        Repair::Entry(settings) => settings
            .iter()
            .find(|(key, _)| key == ResourceKey::Id.name()),
        _ => None,
    });
    match place {
        Some((key, place)) => {
            let line = Suggestion::resource(entry_name).set(key, place.clone());
            format!("write {line} if that property of the response is the id; otherwise {REMEDIES}")
        }
        None => REMEDIES.to_owned(),
    }
}

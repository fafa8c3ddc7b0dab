//! The mapping's `provider.default_values`: which resources take the entries of `default_labels` and the like.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Placed, ProviderMapping};
use crate::model::{Attribute, Kind, Presence, Provider, Resource, Sent};
use tfsdk_conventions::default_values::{all_name, default_name};

pub fn add(provider: &mut Provider, mapping: &ProviderMapping, sink: &mut Sink) {
    for name in &mapping.hooks.default_values {
        let argument = default_name(&name.value);
        if provider.settings().iter().any(|one| one.name == argument) {
            let message = format!("the name `{argument}` is already taken in the provider block");
            let help = "rename the other argument, or remove this entry";
            sink.push(
                Diagnostic::error(Code::NameCollision, message)
                    .at(&name.position, "")
                    .help(help),
            );
            continue;
        }
        match takers(provider, name, sink) {
            types if types.is_empty() => {
                let message = format!(
                    "no resource has a map or set of strings `{}` that an update can change",
                    name.value
                );
                let help = "name an argument at the top level of a resource, or remove this entry";
                sink.push(
                    Diagnostic::error(Code::MappingUnmatched, message)
                        .at(&name.position, "")
                        .help(help),
                );
            }
            types => drop(
                provider
                    .extensions
                    .default_values
                    .insert(name.value.clone(), types),
            ),
        }
    }
}

/// Warns of the other resources with an argument of that name.
fn takers(provider: &Provider, name: &Placed<String>, sink: &mut Sink) -> Vec<String> {
    let having = provider
        .resources
        .iter()
        .filter_map(|(type_name, resource)| {
            let own = resource.attributes.get(&name.value)?;
            let is_argument = !matches!(own.presence, Presence::Computed | Presence::Constant);
            is_argument.then_some((type_name, resource, own))
        });
    let having = Vec::from_iter(having);
    let count = |is_set: bool| {
        having
            .iter()
            .filter(|(.., own)| matches!(own.kind, Kind::Set(_)) == is_set)
            .count()
    };
    let kind = match count(true) > count(false) {
        true => Kind::Set(Box::new(Kind::String)),
        false => Kind::Map(Box::new(Kind::String)),
    };
    let mut types = Vec::new();
    for (type_name, resource, own) in having {
        match obstacle(resource, &name.value, own, &kind) {
            None => types.push(type_name.clone()),
            Some((because, help)) => {
                let message = format!(
                    "`{type_name}` gets no `{}`: {because}",
                    default_name(&name.value)
                );
                sink.push(
                    Diagnostic::warning(Code::MappingUnmatched, message)
                        .at(&name.position, "")
                        .help(help),
                );
            }
        }
    }
    types
}

fn obstacle(
    resource: &Resource,
    name: &str,
    own: &Attribute,
    kind: &Kind,
) -> Option<(&'static str, &'static str)> {
    let is_updated = resource.operations.update.is_some() || !resource.operations.then.is_empty();
    if own.kind != *kind || own.write_only {
        Some((
            "its attribute has another type",
            "`rename` it; defaults need a map of strings in every resource, or else a set",
        ))
    } else if own.replaces
        || !own.replaces_when.is_empty()
        || !is_updated
        || own.sent == Sent::OnCreate
    {
        Some((
            "a change would replace the object",
            "name an update that takes the attribute, or `rename` it",
        ))
    } else if resource.attributes.contains_key(&all_name(name)) {
        Some((
            "the name of the computed attribute is taken",
            "`rename` the attribute that ends in `_all`",
        ))
    } else {
        None
    }
}

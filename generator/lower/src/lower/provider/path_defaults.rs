//! Applies the mapping's `provider.parameters`: a path parameter such as `{project}` gets a default in the provider
//! block, so its attribute becomes optional in every type.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::reference::lookup::unmatched;
use crate::lower::schema::description;
use crate::mapping::ProviderMapping;
use crate::model::{
    Attribute, AttributeMap, Operation, PathParameter, PlanRule, Presence, Provider, Resource,
};
use crate::openapi::Api;

use crate::{infer, naming};
use std::collections::{BTreeMap, BTreeSet};

/// The provider attributes, by name. An entry that no path has is an error.
pub fn lower(
    api: &Api,
    mapping: &ProviderMapping,
    provider: &str,
    sink: &mut Sink,
) -> BTreeMap<String, PathParameter> {
    let mut parameters = BTreeMap::new();
    for (key, stated) in &mapping.parameters {
        let Ok(name) = naming::attribute(key) else {
            let message = format!("no Terraform name can be derived from `{key}`");
            let error = Diagnostic::error(Code::MappingValue, message).at(&stated.position, "");
            sink.push(
                error.help("name a path parameter that has letters or digits, or remove the entry"),
            );
            continue;
        };
        let mut operations = api.operations.iter();
        let described = operations.find_map(|operation| {
            let mut parents = parents(&operation.path).into_iter();
            let parent = parents.find(|parent| is_called(parent, &name))?;
            let mut known = operation.parameters.iter();
            let known = known.find(|known| known.name == parent);
            Some(known.map_or(String::new(), |known| known.description.clone()))
        });
        let Some(description) = described else {
            let known: BTreeSet<String> = api
                .operations
                .iter()
                .flat_map(|operation| parents(&operation.path))
                .filter_map(|parent| naming::attribute(&parent).ok())
                .collect();
            let message = format!("no path has a parameter `{{{key}}}` before its last segment");
            let known = known.into_iter().collect();
            unmatched(sink, &stated.position, message, &name, known);
            continue;
        };
        let environment = stated.value.environment.clone();
        let decided = PathParameter {
            environment: environment
                .unwrap_or_else(|| naming::environment_variable(&format!("{provider}_{name}"))),
            description: description::clean(&description),
        };
        if parameters.insert(name.clone(), decided).is_some() {
            let message =
                format!("two entries of `parameters` would both be the attribute `{name}`");
            let error = Diagnostic::error(Code::MappingContradiction, message);
            sink.push(error.at(&stated.position, "").help("remove one of them"));
        }
    }
    parameters
}

/// The parameters of a path, except one at its end, which identifies the object itself.
fn parents(path: &str) -> Vec<String> {
    let path = path.trim_end_matches('/');
    let mut parameters = infer::parameters(path);
    parameters.retain(|name| !path.ends_with(&format!("{{{name}}}")));
    parameters
}

fn is_called(parameter: &str, name: &str) -> bool {
    naming::attribute(parameter).is_ok_and(|own| own == name)
}

/// The attributes for parents in the path of `call` that have a provider default, each with the provider's attribute.
fn defaulted(mapping: &ProviderMapping, call: &Operation) -> Vec<(String, String)> {
    let names = mapping.parameters.keys();
    let names: Vec<String> = names
        .filter_map(|key| naming::attribute(key).ok())
        .collect();
    let parents = parents(&call.path).into_iter();
    let found = parents.filter_map(|parent| {
        let source = names.iter().find(|name| is_called(&parent, name))?;
        Some((call.path_parameters.get(&parent)?.clone(), source.clone()))
    });
    found.collect()
}

/// Makes those attributes optional. Returns them, each with the provider's attribute.
fn make_optional(
    mapping: &ProviderMapping,
    call: &Operation,
    attributes: &mut AttributeMap,
    presence: Presence,
) -> BTreeMap<String, String> {
    let mut opened = BTreeMap::new();
    for (name, source) in defaulted(mapping, call) {
        let known = attributes.get_mut(&name);
        let Some(attribute) = known.filter(|known| known.presence == Presence::Required) else {
            continue;
        };
        attribute.presence = presence;
        if presence == Presence::OptionalComputed {
            attribute.plan = PlanRule::KeepsPriorValue;
        }
        describe(attribute, &source);
        opened.insert(name, source);
    }
    opened
}

fn describe(attribute: &mut Attribute, source: &str) {
    let otherwise = format!("Defaults to the provider's `{source}`.");
    if attribute.description.ends_with(&otherwise) {
        return;
    }
    let text = attribute.description.trim_end_matches('.');
    attribute.description = match text {
        "" => otherwise,
        text => format!("{text}. {otherwise}"),
    };
    attribute.reasons.push(infer::reason(
        "provider.parameter",
        format!("it defaults to the provider's `{source}`"),
    ));
}

/// Applies the defaults to a resource.
pub fn resource(mapping: &ProviderMapping, resource: &mut Resource) {
    if !mapping.parameters.is_empty() {
        let create = &resource.operations.create;
        let attributes = &mut resource.attributes;
        let presence = Presence::OptionalComputed;
        resource.from_provider = make_optional(mapping, create, attributes, presence);
    }
}

/// Applies the defaults to data sources, actions and ephemeral resources.
pub fn others(provider: &mut Provider, mapping: &ProviderMapping) {
    if mapping.parameters.is_empty() {
        return;
    }
    for source in provider.data_sources.values_mut() {
        let arguments = &mut source.arguments;
        source.from_provider = make_optional(mapping, &source.read, arguments, Presence::Optional);
    }
    for action in provider.actions.values_mut() {
        let arguments = &mut action.arguments;
        action.from_provider = make_optional(mapping, &action.call, arguments, Presence::Optional);
    }
    for one in provider.ephemeral.values_mut() {
        let presence = Presence::OptionalComputed;
        one.from_provider = make_optional(mapping, &one.open, &mut one.attributes, presence);
    }
}

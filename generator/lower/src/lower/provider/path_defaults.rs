//! Applies the mapping's `provider.parameters`: a parameter or property such as `project` gets a default in the provider
//! block, so its attribute becomes optional in every type.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::reference::lookup::unmatched;
use crate::lower::schema::description;
use crate::mapping::ParameterPlace;
use crate::mapping::ProviderMapping;
use crate::model::{
    Attribute, AttributeMap, Operation, Operations, PathParameter, PlanRule, Presence, Provider,
    Resource,
};
use crate::model::{Fact, Kind, Sent};
use crate::openapi::Api;

use crate::{infer, naming};
use std::collections::{BTreeMap, BTreeSet};

/// The provider attributes, by name. An entry for paths alone that no path has is an error.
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
        let described = match mapping.inferred_scopes().contains(key) {
            true => Some(super::optional_scopes::description(api, mapping, key)),
            false => described,
        };
        let is_elsewhere = mapping.places(key) != [ParameterPlace::Path];
        let Some(description) = described.or(is_elsewhere.then(String::new)) else {
            let known: BTreeSet<String> = api
                .operations
                .iter()
                .flat_map(|operation| parents(&operation.path))
                .filter_map(|parent| naming::attribute(&parent).ok())
                .collect();
            let message = format!(
                "no path has a parameter `{{{key}}}` before its last segment; `in` names the query or the body"
            );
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

/// The attributes in the request of `call` that have a provider default, each with the provider's attribute and its place.
fn defaulted(
    mapping: &ProviderMapping,
    call: &Operation,
    attributes: &AttributeMap,
) -> Vec<(String, String, ParameterPlace)> {
    let parents = parents(&call.path);
    let in_path = call
        .path_parameters
        .iter()
        .filter(|(parameter, _)| parents.contains(parameter));
    let in_path = in_path.map(|(parameter, name)| (parameter, name, ParameterPlace::Path));
    let in_query = call
        .query
        .iter()
        .filter_map(|(parameter, one)| Some((parameter, one.attribute()?, ParameterPlace::Query)));
    let in_headers = call
        .headers
        .iter()
        .filter_map(|(header, one)| Some((header, one.attribute()?, ParameterPlace::Header)));
    let sent = attributes.iter().filter(|(_, one)| {
        matches!(one.sent, Sent::Always | Sent::OnCreate)
            && call.method != crate::model::Method::Get
    });
    let in_body = sent.flat_map(|(name, one)| {
        [&one.wire, name].map(|called| (called, name, ParameterPlace::Body))
    });
    let all = in_path.chain(in_query).chain(in_headers).chain(in_body);
    all.filter_map(|(called, name, place)| {
        Some((name.clone(), mapping.default_for(called, place)?, place))
    })
    .collect()
}

/// Makes those attributes optional. Returns them, each with the provider's attribute.
fn make_optional(
    mapping: &ProviderMapping,
    call: &Operation,
    attributes: &mut AttributeMap,
    presence: Presence,
) -> BTreeMap<String, String> {
    let mut opened = BTreeMap::new();
    for (name, source, place) in defaulted(mapping, call, attributes) {
        let known = attributes
            .get_mut(&name)
            .filter(|one| takes_default(one, place));
        if let Some(attribute) = known.filter(|_| !opened.contains_key(&name)) {
            open(attribute, &source, presence);
            opened.insert(name, source);
        }
    }
    opened
}

fn takes_default(attribute: &Attribute, place: ParameterPlace) -> bool {
    if place == ParameterPlace::Path {
        return attribute.presence == Presence::Required;
    }
    // The provider's argument is not sensitive.
    matches!(
        attribute.kind,
        Kind::String | Kind::Scalar(_) | Kind::Integer | Kind::Number
    ) && attribute.presence.is_argument()
        && !attribute.write_only
        && !attribute.is_known_secret()
}

fn open(attribute: &mut Attribute, source: &str, presence: Presence) {
    if attribute.presence != Presence::Required {
        (attribute.default, attribute.reset) = (None, None);
        attribute.handling.optional_default = true;
        attribute.reasons.push(infer::reason(
            "provider.optional_parameter",
            "requests need not have it",
        ));
    }
    attribute.presence = presence;
    if presence == Presence::OptionalComputed {
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    describe(attribute, source);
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
        // Only the later requests may have it in their query.
        for call in resource
            .operations
            .read
            .iter()
            .chain(&resource.operations.delete)
        {
            for (name, source, place) in defaulted(mapping, call, attributes) {
                let is_new = matches!(place, ParameterPlace::Query | ParameterPlace::Header)
                    && !resource.from_provider.contains_key(&name);
                if let Some(attribute) = attributes
                    .get_mut(&name)
                    .filter(|one| is_new && takes_default(one, place))
                {
                    open(attribute, &source, presence);
                    resource.from_provider.insert(name, source);
                }
            }
        }
        // An inferred scope may also be in the update or a follow-up request alone.
        for source in mapping.inferred_scopes() {
            if let Some(attribute) = attributes.get_mut(source)
                && attribute.is(Fact::OptionalScope)
                && takes_default(attribute, ParameterPlace::Query)
                && !resource.from_provider.contains_key(source)
            {
                open(attribute, source, presence);
                resource
                    .from_provider
                    .insert(source.clone(), source.clone());
            }
        }
    }
    replace_by_query_scope(resource);
}

/// Applies the defaults to data sources, actions and ephemeral resources.
pub fn others(provider: &mut Provider, mapping: &ProviderMapping) {
    if mapping.parameters.is_empty() {
        return;
    }
    for (type_name, source) in &mut provider.data_sources {
        let arguments = &mut source.arguments;
        source.from_provider = make_optional(mapping, &source.read, arguments, Presence::Optional);
        // A search is in the scope in which the resource creates its objects.
        let resource = provider
            .resources
            .get(type_name)
            .filter(|_| source.search.is_some());
        for (name, default) in resource.into_iter().flat_map(scope) {
            if let Some(argument) = arguments
                .get_mut(name)
                .filter(|_| !source.from_provider.contains_key(name))
            {
                open(argument, default, Presence::Optional);
                source.from_provider.insert(name.clone(), default.clone());
            }
        }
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

/// A scope in the query says where the object is, so an update with another one would not find it. Only an update that
/// has the scope in its body, and not in its query, can move the object.
fn replace_by_query_scope(resource: &mut Resource) {
    let operations = &resource.operations;
    let is_in_query = |call: &Option<Operation>, name: &String| {
        let mut arguments = Vec::from_iter(call.iter().flat_map(|call| call.query.values()));
        if resource
            .attributes
            .get(name)
            .is_some_and(|one| one.handling.optional_default && one.sent == Sent::Never)
        {
            arguments.extend(call.iter().flat_map(|call| call.headers.values()));
        }
        arguments.iter().any(|one| one.attribute() == Some(name))
    };
    let cannot_move = |(name, attribute): &(&String, &Attribute)| {
        let has_default = resource.from_provider.contains_key(*name);
        let [in_read, in_update] =
            [&operations.read, &operations.update].map(|call| is_in_query(call, name));
        if attribute.sent == Sent::Never {
            return has_default && attribute.handling.optional_default && (in_read || in_update);
        }
        // An update addresses the object by its former key, and so can rename it.
        let is_key = attribute.handling.identifies || is_in_identity(operations, name);
        let is_scope = has_default || in_read && resource.import.contains(name);
        in_update && is_scope && !is_key && attribute.presence != Presence::Computed
    };
    let fixed = resource
        .attributes
        .iter()
        .filter(|(_, one)| !one.replaces)
        .filter(cannot_move);
    for name in Vec::from_iter(fixed.map(|(name, _)| name.clone())) {
        if let Some(attribute) = resource.attributes.get_mut(&name) {
            attribute.replaces = true;
            if attribute.sent != Sent::Never {
                let because = "an update would look for the object in the new scope";
                attribute.reasons.push(Fact::QueryScope.because(because));
            }
        }
    }
}

/// Whether the read has the attribute in its path, or searches a list for it.
fn is_in_identity(operations: &Operations, name: &String) -> bool {
    operations.read.as_ref().is_some_and(|read| {
        let mut keys = read.path_parameters.values().chain(read.among.values());
        keys.any(|key| key == name)
    })
}

/// The part of `from_provider` that is in the query or the body.
pub fn scope(resource: &Resource) -> impl Iterator<Item = (&String, &String)> {
    let in_path = &resource.operations.create.path_parameters;
    resource
        .from_provider
        .iter()
        .filter(|(name, _)| !in_path.values().any(|one| one == *name))
}

/// Reports the entries with `in` that no type uses.
pub fn report_unused(provider: &Provider, mapping: &ProviderMapping, sink: &mut Sink) {
    let used = (provider.resources.values().map(|one| &one.from_provider))
        .chain(provider.data_sources.values().map(|one| &one.from_provider))
        .chain(provider.actions.values().map(|one| &one.from_provider))
        .chain(provider.ephemeral.values().map(|one| &one.from_provider));
    let used = BTreeSet::from_iter(used.flat_map(BTreeMap::values));
    for (key, stated) in &mapping.parameters {
        if mapping.places(key) != [ParameterPlace::Path]
            && !mapping.inferred_scopes().contains(key)
            && !used.iter().any(|name| is_called(key, name))
        {
            let all = provider
                .resources
                .values()
                .flat_map(|one| one.attributes.keys().cloned());
            let known = BTreeSet::from_iter(all.filter(|name| name != key));
            let message = format!(
                "no request has a string or number `{key}` where `in` says, or it is a secret"
            );
            unmatched(
                sink,
                &stated.position,
                message,
                key,
                known.into_iter().collect(),
            );
        }
    }
}

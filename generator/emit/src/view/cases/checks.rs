//! Computes `tests/checks.yaml`, the additions to each resource's lifecycle test: an argument to remove, data sources
//! to read, and the values to use on a real server.

use super::{present, reset};
use crate::infer::{key, parameters};
use crate::model::reference::{Parents, Subject};
use crate::model::{
    self, Attribute, AttributeMap, Authentication, DataSource, Kind, Method, OnDestroy, Presence,
    Provider, Resource, Returned, Sent, Validator,
};
use crate::view::examples::sample;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_cases::{Case, Cases, Checks, Live, Lookup, ResourceChecks, Values, attribute};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;

/// The checks of the resources that have one of `cases`.
pub fn checks(provider: &Provider, cases: &Cases) -> Checks {
    let parents = Parents::new(provider);
    let mut readers = BTreeMap::<_, Vec<_>>::new();
    for (name, source) in &provider.data_sources {
        let path = key(&source.read.path);
        readers.entry(path).or_default().push((name, source));
    }
    let mut checks = Checks::default();
    checks.endpoint.clone_from(&provider.endpoint.environment);
    checks.other_urls = other_urls(provider);
    for (name, case) in &cases.resources {
        let resource = &provider.resources[name];
        let is_unused = |name: &str| !case.create.contains_key(name);
        let mut own = ResourceChecks::default();
        own.remove = removal(resource, is_unused);
        own.data_sources = data_sources(resource, &readers);
        own.data_sources
            .retain(|source, _| !finds_other_objects(provider, source, name));
        own.expressions = resource.expressions().into_keys().collect();
        own.has_validating_hook = !resource.hooked_attributes("validate").is_empty();
        own.live = live(name, resource, case, &parents);
        checks.resources.insert(name.clone(), own);
    }
    checks
}

/// Whether the data source belongs to another resource, whose objects only share a path with those of `tested`.
fn finds_other_objects(provider: &Provider, source: &str, tested: &str) -> bool {
    if source == tested || !provider.resources.contains_key(source) {
        return false;
    }
    let is_other_variant = provider.entry_of(source) == provider.entry_of(tested);
    let [theirs, own] = [source, tested].map(|name| {
        let read = provider.resources[name].operations.read.as_ref();
        read.map(|read| &read.unwraps)
    });
    is_other_variant || theirs != own
}

/// The best of the `wanted` arguments to set and then remove, with its value.
pub fn removal(resource: &Resource, wanted: impl Fn(&str) -> bool) -> Values {
    let is_part_of_id = |name: &str| {
        let mut paths = resource.import.iter();
        paths.any(|path| path.split('.').next() == Some(name))
    };
    let candidates = sample::removable(&resource.attributes)
        .filter(|_| resource.operations.update.is_some() && resource.operations.read.is_some())
        .filter(|(name, _)| wanted(name) && !is_part_of_id(name))
        .filter(|(name, _)| !super::constraints::is_read(resource, name));
    let mut removals = candidates.map(|(name, mut value)| {
        present(resource, name, &mut value);
        Values::from_iter([(name.clone(), value)])
    });
    removals
        .find(|values| !reset::is_done_by(resource, values))
        .unwrap_or_default()
}

/// The arguments that are sent but never returned, so that their drift is not detected.
pub fn never_read(resource: &Resource) -> Vec<String> {
    fn collect(attributes: &AttributeMap, prefix: &str, found: &mut Vec<String>) {
        for (name, one) in attributes {
            let is_argument = one.presence.is_argument();
            if !is_argument || one.sent == Sent::Never || one.write_only {
                continue;
            }
            if one.returned == Returned::Never {
                found.push(format!("{prefix}{name}"));
            } else if let Some(members) = one.kind.object() {
                collect(members, &format!("{prefix}{name}."), found);
            }
        }
    }
    let mut found = Vec::new();
    collect(&resource.attributes, "", &mut found);
    found
}

/// The environment variables of URLs that default to a host of the document, with the path of that default.
fn other_urls(provider: &Provider) -> BTreeMap<String, String> {
    let servers = provider.servers.values();
    let tokens = provider
        .authentication
        .iter()
        .filter_map(|scheme| match scheme {
            Authentication::Granted(grant) => {
                Some((&grant.address.as_ref()?.environment, &grant.default_address))
            }
            _ => None,
        });
    let all = servers.map(|server| (&server.environment, &server.default));
    let issuers = provider.extensions.schemes.values().filter_map(|scheme| {
        let discovery = scheme.discovery.as_ref()?;
        Some((&discovery.url.environment, &discovery.default))
    });
    let absolute = all
        .chain(tokens)
        .chain(issuers)
        .filter_map(|(variable, url)| {
            let (_, rest) = url.split_once("://")?;
            let path = rest.find('/').map_or("", |start| &rest[start..]);
            Some((variable.clone(), path.to_owned()))
        });
    absolute.into_map()
}

/// The data sources that use the resource's read or list. `readers` has all by the key of their path.
fn data_sources(
    resource: &Resource,
    readers: &BTreeMap<String, Vec<(&String, &DataSource)>>,
) -> BTreeMap<String, Lookup> {
    let operations = &resource.operations;
    // A mock cannot know that a list elsewhere has the object.
    let created_at = key(&operations.create.path);
    let list = operations.list.iter();
    let list = list.filter(|list| created_at.starts_with(&key(&list.path)));
    let calls = operations.read.iter().chain(list);
    let lookups = calls
        .filter(|_| resource.element.is_none())
        .flat_map(|call| {
            let sources = readers.get(&key(&call.path)).into_iter().flatten();
            // A list that `*` steps through has other objects, such as the groups of these.
            let sources = sources.filter(|(_, source)| {
                !call.unwraps.contains("/*") || source.read.unwraps == call.unwraps
            });
            sources.filter_map(|(name, source)| {
                Some(((*name).clone(), lookup(resource, call, source)?))
            })
        });
    lookups.into_map()
}

/// Maps the data source's arguments to the resource's attributes. `None` if the resource lacks one.
fn lookup(resource: &Resource, call: &model::Operation, source: &DataSource) -> Option<Lookup> {
    let read = &source.read;
    let mut lookup = Lookup::default();
    for (own, theirs) in parameters(&read.path).iter().zip(&parameters(&call.path)) {
        let (own, theirs) = (
            read.path_parameters.get(own)?,
            call.path_parameters.get(theirs)?,
        );
        lookup.arguments.insert(own.clone(), theirs.clone());
    }
    for (property, own) in &read.among {
        let theirs = call.among.get(property)?;
        lookup.arguments.insert(own.clone(), theirs.clone());
    }
    for (name, argument) in &source.arguments {
        // The test's provider block has no default.
        let lacks_default = source.from_provider.contains_key(name)
            && resource.from_provider.contains_key(name)
            && !argument.handling.optional_default;
        let is_needed = argument.presence == Presence::Required || lacks_default;
        if is_needed && !lookup.arguments.contains_key(name) {
            resource.attributes.get(name)?;
            lookup.arguments.insert(name.clone(), name.clone());
        }
    }
    if let model::Lookup::Many(list) = &source.lookup {
        let is_shared = |name: &&String| {
            let pair = source
                .attributes
                .get(*name)
                .zip(resource.attributes.get(*name));
            pair.is_some_and(|(listed, own)| listed.wire == own.wire)
        };
        lookup.list = Some(list.clone());
        lookup.key = resource.key().filter(is_shared).cloned();
    }
    let is_known = |name: &String| source.arguments.contains_key(name);
    lookup.arguments.keys().all(is_known).then_some(lookup)
}

/// The settings for a test on a real server. `None` unless the test surely creates a new object, and can delete it.
fn live(type_name: &str, resource: &Resource, case: &Case, parents: &Parents) -> Option<Live> {
    let operations = &resource.operations;
    let (create, config) = (&operations.create, Json::from(case.create.clone()));
    let references = parents.of(&Subject {
        type_name,
        attributes: &resource.attributes,
        operation: create,
        from_provider: &resource.from_provider,
        owns_path: (operations.read.iter()).any(|read| key(&read.path) == key(&create.path)),
    });
    let mut live = Live::default();
    let from_provider = resource.from_provider.keys();
    live.values
        .extend(from_provider.map(|name| (name.clone(), Json::Null)));
    for (name, (parent, key)) in &references {
        let reference = format!("{{{parent}.{key}}}");
        live.values.insert((*name).to_owned(), reference.into());
    }
    let in_path = |name: &str| create.path_parameters.values().any(|own| own == name);
    // The last parameter of a singleton's path is its parent.
    let has_own_key = (operations.read.iter().chain(&operations.delete))
        .any(|call| Template::new(&call.path).ends_in_parameter() || !call.among.is_empty());
    let id = resource.key().map(String::as_str).filter(|_| has_own_key);
    let names = id::swept().filter(|name| Some(*name) != id && !in_path(name));
    live.names = (id.into_iter().chain(names))
        .filter(|path| attribute(&config, path).is_string() && !live.values.contains_key(*path))
        .filter(|path| resource.attributes.find(path).is_some_and(takes_prefix))
        .map(str::to_owned)
        .collect();
    // An element is written by replacing its parent.
    let is_new = id.filter(|_| resource.element.is_none()).is_some_and(|id| {
        live.names.iter().any(|name| name == id)
            || create.method == Method::Post && attribute(&config, id).is_null()
    });
    let is_deleted = resource.on_destroy == OnDestroy::Delete && !resource.deletes_others();
    (is_deleted && (is_new || references.keys().any(|name| in_path(name)))).then_some(live)
}

/// Whether the attribute is a free string, so that a test can prefix its value.
fn takes_prefix(attribute: &Attribute) -> bool {
    let is_fixed = |validator: &Validator| match validator {
        Validator::Form(form) => *form != model::Form::DnsName,
        other => matches!(other, Validator::OneOf(_)),
    };
    attribute.kind == Kind::String && !attribute.validators.iter().any(is_fixed)
}

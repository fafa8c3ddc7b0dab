//! Finds the optional parameters that say whose objects an operation means, such as `teamId`, and treats each as an
//! entry of `provider.parameters`: an argument of every type, with a default in the provider block.

use super::RESERVED;
use crate::lexicon::scopes;
use crate::mapping::{Mapping, ParameterPlace, ProviderMapping};
use crate::model::{Attribute, Fact, Presence, Provider, Resource, Returned, Sent, Topic};
use crate::naming;
use crate::openapi::{Api, Location, Method, Parameter, SecurityScheme, Shape};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::is_listed;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Adds the scopes to the mapping. A `locked` provider keeps those that it has, and gets another only if that changes
/// none of its attributes.
pub fn infer(api: &Api, mapping: &mut Mapping, locked: Option<&Provider>) {
    for (name, uses) in optional_parameters(api) {
        let Some(&(_, parameter)) = uses.first() else {
            continue;
        };
        let is_scope = is_common(api, &uses) && uses.iter().any(|(_, one)| names_owner(api, one));
        let applies = match locked {
            Some(model) if model.parameters.contains_key(&name) => {
                is_scope || has_scope(model, &name)
            }
            Some(model) => {
                let mut resources = model.resources.values();
                is_scope && !resources.any(|one| one.attributes.contains_key(&name))
            }
            None => is_scope,
        };
        let is_locked = locked.is_some_and(|model| has_scope(model, &name));
        if applies
            && !is_mapped(mapping, parameter)
            && (is_locked || !has_stated_default(&mapping.provider, parameter))
            && !is_taken(api, &mapping.provider, &name)
            && let Some(place) = place(parameter)
        {
            let position = parameter.position.clone();
            mapping.provider.add_inferred_scope(&name, place, position);
        }
    }
}

/// The uses of each optional query parameter and header, by its Terraform name.
fn optional_parameters(api: &Api) -> BTreeMap<String, Vec<(Method, &Parameter)>> {
    let mut uses = BTreeMap::<_, Vec<_>>::new();
    for operation in &api.operations {
        for parameter in &operation.parameters {
            if !parameter.required
                && place(parameter).is_some()
                && let Ok(name) = naming::attribute(&parameter.name)
            {
                uses.entry(name)
                    .or_default()
                    .push((operation.method, parameter));
            }
        }
    }
    join_spellings(api, &mut uses);
    uses
}

/// Header names ignore case, so the uses of a rare spelling count for the most frequent one.
fn join_spellings(api: &Api, uses: &mut BTreeMap<String, Vec<(Method, &Parameter)>>) {
    let mut spellings = BTreeMap::<String, Vec<String>>::new();
    for (name, own) in uses.iter() {
        if own
            .iter()
            .all(|(_, parameter)| parameter.location == Location::Header)
        {
            let header = own[0].1.name.to_ascii_lowercase();
            spellings.entry(header).or_default().push(name.clone());
        }
    }
    for mut names in spellings.into_values() {
        names.order_by_key(|name| Reverse((is_common(api, &uses[name]), uses[name].len())));
        for rare in &names[1..] {
            if !is_common(api, &uses[rare]) {
                let joined = uses.remove(rare).unwrap_or_default();
                uses.entry(names[0].clone()).or_default().extend(joined);
            }
        }
    }
}

/// Whether a third of the operations take it. Unlike a filter, a scope is also in writes and deletes.
fn is_common(api: &Api, uses: &[(Method, &Parameter)]) -> bool {
    let has = |method| uses.iter().any(|(own, _)| *own == method);
    3 * uses.len() >= api.operations.len()
        && has(Method::Get)
        && has(Method::Delete)
        && (has(Method::Post) || has(Method::Put))
}

fn names_owner(api: &Api, parameter: &Parameter) -> bool {
    let mut schemas = parameter.schema.iter();
    let is_key = schemas.all(|one| {
        matches!(
            api.schema(one).shape,
            Shape::String | Shape::Integer | Shape::Scalar(_)
        )
    });
    let mut words = naming::words(&parameter.name).unwrap_or_default();
    let suffix = words.pop_if(|last| is_listed(last, scopes::KEY_SUFFIXES));
    let is_described = suffix.is_some() && parameter.description.contains(" behalf");
    is_key
        && words
            .last()
            .is_some_and(|owner| is_described || is_listed(owner, scopes::OPTIONAL_OWNERS))
}

fn has_scope(model: &Provider, name: &str) -> bool {
    model.resources.values().any(|resource| {
        resource.from_provider.iter().any(|(own, source)| {
            source == name
                && resource
                    .attributes
                    .get(own)
                    .is_some_and(|one| one.is(Fact::OptionalScope))
        })
    })
}

fn is_mapped(mapping: &Mapping, parameter: &Parameter) -> bool {
    let of_entries = mapping
        .resources
        .values()
        .flat_map(|entry| &entry.parameters);
    let listed = of_entries.chain(&mapping.parameters).map(|one| &one.value);
    let mut names = listed.chain(mapping.provider.headers.keys());
    mapping.provider.mentions_parameter(&parameter.name)
        || names.any(|name| name.eq_ignore_ascii_case(&parameter.name))
}

/// Whether the user has written an entry for the parameter, perhaps in another spelling.
fn has_stated_default(mapping: &ProviderMapping, parameter: &Parameter) -> bool {
    let default = place(parameter).and_then(|place| mapping.default_for(&parameter.name, place));
    default.is_some_and(|name| !mapping.inferred_scopes().contains(&name))
}

/// Whether the provider block may have another attribute of this name.
fn is_taken(api: &Api, mapping: &ProviderMapping, name: &str) -> bool {
    let variables = api.servers.iter().flat_map(|server| &server.variables);
    let keys = api
        .security_schemes
        .values()
        .filter_map(|scheme| match scheme {
            SecurityScheme::ApiKey { name, .. } => Some(name),
            _ => None,
        });
    let mut others = variables
        .map(|variable| &variable.name)
        .chain(keys)
        .chain(api.security_schemes.keys())
        .chain(mapping.variables.keys())
        .chain(mapping.auth.keys())
        .chain(mapping.hooks.arguments.keys());
    RESERVED.contains(&name)
        || name == "client_id"
        || others.any(|other| naming::fold(other) == naming::fold(name))
}

/// What `in` calls the location of a query parameter or header.
pub fn place(parameter: &Parameter) -> Option<ParameterPlace> {
    match parameter.location {
        Location::Query => Some(ParameterPlace::Query),
        Location::Header => Some(ParameterPlace::Header),
        Location::Path | Location::Cookie => None,
    }
}

/// The provider's attribute for `parameter`, if that is an inferred scope.
pub fn source(mapping: &ProviderMapping, parameter: &Parameter) -> Option<String> {
    let source = mapping.default_for(&parameter.name, place(parameter)?)?;
    mapping
        .inferred_scopes()
        .contains(&source)
        .then_some(source)
}

/// The document's description of the scope `name`.
pub fn description(api: &Api, mapping: &ProviderMapping, name: &str) -> String {
    let mut parameters = api.operations.iter().flat_map(|one| &one.parameters);
    let found = parameters
        .find(|one| !one.description.is_empty() && source(mapping, one).as_deref() == Some(name));
    found.map(|one| one.description.clone()).unwrap_or_default()
}

/// Makes the attribute that fills the scope an argument, also if only responses have its property.
pub fn make_argument(attribute: &mut Attribute, source: &str) {
    if attribute.is(Fact::OptionalScope) {
        return;
    }
    if attribute.presence == Presence::Computed {
        attribute.presence = Presence::OptionalComputed;
        attribute.sent = Sent::Never;
        attribute.replaces = true;
        // Responses may have the id for a configured slug, which would then replace the object.
        attribute.returned = Returned::Never;
        attribute.redecide(&[Topic::PRESENCE, Topic::PLAN]);
    }
    let undo =
        Suggestion::at(["provider", "parameters", source]).set("in", Value::List(Vec::new()));
    let because = format!("it is an optional scope of many operations; {undo} turns this off");
    attribute
        .reasons
        .retain(|one| !one.is(Fact::MappedParameter));
    attribute.reasons.push(Fact::OptionalScope.because(because));
}

/// Lets an import ID start with the scope, for an object outside the provider's. Only an id that the server assigns
/// gets this format, because a name may contain a slash. Of several scopes, only one that had it `before` gets it.
pub fn add_import_formats(provider: &mut Provider, before: Option<&Provider>) {
    for (type_name, resource) in &mut provider.resources {
        let attributes = &resource.attributes;
        let Some(read) = &resource.operations.read else {
            continue;
        };
        let scopes = read.inputs().filter(|name| {
            attributes
                .get(*name)
                .is_some_and(|one| one.is(Fact::OptionalScope))
                && resource.from_provider.contains_key(*name)
                && resource.import.iter().all(|key| key != name)
        });
        let mut scopes = Vec::from_iter(scopes);
        if scopes.len() > 1 {
            let former = before.and_then(|model| model.resources.get(type_name));
            let formats = former.map(Resource::import_formats).unwrap_or_default();
            scopes.retain(|scope| {
                formats
                    .iter()
                    .any(|one| one.starts_with(&format!("{{{scope}}}/")))
            });
        }
        let id = resource.key().and_then(|id| attributes.find(id));
        if let [scope] = scopes[..]
            && let [plain] = &resource.import_formats()[..]
            && id.is_some_and(|id| id.presence == Presence::Computed)
            && !read.path.contains("+}")
        {
            resource.state.import_formats = vec![plain.clone(), format!("{{{scope}}}/{plain}")];
        }
    }
}

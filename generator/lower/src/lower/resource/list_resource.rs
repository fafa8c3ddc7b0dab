//! Builds the request that lists all objects of a resource, for Terraform list resources, lookups and `refresh: list`.
//! Its parameters are filled from the resource's own attributes.

use crate::diagnostic::Sink;
use crate::infer::{self, Proposal, json_pointer};
use crate::lower::body::list_response;
use crate::lower::context::Context;
use crate::lower::decided::{self, Aspect, OperationKey};
use crate::lower::operation::{list_scope, pagination, parameter, request};
use crate::lower::overrides::renaming;
use crate::lower::provider::path_defaults;
use crate::lower::provider::server::Servers;
use crate::lower::reference::stated_path;
use crate::mapping::keys::AttributeKey;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{self, Argument, Attribute, Fact, Kind, Resource, Returned, Slot};
use crate::naming;
use crate::openapi::{self, Api, Location};
use crate::source::Position;
use std::collections::BTreeMap;

/// A list whose elements are objects of the resource.
#[derive(Clone, Debug)]
pub struct Listing {
    pub call: model::Operation,
    /// The schema of its elements.
    pub element: Position,
}

/// The list of a resource, if its elements have their ids.
pub fn find(
    context: Context<'_>,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
    resource: &Resource,
) -> Option<Listing> {
    is_at_root(resource).then(|| find_anywhere(context, proposal, entry, resource))?
}

/// Whether no nested attribute, such as `metadata.name`, names the object.
fn is_at_root(resource: &Resource) -> bool {
    resource
        .import
        .iter()
        .all(|name| resource.attributes.contains_key(name))
}

fn find_anywhere(
    context: Context<'_>,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
    resource: &Resource,
) -> Option<Listing> {
    let binder = Binder {
        api: context.api,
        servers: context.servers,
        entry,
        keys: &BTreeMap::new(),
    };
    bind(
        binder,
        &context.api.operations[proposal.list?],
        &proposal.noun,
        resource,
    )
}

/// What fills the parameters of a list.
#[derive(Clone, Copy)]
pub struct Binder<'a> {
    pub api: &'a Api,
    pub servers: &'a Servers<'a>,
    pub entry: Option<&'a ResourceMapping>,
    /// Required query parameters that name a parent, with their attributes. They count as further path parameters.
    pub keys: &'a BTreeMap<String, String>,
}

/// Builds the request for `list`, filling its parameters from the resource's attributes. `None` if a required parameter
/// has no attribute, or the elements lack the resource's id.
pub fn bind(
    binder: Binder<'_>,
    list: &openapi::Operation,
    noun: &str,
    resource: &Resource,
) -> Option<Listing> {
    let Binder {
        api,
        servers,
        entry,
        keys,
    } = binder;
    let own_list = entry.and_then(|entry| entry.list.as_ref());
    let (pointer, element) = list_response::elements(api, list, own_list)?;
    let mut bound = parents(api, (list, own_list), resource)?;
    if entry.is_some() {
        list_scope::rebind(&mut bound, &resource.attributes);
    }
    let mut call = request::lower(api, servers, list, &bound, own_list);
    call.unwraps = pointer;
    set_search_body(list, own_list, &mut call);
    // The plural data source reports the errors.
    let mut ignored = Sink::default();
    pagination::decide(api, list, own_list, &mut call, &mut ignored);
    let renamed = renamed(resource, noun);
    for wanted in &list.parameters {
        let pages = call.pages_by(&wanted.name) || infer::is_page_parameter(api, list, wanted);
        let is_given = parameter::given(&call, wanted).is_some();
        if wanted.location == Location::Path || pages || is_given || parameter::is_ours(api, wanted)
        {
            continue;
        }
        let name = naming::root_property(&wanted.name, noun).ok()?.name;
        let header_of_read = match &resource.operations.read {
            Some(read) if wanted.location == Location::Header => parameter::given(read, wanted),
            _ => None,
        };
        let name = match header_of_read.and_then(Argument::attribute) {
            Some(filling) if naming::fold(filling) == naming::fold(&name) => filling,
            _ => renamed
                .get(&name)
                .copied()
                .unwrap_or(renaming::renamed(entry, &name)),
        };
        let attribute = resource.attributes.get(name);
        let filters = wanted.location == Location::Query && attribute.is_some_and(is_plain);
        let is_header_scope =
            attribute.is_some_and(|one| one.handling.optional_default) && header_of_read.is_some();
        let is_scope = (wanted.location == Location::Query || is_header_scope)
            && path_defaults::scope(resource).any(|(own, _)| own == name);
        let constant = parameter::constant(api, wanted).filter(|_| wanted.required && !is_scope);
        let argument = match constant {
            Some(text) => Argument::Constant(text),
            None if keys.contains_key(&wanted.name) => {
                Argument::Attribute(keys[&wanted.name].clone())
            }
            None if filters && !wanted.required || is_scope => Argument::Attribute(name.to_owned()),
            None if wanted.required => return None,
            None => continue,
        };
        let filled = parameter::arguments(&mut call, wanted)?;
        filled.entry(wanted.name.clone()).or_insert(argument);
    }
    call.path_parameters.extend(keys.clone());
    let scope = path_defaults::scope(resource).map(|(name, _)| name);
    let given = Vec::from_iter(bound.values().chain(keys.values()).chain(scope));
    let identity = resource.import.iter().filter(|name| !given.contains(name));
    let is_listed = |name: &String| {
        let (mut attributes, mut holder) = (&resource.attributes, element.clone());
        let mut names = name.split('.');
        let last = names.next_back()?;
        for name in names {
            let outer = attributes.get(name)?;
            holder = json_pointer::schema_at(api, &holder, &json_pointer::normalize(&outer.wire))?;
            attributes = outer.kind.object()?;
        }
        let attribute = attributes.get(last)?;
        (is_plain(attribute) && has(api, &holder, attribute)).then_some(())
    };
    identity.map(is_listed).collect::<Option<Vec<()>>>()?;
    Some(Listing { call, element })
}

/// The names of the attributes that an entry or a rule has renamed, by their former names. Of several, the first counts.
fn renamed<'a>(resource: &'a Resource, noun: &str) -> BTreeMap<String, &'a str> {
    let mut names = BTreeMap::new();
    for (name, attribute) in resource.attributes.iter() {
        if decided::has_key(attribute, AttributeKey::Rename)
            && let Ok(former) = naming::root_property(&attribute.wire, noun)
        {
            names.entry(former.name).or_insert(name.as_str());
        }
    }
    names
}

/// Adds the list to a resource whose ids are in the list's elements. Nested ids count only for `refresh: list`.
pub fn add(
    context: Context<'_>,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
    resource: &mut Resource,
) {
    let plain = |name: &String| {
        resource
            .attributes
            .find(name)
            .is_some_and(is_visible_scalar)
    };
    let is_wanted = is_at_root(resource) || super::refresh::is_wanted(context.mapping, entry);
    if resource.import.is_empty() || !resource.import.iter().all(plain) || !is_wanted {
        return;
    }
    let Some(listing) = find_anywhere(context, proposal, entry, resource) else {
        return;
    };
    resource.reasons.push(Fact::ListResource.because(format!(
        "the elements of `{}` contain the ids of their objects",
        listing.call.call()
    )));
    resource.operations.list = Some(listing.call);
}

/// Gives a list that is a POST an empty body, unless the mapping sets one.
pub fn set_search_body(
    list: &openapi::Operation,
    entry: Option<&OperationMapping>,
    call: &mut model::Operation,
) {
    if call.method == model::Method::Post && !decided::in_operation(entry, &[OperationKey::Body]) {
        call.body = match list.body() {
            Some(_) => model::Body::Fixed("{}".to_owned()),
            None => model::Body::None,
        };
    }
}

/// Binds each path parameter of the list to the attribute of the parent that it means, in the resource's own path or in
/// that of its create, or else to the argument of its name. The mapping's placeholders take precedence.
fn parents(
    api: &Api,
    (list, entry): (&openapi::Operation, Option<&OperationMapping>),
    resource: &Resource,
) -> Option<BTreeMap<String, String>> {
    let (path, stated) = (list.path.as_str(), stated_path::bound(entry, list));
    let (item, create) = (resource_path(resource)?, &resource.operations.create);
    let key = Slot::all(&item.path)
        .pop()
        .filter(|_| infer::key(&item.path).ends_with("{}"));
    let in_path_of = |other: &model::Operation, slot: &Slot| {
        let mut all = stated_path::counterparts(api, path, &other.path).into_iter();
        let meant = all.find(|(own, _)| *own == slot.name)?.1?;
        let name = other.path_parameters.get(&meant)?;
        let key = key
            .as_ref()
            .filter(|key| item.path_parameters.get(&key.name) == Some(name));
        key.is_none_or(|key| stated_path::lists_by_key(slot, key))
            .then(|| name.clone())
    };
    // If the mapping names `/boats/{location}` as the list of `/piers/{pier}/boats`, only the pier is left to select it.
    let only_parent = |slot: &Slot| {
        let is_named = decided::in_operation(entry, &[OperationKey::Call]);
        let is_own = key.as_ref()?.noun == slot.noun && !slot.names_object();
        match (
            &infer::parameters(&item.path)[..],
            &infer::parameters(path)[..],
        ) {
            ([parent, _], [_]) if is_named && is_own => item.path_parameters.get(parent).cloned(),
            _ => None,
        }
    };
    let exists = |name: &String| resource.attributes.find(name).is_some();
    let bound = Slot::all(path).into_iter().map(|slot| {
        let in_create = in_path_of(create, &slot);
        let name = (stated.get(&slot.name).cloned().filter(exists))
            .or_else(|| in_create.clone().filter(|_| create.path == path))
            .or_else(|| in_path_of(item, &slot))
            .or(in_create)
            .or_else(|| slot.namesake().filter(exists))
            .or_else(|| only_parent(&slot))?;
        resource
            .attributes
            .find(&name)
            .filter(|attribute| is_visible_scalar(attribute))?;
        Some((slot.name, name))
    });
    bound.collect()
}

fn resource_path(resource: &Resource) -> Option<&model::Operation> {
    let operations = &resource.operations;
    let read = operations.direct_read();
    read.or(operations.delete.as_ref())
        .or(operations.update.as_ref())
}

/// Whether it is no secret, and a primitive or a choice of scalars that the mapping has stated.
fn is_visible_scalar(attribute: &Attribute) -> bool {
    let kind = &attribute.kind;
    let is_converted =
        matches!(kind, Kind::Scalar(_)) && decided::on_attribute(attribute, Aspect::Type);
    (kind.is_primitive() || is_converted) && !attribute.is_known_secret() && !attribute.write_only
}

/// Whether it is a non-secret scalar that responses return.
pub fn is_plain(attribute: &Attribute) -> bool {
    is_visible_scalar(attribute) && attribute.returned == Returned::Always
}

/// Whether the elements of a list have an attribute.
pub fn has(api: &Api, element: &Position, attribute: &Attribute) -> bool {
    json_pointer::schema_at(api, element, &json_pointer::normalize(&attribute.wire)).is_some()
        || infer::flat(api, element)
            .property(&attribute.wire)
            .is_some()
}

//! Finds the resource that an attribute refers to where responses return the referenced object with that resource's
//! schema. It is the only evidence that needs the document, so the model keeps it as a fact.

use crate::lexicon::references;
use crate::lower::locked::{Body, Index};
use crate::model::data::RefersTo;
use crate::model::{Attribute, Fact, Provider, Reason, Resource};
use crate::naming;
use crate::openapi::{Api, Schema};
use std::collections::BTreeMap;
use tfsdk_conventions::id;
use tfsdk_conventions::is_listed;

/// Records a `Fact::RefersTo` reason for each attribute whose object has the schema of exactly one resource.
pub fn add(api: &Api, provider: &mut Provider, only: Option<&str>) {
    let is_wanted = |name: &str| only.is_none_or(|only| only == name);
    for (name, resource) in &mut provider.resources {
        if is_wanted(name) {
            resource.reasons.retain(|reason| !reason.is(Fact::RefersTo));
        }
    }
    let mut wanted = provider
        .resources
        .iter()
        .filter(|(name, _)| is_wanted(name));
    if wanted.all(|(_, one)| candidates(one).next().is_none()) {
        return;
    }
    let index = Index::new(api);
    let mut responses = BTreeMap::new();
    for (name, resource) in &provider.resources {
        if let Some(response) = response(api, &index, resource) {
            responses.insert(name.clone(), (entity(api, &response), response));
        }
    }
    let mut owners: BTreeMap<&String, Vec<&String>> = BTreeMap::new();
    for (name, (entity, _)) in &responses {
        let is_link = Fact::Association.is_among(&provider.resources[name].reasons);
        if let Some(entity) = entity.as_ref().filter(|_| !is_link) {
            owners.entry(entity).or_default().push(name);
        }
    }
    for (name, resource) in &mut provider.resources {
        let Some((_, response)) = responses.get(name).filter(|_| is_wanted(name)) else {
            continue;
        };
        let found = candidates(resource).filter_map(|(address, place)| {
            let entity = entity_at(api, response, place)?;
            let [target] = owners.get(&entity)?[..] else {
                return None;
            };
            Some(Reason::of(RefersTo {
                address: &address,
                target,
            }))
        });
        let found = Vec::from_iter(found.filter(|one| !resource.reasons.contains(one)));
        resource.reasons.extend(found);
    }
}

/// What the schemas of the objects stand for whose keys the resource's attributes hold.
pub fn referenced_entities(api: &Api, index: &Index, resource: &Resource) -> Vec<String> {
    let Some(response) = response(api, index, resource) else {
        return Vec::new();
    };
    candidates(resource)
        .filter_map(|(_, place)| entity_at(api, &response, place))
        .collect()
}

fn response(api: &Api, index: &Index, resource: &Resource) -> Option<Body> {
    let read = resource.operations.read.as_ref()?;
    let is_own = resource.element.is_none();
    is_own.then(|| Body::response(api, index.operation(api, read), &read.unwraps))
}

fn entity_at(api: &Api, response: &Body, place: &str) -> Option<String> {
    let value = response.at(api, place);
    entity(api, &value).or_else(|| entity(api, &value.elements(api)))
}

/// The addresses of attributes that hold the key of a nested object, each with the place of that object in responses.
fn candidates(resource: &Resource) -> impl Iterator<Item = (String, &str)> {
    resource.attributes.iter().filter_map(|(name, attribute)| {
        let (key, place) = key_of(attribute)?;
        Some((
            key.map_or(name.clone(), |key| format!("{name}.{key}")),
            place,
        ))
    })
}

fn key_of(attribute: &Attribute) -> Option<(Option<&str>, &str)> {
    if let Some(members) = attribute.kind.object() {
        let key = id::PLAIN.iter().find(|key| members.contains_key(**key))?;
        return (!attribute.inline).then_some((Some(key), &attribute.wire));
    }
    let (object, key) = attribute
        .wire
        .strip_prefix('/')
        .and(attribute.wire.rsplit_once('/'))?;
    let is_key = id::OF_REFERENCES.contains(&key) || id::is_name(key);
    (is_key && !object.is_empty()).then_some((None, object))
}

/// What the name of the body's schema stands for: `site` for `BriefSite`.
fn entity(api: &Api, body: &Body) -> Option<String> {
    let [schema] = &body.schemas[..] else {
        return None;
    };
    let mut words = naming::words(&name(api, schema).filter(|_| !schema.properties().is_empty())?)?;
    let is_representation = |word: &String| is_listed(word, references::REPRESENTATIONS);
    while words.pop_if(|last| is_representation(last)).is_some() {}
    let own = Vec::from_iter(words.into_iter().skip_while(is_representation));
    (!own.is_empty()).then(|| own.concat())
}

/// The schema's name, or that of the only member of an `allOf`, by which OpenAPI 3.0 makes a reference nullable.
fn name(api: &Api, schema: &Schema) -> Option<String> {
    schema.name().or_else(|| {
        let file = api.sources.file(schema.position.file);
        let [_] = file.at(&schema.position.pointer)?.get("allOf")?.elements() else {
            return None;
        };
        api.schema(&schema.position.child("allOf").child("0"))
            .name()
    })
}

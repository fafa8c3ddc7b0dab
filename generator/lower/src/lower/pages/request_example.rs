//! Translates the document's example of a create request into the resource's arguments. Unlike the examples of single
//! properties, its values go together.

use super::example_value::at;
use crate::infer::json_pointer;
use crate::lower::locked::{Body, Index, is_sent, request_location};
use crate::lower::overrides::value_names::respelled_json;
use crate::lower::schema::values;
use crate::model::data::RequestExample;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Provider, Reason, Resource};
use crate::openapi::Api;
use crate::source::Tree;
use serde_json::{Map, Value as Json};

/// A longer value, such as a certificate, is recorded as null, as a secret is. The page then has a variable.
const LONGEST: usize = 400;
const MOST_ELEMENTS: usize = 4;

pub fn add(api: &Api, index: &Index, provider: &mut Provider) {
    for resource in provider.resources.values_mut() {
        let example = of_create(api, index, resource).filter(|one| !has_filler("", one));
        let mut arguments = example.and_then(|example| object(&resource.attributes, &example));
        if let Some(arguments) = &mut arguments {
            drop_other_variants(&resource.attributes, arguments);
        }
        if let Some(arguments) = arguments.filter(|all| !all.is_empty()) {
            resource
                .reasons
                .push(Reason::of(RequestExample(arguments.into())));
        }
    }
}

/// Where variants are merged into one object, a page sets what the first requires. The example of another would add its
/// own members to those.
fn drop_other_variants(attributes: &AttributeMap, arguments: &mut Map<String, Json>) {
    let mut all = attributes.iter();
    if all.any(|(name, one)| one.is(Fact::NeededByVariant) && !arguments.contains_key(name)) {
        arguments.clear();
    }
    for (name, value) in arguments {
        let Some(members) = attributes.get(name).and_then(|one| one.kind.object()) else {
            continue;
        };
        let elements = match value {
            Json::Array(all) => all.as_mut_slice(),
            single => std::slice::from_mut(single),
        };
        for element in elements.iter_mut().filter_map(Json::as_object_mut) {
            drop_other_variants(members, element);
        }
    }
}

/// The example beside the request's schema, or else in it.
fn of_create(api: &Api, index: &Index, resource: &Resource) -> Option<Tree> {
    let create = &resource.operations.create;
    let operation = index.operation(api, create);
    let operation = operation.filter(|_| resource.element.is_none());
    let Some(place) = &operation?.body()?.example else {
        return Body::request(api, operation, &create.wraps)
            .schemas
            .first()?
            .example
            .clone();
    };
    let pointer = place.pointer.join(&json_pointer::normalize(&create.wraps));
    api.sources.file(place.file).at(&pointer).cloned()
}

/// Whether a tool has made the example from the schema, as `{"name": "name"}` and `{"name": "string"}` show.
fn has_filler(name: &str, value: &Tree) -> bool {
    let is_type = name.to_ascii_lowercase().ends_with("type");
    value
        .as_str()
        .is_some_and(|text| text == name || text == "{}" || text == "string" && !is_type)
        || value.elements().iter().any(|one| has_filler(name, one))
        || value
            .members()
            .iter()
            .any(|(name, one)| has_filler(name, one))
}

/// `None` if a constant shows that the example is one of another variant.
fn object(attributes: &AttributeMap, example: &Tree) -> Option<Map<String, Json>> {
    let mut arguments = Map::new();
    let sent = attributes.iter().filter(|(_, one)| is_sent(one));
    for (name, attribute) in sent.clone().filter(|(_, one)| !one.is_form()) {
        let Some(own) = at(example, &json_pointer::steps(request_location(attribute))) else {
            continue;
        };
        if attribute.presence != Presence::Constant {
            arguments.extend(value(attribute, &own).map(|value| (name.clone(), value)));
        } else if values::literal(&own, &attribute.kind) != attribute.default {
            return None;
        }
    }
    let variants = sent.filter(|(_, one)| one.is_form());
    let variants = variants.filter_map(|(name, one)| Some((name.clone(), value(one, example)?)));
    arguments.extend(
        variants
            .rev()
            .max_by_key(|(_, value)| value.as_object().map(Map::len)),
    );
    Some(arguments)
}

fn value(attribute: &Attribute, example: &Tree) -> Option<Json> {
    let of_object = |members: &AttributeMap, one: &Tree| object(members, one).map(Json::Object);
    match (&attribute.kind, attribute.kind.object(), example) {
        _ if attribute.sensitive || attribute.write_only => Some(Json::Null),
        (Kind::Object(members), ..) if !attribute.inline || matches!(example, Tree::Object(_)) => {
            of_object(members, example)
        }
        (Kind::List(_) | Kind::Set(_), Some(members), Tree::Array(all)) => all
            .iter()
            .take(MOST_ELEMENTS)
            .map(|one| of_object(members, one))
            .collect(),
        (_, None, _) if let Some(names) = attribute.value_names() => {
            let spelling = |value: &str| names.name_of(value).to_owned();
            values::literal(example, &attribute.api_kind())?;
            Some(respelled_json(example.to_value(), &spelling))
        }
        (kind, None, _) if values::literal(example, kind).is_some() => {
            match example.in_order().to_json() {
                text if text.len() > LONGEST => Some(Json::Null),
                text => serde_json::from_str(&text).ok(),
            }
        }
        _ => None,
    }
}

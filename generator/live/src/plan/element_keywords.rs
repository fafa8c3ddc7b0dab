//! Finds and replaces the keywords inside lists, sets and maps, by which a server may go as by any other.
//!
//! | Configuration | Path | Keyword |
//! | --- | --- | --- |
//! | `targets = [{type = "mail"}]` | `targets.type` | `mail` |
//! | `routes = {key = {type = "mail"}}` | `routes.type` | `mail` |
//! | `kinds = ["mail"]` | `kinds` | `mail` |
//!
//! The guard compares all elements. A list that gets another keyword keeps only its first, since any other may be taken too.

use super::{DEEPEST, arguments, choices, is_argument};
use crate::body;
use gen_model::model::{Attribute, AttributeMap, Kind, Presence, Resource};
use serde_json::Value as Json;

/// Whether a server may go by it: it has an enum, or required strings or numbers.
pub(super) fn may_select(attribute: &Attribute) -> bool {
    let is_scalar = matches!(
        attribute.kind.innermost(),
        Kind::String | Kind::Integer | Kind::Number
    );
    is_scalar && (choices(attribute).is_some() || attribute.presence == Presence::Required)
}

/// The collections of keywords, and the keywords in the objects of collections.
pub fn element_keywords(resource: &Resource) -> Vec<(String, &Attribute)> {
    let mut keywords = Vec::new();
    for (path, attribute) in arguments(&resource.attributes, DEEPEST) {
        if is_collection(&attribute.kind) {
            add_keywords(&mut keywords, path, attribute);
        }
    }
    keywords
}

fn add_keywords<'a>(
    keywords: &mut Vec<(String, &'a Attribute)>,
    path: String,
    attribute: &'a Attribute,
) {
    let members = attribute
        .kind
        .object()
        .into_iter()
        .flat_map(|members| members.iter());
    for (name, member) in members.filter(|(_, member)| is_argument(member)) {
        add_keywords(keywords, format!("{path}.{name}"), member);
    }
    if may_select(attribute) {
        keywords.push((path, attribute));
    }
}

/// The outermost collection that is the argument at `path`, or has it in its elements.
pub fn collection_of<'p>(attributes: &AttributeMap, path: &'p str) -> Option<&'p str> {
    let mut paths = body::parents(path).chain([path]);
    paths.find(|outer| {
        attributes
            .find(outer)
            .is_some_and(|attribute| is_collection(&attribute.kind))
    })
}

/// The value of the argument at `path`. In a collection, that is its first keyword if it has one.
pub fn keyword_at(attributes: &AttributeMap, config: &Json, path: &str) -> Json {
    let mut copy = config.clone();
    match place(attributes, &mut copy, path) {
        Some(keyword) if !keyword.is_object() => keyword.take(),
        _ => body::get(config, path).clone(),
    }
}

/// Sets the argument at `path`. In a collection, `value` is a keyword for the first element, or the whole collection.
pub fn set_keyword(attributes: &AttributeMap, config: &mut Json, path: &str, value: Json) {
    let Some(collection) = collection_of(attributes, path) else {
        return body::set(config, path, value);
    };
    if value.is_array() || value.is_object() {
        body::set(config, collection, value);
    } else if let Some(keyword) = place(attributes, config, path) {
        *keyword = value;
    }
}

fn place<'j>(attributes: &AttributeMap, config: &'j mut Json, path: &str) -> Option<&'j mut Json> {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let kind = &attributes.get(name)?.kind;
    let value = first_element(kind, config.get_mut(name)?)?;
    match rest {
        "" => Some(value),
        _ => place(kind.object()?, value, rest),
    }
}

fn first_element<'j>(kind: &Kind, value: &'j mut Json) -> Option<&'j mut Json> {
    let (Kind::List(element) | Kind::Set(element) | Kind::Map(element)) = kind else {
        return Some(value);
    };
    let first = match value {
        Json::Array(elements) => {
            elements.truncate(1);
            elements.first_mut()
        }
        Json::Object(entries) => entries.values_mut().next(),
        _ => None,
    };
    first_element(element, first?)
}

fn is_collection(kind: &Kind) -> bool {
    matches!(kind, Kind::List(_) | Kind::Set(_) | Kind::Map(_))
}

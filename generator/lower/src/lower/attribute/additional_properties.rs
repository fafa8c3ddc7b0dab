//! Adds a map attribute for the `additionalProperties` of an object, beside the attributes of its named properties.

use super::kind;
use super::presence::{self, Facts};
use super::scope::Scope;
use crate::infer::{self, keywords};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::usage::ReadBack;
use crate::model::{Attribute, AttributeMap, Kind, Presence, Returned, Sent};
use crate::naming;
use crate::openapi::{Additional, Api, Schema, Shape};
use std::rc::Rc;

/// The map takes the first of these names that no property has.
const NAMES: [&str; 3] = [
    "additional_properties",
    "other_properties",
    "properties_without_attribute",
];

/// Adds the map if a request, or a response-only object, allows additional properties. If the request declares no
/// properties at all, the map is the whole body.
pub fn add(api: &Api, shapes: &Shapes, scope: &Scope, attributes: &mut AttributeMap) {
    let root = scope.open.len() <= 1;
    let of = |side: &Option<Rc<Schema>>| {
        side.as_deref()
            .is_some_and(|one| allows_additional(one, root))
    };
    let (create, update, in_read) = (of(&shapes.create), of(&shapes.update), of(&shapes.read));
    let response_only = shapes.request().is_none();
    let named = shapes
        .read
        .as_deref()
        .is_some_and(|one| allows_additional(one, false));
    let has = match response_only {
        // A response without named properties gets no map here.
        true => named,
        false => create || update,
    };
    let sent = [&shapes.create, &shapes.update];
    let is_whole_body =
        has && !response_only && sent.into_iter().flatten().all(|one| is_free_form(one));
    let names: Vec<String> = match is_whole_body {
        true => whole_body_names(shapes, scope),
        false => NAMES.map(str::to_owned).to_vec(),
    };
    let free = names
        .into_iter()
        .find(|name| !attributes.contains_key(name));
    let Some(name) = free.filter(|_| has) else {
        return;
    };
    let values = shapes.map(|side| keywords::map_value(api, side));
    let (element, _) = kind::lower(api, &values, scope, &name);
    let kind = Kind::Map(Box::new(element));
    let decided = presence::decide(&Facts {
        in_create: create,
        in_update: update,
        read_back: ReadBack::if_read(in_read),
        // The map is the whole object.
        required: is_whole_body && create && in_read,
        ..Facts::of(api, &values, &Schema::default(), &kind, scope)
    });
    let (rule, because) = match is_whole_body {
        true => (
            "kind.map",
            "the request schema declares no properties, so this map is the whole body",
        ),
        false => ("kind.additional", "the schema allows additional properties"),
    };
    let reason = infer::reason(rule, because);
    let attribute = Attribute {
        inline: true,
        description: match is_whole_body {
            true => "The properties of the request body, by name.".to_owned(),
            false => "Properties that have no attribute of their own.".to_owned(),
        },
        ..decided.attribute(&name, kind, vec![reason])
    };
    attributes.insert(name, attribute);
}

/// If a map is the whole body, puts parameters' wire names in braces, so that they collide with none of its keys.
pub fn free_map_keys(attributes: &mut AttributeMap) {
    let all = |one: &Attribute| one.inline && one.presence == Presence::Required;
    if !attributes.values().any(all) {
        return;
    }
    for attribute in attributes.values_mut() {
        if (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never) {
            attribute.wire = format!("{{{}}}", attribute.wire);
        }
    }
}

/// Whether an object allows additional properties. A nested free-form object does not count: it is an attribute.
fn allows_additional(schema: &Schema, root: bool) -> bool {
    match &schema.shape {
        Shape::Object(object) if !object.properties.is_empty() => {
            matches!(object.additional, Additional::Any | Additional::Schema(_))
        }
        _ => root && is_free_form(schema),
    }
}

/// Whether an object declares no properties and allows any.
fn is_free_form(schema: &Schema) -> bool {
    match &schema.shape {
        Shape::Object(object) => {
            object.properties.is_empty()
                && object.choice.is_none()
                && object.additional != Additional::Forbidden
        }
        _ => false,
    }
}

fn whole_body_names(shapes: &Shapes, scope: &Scope) -> Vec<String> {
    let typed = |schema: &Rc<Schema>| match &schema.shape {
        Shape::Object(object) => matches!(object.additional, Additional::Schema(_)),
        _ => false,
    };
    let own = match shapes.first().is_some_and(typed) {
        true => naming::plural(&scope.noun),
        false => "body".to_owned(),
    };
    vec![own, "entries".to_owned(), "all_entries".to_owned()]
}

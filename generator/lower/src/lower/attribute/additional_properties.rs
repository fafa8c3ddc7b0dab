//! Objects that have named properties and may have any others: the others are a map.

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

/// What the map is called: the first of these that no property has.
const NAMES: [&str; 3] = [
    "additional_properties",
    "other_properties",
    "properties_without_attribute",
];

/// Adds the map of the others: where a request may have them, and in what only answers have. A request
/// that names nothing at all is this map.
pub fn add(api: &Api, shapes: &Shapes, scope: &Scope, attributes: &mut AttributeMap) {
    let root = scope.open.len() <= 1;
    let of = |side: &Option<Rc<Schema>>| side.as_deref().is_some_and(|one| says(one, root));
    let (create, update, in_read) = (of(&shapes.create), of(&shapes.update), of(&shapes.read));
    let answered_only = shapes.request().is_none();
    let named = shapes.read.as_deref().is_some_and(|one| says(one, false));
    let has = match answered_only {
        // An answer that names nothing is not spelled out here.
        true => named,
        false => create || update,
    };
    let sent = [&shapes.create, &shapes.update];
    let is_all = has && !answered_only && sent.into_iter().flatten().all(|one| is_bare(one));
    let names: Vec<String> = match is_all {
        true => names_of_all(shapes, scope),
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
        // The object is nothing else.
        required: is_all && create && in_read,
        ..Facts::of(api, &values, &Schema::default(), &kind, scope)
    });
    let (rule, because) = match is_all {
        true => (
            "kind.map",
            "the request schema declares no properties, so this map is the whole body",
        ),
        false => ("kind.additional", "the schema allows additional properties"),
    };
    let reason = infer::reason(rule, because);
    let attribute = Attribute {
        inline: true,
        description: match is_all {
            true => "The properties of the request body, by name.".to_owned(),
            false => "Properties that have no attribute of their own.".to_owned(),
        },
        ..decided.attribute(&name, kind, vec![reason])
    };
    attributes.insert(name, attribute);
}

/// Leaves all keys to a map that is all of a body: no key is spelled as the parameters beside it are then.
pub fn leave_keys(attributes: &mut AttributeMap) {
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

/// Whether an object may have properties that it does not name. Of one inside another, which has an
/// attribute of its own, only named ones count.
fn says(schema: &Schema, root: bool) -> bool {
    match &schema.shape {
        Shape::Object(object) if !object.properties.is_empty() => {
            matches!(object.additional, Additional::Any | Additional::Schema(_))
        }
        _ => root && is_bare(schema),
    }
}

/// Whether an object names no property and may have any.
fn is_bare(schema: &Schema) -> bool {
    match &schema.shape {
        Shape::Object(object) => {
            object.properties.is_empty()
                && object.choice.is_none()
                && object.additional != Additional::Forbidden
        }
        _ => false,
    }
}

/// What the map is called where it is all that a request has.
fn names_of_all(shapes: &Shapes, scope: &Scope) -> Vec<String> {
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

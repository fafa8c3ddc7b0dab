//! Finds the properties of an attribute at any depth in the JSON of an object, also inside lists and maps.

use super::{pointer, variant};
use crate::declaration::{Attribute, Kind};
use tfsdk::value::json::Json;

/// The pointer of an attribute in the object that has it.
pub(crate) type Locate = fn(&Attribute) -> String;

/// The pointer in a response, up to any step that projects.
pub(crate) fn in_response(attribute: &Attribute) -> String {
    let (wire, _) = pointer::split_wire_form(attribute.wire.in_response());
    match pointer::split_projection(wire) {
        (_, "") => pointer::of_attribute(attribute),
        (array, _) => array.to_owned(),
    }
}

/// The attributes that lead to the one at the dotted `address`, and that one; empty if there is none.
pub(crate) fn chain<'a>(attributes: &'a [Attribute], address: &str) -> Vec<&'a Attribute> {
    let mut members = attributes;
    let all = address.split('.').map(|name| {
        let attribute = members.iter().find(|member| member.name == name)?;
        members = attribute.kind.members();
        Some(attribute)
    });
    all.collect::<Option<_>>().unwrap_or_default()
}

/// The pointers at which `object` has the attribute at `address`, or would have it if it were set.
pub(crate) fn of(
    attributes: &[Attribute],
    address: &str,
    object: &Json,
    locate: Locate,
) -> Vec<String> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let Some(attribute) = attributes.iter().find(|member| member.name == name) else {
        return Vec::new();
    };
    if attribute.is_form() {
        let variants = variant::matching(attributes, object);
        if !variants.is_empty() && !variants.contains(&attribute.name) {
            return Vec::new();
        }
    }
    let place = locate(attribute);
    if rest.is_empty() {
        return vec![place];
    }
    let value = object.pointer(&place).unwrap_or(&Json::Null);
    let mut found = Vec::new();
    for (at, inner) in objects(&attribute.kind, value, place) {
        let places = of(attribute.kind.members(), rest, inner, locate);
        found.extend(places.iter().map(|place| format!("{at}{place}")));
    }
    found
}

/// The outermost objects in a value of `kind`, with their pointers.
fn objects<'j>(kind: &Kind, value: &'j Json, at: String) -> Vec<(String, &'j Json)> {
    match (kind, value) {
        (Kind::Object(_), Json::Object(_)) => vec![(at, value)],
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            let all = all.iter().enumerate();
            all.flat_map(|(index, item)| objects(element, item, format!("{at}/{index}")))
                .collect()
        }
        (Kind::Map(element), Json::Object(all)) => {
            let place = |key| format!("{at}/{}", pointer::escape(key));
            all.iter()
                .flat_map(|(key, item)| objects(element, item, place(key)))
                .collect()
        }
        _ => Vec::new(),
    }
}

/// Sets the property at `place`, or removes it.
pub(crate) fn set(object: &mut Json, place: &str, value: Option<Json>) {
    match (object.pointer_mut(place), value) {
        (Some(old), Some(value)) => *old = value,
        (None, Some(value)) => pointer::insert(object, place, value, true),
        (_, None) => pointer::remove(object, place),
    }
}

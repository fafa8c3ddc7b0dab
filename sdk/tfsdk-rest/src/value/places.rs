//! Finds an attribute at any depth in an object, also inside lists and maps: its properties in JSON, or its Terraform
//! values. The declaration leads the way. For a pointer without one, see `selection`.

use super::{elements, member, pointer, variant};
use crate::declaration::{Attribute, Kind};
use tfsdk::Value;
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
    for (at, inner) in items(&attribute.kind, value, place) {
        if inner.as_object().is_some() {
            let places = of(attribute.kind.members(), rest, inner, locate);
            found.extend(places.iter().map(|place| format!("{at}{place}")));
        }
    }
    found
}

/// The values that `object`, a response, has for the attributes that `apply`, each with its attribute.
pub(crate) fn in_json<'j>(
    attributes: &'static [Attribute],
    object: &'j Json,
    applies: fn(&Attribute) -> bool,
) -> Vec<(&'static Attribute, &'j Json)> {
    let mut found = Vec::new();
    for attribute in attributes
        .iter()
        .filter(|one| applies(one) || one.kind.has(applies))
    {
        let Some(value) = object.pointer(&pointer::of_attribute(attribute)) else {
            continue;
        };
        if applies(attribute) {
            found.push((attribute, value));
            continue;
        }
        for (_, inner) in items(&attribute.kind, value, String::new()) {
            found.extend(in_json(attribute.kind.members(), inner, applies));
        }
    }
    found
}

/// The values of the last of `chain` in `object`, in the order of the collections around them.
pub(crate) fn values<'v>(chain: &[&Attribute], object: &'v Value) -> Vec<&'v Value> {
    match chain {
        [] => Vec::new(),
        [last] => vec![member(object, last.name)],
        [first, rest @ ..] => {
            let inner = items(&first.kind, member(object, first.name), String::new());
            let inner = inner.into_iter().flat_map(|(_, item)| values(rest, item));
            inner.collect()
        }
    }
}

/// What all the collections of `kind` hold in `value`, which is at the pointer `at`, with their pointers.
fn items<'t, T: Collection>(kind: &Kind, value: &'t T, at: String) -> Vec<(String, &'t T)> {
    let Some(element) = kind.element() else {
        return vec![(at, value)];
    };
    let steps = match kind {
        Kind::Map(_) => Vec::from_iter(
            value
                .entries()
                .map(|(key, item)| (pointer::escape(key).to_string(), item)),
        ),
        _ => Vec::from_iter(
            (0_usize..)
                .map(|index| index.to_string())
                .zip(value.elements()),
        ),
    };
    let inner = steps
        .into_iter()
        .flat_map(|(step, item)| items(element, item, format!("{at}/{step}")));
    inner.collect()
}

/// JSON or a Terraform value. Either has no elements or entries if it is of another type.
trait Collection: Sized {
    fn elements(&self) -> &[Self];
    fn entries(&self) -> impl Iterator<Item = (&String, &Self)>;
}

impl Collection for Json {
    fn elements(&self) -> &[Self] {
        self.as_array().unwrap_or_default()
    }

    fn entries(&self) -> impl Iterator<Item = (&String, &Self)> {
        self.as_object().into_iter().flatten()
    }
}

impl Collection for Value {
    fn elements(&self) -> &[Self] {
        elements(self)
    }

    fn entries(&self) -> impl Iterator<Item = (&String, &Self)> {
        self.as_map().into_iter().flatten()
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

/// Sets the attribute at the dotted `address` to null, in each element of the collections on the way.
pub(crate) fn clear(value: &mut Value, address: &str) {
    replace(value, address, |_| Value::Null);
}

/// Like [`clear`], with the `new` value for each old one.
pub(crate) fn replace(value: &mut Value, address: &str, new: fn(&Value) -> Value) {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    match value {
        Value::Object(members) => match members.get_mut(name) {
            Some(member) if rest.is_empty() => *member = new(member),
            Some(member) => replace(member, rest, new),
            None => {}
        },
        Value::Map(entries) => entries
            .values_mut()
            .for_each(|entry| replace(entry, address, new)),
        // A set keeps its order, so that nothing else changes in a request.
        Value::List(all) | Value::Set(all) => {
            all.iter_mut().for_each(|item| replace(item, address, new))
        }
        _ => {}
    }
}

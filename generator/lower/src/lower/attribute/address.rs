//! Finds attributes by dotted address, such as `metadata.name`.

use crate::infer::json_pointer;
use crate::model::{Attribute, AttributeMap, Kind};
use crate::source::Pointer;

/// The attribute at the dotted address `name`, if its type can be an id.
pub fn find_id<'a>(attributes: &'a AttributeMap, name: &str) -> Option<&'a Attribute> {
    let found = attributes.find_single(name);
    found.filter(|one| one.kind.is_string_or_number())
}

pub fn find_mut<'a>(attributes: &'a mut AttributeMap, name: &str) -> Option<&'a mut Attribute> {
    match name.split_once('.') {
        None => attributes.get_mut(name),
        Some((first, rest)) => match &mut attributes.get_mut(first)?.kind {
            Kind::Object(inner) => find_mut(inner, rest),
            _ => None,
        },
    }
}

/// The addresses of all attributes that can be an id, each prefixed with `before`.
pub fn id_addresses(attributes: &AttributeMap, before: &str) -> Vec<String> {
    let mut names = Vec::new();
    for (name, attribute) in attributes {
        match &attribute.kind {
            kind if kind.is_string_or_number() => names.push(format!("{before}{name}")),
            Kind::Object(inner) => names.extend(id_addresses(inner, &format!("{before}{name}."))),
            _ => {}
        }
    }
    names
}

/// The addresses of all scalar attributes.
pub fn scalars(all: &AttributeMap) -> Vec<String> {
    let mut known = Vec::new();
    collect_scalars(all, "", &mut known);
    known
}

fn collect_scalars(all: &AttributeMap, path: &str, known: &mut Vec<String>) {
    for (name, attribute) in all {
        match &attribute.kind {
            Kind::Object(inner) => collect_scalars(inner, &format!("{path}{name}."), known),
            Kind::List(_) | Kind::Set(_) | Kind::Map(_) | Kind::Json | Kind::Dynamic => {}
            _ => known.push(format!("{path}{name}")),
        }
    }
}

/// Whether the attribute at the dotted address `name` exists and is a scalar.
pub fn has_scalar(attributes: &AttributeMap, name: &str) -> bool {
    let kind = attributes.find_single(name).map(|one| &one.kind);
    kind.is_some_and(|kind| kind.is_scalar() || matches!(kind, Kind::Json | Kind::Dynamic))
}

/// The dotted addresses of all attributes.
pub fn all(attributes: &AttributeMap) -> Vec<String> {
    let mut all = Vec::new();
    for (name, attribute) in attributes {
        all.push(name.clone());
        let nested = attribute
            .kind
            .object()
            .into_iter()
            .flat_map(|nested| self::all(nested));
        all.extend(nested.map(|inner| format!("{name}.{inner}")));
    }
    all
}

/// The address of the attribute that a path of the mapping means: by attribute names, or by the API's properties.
pub fn resolve(attributes: &AttributeMap, path: &str) -> Option<String> {
    fn follow(attributes: &AttributeMap, steps: &[String]) -> Option<String> {
        let named = attributes
            .iter()
            .filter(|(name, _)| Some(*name) == steps.first());
        let wired = attributes.iter().filter_map(|(name, one)| {
            let wire = Pointer::parse(&json_pointer::normalize(&one.wire));
            Some((
                name,
                one,
                steps
                    .strip_prefix(&Vec::from_iter(wire.segments())[..])
                    .filter(|rest| rest.len() < steps.len())?,
            ))
        });
        let mut found = named
            .map(|(name, one)| (name, one, &steps[1..]))
            .chain(wired);
        found.find_map(|(name, one, rest)| match (&one.kind, rest) {
            (_, []) => Some(name.clone()),
            (Kind::Object(inner), _) => Some(format!("{name}.{}", follow(inner, rest)?)),
            _ => None,
        })
    }
    follow(attributes, &json_pointer::steps(path))
}

/// Whether `address` is `outer`, or the address of something inside it.
pub fn is_within(address: &str, outer: &str) -> bool {
    let rest = address.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

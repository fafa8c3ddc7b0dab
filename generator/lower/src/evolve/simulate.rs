//! Applies a state migration step to a schema, as the runtime applies it to a state. This checks that the steps lead
//! from the old schema to the new one.

use super::{conversions, type_name};
use crate::diagnostic::nearest;
use crate::model::{Attribute, AttributeMap, Attributes, Kind, Migration};

/// Prefix of the `wire` name of an attribute that a step has moved.
pub(super) const MOVED: &str = "moved to ";

/// The attribute at `path`.
pub(super) fn find<'a>(attributes: &'a AttributeMap, path: &str) -> Result<&'a Attribute, String> {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let found = attributes
        .get(name)
        .ok_or_else(|| missing(attributes, name))?;
    match (rest.trim_start_matches("*."), found.kind.object()) {
        ("", _) => Ok(found),
        (rest, Some(inner)) => find(inner, rest),
        (_, None) => Err(format!("`{name}` has no attributes")),
    }
}

fn missing(attributes: &AttributeMap, name: &str) -> String {
    match nearest(attributes.keys(), name) {
        Some(near) => format!("there is no attribute `{name}`; did you mean `{near}`?"),
        None => format!("there is no attribute `{name}`"),
    }
}

/// `attributes` after `step`, or why the step does not fit them.
pub(super) fn apply_step(attributes: &Attributes, step: &Migration) -> Result<Attributes, String> {
    if !step.is_well_formed() {
        return Err("it needs attribute paths, and cannot move a value out of a map".to_owned());
    }
    let from: Vec<&str> = step.source().split('.').collect();
    let to: Vec<&str> = step.target().unwrap_or(step.source()).split('.').collect();
    let parents = from[..from.len() - 1].iter().zip(&to[..to.len() - 1]);
    let shared = parents.take_while(|(one, other)| one == other).count();
    let mut root = Kind::Object(attributes.clone());
    let object = descend(&mut root, &from[..shared])?;
    let mut attribute = take(object, &from[shared..])?;
    let kind = &mut attribute.kind;
    match step {
        Migration::Move { .. } | Migration::Drop(_) => {}
        // The model has the list in either case.
        Migration::ToMap { .. } | Migration::ToList { .. } => {}
        Migration::Wrap(_) => *kind = Kind::List(Box::new(kind.clone())),
        Migration::Unwrap(_) => match kind.clone() {
            Kind::List(element) | Kind::Set(element) => *kind = *element,
            other => return Err(format!("its type is {}, not a list", type_name(&other))),
        },
        Migration::ToString(_) | Migration::Translate { .. } => convert(kind, Kind::String)?,
        Migration::ToInteger(_) => convert(kind, Kind::Integer)?,
        Migration::ToNumber(_) => convert(kind, Kind::Number)?,
        Migration::ToBoolean(_) => convert(kind, Kind::Boolean)?,
    }
    if let Migration::Translate { values, .. } = step {
        conversions::follow_translation(&mut attribute, values);
    }
    if let Migration::Move { to, .. } = step {
        // From now on the attribute is matched by its new name, not by its former API property.
        attribute.wire = format!("{MOVED}{to}");
    }
    if step.target().is_some() {
        put(object, &to[shared..], attribute)?;
    }
    Ok(root.object().cloned().unwrap_or_default())
}

fn descend<'a>(kind: &'a mut Kind, path: &[&str]) -> Result<&'a mut Attributes, String> {
    match (kind, path) {
        (Kind::List(element) | Kind::Set(element), _) => descend(element, path),
        (Kind::Map(element), ["*", rest @ ..]) => descend(element, rest),
        (Kind::Map(_), _) => Err("the values of a map are written `map.*.name`".to_owned()),
        (Kind::Object(object), []) => Ok(object),
        (Kind::Object(object), [name, rest @ ..]) => descend(member(object, name)?, rest),
        (other, _) => Err(format!(
            "a value of type {} has no attributes",
            type_name(other)
        )),
    }
}

fn member<'a>(object: &'a mut AttributeMap, name: &str) -> Result<&'a mut Kind, String> {
    let absent = missing(object, name);
    object.get_mut(name).map(|one| &mut one.kind).ok_or(absent)
}

/// The attributes of `name`, which must be a single nested object.
fn single_object<'a>(
    object: &'a mut AttributeMap,
    name: &str,
) -> Result<&'a mut Attributes, String> {
    match member(object, name)? {
        Kind::Object(inner) => Ok(inner),
        _ => Err(format!(
            "`{name}` is not a single object, so nothing can move in or out"
        )),
    }
}

fn take(object: &mut AttributeMap, path: &[&str]) -> Result<Attribute, String> {
    match path {
        [name] => object.remove(*name).ok_or_else(|| missing(object, name)),
        _ => take(single_object(object, path[0])?, &path[1..]),
    }
}

fn put(object: &mut AttributeMap, path: &[&str], attribute: Attribute) -> Result<(), String> {
    let name = path[0];
    if path.len() == 1 {
        object.insert(name.to_owned(), attribute);
        return Ok(());
    }
    if !object.contains_key(name) {
        let kind = Kind::Object(Attributes::default());
        object.insert(
            name.to_owned(),
            Attribute {
                kind,
                ..attribute.clone()
            },
        );
    }
    put(single_object(object, name)?, &path[1..], attribute)
}

fn convert(kind: &mut Kind, to: Kind) -> Result<(), String> {
    match kind {
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => convert(element, to),
        Kind::Object(_) | Kind::Dynamic => Err(format!("its type is {}", type_name(kind))),
        _ => {
            *kind = to;
            Ok(())
        }
    }
}

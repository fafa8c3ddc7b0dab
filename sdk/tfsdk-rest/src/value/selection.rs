//! Follows a pointer that steps through lists, such as `/holders/*/card`.
//! `generator/tests/it/walkers.rs` compares it with the other walkers.

use crate::declaration::Kind;
use std::borrow::Cow;
use tfsdk::value::json::Json;
use tfsdk_conventions::property_path::{EACH, PropertyPath, Walker};

pub(crate) const WALKER: Walker<Json> = Walker {
    elements: Json::as_array,
    member: |json, name| json.get(name),
    members: |json| Some(json.as_object()?.values().collect()),
};

/// All values at `pointer`, in one flat list.
pub(crate) fn each<'a>(json: &'a Json, pointer: &str) -> Vec<&'a Json> {
    WALKER.each(json, PropertyPath::new(pointer).steps())
}

/// The first step of a pointer, and the pointer after it.
pub(super) fn next(steps: &str) -> Option<(&str, &str)> {
    let rest = steps.strip_prefix('/')?;
    Some(rest.split_at(rest.find('/').unwrap_or(rest.len())))
}

/// The value of an attribute of this `kind`, in which each `*` keeps its array or map.
pub(super) fn select<'a>(json: &'a Json, steps: &str, kind: &Kind) -> Option<Cow<'a, Json>> {
    let Some((step, rest)) = next(steps) else {
        return Some(Cow::Borrowed(json));
    };
    let element_kind = match kind {
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => *element,
        other => other,
    };
    let each = |element: &Json| match element {
        Json::Object(_) | Json::Array(_) => {
            select(element, rest, element_kind).map(Cow::into_owned)
        }
        id => Some(id.clone()),
    };
    let selected = match (json, kind) {
        (Json::Null, _) => return Some(Cow::Borrowed(json)),
        _ if step != EACH => return select(json.pointer(&steps[..=step.len()])?, rest, kind),
        (Json::Array(elements), _) => {
            Json::Array(elements.iter().map(each).collect::<Option<_>>()?)
        }
        (Json::Object(members), Kind::Map(_)) => {
            let entries = members.iter().map(|(key, one)| Some((key, each(one)?)));
            entries.collect::<Option<Json>>()?
        }
        // Documents confuse a reference to many with a reference to one.
        (Json::Object(_), _) if !rest.is_empty() => Json::Array(vec![each(json)?]),
        _ => return None,
    };
    Some(Cow::Owned(selected))
}

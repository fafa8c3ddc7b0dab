//! The part of a list, a map or a JSON value that a placeholder such as `{values.0.scope}` selects.

use super::{Phase, decision::Transition, encode};
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::failure::Failure;
use crate::value::{declared, elements, member, wire_form};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::{self, ElementEdit};

/// Splits `path` into the address of an attribute and the steps into its value, if it has such steps.
pub(super) fn split<'a>(attributes: &[Attribute], path: &'a str) -> Option<(&'a str, &'a str)> {
    let (name, rest) = path.split_once('.')?;
    match attributes.iter().find(|one| one.name == name)?.kind {
        Kind::Object(members) => {
            let (inner, steps) = split(members, rest)?;
            Some((&path[..name.len() + 1 + inner.len()], steps))
        }
        // The element that a request adds or removes.
        Kind::List(_) | Kind::Set(_) if matches!(rest, "added" | "removed") => None,
        _ if ElementEdit::parse(path).is_some() => None,
        _ => Some((name, rest)),
    }
}

/// The JSON that `steps` select in the `value` of `attribute`; `None` if a value on the way is null or unknown.
///
/// # Errors
/// The value lacks an element or a key: a request without it could address another object, or none.
pub(super) fn select(
    attribute: &Attribute,
    value: &Value,
    steps: &str,
) -> Result<Option<Json>, Failure> {
    inside(attribute, &attribute.kind, value, steps).map_err(|what| {
        let name = attribute.name;
        Failure::new(format!(
            "The request needs `{name}.{steps}`, but the value of `{name}` {what}."
        ))
        .or_advise("Add it in the configuration, and apply that first.")
    })
}

fn inside(
    owner: &Attribute,
    kind: &Kind,
    value: &Value,
    steps: &str,
) -> Result<Option<Json>, String> {
    let (step, rest) = steps.split_once('.').unwrap_or((steps, ""));
    let missing = || format!("has nothing at `{step}`");
    match (kind, value.undynamic()) {
        (_, Value::Null | Value::Unknown(_)) => Ok(None),
        _ if steps.is_empty() => {
            encode::json(kind, value, Phase::Create).map(|json| wire_form::encode(owner, json))
        }
        (Kind::Json | Kind::Dynamic, _) => {
            let whole = encode::json(kind, value, Phase::Create)?;
            let found = whole.pointer(&format!("/{}", steps.replace('.', "/")));
            found.cloned().map(Some).ok_or_else(missing)
        }
        (Kind::List(element) | Kind::Set(element), Value::List(all) | Value::Set(all)) => {
            match step.parse::<usize>() {
                Ok(index) => inside(owner, element, all.get(index).ok_or_else(missing)?, rest),
                Err(_) => {
                    let each = all.iter().map(|one| inside(owner, element, one, rest));
                    let each = each.collect::<Result<Vec<_>, _>>()?;
                    Ok(Some(Json::Array(each.into_iter().flatten().collect())))
                }
            }
        }
        (Kind::Map(element), Value::Map(all)) => {
            inside(owner, element, all.get(step).ok_or_else(missing)?, rest)
        }
        (Kind::Object(members), _) => {
            let inner = declared(members, step).ok_or_else(missing)?;
            inside(inner, &inner.kind, member(value, step), rest)
        }
        _ => Err(missing()),
    }
}

/// Whether the body of `operation` selects single elements or entries at `address`, and lacks one that changes.
pub(crate) fn misses_change(operation: &Operation, address: &str, step: Transition<'_>) -> bool {
    let Body::Fixed(text) = operation.body else {
        return false;
    };
    let rests = placeholder::in_template(text)
        .filter_map(|one| one.strip_prefix(address)?.strip_prefix('.'));
    let selected = Vec::from_iter(rests.filter_map(|rest| rest.split('.').next()));
    let (new, old) = (elements(step.wanted), elements(step.prior));
    let is_indexed = selected.iter().all(|one| one.parse::<usize>().is_ok());
    let indexes = (0..new.len()).filter(|at| is_indexed && new.get(*at) != old.get(*at));
    let entries = step.wanted.as_map().into_iter().flatten();
    let keys = entries.filter_map(|(key, one)| (one != member(step.prior, key)).then_some(key));
    let mut changed = indexes.map(|at| at.to_string()).chain(keys.cloned());
    let has_all = selected.is_empty() || placeholder::in_template(text).any(|one| one == address);
    !has_all && changed.any(|one| !selected.contains(&one.as_str()))
}

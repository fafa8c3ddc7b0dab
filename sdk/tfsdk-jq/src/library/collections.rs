//! Native functions of arrays and objects.

use crate::value::Val;
use crate::{budget, json, number};
use jaq_core::{Error, ValR, ValT};

pub(super) fn length(input: &Val) -> ValR<Val> {
    Ok(match input {
        Val::Null => Val::count(0),
        Val::Bool(_) => return Err(input.misused("a value with a length")),
        Val::Number(number) => Val::number(number.abs()),
        Val::String(_) => Val::count(input.as_str()?.chars().count()),
        Val::Array(array) => Val::count(array.items.len()),
        Val::Object(object) => Val::count(object.items.len()),
    })
}

pub(super) fn has(input: &Val, key: &Val) -> ValR<Val> {
    Ok(Val::Bool(match (input, key) {
        (Val::Object(object), Val::String(_)) => {
            if object.is_input {
                budget::note_found_collection();
            }
            object.items.contains_key(key.as_str()?)
        }
        (Val::Array(array), Val::Number(index)) => {
            usize::try_from(number::index(index)).is_ok_and(|index| index < array.items.len())
        }
        _ => return Err(Error::index(input.clone(), key.clone())),
    }))
}

pub(super) fn contains(whole: &Val, part: &Val) -> ValR<Val> {
    match whole.type_name() == part.type_name() {
        true => Ok(Val::Bool(is_part(whole, part))),
        false => Err(part.misused("a part of a value of another type")),
    }
}

fn is_part(whole: &Val, part: &Val) -> bool {
    budget::spend(1);
    match (whole, part) {
        (Val::String(whole), Val::String(part)) => {
            budget::spend_on_bytes(whole.len());
            whole.contains(&**part)
        }
        (Val::Array(whole), Val::Array(part)) => {
            (part.items.iter()).all(|wanted| whole.items.iter().any(|item| is_part(item, wanted)))
        }
        (Val::Object(whole), Val::Object(part)) => part.items.iter().all(|(key, wanted)| {
            let found = whole.items.get(key);
            found.is_some_and(|member| is_part(member, wanted))
        }),
        _ => whole == part,
    }
}

pub(super) fn indices(whole: &Val, part: &Val) -> ValR<Val> {
    let characters =
        |text: &str| Val::from_iter(text.chars().map(|sign| Val::count(sign as usize)));
    let (whole, part) = match (whole, part) {
        (Val::Null, _) => return Ok(Val::Null),
        (Val::String(text), _) => (characters(text), characters(part.as_str()?)),
        (_, Val::Array(_)) => (whole.clone(), part.clone()),
        _ => (whole.clone(), Val::from_iter([part.clone()])),
    };
    let (whole, part) = (whole.as_array()?, part.as_array()?);
    let starts = (0..whole.len()).filter(|at| !part.is_empty() && whole[*at..].starts_with(part));
    Ok(starts.map(Val::count).collect())
}

pub(super) fn reverse(input: &Val) -> ValR<Val> {
    Ok(match input {
        Val::Null => Val::from_iter([]),
        Val::String(text) => String::from_iter(text.chars().rev()).into(),
        _ => input.as_array()?.iter().rev().cloned().collect(),
    })
}

/// The elements, each after its key, in the stable order of the keys.
fn by_keys<'a>(input: &'a Val, keys: &'a Val) -> ValR<Vec<(&'a Val, &'a Val)>, Val> {
    let mut pairs = Vec::from_iter(keys.as_array()?.iter().zip(input.as_array()?));
    pairs.sort_by_key(|(key, _)| *key);
    Ok(pairs)
}

fn elements(pairs: &[(&Val, &Val)]) -> Val {
    pairs.iter().map(|(_, item)| Val::clone(item)).collect()
}

pub(super) fn sort_by(input: &Val, keys: &Val) -> ValR<Val> {
    Ok(elements(&by_keys(input, keys)?))
}

pub(super) fn group_by(input: &Val, keys: &Val) -> ValR<Val> {
    let pairs = by_keys(input, keys)?;
    let groups = pairs.chunk_by(|left, right| left.0 == right.0);
    Ok(groups.map(elements).collect())
}

pub(super) fn join(input: &Val, separator: &Val) -> ValR<Val> {
    let mut text = String::new();
    for (index, element) in input.as_array()?.iter().enumerate() {
        if index > 0 {
            text.push_str(separator.to_copy()?);
        }
        match element {
            Val::Null => {}
            Val::Bool(_) | Val::Number(_) => text.push_str(&json::text(element)),
            _ => text.push_str(element.to_copy()?),
        }
    }
    Ok(Val::String(text.into()))
}

/// Unlike a `reduce`, this does not copy the sum for each element.
pub(super) fn add(input: &Val) -> ValR<Val> {
    let elements = input.as_array()?;
    let is_string = |element: &Val| matches!(element, Val::String(_));
    let is_joinable = |element: &Val| matches!(element, Val::String(_) | Val::Null);
    if elements.iter().any(is_string) && elements.iter().all(is_joinable) {
        return join(input, &Val::string(""));
    }
    elements
        .iter()
        .try_fold(Val::Null, |sum, element| sum + element.clone())
}

pub(super) fn from_entries(input: &Val) -> ValR<Val> {
    let entries = input.as_array()?.iter().map(key_and_value);
    Val::from_map(entries.collect::<Result<Vec<_>, _>>()?)
}

fn key_and_value(entry: &Val) -> ValR<(Val, Val), Val> {
    let Val::Object(object) = entry else {
        return Err(entry.misused("an entry, which is an object"));
    };
    let member = |name: &str| object.items.get(name).cloned();
    let key = match member("key") {
        None | Some(Val::Null) => {
            let mut others = ["k", "name", "Name", "K"].into_iter().filter_map(member);
            others.find(Val::as_bool).or_else(|| member("Key"))
        }
        key => key,
    };
    let key = match key.unwrap_or_default() {
        scalar @ (Val::Number(_) | Val::Bool(_)) => scalar.into_string(),
        other => other,
    };
    let value = ["value", "v", "Value"].into_iter().find_map(member);
    Ok((key, value.unwrap_or_default()))
}

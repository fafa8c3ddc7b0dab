//! Decides which objects and elements of two JSON values stand for the same thing, without a declaration.

use super::{MOST_ITEMS, Trial, is_hidden, with_element, with_property};
use std::cell::OnceCell;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, id};

fn is_key(name: &str) -> bool {
    let name = fold(name);
    id::KEYS.contains(&name.as_str()) || id::DISPLAYED.contains(&name.as_str())
}

fn keys(object: &Json) -> impl Iterator<Item = (&String, &Json)> {
    let properties = object.as_object().into_iter().flatten();
    properties.filter(|(name, value)| is_key(name) && value.scalar_text().is_some())
}

/// What people know an element by. A `key` or a `code` may be a secret.
pub(super) fn label(element: &Json) -> Option<String> {
    let mut names = id::DISPLAYED.iter().chain(id::PLAIN);
    names.find_map(|name| element.get(name)?.scalar_text())
}

/// Whether the objects have the same id or, failing that, the same first key; `None` if no key is in both.
fn have_same_key([stored, new]: [&Json; 2]) -> Option<bool> {
    let is_same = |name: &str| Some(stored.get(name)? == new.get(name)?);
    let by_id = id::PLAIN.iter().copied().find_map(is_same);
    by_id.or_else(|| keys(new).find_map(|(name, _)| is_same(name)))
}

pub(super) fn is_bare_id(object: &Json) -> bool {
    let has_one_property = object.as_object().is_some_and(|all| all.len() == 1);
    has_one_property && id::PLAIN.iter().any(|name| object.get(name).is_some())
}

/// Whether a changed object may describe another thing, to which the stored key and properties do not belong.
pub(super) fn is_another([stored, new]: [&Json; 2]) -> bool {
    match have_same_key([stored, new]) {
        Some(is_same) => !is_same,
        None => keys(stored).next().is_some(),
    }
}

pub(super) fn is_other_variant([stored, new]: [&Json; 2]) -> bool {
    let differs = |name| {
        stored
            .get(name)
            .zip(new.get(name))
            .is_some_and(|(old, new)| old != new)
    };
    ["type", "kind"].into_iter().any(differs) && have_same_key([stored, new]) != Some(true)
}

/// What a conversion makes of a string property of an element.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Unread,
    /// It is in the value of a map entry, so it does not identify the element.
    MapValue,
    PossibleKey,
}

/// `None` unless the property is a string.
fn role<T: PartialEq>(element: &Json, name: &str, trial: &Trial<'_, T>) -> Option<Role> {
    let other = Json::String(format!("{}0", element.get(name)?.as_str()?));
    let edited = with_property(element, name, Some(&other));
    Some(
        if convert(&[element], trial) == convert(&[&edited], trial) {
            Role::Unread
        } else if displaces([element, &edited], trial) {
            Role::MapValue
        } else {
            Role::PossibleKey
        },
    )
}

fn convert<T>(elements: &[&Json], trial: &Trial<'_, T>) -> Option<T> {
    trial(Some(&Json::Array(
        elements.iter().copied().cloned().collect(),
    )))
}

/// Whether the conversion keeps only the later of the two elements in either order, as a map does for equal keys.
fn displaces<T: PartialEq>([stored, new]: [&Json; 2], trial: &Trial<'_, T>) -> bool {
    let keeps_last = |pair: [&Json; 2]| {
        let both = convert(&pair, trial);
        both.is_some() && both == convert(&pair[1..], trial) && both != convert(&[], trial)
    };
    keeps_last([stored, new]) && keeps_last([new, stored])
}

fn equal_properties([stored, new]: [&Json; 2]) -> Vec<&String> {
    let properties = new.as_object().into_iter().flatten();
    let equal = properties.filter(|(name, value)| stored.get(name) == Some(*value));
    equal.map(|(name, _)| name).collect()
}

/// Whether two elements without partners could still be the same one. That justifies a warning, but not a merge.
pub(super) fn may_be_same<T: PartialEq>([stored, new]: [&Json; 2], trial: &Trial<'_, T>) -> bool {
    let is_read = |name: &str| role(stored, name, trial) != Some(Role::Unread);
    let may_be_key = |name: &String| role(stored, name, trial) == Some(Role::PossibleKey);
    let has_other_key =
        || keys(stored).any(|(name, key)| new.get(name) != Some(key) && is_read(name));
    equal_properties([stored, new]).into_iter().any(may_be_key) && !has_other_key()
}

/// An element without a usual key is known by its first string, unless the conversion shows that to be a value.
fn is_same_element<T: PartialEq>([stored, new]: [&Json; 2], trial: &Trial<'_, T>) -> bool {
    have_same_key([stored, new]).unwrap_or_else(|| {
        let properties = || new.as_object().into_iter().flatten();
        let first_string = properties().find(|(_, value)| value.as_str().is_some());
        let first = first_string.or_else(|| properties().next());
        first.is_some_and(|(name, value)| {
            stored.get(name) == Some(value) && role(stored, name, trial) != Some(Role::MapValue)
        })
    })
}

/// For each stored element, the position of the new one that it has become. `trial` converts a whole array.
pub(super) fn partners<T: PartialEq>(
    stored: &[Json],
    new: &[Json],
    trial: &Trial<'_, T>,
) -> Vec<Option<usize>> {
    let mut pairs = Pairs {
        partners: vec![None; stored.len()],
        unpaired: Vec::from_iter(0..new.len()),
    };
    pairs.add(|old, at| stored[old] == new[at] && keys(&new[at]).next().is_some());

    let of_nothing = trial(Some(&Json::Array(Vec::new())));
    let alone = |element: &Json| {
        let converted = trial(Some(&Json::Array(vec![element.clone()])));
        converted.filter(|converted| Some(converted) != of_nothing.as_ref())
    };
    let [before, after] =
        [stored, new].map(|list| Vec::from_iter(list.iter().map(|_| OnceCell::<Option<T>>::new())));
    pairs.add(|old, at| {
        let converted = before[old].get_or_init(|| alone(&stored[old]));
        converted.is_some() && converted == after[at].get_or_init(|| alone(&new[at]))
    });

    pairs.add(|old, at| stored[old] == new[at]);
    if pairs.unpaired.len() <= MOST_ITEMS {
        pairs.add(|old, at| {
            let elements = [&stored[old], &new[at]];
            !equal_properties(elements).is_empty() && displaces(elements, trial)
        });
    }
    pairs.add(|old, at| {
        let is_same = |other: &Json| is_same_element([other, &new[at]], trial);
        is_same(&stored[old]) && stored.iter().filter(|other| is_same(other)).count() == 1
    });
    // The elements of a tuple have no meaning alone.
    pairs.add(|old, at| {
        let in_place = |value: Option<&Json>| trial(Some(&with_element(stored, old, value)));
        old == at
            && is_hidden(&in_place, &stored[old], Some(&new[at]))
            && !is_hidden(&in_place, &stored[old], None)
    });
    pairs.partners
}

struct Pairs {
    partners: Vec<Option<usize>>,
    /// The positions of the new elements without a partner.
    unpaired: Vec<usize>,
}

impl Pairs {
    /// Pairs the remaining stored and new positions that fit. Each search begins behind the last find, to keep the order.
    fn add(&mut self, fits: impl Fn(usize, usize) -> bool) {
        let (partners, mut start) = (&mut self.partners, 0);
        self.unpaired.retain(|at| {
            let mut candidates = (start..partners.len()).chain(0..start);
            let found = candidates.find(|old| partners[*old].is_none() && fits(*old, *at));
            if let Some(old) = found {
                (partners[old], start) = (Some(*at), old + 1);
            }
            found.is_none()
        });
    }
}

//! Finds the differences between two JSON values of the API that a conversion hides from Terraform, as whole minutes hide
//! that 90 seconds have become 60. No plan can show them, so a request undoes them, and an apply names those that remain.
//!
//! The conversion is opaque. A difference is hidden if making it in the stored value leaves the converted value as it is.

mod identity;
mod position;
mod separators;
#[cfg(test)]
mod tests;

pub(crate) use separators::items;

use super::embedded;
use identity::{is_another, is_other_variant, label, may_be_same, partners};
use tfsdk::value::json::Json;

/// A larger collection is converted with one item at a time, because the work would be quadratic.
const MOST_ITEMS: usize = 128;

/// Converts a value of the API; `None` if that fails.
pub(crate) type Conversion<'a, T> = dyn Fn(&Json) -> Option<T> + 'a;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// The conversion reads the value, and gives the same result for the new one.
    Rounded,
    /// The conversion does not read the value.
    Overwritten,
    PropertyRemoved,
    ElementRemoved,
    Reordered,
}

#[derive(Clone, Copy)]
pub(crate) struct Difference<'a> {
    pub change: Change,
    pub place: &'a Place,
    pub stored: &'a Json,
    /// Null if it is removed. Both values are null for another order.
    pub new: &'a Json,
}

#[derive(Clone, Default)]
pub(crate) struct Place {
    /// The names of properties, and the keys or indexes of elements.
    pub steps: Vec<String>,
    /// The last property among the steps.
    pub property: String,
    /// The new form of the nearest element around the place, if the converted element is unchanged.
    pub unchanged_element: Option<Json>,
    /// Whether the nearest object only refers to an object, or may describe another one than before.
    pub is_in_reference: bool,
    /// Whether the new value lacks the whole list, so that nothing in it can be put back.
    pub is_in_cleared_list: bool,
    /// Whether it is in an element that may have been replaced rather than edited.
    pub is_doubtful: bool,
    /// Whether it is inside a string.
    pub is_embedded: bool,
    /// Whether a value around the place has the same conversion as before.
    is_unchanged: bool,
}

impl Place {
    fn below(&self, step: &str) -> Self {
        let mut place = self.clone();
        place.steps.push(step.to_owned());
        place
    }

    fn of_property(&self, name: &str) -> Self {
        Self {
            property: name.to_owned(),
            ..self.below(name)
        }
    }
}

/// `new` without the hidden differences from `stored` that the caller `undoes`.
pub(crate) fn merge<T: PartialEq>(
    [stored, new]: [&Json; 2],
    convert: &Conversion<'_, T>,
    undoes: &mut dyn FnMut(&Difference<'_>) -> bool,
) -> Json {
    let whole = |json: Option<&Json>| convert(json?);
    Merge { undoes }.value([stored, new], &whole, Place::default())
}

/// Converts the stored value with another value, or none, at one place.
type Trial<'a, T> = dyn Fn(Option<&Json>) -> Option<T> + 'a;

struct Merge<'a> {
    undoes: &'a mut dyn FnMut(&Difference<'_>) -> bool,
}

impl Merge<'_> {
    fn value<T: PartialEq>(
        &mut self,
        [stored, new]: [&Json; 2],
        trial: &Trial<'_, T>,
        mut place: Place,
    ) -> Json {
        if stored == new {
            return new.clone();
        }
        place.is_unchanged = place.is_unchanged || is_hidden(trial, stored, Some(new));
        match (stored, new) {
            (Json::Object(_), Json::Object(_)) => return self.object([stored, new], trial, place),
            (Json::Array(stored), Json::Array(new)) => {
                return self.array(stored, new, trial, &place);
            }
            _ => {}
        }
        if let Some(merged) = self.inside_string([stored, new], trial, &place) {
            return merged;
        }
        if !place.is_unchanged {
            return new.clone();
        }
        let change = match is_hidden(trial, stored, None) {
            true => Change::Overwritten,
            false => Change::Rounded,
        };
        match self.is_undone(change, &place, [stored, new]) {
            true => stored.clone(),
            false => new.clone(),
        }
    }

    fn object<T: PartialEq>(
        &mut self,
        [stored, new]: [&Json; 2],
        trial: &Trial<'_, T>,
        mut place: Place,
    ) -> Json {
        let changes_variant = !place.is_unchanged && is_other_variant([stored, new]);
        let changes_key = !place.is_unchanged && is_another([stored, new]);
        place.is_in_reference = changes_variant || changes_key || identity::is_bare_id(new);
        let mut merged = new.as_object().cloned().unwrap_or_default();
        for (name, old) in stored.as_object().into_iter().flatten() {
            let trial = |value: Option<&Json>| trial(Some(&with_property(stored, name, value)));
            let place = place.of_property(name);
            let is_cleared = !changes_variant && new.get(name).is_none_or(Json::is_null);
            if let Json::Array(elements) = old
                && is_cleared
                && !is_hidden(&trial, old, None)
            {
                // The list must go, so its hidden elements are only reported.
                self.array(
                    elements,
                    &[],
                    &trial,
                    &Place {
                        is_in_cleared_list: true,
                        ..place
                    },
                );
            } else if let Some(value) = new.get(name) {
                merged.insert(name.clone(), self.value([old, value], &trial, place));
            } else if !old.is_null()
                && !changes_variant
                && is_hidden(&trial, old, None)
                && self.is_undone(Change::PropertyRemoved, &place, [old, &Json::Null])
            {
                merged.insert(name.clone(), old.clone());
            }
        }
        Json::Object(merged)
    }

    fn array<T: PartialEq>(
        &mut self,
        stored: &[Json],
        new: &[Json],
        trial: &Trial<'_, T>,
        place: &Place,
    ) -> Json {
        let (mut merged, mut restored) = (new.to_vec(), Vec::new());
        let mut partners = partners(stored, new, trial);
        let added = (0..new.len()).filter(|at| !partners.contains(&Some(*at)));
        let added = Vec::from_iter(added.take(MOST_ITEMS).map(|at| &new[at]));
        let lookalike = |old: &Json| {
            added
                .iter()
                .position(|other| may_be_same([old, *other], trial))
        };
        let is_shown_once = |old: &Json| is_merged_duplicate(stored, old, trial);
        for (index, partner) in partners.iter().copied().enumerate() {
            let old = &stored[index];
            let trial = |value: Option<&Json>| trial(Some(&with_element(stored, index, value)));
            let mut place = place.below(&label(old).unwrap_or_else(|| index.to_string()));
            match partner {
                Some(at) if new[at] == *old => {}
                Some(at) => {
                    place.is_unchanged = is_hidden(&trial, old, Some(&new[at]));
                    place.unchanged_element = place.is_unchanged.then(|| new[at].clone());
                    merged[at] = self.value([old, &new[at]], &trial, place);
                }
                None if old.as_str().is_some_and(|text| text.trim().is_empty()) => {}
                None if is_shown_once(old) => {}
                None if is_hidden(&trial, old, None) => {
                    if self.is_undone(Change::ElementRemoved, &place, [old, &Json::Null]) {
                        restored.push(index);
                    }
                }
                None => {
                    if let Some(at) = lookalike(old) {
                        place.is_doubtful = true;
                        self.value([old, added[at]], &trial, place);
                    }
                }
            }
        }
        let reordered = in_stored_order(&merged, &partners);
        if reordered != merged
            && self.is_undone(Change::Reordered, place, [&Json::Null; 2])
            && is_hidden(
                trial,
                &Json::Array(reordered.clone()),
                Some(&Json::Array(merged.clone())),
            )
        {
            merged = reordered;
            partners = position::sorted(&partners);
        }
        Json::Array(position::with_hidden(merged, stored, &partners, &restored))
    }

    /// `None` unless the strings contain documents or lists.
    fn inside_string<T: PartialEq>(
        &mut self,
        [stored, new]: [&Json; 2],
        trial: &Trial<'_, T>,
        place: &Place,
    ) -> Option<Json> {
        let texts = [stored.as_str()?, new.as_str()?];
        let mut merge = |[old, wanted]: [Json; 2], embed: &dyn Fn(&Json) -> Json| {
            let trial = |value: Option<&Json>| trial(value.map(embed).as_ref());
            let inside = Place {
                is_embedded: true,
                ..place.clone()
            };
            match self.value([&old, &wanted], &trial, inside) {
                merged if merged == wanted => new.clone(),
                merged => embed(&merged),
            }
        };
        if let Some(((old, _), (wanted, embedding))) =
            embedded::document(stored).zip(embedded::document(new))
        {
            return Some(merge([old, wanted], &|document| embedding.embed(document)));
        }
        let separator = match texts.into_iter().find_map(items) {
            Some((_, separator)) => separator,
            None if place.is_unchanged => return None,
            None => separators::of_filtered_list(texts, trial)?,
        };
        let lists = texts.map(|text| separators::split(text, separator));
        Some(merge(lists, &|list| {
            let items = list.as_array().unwrap_or_default().iter();
            Json::String(Vec::from_iter(items.filter_map(Json::as_str)).join(separator))
        }))
    }

    fn is_undone(&mut self, change: Change, place: &Place, [stored, new]: [&Json; 2]) -> bool {
        (self.undoes)(&Difference {
            change,
            place,
            stored,
            new,
        })
    }
}

fn is_hidden<T: PartialEq>(trial: &Trial<'_, T>, stored: &Json, new: Option<&Json>) -> bool {
    trial(new).is_some_and(|converted| trial(Some(stored)) == Some(converted))
}

/// `unique` hides the removal of either duplicate, but unlike a filter, not that of both.
fn is_merged_duplicate<T: PartialEq>(
    stored: &[Json],
    element: &Json,
    trial: &Trial<'_, T>,
) -> bool {
    if stored.len() > MOST_ITEMS {
        return false;
    }
    let others = Vec::from_iter(stored.iter().filter(|other| *other != element).cloned());
    others.len() + 1 < stored.len()
        && !is_hidden(
            trial,
            &Json::Array(stored.to_vec()),
            Some(&Json::Array(others)),
        )
}

/// `elements` with those that have stored `partners` in the order of these. The others keep their positions.
fn in_stored_order(elements: &[Json], partners: &[Option<usize>]) -> Vec<Json> {
    let sources: Vec<usize> = partners.iter().flatten().copied().collect();
    let mut targets = sources.clone();
    targets.sort_unstable();
    let mut reordered = elements.to_vec();
    for (target, source) in targets.into_iter().zip(sources) {
        reordered[target].clone_from(&elements[source]);
    }
    reordered
}

fn with_property(object: &Json, name: &str, value: Option<&Json>) -> Json {
    let others = object.as_object().filter(|all| all.len() <= MOST_ITEMS);
    let mut properties = others.cloned().unwrap_or_default();
    match value {
        Some(value) => properties.insert(name.to_owned(), value.clone()),
        None => properties.shift_remove(name),
    };
    Json::Object(properties)
}

fn with_element(array: &[Json], index: usize, value: Option<&Json>) -> Json {
    if array.len() > MOST_ITEMS {
        return Json::Array(Vec::from_iter(value.cloned()));
    }
    let elements = array[..index]
        .iter()
        .chain(value)
        .chain(&array[index + 1..]);
    Json::Array(elements.cloned().collect())
}

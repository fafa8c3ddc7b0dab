//! Merges an array. Each stored element is converted alone, which shows whether `from` hides it, and else its base.
//!
//! A new element continues a stored one if it equals that base, has its declared key, or replaces it in the map that `from`
//! builds. Nothing else is guessed: an element with hidden parts that may have been edited into another is a loss.

use super::merge::{MOST_ITEMS, Merge, Site, is_id};
use crate::declaration::{Equality, Kind};
use crate::hooks::Json;
use crate::value::{declared, places};
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;

/// What the conversions make of one stored element.
#[derive(Clone)]
enum Base {
    Hidden,
    Shown(Json),
    /// It has no meaning alone.
    Unknown,
}

impl Base {
    fn shown(&self) -> Option<&Json> {
        match self {
            Self::Shown(base) => Some(base),
            Self::Hidden | Self::Unknown => None,
        }
    }
}

/// An element of the result, with the index of the stored one that it continues.
type Entry = (Option<usize>, Json);

impl Merge<'_> {
    pub(super) fn array(&self, site: &Site, [stored, base, new]: [&[Json]; 3]) -> Vec<Json> {
        let site = &site.having(Json::Array(Vec::new()));
        let Some(bases) = self.bases(site, stored, base) else {
            if self.lists_read_alike(site, stored, new) && have_same_type(stored, new) {
                return stored.to_vec();
            }
            self.lose(site);
            return new.to_vec();
        };
        let partners = self.partners(site, stored, &bases, new);
        let paired: BTreeSet<usize> = partners.iter().flatten().copied().collect();
        let unpaired = (0..stored.len()).filter(|old| !paired.contains(old));
        let (hidden, removed): (Vec<usize>, Vec<usize>) =
            unpaired.partition(|old| matches!(bases[*old], Base::Hidden));

        let added: Vec<&Json> = (new.iter().zip(&partners))
            .filter_map(|(element, partner)| partner.is_none().then_some(element))
            .collect();
        let is_lost = |old: &usize| {
            let base = bases[*old].shown();
            base.is_some_and(|base| self.loses_by_edit(site, [&stored[*old], base], &added))
        };
        if removed.iter().any(is_lost) {
            self.lose(site);
        }

        let entries = new.iter().zip(partners).map(|(element, partner)| {
            let base = partner.and_then(|old| Some((&stored[old], bases[old].shown()?)));
            let merged = match base {
                Some((old, base)) if old != element => {
                    self.value(&site.element(old), [old, base, element])
                }
                _ => element.clone(),
            };
            (partner, merged)
        });
        let entries = self.in_stored_order(site, entries.collect());
        if hidden.is_empty() {
            return values(&entries);
        }
        let merged = with_hidden(entries, stored, &hidden);
        if !self.lists_read_alike(site, &merged, new) || !have_same_type(stored, base) {
            self.lose(site);
            return new.to_vec();
        }
        merged
    }

    /// The base of each stored element. `None` if `from` hides some, and does not convert them one by one.
    fn bases(&self, site: &Site, stored: &[Json], base: &[Json]) -> Option<Vec<Base>> {
        let expected = texts(base.iter());
        let base_of = |element: &Json| {
            if expected.contains(&element.to_string()) {
                return Base::Shown(element.clone());
            }
            if self.is_hidden(&site.element(element)) {
                return Base::Hidden;
            }
            let alone = self.base_of(&site.having(Json::Array(vec![element.clone()])));
            match alone.as_ref().and_then(Json::as_array) {
                Some([base]) => Base::Shown(base.clone()),
                _ => Base::Unknown,
            }
        };
        let mut bases: Vec<Base> = stored.iter().map(base_of).collect();
        if texts(bases.iter().filter_map(Base::shown)) == expected {
            return Some(bases);
        }
        let is_hidden = |base: &Base| matches!(base, Base::Hidden);
        // `to` builds the array from its variables, or in another shape than responses have.
        if !self.lists_read_alike(site, stored, base) {
            return (!bases.iter().any(is_hidden)).then(|| vec![Base::Unknown; stored.len()]);
        }
        // The conversions depend on positions, as those of a tuple do.
        let visible: Vec<&mut Base> = bases.iter_mut().filter(|base| !is_hidden(base)).collect();
        if visible.len() != base.len() {
            return None;
        }
        for (visible, base) in visible.into_iter().zip(base) {
            *visible = Base::Shown(base.clone());
        }
        Some(bases)
    }

    /// For each new element, the index of the stored one that it continues.
    fn partners(
        &self,
        site: &Site,
        stored: &[Json],
        bases: &[Base],
        new: &[Json],
    ) -> Vec<Option<usize>> {
        let mut pairs = Pairs {
            new,
            partners: vec![None; new.len()],
            is_taken: vec![false; stored.len()],
        };
        let by_base = |fits: fn(&Json, &Json) -> bool| {
            move |old: usize, element: &Json| {
                bases[old].shown().is_some_and(|base| fits(base, element))
            }
        };
        pairs.add(by_base(|base, element| base == element));
        pairs.add(|old, element| stored[old] == *element);
        // Computed members are only in the base, and secrets only in the new element.
        pairs.add(by_base(|base, element| {
            includes(base, element) || includes(element, base)
        }));
        if let Some(key) = declared_key(site) {
            pairs.add(|old, element| {
                let own = element.pointer(&key);
                own.is_some() && own == bases[old].shown().and_then(|base| base.pointer(&key))
            });
        }
        let unpaired = pairs.partners.iter().filter(|partner| partner.is_none());
        if matches!(site.kind, None | Some(Kind::Map(_))) && unpaired.count() <= MOST_ITEMS {
            let is_similar = by_base(share_property);
            pairs.add(|old, element| {
                is_similar(old, element) && self.have_same_map_key(site, &stored[old], element)
            });
        }
        pairs.partners
    }

    /// Whether `from` keeps only the later of two elements, in either order.
    fn have_same_map_key(&self, site: &Site, stored: &Json, new: &Json) -> bool {
        let keeps_last = |pair: [Json; 2]| self.lists_read_alike(site, &pair, &pair[1..]);
        keeps_last([stored.clone(), new.clone()]) && keeps_last([new.clone(), stored.clone()])
    }

    /// Whether a removed element has hidden parts, and one of the `added` ones may be its new version.
    fn loses_by_edit(&self, site: &Site, [stored, base]: [&Json; 2], added: &[&Json]) -> bool {
        let is_identified = match site.kind {
            Some(Kind::Map(_)) => added.len() <= MOST_ITEMS,
            Some(Kind::List(Kind::Object(_)) | Kind::Set(Kind::Object(_))) => {
                declared_key(site).is_some_and(|key| base.pointer(&key).is_some())
            }
            // A plan replaces a string or a number as a whole.
            Some(Kind::List(_) | Kind::Set(_)) => true,
            _ => false,
        };
        if is_identified || !added.iter().any(|element| share_property(base, element)) {
            return false;
        }
        let merged = self.value(&site.element(stored), [stored, base, base]);
        let mut properties = merged.as_object().into_iter().flatten();
        properties
            .any(|(name, value)| base.get(name) != Some(value) && !is_id(name) && !is_unset(value))
    }

    /// Keeps the server's order if `from` hides it, as a map does. New elements then come last.
    fn in_stored_order(&self, site: &Site, entries: Vec<Entry>) -> Vec<Entry> {
        let mut sorted = entries.clone();
        sorted.order_by_key(|(old, _)| old.unwrap_or(usize::MAX));
        if sorted != entries && self.lists_read_alike(site, &values(&sorted), &values(&entries)) {
            sorted
        } else {
            entries
        }
    }

    fn lists_read_alike(&self, site: &Site, left: &[Json], right: &[Json]) -> bool {
        self.reads_alike(
            site,
            &Json::Array(left.to_vec()),
            &Json::Array(right.to_vec()),
        )
    }
}

struct Pairs<'a> {
    new: &'a [Json],
    partners: Vec<Option<usize>>,
    is_taken: Vec<bool>,
}

impl Pairs<'_> {
    /// Pairs the remaining elements that fit. Each search begins behind the last find, to keep the order.
    fn add(&mut self, fits: impl Fn(usize, &Json) -> bool) {
        let mut start = 0;
        for (element, partner) in self.new.iter().zip(&mut self.partners) {
            if partner.is_none() {
                let mut candidates = (start..self.is_taken.len()).chain(0..start);
                *partner = candidates.find(|old| !self.is_taken[*old] && fits(*old, element));
            }
            if let Some(old) = *partner {
                (self.is_taken[old], start) = (true, old + 1);
            }
        }
    }
}

/// The first hidden elements stay first, and any other stays in front of the next element that remains, or else last.
fn with_hidden(mut entries: Vec<Entry>, stored: &[Json], hidden: &[usize]) -> Vec<Json> {
    for (count, old) in hidden.iter().copied().enumerate() {
        let later = entries
            .iter()
            .enumerate()
            .filter(|(_, (other, _))| *other > Some(old));
        let successor = later.min_by_key(|(_, (other, _))| *other);
        let position = if old == count {
            count
        } else {
            successor.map_or(entries.len(), |(position, _)| position)
        };
        entries.insert(position, (Some(old), stored[old].clone()));
    }
    values(&entries)
}

/// The pointer of the member by which the declaration identifies elements.
fn declared_key(site: &Site) -> Option<String> {
    let attribute = site.attribute?;
    let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = attribute.sameness() else {
        return None;
    };
    declared(attribute.kind.members(), key).map(places::in_response)
}

/// Whether the object `whole` has all values of the object `part`, and that has any.
fn includes(whole: &Json, part: &Json) -> bool {
    let properties = part.as_object().into_iter().flatten();
    let mut properties = properties.filter(|(_, value)| !value.is_null()).peekable();
    properties.peek().is_some() && properties.all(|(name, value)| whole.get(name) == Some(value))
}

fn share_property(base: &Json, new: &Json) -> bool {
    let mut properties = new.as_object().into_iter().flatten();
    properties.any(|(name, value)| base.get(name) == Some(value))
}

/// Responses may embed the objects of which requests take only the ids.
fn have_same_type(stored: &[Json], sent: &[Json]) -> bool {
    (stored.first().zip(sent.first())).is_none_or(|(stored, sent)| stored.noun() == sent.noun())
}

fn is_unset(json: &Json) -> bool {
    matches!(
        json.to_string().as_str(),
        "null" | "false" | "0" | "\"\"" | "[]" | "{}"
    )
}

fn texts<'j>(elements: impl Iterator<Item = &'j Json>) -> BTreeSet<String> {
    elements.map(Json::to_string).collect()
}

fn values(entries: &[Entry]) -> Vec<Json> {
    entries.iter().map(|(_, element)| element.clone()).collect()
}

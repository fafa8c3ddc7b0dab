//! Keeps a salted digest of the value that each twin has last sent, in the private state. It serves three purposes:
//!
//! - A request that replaces the object may repeat a value that matches. Another value would change the secret although
//!   its version stays.
//! - A move from `password_wo` back to `password` with the same value is no change, and so replaces nothing.
//! - The entry shows that the server may have a write-only value, which reads must not bring into the state. So it
//!   stays when users remove the twin, until they configure `password` again.
//!
//! | Entry | Has |
//! | --- | --- |
//! | `doors.code@doors[1]` | The digest of one holder. An empty one matches no value |
//! | `doors.code@doors["443"]` | The same by the element's key, since a state upgrade may reorder the list, and cannot write here |
//! | `doors.code@` | Nothing: a holder that is gone had a write-only value |
//! | `doors.code@#7` | One digest of the values of a group of holders, which spares checking each. A guess costs as much as for one value |

use super::holders::{holders, key_of};
use crate::declaration::{Migration, Resource};
use crate::private_state::Record;
use crate::value::{digest, member, places, untyped};
use crate::wire::request::argument;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, PrivateState, Step, Value};
use tfsdk_conventions::collections::IntoMap;

const GROUPS: u8 = 16;
/// A digest of fewer values would save no time.
const SMALLEST_GROUP: usize = 3;

#[derive(Clone, Debug, Default)]
pub(super) struct Digests(BTreeMap<String, String>);

/// A digest, and the value that it may be of.
pub(super) type Candidate<'a> = (&'a str, &'a Value);

/// By the address of a list, the member whose value stands for the index of an element.
type Keys<'a> = BTreeMap<String, &'a str>;

impl Digests {
    /// The entries of a renamed secret get its current address.
    pub(super) fn load(declaration: &Resource, private: &PrivateState) -> Self {
        let entries = Record::load(private).twins.into_iter();
        let renamed = entries.filter_map(|(entry, digest)| {
            let (stored, place) = entry.split_once('@')?;
            let is_mark = place.is_empty() && stored.contains('.');
            let address = current_address(declaration, stored);
            // The holder of a top-level secret has the empty path too, and may have moved into an object.
            let is_moved_holder = place.is_empty() && !is_mark && address.contains('.');
            let place = if is_moved_holder { "[0]" } else { place };
            Some((format!("{address}@{place}"), digest))
        });
        Self(renamed.into_map())
    }

    pub(super) fn save(self, private: &mut PrivateState) {
        let loaded = Record::load(private);
        let record = Record {
            twins: self.0,
            ..loaded.clone()
        };
        record.save(&loaded, private);
    }

    /// The entries of one secret, without its address.
    fn of_secret(&self, address: &str) -> impl Iterator<Item = (&str, &String)> {
        self.0.iter().filter_map(move |(entry, digest)| {
            let place = entry.strip_prefix(address)?.strip_prefix('@')?;
            Some((place, digest))
        })
    }

    pub(super) fn has_any(&self, address: &str) -> bool {
        self.of_secret(address).next().is_some()
    }

    /// By the paths of the holders in `state`.
    pub(super) fn of_holders(
        &self,
        declaration: &Resource,
        address: &str,
        state: &Value,
    ) -> BTreeMap<AttributePath, String> {
        let entries: BTreeMap<_, _> = (self.of_secret(address))
            .filter(|(place, _)| !place.is_empty() || !address.contains('.'))
            .filter_map(|(place, digest)| {
                Some((selectors(&AttributePath::parse(place).ok()?), digest))
            })
            .into_map();
        let look_up = |keys: Keys<'_>| {
            let places = places_by(&keys, address, state).into_iter();
            let found: BTreeMap<_, _> = places
                .filter_map(|(path, place)| {
                    Some((path, (*entries.get(&selectors(&place))?).clone()))
                })
                .into_map();
            (!found.is_empty()).then_some(found)
        };
        let by_key = [
            declared_keys(declaration, address),
            former_keys(declaration),
        ];
        let by_key = by_key.into_iter().filter(|keys| !keys.is_empty());
        let mut spellings = by_key.chain([Keys::new()]);
        spellings.find_map(look_up).unwrap_or_default()
    }

    /// Adds `digests`, which are by the paths of the holders in `state`.
    pub(super) fn add_holders(
        &mut self,
        declaration: &Resource,
        address: &str,
        state: &Value,
        digests: &BTreeMap<AttributePath, String>,
    ) {
        for keys in [Keys::new(), declared_keys(declaration, address)] {
            for (path, place) in places_by(&keys, address, state) {
                if let Some(digest) = digests.get(&path) {
                    self.0.insert(format!("{address}@{place}"), digest.clone());
                }
            }
        }
    }

    /// Notes that the object may have a write-only value in a holder that the state lacks.
    pub(super) fn mark(&mut self, address: &str) {
        self.0.entry(format!("{address}@")).or_default();
    }

    /// The digests among `candidates` that are of their value.
    pub(super) fn matching<'a>(
        &self,
        address: &str,
        candidates: Vec<Candidate<'a>>,
    ) -> BTreeSet<&'a str> {
        let mut matching = BTreeSet::new();
        for (entry, mut group) in groups(address, candidates) {
            let of_group = self.0.get(&entry);
            let matches_as_group = group.len() >= SMALLEST_GROUP
                && of_group.is_some_and(|digest| digest::matches(digest, &text_of_group(&group)));
            if !matches_as_group {
                group.retain(|(digest, value)| matches(digest, value));
            }
            matching.extend(group.into_iter().map(|(digest, _)| digest));
        }
        matching
    }

    /// Adds the digests of the groups among `sent`, in which each digest is of its value.
    pub(super) fn add_groups(&mut self, address: &str, sent: Vec<Candidate<'_>>) {
        for (entry, group) in groups(address, sent) {
            if group.len() >= SMALLEST_GROUP {
                let digest = digest::of(&text_of_group(&group));
                self.0.extend(digest.map(|digest| (entry, digest)));
            }
        }
    }

    /// An outdated digest of a group only fails to match, so it can stay until the next write.
    pub(super) fn keep_groups(&mut self, address: &str, earlier: &Self) {
        for (place, digest) in earlier.of_secret(address) {
            if place.starts_with('#') {
                self.0.insert(format!("{address}@{place}"), digest.clone());
            }
        }
    }
}

/// The random salt of a digest decides its group, so a new value affects only two groups.
fn groups<'a>(address: &str, mut all: Vec<Candidate<'a>>) -> BTreeMap<String, Vec<Candidate<'a>>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    all.sort();
    for (digest, value) in all {
        if let Some(first) = digest.bytes().next() {
            let entry = format!("{address}@#{}", first % GROUPS);
            groups.entry(entry).or_default().push((digest, value));
        }
    }
    groups
}

fn text_of_group(group: &[Candidate<'_>]) -> String {
    let pair =
        |(digest, value): &Candidate<'_>| (*digest).to_owned() + &text(value).unwrap_or_default();
    let pairs: Json = group.iter().map(pair).map(Json::String).collect();
    pairs.to_string()
}

fn text(value: &Value) -> Option<String> {
    if value.is_null() || !value.is_wholly_known() {
        return None;
    }
    Some(untyped::json(value).ok()?.to_string())
}

pub(super) fn of(value: &Value) -> String {
    let digest = text(value).and_then(|text| digest::of(&text));
    digest.unwrap_or_default()
}

fn matches(digest: &str, value: &Value) -> bool {
    text(value).is_some_and(|text| digest::matches(digest, &text))
}

fn migrations(declaration: &Resource) -> impl Iterator<Item = Migration> {
    let upgrades = declaration.upgrades.iter();
    upgrades.flat_map(|(_, steps)| steps.iter().copied())
}

fn current_address(declaration: &Resource, stored: &str) -> String {
    let mut address = stored.to_owned();
    for step in migrations(declaration) {
        if let Migration::Move(from, to) = step
            && !declaration.binding.twins.contains(&address.as_str())
            && let Some(rest) = address.strip_prefix(&from.replace(".*", ""))
            && (rest.is_empty() || rest.starts_with('.'))
        {
            address = to.replace(".*", "") + rest;
        }
    }
    address
}

/// The indexes and keys of a path, which no rename changes. A single object is the same as the block at index 0.
fn selectors(path: &AttributePath) -> Vec<Step> {
    let mut steps = path.steps().to_vec();
    steps.retain(|step| !matches!(step, Step::Attribute(_)));
    while steps.pop_if(|step| *step == Step::Index(0)).is_some() {}
    steps
}

fn declared_keys(declaration: &Resource, address: &str) -> Keys<'static> {
    let (mut keys, mut names) = (Keys::new(), Vec::new());
    for attribute in places::chain(declaration.attributes, address) {
        names.push(attribute.name);
        keys.extend(key_of(attribute).map(|key| (names.join("."), key)));
    }
    keys
}

/// Those of the lists that an earlier schema has presented as maps.
fn former_keys(declaration: &Resource) -> Keys<'static> {
    let keys = migrations(declaration).filter_map(|step| match step {
        Migration::ToList(path, key) => Some((path.replace(".*", ""), key)),
        _ => None,
    });
    keys.into_map()
}

/// The path of each holder, and that path with `keys` in place of indexes. Empty unless those identify every holder.
fn places_by(keys: &Keys<'_>, address: &str, state: &Value) -> Vec<(AttributePath, AttributePath)> {
    let with_place = |(path, _)| with_keys(keys, &path, state).map(|place| (path, place));
    let places: Option<Vec<_>> = holders(state, address)
        .into_iter()
        .map(with_place)
        .collect();
    let places = places.unwrap_or_default();
    let distinct: BTreeSet<_> = places.iter().map(|(_, place)| place).collect();
    if distinct.len() < places.len() {
        return Vec::new();
    }
    places
}

fn with_keys(keys: &Keys<'_>, path: &AttributePath, state: &Value) -> Option<AttributePath> {
    let (mut place, mut done) = (AttributePath::root(), AttributePath::root());
    let mut names = Vec::new();
    for step in path.steps() {
        done.push(step.clone());
        if let Step::Attribute(name) = step {
            names.push(name.as_str());
        }
        place.push(match (step, keys.get(&names.join("."))) {
            (Step::Index(_), Some(key)) => Step::Key(argument(member(state.get(&done)?, key))?),
            _ => step.clone(),
        });
    }
    Some(place)
}

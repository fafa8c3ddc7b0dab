//! Checks, before the live test sends a create, that it cannot overwrite an existing object as an upsert would. It
//! compares the arguments that may be a key with the listed objects.
//!
//! ```text
//! listed   {"type": "mail", "zone": 1}, {"type": "mail", "zone": 2}
//! create   {"type": "mail", "zone": 2}   refused: no two objects share both values
//! create   {"type": "mail", "zone": 3}   sent: objects do share a `type`
//! ```

use super::possible_key::{PossibleKey, Properties};
use super::upserts::KeyEvidence;
use crate::body::{self, covers};
use crate::marks::has_mark;
use serde_json::{Map, Value as Json};
use std::collections::BTreeSet;
use tfsdk_conventions::collections::IntoMap;

const TAKEN: &str = "an existing object has the same";
const UNLISTED: &str = "no list shows whether an existing object has the same";

/// A possible key, and its value in the request.
type KeyValue<'a> = (&'a PossibleKey, &'a Json);

/// The values of one object's possible keys, by attribute. A key in the elements of a collection has a list.
pub type KeyValues = Map<String, Json>;

pub fn key_values(keys: &[PossibleKey], object: &Json) -> KeyValues {
    let members = Properties::of(object);
    let value = |key: &PossibleKey| {
        let values = key.values_among(&members);
        let first = *values.first()?;
        let value = if key.is_in_elements() {
            values.into_iter().cloned().collect()
        } else {
            first.clone()
        };
        Some((key.attribute.clone(), value))
    };
    keys.iter().filter_map(value).into_map()
}

/// Why a request is not sent.
#[derive(Clone)]
pub struct Collision {
    /// The arguments of which one needs another value.
    pub attributes: Vec<String>,
    pub doubt: Doubt,
    pub message: String,
}

#[derive(Clone, PartialEq)]
pub enum Doubt {
    /// A listed object has the request's values.
    Taken,
    /// No list shows the values of other objects, so another made-up value would be as doubtful.
    Unlisted,
    /// A listed object may have the default of each argument. These are the listed values.
    Defaults(Vec<(String, Json)>),
}

impl Collision {
    fn new<'k>(
        doubt: Doubt,
        problem: &str,
        keys: impl IntoIterator<Item = &'k PossibleKey>,
    ) -> Self {
        let mut attributes: Vec<String> =
            keys.into_iter().map(|key| key.attribute.clone()).collect();
        attributes.dedup();
        let message = format!(
            "{problem} `{}`, and the request may overwrite that object; in the `--overrides` file, give a value that no other object has, or `shared: true` if objects may share it",
            attributes.join("` and `")
        );
        Self {
            attributes,
            doubt,
            message,
        }
    }
}

/// One create, or an update that may work like one, and what is known about the collection.
pub struct Create<'a> {
    pub keys: &'a [PossibleKey],
    pub marker: &'a str,
    pub sent: &'a Json,
    pub has_unique_name: bool,
    /// Whether the test has made up that name, and not the user.
    pub has_marked_name: bool,
    /// Whether the document says that it updates an existing object.
    pub may_upsert: bool,
    /// Whether the document says instead that it may return 409.
    pub rejects_duplicates: bool,
    /// Whether the server gives the object its id, so that an upsert must go by another value.
    pub has_assigned_id: bool,
    /// `None` without a list.
    pub existing: Option<&'a [Json]>,
    /// The listed objects that are not of this run.
    pub theirs: Vec<KeyValues>,
    /// Whether `existing` has all objects.
    pub is_complete: bool,
    pub evidence: KeyEvidence,
}

impl<'a> Create<'a> {
    /// Refuses the create if a value that may be a key lacks the object's marker, and another object may have it.
    ///
    /// # Errors
    /// Names the arguments whose values an existing object has, or may have.
    pub fn check(&self) -> Result<(), Collision> {
        let mut unmarked = self.values();
        let is_distinct = self.is_distinct();
        unmarked.retain(|(_, value)| !self.is_own(value));
        let mut suspects = unmarked
            .into_iter()
            .filter(|(key, _)| key.is_identifier || self.decides(key) && !is_distinct);
        if self.existing.is_none() {
            let suspect = if is_distinct { None } else { suspects.next() };
            return refuse(
                Doubt::Unlisted,
                UNLISTED,
                suspect.or_else(|| self.unverified_key()),
            );
        }
        refuse(
            Doubt::Taken,
            TAKEN,
            suspects.clone().find(|one| self.is_taken(one)),
        )?;
        self.check_unique_values()?;
        self.check_defaults()?;
        // The rest of a partial list may have an identifier that the run has not made up.
        let is_unproven = !self.is_complete && !self.has_unique_name;
        let unproven = suspects.find(|(key, _)| is_unproven && key.is_identifier && key.is_given);
        refuse(
            Doubt::Unlisted,
            "no complete list shows whether an existing object has the same",
            unproven,
        )
    }

    /// Refuses values that somebody else's object has, if no two objects are known to have the same.
    ///
    /// A unique name is no protection if the server keeps one object for each `type`.
    ///
    /// # Errors
    /// Names the arguments.
    pub fn check_unique_values(&self) -> Result<(), Collision> {
        let suspects = self.suspects();
        let agreement = |other: &KeyValues| {
            Vec::from_iter((0..suspects.len()).filter(|at| has(other, suspects[*at])))
        };
        for positions in BTreeSet::from_iter(self.theirs.iter().map(agreement)) {
            let common = Vec::from_iter(positions.into_iter().map(|at| suspects[at]));
            let keys = Vec::from_iter(common.iter().map(|(key, _)| *key));
            // A new object of the run has already stood beside the listed one with these values.
            let mut created = self.evidence.created.iter();
            let has_coexisted = created.any(|own| common.iter().all(|one| has(own, *one)));
            if !has_coexisted && self.may_be_key(&keys) {
                return Err(Collision::new(Doubt::Taken, TAKEN, keys));
            }
        }
        Ok(())
    }

    /// Whether the listed objects all differ in an argument of the request, so that a later page may have its value.
    pub fn has_distinctive_value(&self) -> bool {
        self.suspects()
            .into_iter()
            .any(|(key, _)| self.listed_values(key).next().is_some() && self.may_be_key(&[key]))
    }

    /// The values of somebody else's objects for each argument that the test varies, and that alone may be a key.
    pub fn taken_values(&self) -> Vec<(String, Json)> {
        let keys = self.keys.iter();
        let keys = keys.filter(|key| key.is_variable && self.may_be_key(&[*key]));
        keys.flat_map(|key| self.listed_values(key)).collect()
    }

    fn listed_values(&self, key: &PossibleKey) -> impl Iterator<Item = (String, Json)> {
        let values = self.theirs.iter().flat_map(|other| values_of(other, key));
        values.map(|value| (key.attribute.clone(), value.clone()))
    }

    /// The values without the marker that the server may go by.
    fn suspects(&self) -> Vec<KeyValue<'a>> {
        let mut values = self.values();
        values.retain(|(key, value)| !self.is_own(value) && self.may_go_by(key, value));
        values
    }

    fn may_go_by(&self, key: &PossibleKey, value: &Json) -> bool {
        // Where the user has chosen the name too, one listed object is too little evidence against the user's value.
        let is_trusted = key.is_given && !self.has_marked_name && self.theirs.len() < 2;
        let is_word = value
            .as_str()
            .is_none_or(|text| !text.contains(char::is_whitespace));
        match () {
            () if self.may_upsert => true,
            () if is_trusted => false,
            () if self.decides(key) && (key.is_variable || !self.has_unique_name) => true,
            () if key.is_overridden && self.rejects_duplicates => false,
            () if key.is_nested() && key.is_variable => true,
            () => self.has_assigned_id && key.is_chosen && is_word,
        }
    }

    /// Whether no two objects are known to agree in all of `keys`.
    fn may_be_key(&self, keys: &[&PossibleKey]) -> bool {
        let values = |other: &KeyValues| {
            let value = |key: &&PossibleKey| other.get(&key.attribute).map(Json::to_string);
            Option::<Vec<_>>::from_iter(keys.iter().map(value))
        };
        let mut seen = BTreeSet::new();
        (keys.iter()).any(|key| !self.evidence.shared.contains(&key.attribute))
            && (self.theirs.iter().filter_map(values)).all(|one| seen.insert(one))
    }

    /// Refuses to leave an argument at its default if the argument may be the key, and a listed object may have that default.
    fn check_defaults(&self) -> Result<(), Collision> {
        let is_protected = self.rejects_duplicates || !self.has_marked_name;
        if !self.has_assigned_id || is_protected && !self.may_upsert {
            return Ok(());
        }
        let is_doubtful = |key: &&PossibleKey| {
            key.is_variable
                && !key.is_shared
                && key.has_place_in(self.sent)
                && !self.evidence.kept_defaults.contains(&key.attribute)
                && key
                    .value(self.sent)
                    .is_none_or(|value| key.is_default(value))
                && self.may_have_taken_default(key)
                && self.may_be_key(&[*key])
        };
        let keys = Vec::from_iter(self.keys.iter().filter(is_doubtful));
        if keys.is_empty() {
            return Ok(());
        }
        let listed = keys.iter().flat_map(|key| self.listed_values(key));
        let problem = "an existing object may have the default of";
        Err(Collision::new(
            Doubt::Defaults(listed.collect()),
            problem,
            keys,
        ))
    }

    /// The undocumented default of an enumeration may be any member.
    fn may_have_taken_default(&self, key: &PossibleKey) -> bool {
        let mut listed = self.listed_values(key);
        match key.default {
            Some(_) => listed.any(|(_, value)| key.is_default(&value)),
            None => key.has_choices && listed.next().is_some(),
        }
    }

    /// A made-up value that the server may go by, in a collection without a list. If an update could give it to an object of
    /// the run, it is no key, or no other object has it.
    fn unverified_key(&self) -> Option<KeyValue<'a>> {
        if !self.has_assigned_id {
            return None;
        }
        let is_unverified = |one: &KeyValue| {
            let mut own = self.evidence.created.iter().chain(&self.evidence.updated);
            one.0.needs_list && !self.is_own(one.1) && !own.any(|values| has(values, *one))
        };
        self.values().into_iter().find(is_unverified)
    }

    /// The request's values, other than defaults. That of an enumeration counts in a documented upsert.
    fn values(&self) -> Vec<KeyValue<'a>> {
        let sent = Properties::of(self.sent);
        let keys = self.keys.iter().filter(|key| !key.is_shared);
        let values = keys.flat_map(|key| {
            key.values_among(&sent)
                .into_iter()
                .map(move |value| (key, value))
        });
        let counts =
            |(key, value): &KeyValue| !key.is_default(value) || self.may_upsert && key.has_choices;
        values.filter(counts).collect()
    }

    /// Whether the argument is required. Optional ones decide if none is, and in a documented upsert.
    fn decides(&self, key: &PossibleKey) -> bool {
        let is_required = |key: &PossibleKey| key.is_required && key.value(self.sent).is_some();
        if key.is_nested() {
            return false;
        }
        key.is_required || self.may_upsert || !self.keys.iter().any(is_required)
    }

    /// A key is rarely made of common values alone where the object also requires a distinctive one.
    fn is_distinct(&self) -> bool {
        let is_distinctive = |one: &KeyValue| match self.is_own(one.1) {
            true => one.0.is_required,
            false => self.existing.is_some() && !one.0.is_common && !self.is_taken(one),
        };
        let mut values = self.values().into_iter();
        self.has_unique_name || values.any(|one| self.decides(one.0) && is_distinctive(&one))
    }

    fn is_taken(&self, (key, value): &KeyValue) -> bool {
        let listed = self.existing.unwrap_or_default().iter();
        listed
            .flat_map(|object| key.values_among(&Properties::of(object)))
            .any(|other| covers(other, value))
    }

    fn is_own(&self, value: &Json) -> bool {
        has_mark(value, self.marker)
    }
}

/// The values of the listed objects that lack the run's `token`.
pub fn foreign_values(keys: &[PossibleKey], listed: &[Json], token: &str) -> Vec<KeyValues> {
    let theirs = listed.iter().filter(|one| !body::mentions(one, token));
    theirs.map(|one| key_values(keys, one)).collect()
}

fn has(object: &KeyValues, (key, value): KeyValue) -> bool {
    values_of(object, key).iter().any(|own| covers(own, value))
}

fn values_of<'a>(object: &'a KeyValues, key: &PossibleKey) -> &'a [Json] {
    match object.get(&key.attribute) {
        Some(Json::Array(values)) if key.is_in_elements() => values,
        Some(value) => std::slice::from_ref(value),
        None => &[],
    }
}

fn refuse(doubt: Doubt, problem: &str, suspect: Option<KeyValue>) -> Result<(), Collision> {
    suspect.map_or(Ok(()), |(key, _)| {
        Err(Collision::new(doubt, problem, [key]))
    })
}

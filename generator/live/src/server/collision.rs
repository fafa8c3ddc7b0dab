//! Checks, before the live test sends a create, that it cannot overwrite an existing object as an upsert would. It
//! compares the arguments that may be a key with the listed objects.
//!
//! ```text
//! listed   {"type": "mail", "zone": 1}, {"type": "mail", "zone": 2}
//! create   {"type": "mail", "zone": 2}   refused: no two objects share both values
//! create   {"type": "mail", "zone": 3}   sent: objects do share a `type`
//! ```

use super::keys;
use crate::body::{self, covers, members, normalised};
use crate::marks::has_mark;
use crate::plan::TestPlan;
use gen_model::model::{Attribute, Kind, Presence, Resource, Sent, Validator};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::id;

const TAKEN: &str = "an existing object has the same";

/// An argument by which a server may decide that an object exists already.
#[derive(Clone, Debug)]
pub struct PossibleKey {
    pub attribute: String,
    /// Normalised, in requests and in responses.
    properties: [String; 2],
    is_required: bool,
    /// Whether its name says that no two objects share a value.
    is_identifier: bool,
    /// Whether it has so few values that objects often share one.
    is_common: bool,
    /// The members of an enumeration.
    choices: Vec<String>,
    /// Whether it is a number or has several choices, and the test has chosen its value.
    is_variable: bool,
    /// Whether the test makes up the same keyword for it in every run.
    is_fixed: bool,
    /// Whether its value must not be sent unless a list shows those of the other objects.
    needs_list: bool,
    has_default: bool,
    /// Whether the overrides have chosen its value.
    pub is_given: bool,
}

impl PossibleKey {
    pub fn all_of(resource: &Resource) -> Vec<Self> {
        let identity = keys::identity(resource);
        let arguments = resource.attributes.iter().filter(|(_, one)| {
            one.presence != Presence::Computed
                && one.kind != Kind::Boolean
                && (!has_default(one) || has_choices(one))
        });
        let keys = arguments.map(|(name, one)| {
            let returned = one.wire.rsplit('/').next().unwrap_or_default();
            let sent = one.request_path().pop().unwrap_or_default();
            let is_choice = one.presence == Presence::Constant
                || (one.validators.iter()).any(|check| matches!(check, Validator::OneOf(_)));
            let is_number = matches!(one.kind, Kind::Integer | Kind::Number);
            let mut identifiers = id::OPAQUE
                .iter()
                .chain(id::UNIQUE)
                .copied()
                .chain(["email", "username"]);
            Self {
                attribute: name.clone(),
                properties: [sent.as_str(), returned].map(normalised),
                is_required: one.presence == Presence::Required,
                is_identifier: identifiers.any(|own| own == name) && !is_choice
                    || identity == [name.clone()],
                is_given: false,
                choices: crate::plan::choices(one).unwrap_or_default().to_vec(),
                is_variable: one.sent != Sent::OnUpdate
                    && (has_choices(one) || is_number && !is_choice),
                is_fixed: false,
                needs_list: false,
                has_default: has_default(one),
                is_common: is_choice || is_number,
            }
        });
        keys.collect()
    }

    /// Notes where each key gets its value in a create: from the overrides, another object, or the test.
    pub fn note_sources(keys: &mut [Self], test_plan: &TestPlan) {
        let (fixed, needing_list) = (test_plan.fixed_keywords(), test_plan.keys_that_need_list());
        for key in keys {
            let name = &key.attribute;
            key.is_given = !test_plan.overrides["create"][name].is_null();
            key.is_variable &= !key.is_given
                && !test_plan.is_reference(name)
                && !test_plan.provided.contains(name);
            key.is_fixed = fixed.contains(name);
            key.needs_list = needing_list.contains(name);
        }
    }

    /// Whether a server may go by its value although the object has a unique name.
    pub fn may_identify(&self) -> bool {
        (self.is_identifier || self.is_required) && !self.has_default
    }

    /// Whether it is an enumeration with several members, so that the test can take another.
    pub fn has_choices(&self) -> bool {
        self.choices.len() > 1
    }

    pub fn is_in(&self, element: &Json) -> bool {
        let mut names = element.as_object().into_iter().flat_map(|all| all.keys());
        names.any(|name| self.properties.contains(&normalised(name)))
    }

    pub fn value<'a>(&self, body: &'a Json) -> Option<&'a Json> {
        let own = members(body)
            .into_iter()
            .find(|one| self.properties.contains(&one.key()));
        own.map(|one| one.value)
            .filter(|value| !body::is_empty(value))
    }
}

/// A constant has none: a server may keep one object for each value of a constant such as `type`.
fn has_default(attribute: &Attribute) -> bool {
    attribute.default.is_some() && attribute.presence != Presence::Constant
}

fn has_choices(attribute: &Attribute) -> bool {
    crate::plan::choices(attribute).is_some_and(|all| all.len() > 1)
}

/// A possible key, and its value in the request.
type KeyValue<'a> = (&'a PossibleKey, &'a Json);

/// Why a request is not sent.
pub struct Collision {
    /// The arguments of which one needs another value.
    pub attributes: Vec<String>,
    pub message: String,
}

impl Collision {
    fn new(problem: &str, keys: &[KeyValue]) -> Self {
        let attributes = Vec::from_iter(keys.iter().map(|(key, _)| key.attribute.clone()));
        let message = format!(
            "{problem} `{}`, and the request may overwrite that object; give a value that no other object has in the `--overrides` file",
            attributes.join("` and `")
        );
        Self {
            attributes,
            message,
        }
    }
}

/// One create, or an update that may work like one, and what is known about the collection.
pub struct Create<'a> {
    pub keys: &'a [PossibleKey],
    pub marker: &'a str,
    pub token: &'a str,
    pub sent: &'a Json,
    pub has_unique_name: bool,
    /// Whether the document says that it updates an existing object.
    pub may_upsert: bool,
    /// Whether the server gives the object its id, so that an upsert must go by another value.
    pub has_assigned_id: bool,
    /// `None` without a list.
    pub existing: Option<&'a [Json]>,
    /// Whether `existing` has all objects.
    pub is_complete: bool,
    /// Arguments in which two objects of the run have agreed, so that they are no key.
    pub shared: &'a BTreeSet<String>,
}

impl<'a> Create<'a> {
    /// Refuses the create if a value that may be a key lacks the object's marker, and another object may have it.
    ///
    /// # Errors
    /// Names the arguments whose values an existing object has, or may have.
    pub fn check(&self) -> Result<(), Collision> {
        let mut unmarked = self.values();
        let deciding = self.deciding();
        let is_distinct = self.is_distinct(&deciding);
        unmarked.retain(|(_, value)| !self.is_own(value));
        let decides = |key: &PossibleKey| {
            deciding
                .iter()
                .any(|(other, _)| other.attribute == key.attribute)
        };
        let mut suspects = unmarked
            .into_iter()
            .filter(|(key, _)| key.is_identifier || decides(key) && !is_distinct);
        if self.existing.is_none() {
            let suspect = match is_distinct {
                true => self.unverified_key(),
                false => suspects.next(),
            };
            let problem = "no list shows whether an existing object has the same";
            // Another made-up value would be as unverified.
            return refuse(problem, suspect).map_err(|collision| Collision {
                attributes: Vec::new(),
                ..collision
            });
        }
        refuse(TAKEN, suspects.clone().find(|one| self.is_taken(one)))?;
        self.check_unique_values()?;
        refuse(
            "if it is omitted, the server may choose an existing object's",
            self.omitted_key(),
        )?;
        // The rest of a partial list may have an identifier that the run has not made up.
        let is_unproven = !self.is_complete && !self.has_unique_name;
        let unproven = suspects.find(|(key, _)| is_unproven && key.is_identifier && key.is_given);
        refuse(
            "no complete list shows whether an existing object has the same",
            unproven,
        )
    }

    /// Refuses values that somebody else's object has, if no two of theirs have the same.
    ///
    /// A unique name is no protection if the server keeps one object for each `type`. So beside a name, this still holds
    /// for a documented upsert, and for the values that the test has chosen itself.
    ///
    /// # Errors
    /// Names the arguments.
    pub fn check_unique_values(&self) -> Result<(), Collision> {
        let theirs = self.theirs();
        let is_suspect = |(key, value): &KeyValue| {
            let may_be_key = match self.has_unique_name {
                true if key.is_variable => true,
                true => key.is_fixed && self.has_assigned_id,
                // One listed object is too little evidence of uniqueness to refuse a value that the user chose.
                false => theirs.len() > 1 || !key.is_given,
            };
            (may_be_key || self.may_upsert) && !self.is_own(value)
        };
        let suspects = Vec::from_iter(self.deciding().into_iter().filter(is_suspect));
        let agreement = |other: &&Json| {
            let agrees =
                |(key, value): &KeyValue| key.value(other).is_some_and(|own| covers(own, value));
            Vec::from_iter((0..suspects.len()).filter(|at| agrees(&suspects[*at])))
        };
        for positions in BTreeSet::from_iter(theirs.iter().map(agreement)) {
            let common = Vec::from_iter(positions.into_iter().map(|at| suspects[at]));
            if self.may_be_key(&Vec::from_iter(common.iter().map(|(key, _)| *key))) {
                return Err(Collision::new(TAKEN, &common));
            }
        }
        Ok(())
    }

    /// The values of somebody else's objects for each argument that the test varies, and that alone may be a key.
    pub fn taken_values(&self) -> Vec<(String, Json)> {
        let mut taken = Vec::new();
        for key in self
            .keys
            .iter()
            .filter(|key| key.is_variable && self.may_be_key(&[*key]))
        {
            let values = self
                .theirs()
                .into_iter()
                .filter_map(|other| key.value(other));
            taken.extend(values.map(|value| (key.attribute.clone(), value.clone())));
        }
        taken
    }

    /// Whether no two objects are known to agree in all of `keys`.
    fn may_be_key(&self, keys: &[&PossibleKey]) -> bool {
        let values = |other: &Json| {
            Option::<Vec<_>>::from_iter(
                keys.iter().map(|key| key.value(other).map(Json::to_string)),
            )
        };
        let mut seen = BTreeSet::new();
        keys.iter().any(|key| !self.shared.contains(&key.attribute))
            && self
                .theirs()
                .into_iter()
                .filter_map(values)
                .all(|one| seen.insert(one))
    }

    /// An enumeration that a documented upsert omits although it may be the key, and that has a free member.
    fn omitted_key(&self) -> Option<KeyValue<'a>> {
        let has_free_choice = |key: &PossibleKey| {
            let is_taken = |choice: &String| self.is_taken(&(key, &choice.as_str().into()));
            key.choices.iter().any(is_taken) && !key.choices.iter().all(is_taken)
        };
        if !self.may_upsert || !self.has_assigned_id {
            return None;
        }
        let keys = self.keys.iter();
        let mut omitted = keys.filter(|key| key.is_variable && key.value(self.sent).is_none());
        let key = omitted.find(|key| has_free_choice(key) && self.may_be_key(&[*key]))?;
        Some((key, &Json::Null))
    }

    /// A made-up value that the server may go by, in a collection without a list.
    fn unverified_key(&self) -> Option<KeyValue<'a>> {
        if !self.has_assigned_id {
            return None;
        }
        self.values().into_iter().find(|(key, _)| key.needs_list)
    }

    fn values(&self) -> Vec<KeyValue<'a>> {
        let keys = self
            .keys
            .iter()
            .filter(|key| self.may_upsert || !key.has_default);
        keys.filter_map(|key| Some((key, key.value(self.sent)?)))
            .collect()
    }

    /// The required values. Without any, or in a documented upsert, also the optional ones that lack the marker.
    fn deciding(&self) -> Vec<KeyValue<'a>> {
        let mut values = self.values();
        let takes_optional = self.may_upsert || values.iter().all(|(key, _)| !key.is_required);
        values.retain(|(key, value)| key.is_required || takes_optional && !self.is_own(value));
        values
    }

    /// A key is rarely made of common values alone where the object also requires a distinctive one.
    fn is_distinct(&self, deciding: &[KeyValue]) -> bool {
        let is_free =
            |one: &KeyValue| self.existing.is_some() && !one.0.is_common && !self.is_taken(one);
        self.has_unique_name
            || deciding
                .iter()
                .any(|one| self.is_own(one.1) || is_free(one))
    }

    fn is_taken(&self, (key, value): &KeyValue) -> bool {
        let listed = self.existing.unwrap_or_default().iter();
        listed
            .filter_map(|one| key.value(one))
            .any(|other| covers(other, value))
    }

    fn is_own(&self, value: &Json) -> bool {
        has_mark(value, self.marker)
    }

    fn theirs(&self) -> Vec<&'a Json> {
        let listed = self.existing.unwrap_or_default().iter();
        listed
            .filter(|one| !body::mentions(one, self.token))
            .collect()
    }
}

fn refuse(problem: &str, suspect: Option<KeyValue>) -> Result<(), Collision> {
    suspect.map_or(Ok(()), |one| Err(Collision::new(problem, &[one])))
}

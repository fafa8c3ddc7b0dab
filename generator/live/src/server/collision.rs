//! Checks, before the live test sends a create, that it cannot overwrite an existing object as an upsert would. It
//! compares the arguments that may be a key with the listed objects.

use super::keys;
use crate::body::{self, covers, members, normalised};
use crate::marks::has_mark;
use gen_model::model::{Kind, Presence, Resource, Validator};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::id;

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
    /// Whether it is an enumeration with several members, so that the test can take another.
    has_choices: bool,
    /// Whether the overrides have chosen its value.
    pub is_given: bool,
}

impl PossibleKey {
    pub fn all_of(resource: &Resource) -> Vec<Self> {
        let identity = keys::identity(resource);
        let arguments = resource.attributes.iter().filter(|(_, one)| {
            // A server may keep one object for each value of a constant such as `type`.
            one.presence != Presence::Computed
                && one.kind != Kind::Boolean
                && (one.default.is_none() || one.presence == Presence::Constant)
        });
        let keys = arguments.map(|(name, one)| {
            let returned = one.wire.rsplit('/').next().unwrap_or_default();
            let sent = one.request_path().pop().unwrap_or_default();
            let is_choice = one.presence == Presence::Constant
                || (one.validators.iter()).any(|check| matches!(check, Validator::OneOf(_)));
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
                has_choices: crate::plan::choices(one).is_some_and(|all| all.len() > 1),
                is_common: is_choice || matches!(one.kind, Kind::Integer | Kind::Number),
            }
        });
        keys.collect()
    }

    /// Notes the values that the overrides give for a create.
    pub fn note_given(&mut self, given: &Json) {
        self.is_given = !given[&self.attribute].is_null();
    }

    /// Whether a server may go by its value although the object has a unique name.
    pub fn may_identify(&self) -> bool {
        self.is_identifier || self.is_required
    }

    pub fn has_choices(&self) -> bool {
        self.has_choices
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

/// Why a create is not sent.
pub struct Collision {
    pub attribute: String,
    pub message: String,
}

/// One create, and what is known about the collection.
pub struct Create<'a> {
    pub keys: &'a [PossibleKey],
    pub marker: &'a str,
    pub token: &'a str,
    pub sent: &'a Json,
    pub has_unique_name: bool,
    /// Whether the document says that it updates an existing object.
    pub may_upsert: bool,
    /// `None` without a list.
    pub existing: Option<&'a [Json]>,
    /// Whether `existing` has all objects.
    pub is_complete: bool,
}

impl Create<'_> {
    /// Whether the object shares `value` with somebody else's, and no two of theirs share one.
    ///
    /// A unique name is no protection if the server keeps one object for each `type`. So beside a name, this still holds
    /// for a documented upsert, and for a member of an enumeration that the test has chosen itself.
    fn may_be_unique(&self, key: &PossibleKey, value: &Json) -> bool {
        let listed = self.existing.unwrap_or_default().iter();
        let theirs = listed.filter(|one| !body::mentions(one, self.token));
        let theirs = Vec::from_iter(theirs.filter_map(|one| key.value(one)));
        let values = BTreeSet::from_iter(theirs.iter().map(|own| own.to_string()));
        let is_suspect = match self.has_unique_name {
            true => key.has_choices && !key.is_given,
            // One listed object is too little evidence of uniqueness to refuse a value that the user chose.
            false => theirs.len() > 1 || !key.is_given,
        };
        (is_suspect || self.may_upsert)
            && values.len() == theirs.len()
            && theirs.iter().any(|own| covers(own, value))
    }

    /// Refuses the create if a value that may be a key lacks the object's marker, and another object may have it.
    ///
    /// # Errors
    /// Names the argument whose value an existing object has, or may have.
    pub fn check(&self) -> Result<(), Collision> {
        let values: Vec<_> = (self.keys.iter())
            .filter_map(|key| Some((key, key.value(self.sent)?)))
            .collect();
        let is_taken = |(key, value): &&(&PossibleKey, &Json)| {
            let mut others = self
                .existing
                .into_iter()
                .flatten()
                .filter_map(|one| key.value(one));
            others.any(|other| covers(other, value))
        };
        let is_own = |value: &Json| has_mark(value, self.marker);
        let has_required = values.iter().any(|(key, _)| key.is_required);
        let mut deciding = values.clone();
        let takes_optional = !has_required || self.may_upsert;
        deciding.retain(|(key, value)| key.is_required || takes_optional && !is_own(value));
        // A key is rarely made of common values alone where the object also requires a distinctive one.
        let is_distinct = self.has_unique_name
            || deciding.iter().any(|one| {
                is_own(one.1) || self.existing.is_some() && !one.0.is_common && !is_taken(&one)
            });
        let suspects = values.iter().filter(|(key, value)| {
            let decides = deciding
                .iter()
                .any(|(other, _)| other.attribute == key.attribute);
            let may_decide = !is_distinct || self.may_be_unique(key, value);
            !is_own(value) && (key.is_identifier || decides && may_decide)
        });
        // The rest of a partial list may have an identifier that the run has not made up.
        let mut unproven = suspects
            .clone()
            .filter(|(key, _)| key.is_identifier && key.is_given);
        let unproven = unproven
            .next()
            .filter(|_| !self.is_complete && !self.has_unique_name);
        let mut suspects = suspects.peekable();
        let problem = match self.existing {
            Some(_) => suspects
                .find(is_taken)
                .map(|(key, _)| (key, "an existing object has the same"))
                .or(unproven.map(|(key, _)| {
                    (
                        key,
                        "no complete list shows whether an existing object has the same",
                    )
                })),
            None if is_distinct => None,
            None => suspects
                .next()
                .map(|(key, _)| (key, "no list shows whether an existing object has the same")),
        };
        problem.map_or(Ok(()), |(key, why)| {
            let message = format!( "{why} `{}`, and the create may overwrite that object; give a value that is unique to the run in the `--overrides` file",
                key.attribute );
Err(Collision { attribute: key.attribute.clone(), message }) })
    }
}

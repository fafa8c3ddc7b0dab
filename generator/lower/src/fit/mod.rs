//! Validates a model's attributes against the document's schemas, whichever rule chose them. The lock asks whether its
//! decisions still work, and the audit whether a finished model does.
//!
//! `index` finds the documented operation of a request, and `body` the schemas at a property path. `requirements` lists
//! what each variant requires, and `members` compares attributes with both. `paths` finds the property paths that the
//! document lacks.

pub mod body;
pub mod index;
mod members;
pub mod paths;
pub mod requirements;

use crate::mapping::keys::ResourceKey;
use crate::model::{AttributeMap, Literal, Sent};
use crate::openapi::Api;
use body::Body;

/// What an operation is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    Create,
    Read,
    Update,
    Delete,
    Then,
    Find,
}

impl Role {
    /// The key of a resource's entry that states such an operation.
    pub fn key(self) -> ResourceKey {
        match self {
            Self::Create => ResourceKey::Create,
            Self::Read => ResourceKey::Read,
            Self::Update => ResourceKey::Update,
            Self::Delete => ResourceKey::Delete,
            Self::Then => ResourceKey::Then,
            Self::Find => ResourceKey::Find,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Fault {
    /// A parameter or an envelope does not fit.
    Call,
    /// No response gives the key, or a list's elements lack what they are matched by.
    Key,
    /// The object lacks a required property; with its value, if only one is allowed.
    Lacks(String, Option<Literal>),
    /// The request requires the attribute, and may lack it.
    Optional,
    /// The body has no place for the attribute.
    Absent,
    /// The body has another type or other values there.
    Refused,
}

#[derive(Clone, Debug)]
pub struct Misfit {
    pub role: Role,
    pub fault: Fault,
    /// That of the attribute; empty for the type itself.
    pub address: String,
    /// The parameter, or the path of properties, which does not depend on the names of attributes.
    pub place: String,
}

impl Misfit {
    pub fn is_among(&self, all: &[Self]) -> bool {
        let kind = |one: &Self| (one.role, std::mem::discriminant(&one.fault));
        all.iter()
            .any(|one| kind(one) == kind(self) && one.place == self.place)
    }
}

/// Collects the misfits of one type.
pub struct Check<'a> {
    pub api: &'a Api,
    pub attributes: &'a AttributeMap,
    /// The attributes that configurations already use, which show the variant that they mean.
    pub former: &'a AttributeMap,
    /// An attribute that equals the one here is skipped.
    pub inferred: Option<&'a AttributeMap>,
    pub role: Role,
    pub found: Vec<Misfit>,
}

impl Check<'_> {
    pub fn add(&mut self, fault: Fault, address: &str, place: &str) {
        self.found.push(Misfit {
            role: self.role,
            fault,
            address: address.to_owned(),
            place: place.to_owned(),
        });
    }
}

impl Role {
    /// The bodies that have an attribute which only this operation needs.
    pub fn sent(self) -> Sent {
        match self {
            Self::Update => Sent::OnUpdate,
            _ => Sent::OnCreate,
        }
    }
}

pub fn is_described(body: &Body) -> bool {
    body.exists() && !body.is_free_form()
}

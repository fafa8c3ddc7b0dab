//! Looks for signs that the object which a create has returned is not new. `origin` reports them. For the request
//! `{"name": "a", "size": 1}`:
//!
//! | Creation time of the object | Signs |
//! | --- | --- |
//! | Before the request | Its age, and any other value, such as `size` 5 |
//! | Recent, in some time zone | None |
//! | Not returned, and `name` is `"a"` | Any other value, such as `size` 5 |
//! | Not returned, and no value is as configured | None |

use super::creation::Creation;
use crate::convergence::settles_after_create;
use crate::declaration::{Attribute, Form, Kind, Resource, When};
use crate::resource::identity::likeness::Likeness;
use crate::resource::members;
use crate::resource::write::follow_ups::requests_around;
use crate::value::time::{CreationTime, creation_time, loose_moment, may_name_creation};
use crate::value::{View, decode_quietly, enum_members, equal, format, is_zero, member};
use crate::wire::request::{Phase, carries};
use crate::wire::response::{parse_quietly, unwrap};
use std::borrow::Cow;
use tfsdk::Value;

/// The signs that a created object is not new.
pub(super) struct Signs {
    /// Whether its creation time is before the request.
    pub is_older: bool,
    /// The arguments with another value than the configured one.
    pub differing: Vec<&'static Attribute>,
    /// Whether the signs are too strong to save the object.
    pub is_likely: bool,
}

impl Signs {
    /// Completes the sentence "… returned an object that …". `None` if there is no sign.
    pub(super) fn describe(&self) -> Option<String> {
        let names = Vec::from_iter(self.differing.iter().map(|attribute| attribute.name));
        let values = format!("has other values in `{}`", names.join("`, `"));
        match (self.is_older, names.is_empty()) {
            (false, true) => None,
            (false, false) => Some(values),
            (true, true) => Some("is older than the request".to_owned()),
            (true, false) => Some(format!("is older than the request and {values}")),
        }
    }
}

pub(super) fn signs_of_existing(creation: &Creation<'_>, found: &Value) -> Signs {
    let (declaration, config) = (creation.declaration, creation.config);
    let attributes = declaration.attributes.iter();
    let differing = attributes.filter(|attribute| has_other_value(attribute, config, found));
    let mut signs = Signs {
        is_older: false,
        differing: Vec::new(),
        is_likely: false,
    };
    match with_creation_time(creation, found) {
        Some(dated) if creation.is_older(&dated) && !is_local_time(creation, &dated) => {
            signs.is_older = true;
            signs.differing.extend(differing);
            let has_other_text = (signs.differing.iter()).any(|one| is_chosen_text(one, found));
            signs.is_likely =
                is_age_reliable(creation, &dated) && (!is_created(creation) || has_other_text);
        }
        // A recent creation time proves that the object is new.
        Some(_) => {}
        // A get-or-create finds its object by one configured value. If none matches, the create just ignored them.
        None if Likeness::of_all(declaration.attributes, config, found).same == 0 => {}
        // A difference is no sign if the value is only sent after the create, or if the comparison with the plan
        // accepts it.
        None => {
            signs.differing.extend(differing.filter(|attribute| {
                !is_sent_after_create(declaration, attribute)
                    && !settles_after_create(attribute, config, found)
            }));
            // A create-only value would taint the object, and the next apply would delete it.
            let is_strong = |one: &&Attribute| one.replaces || is_chosen_text(one, found);
            signs.is_likely = !is_created(creation)
                && !creation.exchange.client.is_inspected()
                && signs.differing.iter().any(is_strong);
        }
    }
    signs
}

fn is_created(creation: &Creation<'_>) -> bool {
    creation.accepted.response.status == 201
}

/// Whether the server may have written its local time as UTC.
fn is_local_time(creation: &Creation<'_>, object: &Value) -> bool {
    creation_time(object)
        .is_some_and(|created| created.is_local(creation.server_time(), creation.greatest_age()))
}

/// Without the response's `Date`, an age of less than a day may be an error of the local clock.
fn is_age_reliable(creation: &Creation<'_>, object: &Value) -> bool {
    creation.accepted.response.header("Date").is_some()
        || creation_time(object).is_some_and(CreationTime::is_old)
}

/// Whether `found` has a string that someone must have chosen. A server may cap a number, move a time, or apply its
/// default.
fn is_chosen_text(attribute: &Attribute, found: &Value) -> bool {
    let stored = member(found, attribute.name);
    let is_text = (stored.as_str()).is_some_and(|text| loose_moment(text).is_none());
    is_text && attribute.server_default().as_ref() != Some(stored)
}

/// A value from which the creation time can be read. That is `object` if one of its attributes has the time. Otherwise
/// it is the raw object in the response, where a property such as `created_at` may have no attribute.
fn with_creation_time<'v>(creation: &Creation<'_>, object: &'v Value) -> Option<Cow<'v, Value>> {
    if creation_time(object).is_some() {
        return Some(Cow::Borrowed(object));
    }
    let body = &creation.accepted.response.body;
    if !std::str::from_utf8(body).is_ok_and(may_name_creation) {
        return None;
    }
    let json = parse_quietly(body)?;
    let whole = decode_quietly(&Kind::Dynamic, unwrap(&json, creation.operation.unwraps)?);
    creation_time(&whole).is_some().then_some(Cow::Owned(whole))
}

/// Whether a follow-up request sends `attribute`, so that the create may ignore it.
fn is_sent_after_create(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let mut after_create = requests_around(declaration, When::Create);
    members::has_members(declaration, attribute)
        || after_create.any(|operation| carries(operation, attribute, Phase::Update))
}

/// Whether `found` has another string or number than `config`, which someone must have chosen.
fn has_other_value(attribute: &'static Attribute, config: &Value, found: &Value) -> bool {
    let [configured, stored] = [config, found].map(|object| member(object, attribute.name));
    let is_comparable =
        attribute.returned && matches!(attribute.kind, Kind::String | Kind::Integer | Kind::Number);
    if !is_comparable || configured == stored {
        return false;
    }
    // A create that ignores an argument leaves a zero value or a member of an enum.
    if is_zero(stored) || !enum_members(attribute).is_empty() {
        return false;
    }
    let rounded = |value| format::canonical(Form::Float32, value);
    let is_rounded =
        matches!(attribute.kind, Kind::Number) && rounded(configured) == rounded(stored);
    // A respelled or truncated string, such as `"green"` for `"Green Tea"`, is not unrelated.
    let is_unrelated =
        Likeness::of_all(std::slice::from_ref(attribute), config, found).unrelated > 0;
    !is_rounded
        && is_unrelated
        && !equal(
            &attribute.kind,
            attribute.sameness(),
            configured,
            stored,
            View::Whole,
        )
}

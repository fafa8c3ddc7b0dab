//! Gives the query parameters, headers and cookies of a locked request the names that the document has for them now,
//! where that is evident. The merge then finds their attributes as if nothing had changed.
//!
//! A removed parameter is paired with an added one that has the same letters, or else the same description, or else is
//! required in its place. The pair must be the only one of its kind, and take the same values.
//!
//! ```text
//! locked      GET /teams?orgName={org_name}
//! document    GET /teams?org_name=
//! respelled   GET /teams?org_name={org_name}
//! ```

use super::meaning::{Rename, Selected};
use super::only;
use crate::lower::locked::body::Body;
use crate::lower::locked::index::Index;
use crate::lower::locked::place::request_accepts;
use crate::lower::locked::request::Arguments;
use crate::lower::operation::parameter::is_ours;
use crate::lower::schema::validators;
use crate::model::{Attribute, AttributeMap, Operation, Presence, Returned, Sent, Validator};
use crate::naming::fold;
use crate::openapi::{self, Api, Location, Parameter};
use std::collections::BTreeSet;

/// A locked parameter that the document lacks.
#[derive(Clone, Copy)]
struct Removed<'a> {
    name: &'a str,
    attribute: &'a Attribute,
}

/// The tests for the successor of a removed parameter, from the strictest to the loosest.
const ROUNDS: [fn(Removed<'_>, &Parameter) -> bool; 3] =
    [has_same_letters, has_same_description, is_required_instead];

/// Renames the parameters of the locked `call`, and in the `attributes` that fill them.
pub fn respell(api: &Api, index: &Index, call: &mut Operation, attributes: &mut AttributeMap) {
    let Some(documented) = index.operation(api, call) else {
        return;
    };
    let is_paging = |parameter: &Parameter| {
        call.paging
            .as_ref()
            .is_some_and(|paging| paging.uses(&parameter.name))
    };
    let by_location = [
        (Location::Query, &mut call.query),
        (Location::Header, &mut call.headers),
        (Location::Cookie, &mut call.cookies),
    ];
    for (location, arguments) in by_location {
        let declared = Vec::from_iter(
            documented
                .parameters_in(location)
                .filter(|parameter| !is_paging(parameter)),
        );
        for (old, new) in successors(api, documented, &declared, arguments, attributes) {
            let Some(value) = arguments.remove(&old) else {
                continue;
            };
            // An attribute that exists only for this parameter has the parameter's name as its `wire`.
            if let Some(address) = value.attribute()
                && let Some(attribute) = attributes.find_mut(address)
                && attribute.wire == old
                && (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never)
            {
                follow_parameter(api, documented, attribute, &new);
            }
            arguments.insert(new, value);
        }
    }
}

/// Gives an attribute that no body has the name and the validators of its new parameter.
fn follow_parameter(
    api: &Api,
    documented: &openapi::Operation,
    attribute: &mut Attribute,
    name: &str,
) {
    name.clone_into(&mut attribute.wire);
    // The merge drops a validator that the lock lacks, since a configuration may fail it. But the new parameter's
    // limits do apply, so they replace the locked ones here. Relations to siblings, such as `ConflictsWith`, stay.
    if let Some(schema) = Body::parameter(api, documented, name).schemas.first() {
        attribute.validators.retain(Validator::is_relation);
        attribute
            .validators
            .extend(validators::lower(api, schema, &attribute.kind));
    }
}

/// The old and the new name of each removed parameter that pairs with exactly one of the added ones.
fn successors(
    api: &Api,
    documented: &openapi::Operation,
    declared: &[&Parameter],
    locked: &Arguments,
    attributes: &AttributeMap,
) -> Vec<(String, String)> {
    let mut removed = Vec::new();
    for (name, value) in locked {
        if declared.iter().all(|parameter| parameter.name != *name)
            && let Some(attribute) = value
                .attribute()
                .and_then(|address| attributes.find(address))
        {
            removed.push(Removed { name, attribute });
        }
    }
    let mut added = declared.to_vec();
    // The runtime fills credentials and its own headers (`is_ours`), so those succeed no attribute's parameter.
    added.retain(|parameter| !locked.contains_key(&parameter.name) && !is_ours(api, parameter));

    let mut pairs = Vec::new();
    for is_successor in ROUNDS {
        for old in removed.clone() {
            let Some(new) = only(added.iter().copied().filter(|new| is_successor(old, new))) else {
                continue;
            };
            let has_rival = removed
                .iter()
                .filter(|other| is_successor(**other, new))
                .count()
                > 1;
            if !has_rival && takes_same_values(api, documented, old, new) {
                pairs.push((old.name.to_owned(), new.name.clone()));
                removed.retain(|other| other.name != old.name);
                added.retain(|other| other.name != new.name);
            }
        }
    }
    pairs
}

fn takes_same_values(
    api: &Api,
    documented: &openapi::Operation,
    old: Removed<'_>,
    new: &Parameter,
) -> bool {
    let has_type = new.schema.is_none()
        || request_accepts(
            api,
            &Body::parameter(api, documented, &new.name),
            &old.attribute.kind,
        );
    let rename = Rename {
        old: old.name,
        new: &new.name,
        attribute: Some(old.attribute),
    };
    // After `id` becomes `username`, the values in states no longer fit. Nothing shows which object such a parameter
    // selects, so the names are compared without its properties.
    let unknown_object = Selected::default();
    has_type && !unknown_object.is_other_key(rename)
}

fn has_same_letters(old: Removed<'_>, new: &Parameter) -> bool {
    fold(old.name) == fold(&new.name)
}

fn has_same_description(old: Removed<'_>, new: &Parameter) -> bool {
    let description = &old.attribute.description;
    !description.is_empty() && fold(description) == fold(&new.description)
}

/// Whether the operation requires `new`, and requests always had a value for `old`.
fn is_required_instead(old: Removed<'_>, new: &Parameter) -> bool {
    new.required
        && old.attribute.presence != Presence::Optional
        && !are_unrelated(&old.attribute.description, &new.description)
}

/// Whether both descriptions exist, and share no word of more than three letters.
fn are_unrelated(old: &str, new: &str) -> bool {
    let words =
        |text: &str| BTreeSet::from_iter(text.split(' ').map(fold).filter(|word| word.len() > 3));
    !old.is_empty() && !new.is_empty() && words(old).is_disjoint(&words(new))
}

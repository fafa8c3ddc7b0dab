//! Gives the lock's parameters and properties the names that the document has for them now, where that is evident. The
//! merge then finds their attributes as if nothing had changed.

use super::meaning::Selected;
use crate::infer;
use crate::lower::locked::body::{Body, is_sent, request_location};
use crate::lower::locked::index::Index;
use crate::lower::locked::place::Place;
use crate::lower::operation::parameter::is_ours;
use crate::lower::schema::validators;
use crate::model::{
    Argument, Attribute, AttributeMap, Operation, Presence, Resource, Returned, Sent, Validator,
};
use crate::naming::{fold, singular};
use crate::openapi::{self, Api, Location, Parameter};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// Renames the query parameters, headers and cookies of the locked `calls`.
pub fn parameters<'a>(
    api: &Api,
    index: &Index,
    calls: impl IntoIterator<Item = &'a mut Operation>,
    attributes: &mut AttributeMap,
) {
    for call in calls {
        let Some(documented) = index.operation(api, call) else {
            continue;
        };
        let all = [
            (Location::Query, &mut call.query),
            (Location::Header, &mut call.headers),
            (Location::Cookie, &mut call.cookies),
        ];
        for (location, arguments) in all {
            let paging = call.paging.as_ref();
            let is_free = |one: &&Parameter| !paging.is_some_and(|paging| paging.uses(&one.name));
            let declared = Vec::from_iter(documented.parameters_in(location).filter(is_free));
            for (old, new) in successors(api, (documented, &declared), arguments, attributes) {
                let Some(value) = arguments.remove(&old) else {
                    continue;
                };
                let attribute = value.attribute().and_then(|name| attributes.find_mut(name));
                if let Some(one) = attribute.filter(|one| {
                    one.wire == old && (one.sent, one.returned) == (Sent::Never, Returned::Never)
                }) {
                    one.wire.clone_from(&new);
                    // The limits of another parameter are not merely newly documented.
                    if let Some(schema) = Body::parameter(api, documented, &new).schemas.first() {
                        one.validators.retain(Validator::is_relation);
                        one.validators
                            .extend(validators::lower(api, schema, &one.kind));
                    }
                }
                arguments.insert(new, value);
            }
        }
    }
}

/// Each locked parameter that is gone, with the only new one that has its letters or its description, or that is required
/// in its place.
fn successors(
    api: &Api,
    (operation, declared): (&openapi::Operation, &[&Parameter]),
    locked: &BTreeMap<String, Argument>,
    attributes: &AttributeMap,
) -> Vec<(String, String)> {
    let gone = locked
        .iter()
        .filter(|(name, _)| declared.iter().all(|one| one.name != **name));
    let mut gone = Vec::from_iter(
        gone.filter_map(|(name, value)| Some((name, attributes.find(value.attribute()?)?))),
    );
    let mut added = Vec::from_iter(
        declared
            .iter()
            .filter(|one| !locked.contains_key(&one.name) && !is_ours(api, one)),
    );
    let rounds: [fn(&str, &Attribute, &Parameter) -> bool; 3] = [
        |name, _, new| fold(name) == fold(&new.name),
        |_, old, new| {
            !old.description.is_empty() && fold(&old.description) == fold(&new.description)
        },
        |_, old, new| {
            new.required
                && old.presence != Presence::Optional
                && !are_unrelated(&old.description, &new.description)
        },
    ];
    let mut found = Vec::new();
    for is_same in rounds {
        for (name, attribute) in gone.clone() {
            if let Some(new) = only(
                added
                    .iter()
                    .copied()
                    .filter(|new| is_same(name, attribute, new)),
            ) && only(gone.iter().filter(|(name, old)| is_same(name, old, new))).is_some()
                && (new.schema.is_none()
                    || Body::parameter(api, operation, &new.name).fits(api, &attribute.kind, false))
                && !Selected::default().is_other_key([name, &new.name], Some(attribute))
            {
                found.push((name.clone(), new.name.clone()));
                gone.retain(|(other, _)| *other != name);
                added.retain(|other| other.name != new.name);
            }
        }
    }
    found
}

/// Reads the computed key of a resource from `gear_id` or the like, if responses have that in place of `id`.
pub fn key(api: &Api, index: &Index, locked: &mut Resource) -> Option<()> {
    let (name, path) = (
        locked.import.last()?,
        &index.operation(api, locked.operations.read.as_ref()?)?.path,
    );
    let key = locked
        .attributes
        .get(name)
        .filter(|one| one.presence == Presence::Computed)?;
    let names = Place::of_resource(api, index, locked).read.names(api);
    let noun = fold(&singular(infer::fixed_segments(path).pop()?));
    let (old, parameter) = (fold(&key.wire), fold(&infer::parameters(path).pop()?));
    let spellings = [
        parameter,
        format!("{noun}{old}"),
        old.trim_start_matches(&noun).to_owned(),
    ];
    let object = Selected {
        noun,
        properties: names.iter().map(|one| fold(one)).collect(),
    };
    let new = only(names.into_iter().filter(|new| {
        spellings.contains(&fold(new))
            && object.has_renamed(key, new)
            && !object.is_other_key([&key.wire, new], Some(key))
            && locked.attributes.values().all(|one| one.wire != *new)
    }))?;
    locked.attributes.get_mut(name)?.wire = new;
    Some(())
}

/// Whether both are described, and in wholly other words.
fn are_unrelated(old: &str, new: &str) -> bool {
    let words =
        |text: &str| BTreeSet::from_iter(text.split(' ').map(fold).filter(|word| word.len() > 3));
    !old.is_empty() && !new.is_empty() && words(old).is_disjoint(&words(new))
}

/// The `locked` members of the object at `place`, with the spelling that each body has for their properties.
/// A spelling that an `inferred` member still sends stays, since it may be that of a parameter.
pub fn properties<'a>(
    locked: &'a AttributeMap,
    inferred: &AttributeMap,
    place: &Place<'_>,
) -> Cow<'a, AttributeMap> {
    let [sent, read] = [
        place.create.clone().join(place.update.clone()),
        place.read.clone(),
    ]
    .map(|body| body.names(place.api));
    let respelled = |names: &[String], location: &str| {
        let old = location.trim_start_matches('/');
        let is_gone = !old.contains('/') && names.iter().all(|one| one != old);
        let new = is_gone.then(|| only(names.iter().filter(|one| fold(one) == fold(old))))??;
        let is_taken = locked
            .values()
            .any(|one| one.wire == *new && one.request_property() != old);
        (!is_taken && !new.contains(['/', '~'])).then(|| new.clone())
    };
    let is_still_sent = |old: &Attribute| {
        let mut sent = inferred.values().filter(|one| is_sent(one));
        sent.any(|one| request_location(one) == request_location(old))
    };
    let mut members = Cow::Borrowed(locked);
    for (name, old) in locked.iter().filter(|(_, one)| !one.inline) {
        let to = is_sent(old)
            .then(|| respelled(&sent, request_location(old)))
            .flatten()
            .filter(|_| !is_still_sent(old));
        let from = old
            .is_readable()
            .then(|| respelled(&read, &old.wire))
            .flatten();
        if (to.is_some() || from.is_some())
            && let Some(new) = members.to_mut().get_mut(name)
        {
            new.wire = from
                .or(to.clone().filter(|_| !old.is_readable()))
                .unwrap_or(old.wire.clone());
            let to = to.unwrap_or(request_location(old).trim_start_matches('/').to_owned());
            new.sent_at = if to == new.wire || !is_sent(old) {
                String::new()
            } else {
                format!("/{to}")
            };
        }
    }
    members
}

fn only<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}

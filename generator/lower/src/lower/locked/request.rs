//! Restores a request of the previous model (the lock): its parameters, body style and envelopes, as far as the
//! document still allows them.

use super::body::{Body, is_sent, request_location};
use super::index::is_same_call;
use crate::infer;
use crate::model::{Argument, AttributeMap, Kind, Operation, Sent};
use crate::openapi::{self, Api, Location, Parameter};
use std::collections::BTreeMap;

/// A locked request with its operation in the current document.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    pub api: &'a Api,
    pub locked: &'a Operation,
    pub documented: &'a openapi::Operation,
    /// The locked attributes of its type.
    pub attributes: &'a AttributeMap,
    pub is_update: bool,
}

impl Request<'_> {
    /// Gives the inferred `call` the locked body style, response envelope and parameters. A new optional parameter
    /// stays only if its attribute is new too, or if `call` is the update.
    pub fn restore(self, call: &mut Operation, attributes: &AttributeMap) {
        let locked = self.locked;
        // A delete without its body may remove the objects of others.
        let lacked_body = locked.method == crate::model::Method::Delete
            && locked.body == crate::model::Body::ByMethod;
        if locked.media_type == call.media_type && locked.wraps == call.wraps && !lacked_body {
            call.body = locked.body.clone();
        }
        if self.keeps_unwraps(call) {
            call.unwraps.clone_from(&locked.unwraps);
        }
        let own = [&mut call.query, &mut call.headers, &mut call.cookies];
        for ((location, before), now) in parameters(locked).into_iter().zip(own) {
            now.retain(|name, value| {
                let is_required = self
                    .documented
                    .parameter_in(location, name)
                    .is_some_and(|one| one.required);
                let is_new = value
                    .attribute()
                    .is_some_and(|one| self.is_update || self.attributes.find(one).is_none());
                before.contains_key(name) || is_required || is_new
            });
            for (name, value) in before {
                let is_paging = call.paging.as_ref().is_some_and(|one| one.uses(name));
                // A changed constant comes from the document, and an attribute that is gone was renamed.
                let is_followed =
                    now.get(name)
                        .is_some_and(|one| match (value.attribute(), one.attribute()) {
                            (Some(old), Some(new)) => old == new || attributes.find(old).is_none(),
                            (old, new) => old == new,
                        });
                if !is_paging
                    && !is_followed
                    && self
                        .documented
                        .parameter_in(location, name)
                        .is_some_and(|one| accepts(self.api, one, value))
                {
                    now.insert(name.clone(), value.clone());
                }
            }
        }
    }

    /// Whether the response's locked envelope has at least as many of the locked attributes as the envelope of `call`.
    pub fn keeps_unwraps(self, call: &Operation) -> bool {
        let body = |unwraps: &str| Body::response(self.api, Some(self.documented), unwraps);
        self.keeps([&self.locked.unwraps, &call.unwraps], body, false)
    }

    /// Like [`Self::keeps_unwraps`], for the request.
    pub fn keeps_wraps(self, call: &Operation) -> bool {
        let body = |wraps: &str| Body::request(self.api, Some(self.documented), wraps);
        self.keeps([&self.locked.wraps, &call.wraps], body, true)
    }

    /// Whether the `old` envelope differs from the `new` one and has at least as many of the locked attributes.
    fn keeps(self, [old, new]: [&str; 2], body: impl Fn(&str) -> Body, is_request: bool) -> bool {
        if old == new {
            return false;
        }
        let (locked, inferred) = (body(old), body(new));
        let [kept, other] =
            [&locked, &inferred].map(|one| self.count(one, self.attributes, is_request));
        // A free-form object may have any of them.
        let is_free_form = !old.is_empty() && locked.is_free_form();
        is_free_form || kept >= other.max(1)
    }

    /// Counts the `attributes`, including members of variants, that the locked body had and `body` has too.
    fn count(self, body: &Body, attributes: &AttributeMap, is_request: bool) -> usize {
        let (api, other) = (
            self.api,
            if self.is_update {
                Sent::OnCreate
            } else {
                Sent::OnUpdate
            },
        );
        let counts = attributes
            .values()
            .map(|one| match (&one.kind, is_request) {
                (_, true) if one.sent == other => 0,
                (kind, _) if one.whole => usize::from(body.fits(api, kind, !is_request)),
                (Kind::Object(members), _) if one.inline => self.count(body, members, is_request),
                (_, true) => {
                    usize::from(is_sent(one) && body.at(api, request_location(one)).exists())
                }
                (_, false) => usize::from(one.is_readable() && body.at(api, &one.wire).exists()),
            });
        counts.sum()
    }
}

/// False for a constant that the parameter no longer lists.
pub fn accepts(api: &Api, parameter: &Parameter, value: &Argument) -> bool {
    let listed = parameter
        .schema
        .iter()
        .flat_map(|one| infer::keywords::enum_values(api, one));
    let listed = Vec::from_iter(listed);
    !matches!(value, Argument::Constant(text) if !listed.is_empty() && !listed.contains(text))
}

pub fn parameters(call: &Operation) -> [(Location, &BTreeMap<String, Argument>); 3] {
    [
        (Location::Query, &call.query),
        (Location::Header, &call.headers),
        (Location::Cookie, &call.cookies),
    ]
}

/// Fills each path parameter with the attribute that filled it in a `locked` path that is the same up to there. A new
/// operation also fills its query like the locked ones of its path.
pub fn bind(call: &mut Operation, locked: &[&Operation]) {
    if !locked.iter().any(|one| is_same_call(one, call)) {
        let beside = locked
            .iter()
            .filter(|one| infer::key(&one.path) == infer::key(&call.path));
        for (name, value) in beside
            .flat_map(|one| &one.query)
            .filter(|(_, value)| value.attribute().is_some())
        {
            call.query
                .entry(name.clone())
                .and_modify(|own| *own = value.clone());
        }
    }
    let own = locked.iter().filter(|one| is_same_call(one, call));
    let known = Vec::from_iter(own.chain(locked).flat_map(|one| bindings(one)));
    for (start, parameter, inferred) in bindings(&call.clone()) {
        if let Some((.., attribute)) = known.iter().find(|(other, ..)| *other == start)
            && !is_mixed_up(&known, (&start, &parameter), [attribute, inferred])
        {
            call.path_parameters.insert(parameter, (*attribute).clone());
        }
    }
}

/// Whether the lock fills a parameter with the key of another object, and inference with that of its own. Beside
/// `/piers/{pier_id}/boats/{id}`, releases up to 0.1.6 could delete `/boats/{pier_id}`.
fn is_mixed_up(
    known: &[(String, String, &String)],
    (start, parameter): (&str, &str),
    [locked, inferred]: [&String; 2],
) -> bool {
    let collection = |start: &str| start.rsplit('/').nth(1).map(str::to_owned);
    let is_same_collection = |other: &str| collection(other) == collection(start);
    let is_foreign = known
        .iter()
        .any(|(other, _, attribute)| *attribute == locked && !is_same_collection(other));
    let is_own = known.iter().any(|(other, name, attribute)| {
        *attribute == inferred && (is_same_collection(other) || name == parameter)
    });
    locked != inferred && is_foreign && is_own
}

/// For each path parameter: the path up to it, its name and its attribute.
fn bindings(call: &Operation) -> Vec<(String, String, &String)> {
    let ends = call
        .path
        .match_indices('}')
        .map(|(at, _)| &call.path[..=at]);
    let all = ends.filter_map(|start| {
        let name = start.rsplit_once('{')?.1.trim_end_matches(['}', '+']);
        Some((
            infer::key(start),
            name.to_owned(),
            call.path_parameters.get(name)?,
        ))
    });
    all.collect()
}

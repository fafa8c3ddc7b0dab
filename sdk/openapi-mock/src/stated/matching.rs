//! Finds the steps that a request may be, and the stored object that it addresses.

use super::{Exchange, stored};
use crate::description::{Key, Resource, Role, Step};
use crate::request::Request;
use crate::route::Route;
use crate::store::{Entry, Store};
use crate::{codec, pointer};
use serde_json::{Map, Value, json};
use std::cmp::Reverse;
use tfsdk_conventions::collections::OrderBy;

/// The steps of the request's operation, the best fit first.
pub fn exchanges<'a>(
    request: &'a Request<'a>,
    resources: impl Iterator<Item = &'a Resource>,
) -> Vec<Exchange<'a>> {
    let mut all = Vec::new();
    for resource in resources {
        all.extend(resource.steps.iter().filter_map(|step| {
            Some(Exchange {
                request,
                resource,
                step,
                input: input(request, step)?,
            })
        }));
    }
    all.sort_by_cached_key(Exchange::rank);
    all
}

/// The request as one value; `None` if it is not of the step's operation.
fn input(request: &Request, step: &Step) -> Option<Value> {
    let template = Route::of_name(&step.operation)?;
    let values = template.capture(request.relative_path())?;
    if !request
        .document
        .is_operation(&step.operation, request.route)
    {
        return None;
    }
    let names = template.parameters.iter();
    let names = names.map(|name| name.trim_matches(['*', '+']));
    let path = Value::from_iter(names.zip(values.iter().map(|value| codec::decode(value))));
    let headers = request.head.headers.iter();
    let headers = headers.filter_map(|(name, value)| Some((name.as_str(), value.to_str().ok()?)));
    Some(json!({
        "path": path,
        "query": query(request),
        "header": Value::from_iter(headers),
        "body": request.body,
    }))
}

/// A repeated parameter is an array.
fn query(request: &Request) -> Map<String, Value> {
    let mut query = Map::new();
    for (name, text) in &request.query {
        codec::append(query.entry(name).or_insert(Value::Null), text);
    }
    query
}

/// Scalars are equal if they are written alike in a URL.
pub fn is_same(left: &Value, right: &Value) -> bool {
    left == right || codec::text(left).is_some_and(|text| Some(text) == codec::text(right))
}

impl Exchange<'_> {
    pub(super) fn sent(&self, at: &str) -> Option<Value> {
        pointer::get_set(&self.input, at)
    }

    /// Constants and elements decide between the steps of one operation, then the roles, then the moved values.
    fn rank(&self) -> impl Ord + use<> {
        let constants = self.step.constants.iter();
        let constants =
            constants.map(|(at, wanted)| self.sent(at).is_some_and(|sent| is_same(&sent, wanted)));
        let elements = self.step.element_keys.iter();
        let elements = elements.map(|key| self.sent(&key.sent).is_some());
        let (met, unmet) = count(constants.chain(elements));
        let moves = self.step.moves.iter();
        let (present, absent) = count(moves.map(|one| self.sent(&one.sent).is_some()));
        (
            unmet,
            Reverse(met),
            self.step.role,
            Reverse(present),
            absent,
        )
    }

    /// Whether the request's keys are those of `entry`. Only the object's own key must be in the request.
    pub(super) fn addresses(&self, entry: &Entry) -> bool {
        let is_own = |key: &Key| Some(&key.slot) == self.resource.identity.last();
        let mut keys = self.step.keys.iter();
        keys.all(
            |key| match (self.sent(&key.sent), stored(entry, &key.slot)) {
                (Some(sent), Some(stored)) => is_same(&sent, &stored),
                (None, Some(_)) => self.step.role == Role::List || !is_own(key),
                (_, None) => true,
            },
        )
    }

    /// The store keys of the objects that the request addresses.
    pub(super) fn find_all(&self, store: &Store) -> Vec<String> {
        let mut all = Vec::from_iter(store.objects.iter());
        all.retain(|(_, entry)| self.owns(entry) && self.addresses(entry));
        all.order_by_key(|(_, entry)| entry.serial);
        all.into_iter().map(|(key, _)| key.clone()).collect()
    }

    pub(super) fn find(&self, store: &Store) -> Option<String> {
        self.find_all(store).into_iter().next()
    }
}

/// How many of `results` are true, and how many false.
fn count(results: impl Iterator<Item = bool>) -> (usize, usize) {
    results.fold((0, 0), |(yes, no), result| match result {
        true => (yes + 1, no),
        false => (yes, no + 1),
    })
}

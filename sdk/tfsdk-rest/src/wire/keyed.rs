//! Handles bodies in which a property's name is a value, as in `{"tea": {...}}` for an object named `tea`. Pointers
//! have the step `{attribute}` for such a property, or in `unwraps` also `*`.
//!
//! While the provider works on a body, the property is named like the step itself, so that every pointer stays a plain
//! one. It gets its real name just before a request is sent, and the step's name as soon as a response arrives.

use crate::declaration::{Attribute, Operation, Told, Wire};
use crate::failure::Failure;
use crate::value::{member, pointer};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::placeholder;

/// The only member of an object, or the only element of an array.
const ONLY: &str = "*";

/// The pointers into a response that have such steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Keyed(Vec<Vec<Step>>);

#[derive(Clone, Debug)]
enum Step {
    Plain(String),
    /// The step, and the member's name if it is known.
    Named(String, Option<String>),
    Only,
    Each,
}

impl Keyed {
    /// `known` are objects with the attributes' values; the first that has one counts.
    pub(super) fn of(operation: &Operation, attributes: &[Attribute], known: &[&Value]) -> Self {
        let steps = |pointer: &str, is_envelope: bool| {
            let step = |step: &str| match placeholder::address(step) {
                Some(address) => Step::Named(step.to_owned(), name(address, known)),
                None if is_envelope && step == ONLY => Step::Only,
                None if step == ONLY => Step::Each,
                None => Step::Plain(pointer::unescape(step)),
            };
            Vec::from_iter(pointer.split('/').skip(1).map(step))
        };
        let envelope = || steps(&pointer::of(operation.unwraps), true);
        let told = match operation.told {
            Some(Told::Answer(at)) => *at,
            _ => "",
        };
        let whole = [operation.unwraps, told].into_iter();
        let whole =
            whole.filter(|one| is_keyed(one) || one.split('/').skip(1).any(|step| step == ONLY));
        let inner = attributes.iter().map(|one| one.wire.in_response());
        let inner = inner.chain(operation.among.iter().map(|(property, _)| *property));
        let inner = inner
            .filter(|one| is_keyed(one))
            .map(|one| [envelope(), steps(one, false)].concat());
        Self(whole.map(|one| steps(one, true)).chain(inner).collect())
    }

    /// Makes `*` each element, as in the response to a list.
    pub(crate) fn step_through_all(&mut self) {
        for step in self.0.iter_mut().flatten() {
            if matches!(step, Step::Only) {
                *step = Step::Each;
            }
        }
    }

    /// `body` with a copy of each such member under its step; `None` if it stays as it is.
    pub(crate) fn resolved(&self, body: &[u8]) -> Option<String> {
        self.0.first()?;
        let mut json = super::response::parse_quietly(body)?;
        for steps in &self.0 {
            alias(&mut json, steps);
        }
        Some(json.to_string())
    }
}

fn is_keyed(pointer: &str) -> bool {
    placeholder::in_pointer(pointer).next().is_some()
}

fn name(address: &str, known: &[&Value]) -> Option<String> {
    let in_object = |object: &Value| {
        let found = address
            .split('.')
            .try_fold(object, |value, step| match value.undynamic() {
                Value::List(elements) => elements.get(step.parse::<usize>().ok()?),
                value => Some(member(value, step)),
            });
        super::request::argument(found?)
    };
    known.iter().copied().find_map(in_object)
}

fn alias(json: &mut Json, steps: &[Step]) -> Option<()> {
    let (step, rest) = steps.split_first()?;
    let (alias_name, found) = match (step, &mut *json) {
        (Step::Only, Json::Array(elements)) if elements.len() == 1 => {
            let only = elements.pop()?;
            *json = Json::object();
            (ONLY, only)
        }
        (Step::Plain(index), Json::Array(elements)) if let Ok(index) = index.parse::<usize>() => {
            return alias(elements.get_mut(index)?, rest);
        }
        // The elements of a list, or of a projection.
        (_, Json::Array(elements)) => {
            let is_projection = matches!(step, Step::Each);
            let steps = if is_projection { rest } else { steps };
            for element in elements {
                alias(element, steps);
            }
            return None;
        }
        (Step::Each, Json::Object(members)) => {
            for member in members.values_mut() {
                alias(member, rest);
            }
            return None;
        }
        (Step::Plain(name), Json::Object(members)) => return alias(members.get_mut(name)?, rest),
        (Step::Named(step, Some(name)), Json::Object(members)) => {
            (step.as_str(), members.get(name)?.clone())
        }
        (Step::Only, Json::Object(members)) if members.contains_key(ONLY) => {
            return alias(members.get_mut(ONLY)?, rest);
        }
        (Step::Only, Json::Object(members)) => {
            let is_container = |one: &&Json| matches!(one, Json::Object(_) | Json::Array(_));
            let mut containers = members.values().filter(is_container);
            let only = containers.next().filter(|_| containers.next().is_none())?;
            (ONLY, only.clone())
        }
        _ => return None,
    };
    let at = format!("/{alias_name}");
    if json.pointer(&at).is_none() {
        json.insert(&at, found);
    }
    alias(json.pointer_mut(&at)?, rest)
}

/// The pointers into a request that have such steps.
pub(super) fn of_requests(attributes: &[Attribute]) -> impl Iterator<Item = String> {
    let keyed = attributes.iter().filter(|one| {
        let (Wire::Same(place) | Wire::Different(&[_, place])) = one.wire;
        is_keyed(place)
    });
    keyed.map(pointer::in_request)
}

/// Gives the members on the way to `places` their real names.
pub(super) fn name_members(
    body: &mut Json,
    places: impl IntoIterator<Item = String>,
    known: &[&Value],
) -> Result<(), Failure> {
    let mut members = Vec::new();
    for place in places.into_iter().filter(|one| is_keyed(one)) {
        for (at, _) in place.match_indices('/') {
            let step = place[at + 1..].split('/').next().unwrap_or_default();
            members.extend(
                placeholder::address(step).map(|one| (place[..at].to_owned(), one.to_owned())),
            );
        }
    }
    // Rename inner members first, while the pointers to them are still valid.
    members.order_by_key(|(outer, _)| std::cmp::Reverse(outer.len()));
    for (outer, address) in members {
        if let Some(Json::Object(all)) = body.pointer_mut(&outer)
            && let Some(member) = all.shift_remove(&format!("{{{address}}}"))
        {
            all.insert(required_name(&address, known)?, member);
        }
    }
    Ok(())
}

pub(super) fn required_name(address: &str, known: &[&Value]) -> Result<String, Failure> {
    name(address, known).ok_or_else(|| unnamed(address))
}

pub(super) fn unnamed(address: &str) -> Failure {
    Failure::new(format!(
        "The value of `{address}`, which names a property of the request body, is missing. Set it, \
         or import the object again if the state lacks it."
    ))
}

//! Interprets the responses for one test object: where it is in them, what its keys are, and what each write did.
//!
//! The object is recognised by its *tracers*: the distinct strings that were sent as its arguments, each containing the
//! object's unique *marker*.

mod keys;
mod writes;

pub use keys::is_distinct;
pub use writes::{DeleteResult, Effect};

use crate::call::Call;
use crate::document::{Family, Input};
use crate::log::{Observation, Purpose, Record, Response};
use crate::tree::{self, FIRST, Steps};
use serde_json::Value as Json;
use std::cmp::Reverse;
use std::collections::HashSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// A test object that the server has created, with its recorded requests.
#[derive(Clone, Copy)]
pub struct TestObject<'a> {
    pub family: &'a Family,
    pub record: &'a Record,
    pub creation: &'a Observation,
}

/// The test object as found in a response.
#[derive(Clone, Debug)]
pub struct FoundObject<'a> {
    /// Its path in the response.
    pub envelope: Steps,
    pub object: &'a Json,
}

/// A read or a list that returned the object.
#[derive(Clone, Debug)]
pub struct Reading<'a> {
    pub call: &'a Call,
    pub response: &'a Response,
    pub found: FoundObject<'a>,
    /// How many of the create's tracers the response has that the request did not send.
    pub shown: usize,
    /// The path of the object inside its list element, such as `entry` in `[{"entry": {…}}]`. Usually empty.
    pub row_wrapper: Steps,
}

impl Reading<'_> {
    /// The path of the list, if the object is one of its elements.
    pub fn list(&self) -> Option<&[String]> {
        let (_, list) = self.found.envelope.split_last()?;
        self.call.key.is_none().then_some(list)
    }
}

impl<'a> TestObject<'a> {
    pub fn of(family: &'a Family, record: &'a Record) -> Option<Self> {
        let creation = record.creation()?;
        Some(Self {
            family,
            record,
            creation,
        })
    }

    /// The create request.
    pub fn sent(&self) -> &'a Json {
        &self.creation.call.request
    }

    pub fn is_tracer(&self, value: &Json) -> bool {
        value.is_string() && tree::mentions(value, &self.record.marker)
    }

    /// The tracers in `value`, with their paths.
    pub fn tracers<'v>(&self, value: &'v Json) -> Vec<(Steps, &'v Json)> {
        let mut all = tree::leaves(value);
        all.retain(|(_, one)| self.is_tracer(one));
        all
    }

    /// Finds the object in a response: among the JSON objects that contain all its tracers and `key`, the one with most
    /// of the create's properties, and then the innermost.
    pub fn find_object(&self, body: &'a Json, key: Option<&Json>) -> Option<FoundObject<'a>> {
        let tracers = self.tracers(body);
        let (first, _) = tracers.iter().max_by_key(|(steps, _)| steps.len())?;
        // A link only contains a tracer, and is not one of the object's values.
        let was_sent = tree::among(self.sent());
        let sent = tracers
            .iter()
            .map(|(_, one)| *one)
            .filter(|one| was_sent(one));
        let anchors = Vec::from_iter(sent.chain(key.filter(|key| tree::among(body)(key))));
        let ancestors = tracers.iter().map(|(steps, _)| steps).chain([first]);
        let mut seen = HashSet::new();
        let ancestors = ancestors.flat_map(|steps| (0..steps.len()).map(|end| &steps[..end]));
        let ancestors = Vec::from_iter(ancestors.rev().filter(|steps| seen.insert(*steps)));
        let containers = ancestors.into_iter().rev().filter(|steps| {
            let node = tree::get(body, steps);
            node.is_object() && anchors.iter().copied().all(tree::among(node))
        });
        let mut envelope = containers
            .max_by_key(|steps| (self.argument_count(tree::get(body, steps)), steps.len()))?
            .to_vec();
        envelope.extend(
            self.member_beside_name(tree::get(body, &envelope))
                .filter(|_| !envelope.is_empty()),
        );
        let object = tree::get(body, &envelope);
        Some(FoundObject { envelope, object })
    }

    /// How many of the node's members are named like arguments of the create.
    fn argument_count(&self, node: &Json) -> usize {
        let inputs = &self.family.create.inputs;
        let object_path = self.family.create.content();
        let first_step = |input: &Input| {
            let own = input.steps.strip_prefix(&object_path[..]);
            Some(fold(own.unwrap_or(&input.steps[1..]).first()?))
        };
        let arguments: HashSet<String> = inputs.iter().filter_map(first_step).collect();
        let names = node.as_object().into_iter().flatten();
        names
            .filter(|(name, _)| arguments.contains(&fold(name)))
            .count()
    }

    /// In a pair such as `{"name": …, "config": {…}}`, the member that holds the object, if the other repeats a name
    /// from the create's path or query.
    fn member_beside_name(&self, node: &Json) -> Option<String> {
        let members = node.as_object().filter(|all| all.len() == 2)?;
        let is_name = |(steps, value): &(Steps, &Json)| {
            steps[0] != crate::document::BODY && members.values().any(|one| one == *value)
        };
        let (name, _) = members
            .iter()
            .find(|(_, one)| one.is_object() && self.argument_count(one) > 0)?;
        self.tracers(self.sent())
            .iter()
            .any(is_name)
            .then(|| name.clone())
    }

    /// Finds the test object in the response to a read or a list.
    pub fn reading(&self, call: &'a Call, response: &'a Response) -> Option<Reading<'a>> {
        let body = response.is_success().then_some(&response.body)?;
        let found = match call.key() {
            None => self.element(body)?,
            Some(key) => (self.find_object(body, Some(&key.value)))
                .or_else(|| self.object_without_tracers(call, body))
                .filter(|one| is_alone(body, &one.envelope))?,
        };
        let (is_shown, is_asked) = (tree::among(found.object), tree::among(&call.request));
        let is_new = |(_, tracer): &&(Steps, &Json)| is_shown(tracer) && !is_asked(tracer);
        let shown = self.tracers(self.sent()).iter().filter(is_new).count();
        Some(Reading {
            call,
            response,
            found,
            shown,
            row_wrapper: Steps::new(),
        })
    }

    /// Narrows a list element to the inner object that has the key and the arguments, if there is one.
    pub fn unwrap_row(&self, reading: &mut Reading<'a>, key: &Json) {
        if reading.list().is_some()
            && let Some(inner) = self.wrapped_object(reading.found.object, Some(key))
        {
            reading.found.object = inner.object;
            reading.row_wrapper = inner.envelope;
        }
    }

    /// The object that `row` wraps, as `{"score": 1, "entry": {"id": 7, "name": "…"}}` wraps `entry`.
    fn wrapped_object(&self, row: &'a Json, key: Option<&Json>) -> Option<FoundObject<'a>> {
        let inner = self.find_object(row, key)?;
        let has_the_arguments = self.argument_count(inner.object) > self.argument_count(row);
        (has_the_arguments && is_alone(row, &inner.envelope)).then_some(inner)
    }

    /// The only element of a list that has the marker.
    fn element(&self, body: &'a Json) -> Option<FoundObject<'a>> {
        let place = |(steps, _): &(Steps, &Json)| {
            let mut starts = (1..=steps.len()).map(|end| &steps[..end]);
            let is_element =
                |start: &&[String]| tree::get(body, &start[..start.len() - 1]).is_array();
            starts.find(is_element).map(<[String]>::to_vec)
        };
        let mut places = Vec::from_iter(self.tracers(body).iter().filter_map(place));
        places.retain(|steps| tree::get(body, steps).is_object());
        let count = |steps: &&Steps| places.iter().filter(|other| other == steps).count();
        let envelope = places.iter().max_by_key(count)?.clone();
        let is_sibling = |other: &Steps| {
            *other != envelope && other.starts_with(&envelope[..envelope.len() - 1])
        };
        let object = tree::get(body, &envelope);
        (!places.iter().any(is_sibling)).then_some(FoundObject { envelope, object })
    }

    /// Accepts a response without tracers as the object, if its key is a tracer and an unused key got an error.
    fn object_without_tracers(&self, call: &Call, body: &'a Json) -> Option<FoundObject<'a>> {
        let mut unused = self.record.all(Purpose::Unused);
        let is_refused = unused.any(|one| {
            one.call.operation.index == call.operation.index && one.response.status >= 400
        });
        let members = body
            .as_object()
            .filter(|_| is_refused && call.key().is_some_and(|key| self.is_tracer(&key.value)))?;
        let inner = members
            .iter()
            .max_by_key(|(_, one)| self.argument_count(one));
        let inner = inner.filter(|(_, one)| self.argument_count(one) > self.argument_count(body));
        Some(FoundObject {
            envelope: Vec::from_iter(inner.map(|(name, _)| name.clone())),
            object: inner.map_or(body, |(_, one)| one),
        })
    }

    /// All reads and lists that have shown the new object, the best first.
    pub fn readings(&self) -> Vec<Reading<'a>> {
        let found = self.record.all(Purpose::Find);
        let mut all =
            Vec::from_iter(found.filter_map(|one| self.reading(&one.call, &one.response)));
        // A key that is a tracer counts as returned: a list has to repeat it, but a read by that key need not.
        let shown = |one: &Reading| {
            one.shown + usize::from(one.call.key().is_some_and(|key| self.is_tracer(&key.value)))
        };
        let most = all.iter().map(shown).max().unwrap_or(0);
        all.order_by_key(|one| {
            (
                2 * shown(one) < most,
                one.call.key.is_none(),
                !self.family.prefers(&one.call.operation),
                Reverse(shown(one)),
            )
        });
        all
    }
}

/// Whether each list on the path has one element, so that the path does not depend on other objects.
fn is_alone(body: &Json, envelope: &[String]) -> bool {
    (0..envelope.len()).all(|end| {
        let list = tree::get(body, &envelope[..end]).as_array();
        list.is_none_or(|all| all.len() == 1 && envelope[end] == FIRST)
    })
}

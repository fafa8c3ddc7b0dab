//! Collects the values that may be the test object's key (its id or name), from the create's request, response and
//! headers and from reads, and decides which are safe to use in a write. A *tracer* is a test value unique to the
//! object.

use super::TestObject;
use crate::call::{Key, Origin};
use crate::document::{BODY, Input, Kind};
use crate::log::{Observation, Purpose};
use crate::tree::{self, Steps};
use serde_json::Value as Json;
use tfsdk_conventions::fold;

/// How many further keys are taken from one source, after the best.
const MOST_OTHERS: usize = 3;
/// A shorter value could be the id of any other object too.
const SHORTEST_DISTINCT: usize = 12;

impl TestObject<'_> {
    /// All possible keys, each value once with its earliest origin.
    pub fn keys(&self) -> Vec<Key> {
        let (response, readings) = (&self.creation.response, self.readings());
        let mut all = self.sent_keys();
        match self.find_object(&response.body, None) {
            Some(found) => {
                all.extend(self.keys_in(found.object, |_| Origin::Returned));
                // The id may stand beside the object.
                all.extend(self.keys_in(&response.body, Origin::Told));
            }
            None => all.extend(self.keys_in_acknowledgement(&response.body)),
        }
        all.extend(self.header_keys());
        for reading in &readings {
            let shown = self.keys_in(reading.found.object, |_| Origin::Shown);
            all.extend(
                shown
                    .into_iter()
                    .map(|key| self.with_place_in_creation(key)),
            );
        }
        let mut distinct = Vec::<Key>::new();
        for mut key in all {
            if distinct
                .iter()
                .all(|one| !tree::is_same(&one.value, &key.value))
            {
                let shown = readings
                    .iter()
                    .find_map(|one| self.path_of(&key.value, one.found.object));
                if let (Some(steps), false) = (shown, matches!(key.origin, Origin::Sent(_))) {
                    tree::name(&steps).clone_into(&mut key.name);
                }
                distinct.push(key);
            }
        }
        distinct
    }

    /// Changes the origin of a key from a read, if the create's response has it too.
    fn with_place_in_creation(&self, mut key: Key) -> Key {
        let mut all = tree::leaves(&self.creation.response.body).into_iter();
        let same = all.find(|(steps, one)| **one == key.value && tree::name(steps) == key.name);
        key.origin = same.map_or(key.origin, |(steps, _)| Origin::Told(steps));
        key
    }

    /// The path of `value` in `object`. A short value counts only under the name of an id.
    pub fn path_of(&self, value: &Json, object: &Json) -> Option<Steps> {
        let id_parent = self.id_parent(object);
        let mut all = tree::leaves(object);
        all.retain(|(steps, one)| {
            tree::is_same(one, value)
                && (is_distinct(one) || self.is_tracer(one) || self.is_own_id(steps, &id_parent))
        });
        let best = all.into_iter().min_by_key(|(steps, _)| {
            (
                steps.len(),
                !self.is_own_id(steps, &id_parent),
                tree::name(steps) != "id",
            )
        });
        best.map(|(steps, _)| steps)
    }

    /// The path of the JSON object whose `id` is the test object's. It is empty, unless `object` is a row that wraps
    /// the test object and has no id of its own.
    fn id_parent(&self, object: &Json) -> Steps {
        let mut names = object.as_object().into_iter().flatten();
        if !self.family.unwraps_rows || names.any(|(name, _)| self.family.is_key_name(&fold(name)))
        {
            return Steps::new();
        }
        let inner = self.wrapped_object(object, None);
        inner.map(|one| one.envelope).unwrap_or_default()
    }

    fn is_own_id(&self, steps: &[String], id_parent: &[String]) -> bool {
        matches!(steps.strip_prefix(id_parent), Some([name]) if self.family.is_key_name(&fold(name)))
    }

    /// Whether a write with `key` in `input` cannot reach another object. A short key such as `7` may be this object's
    /// number and another object's id. So it is safe only if a read found the object by it or its name matches the
    /// input's, and no read contradicts that.
    pub fn is_safe(&self, input: &Input, key: &Key) -> bool {
        let stem = |name: &str| self.family.stem(&fold(name));
        let reads = self.record.all(Purpose::Find);
        let mut reads = reads.filter_map(|one| {
            Some((
                one,
                one.call
                    .key
                    .as_ref()
                    .filter(|(_, own)| own.value == key.value)?,
            ))
        });
        let found_object = |read: &Observation| self.reading(&read.call, &read.response).is_some();
        let is_alike = |place: &Steps| stem(tree::name(&place[1..])) == stem(&input.name);
        let is_refuted = reads.clone().any(|(read, (place, _))| {
            !found_object(read) && (is_alike(place) || read.response.is_success())
        });
        self.is_tracer(&key.value)
            || is_distinct(&key.value)
            || !is_refuted
                && (self.is_named_like(input, key) || reads.any(|(read, _)| found_object(read)))
    }

    /// The tracers of the create request that may be a key: those that are required or named like one.
    fn sent_keys(&self) -> Vec<Key> {
        let is_required = |steps: &Steps| {
            let mut inputs = self.family.create.inputs.iter();
            inputs.any(|one| one.steps == *steps && one.is_required)
        };
        let mut all = self.tracers(self.sent());
        all.retain(|(steps, _)| {
            let is_named = self.family.may_name_key(&fold(tree::name(steps)));
            is_named || is_required(steps) && steps.last().is_some_and(|last| last != tree::FIRST)
        });
        // A name in both the path and the body is the body's argument.
        all.sort_by_key(|(steps, _)| {
            (
                !self.family.may_name_key(&fold(tree::name(steps))),
                steps[0] != BODY,
            )
        });
        keys(all, Origin::Sent)
    }

    /// The ids in `object`, and other distinctive values that the server generated for it.
    fn keys_in(&self, object: &Json, origin: impl Fn(Steps) -> Origin) -> Vec<Key> {
        let (sent, id_parent) = (tree::leaves(self.sent()), self.id_parent(object));
        let mut all = tree::leaves(object);
        all.retain(|(steps, value)| {
            let is_named = self.family.may_name_key(&fold(tree::name(steps)));
            let is_generated = (is_distinct(value) || self.is_tracer(value))
                && sent.iter().all(|(_, one)| !tree::is_same(one, value));
            let is_word = tree::text(value).is_some_and(|text| !text.contains([' ', '/', ':']));
            is_word
                && (self.is_own_id(steps, &id_parent)
                    || is_generated && (steps.len() == 1 || steps.len() == 2 && is_named))
        });
        all.sort_by_key(|(steps, _)| {
            (
                !self.is_own_id(steps, &id_parent),
                !self.family.may_name_key(&fold(tree::name(steps))),
            )
        });
        keys(all, origin)
    }

    /// The possible ids in a create response that does not contain the object: any one-word value.
    fn keys_in_acknowledgement(&self, body: &Json) -> Vec<Key> {
        let mut all = tree::leaves(body);
        all.retain(|(_, value)| tree::text(value).is_some_and(|text| !text.contains([' ', '/'])));
        all.sort_by_key(|(steps, _)| !self.family.may_name_key(&fold(tree::name(steps))));
        keys(all, Origin::Told)
    }

    pub fn header_keys(&self) -> impl Iterator<Item = Key> {
        let headers = self.creation.response.headers.iter();
        headers.filter_map(|(name, value)| {
            Some(Key {
                value: value.trim_end_matches('/').rsplit('/').next()?.into(),
                name: String::new(),
                origin: Origin::Header(name.clone()),
            })
        })
    }

    /// Whether the input is named like the key: `pet_name` like `name`, and `pet` like any id.
    pub fn is_named_like(&self, input: &Input, key: &Key) -> bool {
        let family = self.family;
        let (own, other) = (input.name.clone(), fold(&key.name));
        let is_id = |name: &str| family.names_id(name);
        family.stem(&own) == family.stem(&other)
            || is_id(&own) && is_id(&other) && !matches!(key.origin, Origin::Sent(_))
    }

    /// The keys that the input can take, the likeliest first.
    pub fn keys_for(&self, input: &Input) -> Vec<Key> {
        let mut all = self.keys();
        let is_number =
            |key: &Key| tree::text(&key.value).is_some_and(|text| text.parse::<u64>().is_ok());
        all.retain(|key| is_number(key) || !matches!(input.kind, Kind::Integer(_)));
        let rank = |key: &Key| {
            let is_id =
                !matches!(key.origin, Origin::Sent(_)) && self.family.names_id(&fold(&key.name));
            (!self.is_named_like(input, key), !is_id)
        };
        all.sort_by_key(rank);
        all
    }
}

/// Whether `value` is too long to be another object's key by chance.
pub fn is_distinct(value: &Json) -> bool {
    tree::text(value).is_some_and(|text| text.len() >= SHORTEST_DISTINCT)
}

fn keys(values: Vec<(Steps, &Json)>, origin: impl Fn(Steps) -> Origin) -> Vec<Key> {
    let key = |(steps, value): (Steps, &Json)| Key {
        value: value.clone(),
        name: tree::name(&steps).to_owned(),
        origin: origin(steps),
    };
    values.into_iter().take(1 + MOST_OTHERS).map(key).collect()
}

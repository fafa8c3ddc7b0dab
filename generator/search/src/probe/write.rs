//! Tries the candidate updates and deletes on the test object, only with keys that are proven to be its own, and reads
//! it back after each. A *tracer* is a test value that contains the object's unique marker.

use super::create::tracer;
use super::{Prober, Proof, Server, pauses};
use crate::call::{Call, Key, Origin};
use crate::document::{BODY, Input, Kind, Operation};
use crate::log::Purpose;
use crate::observe::{DeleteResult, Reading, TestObject, is_distinct};
use crate::tree::{self, Steps};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// How long a read may take to show an accepted update, and a delete.
const LAG: Duration = Duration::from_secs(1);
const DELETE_LAG: Duration = Duration::from_secs(4);
const MAX_UPDATES: usize = 12;
const MAX_KEYS: usize = 3;

/// The values that an update changes.
#[derive(Clone, Copy, PartialEq)]
enum Change {
    Strings,
    Others,
}

impl<S: Server> Prober<'_, S> {
    /// Tries each candidate update, with one key after another until a read shows the change.
    pub(super) async fn update(&mut self) -> Option<()> {
        for operation in self.family.updates.iter().take(MAX_UPDATES) {
            'keys: for (key, proof) in self.proven_keys(operation)? {
                for change in [Change::Strings, Change::Others] {
                    let Some(call) = self.update_request(operation, key.clone(), change) else {
                        continue;
                    };
                    let response = self.server.update(&call, &proof).await;
                    if self.check(Purpose::Update, call, response).await? {
                        break 'keys;
                    }
                }
            }
        }
        Some(())
    }

    /// Tries each candidate delete with each key, until a read shows that the object is gone.
    pub(super) async fn delete(&mut self) -> Option<()> {
        for operation in &self.family.deletes {
            for (key, proof) in self.proven_keys(operation)? {
                let call = Call::new(self.family, operation, self.subject()?.sent(), Some(key));
                let response = self.server.delete(&call, &proof).await;
                if self.check(Purpose::Delete, call, response).await? {
                    return Some(());
                }
            }
        }
        None
    }

    /// The keys to try for a write, each with the read that proves it to be the test object's.
    fn proven_keys(&self, operation: &Operation) -> Option<Vec<((Steps, Key), Proof)>> {
        let subject = self.subject()?;
        let readings = subject.readings();
        let found_by =
            |one: &Reading, key: &Key| one.call.key().is_some_and(|own| own.value == key.value);
        // A server may ignore an id that its document requires.
        let is_used = |key: &Key| {
            let mut all = readings.iter();
            all.any(|one| {
                found_by(one, key) || subject.path_of(&key.value, one.found.object).is_some()
            })
        };
        let is_ignored = |input: &&Input| {
            let sent = tree::get(subject.sent(), &input.steps);
            operation.index == self.family.create.index
                && !subject
                    .keys()
                    .iter()
                    .any(|key| key.value == *sent && is_used(key))
        };
        let input = self
            .family
            .key_inputs(operation)
            .into_iter()
            .min_by_key(is_ignored)?;
        let mut keys = subject.keys_for(input);
        let is_read = |key: &Key| readings.iter().any(|one| found_by(one, key));
        let is_upsert = operation.index == self.family.create.index;
        // With any other value, a `PUT` may create a second object.
        keys.retain(|key| match &key.origin {
            _ if is_upsert => tree::get(subject.sent(), &input.steps) == &key.value,
            _ if subject.is_named_like(input, key) => true,
            _ if !input.is_required => self.family.stem(&input.name).is_empty(),
            Origin::Sent(_) if !readings.iter().any(|one| one.call.key.is_some()) => true,
            _ => is_read(key) || self.family.names_id(&fold(&key.name)),
        });
        keys.retain(|key| subject.is_safe(input, key));
        keys.order_by_key(|key| (!subject.is_named_like(input, key), !is_read(key)));
        let proven = |key: Key| {
            let shows = |one: &&Reading| subject.path_of(&key.value, one.found.object).is_some();
            let reading = (readings.iter().find(|one| found_by(one, &key)))
                .or_else(|| readings.iter().find(shows))
                .or(readings
                    .first()
                    .filter(|_| subject.is_tracer(&key.value) || is_returned(&subject, &key)))?;
            let proof = Proof {
                lacks_key: !subject.is_tracer(&key.value)
                    && !found_by(reading, &key)
                    && !shows(&reading),
                call: reading.call.clone(),
                envelope: reading.list().unwrap_or(&reading.found.envelope).to_vec(),
            };
            Some(((input.steps.clone(), key), proof))
        };
        Some(keys.into_iter().filter_map(proven).take(MAX_KEYS).collect())
    }

    /// Records a write, and reads until its effect shows. Returns whether it worked; `None` if the object is lost.
    async fn check(
        &mut self,
        purpose: Purpose,
        call: Call,
        response: crate::Response,
    ) -> Option<bool> {
        let read = self.subject()?.readings().first()?.call.clone();
        let is_accepted = response.is_success();
        self.record_call(purpose, call, response);
        if !is_accepted {
            return Some(false);
        }
        let mut pauses = pauses(if purpose == Purpose::Delete {
            DELETE_LAG
        } else {
            LAG
        });
        let mut earlier = None;
        loop {
            self.read(Purpose::Check, read.clone()).await;
            let subject = self.subject()?;
            let effect = subject.effects(purpose).pop()?;
            let has_worked = match (purpose, subject.delete_result(&effect)) {
                (Purpose::Delete, DeleteResult::Gone) => true,
                // A change that two reads show is a soft delete, not an intermediate state.
                (Purpose::Delete, ending @ DeleteResult::Marked(_)) => {
                    earlier.replace(ending.clone()) == Some(ending)
                }
                (Purpose::Delete, _) => false,
                _ if effect.after.is_none() => return None,
                _ => {
                    !subject.stored(&effect).is_empty()
                        || !has_new_values(&subject, &effect.write.call.request, effect.before)
                }
            };
            match pauses.next() {
                Some(pause) if !has_worked => self.server.wait(pause).await.then_some(())?,
                _ => return Some(has_worked),
            }
        }
    }

    /// An update request with the object's values, some of them changed; `None` if it would test nothing new.
    fn update_request(
        &self,
        operation: &Operation,
        key: (Steps, Key),
        change: Change,
    ) -> Option<Call> {
        let subject = self.subject()?;
        let object = subject.readings().first()?.found.object;
        let mut call = Call::new(self.family, operation, subject.sent(), Some(key.clone()));
        if operation.index == self.family.create.index {
            call.request = subject.sent().clone();
        }
        let (leaves, keys) = (tree::leaves(object), identifying_values(&subject));
        let is_identifying = |input: &Input, value: &Json| {
            keys.contains(value) || self.family.may_name_key(&input.name)
        };
        let mut has_changed = false;
        for (number, input) in operation
            .body()
            .enumerate()
            .filter(|(_, one)| one.steps != key.0)
        {
            let source = self.family.source_of(operation, input);
            let sent = source.map_or(&Json::Null, |own| tree::get(subject.sent(), own.property()));
            let shown = leaves
                .iter()
                .find(|(steps, _)| fold(tree::name(steps)) == input.name);
            let shown = shown.map_or(&Json::Null, |(_, value)| *value);
            match () {
                () if !sent.is_null()
                    && source.is_some_and(|own| {
                        own.kind == input.kind && own.steps.last() == input.steps.last()
                    }) =>
                {
                    tree::put(&mut call.request, input.property(), sent.clone());
                }
                () if input.is_required && !shown.is_null() => {
                    tree::put(&mut call.request, &input.steps, shown.clone())
                }
                () => {}
            }
            let is_near = input.parent() == operation.main_object() || input.parent() == [BODY];
            let current = tree::get(&call.request, &input.steps);
            let new = match change {
                _ if source.is_none() || is_identifying(input, current) => None,
                Change::Strings if subject.is_tracer(current) => self.next_tracer(current),
                _ if !is_near || !self.server.may_set(tree::name(&input.steps)) => None,
                Change::Strings
                    if current.is_null() && subject.tracers(subject.sent()).len() < 2 =>
                {
                    tracer(input, number, &self.record.marker)
                }
                Change::Others if !has_changed => other_value(input, shown),
                _ => None,
            };
            if let Some(value) = new {
                tree::put(&mut call.request, &input.steps, value);
                has_changed = true;
            }
        }
        // If there is no value to change, one unchanged request still shows that the server accepts the update.
        let is_no_op = change == Change::Others
            && (self.family.is_plain_update(operation)
                || operation.index == self.family.create.index)
            && !self
                .record
                .all(Purpose::Update)
                .any(|one| one.call.operation.index == operation.index);
        (has_changed || is_no_op).then_some(call)
    }

    /// A tracer in the style of `current` that no update has sent.
    fn next_tracer(&self, current: &Json) -> Option<Json> {
        let (marker, text) = (&self.record.marker, current.as_str()?);
        let letter = char::from(b'a' + (self.record.all(Purpose::Update).count() % 26) as u8);
        text.contains(marker)
            .then(|| text.replace(marker, &format!("{marker}{letter}")).into())
    }
}

/// The values that address the object, which an update must not change.
fn identifying_values(subject: &TestObject) -> Vec<Json> {
    let mut keys = subject.keys();
    keys.truncate(1);
    let readings = subject.readings();
    keys.extend(readings.iter().filter_map(|one| one.call.key().cloned()));
    keys.into_iter().map(|key| key.value).collect()
}

/// Whether the create has returned the key together with the marker.
fn is_returned(subject: &TestObject, key: &Key) -> bool {
    key.origin == Origin::Returned
        && is_distinct(&key.value)
        && subject.family.names_id(&fold(&key.name))
}

/// Whether a request has a value in its body that the object lacks.
fn has_new_values(subject: &TestObject, request: &Json, object: &Json) -> bool {
    let known = [tree::leaves(object), tree::leaves(subject.sent())].concat();
    let is_new = |(steps, value): &(Steps, &Json)| {
        !known.iter().any(|(own, other)| {
            other == value
                && (value.is_string() || fold(tree::name(own)) == fold(tree::name(steps)))
        })
    };
    tree::leaves(&request[BODY]).iter().any(is_new)
}

/// A choice or a number that differs from `current`. No flag is turned off, because that may hide the object.
fn other_value(input: &Input, current: &Json) -> Option<Json> {
    match &input.kind {
        Kind::Choice(all) => all
            .iter()
            .rfind(|one| *one != current && **one != false)
            .cloned(),
        // A number that the object lacks may be the id of another one.
        Kind::Integer(least) if current.is_number() => {
            Some(least.saturating_add(i64::from(*current == *least)).into())
        }
        _ => None,
    }
}

//! Looks for the new test object: tries each candidate list, and each read with every value that may be its key.

use super::{Prober, Server, pauses};
use crate::call::Call;
use crate::document::{Operation, PATH};
use crate::log::Purpose;
use crate::tree;
use std::time::Duration;

/// How long a new object may be missing from every read.
const LAG: Duration = Duration::from_secs(3);
const MAX_READS: usize = 8;
const MAX_KEY_INPUTS: usize = 2;

impl<S: Server> Prober<'_, S> {
    /// Tries all reads, with retries, until one returns the object.
    pub(super) async fn find(&mut self) -> Option<()> {
        let mut pauses = pauses(LAG);
        loop {
            let first = self.record.observations.len();
            // A list may show the key that a read needs.
            for operation in self.family.reads.iter().take(MAX_READS) {
                if self.family.may_list(operation) {
                    let call = Call::new(self.family, operation, self.subject()?.sent(), None);
                    self.read(Purpose::Find, call).await;
                }
            }
            for operation in self.family.reads.iter().take(MAX_READS) {
                self.find_by_keys(operation).await;
            }
            if !self.subject()?.readings().is_empty() {
                return Some(());
            }
            self.server.wait(pauses.next()?).await.then_some(())?;
            self.record.observations.truncate(first);
        }
    }

    /// Sends `operation` with each value that may be the object's key, and logs the responses.
    async fn find_by_keys(&mut self, operation: &Operation) -> Option<()> {
        let subject = self.subject()?;
        // A server may ignore a filter, so an operation that lists the object stays a list.
        if subject
            .readings()
            .iter()
            .any(|one| one.call.operation.index == operation.index)
        {
            return None;
        }
        let inputs = self
            .family
            .key_inputs(operation)
            .into_iter()
            .take(MAX_KEY_INPUTS);
        let keyed = inputs.flat_map(|input| {
            let keys = subject.keys_for(input).into_iter();
            keys.map(|key| {
                Call::new(
                    self.family,
                    operation,
                    subject.sent(),
                    Some((input.steps.clone(), key)),
                )
            })
        });
        for call in Vec::from_iter(keyed) {
            self.read(Purpose::Find, call.clone()).await;
            let response = &self.record.observations.last()?.response;
            let subject = self.subject()?;
            if response.is_success()
                && subject.tracers(&response.body).is_empty()
                && let Some(unused) = self.with_unused_key(call)
            {
                self.read(Purpose::Unused, unused).await;
            }
        }
        Some(())
    }

    /// The same read with a key that no object has, to see whether the server rejects it.
    fn with_unused_key(&self, mut call: Call) -> Option<Call> {
        let (steps, key) = call.key.as_mut()?;
        let (marker, text) = (&self.record.marker, key.value.as_str()?);
        let end = text.to_ascii_lowercase().find(marker)? + marker.len();
        let letter = &text[end - 1..end];
        key.value = format!("{}{letter}{}", &text[..end], &text[end..]).into();
        tree::put(&mut call.request, steps, key.value.clone());
        Some(call)
    }

    /// Sends the read without its key, to compare a general error with the error for a missing object.
    pub(super) async fn read_invalid(&mut self) -> Option<()> {
        let (deletion, _) = self.subject()?.deletion()?;
        let is_unusual = !matches!(deletion.check.response.status, 200..300 | 404 | 410);
        let mut call = deletion.check.call.clone();
        let (steps, _) = call
            .key
            .take()
            .filter(|(steps, _)| is_unusual && steps[0] != PATH)?;
        tree::remove(&mut call.request, &steps[..2.min(steps.len())]);
        self.read(Purpose::Invalid, call).await;
        Some(())
    }
}

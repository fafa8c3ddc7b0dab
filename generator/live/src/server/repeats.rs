//! Spares the provider a read that would only repeat an earlier one: it gets the server's earlier response, byte for byte.
//!
//! That needs three things.
//!
//! - The worker has sent no write since, to any object. The first read after a write always reaches the server.
//! - It is no poll. So a response serves each Terraform command once, and a wait only after the same has once been in vain.
//!   A 404 after a delete, and the read before a write, serve until the provider pauses.
//! - The server is *steady*: after each value that the latest write had, two reads have once returned the same, in
//!   this type or in three others. If
//!   two ever differ, as with a lag or a background job, the worker sends all its reads.
//!
//! The ownership check takes nothing from here, and a response from here proves no ownership.

use super::reuse::{has_headers, is_same};
use super::{Exchange, Object, Server, State};
use crate::body;
use gen_search::tree;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::{HttpRequest, HttpResponse};

/// The longest time that is added to the pause between two polls.
const LONGEST_DELAY: Duration = Duration::from_secs(1);

/// From this many types on, a steady value counts as steady in all.
const STEADY_IN: usize = 3;

/// The type of a write, its method with the JSON pointer of a value in it, and whether that is empty.
type WrittenValue = (String, String, bool);

/// What all workers have learnt from repeated reads.
#[derive(Default)]
pub(super) struct Steadiness {
    /// The types in which two reads after the value were equal, by the value without its type.
    types_by_value: BTreeMap<(String, bool), BTreeSet<String>>,
    /// The types in which that was so after any value.
    steady_types: BTreeSet<String>,
    /// Those in which two reads of a test object have differed.
    unsteady_types: BTreeSet<String>,
}

impl Steadiness {
    fn note_steady(&mut self, written: &BTreeSet<WrittenValue>) {
        for (type_name, place, is_empty) in written {
            let types = self.types_by_value.entry((place.clone(), *is_empty));
            types.or_default().insert(type_name.clone());
            self.steady_types.insert(type_name.clone());
        }
    }

    /// A type has to show once that its own reads are steady at all.
    fn is_steady(&self, (type_name, place, is_empty): &WrittenValue) -> bool {
        let types = self.types_by_value.get(&(place.clone(), *is_empty));
        self.steady_types.contains(type_name)
            && !self.unsteady_types.contains(type_name)
            && types.is_some_and(|types| types.contains(type_name) || types.len() >= STEADY_IN)
    }
}

#[derive(Default)]
pub(super) struct Repeats {
    /// Since the latest write.
    reads: Vec<Read>,
    /// The values of that write.
    written: BTreeSet<WrittenValue>,
    /// Whether it was a `DELETE`.
    has_deleted: bool,
    /// The values after which the provider has waited, and no read has changed.
    unchanged: BTreeSet<WrittenValue>,
    is_unsteady: bool,
    /// How many reads the current command has repeated since its latest write.
    repetitions: u32,
    /// Whether the provider has a resource that polls after a write.
    pub polls: bool,
}

struct Read {
    request: HttpRequest,
    response: HttpResponse,
    /// Whether the current command may still take it.
    is_offered: bool,
    /// Whether it may do so again, as for an ETag and then for the values. That holds until its first write or pause.
    stays_offered: bool,
}

impl Repeats {
    fn note_write(&mut self, type_name: &str, write: &HttpRequest) {
        self.reads.clear();
        self.repetitions = 0;
        self.has_deleted = write.method == Method::Delete;

        let sent = super::form::fields(&write.body);
        let values = tree::leaves(&sent).into_iter();
        let values = values.map(|(mut keys, value)| {
            // A further element of a list is no new kind of value.
            keys.retain(|key| key.parse::<usize>().is_err());
            (tree::pointer(&keys), body::is_empty(value))
        });
        self.written = values
            .chain([(String::new(), true)])
            .map(|(pointer, is_empty)| {
                (
                    type_name.to_owned(),
                    format!("{:?} {pointer}", write.method),
                    is_empty,
                )
            })
            .collect();
    }

    /// `is_own` if it reads a single test object. A list also changes through the objects of others.
    fn note_read(
        &mut self,
        (request, response): (&HttpRequest, &HttpResponse),
        is_own: bool,
        steadiness: &mut Steadiness,
    ) {
        let is_first = self.reads.is_empty();
        if let Some(at) = self
            .reads
            .iter()
            .position(|read| is_same(&read.request, request))
        {
            self.repetitions += 1;
            let earlier = self.reads.remove(at);
            if earlier.response.status == response.status && earlier.response.body == response.body
            {
                steadiness.note_steady(&self.written);
            } else if is_own {
                self.is_unsteady = true;
                let types = self.written.iter().map(|(type_name, ..)| type_name.clone());
                steadiness.unsteady_types.extend(types);
            }
        }

        // An update may read its object twice, to check different things.
        let is_offered = is_own && is_first && !self.polls;
        self.reads.push(Read {
            request: request.clone(),
            response: response.clone(),
            is_offered,
            stays_offered: false,
        });
    }

    pub fn latest_response(&self) -> Option<HttpResponse> {
        Some(self.reads.last()?.response.clone())
    }

    pub fn note_wait_without_change(&mut self) {
        self.unchanged.extend(self.written.iter().cloned());
    }

    /// The provider is about to repeat a read that may have lagged.
    pub fn note_pause(&mut self) {
        let is_in_vain = !self.written.is_empty() && self.written.is_subset(&self.unchanged);
        for read in &mut self.reads {
            read.is_offered = is_in_vain && read.response.status == 200;
            read.stays_offered = false;
        }
    }

    fn take(&mut self, request: &HttpRequest, steadiness: &Steadiness) -> Option<HttpResponse> {
        if self.is_unsteady || !self.written.iter().all(|one| steadiness.is_steady(one)) {
            return None;
        }
        let read = self.reads.iter_mut().find(|read| {
            is_same(&read.request, request)
                && has_headers(&read.request, request)
                && has_headers(request, &read.request)
        })?;
        let is_offered = read.is_offered && matches!(read.response.status, 200 | 404);
        let is_deleted = read.response.status == 404 && self.has_deleted && !self.polls;
        read.is_offered &= is_deleted || read.stays_offered;
        is_offered.then(|| read.response.clone())
    }
}

impl State {
    fn object_read_by(&self, request: &HttpRequest) -> Option<&Object> {
        self.objects.iter().find(|object| {
            object.is_alive()
                && object.history.deletion.is_none()
                && (object.read.iter()).any(|read| read.may_lead_to(&request.path))
                && object.paths().any(|path| path == request.path)
        })
    }
}

impl Server {
    /// Lets the provider's next command take each response since the latest write once.
    pub fn offer_reads(&self) {
        self.worker().repeats.repetitions = 0;
        for read in &mut self.worker().repeats.reads {
            (read.is_offered, read.stays_offered) = (true, false);
        }
    }

    /// For an apply or a destroy. If the worker's latest request was a read that has proven an object to be the run's, the
    /// provider may take it as its read before the write. The server still gets `GET /pets/7` directly before
    /// `PATCH /pets/7`. Only for an object with a lasting id may the reads of others lie in between.
    pub fn offer_only_proof(&self) {
        let state = self.state();
        let worker = &mut *self.worker();
        let has_fresh_proof = worker.proof.is_some() && !worker.repeats.polls;
        worker.repeats.repetitions = 0;
        for read in &mut worker.repeats.reads {
            let object = state.object_read_by(&read.request);
            let is_lasting = object.is_some_and(|one| one.has_lasting_id(one.id()));
            read.is_offered = is_lasting && read.response.status == 200 && !worker.repeats.polls;
        }
        if let Some(latest) = worker.repeats.reads.last_mut() {
            latest.is_offered |= has_fresh_proof;
        }
        for read in &mut worker.repeats.reads {
            read.stays_offered = read.is_offered;
        }
    }

    /// What to add to the provider's pause before `request`, so that a wait of seconds takes a few polls and not dozens.
    pub(super) fn poll_delay(&self, request: &HttpRequest) -> Duration {
        let repeats = &self.worker().repeats;
        let is_poll = repeats.polls
            && repeats
                .reads
                .iter()
                .any(|read| is_same(&read.request, request));
        match repeats.repetitions.checked_sub(2).filter(|_| is_poll) {
            Some(count) => LONGEST_DELAY.min(Duration::from_millis(200) * 2u32.pow(count.min(3))),
            None => Duration::ZERO,
        }
    }

    /// Makes the next reads reach the server, because time has passed.
    pub fn forget_reads(&self) {
        self.worker().repeats.reads.clear();
    }

    /// Takes note of a request that was sent, and of its response if there is one.
    pub(super) fn note_for_repeats(&self, request: &HttpRequest, response: Option<&HttpResponse>) {
        if !self.is_read(request) {
            let written = self.worker().written;
            let type_name = written.map(|index| self.state().objects[index].type_name.clone());
            return self
                .worker()
                .repeats
                .note_write(&type_name.unwrap_or_default(), request);
        }
        let Some(response) = response else {
            return self.forget_reads();
        };
        let mut state = self.state();
        let is_own = state.object_read_by(request).is_some();
        (self.worker().repeats).note_read((request, response), is_own, &mut state.steadiness);
    }

    /// The earlier response that the provider may take for `request`.
    pub(super) fn repeated_response(&self, request: &HttpRequest) -> Option<HttpResponse> {
        let state = self.state();
        if state.has_lagged || state.stopped.is_some() {
            return None;
        }
        let mut worker = self.worker();
        if worker.is_cleaning {
            return None;
        }
        let response = worker.repeats.take(request, &state.steadiness)?;
        drop(state);
        let exchange = Exchange::new(request, Ok(&response), false);
        worker.traffic.push(exchange.clone());
        drop(worker);
        self.follow_wait(&exchange);
        Some(response)
    }
}

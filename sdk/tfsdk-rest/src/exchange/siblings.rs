//! Retries a write that the API refused while the provider was writing a related object (a *sibling*, such as another
//! rule of the same firewall). The refused write waits until the running ones have ended.

use super::{Exchange, Reply, Retries};
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::wire::request::Request;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{OwnedMutexGuard, watch};

/// The running writes by family, shared by all provider blocks of this process.
static ALL: Mutex<BTreeMap<Family, Arc<Siblings>>> = Mutex::new(BTreeMap::new());

/// A base URL and the collection at the start of a path, which parents and their children share.
type Family = (String, &'static str);

#[derive(Debug, Default)]
struct Siblings {
    writes: watch::Sender<Writes>,
    /// Held by the one refused write that may try again.
    turn: Arc<tokio::sync::Mutex<()>>,
}

#[derive(Debug, Default)]
struct Writes {
    /// The sequence numbers of the running writes. A waiting write leaves the set, and resumes with a new number.
    running: BTreeSet<u64>,
    begun: u64,
}

/// One create, update or delete, including its waits.
#[derive(Debug)]
pub(crate) struct Writing {
    siblings: Arc<Siblings>,
    own: Mutex<Own>,
}

#[derive(Debug, Default)]
struct Own {
    number: u64,
    began_beside_others: bool,
    turn: Option<OwnedMutexGuard<()>>,
}

impl Writing {
    pub(crate) fn begin(url: String, create: &Operation) -> Self {
        let collection = create.path.split(['{', '?']).next().unwrap_or_default();
        let mut all = ALL.lock().unwrap_or_else(PoisonError::into_inner);
        let writing = Self {
            siblings: all
                .entry((url, collection.trim_end_matches('/')))
                .or_default()
                .clone(),
            own: Mutex::default(),
        };
        writing.resume();
        writing
    }

    /// Whether another write has run since this one began or last resumed.
    pub(crate) fn has_overlapped(&self) -> bool {
        let own = self.own();
        own.began_beside_others || self.siblings.writes.borrow().begun > own.number
    }

    fn resume(&self) {
        let mut own = self.own();
        self.siblings.writes.send_modify(|writes| {
            writes.begun += 1;
            (own.number, own.began_beside_others) = (writes.begun, !writes.running.is_empty());
            writes.running.insert(own.number);
        });
    }

    fn suspend(&self) -> Option<OwnedMutexGuard<()>> {
        let mut own = self.own();
        self.siblings
            .writes
            .send_modify(|writes| _ = writes.running.remove(&own.number));
        own.turn.take()
    }

    /// Waits for the refused writes before it, and for those that are running then. Later ones cannot starve it.
    async fn await_turn(&self) {
        let turn = match self.suspend() {
            Some(turn) => turn,
            None => self.siblings.turn.clone().lock_owned().await,
        };
        let mut writes = self.siblings.writes.subscribe();
        let last = writes.borrow().begun;
        let have_ended = |now: &Writes| now.running.first().is_none_or(|first| *first > last);
        // The sender lives as long as `self`.
        _ = writes.wait_for(have_ended).await;
        self.own().turn = Some(turn);
        self.resume();
    }

    fn own(&self) -> MutexGuard<'_, Own> {
        self.own.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Writing {
    fn drop(&mut self) {
        self.suspend();
    }
}

impl Exchange<'_> {
    /// Makes the requests of this exchange part of `writing`.
    pub(crate) fn among_siblings(mut self, writing: Option<Arc<Writing>>) -> Self {
        self.writing = writing;
        self
    }

    /// Sends a write, and repeats it if it conflicts while a sibling is written. A conflict that outlasts the siblings
    /// by the usual pauses has another cause.
    pub(super) async fn send_in_turn(
        &self,
        operation: &Operation,
        request: Request,
    ) -> Result<Reply, Failure> {
        let Some(writing) = self.writing.as_deref().filter(|_| self.client.may_retry()) else {
            return self.send_retrying_not_found(operation, request).await;
        };
        let mut retries: Option<Retries<'_>> = None;
        loop {
            let reply = self
                .send_retrying_not_found(operation, request.clone())
                .await?;
            let is_busy = matches!(&reply, Reply::Refused(failure, _) if failure.may_be_busy());
            if !is_busy || self.is_doubtful() {
                return Ok(reply);
            }
            if writing.has_overlapped() {
                retries.get_or_insert_with(|| Retries::new(self, None));
                tokio::select! {
                    biased;
                    () = self.context.cancelled() => return Ok(reply),
                    () = writing.await_turn() => continue,
                }
            }
            let Some(retries) = &mut retries else {
                return Ok(reply);
            };
            writing.suspend();
            let goes_on = retries.pause().await && !self.context.is_cancelled();
            match goes_on {
                true => writing.resume(),
                false => return Ok(reply),
            }
        }
    }
}

//! Retries a write that the API refused while the provider was writing a related object (a *sibling*, such as another
//! rule of the same firewall). The refused write waits until the running ones have ended.

use super::{Exchange, Reply, Retries};
use crate::client::watch::before_repeat;
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::wire::request::Request;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{OwnedMutexGuard, watch};

/// The running writes of each [`Family`], shared by all provider blocks of this process.
static ALL: Mutex<BTreeMap<Family, Arc<Siblings>>> = Mutex::new(BTreeMap::new());

/// Identifies related objects: a base URL and the fixed start of the create path, such as `/firewalls`.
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
    progress: Mutex<Progress>,
}

#[derive(Debug, Default)]
struct Progress {
    number: u64,
    overlapped_at_start: bool,
    turn: Option<OwnedMutexGuard<()>>,
}

impl Writing {
    pub(crate) fn begin(url: String, create: &Operation) -> Self {
        let collection = create.path.split(['{', '?']).next().unwrap_or_default();
        let mut all = ALL.lock().unwrap_or_else(PoisonError::into_inner);
        let family = (url, collection.trim_end_matches('/'));
        let writing = Self {
            siblings: all.entry(family).or_default().clone(),
            progress: Mutex::default(),
        };
        writing.resume();
        writing
    }

    /// Whether another write has run since this one began or last resumed.
    pub(crate) fn has_overlapped(&self) -> bool {
        let progress = self.progress();
        progress.overlapped_at_start || self.siblings.writes.borrow().begun > progress.number
    }

    /// Waits for a lock. Its holder may be a sibling that waits for the running writes, so this one is none meanwhile.
    pub(crate) async fn standing_by<T>(&self, lock: impl Future<Output = T>) -> T {
        self.suspend();
        let lock = lock.await;
        self.resume();
        lock
    }

    fn resume(&self) {
        let mut progress = self.progress();
        self.siblings.writes.send_modify(|writes| {
            writes.begun += 1;
            (progress.number, progress.overlapped_at_start) =
                (writes.begun, !writes.running.is_empty());
            writes.running.insert(progress.number);
        });
    }

    fn suspend(&self) -> Option<OwnedMutexGuard<()>> {
        let mut progress = self.progress();
        self.siblings
            .writes
            .send_modify(|writes| _ = writes.running.remove(&progress.number));
        progress.turn.take()
    }

    /// Waits for the writes refused earlier, then for those running at that moment. Later ones cannot starve it.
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
        self.progress().turn = Some(turn);
        self.resume();
    }

    fn progress(&self) -> MutexGuard<'_, Progress> {
        self.progress.lock().unwrap_or_else(PoisonError::into_inner)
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

    /// Sends a write, and repeats it if it conflicts while a sibling is being written. A conflict that remains after
    /// the siblings have ended and the usual retries are used up has another cause, and is returned.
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
            if !is_busy || reply.is_doubtful() {
                return Ok(reply);
            }
            if writing.has_overlapped() {
                retries.get_or_insert_with(|| Retries::new(self, None));
                tokio::select! {
                    biased;
                    () = self.context.cancelled() => return Ok(reply),
                    () = writing.await_turn() => {}
                }
                before_repeat(false).await;
                continue;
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
            before_repeat(false).await;
        }
    }
}

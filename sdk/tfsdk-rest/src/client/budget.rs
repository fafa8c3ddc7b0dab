//! Counts the requests of one RPC, whichever loop sends them: retries, adaptations, rereads, polls and pages.
//!
//! The *attempts* of a request are all with its method and URL, whatever their bodies, until one gets through. So a write that
//! is rebuilt after a new read goes on with the retries that it has left.
//!
//! | Count | Limit |
//! | --- | --- |
//! | The retries of a request; under a rate limit, those since another RPC last got through | `max_retries` |
//! | The attempts of a request, for any reason | [`MOST_ATTEMPTS`] |
//! | All requests | [`MOST_REQUESTS`] |
//!
//! Nothing that the RPC itself does earns a retry, and nothing at all lowers the other two counts.

use super::limits::Limits;
use super::{Client, SendError};
use crate::declaration::Method;
use crate::failure::{Failure, RUN_AGAIN};
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tfsdk::Context;
use tokio::time::Instant;

const MOST_REQUESTS: u32 = 100_000;

/// Enough for a request that competes with those of nine other RPCs for a rate limit, and wins one time in ten.
const MOST_ATTEMPTS: u32 = 200;

/// How often the backoff doubles while other RPCs get through.
const DOUBLINGS_IN_COMPETITION: u32 = 3;

/// What one RPC has sent.
#[derive(Debug, Default)]
struct Spent {
    requests: u32,
    /// The requests that have not got through, by their [`key`].
    pending: HashMap<u64, Attempts>,
    /// The key of the last request, and how often it was sent in a row.
    last: (u64, u32),
    last_response: Option<Instant>,
    /// This RPC's share of the client's `successes`.
    successes: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Attempts {
    count: u32,
    retries: u32,
    /// The successes of other RPCs, when this request was first sent or last failed.
    successes_of_others: u64,
    is_rate_limited_write: bool,
}

/// One request's view of the budget of its RPC.
pub(super) struct Budget<'a> {
    client: &'a Client,
    request: &'a Request,
    key: u64,
    spent: Arc<Mutex<Spent>>,
}

fn key(request: &Request) -> u64 {
    let mut hasher = DefaultHasher::new();
    (request.method.http(), request.server, &request.path).hash(&mut hasher);
    (request.fixed_query, &request.query).hash(&mut hasher);
    hasher.finish()
}

impl<'a> Budget<'a> {
    pub(super) fn of(client: &'a Client, context: &Context, request: &'a Request) -> Self {
        Self {
            client,
            request,
            key: key(request),
            spent: context.extension(),
        }
    }

    /// Counts the next attempt, and pauses if it is a repeat for which its sender has not.
    pub(super) async fn admit(
        &self,
        context: &Context,
        secrets: &Secrets,
    ) -> Result<(), SendError> {
        if let Some(reason) = self.exceeded_limit() {
            let call = self.request.describe(secrets);
            let failure = Failure::new(format!("{call} was not sent because {reason}."));
            return Err(SendError::unsent(failure.or_advise(RUN_AGAIN)));
        }
        let pause = self.count_attempt();
        if !pause.is_zero() {
            self.client.pause_for(context, pause).await;
        }
        Ok(())
    }

    fn exceeded_limit(&self) -> Option<String> {
        if self.spent().requests >= MOST_REQUESTS {
            return Some(format!(
                "the operation has reached the provider's limit of {MOST_REQUESTS} requests"
            ));
        }
        // A read that fails is left to its wait, which the timeout ends.
        let count = self.attempts().count;
        (self.is_write() && count >= self.most_attempts())
            .then(|| format!("it has already failed {count} times"))
    }

    /// Returns what is left of the shortest pause before a repeat.
    fn count_attempt(&self) -> Duration {
        let successes_of_others = self.successes_of_others();
        let mut spent = self.spent();
        let in_a_row = if spent.last.0 == self.key {
            spent.last.1 + 1
        } else {
            1
        };
        spent.last = (self.key, in_a_row);
        spent.requests += 1;
        let attempts = spent.pending.entry(self.key).or_insert(Attempts {
            successes_of_others,
            ..Attempts::default()
        });
        attempts.count += 1;
        // Two steps of an RPC often begin with the same read.
        let is_repeat = attempts.count > 1 || (!self.is_write() && in_a_row > 2);
        match spent.last_response {
            Some(time) if is_repeat => (self.limits().pause / 10).saturating_sub(time.elapsed()),
            _ => Duration::ZERO,
        }
    }

    pub(super) fn record(&self, result: &Result<Response, SendError>) {
        let successes_of_others = self.successes_of_others();
        let is_rate_limited = result.as_ref().is_ok_and(Response::is_rate_limited);
        let mut spent = self.spent();
        spent.last_response = Some(Instant::now());
        let attempts = spent.pending.entry(self.key).or_default();
        // The run is making progress, and must not fail because one request keeps losing the race.
        if is_rate_limited && successes_of_others > attempts.successes_of_others {
            attempts.retries = 0;
        }
        attempts.successes_of_others = successes_of_others;
        attempts.is_rate_limited_write = is_rate_limited && self.is_write();

        // Otherwise two RPCs whose writes never get through would each take the other's rereads for progress.
        let is_reread = || {
            !self.is_write()
                && spent
                    .pending
                    .values()
                    .any(|attempts| attempts.is_rate_limited_write)
        };
        if result.as_ref().is_ok_and(Response::is_success) && !is_reread() {
            spent.successes += 1;
            self.client.successes.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Ends the attempts if `result`, which needs no retry, is an accepted write or any response to a read.
    pub(super) fn conclude(&self, result: &Result<Response, SendError>) {
        if !self.is_write() || result.as_ref().is_ok_and(Response::is_success) {
            self.spent().pending.remove(&self.key);
        }
    }

    pub(super) fn has_retry(&self) -> bool {
        let attempts = self.attempts();
        attempts.retries < self.limits().retry.most && attempts.count < self.most_attempts()
    }

    /// Returns the number of attempts so far.
    pub(super) fn spend_retry(&self) -> u32 {
        let mut spent = self.spent();
        let attempts = spent.pending.entry(self.key).or_default();
        attempts.retries += 1;
        attempts.count
    }

    /// The pause before the next retry, unless the server asks for another.
    pub(super) fn backoff(&self) -> Duration {
        let attempts = self.attempts();
        let least = attempts
            .count
            .saturating_sub(1)
            .min(DOUBLINGS_IN_COMPETITION);
        let factor = 2_u32.saturating_pow(attempts.retries.max(least));
        self.limits().pause.saturating_mul(factor)
    }

    fn most_attempts(&self) -> u32 {
        MOST_ATTEMPTS.max(self.limits().retry.most.saturating_add(1))
    }

    fn successes_of_others(&self) -> u64 {
        let spent = self.spent();
        self.client
            .successes
            .load(Ordering::Relaxed)
            .saturating_sub(spent.successes)
    }

    fn attempts(&self) -> Attempts {
        self.spent()
            .pending
            .get(&self.key)
            .copied()
            .unwrap_or_default()
    }

    fn is_write(&self) -> bool {
        self.request.method != Method::Get
    }

    fn limits(&self) -> &Limits {
        &self.client.settings.limits
    }

    fn spent(&self) -> MutexGuard<'_, Spent> {
        self.spent.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::tests::look;
    use crate::mock::{Mock, answer, client};

    #[tokio::test]
    async fn a_write_is_repeated_only_so_often_and_never_at_once() {
        let mock = Mock::start(|_| answer(400, "{}")).await;
        let (client, context) = (client(&mock.address, None).await, Context::default());
        let write = Request {
            method: Method::Put,
            ..look("/x")
        };
        let (started, secrets) = (Instant::now(), Secrets::default());
        for _ in 0..MOST_ATTEMPTS {
            client.send(&context, &write, &secrets).await.unwrap();
        }
        assert!(started.elapsed() >= client.first_pause() / 10 * (MOST_ATTEMPTS - 1));
        let failure = client.send(&context, &write, &secrets).await.unwrap_err();
        assert!(
            failure.to_string().contains("has already failed 200 times"),
            "{failure}"
        );
        assert_eq!(mock.calls().len(), 200);
    }

    #[tokio::test]
    async fn successful_requests_count_too_and_each_rpc_has_its_own_count() {
        let mock = Mock::start(|_| answer(200, "{}")).await;
        let (client, context) = (client(&mock.address, None).await, Context::default());
        context.extension::<Mutex<Spent>>().lock().unwrap().requests = MOST_REQUESTS - 1;
        let (read, secrets) = (look("/x"), Secrets::default());
        client
            .send(&context.clone(), &read, &secrets)
            .await
            .unwrap();
        let failure = client.send(&context, &read, &secrets).await.unwrap_err();
        assert!(
            failure.to_string().contains("limit of 100000 requests"),
            "{failure}"
        );
        client
            .send(&Context::default(), &read, &secrets)
            .await
            .unwrap();
        assert_eq!(mock.calls().len(), 2);
    }
}

//! The HTTP client: sends a request with authentication, retries, rate limits and redirects.

mod attempt;
pub(crate) mod authentication;
mod base_url;
mod codec;
pub(crate) mod connection;
pub(crate) mod crypto;
pub(crate) mod deletions;
pub(crate) mod endpoint;
mod limit;
mod log;
mod next;
pub mod observe;
pub(crate) mod parameters;
mod patience;
mod receive;
mod recent;
mod redirect;
mod refusal;
pub(crate) mod retry;
mod see_other;
pub(crate) mod servers;
mod signing;
pub(crate) mod transport;
mod unwritten;

pub(crate) use limit::Limit;
pub(crate) use patience::Limits;
pub(crate) use retry::RetryPolicy;

use crate::client::authentication::{Authenticator, Choice, Credentials};
use crate::client::connection::Connections;
use crate::client::endpoint::Endpoint;
use crate::client::parameters::Parameters;
use crate::declaration::Method;
use crate::failure::{Failure, RUN_AGAIN};
use crate::value::secrets::Secrets;
use crate::wire::request::{From, Request};
use crate::wire::response::Response;
use http::header::{self, HeaderMap, HeaderValue};
use log::Log;
use redirect::{follow, is_see_other, redirection, sign_again};
use reqwest::Url;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;
use tfsdk::Context;
use tfsdk::collect::IntoMap as _;
use tokio::sync::OnceCell;

/// What a client needs to know; an `Err` explains what was not known when it was configured.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    pub endpoint: Result<Endpoint, Failure>,
    /// Other places that calls go to, by the attribute that says where.
    pub servers: BTreeMap<&'static str, Result<Endpoint, Failure>>,
    pub authenticator: Authenticator,
    pub headers: HeaderMap,
    /// Parts of paths that are given for all.
    pub parameters: Parameters,
    /// Or why they cannot be made.
    pub connections: Result<Connections, Failure>,
    pub user_agent: String,
    pub limits: Limits,
    /// The user's `retry_on_errors`, in lower case.
    pub retry_texts: Vec<String>,
    /// What the whole process shares.
    pub limit: Arc<Limit>,
}

/// The API client. It is created when the provider is configured and connects on first use.
#[derive(Debug)]
pub struct Client {
    settings: Settings,
    /// One for each server: whether it needs encryption or a proxy is decided when it is made.
    http: BTreeMap<&'static str, OnceCell<reqwest::Client>>,
    /// The number of successful responses so far.
    successes: AtomicU64,
    pub(crate) recent: recent::Recent,
    pub(crate) deletions: deletions::Deletions,
    pub(crate) provider: Option<&'static crate::declaration::Provider>,
    /// Until the next request that is no `GET`.
    pub(crate) unwritten: unwritten::Unwritten,
    /// The provider block's `default_NAME`, by the address of each attribute that takes it.
    pub(crate) default_values: BTreeMap<&'static str, tfsdk::Value>,
    /// Until the next create, update or delete.
    pub(crate) unchanged: unwritten::Unwritten,
    observer: Option<Arc<dyn crate::client::observe::Observer>>,
}

const MOST_REDIRECTS: usize = 5;

/// Advice after a request that may have been applied and is not safe to repeat.
const CHECK_FIRST: &str = "Check in the API whether the request took effect, and import any \
    object that it created. Then run Terraform again.";

/// What is added where the last attempt of a change alone would say that nothing has happened.
pub(crate) const EARLIER: &str =
    "The API may have applied an earlier attempt. Check the object before you retry.";

impl Client {
    pub(crate) fn new(settings: Settings) -> Self {
        let servers = settings.servers.keys().copied().chain([""]);
        let http = servers.map(|server| (server, OnceCell::new())).into_map();
        Self {
            settings,
            http,
            successes: AtomicU64::new(0),
            recent: recent::Recent::default(),
            deletions: deletions::Deletions::default(),
            provider: None,
            unwritten: unwritten::Unwritten::default(),
            default_values: BTreeMap::new(),
            unchanged: unwritten::Unwritten::default(),
            observer: None,
        }
    }

    /// Parts of paths that are given for all.
    pub(crate) fn parameters(&self) -> &Parameters {
        &self.settings.parameters
    }

    pub(crate) fn list_bytes(&self) -> usize {
        self.settings.limits.list_bytes
    }

    /// Whether the user has left retries on.
    pub(crate) fn may_retry(&self) -> bool {
        self.settings.limits.retry.most > 0
    }

    /// The provider's own secrets and those of one call.
    pub(crate) fn secrets(&self, of_call: &Secrets) -> Secrets {
        let mut secrets = of_call.clone();
        secrets.extend(&self.settings.authenticator.secrets());
        if let Ok(connections) = &self.settings.connections {
            secrets.extend(&connections.secrets);
        }
        secrets
    }

    /// Sends `request`, repeating it where that is safe, and brings back the API's answer whatever
    /// its status.
    pub(crate) async fn send_with_retries(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
    ) -> Result<Response, Failure> {
        let limits = &self.settings.limits;
        let mut pause = limits.pause;
        let choice = self.choice(request)?;
        let _writing = (request.method != Method::Get).then(|| self.unwritten.writing());
        let mut doubtful = false;
        let mut repetition = 0;
        let mut successes = self.successes.load(Ordering::Relaxed);
        let (result, late) = loop {
            let result = self.send_signed(context, request, secrets, &choice).await;
            if self.lost_to_others(&result, &mut successes) {
                (repetition, pause) = (0, limits.pause);
            }
            let next = retry::next(limits.retry, request.repeatable, &result, repetition, pause);
            let is_named = || {
                repetition < limits.retry.most
                    && retry::is_named(
                        &self.settings.retry_texts,
                        || request.describe(secrets),
                        &result,
                    )
            };
            let next = next.or_else(|| is_named().then(|| retry::after(&result, pause)));
            let wait = match next.map(|next| next.within(context.time_left(), limits)) {
                Some(Ok(wait)) => wait,
                beyond => break (result, beyond.and_then(Result::err).flatten()),
            };
            repetition += 1;
            log(context, request, secrets).retry(repetition, wait);
            self.pause_for(context, wait).await;
            if context.is_cancelled() {
                break (result, None);
            }
            doubtful |= request.method != Method::Get
                && result
                    .as_ref()
                    .map_or_else(|error| !error.unsent, Response::may_have_happened);
            pause = pause.saturating_mul(2);
        };
        match result {
            Ok(response) => Ok(response.after(doubtful).last(late)),
            Err(error) if doubtful && error.unsent => Err(error.into_failure().and(EARLIER)),
            Err(error) => Err(error.into_failure()),
        }
    }

    /// Whether parallel requests have used up the rate limit since `successes` were counted. The run
    /// is then making progress, and must not fail because one request keeps losing the race.
    fn lost_to_others(&self, result: &Result<Response, SendError>, successes: &mut u64) -> bool {
        let Ok(response) = result else { return false };
        let now = self
            .successes
            .fetch_add(response.is_success().into(), Ordering::Relaxed);
        std::mem::replace(successes, now) != now && response.is_rate_limited()
    }

    /// One attempt, and another with a new token when the API refuses the first.
    async fn send_signed(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
        choice: &Choice,
    ) -> Result<Response, SendError> {
        let mut renewed = false;
        loop {
            let signed = self.signed(context, request, secrets, choice).await;
            let mut signed = signed.map_err(SendError::unsent)?;
            let _slot = self.slot(context, request, secrets).await?;
            if signed.has_aged() {
                let again = self.signed(context, request, secrets, choice).await;
                signed = again.map_err(SendError::unsent)?;
            }
            let result = self
                .send_once(context, request, secrets, &signed.credentials)
                .await;
            if renewed || !signed.is_refused(&result) {
                return result;
            }
            renewed = true;
        }
    }

    /// Waits until the provider's limits allow another call.
    async fn slot(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
    ) -> Result<limit::Slot<'_>, SendError> {
        let unsent = || {
            Failure::new(format!(
                "{} was not sent because {}.",
                request.describe(secrets),
                why(context)
            ))
            .or_advise(resume(context))
        };
        if context.is_cancelled() {
            return Err(SendError::unsent(unsent()));
        }
        let limit = &self.settings.limit;
        limit.slot(context).await.ok_or_else(|| {
            SendError::unsent(unsent().and(&format!(
                "The request was queued because the provider sends at most {limit}."
            )))
        })
    }

    async fn send_once(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
        credentials: &Credentials,
    ) -> Result<Response, SendError> {
        let started = Instant::now();
        let log = log(context, request, secrets);
        let exchange = async {
            let response = self.exchange(request, secrets, credentials, log).await?;
            Box::pin(self.see_other(request, response, credentials, log)).await
        };
        let result = tokio::select! {
            biased;
            result = exchange => result,
            () = self.out_of_patience(context, request.method) => {
                Err(SendError::lasting(Failure::new(format!(
                    "{} was abandoned because {}.{}",
                    request.describe(secrets),
                    why(context),
                    if request.method == Method::Get { "" } else {
                        " The API may still have applied the request."
                    }
                )).or_advise(if request.repeatable { resume(context) } else { CHECK_FIRST })))
            }
        };
        log.done(&result, started.elapsed());
        result
    }

    async fn out_of_patience(&self, context: &Context, method: Method) {
        context.cancelled().await;
        if method != Method::Get {
            tokio::time::sleep(self.settings.limits.grace).await;
        }
    }

    /// One request and its answer, following redirections inside the same origin.
    async fn exchange(
        &self,
        request: &Request,
        secrets: &Secrets,
        credentials: &Credentials,
        log: Log<'_>,
    ) -> Result<Response, SendError> {
        let endpoint = self.endpoint(request).map_err(SendError::lasting)?;
        let http = self.http.get(request.server).or(self.http.get(""));
        let http = http
            .ok_or_else(|| {
                SendError::lasting(Failure::new(
                    "The request has no server URL. Report this to the provider's maintainer.",
                ))
            })?
            .get_or_try_init(|| async { transport::build(&endpoint, &self.settings) })
            .await
            .map_err(|failure| SendError::lasting(failure.clone()))?;
        let mut url = endpoint.join(&request.path);
        append_query(&mut url, request, credentials);
        let headers = self.headers(request, credentials);
        log.sending(&headers, credentials);
        let sender = attempt::Sender {
            client: self,
            http,
            endpoint: &endpoint,
            request,
            headers: &headers,
            secrets,
        };
        for _ in 0..=MOST_REDIRECTS {
            let response = sender.send(&url, credentials).await?;
            match redirection(&url, &response) {
                None => return Response::read(response, request, secrets, &self.settings).await,
                Some(Ok(target)) if is_see_other(request, &url, response.status(), &target) => {
                    return Ok(Response::see_other(&response));
                }
                Some(target) => {
                    url = follow(request, &url, response.status(), &target, secrets)?;
                    sign_again(&mut url, credentials);
                    self.settings.limit.keep_pace().await;
                }
            }
        }
        Err(SendError::lasting(Failure::new(format!(
            "{} was redirected more than {MOST_REDIRECTS} times. Check the provider's `{}`.",
            request.describe(secrets),
            request.address()
        ))))
    }

    /// Where `request` goes.
    fn endpoint(&self, request: &Request) -> Result<Endpoint, Failure> {
        let endpoint = match self.settings.servers.get(request.server) {
            Some(server) => server.clone(),
            None => self.settings.endpoint.clone(),
        };
        endpoint.map(|endpoint| match request.from {
            From::Endpoint => endpoint,
            From::Host => endpoint.at(""),
        })
    }

    fn headers(&self, request: &Request, credentials: &Credentials) -> HeaderMap {
        let json = HeaderValue::from_static("application/json");
        let mut headers = HeaderMap::new();
        headers.insert(header::ACCEPT, json);
        let extra = self.settings.connections.as_ref();
        let extra = extra.into_iter().flat_map(|known| &known.headers);
        for (name, value) in self.settings.headers.iter().chain(extra) {
            headers.insert(name, value.clone());
        }
        for (name, value) in request.headers.iter().chain(&credentials.headers) {
            let value = match (name, headers.get(name)) {
                (&header::COOKIE, Some(other)) => both(other, value),
                _ => value.clone(),
            };
            headers.insert(name, value);
        }
        if request.body.is_some() {
            headers.insert(header::CONTENT_TYPE, request.media_type.clone());
        }
        // hyper omits the length of an empty body, which servers reject with 411 (RFC 9110, 8.6).
        let expects_body = matches!(request.method, Method::Post | Method::Put | Method::Patch);
        if expects_body && request.body.as_ref().is_none_or(bytes::Bytes::is_empty) {
            headers.insert(header::CONTENT_LENGTH, HeaderValue::from_static("0"));
        }
        headers
    }
}

/// All cookies travel in one header.
fn both(first: &HeaderValue, second: &HeaderValue) -> HeaderValue {
    let bytes = [first.as_bytes(), second.as_bytes()].join(&b"; "[..]);
    let mut joined = HeaderValue::from_bytes(&bytes).unwrap_or_else(|_| second.clone());
    joined.set_sensitive(first.is_sensitive() || second.is_sensitive());
    joined
}

fn log<'a>(context: &'a Context, request: &'a Request, secrets: &'a Secrets) -> Log<'a> {
    Log {
        logger: context.logger(),
        request,
        secrets,
    }
}

fn append_query(url: &mut Url, request: &Request, credentials: &Credentials) {
    let pairs = request.query.iter();
    let pairs = pairs.map(|(name, value)| format!("{name}={value}"));
    let fixed = request.fixed_query.map(str::to_owned);
    let parts: Vec<String> = fixed.into_iter().chain(pairs).collect();
    if !parts.is_empty() {
        url.set_query(Some(&parts.join("&")));
    }
    for (name, value) in &credentials.query {
        url.query_pairs_mut().append_pair(name, value);
    }
}

/// A request without an answer.
#[derive(Debug)]
pub(crate) struct SendError {
    pub failure: Failure,
    /// Whether trying again may help.
    pub passing: bool,
    /// Whether the request has certainly not arrived.
    pub unsent: bool,
}

impl SendError {
    pub(crate) fn lasting(failure: Failure) -> Self {
        Self {
            failure,
            passing: false,
            unsent: false,
        }
    }

    pub(crate) fn passing(failure: Failure) -> Self {
        Self {
            failure,
            passing: true,
            unsent: false,
        }
    }

    pub(crate) fn unsent(failure: Failure) -> Self {
        Self {
            unsent: true,
            ..Self::lasting(failure)
        }
    }

    fn into_failure(self) -> Failure {
        let failure = self.failure.unanswered(!self.unsent);
        match self.passing {
            true => failure.passing(),
            false => failure,
        }
    }
}

#[cfg(test)]
mod tests;

/// Why nothing more is to be done.
pub(crate) fn why(context: &Context) -> &'static str {
    if context.is_overdue() {
        "the operation took too long"
    } else {
        "Terraform was interrupted"
    }
}

/// What to do after [`why`].
pub(crate) fn resume(context: &Context) -> &'static str {
    if context.is_overdue() {
        "Run Terraform again. If the operation needs more time, increase its value in `timeouts`."
    } else {
        RUN_AGAIN
    }
}

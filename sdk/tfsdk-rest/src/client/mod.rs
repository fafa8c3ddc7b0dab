//! The HTTP client: sends a request with authentication, retries, rate limits and redirects.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is the client configured? | `connection`, `limits`, `parameters`; `transport` and `crypto` build it |
//! | Where does a request go? | `endpoint`, `servers`, `base_url`; `next` for a link in a response; `redirect`, `see_other` |
//! | How is it authenticated? | `signing` for one request, with the credentials of `authentication`; `sessions` ends those of a login |
//! | When is it sent, and sent again? | `limit` for concurrency and rate; `repeat` is the loop, `retry` its decision, `budget` its count, and `attempt` one round; `watch` lets the sender of a write look again |
//! | What comes back? | `receive` reads the response, and `refusal` words an error |
//! | What do the resources of one run share? | `read_cache`; `recent` creates, `edits` and `deletions` |
//! | How can requests be watched? | `log`, with each `adaptation` of a write; `observe` and `codec` for tools such as the live test |

mod adaptation;
mod attempt;
pub(crate) mod authentication;
mod base_url;
mod budget;
mod codec;
pub(crate) mod connection;
pub(crate) mod crypto;
pub(crate) mod deletions;
pub(crate) mod edits;
pub(crate) mod endpoint;
mod limit;
mod limits;
mod log;
mod next;
pub mod observe;
pub(crate) mod parameters;
mod read_cache;
mod receive;
mod recent;
mod redirect;
mod refusal;
mod repeat;
pub(crate) mod retry;
mod see_other;
pub(crate) mod servers;
mod sessions;
mod signing;
pub(crate) mod transport;
pub(crate) mod watch;

pub(crate) use limit::Limit;
pub(crate) use limits::Limits;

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
use redirect::{follow, is_see_other, redirection, restore_query_credentials};
use reqwest::Url;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Instant;
use tfsdk::Context;
use tfsdk_conventions::collections::IntoMap;
use tokio::sync::OnceCell;

/// The client's configuration. An `Err` explains a value that was invalid or unknown when the provider was configured.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    pub endpoint: Result<Endpoint, Failure>,
    /// The servers of single operations, by the provider argument that sets each URL.
    pub servers: BTreeMap<&'static str, Result<Endpoint, Failure>>,
    pub authenticator: Authenticator,
    pub headers: HeaderMap,
    /// Defaults for path parameters.
    pub parameters: Parameters,
    /// The TLS settings and extra headers.
    pub connections: Result<Connections, Failure>,
    pub user_agent: String,
    pub limits: Limits,
    /// The user's `retry_on_errors`, in lower case.
    pub retry_texts: Vec<String>,
    /// The rate and concurrency limit, which the whole process shares.
    pub limit: Arc<Limit>,
}

/// The API client. It is created when the provider is configured and connects on first use.
#[derive(Debug)]
pub struct Client {
    settings: Settings,
    /// One HTTP client for each server, because TLS and proxy use are fixed when it is built.
    http: BTreeMap<&'static str, OnceCell<transport::HttpClient>>,
    /// The successful responses that show the progress of the run; see `budget`.
    successes: AtomicU64,
    pub(crate) recent: recent::Recent,
    pub(crate) edits: edits::Edits,
    pub(crate) deletions: deletions::Deletions,
    pub(crate) provider: Option<&'static crate::declaration::Provider>,
    /// A cache that lasts until the next request that is not a `GET`.
    pub(crate) until_write: read_cache::ReadCache,
    /// The provider block's `default_NAME`, by the address of each attribute that takes it.
    pub(crate) default_values: BTreeMap<&'static str, tfsdk::Value>,
    /// Arguments such as `ignore_labels`, by the same addresses.
    pub(crate) ignored_entries: BTreeMap<&'static str, tfsdk::Value>,
    /// A cache that lasts until the next create, update or delete.
    pub(crate) until_change: read_cache::ReadCache,
    observer: Option<Arc<dyn crate::client::observe::Observer>>,
}

const MAX_REDIRECTS: usize = 5;

/// Advice after a request that may have been applied and is not safe to repeat.
const CHECK_FIRST: &str = "Check in the API whether the request took effect, and import any \
    object that it created. Then run Terraform again.";

impl Client {
    pub(crate) fn new(settings: Settings) -> Self {
        let servers = settings.servers.keys().copied().chain([""]);
        let http = servers.map(|server| (server, OnceCell::new())).into_map();
        Self {
            settings,
            http,
            successes: AtomicU64::new(0),
            recent: recent::Recent::default(),
            edits: edits::Edits::default(),
            deletions: deletions::Deletions::default(),
            provider: None,
            until_write: read_cache::ReadCache::default(),
            default_values: BTreeMap::new(),
            ignored_entries: BTreeMap::new(),
            until_change: read_cache::ReadCache::default(),
            observer: None,
        }
    }

    /// The client of a configured provider.
    pub(crate) fn required(client: Option<&Self>) -> Result<&Self, Failure> {
        client.ok_or_else(|| {
            Failure::new(
                "The provider is not configured, so it cannot call the API. Report this bug to its \
                 maintainer.",
            )
        })
    }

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

    /// The provider's own secrets and those of one request.
    pub(crate) fn secrets(&self, of_call: &Secrets) -> Secrets {
        let mut secrets = of_call.clone();
        secrets.extend(&self.settings.authenticator.secrets());
        if let Ok(connections) = &self.settings.connections {
            secrets.extend(&connections.secrets);
        }
        secrets
    }

    /// Sends an authenticated attempt, and one more with a new token if the API rejects the first token.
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
            if signed.is_due_for_renewal() {
                let again = self.signed(context, request, secrets, choice).await;
                signed = again.map_err(SendError::unsent)?;
            }
            let result = self
                .send_once(context, request, secrets, &signed.credentials)
                .await;
            if renewed {
                return Self::after_renewal(request, result?, (&signed, secrets));
            }
            if !signed.is_refused(&result) {
                return result;
            }
            renewed = true;
        }
    }

    /// Waits until the rate and concurrency limits allow another request.
    async fn slot(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
    ) -> Result<limit::Slot<'_>, SendError> {
        let unsent = || cancelled_before_sending(context, request, secrets);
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
            () = self.cancelled_after_grace(context, request.method) => {
                Err(SendError::permanent(Failure::new(format!(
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

    /// Completes when the RPC is cancelled, and for a write only after a grace period.
    async fn cancelled_after_grace(&self, context: &Context, method: Method) {
        context.cancelled().await;
        if method != Method::Get {
            tokio::time::sleep(self.settings.limits.grace).await;
        }
    }

    /// Sends the request and reads its response, following redirects within the same origin.
    async fn exchange(
        &self,
        request: &Request,
        secrets: &Secrets,
        credentials: &Credentials,
        log: Log<'_>,
    ) -> Result<Response, SendError> {
        let endpoint = self.endpoint(request).map_err(SendError::permanent)?;
        let http = self.http.get(request.server).or(self.http.get(""));
        let http = http
            .ok_or_else(|| {
                SendError::permanent(Failure::new(
                    "The request has no server URL. Report this to the provider's maintainer.",
                ))
            })?
            .get_or_try_init(|| async { transport::build(&endpoint, &self.settings) })
            .await
            .map_err(|failure| SendError::permanent(failure.clone()))?;
        let moved = credentials.moved_to_form(request).map(Box::new);
        let (request, credentials) = match moved.as_deref() {
            Some((request, credentials)) => (request, credentials),
            None => (request, credentials),
        };
        let mut url = endpoint.join(&request.path);
        append_query(&mut url, request, credentials);
        let mut has_seen_303 = false;
        for redirects in 0..=MAX_REDIRECTS {
            let headers = self
                .headers(request, credentials, &url)
                .map_err(SendError::unsent)?;
            if redirects == 0 {
                log.sending(&headers, credentials);
            }
            let sender = attempt::Sender {
                client: self,
                http: http.as_reqwest(),
                endpoint: &endpoint,
                request,
                headers: &headers,
                secrets,
            };
            let response = sender.send(&url, credentials).await?;
            if let Some(session) = &credentials.session {
                session.receive(&url, response.headers());
            }
            // A redirect to a login page is the response.
            let mut expired = credentials.expired.iter();
            let target = match expired.any(|one| one.status == response.status().as_u16()) {
                true => None,
                false => redirection(&url, &response),
            };
            match target {
                None => {
                    let response =
                        Response::read(response, request, secrets, &self.settings).await?;
                    url.set_query(None);
                    return Ok(Response {
                        redirected_to: (redirects > 0).then(|| url.into()),
                        is_see_other: has_seen_303,
                        ..response
                    });
                }
                Some(Ok(target)) if is_see_other(request, &url, response.status(), &target) => {
                    return Ok(Response::see_other(&response));
                }
                Some(target) => {
                    has_seen_303 |= response.status() == http::StatusCode::SEE_OTHER;
                    url = follow(request, &url, response.status(), &target, secrets)?;
                    restore_query_credentials(&mut url, credentials);
                    self.settings.limit.keep_pace().await;
                }
            }
        }
        Err(SendError::permanent(Failure::new(format!(
            "{} was redirected more than {MAX_REDIRECTS} times. Check the provider's `{}`.",
            request.describe(secrets),
            request.address()
        ))))
    }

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

    fn headers(
        &self,
        request: &Request,
        credentials: &Credentials,
        url: &Url,
    ) -> Result<HeaderMap, Failure> {
        let json = HeaderValue::from_static("application/json");
        let mut headers = HeaderMap::new();
        headers.insert(header::ACCEPT, json);
        let extra = self.settings.connections.as_ref();
        let extra = extra.into_iter().flat_map(|known| &known.headers);
        for (name, value) in self.settings.headers.iter().chain(extra) {
            headers.insert(name, value.clone());
        }
        let session = credentials.session.as_ref();
        let of_session = session
            .map(|one| one.credentials(url))
            .transpose()?
            .unwrap_or_default();
        let own = request.headers.iter().chain(&credentials.headers);
        for (name, value) in own.chain(&of_session.headers) {
            let value = match (name, headers.get(name)) {
                (&header::COOKIE, Some(other)) => join_cookies(other, value),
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
        Ok(headers)
    }
}

/// Joins two cookies, which must be sent in one header.
fn join_cookies(first: &HeaderValue, second: &HeaderValue) -> HeaderValue {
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

/// The error of a request that got no usable response.
#[derive(Debug)]
pub(crate) struct SendError {
    pub failure: Failure,
    /// Whether trying again may help.
    pub transient: bool,
    /// Whether the request has certainly not arrived.
    pub unsent: bool,
}

impl SendError {
    pub(crate) fn permanent(failure: Failure) -> Self {
        Self {
            failure,
            transient: false,
            unsent: false,
        }
    }

    pub(crate) fn transient(failure: Failure) -> Self {
        Self {
            transient: true,
            ..Self::permanent(failure)
        }
    }

    pub(crate) fn unsent(failure: Failure) -> Self {
        Self {
            unsent: true,
            ..Self::permanent(failure)
        }
    }

    fn into_failure(self) -> Failure {
        let failure = self.failure.unanswered(!self.unsent);
        match self.transient {
            true => failure.transient(),
            false => failure,
        }
    }
}

#[cfg(test)]
mod tests;

fn cancelled_before_sending(context: &Context, request: &Request, secrets: &Secrets) -> Failure {
    let (call, why) = (request.describe(secrets), why(context));
    Failure::new(format!("{call} was not sent because {why}.")).or_advise(resume(context))
}

/// The error for a provider argument that is still unknown.
fn known_after_apply(attribute: &'static str) -> Failure {
    let text = format!(
        "The provider cannot call the API yet: its `{attribute}` is known only after \
         apply. Apply the resources it depends on first (with -target)."
    );
    Failure::of_attribute(attribute, text)
}

/// Why the RPC has been cancelled, for messages.
pub(crate) fn why(context: &Context) -> &'static str {
    if context.is_overdue() {
        "the operation took too long"
    } else {
        "Terraform was interrupted"
    }
}

/// Advice for a cancelled RPC.
pub(crate) fn resume(context: &Context) -> &'static str {
    if context.is_overdue() {
        "Run Terraform again. If the operation needs more time, increase its value in `timeouts`."
    } else {
        RUN_AGAIN
    }
}

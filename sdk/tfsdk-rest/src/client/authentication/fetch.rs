//! Requests for tokens, and for the metadata of their issuer.

use super::assertion;
use super::discovery::{self, TokenEndpoint};
use super::grant::{self, Logout, TokenRequest, TokenResponse};
use super::token::{Denied, TokenSource};
use crate::client::endpoint::Endpoint;
use crate::client::{Settings, transport};
use crate::failure::Failure;
use crate::wire::response::{Response, as_utf_8};
use http::header::{ACCEPT, AUTHORIZATION, CONTENT_LENGTH, CONTENT_TYPE, USER_AGENT};
use http::{HeaderMap, Method};
use reqwest::Url;
use std::time::Duration;
use tfsdk::Context;
use tfsdk::log::Level;
use tokio::sync::OnceCell;

const MAX_RETRIES: u32 = 2;
/// The size limit of a token response.
const MAX_BYTES: usize = 1 << 20;

/// A token request, and the audience of its client assertion.
type Addressed<'a> = (&'a TokenRequest, &'a str);

/// The result of one attempt to reach the token endpoint.
enum Outcome {
    Received(Box<Response>),
    /// Trying again may help.
    Transient(String),
    Permanent(String),
}

impl TokenSource {
    /// The response to `token_request`. If the server rejects a client assertion, the next audience is tried.
    pub(super) async fn request_token(
        &self,
        endpoint: &TokenEndpoint,
        token_request: &TokenRequest,
        settings: &Settings,
        context: &Context,
    ) -> Result<TokenResponse, Denied> {
        let audiences = match self.audience.get() {
            Some(accepted) => vec![accepted.as_str()],
            None => endpoint.audiences(),
        };
        let mut audiences = audiences.into_iter().peekable();
        loop {
            let audience = audiences.next().unwrap_or_default();
            let sent = (token_request, audience);
            let sent = self.send(&endpoint.url, sent, settings, context).await;
            match sent.and_then(|(place, response)| self.token_in(&place, &response)) {
                Ok(token) => {
                    let _ = self.audience.set(audience.to_owned());
                    return Ok(token);
                }
                Err(denied) if self.blames_assertion(&denied) && audiences.peek().is_some() => {}
                Err(denied) => return Err(denied),
            }
        }
    }

    fn blames_assertion(&self, denied: &Denied) -> bool {
        let error = denied.error.as_deref();
        self.key.is_some() && error.is_some_and(|code| code != "invalid_scope")
    }

    /// Sends a token request with retries, which do no harm here. Returns its description with the response.
    pub(super) async fn send(
        &self,
        address: &Url,
        token_request: Addressed<'_>,
        settings: &Settings,
        context: &Context,
    ) -> Result<(String, Response), Denied> {
        let place = self.place(token_request.0.method.http().as_str(), address);
        let request = format!("The token request {place}");
        let attempt = || self.attempt(address, Some(token_request), settings);
        let response = with_retries(&request, attempt, settings, context).await?;
        let entry = context.logger().at(Level::Debug);
        entry
            .field("http_status", response.status)
            .emit("requested an access token");
        Ok((place, response))
    }

    /// Tries once to end a session. Terraform no longer takes diagnostics by then.
    pub(crate) async fn log_out(&self, logout: &Logout, settings: &Settings) {
        let Ok(credentials) = logout.session.credentials(&logout.url) else {
            return;
        };
        let mut request = logout.request.clone();
        add_missing(&mut request.headers, credentials.headers);
        add_missing(&mut request.query, credentials.query);
        self.attempt(&logout.url, Some((&request, "")), settings)
            .await;
    }

    /// Fetches the metadata of an issuer. The request has no client credentials and follows no redirect.
    pub(super) async fn discover(
        &self,
        url: &Url,
        settings: &Settings,
        context: &Context,
    ) -> Result<TokenEndpoint, Denied> {
        let url = discovery::metadata_url(url);
        let request = format!("The discovery request {}", self.place("GET", &url));
        let attempt = || self.attempt(&url, None, settings);
        let Response { status, body, .. } =
            with_retries(&request, attempt, settings, context).await?;
        let found = match status {
            200 => discovery::token_endpoint(&url, &body, self.secrets()),
            _ => Err(format!("returned {status}")),
        };
        found.map_err(|what| Denied {
            transient: matches!(status, 408 | 429 | 500..),
            ..denied(format!("{request} {what}."))
        })
    }

    /// Describes a request for messages, without its query: `POST https://login.example/token`.
    fn place(&self, method: &str, address: &Url) -> String {
        let origin = address.origin().ascii_serialization();
        let place = format!("{method} {origin}{}", address.path());
        self.secrets().shown(&place, 300).to_string()
    }

    /// One attempt: `token_request`, or else a `GET`.
    async fn attempt(
        &self,
        address: &Url,
        token_request: Option<Addressed<'_>>,
        settings: &Settings,
    ) -> Outcome {
        let own = own_endpoint(address, settings);
        let endpoint = own.cloned().unwrap_or_else(|| Endpoint::of(address));
        let build = || async { transport::build(&endpoint, settings) };
        // A client fits one origin, and the steps of a login may have two.
        let foreign = OnceCell::new();
        let http = if own.is_some() { &self.http } else { &foreign };
        let http = http.get_or_try_init(build).await;
        let prepared = http
            .map(|http| http.as_reqwest())
            .and_then(|http| Ok((http, self.prepared(http, address, token_request, settings)?)));
        let (http, request) = match prepared {
            Ok(prepared) => prepared,
            Err(failure) => {
                let cause = failure.to_string();
                let cause = cause.trim_end_matches('.');
                return Outcome::Permanent(format!("was not sent: {cause}"));
            }
        };
        let failed = |error: &reqwest::Error| {
            let cause = transport::cause(error, self.secrets());
            match error.is_connect() {
                true if let Some(proxy) = transport::proxy(&endpoint) => {
                    format!(
                        "could not connect ({cause}). {}",
                        proxy.advice().trim_end_matches('.')
                    )
                }
                true => format!("could not connect ({cause})"),
                false => format!("got no valid response ({cause})"),
            }
        };
        let mut incoming = match http.execute(request).await {
            Ok(incoming) => incoming,
            Err(error) => {
                return match transport::trust_advice(&error, settings) {
                    Some(advice) => {
                        let cause = transport::cause(&error, self.secrets());
                        let advice = advice.trim_end_matches('.');
                        Outcome::Permanent(format!("could not connect ({cause}). {advice}"))
                    }
                    None => Outcome::Transient(failed(&error)),
                };
            }
        };
        let mut response = Response::new(incoming.status().as_u16(), incoming.headers());
        loop {
            match incoming.chunk().await {
                Ok(Some(chunk)) if response.body.len() + chunk.len() > MAX_BYTES => {
                    return Outcome::Permanent("returned more than 1 MiB".to_owned());
                }
                Ok(Some(chunk)) => response.body.extend_from_slice(&chunk),
                Ok(None) => {
                    response.body = as_utf_8(&response.body).into_owned();
                    return Outcome::Received(Box::new(response));
                }
                Err(error) => return Outcome::Transient(failed(&error)),
            }
        }
    }

    fn prepared(
        &self,
        http: &reqwest::Client,
        address: &Url,
        token_request: Option<Addressed<'_>>,
        settings: &Settings,
    ) -> Result<reqwest::Request, Failure> {
        let method = token_request.map_or(Method::GET, |(own, _)| own.method.http());
        let mut url = address.clone();
        for (name, value) in token_request.iter().flat_map(|(own, _)| &own.query) {
            url.query_pairs_mut().append_pair(name, value);
        }
        let mut request = http
            .request(method.clone(), url)
            .header(USER_AGENT, settings.user_agent.as_bytes())
            .headers(usual_headers(address, settings))
            .header(ACCEPT, "application/json");
        if let Some((token_request, audience)) = token_request {
            request = match token_request.media_type {
                Some(media_type) => request
                    .header(CONTENT_TYPE, media_type)
                    .body(self.body(token_request, audience)?),
                None if matches!(method, Method::GET | Method::DELETE) => request,
                None => request.header(CONTENT_LENGTH, 0),
            };
            if let Some(authorization) = &token_request.authorization {
                request = request.header(AUTHORIZATION, authorization);
            }
            request = request.headers(token_request.headers.iter().cloned().collect());
        }
        let mut request = request
            .build()
            .map_err(|error| Failure::new(transport::cause(&error, self.secrets()).to_string()))?;
        if own_endpoint(address, settings).is_some() {
            let hook = &settings.authenticator.hook;
            hook.apply(&mut request, false, self.secrets())?;
        }
        Ok(request)
    }

    /// The body of one attempt, with a new client assertion if the client has a private key.
    fn body(&self, token_request: &TokenRequest, audience: &str) -> Result<String, Failure> {
        let Some(key) = &self.key else {
            return Ok(token_request.body.clone());
        };
        let jwt = key.assertion(audience)?;
        self.learned.add(&jwt);
        let fields = [
            ("client_assertion_type", assertion::TYPE),
            ("client_assertion", &jwt),
        ];
        Ok(format!("{}&{}", token_request.body, grant::form(&fields)))
    }

    fn token_in(&self, place: &str, response: &Response) -> Result<TokenResponse, Denied> {
        if !response.is_success() {
            return Err(self.refusal(place, response));
        }
        grant::token(self.grant(), &response.headers, &response.body)
            .map_err(|what| denied(format!("The response to the token request {place} {what}.")))
    }

    /// The reason for which the server has rejected a token request.
    pub(super) fn refusal(&self, place: &str, response: &Response) -> Denied {
        let (status, body) = (response.status, &response.body);
        if (300..400).contains(&status) {
            return denied(format!(
                "The token request {place} was redirected ({status}). The provider did not \
                 follow the redirect because the request contains credentials. The token URL must \
                 be the redirect's target."
            ));
        }
        let said = grant::refusal(&response.content_type, body, self.secrets());
        let said = said.map_or_else(String::new, |said| format!(": {said}"));
        // A server error says nothing about the credentials, so the refresh token is kept.
        let transient = matches!(status, 408 | 429) || status >= 500;
        let error = grant::error(body).filter(|_| !transient);
        let refused = status < 500 && !matches!(status, 404 | 405 | 408 | 429);
        Denied {
            text: format!("The token request {place} returned {status}{said}"),
            transient,
            error: error.or_else(|| refused.then(|| "refused".to_owned())),
        }
    }
}

fn add_missing<Name: PartialEq, Value>(own: &mut Vec<(Name, Value)>, others: Vec<(Name, Value)>) {
    for (name, value) in others {
        if !own.iter().any(|(known, _)| *known == name) {
            own.push((name, value));
        }
    }
}

/// The response to the last attempt. `request` begins the error's sentence.
async fn with_retries<Attempt: Future<Output = Outcome>>(
    request: &str,
    attempt: impl Fn() -> Attempt,
    settings: &Settings,
    context: &Context,
) -> Result<Response, Denied> {
    let mut pause = settings.limits.pause;
    let mut repetitions = 0;
    loop {
        let outcome = attempt().await;
        let limit = context.time_left().unwrap_or(settings.limits.longest_asked);
        let wait = match &outcome {
            Outcome::Received(response) if matches!(response.status, 408 | 429 | 502..=504) => {
                let asked = response.asked_pause().or_else(|| {
                    let reset = response.reset()?;
                    reset.checked_add(pause).filter(|wait| *wait < limit)
                });
                asked.map_or(Some(pause), |asked| (asked < limit).then_some(asked))
            }
            Outcome::Transient(_) => Some(pause),
            Outcome::Received(_) | Outcome::Permanent(_) => None,
        };
        match (wait.filter(|_| repetitions < MAX_RETRIES), outcome) {
            (Some(wait), _) => tokio::time::sleep(wait.max(pause)).await,
            (None, Outcome::Received(response)) => return Ok(*response),
            (None, Outcome::Transient(what) | Outcome::Permanent(what)) => {
                return Err(Denied {
                    transient: wait.is_some(),
                    ..denied(format!("{request} {what}."))
                });
            }
        }
        repetitions += 1;
        pause = (pause * 2).min(Duration::from_secs(10));
    }
}

/// A failure that the credentials may have caused.
pub(super) fn refused(text: String) -> Denied {
    Denied {
        error: Some("refused".to_owned()),
        ..denied(text)
    }
}

fn denied(text: String) -> Denied {
    Denied {
        text,
        error: None,
        transient: false,
    }
}

/// The provider's endpoint, if `address` is on its origin, and so on its Unix socket if it has one.
fn own_endpoint<'a>(address: &Url, settings: &'a Settings) -> Option<&'a Endpoint> {
    let endpoint = settings.endpoint.as_ref().ok();
    endpoint.filter(|own| own.join("/").origin() == address.origin())
}

/// The provider's fixed headers, which a gateway also needs on a token request. No other host gets them.
fn usual_headers(address: &Url, settings: &Settings) -> HeaderMap {
    if own_endpoint(address, settings).is_none() {
        return HeaderMap::new();
    }
    let mut headers = settings.headers.clone();
    if let Ok(connections) = &settings.connections {
        headers.extend(connections.headers.clone());
    }
    for own in [ACCEPT, AUTHORIZATION, CONTENT_TYPE] {
        headers.remove(own);
    }
    headers
}

//! Watching and guarding a provider's requests, for tools that run it against a real API.

pub use super::adaptation::Adaptation;
pub use super::codec::{Codec, Reading, Similarity};
pub use crate::failure::Stop;

use super::Client;
use crate::declaration::{Method, Signing};
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::value::time::CreationTime;
use crate::wire::request::{From, Request};
use crate::wire::response::Response;
use async_trait::async_trait;
use http::header::{HeaderName, HeaderValue};
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::Context;
use tfsdk::log::Level;

/// Sees every API request of a provider, once for all its retries. Token requests are not shown.
#[async_trait]
pub trait Observer: std::fmt::Debug + Send + Sync {
    /// Receives the client of a provider that has been configured.
    fn configured(&self, client: &Arc<Client>);

    /// Runs before a request is sent.
    ///
    /// # Errors
    /// Why the request must not be sent, as a sentence for the provider's error.
    async fn before(&self, request: &HttpRequest) -> Result<(), String>;

    /// Receives the response, or the reason why there is none.
    fn after(&self, request: &HttpRequest, response: Result<&HttpResponse, &str>);

    /// Runs when a write of the resource type departs from its planned request, before the adapted request is sent.
    fn adapted(&self, _type_name: &str, _adaptation: Adaptation) {}

    /// Runs when a plan or an apply of the resource type fails because the provider will not send a write.
    fn stopped(&self, _type_name: &str, _stop: Stop) {}

    /// Whether the tool knows that its objects are new, and checks each outcome itself. The provider then warns where an
    /// outcome would stop it, so that the tool keeps an untainted object to examine.
    #[doc(hidden)]
    fn inspects_outcomes(&self) -> bool {
        false
    }

    /// A response that the provider takes without sending the request. [`Self::before`] and [`Self::after`] are then
    /// not called.
    fn known_response(&self, _request: &HttpRequest) -> Option<HttpResponse> {
        None
    }

    /// How long the provider pauses before it repeats a request whose response may lag behind a write.
    fn lag_pause(&self, usual: Duration) -> Duration {
        usual
    }

    /// The request that [`Client::send_raw`] sends in place of this one, if it differs.
    fn amend_raw(&self, _request: &HttpRequest) -> Option<HttpRequest> {
        None
    }

    /// What [`Client::send_raw`] returns in place of `response`.
    #[doc(hidden)]
    fn amend_response(
        &self,
        _request: &HttpRequest,
        _response: &HttpResponse,
    ) -> Option<HttpResponse> {
        None
    }
}

/// A request without its credentials.
#[derive(Clone, Debug)]
pub struct HttpRequest {
    /// The method.
    pub method: Method,
    /// Percent-encoded, and relative to the endpoint unless `is_from_host`.
    pub path: String,
    /// Whether the path lies outside the endpoint's base path.
    pub is_from_host: bool,
    /// Percent-encoded names and values.
    pub query: Vec<(String, String)>,
    /// The headers of this operation.
    pub headers: Vec<(String, String)>,
    /// Empty if there is none. [`Client::send_raw`] sends it as JSON, unless `headers` has a `content-type`.
    pub body: Vec<u8>,
    /// The provider attribute with the server's URL; empty for `endpoint`.
    pub server: String,
    /// The operation's own security requirements.
    pub signing: Signing,
}

/// A response of any status.
#[derive(Clone, Debug)]
pub struct HttpResponse {
    /// The status code.
    pub status: u16,
    /// The headers.
    pub headers: http::HeaderMap,
    /// The body.
    pub body: Vec<u8>,
}

/// The credentials of several clients. It outlives them, and keeps none of their connections open.
#[derive(Clone, Debug, Default)]
pub struct CredentialMask(Secrets);

impl CredentialMask {
    /// Adds the credentials of `client`, including the tokens that it obtains later.
    pub fn add(&mut self, client: &Client) {
        self.0.extend(&client.secrets(&Secrets::default()));
    }

    /// `text` without any of the credentials.
    pub fn apply(&self, text: &str) -> String {
        self.0.mask(text)
    }
}

/// Whether a property or header of this name is masked in logs.
pub fn is_secret_name(name: &str) -> bool {
    tfsdk_conventions::secret::is_masked(name)
}

/// Whether no wrong clock or time zone can make this the creation time of a new object.
pub fn is_old(creation_time: &str) -> bool {
    CreationTime::parse(creation_time).is_some_and(CreationTime::is_old)
}

/// Whether a provider takes the response to a read for that of a missing object, if `gone` has an entry with its
/// status and with `wanted` as its body.
pub fn matches_gone(wanted: &str, status: u16, body: Vec<u8>) -> bool {
    let response = Response {
        status,
        body,
        ..Response::default()
    };
    crate::wire::response::read_has(wanted, &response)
}

fn observed(response: &Response) -> HttpResponse {
    HttpResponse {
        status: response.status,
        headers: response.headers.clone(),
        body: response.body.clone(),
    }
}

/// Converts `request` for an [`Observer`]. `relative` is its path below the endpoint, if it lies there.
pub(crate) fn described(request: &Request, relative: Option<&str>) -> HttpRequest {
    let fixed = request.fixed_query.iter().flat_map(|all| all.split('&'));
    let fixed = fixed.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    let headers = request.headers.iter();
    let headers = headers
        .filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
    HttpRequest {
        method: request.method,
        path: relative.unwrap_or(&request.path).to_owned(),
        is_from_host: relative.is_none(),
        query: fixed
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .chain(request.query.iter().cloned())
            .collect(),
        headers: headers.collect(),
        body: request.body.as_deref().unwrap_or_default().to_vec(),
        server: request.server.to_owned(),
        signing: request.signing,
    }
}

/// The reverse of [`described`].
pub(super) fn sendable(request: &HttpRequest, server: &'static str) -> Request {
    let headers = request.headers.iter().filter_map(|(name, value)| {
        HeaderName::try_from(name)
            .ok()
            .zip(HeaderValue::from_bytes(value.as_bytes()).ok())
    });
    let (mut media_type, headers): (Vec<_>, _) =
        headers.partition(|(name, _)| name == http::header::CONTENT_TYPE);
    Request {
        keyed: Default::default(),
        is_checked: false,
        operation: None,
        method: request.method,
        path: request.path.clone(),
        fixed_query: None,
        query: request.query.clone(),
        headers,
        body: (!request.body.is_empty()).then(|| request.body.clone().into()),
        media_type: media_type.pop().map_or(
            HeaderValue::from_static("application/json"),
            |(_, content_type)| content_type,
        ),
        server,
        anonymous: false,
        from: match request.is_from_host {
            true => From::Host,
            false => From::Endpoint,
        },
        signing: request.signing,
        gone: &[],
        repeatable: matches!(request.method, Method::Get | Method::Delete),
    }
}

/// A trait object, or each caller's future would contain the whole HTTP stack, which the compiler checks for `Send`.
type Sending<'a> = Pin<Box<dyn Future<Output = Result<Response, Failure>> + Send + 'a>>;

impl Client {
    /// Sends `request` with the provider's authentication, retries and limits. The observer may only amend it.
    ///
    /// # Errors
    /// Why there is no response.
    pub async fn send_raw(&self, request: &HttpRequest) -> Result<HttpResponse, String> {
        let amended = self
            .observer
            .as_ref()
            .and_then(|observer| observer.amend_raw(request));
        let sent = sendable(
            amended.as_ref().unwrap_or(request),
            self.server_named(&request.server),
        );
        let secrets = self.secrets(&Secrets::default());
        let context = Context::default();
        let response = self.send_unobserved(&context, &sent, &secrets).await;
        let response = observed(&response.map_err(|failure| failure.to_string())?);
        let observer = self.observer.as_ref();
        let amended = observer.and_then(|observer| observer.amend_response(request, &response));
        Ok(amended.unwrap_or(response))
    }

    /// `text` without the provider's credentials.
    pub fn mask_credentials(&self, text: &str) -> String {
        self.secrets(&Secrets::default()).mask(text)
    }

    /// The part of an absolute path that follows the endpoint's base path.
    pub fn below_endpoint<'a>(&self, path: &'a str) -> Option<&'a str> {
        path.strip_prefix(&self.base_path()?)
            .filter(|rest| rest.starts_with('/'))
    }

    async fn send_observed(
        &self,
        observer: &dyn Observer,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
    ) -> Result<Response, Failure> {
        let relative = match request.from {
            From::Endpoint => Some(request.path.as_str()),
            From::Host => self.below_endpoint(&request.path),
        };
        let seen = described(request, relative);
        if let Some(known) = observer.known_response(&seen) {
            return Ok(Response {
                body: known.body,
                ..Response::new(known.status, &known.headers)
            });
        }
        observer.before(&seen).await.map_err(Failure::new)?;
        let result = self.send_unobserved(context, request, secrets).await;
        match &result {
            Ok(response) => observer.after(&seen, Ok(&observed(response))),
            Err(failure) => observer.after(&seen, Err(&failure.to_string())),
        }
        result
    }

    /// Passes `adaptation` to the log and the observer.
    pub(crate) fn report_adaptation(
        &self,
        context: &Context,
        type_name: &str,
        adaptation: Adaptation,
    ) {
        let name = adaptation.name();
        let entry = context.logger().at(Level::Info).field("adaptation", name);
        entry.emit(&format!("adaptation {name} in {type_name}"));
        if let Some(observer) = &self.observer {
            observer.adapted(type_name, adaptation);
        }
    }

    pub(crate) fn report_stop(&self, type_name: &str, stop: Stop) {
        if let Some(observer) = &self.observer {
            observer.stopped(type_name, stop);
        }
    }

    /// See [`Observer::inspects_outcomes`].
    pub(crate) fn is_inspected(&self) -> bool {
        (self.observer.as_ref()).is_some_and(|observer| observer.inspects_outcomes())
    }

    pub(crate) fn lag_pause(&self, usual: Duration) -> Duration {
        (self.observer.as_ref()).map_or(usual, |observer| observer.lag_pause(usual))
    }

    pub(crate) fn observed_by(mut self, observer: Option<Arc<dyn Observer>>) -> Arc<Self> {
        self.observer = observer;
        let client = Arc::new(self);
        if let Some(observer) = &client.observer {
            observer.configured(&client);
        }
        client
    }

    /// Sends `request` and returns the response, whatever its status.
    pub(crate) fn send<'a>(
        &'a self,
        context: &'a Context,
        request: &'a Request,
        secrets: &'a Secrets,
    ) -> Sending<'a> {
        match self.observer.as_deref() {
            Some(observer) => Box::pin(self.send_observed(observer, context, request, secrets)),
            None => self.send_unobserved(context, request, secrets),
        }
    }

    fn send_unobserved<'a>(
        &'a self,
        context: &'a Context,
        request: &'a Request,
        secrets: &'a Secrets,
    ) -> Sending<'a> {
        Box::pin(self.send_with_retries(context, request, secrets))
    }

    /// The declared spelling of a server's attribute; empty for `endpoint`.
    fn server_named(&self, name: &str) -> &'static str {
        let server = self.settings.servers.get_key_value(name);
        server.map_or("", |(name, _)| name)
    }

    /// The endpoint's path without its final slash.
    fn base_path(&self) -> Option<String> {
        let url = self.settings.endpoint.as_ref().ok()?.join("/");
        Some(url.path().trim_end_matches('/').to_owned())
    }
}

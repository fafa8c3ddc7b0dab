//! Builds the HTTP client, and turns its transport errors into messages. It is reqwest over rustls with ring, named
//! explicitly so that no process-wide crypto provider is installed or relied upon.

use super::connection::{Proxy, Rejection};
use super::endpoint::Endpoint;
use super::{SendError, Settings};
use crate::client::crypto::crypto_provider;
use crate::declaration::Method;
use crate::failure::{Failure, RETRY, UNUSABLE_RESPONSE};
use crate::value::secrets::{Secrets, Shown};
use crate::wire::request::Request;
use rustls::ClientConfig;
use std::error::Error;
use std::sync::Arc;

/// Hides reqwest's many inner types, which the compiler would check for `Sync` in each future that borrows a client.
pub(crate) type HttpClient = Box<dyn AsReqwest>;

pub(crate) trait AsReqwest: std::fmt::Debug + Send + Sync {
    fn as_reqwest(&self) -> &reqwest::Client;
}

impl AsReqwest for reqwest::Client {
    fn as_reqwest(&self) -> &Self {
        self
    }
}

pub(crate) fn build(endpoint: &Endpoint, settings: &Settings) -> Result<HttpClient, Failure> {
    build_through(proxy(endpoint), endpoint, settings)
}

pub(super) fn build_through(
    proxy: Option<Proxy>,
    endpoint: &Endpoint,
    settings: &Settings,
) -> Result<HttpClient, Failure> {
    let mut builder = reqwest::Client::builder()
        .tls_backend_preconfigured(tls_config(endpoint, proxy.as_ref(), settings)?)
        .user_agent(&settings.user_agent)
        .redirect(reqwest::redirect::Policy::none())
        .referer(false)
        // There are never more connections than concurrent requests, so all can be kept.
        .pool_max_idle_per_host(usize::MAX)
        .connect_timeout(settings.limits.connect)
        .timeout(settings.limits.request)
        .no_proxy();
    if let Some(proxy) = proxy.and_then(|proxy| reqwest::Proxy::all(proxy.url).ok()) {
        builder = builder.proxy(proxy);
    }
    #[cfg(unix)]
    if let Some(socket) = endpoint.socket() {
        builder = builder.unix_socket(socket);
    }
    let client = builder.build().map_err(|error| {
        Failure::new(format!(
            "The provider could not create its HTTP client: {}. Check the proxy and TLS settings.",
            cause(&error, &Secrets::default())
        ))
    })?;
    Ok(Box::new(client))
}

/// The proxy that the environment has for `endpoint`. An API on this machine has none.
pub(super) fn proxy(endpoint: &Endpoint) -> Option<Proxy> {
    if endpoint.is_local() || endpoint.socket().is_some() {
        return None;
    }
    Proxy::of(&endpoint.join("/"), &|name| std::env::var(name).ok())
}

/// Loads the system's CA certificates only for an `https` endpoint or proxy: a small container that uses plain `http` may have none.
fn tls_config(
    endpoint: &Endpoint,
    proxy: Option<&Proxy>,
    settings: &Settings,
) -> Result<ClientConfig, Failure> {
    let connections = settings.connections.as_ref().map_err(Failure::clone)?;
    let certificates = &connections.certificates;
    let wrong = |error: rustls::Error| {
        Failure::new(format!(
            "The provider could not set up TLS: {error}. Check the configured certificates, \
             install the system's CA certificates, or set the environment variable SSL_CERT_FILE \
             to a CA bundle."
        ))
    };
    if endpoint.is_encrypted() {
        let mut config = certificates.tls_config().map_err(wrong)?;
        config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
        return Ok(config);
    }
    if proxy.is_some_and(|proxy| proxy.url.scheme() == "https") {
        return certificates.tls_config().map_err(wrong);
    }
    let provider = Arc::new(crypto_provider());
    let builder = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(wrong)?;
    Ok(builder
        .with_root_certificates(rustls::RootCertStore::empty())
        .with_no_client_auth())
}

/// Describes an error that occurred before any response. Omits the URL, whose query may contain a key.
pub(super) fn explain(
    error: &reqwest::Error,
    request: &Request,
    secrets: &Secrets,
    endpoint: &Endpoint,
    settings: &Settings,
) -> SendError {
    let timed_out = error.is_timeout();
    let what = match kind(error) {
        _ if error.is_connect() && timed_out => "could not connect in time",
        _ if error.is_connect() => "could not connect",
        _ if timed_out => "timed out waiting for a response",
        Kind::NotHttp => "returned a response that is not HTTP",
        Kind::Closed => "failed: the connection was closed before a response arrived",
        Kind::Other => "got no valid response",
    };
    let mut text = format!("{} {what}", request.describe(secrets));
    let cause = cause(error, secrets);
    let is_explained = timed_out || chain(error).any(is_connection_closed);
    if !is_explained && !cause.as_str().is_empty() {
        text.push_str(&format!(" ({cause})"));
    }
    text.push('.');
    if let Some(advice) = trust_advice(error, settings) {
        return SendError::unsent(Failure::new(text).advise(&advice));
    }
    if error.is_connect() {
        let origin = endpoint.origin();
        let address = request.address();
        let advice = proxy(endpoint).map(|proxy| proxy.advice());
        let advice = advice
            .as_deref()
            .unwrap_or("Check that it is correct, and that the API is running.");
        text.push_str(&format!(
            " The provider's `{address}` points to {origin}. {advice}"
        ));
    }
    // The write may have arrived although its response has not.
    if request.method != Method::Get && !error.is_connect() && !error.is_builder() {
        text.push_str(" The API may still have applied the request.");
    }
    let failure = match kind(error) {
        _ if error.is_connect() => Failure::new(text),
        _ if !request.repeatable => Failure::new(text).or_advise(super::CHECK_FIRST),
        Kind::NotHttp => Failure::new(text).or_advise(&format!(
            "Check the scheme and port of the provider's `{}`.",
            request.address()
        )),
        _ => Failure::new(text).or_advise(RETRY),
    };
    if error.is_builder() {
        SendError::permanent(failure)
    } else if timed_out && !error.is_connect() {
        too_slow(failure)
    } else {
        SendError {
            unsent: error.is_connect(),
            ..SendError::transient(failure)
        }
    }
}

/// Describes an error that occurred while the response body was being read.
pub(super) fn cut_off(
    error: &reqwest::Error,
    status: &str,
    request: &Request,
    secrets: &Secrets,
) -> SendError {
    let failure = Failure::new(format!(
        "{} returned {status}, but the response was truncated ({}).",
        request.describe(secrets),
        cause(error, secrets)
    ))
    .introduced_by(UNUSABLE_RESPONSE)
    .or_advise(if request.repeatable {
        RETRY
    } else {
        super::CHECK_FIRST
    });
    match error.is_timeout() {
        true => too_slow(failure),
        false => SendError::transient(failure),
    }
}

/// A timeout is not retried at once, but a poll may try again at its next turn.
fn too_slow(failure: Failure) -> SendError {
    SendError::permanent(failure.transient())
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Closed,
    NotHttp,
    Other,
}

fn kind(error: &reqwest::Error) -> Kind {
    use std::io::ErrorKind::{BrokenPipe, ConnectionAborted, ConnectionReset, UnexpectedEof};
    for error in chain(error) {
        let of_http = error.downcast_ref::<hyper::Error>();
        if of_http.is_some_and(hyper::Error::is_parse) {
            return Kind::NotHttp;
        }
        if is_connection_closed(error) {
            return Kind::Closed;
        }
        let io_kind = error.downcast_ref().map(std::io::Error::kind);
        if let Some(BrokenPipe | ConnectionAborted | ConnectionReset | UnexpectedEof) = io_kind {
            return Kind::Closed;
        }
    }
    Kind::Other
}

/// Whether the error says no more than that the connection ended.
fn is_connection_closed(error: &(dyn Error + 'static)) -> bool {
    let error = error.downcast_ref::<hyper::Error>();
    error.is_some_and(|error| error.is_incomplete_message() || error.is_closed())
}

fn chain<'a>(error: &'a (dyn Error + 'static)) -> impl Iterator<Item = &'a (dyn Error + 'static)> {
    std::iter::successors(Some(error), |error: &&'a (dyn Error + 'static)| {
        (*error).source()
    })
}

/// How to trust the server, if `error` rejects its certificate. No retry changes that.
pub(crate) fn trust_advice(error: &reqwest::Error, settings: &Settings) -> Option<String> {
    let innermost = chain(error).last().filter(|_| error.is_connect())?;
    let argument = settings.connections.as_ref().ok()?.authority;
    Rejection::of(&innermost.to_string())?.advice(argument)
}

/// The message of the innermost error; the outer ones add nothing.
pub(crate) fn cause(error: &reqwest::Error, secrets: &Secrets) -> Shown {
    let texts = chain(error).map(|error| {
        let text = match error.downcast_ref::<reqwest::Error>() {
            // reqwest's own messages contain the URL.
            Some(_) => String::new(),
            None => error.to_string(),
        };
        secrets.shown(
            Rejection::of(&text).map_or(text.as_str(), |one| one.cause()),
            200,
        )
    });
    texts
        .filter(|text| !text.as_str().is_empty())
        .last()
        .unwrap_or_else(|| secrets.shown("", 0))
}

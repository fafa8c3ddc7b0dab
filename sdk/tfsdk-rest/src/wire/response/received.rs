//! An HTTP response of any status, with its body and with what the client knows about the attempts that led to it.
//!
//! ```text
//! 403 with Retry-After: 9          is_rate_limited
//! 502, to a write                  may_have_happened: the API behind a gateway may have applied it
//! 503 with Retry-After             has not happened: the server turned it away
//! ```

use super::{has_condition, is_notice, parse_quietly, rate_limit, reports_error};
use crate::failure::Failure;
use crate::value::secrets::{Ending, Secrets, Shown};
use http::HeaderMap;
use http::header::{self, AsHeaderName};
use std::time::Duration;

#[derive(Clone, Debug, Default)]
pub(crate) struct Response {
    pub status: u16,
    pub content_type: String,
    pub location: Option<String>,
    pub retry_after: Option<String>,
    /// The `Link` headers.
    pub links: Vec<String>,
    /// All headers.
    pub headers: HeaderMap,
    pub body: Vec<u8>,
    /// The body as the server has sent it, if a jq expression of the mapping has replaced `body`.
    pub unconverted: Option<Vec<u8>>,
    /// The `X-Total-Count` header.
    pub total: Option<String>,
    /// Why the body is truncated. The truncated body of a successful write is dropped.
    pub cut_off: Option<Shown>,
    /// The failure of the mapping's expression on this response, which then has no body.
    pub unreadable: Option<Failure>,
    /// Whether an earlier attempt of the same request may have been applied.
    pub doubtful: bool,
    /// Set if the client did not retry because the server asked for too long a pause. It is a sentence for the error.
    pub late: Option<String>,
    /// Set if the client has left a retry to its caller, which first checks whether the write was applied. It is the
    /// pause before that retry.
    pub postponed: Option<Duration>,
    /// Whether the request has failed in each of its retries.
    pub is_exhausted: bool,
    /// The URL that has responded, without its query, if the request was redirected.
    pub redirected_to: Option<String>,
    /// Whether a 303 has led to this response.
    pub is_see_other: bool,
}

impl Response {
    /// A response whose body has not been read yet.
    pub(crate) fn new(status: u16, headers: &HeaderMap) -> Self {
        Self {
            status,
            content_type: text(headers, header::CONTENT_TYPE).unwrap_or_default(),
            location: text(headers, header::LOCATION),
            retry_after: text(headers, header::RETRY_AFTER),
            links: headers
                .get_all(header::LINK)
                .iter()
                .filter_map(|link| link.to_str().ok().map(str::to_owned))
                .collect(),
            total: text(headers, "x-total-count"),
            headers: headers.clone(),
            ..Self::default()
        }
    }

    pub(crate) fn is_success(&self) -> bool {
        (200..300).contains(&self.status)
    }

    /// Whether the object is not there (any more).
    pub(crate) fn is_gone(&self) -> bool {
        matches!(self.status, 404 | 410)
    }

    /// The text of a header.
    pub(crate) fn header(&self, name: &str) -> Option<String> {
        text(&self.headers, name)
    }

    /// An entity tag need not be ASCII (RFC 9110, 8.8.3).
    pub(crate) fn etag(&self) -> Option<String> {
        String::from_utf8(self.headers.get("etag")?.as_bytes().to_vec()).ok()
    }

    /// The pause that `Retry-After` asks for.
    pub(crate) fn asked_pause(&self) -> Option<Duration> {
        let text = self.retry_after.as_deref()?;
        rate_limit::retry_after(text, rate_limit::server_time(&self.headers))
    }

    /// The time until an exhausted rate limit resets.
    pub(crate) fn reset(&self) -> Option<Duration> {
        rate_limit::reset(self.status, &self.headers)
    }

    /// Whether a rate limit rejected the request. Some APIs use 403 for that.
    pub(crate) fn is_rate_limited(&self) -> bool {
        match self.status {
            429 => true,
            403 => self.retry_after.is_some() || self.reset().is_some(),
            _ => false,
        }
    }

    /// `404 Not Found`
    pub(crate) fn status_text(&self) -> String {
        let code = http::StatusCode::from_u16(self.status).ok();
        match code.and_then(|code| code.canonical_reason()) {
            Some(reason) => format!("{} {reason}", self.status),
            None => self.status.to_string(),
        }
    }

    /// The body in which to look for an error. That is usually the one after the mapping's expression. But an
    /// expression must not hide an error, so the server's own body counts if only that has an error or a notice.
    pub(crate) fn report(&self) -> &[u8] {
        let Some(original) = &self.unconverted else {
            return &self.body;
        };
        let was_report =
            parse_quietly(original).is_some_and(|json| reports_error(&json) || is_notice(&json));
        let is_still_error = || parse_quietly(&self.body).is_some_and(|json| reports_error(&json));
        if was_report && !is_still_error() {
            return original;
        }
        &self.body
    }

    /// Takes the `failure` that this response has caused, and marks it as transient if the body reports a condition
    /// such as maintenance. An error in the body does not count: it may be the API's usual response for a missing
    /// object.
    pub(crate) fn classified(&self, failure: Failure) -> Failure {
        let json = parse_quietly(self.report()).unwrap_or_default();
        if has_condition(&json) && !reports_error(&json) {
            return failure.transient();
        }
        failure
    }

    /// The server's message in an error response.
    pub(crate) fn message(&self, secrets: &Secrets) -> Option<Shown> {
        crate::wire::message::of_server(&self.content_type, self.report(), self.ending(), secrets)
    }

    /// The message with its details. Errors show this, but only the message decides what a response means.
    pub(crate) fn explanation(&self, secrets: &Secrets) -> Option<Shown> {
        crate::wire::message::with_details(
            &self.content_type,
            self.report(),
            self.ending(),
            secrets,
        )
        .map(|said| secrets.without_configured(said))
    }

    /// Whether the body is complete. Redaction needs that, since a truncated body may end in a part of a secret.
    fn ending(&self) -> Ending {
        match self.cut_off {
            Some(_) => Ending::Cut,
            None => Ending::Whole,
        }
    }

    /// Whether a write may have been applied despite this error status.
    pub(crate) fn may_have_happened(&self) -> bool {
        let turned_away = self.status == 503 && self.retry_after.is_some();
        // 501 means that the server does not implement the request at all.
        self.status >= 500 && self.status != 501 && !turned_away
    }
}

fn text(headers: &HeaderMap, name: impl AsHeaderName) -> Option<String> {
    headers.get(name)?.to_str().ok().map(str::to_owned)
}

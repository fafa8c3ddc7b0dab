//! `303 See Other` after a write: the result of a success, or a gateway's login page.

use super::authentication::Credentials;
use super::log::Log;
use super::{Client, SendError};
use crate::declaration::Method;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::{Response, parse_quietly, reports_error};
use http::header::{ETAG, IF_MATCH};

const LOGIN_PAGES: &[&str] = &[
    "login",
    "signin",
    "sign_in",
    "sign-in",
    "sso",
    "auth",
    "authorize",
];

impl Client {
    /// Turns a 303 into the success that it stands for. Other responses pass through.
    pub(super) async fn see_other(
        &self,
        write: &Request,
        response: Response,
        credentials: &Credentials,
        log: Log<'_>,
    ) -> Result<Response, SendError> {
        let (303, Some(location)) = (response.status, &response.location) else {
            return Ok(response);
        };
        if credentials.is_expired(&response) {
            return Ok(response);
        }
        // Never a retryable error: that would repeat the write.
        let unconfirmed = || SendError::permanent(unconfirmed(write, location, log.secrets));
        let mut read = self
            .next(write, location, log.secrets)
            .map_err(|_| unconfirmed())?;
        if let Some(status) = implied_status(write, &read) {
            return Ok(Response { status, ..response });
        }
        let is_same = path(&read) == path(write);
        if !is_same && LOGIN_PAGES.contains(&split(&read).1) {
            return Err(unconfirmed());
        }
        (read.method, read.body) = (Method::Get, None);
        read.headers.retain(|(name, _)| name != IF_MATCH);
        let log = Log {
            request: &read,
            ..log
        };
        self.settings.limit.keep_pace().await;
        let result = self.exchange(&read, log.secrets, credentials, log).await;
        let mut result = result.map_err(|_| unconfirmed())?;
        let is_confirmed = match write.method {
            Method::Delete if is_same => result.is_gone(),
            _ => is_api_success(&result),
        };
        // The target may be another resource, such as a job.
        result.headers.remove(ETAG);
        result.headers.extend(response.headers.clone());
        (result.location, result.is_see_other) = (Some(location.clone()), true);
        is_confirmed.then_some(result).ok_or_else(unconfirmed)
    }
}

/// The equivalent status, where the target alone shows that the write succeeded.
fn implied_status(write: &Request, target: &Request) -> Option<u16> {
    let (status, expected, found) = match write.method {
        Method::Post => (201, path(write), split(target).0),
        Method::Delete => (204, split(write).0, path(target)),
        _ => (204, write.path.as_str(), target.path.as_str()),
    };
    (write.from == target.from && !found.is_empty() && found == expected).then_some(status)
}

fn is_api_success(response: &Response) -> bool {
    let has_result = || parse_quietly(&response.body).is_some_and(|json| !reports_error(&json));
    response.status == 204 || response.is_success() && has_result()
}

fn path(request: &Request) -> &str {
    request.path.trim_end_matches('/')
}

/// The parent path and the last segment.
fn split(request: &Request) -> (&str, &str) {
    path(request).rsplit_once('/').unwrap_or_default()
}

fn unconfirmed(write: &Request, location: &str, secrets: &Secrets) -> Failure {
    let without_query = location.split(['?', '#']).next().unwrap_or_default();
    Failure::new(format!(
        "{} was redirected to {} (303 See Other), which did not confirm the write. Check the \
         provider's `{}` and credentials. The API may still have applied the request.",
        write.describe(secrets),
        secrets.shown(without_query, 200),
        write.address()
    ))
}

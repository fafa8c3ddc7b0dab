//! Decides which redirects are followed: only those within the origin, and for a write only 307 and 308.

use super::SendError;
use super::authentication::Credentials;
use crate::declaration::Method;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use http::header;
use reqwest::Url;

/// Adds the query credentials that the redirect's target lacks.
pub(super) fn restore_query_credentials(url: &mut Url, credentials: &Credentials) {
    for (name, value) in &credentials.query {
        let is_there = url.query_pairs().any(|(found, _)| found == name.as_str());
        if !is_there {
            url.query_pairs_mut().append_pair(name, value);
        }
    }
}

pub(super) fn redirection(url: &Url, response: &reqwest::Response) -> Option<Result<Url, ()>> {
    if !matches!(response.status().as_u16(), 301 | 302 | 303 | 307 | 308) {
        return None;
    }
    let location = response.headers().get(header::LOCATION)?;
    let target = location.to_str().ok().and_then(|text| url.join(text).ok());
    Some(target.ok_or(()))
}

/// The URL to follow. Fails if that would send credentials to another host, or turn a write into a `GET`.
pub(super) fn follow(
    request: &Request,
    from: &Url,
    status: http::StatusCode,
    target: &Result<Url, ()>,
    secrets: &Secrets,
) -> Result<Url, SendError> {
    // These may lead to the result of the write, or to a login page.
    let caveat = match request.method != Method::Get && matches!(status.as_u16(), 302 | 303) {
        true => format!(
            " The API may still have applied the request. {}",
            super::CHECK_FIRST
        ),
        false => String::new(),
    };
    let refuse = |place: &str, why: &str| {
        SendError::permanent(Failure::new(format!(
            "{} was redirected to {place}. The provider did not follow the redirect because \
             {why}. Check the provider's `{}`.{caveat}",
            request.describe(secrets),
            request.address()
        )))
    };
    let Ok(target) = target else {
        return Err(refuse("an invalid URL", "it cannot be resolved"));
    };
    let origin = secrets.shown(&target.origin().ascii_serialization(), 200);
    let origin = origin.as_str();
    if target.origin() != from.origin() {
        return Err(refuse(origin, "it is on another host"));
    }
    if request.method != Method::Get && !matches!(status.as_u16(), 307 | 308) {
        let why = "only a 307 or 308 redirect allows a write to be resent";
        return Err(refuse(origin, why));
    }
    Ok(target.clone())
}

/// Whether a write was redirected to its result on the same origin (RFC 9110, 15.4.4).
pub(super) fn is_see_other(
    request: &Request,
    from: &Url,
    status: http::StatusCode,
    target: &Url,
) -> bool {
    request.method != Method::Get
        && status == http::StatusCode::SEE_OTHER
        && target.origin() == from.origin()
}

//! Builds the token request of an OAuth 2 grant or a login, and reads the token in its response. Pure.

use super::Credentials;
use crate::declaration::{Flow, Grant, Method};
use crate::value::secrets::{Ending, Secrets, Shown};
use crate::wire::message;
use crate::wire::request::path::encode;
use base64::Engine;
use http::header::{HeaderMap, HeaderName, HeaderValue};
use std::time::Duration;
use tfsdk::value::json::Json;

/// The configured values for a token request. Depending on the flow, `first` and `second` are a client id and secret, a
/// username and password, or a refresh token.
#[derive(Clone, Copy)]
pub(super) struct Inputs<'a> {
    pub first: &'a str,
    pub second: &'a str,
    /// The client's id and secret, if they are sent in addition to a username or a refresh token.
    pub client: Option<(&'a str, &'a str)>,
    /// The refresh token of an earlier response.
    pub refresh: Option<&'a str>,
}

#[derive(Clone)]
pub(crate) struct TokenRequest {
    pub method: Method,
    pub authorization: Option<String>,
    pub headers: Vec<(HeaderName, HeaderValue)>,
    pub query: Vec<(String, String)>,
    /// `None` if the request has no body.
    pub media_type: Option<&'static str>,
    pub body: String,
}

impl TokenRequest {
    pub(super) fn post(media_type: &'static str, body: String) -> Self {
        Self {
            method: Method::Post,
            authorization: None,
            headers: Vec::new(),
            query: Vec::new(),
            media_type: Some(media_type),
            body,
        }
    }

    fn form(members: &[(&str, &str)]) -> Self {
        Self::post("application/x-www-form-urlencoded", form(members))
    }

    fn json(body: &Json) -> Self {
        Self::post("application/json", body.to_string())
    }

    pub(super) fn without_body() -> Self {
        Self {
            media_type: None,
            ..Self::post("", String::new())
        }
    }

    /// The request of a login whose template has given `body`.
    pub(super) fn of_body(body: &Json, is_form: bool) -> Self {
        if !is_form {
            return Self::json(body);
        }
        let text = |value: &Json| value.scalar_text().unwrap_or_else(|| value.to_string());
        let members = body.as_object().into_iter().flatten();
        let texts = Vec::from_iter(members.map(|(name, value)| (name, text(value))));
        let members = texts.iter().map(|(name, text)| (&name[..], &text[..]));
        Self::form(&Vec::from_iter(members))
    }
}

#[derive(Clone)]
pub(crate) struct Logout {
    pub url: reqwest::Url,
    /// Without the credentials, which the session may still change.
    pub request: TokenRequest,
    pub session: std::sync::Arc<super::Session>,
}

#[derive(Clone, Default)]
pub(super) struct TokenResponse {
    pub token: String,
    pub lifetime: Option<Duration>,
    pub refresh: Option<String>,
    /// The outputs of a login as requests send them, in place of `token`.
    pub credentials: Option<Credentials>,
    /// The request that ends the session of a login.
    pub logout: Option<Logout>,
}

/// Builds the token request of `grant`.
pub(super) fn request(grant: &Grant, inputs: Inputs<'_>) -> TokenRequest {
    if grant.flow == Flow::Login {
        return login(grant, inputs);
    }
    let mut members: Vec<(&str, &str)> = Vec::new();
    let mut client = inputs.client;
    match (grant.flow, inputs.refresh) {
        (flow, Some(refresh)) if flow != Flow::RefreshToken => {
            return renewal(grant, refresh, grant.fields.to_vec(), client);
        }
        (_, Some(_)) | (Flow::RefreshToken, None) => {
            let refresh = inputs.refresh.unwrap_or(inputs.first);
            members.extend([("grant_type", "refresh_token"), ("refresh_token", refresh)]);
        }
        (Flow::Password, None) => members.extend([
            ("grant_type", "password"),
            ("username", inputs.first),
            ("password", inputs.second),
        ]),
        _ => {
            members.push(("grant_type", "client_credentials"));
            client = client.or(Some((inputs.first, inputs.second)));
        }
    }
    with_client(grant, members, client)
}

/// The request that renews a token of `grant`, with further `fields`. The server may have granted fewer scopes than
/// were requested, and a refresh without `scope` gets exactly those (RFC 6749, section 6).
pub(super) fn renewal(
    grant: &Grant,
    refresh: &str,
    fields: Vec<(&str, &str)>,
    client: Option<(&str, &str)>,
) -> TokenRequest {
    let mut members = vec![("grant_type", "refresh_token"), ("refresh_token", refresh)];
    members.extend(fields.into_iter().filter(|(name, _)| *name != "scope"));
    let plain = Grant {
        scopes: &[],
        fields: &[],
        ..*grant
    };
    with_client(&plain, members, client)
}

/// Completes the `members` of an OAuth 2 grant with the scopes, the further fields and the client.
pub(super) fn with_client(
    grant: &Grant,
    members: Vec<(&str, &str)>,
    client: Option<(&str, &str)>,
) -> TokenRequest {
    let mut members = members;
    let scopes = grant.scopes.join(" ");
    if !scopes.is_empty() {
        members.push(("scope", &scopes));
    }
    members.extend(grant.fields);
    let mut authorization = None;
    match client {
        // A public client sends only its id.
        Some((id, "")) => members.push(("client_id", id)),
        Some((id, secret)) if grant.client_in_body => {
            members.extend([("client_id", id), ("client_secret", secret)]);
        }
        Some((id, secret)) => authorization = Some(basic(id, secret)),
        None => {}
    }
    TokenRequest {
        authorization,
        ..TokenRequest::form(&members)
    }
}

fn login(grant: &Grant, inputs: Inputs<'_>) -> TokenRequest {
    let (first, second) = grant.names;
    let mut members = vec![(first, inputs.first), (second, inputs.second)];
    members.retain(|(name, _)| !name.is_empty());
    members.extend(grant.fields);
    if grant.form {
        return TokenRequest::form(&members);
    }
    let mut json = Json::object();
    for (name, value) in members {
        json.insert(&crate::value::pointer::of(name), value);
    }
    TokenRequest::json(&json)
}

/// `Basic …` of a client: RFC 6749 encodes id and secret as in a form first.
pub(super) fn basic(id: &str, secret: &str) -> String {
    let pair = format!("{}:{}", encode(id), encode(secret));
    format!("Basic {}", base64::prelude::BASE64_STANDARD.encode(pair))
}

pub(super) fn form(members: &[(&str, &str)]) -> String {
    let members = members
        .iter()
        .map(|(name, value)| format!("{}={}", encode(name), encode(value)));
    members.collect::<Vec<_>>().join("&")
}

/// The token in a successful response.
///
/// # Errors
/// What the response has instead, as the end of a sentence.
pub(super) fn token(
    grant: &Grant,
    headers: &HeaderMap,
    body: &[u8],
) -> Result<TokenResponse, String> {
    let json = Json::parse_bytes(body);
    let found = match grant.token.strip_prefix("header:") {
        Some(name) => in_header(name, headers)?,
        None => in_body(grant, json.as_ref().map_err(|_| "is not JSON")?)?,
    };
    let json = json.unwrap_or_default();
    let text = |name: &str| json.get(name)?.as_str().map(str::to_owned);
    let lifetime = json.get("expires_in").and_then(|json| {
        let digits = match json {
            Json::String(text) => text.trim().to_owned(),
            other => other.to_string(),
        };
        let seconds = digits.split('.').next()?.parse::<u32>().ok()?;
        Some(Duration::from_secs(seconds.into()))
    });
    Ok(TokenResponse {
        token: found,
        lifetime,
        refresh: text("refresh_token").filter(|_| grant.flow != Flow::Login),
        ..TokenResponse::default()
    })
}

pub(super) fn in_header(name: &str, headers: &HeaderMap) -> Result<String, String> {
    let value = headers.get(name).and_then(|value| value.to_str().ok());
    let value = value.map(str::trim).filter(|value| !value.is_empty());
    let Some(value) = value else {
        return Err(format!("has no token in the header `{name}`"));
    };
    // The header may have the prefix that requests use.
    let bare = match value.split_at_checked(7) {
        Some((word, rest)) if word.eq_ignore_ascii_case("bearer ") => rest.trim(),
        _ => value,
    };
    Ok(bare.to_owned())
}

fn in_body(grant: &Grant, json: &Json) -> Result<String, String> {
    match json.pointer(&crate::value::pointer::of(grant.token)) {
        Some(Json::String(text)) if !text.trim().is_empty() => Ok(text.trim().to_owned()),
        Some(_) => Err(format!("has no token string at `{}`", grant.token)),
        None => Err(format!("has no token at `{}`", grant.token)),
    }
}

/// The error that a response names, as RFC 6749 has it: `invalid_client`.
pub(super) fn error(body: &[u8]) -> Option<String> {
    let json = Json::parse_bytes(body).ok()?;
    json.get("error")?.as_str().map(str::to_owned)
}

/// What an error response says: the error's code and description.
pub(super) fn refusal(content_type: &str, body: &[u8], secrets: &Secrets) -> Option<Shown> {
    let json = Json::parse_bytes(body).ok();
    let text = |name: &str| json.as_ref()?.get(name)?.as_str();
    match (text("error"), text("error_description")) {
        (Some(error), Some(description)) => {
            Some(secrets.shown(&format!("{error}: {description}"), 400))
        }
        (Some(error), None) => Some(secrets.shown(error, 400)),
        _ => message::of_server(content_type, body, Ending::Whole, secrets),
    }
}

/// How long a token with this lifetime is used: it is renewed early, by a minute at most.
pub(super) fn renewed_after(lifetime: Duration) -> Duration {
    lifetime - (lifetime / 5).min(Duration::from_secs(60))
}

#[cfg(test)]
mod tests;

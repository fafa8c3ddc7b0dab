//! Puts static credentials into headers and queries: API keys, basic authentication and bearer tokens.

use super::Credentials;
use crate::declaration::{Authentication, Placement};
use crate::failure::Failure;
use crate::value::secrets::SHORTEST_KEY;
use base64::Engine;
use http::header::{AUTHORIZATION, COOKIE, HeaderName, HeaderValue};

/// Builds the credentials of a scheme that needs no token request, from the `values` of its arguments.
pub(super) fn apply(scheme: &Authentication, values: &[String]) -> Result<Credentials, Failure> {
    let first = values.first().map_or("", String::as_str).trim();
    match *scheme {
        Authentication::ApiKey {
            attribute,
            placement,
            ..
        } => placed(attribute, placement, first),
        Authentication::Bearer { attribute, .. } => bearer(attribute, first),
        Authentication::Basic { attributes, .. } => {
            let user = values.first().map_or("", String::as_str);
            let password = values.get(1).map_or("", String::as_str);
            basic(attributes, user, password)
        }
        Authentication::Granted(_) => Ok(Credentials::default()),
    }
}

fn bearer(attribute: &'static str, text: &str) -> Result<Credentials, Failure> {
    let token = text.strip_prefix("Bearer ").unwrap_or(text).trim();
    let placement = Placement::Prefixed("Authorization", "Bearer ");
    placed(attribute, placement, token)
}

/// Puts a key or token into a header, query parameter or cookie. Errors are reported at `attribute`.
pub(super) fn placed(
    attribute: &'static str,
    placement: Placement,
    text: &str,
) -> Result<Credentials, Failure> {
    let mut credentials = Credentials::default();
    credentials.secrets.add(text);
    match placement {
        Placement::Header(name) => {
            let name = header_name(name)?;
            credentials.headers.push((name, secret(attribute, text)?));
        }
        Placement::Prefixed(name, prefix) => {
            let name = header_name(name)?;
            // Users may copy the key with its prefix from the API's manual.
            let key = text.strip_prefix(prefix).unwrap_or(text);
            credentials.secrets.add(key);
            let value = secret(attribute, &format!("{prefix}{key}"))?;
            credentials.headers.push((name, value));
        }
        Placement::Query(name) => {
            credentials.query.push((name.to_owned(), text.to_owned()));
        }
        Placement::Form(name) => {
            credentials.query.push((name.to_owned(), text.to_owned()));
            credentials.form_fields.push(name);
        }
        Placement::Cookie(name) => {
            // A value may be in double quotes (RFC 6265, section 4.1.1).
            let quoted = text
                .strip_prefix('"')
                .and_then(|rest| rest.strip_suffix('"'));
            let bare = quoted.unwrap_or(text);
            credentials.secrets.add(bare);
            if bare.contains([';', ',', ' ', '"', '\\']) {
                return Err(invalid_characters(attribute));
            }
            let cookie = secret(attribute, &format!("{name}={text}"))?;
            credentials.headers.push((COOKIE, cookie));
        }
    }
    Ok(credentials)
}

fn basic(
    attributes: (&'static str, &'static str),
    user: &str,
    password: &str,
) -> Result<Credentials, Failure> {
    if user.contains(':') {
        return Err(Failure::of_attribute(
            attributes.0,
            format!(
                "`{}` must not contain a colon, which basic authentication uses as a separator. \
                 Use a username without one.",
                attributes.0
            ),
        ));
    }
    let mut credentials = Credentials::default();
    credentials.secrets.add(password);
    // Some APIs take their key as the username, with an empty password or `X`.
    if password.len() <= 1 && user.len() >= SHORTEST_KEY {
        credentials.secrets.add(user);
    }
    let pair = base64::prelude::BASE64_STANDARD.encode(format!("{user}:{password}"));
    credentials.secrets.add(&pair);
    let value = secret(attributes.1, &format!("Basic {pair}"))?;
    credentials.headers.push((AUTHORIZATION, value));
    Ok(credentials)
}

fn header_name(name: &str) -> Result<HeaderName, Failure> {
    name.parse().map_err(|_| {
        Failure::new(format!(
            "The authentication header name {name:?} is invalid. Report this to the provider's \
             maintainer."
        ))
    })
}

fn secret(attribute: &'static str, text: &str) -> Result<HeaderValue, Failure> {
    let mut value =
        HeaderValue::from_bytes(text.as_bytes()).map_err(|_| invalid_characters(attribute))?;
    value.set_sensitive(true);
    Ok(value)
}

fn invalid_characters(attribute: &'static str) -> Failure {
    Failure::of_attribute(
        attribute,
        format!(
            "The value of `{attribute}` contains characters that cannot be sent in an HTTP \
             header, such as a line break. Check that it was copied correctly."
        ),
    )
}

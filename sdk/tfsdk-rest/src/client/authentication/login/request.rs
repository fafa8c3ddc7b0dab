//! Builds a request of a login from its templates. Pure.
//!
//! ```text
//! declared    header:X-Api-Key {api_key}    {"secret": "{password}"}    "<secret>{password}</secret>"
//! sent        X-Api-Key: k-1                {"secret": "a&b"}           <secret>a&amp;b</secret>
//! ```

use super::super::Credentials;
use super::super::grant::TokenRequest;
use super::super::placeholders::Placeholders;
use crate::declaration::LoginRequest;
use crate::failure::Failure;
use base64::prelude::{BASE64_STANDARD, Engine};
use http::header::{HeaderName, HeaderValue};
use tfsdk::value::json::Json;

/// The characters that XML escapes. The ampersand comes first, because the others bring one.
pub(super) const ENTITIES: [(char, &str); 5] = [
    ('&', "amp"),
    ('<', "lt"),
    ('>', "gt"),
    ('"', "quot"),
    ('\'', "apos"),
];

/// The request of `step`, whose parameters are `placed`.
pub(super) fn build(
    step: &LoginRequest,
    values: &Placeholders,
    placed: Credentials,
) -> Result<TokenRequest, Failure> {
    let content = match Json::parse(step.body) {
        Ok(Json::String(template)) => text_body(&template, values),
        _ if step.body.is_empty() => TokenRequest::without_body(),
        _ => TokenRequest::of_body(&values.body(step.body)?, step.is_form),
    };
    Ok(TokenRequest {
        method: step.method,
        headers: placed.headers,
        query: placed.query,
        ..content
    })
}

fn text_body(template: &str, values: &Placeholders) -> TokenRequest {
    let escaped = |value: &str| {
        let escape = |text: String, (sign, name)| text.replace::<char>(sign, &format!("&{name};"));
        Some(ENTITIES.into_iter().fold(value.to_owned(), escape))
    };
    let (media_type, text) = match template.trim_start().starts_with('<') {
        true => (
            "application/xml",
            values.map(escaped).or_empty().text(template),
        ),
        false => ("text/plain", values.or_empty().text(template)),
    };
    TokenRequest::post(media_type, text.unwrap_or_default())
}

/// The headers and the query for the `templates`, with the `cookies` that no template replaces.
pub(super) fn place(
    templates: &[(&str, &str)],
    values: &Placeholders,
    mut cookies: Vec<Vec<u8>>,
) -> Result<Credentials, Failure> {
    let mut placed = Credentials::default();
    for (place, template) in templates {
        let Some(value) = values.text(template) else {
            continue;
        };
        match place.split_once(':') {
            Some(("header", name)) if name.eq_ignore_ascii_case("cookie") => {
                cookies.push(value.into())
            }
            Some(("header", name)) => placed.headers.push(header(name, &value)?),
            Some(("query", name)) => placed.query.push((name.to_owned(), value)),
            Some((_, name)) if value.contains(';') => return Err(unsendable(name)),
            Some((_, name)) => {
                cookies.retain(|pair| !pair.starts_with(format!("{name}=").as_bytes()));
                cookies.push(format!("{name}={value}").into());
            }
            None => {
                let pair = BASE64_STANDARD.encode(value);
                placed.secrets.add(&pair);
                let basic = header("Authorization", format!("Basic {pair}"))?;
                placed.headers.push(basic);
            }
        }
    }
    if !cookies.is_empty() {
        placed
            .headers
            .push(header("Cookie", cookies.join(&b"; "[..]))?);
    }
    Ok(placed)
}

fn header(name: &str, value: impl AsRef<[u8]>) -> Result<(HeaderName, HeaderValue), Failure> {
    let mut value = HeaderValue::from_bytes(value.as_ref()).map_err(|_| unsendable(name))?;
    value.set_sensitive(true);
    Ok((name.parse().map_err(|_| unsendable(name))?, value))
}

fn unsendable(name: &str) -> Failure {
    Failure::new(format!(
        "The login's value for `{name}` contains characters that cannot be sent in an HTTP header, such as a line break. \
         Check that the credentials were copied correctly."
    ))
}

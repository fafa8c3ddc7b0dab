//! The connection settings of the provider block and the environment: certificates, extra headers and the proxy.

mod certificates;
mod headers;
mod p521;
mod proxy;
mod verifier;
mod x509;

pub(crate) use certificates::Certificates;
pub(crate) use proxy::Proxy;
pub(crate) use verifier::Rejection;

use super::authentication::Environment;
use crate::declaration::{Connection, Source};
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use http::HeaderMap;
use rustls::pki_types::PrivateKeyDer;
use std::borrow::Cow;
use std::sync::Arc;
use tfsdk::schema::{Attribute, AttributeKind, Presence};
use tfsdk::{Type, Value};

/// The configured TLS settings and extra headers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Connections {
    pub certificates: Certificates,
    pub headers: HeaderMap,
    /// The values to mask in messages.
    pub secrets: Secrets,
    /// The argument that has turned certificate verification off, for a warning.
    pub unchecked: Option<&'static str>,
    /// The argument for CA certificates, for advice.
    pub authority: Option<&'static str>,
}

/// Reads the declared connection arguments.
///
/// # Errors
/// A value is unknown or invalid.
pub(crate) fn connections(
    declared: &Connection,
    config: &Value,
    environment: Environment<'_>,
) -> Result<Connections, Failure> {
    let given = Given {
        config,
        environment,
    };
    let mut connections = Connections {
        authority: declared.authority.map(|source| source.0),
        ..Connections::default()
    };
    if let Some(source) = declared.authority
        && let Some(text) = given.text(source)?
    {
        connections.certificates.authorities = certificates::read(source.0, &text)?;
    }
    if let Some((certificate, key)) = declared.certificate {
        connections.certificates.client = match (given.text(certificate)?, given.text(key)?) {
            (None, None) => None,
            (Some(text), Some(secret)) => {
                let chain = certificates::read(certificate.0, &text)?;
                let key = private_key(key.0, &secret, &mut connections.secrets)?;
                Some((chain, key))
            }
            (Some(_), None) => return Err(missing_counterpart(certificate, key)),
            (None, Some(_)) => return Err(missing_counterpart(key, certificate)),
        };
    }
    if let Some(source) = declared.insecure
        && given.flag(source)?
    {
        connections.certificates.unchecked = true;
        connections.unchecked = Some(source.0);
    }
    if let Some(source) = declared.extra_headers {
        connections.headers = headers::read(source, given, &mut connections.secrets)?;
    }
    Ok(connections)
}

/// The key in `text`, which is PEM or a path. It is added to `secrets`.
pub(crate) fn private_key(
    attribute: &'static str,
    text: &str,
    secrets: &mut Secrets,
) -> Result<Arc<PrivateKeyDer<'static>>, Failure> {
    let pem = certificates::pem(attribute, text)?;
    secrets.add(&pem);
    certificates::key(attribute, &pem)
}

fn missing_counterpart(given: Source, missing: Source) -> Failure {
    Failure::of_attribute(
        missing.0,
        format!(
            "`{}` is set, so `{}` must be set as well, or the environment variable {}.",
            given.0, missing.0, missing.1
        ),
    )
}

#[derive(Clone, Copy)]
struct Given<'a> {
    config: &'a Value,
    environment: Environment<'a>,
}

impl<'a> Given<'a> {
    fn value(self, attribute: &'static str) -> Result<&'a Value, Failure> {
        let value = self.config.attribute(attribute).unwrap_or(&Value::Null);
        match value.is_wholly_known() {
            true => Ok(value),
            false => Err(super::known_after_apply(attribute)),
        }
    }

    fn text(self, (attribute, variable): Source) -> Result<Option<String>, Failure> {
        let text = self.value(attribute)?.as_str().map(str::to_owned);
        let text = text.filter(|text| !text.trim().is_empty());
        let otherwise = || (self.environment)(variable).filter(|text| !text.trim().is_empty());
        Ok(text.or_else(otherwise))
    }

    fn flag(self, (attribute, variable): Source) -> Result<bool, Failure> {
        if let Some(flag) = self.value(attribute)?.as_bool() {
            return Ok(flag);
        }
        let text = (self.environment)(variable).unwrap_or_default();
        match text.trim().to_ascii_lowercase().as_str() {
            "" | "0" | "false" => Ok(false),
            "1" | "true" => Ok(true),
            _ => Err(Failure::new(format!(
                "The environment variable {variable} must be `true` or `false`."
            ))),
        }
    }
}

/// The attributes of the provider block.
pub(crate) fn attributes(declared: &Connection) -> Vec<(&'static str, Attribute)> {
    let mut attributes = Vec::new();
    let mut add = |source: Option<Source>, kind: Type, secret: bool, text: &str| {
        if let Some((name, variable)) = source {
            let mut attribute = Attribute::new(AttributeKind::Type(kind), Presence::Optional);
            let text = format!("{text} May be set by the environment variable `{variable}`.");
            attribute.description = Cow::Owned(text);
            attribute.sensitive = secret;
            attributes.push((name, attribute));
        }
    };
    add(
        declared.authority,
        Type::String,
        false,
        "CA certificates to trust in addition to the system's, as PEM or a file path.",
    );
    add(
        declared.certificate.map(|(certificate, _)| certificate),
        Type::String,
        false,
        "The client certificate for mutual TLS, as PEM or a file path.",
    );
    add(
        declared.certificate.map(|(_, key)| key),
        Type::String,
        true,
        "The private key of the client certificate, as PEM or a file path.",
    );
    add(
        declared.insecure,
        Type::Bool,
        false,
        "Skips TLS certificate verification, which lets others read and alter requests.",
    );
    add(
        declared.extra_headers,
        Type::map(Type::String),
        true,
        "Headers to add to every request. The environment variable takes one `Name: value` per line.",
    );
    attributes
}

#[cfg(test)]
mod tests;

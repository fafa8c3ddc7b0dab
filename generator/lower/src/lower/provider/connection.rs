//! Lowers the provider's HTTP client settings (TLS, retries, timeouts and rate limits) from the mapping, and from
//! mutual TLS schemes in the document.

use crate::mapping::Mapping;
use crate::model::{Connection, Source};
use crate::naming;
use crate::openapi::{Api, SecurityScheme};

/// `None` if all settings have their defaults.
pub fn lower(api: &Api, mapping: &Mapping, provider: &str) -> Option<Connection> {
    let stated = &mapping.provider.connection;
    let source = |attribute: &str| Source {
        attribute: attribute.to_owned(),
        environment: naming::environment_variable(&format!("{provider}_{attribute}")),
    };
    let mut schemes = api.security_schemes.values();
    let certified = schemes.any(|scheme| *scheme == SecurityScheme::Certificate);
    let certificate = stated.certificate || certified;
    let connection = Connection {
        authority: stated.authority.then(|| source("ca_certificate")),
        certificate: certificate.then(|| source("client_certificate")),
        certificate_key: certificate.then(|| source("client_key")),
        insecure: stated.insecure.then(|| source("insecure")),
        extra_headers: stated.extra_headers.then(|| source("headers")),
        retry_codes: stated.retry_codes.clone(),
        retries: stated.retries,
        timeout: stated.timeout,
        rate_limit: stated.rate_limit,
        concurrency: stated.concurrency,
    };
    (connection != Connection::default()).then_some(connection)
}

//! Lowers the provider's HTTP client settings (TLS, retries, timeouts and rate limits) from the mapping, and from
//! mutual TLS schemes in the document.

use super::block::free_source;
use crate::mapping::Mapping;
use crate::model::{Connection, Provider, Source};
use crate::naming;
use crate::openapi::{Api, SecurityScheme};

const AUTHORITY: &str = "ca_certificate";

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
        authority: stated.authority.then(|| source(AUTHORITY)),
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

/// Gives the provider block `ca_certificate`, unless the block is that of a lock without it, or of an old provider.
/// Must run once the block has all other arguments, because those keep their names.
pub fn add_authority(provider: &mut Provider, mapping: &Mapping, kept: Option<&Provider>) {
    let has_authority = |model: &Provider| {
        let connection = model.connection.as_ref();
        connection.is_some_and(|one| one.authority.is_some())
    };
    if mapping.beside().is_some() || !kept.is_none_or(has_authority) {
        return;
    }
    if let Some(authority) = free_source(provider, AUTHORITY) {
        provider.connection.get_or_insert_default().authority = Some(authority);
    }
}

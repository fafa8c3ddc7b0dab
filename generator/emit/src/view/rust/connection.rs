//! `model::Connection` → the TLS, retry and rate-limit settings of the declaration.

use super::authentication::source;
use super::expression::{Expression, atom, call, reference, slice};
use super::waiting::digits;
use crate::model::Connection;

/// `&connection().timeout(30)`
pub fn connection(connection: &Connection) -> Expression {
    let mut chain = call("connection", []);
    if let Some(authority) = &connection.authority {
        chain = chain.method("authority", [source(authority)]);
    }
    if let (Some(certificate), Some(key)) = (&connection.certificate, &connection.certificate_key) {
        chain = chain.method("certificate", [source(certificate), source(key)]);
    }
    if let Some(insecure) = &connection.insecure {
        chain = chain.method("insecure", [source(insecure)]);
    }
    if let Some(headers) = &connection.extra_headers {
        chain = chain.method("extra_headers", [source(headers)]);
    }
    if !connection.retry_codes.is_empty() {
        let codes = connection.retry_codes.iter();
        let codes = codes.map(|code| atom(code.to_string())).collect();
        chain = chain.method("retry_codes", [slice(codes)]);
    }
    if let Some(retries) = connection.retries {
        chain = chain.method("retries", [atom(retries.to_string())]);
    }
    if let Some(seconds) = connection.timeout {
        chain = chain.method("timeout", [atom(seconds.to_string())]);
    }
    if let Some((calls, seconds)) = connection.rate_limit {
        let numbers = [calls, seconds].map(|number| digits(number.into()));
        chain = chain.method("rate_limit", numbers);
    }
    if let Some(most) = connection.concurrency {
        chain = chain.method("concurrency", [digits(most.into())]);
    }
    reference(chain)
}

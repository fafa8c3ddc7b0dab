//! `model::Connection` → the TLS, retry and rate-limit settings of the declaration.

use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use super::waiting::digits;
use crate::model::{Connection, Source};

/// `&connection().timeout(30)`
pub fn connection(connection: &Connection) -> Expression {
    let source = |source: &Source| tuple([string(&source.attribute), string(&source.environment)]);
    let mut words = call("connection", []);
    if let Some(authority) = &connection.authority {
        words = words.method("authority", [source(authority)]);
    }
    if let (Some(certificate), Some(key)) = (&connection.certificate, &connection.certificate_key) {
        words = words.method("certificate", [source(certificate), source(key)]);
    }
    if let Some(insecure) = &connection.insecure {
        words = words.method("insecure", [source(insecure)]);
    }
    if let Some(headers) = &connection.extra_headers {
        words = words.method("extra_headers", [source(headers)]);
    }
    if !connection.retry_codes.is_empty() {
        let codes = connection.retry_codes.iter();
        let codes = codes.map(|code| atom(code.to_string())).collect();
        words = words.method("retry_codes", [slice(codes)]);
    }
    if let Some(retries) = connection.retries {
        words = words.method("retries", [atom(retries.to_string())]);
    }
    if let Some(seconds) = connection.timeout {
        words = words.method("timeout", [atom(seconds.to_string())]);
    }
    if let Some((calls, seconds)) = connection.rate_limit {
        let numbers = [calls, seconds].map(|number| digits(number.into()));
        words = words.method("rate_limit", numbers);
    }
    if let Some(most) = connection.concurrency {
        words = words.method("concurrency", [digits(most.into())]);
    }
    reference(words)
}

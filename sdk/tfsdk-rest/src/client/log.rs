//! Writes HTTP requests to Terraform's log, with secrets masked: method, path, status and duration at `TF_LOG=DEBUG`,
//! and queries, headers and bodies at `TRACE`.

use super::SendError;
use super::authentication::Credentials;
use crate::value::secrets::Secrets;
use crate::wire::redaction;
use crate::wire::request::Request;
use crate::wire::response::Response;
use http::header::HeaderMap;
use std::time::Duration;
use tfsdk::log::{Level, Logger};

#[derive(Clone, Copy, Debug)]
pub(super) struct Log<'a> {
    pub logger: &'a Logger,
    pub request: &'a Request,
    pub secrets: &'a Secrets,
}

impl Log<'_> {
    fn entry(&self, level: Level) -> tfsdk::log::Entry<'_> {
        self.logger
            .at(level)
            .field_with("http_method", || self.request.method.http().as_str().into())
            .field_with("http_path", || self.secrets.mask(&self.request.path).into())
    }

    pub(super) fn sending(&self, headers: &HeaderMap, credentials: &Credentials) {
        let request = self.request;
        self.entry(Level::Trace)
            .field_with("http_query", || {
                let pairs = request.query.iter().chain(&credentials.query);
                redaction::query(pairs, self.secrets).into()
            })
            .field_with("http_headers", || {
                redaction::headers(headers.iter(), self.secrets).into()
            })
            .field_with("http_body", || {
                redaction::body(request.body.as_deref().unwrap_or_default(), self.secrets).into()
            })
            .emit("sending HTTP request");
    }

    pub(super) fn done(&self, result: &Result<Response, SendError>, took: Duration) {
        let milliseconds = u64::try_from(took.as_millis()).unwrap_or(u64::MAX);
        let response = match result {
            Ok(response) => response,
            Err(error) => {
                return self
                    .entry(Level::Warn)
                    .field("http_ms", milliseconds)
                    .field_with("error", || error.failure.to_string().into())
                    .emit("HTTP request failed");
            }
        };
        self.entry(Level::Debug)
            .field("http_status", response.status)
            .field("http_ms", milliseconds)
            .emit("received HTTP response");
        self.entry(Level::Trace)
            .field("http_status", response.status)
            .field_with("http_content_type", || {
                self.secrets.mask(&response.content_type).into()
            })
            .field_with("http_body", || {
                redaction::body(&response.body, self.secrets).into()
            })
            .emit("HTTP response body");
    }

    pub(super) fn retry(&self, repetition: u32, wait: Duration) {
        self.entry(Level::Info)
            .field("http_repetition", repetition)
            .field_with("http_wait_ms", || {
                u64::try_from(wait.as_millis()).unwrap_or(u64::MAX).into()
            })
            .emit("retrying HTTP request after a delay");
    }
}

//! Responses, as tests build and edit them.

use axum::http::{HeaderMap, StatusCode};
use axum::response::IntoResponse;
use serde_json::Value as Json;
use std::time::Duration;

#[derive(Clone, Debug, Default)]
pub struct Response {
    pub status: u16,
    pub headers: HeaderMap,
    /// Null sends no body.
    pub body: Json,
    /// Sent instead of `body`, without a default `Content-Type`.
    pub raw: Option<Vec<u8>>,
    pub delay: Duration,
}

impl Response {
    pub fn new(status: u16, body: Json) -> Self {
        Self {
            status,
            body,
            ..Self::default()
        }
    }

    pub fn empty(status: u16) -> Self {
        Self::new(status, Json::Null)
    }

    pub fn raw(status: u16, body: impl Into<Vec<u8>>) -> Self {
        Self {
            raw: Some(body.into()),
            ..Self::empty(status)
        }
    }

    pub fn header(mut self, name: &'static str, value: impl Into<String>) -> Self {
        let name: axum::http::HeaderName = name.parse().unwrap();
        self.headers
            .insert(name, value.into().into_bytes().try_into().unwrap());
        self
    }

    pub fn after(mut self, milliseconds: u64) -> Self {
        self.delay = Duration::from_millis(milliseconds);
        self
    }

    pub(crate) async fn send(mut self) -> axum::response::Response {
        if !self.delay.is_zero() {
            tokio::time::sleep(self.delay).await;
        }
        if self.raw.is_none() && !self.body.is_null() {
            self.raw = Some(self.body.to_string().into());
            self = self.header("content-type", "application/json");
        }
        let body = axum::body::Body::from(self.raw.unwrap_or_default());
        let status = StatusCode::from_u16(self.status).unwrap();
        (status, self.headers, body).into_response()
    }
}

impl From<(u16, Json)> for Response {
    fn from((status, body): (u16, Json)) -> Self {
        Self::new(status, body)
    }
}

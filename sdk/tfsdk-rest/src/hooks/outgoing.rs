//! A request as a hook sees it.

use super::Json;
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::wire::request::{Request, TRANSPORT_HEADERS};
use http::header::{HeaderName, HeaderValue};

/// A request before it is sent.
#[derive(Debug)]
pub struct Outgoing {
    pub(super) call: String,
    pub(super) body: Option<Json>,
    pub(super) query: Vec<(String, String)>,
    pub(super) headers: Vec<(String, String)>,
}

impl Outgoing {
    /// A request for `operation`; `body` is what it has so far.
    pub(super) fn new(operation: &Operation, body: Option<Json>) -> Self {
        Self {
            call: format!("{} {}", operation.method.http(), operation.path),
            body,
            query: Vec::new(),
            headers: Vec::new(),
        }
    }

    /// The method and path template, such as `POST /pets/{petId}/start`.
    pub fn call(&self) -> &str {
        &self.call
    }

    /// The whole body, including any envelope. `None` if there is no body or it is not JSON.
    pub fn body(&mut self) -> Option<&mut Json> {
        self.body.as_mut()
    }

    /// Replaces the body.
    pub fn set_body(&mut self, body: Json) {
        self.body = Some(body);
    }

    /// Sets a query parameter, replacing an existing value.
    pub fn query(&mut self, name: &str, value: &str) {
        self.query.push((name.to_owned(), value.to_owned()));
    }

    /// Sets a header, replacing an existing value.
    pub fn header(&mut self, name: &str, value: &str) {
        self.headers.push((name.to_owned(), value.to_owned()));
    }

    /// Applies the hook's changes to `request`.
    pub(super) fn apply(self, request: &mut Request) -> Result<(), Failure> {
        if let Some(body) = self.body {
            request.body = Some(body.to_string().into());
        }
        for (name, value) in &self.query {
            request.set_query(name, value);
        }
        for (name, value) in &self.headers {
            let header = HeaderName::try_from(name.as_str()).ok();
            let header = header.filter(|one| !TRANSPORT_HEADERS.contains(one));
            let Some((header, value)) = header.zip(HeaderValue::from_bytes(value.as_bytes()).ok())
            else {
                return Err(Failure::new(format!(
                    "A provider hook set the header {name:?}, whose name or value is not \
                     allowed. Report this to the provider's maintainer."
                )));
            };
            request.headers.retain(|(known, _)| *known != header);
            request.headers.push((header, value));
        }
        Ok(())
    }
}

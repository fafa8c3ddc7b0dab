//! Builds and sends one API request for a hand-written resource, data source or function.

use crate::client::Client;
use crate::declaration::{Operation, delete, get, patch, post, put};
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::{Request, path};
use http::HeaderMap;
use http::header::{HeaderName, HeaderValue};
use std::collections::BTreeMap;
use tfsdk::Context;
use tfsdk::value::json::Json;

/// An API request whose path is relative to the provider's endpoint.
#[derive(Clone, Debug)]
pub struct Call {
    operation: Operation,
    parameters: BTreeMap<String, String>,
    query: Vec<(String, String)>,
    headers: Vec<(String, String)>,
    body: Option<Json>,
    secrets: Vec<String>,
    fails_if_gone: bool,
}

/// A successful or not-found response to a [`Call`].
#[derive(Clone, Debug)]
pub struct Reply {
    /// The status code: 2xx, 404 or 410.
    pub status: u16,
    /// The body, if it is JSON.
    pub body: Option<Json>,
    /// The headers.
    pub headers: HeaderMap,
}

impl Reply {
    /// Whether the status is 404 or 410.
    pub fn is_gone(&self) -> bool {
        matches!(self.status, 404 | 410)
    }
}

impl Call {
    /// `GET path`, with `{parameters}` in the path.
    pub fn get(path: &'static str) -> Self {
        Self::new(get(path))
    }

    /// `POST path`
    pub fn post(path: &'static str) -> Self {
        Self::new(post(path))
    }

    /// `PUT path`
    pub fn put(path: &'static str) -> Self {
        Self::new(put(path))
    }

    /// `PATCH path`
    pub fn patch(path: &'static str) -> Self {
        Self::new(patch(path))
    }

    /// `DELETE path`
    pub fn delete(path: &'static str) -> Self {
        Self::new(delete(path))
    }

    fn new(operation: Operation) -> Self {
        Self {
            operation,
            parameters: BTreeMap::new(),
            query: Vec::new(),
            headers: Vec::new(),
            body: None,
            secrets: Vec::new(),
            fails_if_gone: false,
        }
    }

    /// Substitutes `value` for `{name}` in the path, encoded as one segment.
    #[must_use]
    pub fn parameter(mut self, name: &str, value: impl Into<String>) -> Self {
        self.parameters.insert(name.to_owned(), value.into());
        self
    }

    /// Adds a query parameter.
    #[must_use]
    pub fn query(mut self, name: &str, value: impl Into<String>) -> Self {
        self.query.push((name.to_owned(), value.into()));
        self
    }

    /// Adds a header.
    #[must_use]
    pub fn header(mut self, name: &str, value: impl Into<String>) -> Self {
        self.headers.push((name.to_owned(), value.into()));
        self
    }

    /// Sets the JSON body.
    #[must_use]
    pub fn body(mut self, body: Json) -> Self {
        self.body = Some(body);
        self
    }

    /// Masks `secret` in this request's errors and logs. The provider's credentials are always
    /// masked.
    #[must_use]
    pub fn hiding(mut self, secret: impl Into<String>) -> Self {
        self.secrets.push(secret.into());
        self
    }

    /// Like [`send`](Self::send), but 404 and 410 are errors too. Use it for a create or an update.
    ///
    /// # Errors
    /// A message for the user if the request fails or the status is not 2xx.
    pub async fn send_ok(mut self, client: &Client, context: &Context) -> Result<Reply, String> {
        self.fails_if_gone = true;
        self.send(client, context).await
    }

    /// Sends the request, with retries where they are safe. Use it for a read or a delete, and check
    /// [`Reply::is_gone`].
    ///
    /// # Errors
    /// A message for the user if the request fails or the API returns an error status other than
    /// 404 or 410.
    pub async fn send(self, client: &Client, context: &Context) -> Result<Reply, String> {
        let sent = self.try_send(client, context).await;
        sent.map_err(|failure| failure.to_string())
    }

    async fn try_send(self, client: &Client, context: &Context) -> Result<Reply, Failure> {
        let mut secrets = Secrets::default();
        for secret in &self.secrets {
            secrets.add(secret);
        }
        let secrets = client.secrets(&secrets);
        let request = self.request()?;
        let answer = client.send(context, &request, &secrets).await?;
        if !answer.is_success() && (self.fails_if_gone || !answer.is_gone()) {
            return Err(client.refusal(&request, &answer, &secrets));
        }
        if let Some(cause) = &answer.cut_off {
            let call = request.describe(&secrets);
            return Err(Failure::new(format!(
                "The response to {call} was truncated ({cause}). Run Terraform again."
            )));
        }
        Ok(Reply {
            status: answer.status,
            body: crate::wire::response::parse_quietly(&answer.body),
            headers: answer.headers,
        })
    }

    fn request(&self) -> Result<Request, Failure> {
        let mut request = Request::get(&self.operation);
        request.method = self.operation.method;
        request.repeatable = self.operation.method != crate::declaration::Method::Post;
        (request.path, request.fixed_query) = path::expand(self.operation.path, |name| {
            let value = self.parameters.get(name).cloned();
            value.ok_or_else(|| {
                Failure::new(format!(
                    "The value of `{name}` in `{}` is missing. Report this to the provider's \
                     maintainer.",
                    self.operation.path
                ))
            })
        })?;
        for (name, value) in &self.query {
            let pair = (path::encode(name), path::encode(value));
            request.query.push(pair);
        }
        for (name, value) in &self.headers {
            let header = HeaderName::try_from(name.as_str()).ok();
            let Some((header, value)) = header.zip(HeaderValue::from_bytes(value.as_bytes()).ok())
            else {
                return Err(Failure::new(format!(
                    "The header {name:?} has an invalid name or value. Check the arguments that \
                     it is built from."
                )));
            };
            request.headers.push((header, value));
        }
        request.body = self.body.as_ref().map(|body| body.to_string().into());
        Ok(request)
    }
}

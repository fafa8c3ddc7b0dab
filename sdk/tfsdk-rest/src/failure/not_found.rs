//! A response that says "not found" and need not come from the API. Its origin is checked before an object leaves the state.

use http::{HeaderName, HeaderValue, Method};
use std::fmt;

/// A 404 or an empty result that the mapping does not identify, with its request.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct NotFound {
    /// `GET /pets/3`, for messages.
    pub call: String,
    pub method: Method,
    pub path: String,
    /// Those of the request, which its probes need too.
    pub headers: Vec<(HeaderName, HeaderValue)>,
    /// The provider argument with the server's URL.
    pub endpoint: &'static str,
    /// Whether it is a success without the object, and no 404.
    pub is_success: bool,
    pub body: ErrorBody,
}

/// What distinguishes the error responses of an API from those of a proxy.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ErrorBody {
    pub is_json_or_empty: bool,
    pub is_html: bool,
    /// In lower case.
    pub message: String,
}

impl NotFound {
    /// Describes the response, as the continuation of "returned".
    pub(crate) fn returned(&self) -> &'static str {
        match self.is_success {
            true => "no object",
            false => "404 Not Found",
        }
    }
}

/// The path and the headers may have secrets.
impl fmt::Debug for NotFound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} returned {}", self.call, self.returned())
    }
}

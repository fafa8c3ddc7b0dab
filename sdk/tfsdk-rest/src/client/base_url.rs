//! The base URL that an operation is sent to.

use super::Client;
use crate::declaration::Operation;
use crate::wire::request::Request;

impl Client {
    /// `None` while the provider's configuration is unknown.
    pub(crate) fn base_url(&self, operation: &Operation) -> Option<String> {
        let endpoint = self.endpoint(&Request::get(operation)).ok()?;
        Some(endpoint.origin() + endpoint.join("/").path())
    }
}

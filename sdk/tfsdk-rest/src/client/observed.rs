//! The entry point for requests, which passes them by the observer if there is one.

use super::Client;
use super::observe::Observer;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use std::sync::Arc;
use tfsdk::Context;

impl Client {
    pub(crate) fn observed_by(mut self, observer: Option<Arc<dyn Observer>>) -> Arc<Self> {
        self.observer = observer;
        let client = Arc::new(self);
        if let Some(observer) = &client.observer {
            observer.configured(&client);
        }
        client
    }

    /// Sends `request` and returns the response, whatever its status.
    pub(crate) async fn send(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
    ) -> Result<Response, Failure> {
        match self.observer.as_deref() {
            Some(observer) => {
                Box::pin(self.send_observed(observer, context, request, secrets)).await
            }
            None => self.send_with_retries(context, request, secrets).await,
        }
    }

    /// The declared spelling of a server's attribute; empty for `endpoint`.
    pub(crate) fn server_named(&self, name: &str) -> &'static str {
        let server = self.settings.servers.get_key_value(name);
        server.map_or("", |(name, _)| name)
    }

    /// The endpoint's path without its final slash.
    pub(crate) fn base_path(&self) -> Option<String> {
        let url = self.settings.endpoint.as_ref().ok()?.join("/");
        Some(url.path().trim_end_matches('/').to_owned())
    }
}

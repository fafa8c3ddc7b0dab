//! Passes the provider's requests through the live test's [`Server`].

use super::{Exchange, Server};
use async_trait::async_trait;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tfsdk_rest::Client;
use tfsdk_rest::observe::{Adaptation, HttpRequest, HttpResponse, Observer};

/// Weak, because the worker owns the client that owns its observer.
#[derive(Debug)]
pub(super) struct WorkerObserver(pub Weak<Server>);

#[async_trait]
impl Observer for WorkerObserver {
    fn configured(&self, client: &Arc<Client>) {
        if let Some(server) = self.0.upgrade() {
            server.state().secrets.credentials.add(client);
            server.worker().client = Some(client.clone());
        }
    }

    async fn before(&self, request: &HttpRequest) -> Result<(), String> {
        let server = self.0.upgrade().ok_or("The live test has ended.")?;
        let delay = server.poll_delay(request);
        if !delay.is_zero() {
            tokio::time::sleep(delay).await;
        }
        server.admit(request).await
    }

    fn inspects_outcomes(&self) -> bool {
        true
    }

    fn adapted(&self, type_name: &str, adaptation: Adaptation) {
        if let Some(server) = self.0.upgrade() {
            server
                .worker()
                .adaptations
                .push((type_name.to_owned(), adaptation));
        }
    }

    fn known_response(&self, request: &HttpRequest) -> Option<HttpResponse> {
        let server = self.0.upgrade()?;
        server
            .narrowed_response(request)
            .or_else(|| server.repeated_response(request))
    }

    fn lag_pause(&self, usual: Duration) -> Duration {
        self.0
            .upgrade()
            .map_or(usual, |server| server.read_pause(usual))
    }

    fn after(&self, request: &HttpRequest, response: Result<&HttpResponse, &str>) {
        if let Some(server) = self.0.upgrade() {
            server.note_for_repeats(request, response.ok());
            let exchange = Exchange::new(request, response, false);
            server.record(exchange.clone());
            server.conclude(&exchange);
        }
    }
}

impl Server {
    /// The provider's adaptations since the last call, each with its resource type.
    pub fn take_adaptations(&self) -> Vec<(String, Adaptation)> {
        std::mem::take(&mut self.worker().adaptations)
    }
}

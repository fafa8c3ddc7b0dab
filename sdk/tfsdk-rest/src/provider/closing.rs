//! Logs out when Terraform shuts the provider down.

use super::RestProvider;
use crate::client::Client;
use http::{Request, Response};
use std::pin::Pin;
use std::sync::{Arc, Mutex, Weak};
use tfplugin6::handler::Handler;
use tfplugin6::tonic::body::Body;

type Pending<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// The client of the latest configuration. Terraform configures each process once.
pub(super) type Configured = Arc<Mutex<Weak<Client>>>;

struct Closing(Arc<dyn Handler>, Configured);

impl RestProvider {
    /// The `handler` of this provider's RPCs, which also ends its sessions before the process ends.
    #[doc(hidden)]
    pub fn closing(&self, handler: Arc<dyn Handler>) -> Arc<dyn Handler> {
        Arc::new(Closing(handler, self.configured.clone()))
    }
}

impl Handler for Closing {
    fn call(self: Arc<Self>, request: Request<Body>) -> Pending<'static, Response<Body>> {
        self.0.clone().call(request)
    }

    fn close(&self) -> Pending<'_, ()> {
        let client = self.1.lock().ok().and_then(|client| client.upgrade());
        Box::pin(async {
            if let Some(logout) = client.and_then(|client| client.logout()) {
                logout.await;
            }
            self.0.close().await;
        })
    }
}

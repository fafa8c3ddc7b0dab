//! Notices when a provider inside this process declines to send a write.

use std::sync::{Arc, Mutex, PoisonError};
use tfsdk_rest::Client;
use tfsdk_rest::observe::{HttpRequest, HttpResponse, Observer, Stop};
use tfsdk_rest::tfsdk::async_trait;

#[derive(Debug, Default)]
pub(crate) struct Stops(Mutex<Option<Stop>>);

impl Stops {
    /// The latest stop since the last call.
    pub fn take(&self) -> Option<Stop> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

#[async_trait]
impl Observer for Stops {
    fn configured(&self, _client: &Arc<Client>) {}

    async fn before(&self, _request: &HttpRequest) -> Result<(), String> {
        Ok(())
    }

    fn after(&self, _request: &HttpRequest, _response: Result<&HttpResponse, &str>) {}

    fn stopped(&self, _type_name: &str, stop: Stop) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(stop);
    }
}

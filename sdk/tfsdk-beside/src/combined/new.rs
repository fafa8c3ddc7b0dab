//! Calls the new provider, and configures it only when one of its types is first used. A provider block that only the
//! old provider understands, such as one with another kind of login, then still works for the old types.

use super::types::Types;
use super::{Failure, with_diagnostics};
use crate::rpc::{self, Rpc};
use crate::{grpc, wire};
use bytes::Bytes;
use http::Response;
use prost::Message as _;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfplugin6::handler::Handler;
use tfplugin6::proto::diagnostic::Severity;
use tfplugin6::proto::{Diagnostic, configure_provider};
use tokio::sync::OnceCell;
use tonic::Status;
use tonic::body::Body;

pub(super) struct NewProvider {
    handler: Arc<dyn Handler>,
    types: OnceCell<Types>,
    configuration: Mutex<Option<Arc<Configuration>>>,
}

struct Configuration {
    request: Vec<u8>,
    /// Appended to diagnostics: says which old arguments the new provider's arguments come from.
    origins: String,
    diagnostics: OnceCell<Vec<Diagnostic>>,
    has_warned: AtomicBool,
}

impl NewProvider {
    pub(super) fn new(handler: Arc<dyn Handler>) -> Self {
        Self {
            handler,
            types: OnceCell::new(),
            configuration: Mutex::default(),
        }
    }

    async fn send(&self, name: &str, request: &[u8]) -> Result<Response<Body>, Status> {
        let request = grpc::request(&format!("/tfplugin6.Provider/{name}"), grpc::body(request))?;
        Ok(Arc::clone(&self.handler).call(request).await)
    }

    pub(super) async fn call(&self, name: &str, request: &[u8]) -> Result<Bytes, Status> {
        grpc::unary(self.send(name, request).await?).await
    }

    pub(super) async fn types(&self) -> Result<&Types, Status> {
        let read = async || Types::read(&self.call(rpc::METADATA, &[]).await?);
        self.types.get_or_try_init(read).await
    }

    fn configuration(&self) -> MutexGuard<'_, Option<Arc<Configuration>>> {
        self.configuration
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// With `errors`, the provider is never configured, and its types fail with them.
    pub(super) fn configure_later(
        &self,
        request: Vec<u8>,
        errors: Vec<Diagnostic>,
        origins: String,
    ) {
        *self.configuration() = Some(Arc::new(Configuration {
            request,
            origins,
            diagnostics: OnceCell::new_with(Some(errors).filter(|all| !all.is_empty())),
            has_warned: AtomicBool::new(false),
        }));
    }

    pub(super) async fn configured_call(
        &self,
        name: &str,
        rpc: Rpc,
        request: &[u8],
    ) -> Result<Bytes, Failure> {
        // Functions work without a configuration.
        let Some(field) = rpc.diagnostics else {
            return Ok(self.call(name, request).await?);
        };
        let warnings = self.configure().await?;
        Ok(with_diagnostics(&self.call(name, request).await?, field, &warnings).into())
    }

    /// Drops the configuration's warnings: validating the list or action has already shown them.
    pub(super) async fn configured_stream(
        &self,
        name: &str,
        request: &[u8],
    ) -> Result<Response<Body>, Failure> {
        self.configure().await?;
        Ok(self.send(name, request).await?)
    }

    /// Does nothing before Terraform has sent a configuration. Only the first caller gets the warnings.
    async fn configure(&self) -> Result<Vec<Diagnostic>, Failure> {
        let Some(configuration) = self.configuration().clone() else {
            return Ok(Vec::new());
        };
        let run = || self.diagnostics_of(&configuration);
        let diagnostics = configuration.diagnostics.get_or_try_init(run).await?;
        if diagnostics
            .iter()
            .any(|one| one.severity() == Severity::Error)
        {
            return Err(Failure::Diagnostics(diagnostics.clone()));
        }
        Ok(
            match configuration.has_warned.swap(true, Ordering::Relaxed) {
                true => Vec::new(),
                false => diagnostics.clone(),
            },
        )
    }

    async fn diagnostics_of(
        &self,
        configuration: &Configuration,
    ) -> Result<Vec<Diagnostic>, Status> {
        let response = self.call(rpc::CONFIGURE, &configuration.request).await?;
        let response = configure_provider::Response::decode(response).map_err(wire::malformed)?;
        // Terraform would look for the attribute in the resource.
        let moved = |one: Diagnostic| Diagnostic {
            attribute: None,
            detail: one.detail + &configuration.origins,
            ..one
        };
        Ok(response.diagnostics.into_iter().map(moved).collect())
    }
}

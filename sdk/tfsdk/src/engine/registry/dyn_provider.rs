//! Wraps the `Provider` in a trait object that builds its schemas, validates its config and configures it.

use super::kinds::{Cell, Checked, get_or_build};
use super::slot::Slot;
use super::status::ProviderStatus;
use crate::engine::{guard, unknown_config, validate};
use crate::provider::{ConfigureRequest, Provider, ValidateProviderRequest};
use crate::schema::check::SchemaKind;
use crate::{Context, Diagnostics, Value};
use async_trait::async_trait;
use std::sync::Arc;

/// A provider with its `Data` type erased, so that the rest of the engine is not generic.
#[async_trait]
pub(crate) trait DynProvider: Send + Sync {
    fn schema(&self) -> Result<&Checked, Diagnostics>;
    fn meta_schema(&self) -> Result<Option<&Checked>, Diagnostics>;
    async fn validate(&self, context: &Context, config: &Value) -> Diagnostics;
    /// Configures the provider, and returns its new status.
    async fn configure(
        &self,
        context: &Context,
        config: &Value,
        version: &str,
    ) -> (ProviderStatus, Diagnostics);
}

/// A provider, with the slot for its configured data and its cached schemas.
pub(super) struct ProviderAdapter<P: Provider> {
    provider: Arc<P>,
    data: Slot<P::Data>,
    schema: Cell,
    meta: std::sync::OnceLock<Option<Cell>>,
}

impl<P: Provider> ProviderAdapter<P> {
    pub(super) fn new(provider: Arc<P>, data: Slot<P::Data>) -> Self {
        Self {
            provider,
            data,
            schema: Cell::new(),
            meta: std::sync::OnceLock::new(),
        }
    }
}

#[async_trait]
impl<P: Provider> DynProvider for ProviderAdapter<P> {
    fn schema(&self) -> Result<&Checked, Diagnostics> {
        get_or_build(&self.schema, "provider", SchemaKind::Provider, || {
            self.provider.schema()
        })
    }

    fn meta_schema(&self) -> Result<Option<&Checked>, Diagnostics> {
        let cell = self.meta.get_or_init(|| {
            let found = guard::run_now("provider meta", "building its schema", || {
                self.provider.meta_schema()
            });
            let cell = Cell::new();
            match found {
                Ok(None) => return None,
                Ok(Some(schema)) => {
                    let _ =
                        get_or_build(&cell, "provider meta", SchemaKind::ProviderMeta, || schema);
                }
                Err(panic) => {
                    let _ = cell.set(Err(panic));
                }
            }
            Some(cell)
        });
        match cell.as_ref().and_then(Cell::get) {
            None => Ok(None),
            Some(outcome) => outcome.as_ref().map(Some).map_err(Clone::clone),
        }
    }

    async fn validate(&self, context: &Context, config: &Value) -> Diagnostics {
        match self.schema() {
            Ok(checked) => {
                let work = self
                    .provider
                    .validate(ValidateProviderRequest { context, config });
                validate::kind(self.provider.type_name(), &checked.schema, config, work).await
            }
            Err(diagnostics) => diagnostics,
        }
    }

    async fn configure(
        &self,
        context: &Context,
        config: &Value,
        version: &str,
    ) -> (ProviderStatus, Diagnostics) {
        self.data.set(None);
        let request = ConfigureRequest {
            context,
            config,
            terraform_version: version,
        };
        let name = self.provider.type_name();
        let work = unknown_config::decide(self.provider.as_ref(), &request);
        match guard::run(name, "configuring the provider", work).await {
            Ok(Ok(None)) => {}
            Ok(Ok(Some(status))) => return (status, Diagnostics::new()),
            Ok(Err(diagnostics)) | Err(diagnostics) => {
                return (ProviderStatus::Unconfigured, diagnostics);
            }
        }
        let mut diagnostics = Diagnostics::new();
        let work = self.provider.configure(request, &mut diagnostics);
        let outcome = guard::run(name, "configuring the provider", work).await;
        let data = outcome.unwrap_or_else(|panic| {
            diagnostics.extend(panic);
            None
        });
        let data = data.filter(|_| !diagnostics.has_errors());
        let status = match data {
            Some(_) => ProviderStatus::Ready,
            None => ProviderStatus::Unconfigured,
        };
        self.data.set(data);
        (status, diagnostics)
    }
}

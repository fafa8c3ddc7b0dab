//! Holds a provider's resource types, data sources, functions and so on by name, and whether the provider is
//! configured. Every RPC looks up its target here.

mod dyn_provider;
mod empty_provider;
mod functions;
mod kinds;
mod slot;
mod status;

pub(crate) use functions::Functions;
pub(crate) use kinds::{Checked, Kinds};
pub(crate) use status::ProviderStatus;

use super::list::no_identity;
use super::state_stores::Configured;
use crate::action::Action;
use crate::data_source::DataSource;
use crate::ephemeral_resource::EphemeralResource;
use crate::list_resource::ListResource;
use crate::provider::Provider;
use crate::resource::Resource;
use crate::schema::check::SchemaKind;
use crate::state_store::StateStore;
use crate::{Context, Diagnostics, Value};
use dyn_provider::{DynProvider, ProviderAdapter};
use empty_provider::EmptyProvider;
use kinds::Methods;
use slot::Slot;
use status::SharedStatus;
use std::sync::Arc;

/// Everything that one provider implements.
pub(crate) struct Registry {
    provider: Box<dyn DynProvider>,
    status: SharedStatus,
    pub(crate) resources: Kinds<dyn Resource>,
    pub(crate) data_sources: Kinds<dyn DataSource>,
    pub(crate) ephemeral_resources: Kinds<dyn EphemeralResource>,
    pub(crate) list_resources: Kinds<dyn ListResource>,
    pub(crate) actions: Kinds<dyn Action>,
    pub(crate) state_stores: Kinds<dyn StateStore>,
    pub(crate) configured_stores: Configured,
    pub(crate) functions: Functions,
    /// Errors from constructing the provider or listing its types.
    faults: Diagnostics,
}

impl Registry {
    pub(crate) fn new<P: Provider>(provider: Arc<P>) -> Self {
        let data = Slot::new();
        let mut faults = Diagnostics::new();
        // The traits of the categories share method names, but no supertrait.
        macro_rules! kinds {
            ($category:ident, $types:ident, $instance:ident) => {
                kinds!($category, $types, $instance, |_| false, |_| None)
            };
            ($category:ident, $types:ident, $instance:ident, $can_rebuild:expr, $identity:expr) => {
                Kinds::new(
                    SchemaKind::$category,
                    &|| provider.$types(),
                    &mut faults,
                    &data,
                    Methods {
                        name: |kind| kind.type_name(),
                        schema: |kind| kind.schema(),
                        can_rebuild_schema: $can_rebuild,
                        identity_schema: $identity,
                        instance: |kind, data| kind.$instance(data),
                    },
                )
            };
        }
        Self {
            resources: kinds!(
                Resource,
                resource_types,
                resource,
                |kind| kind.can_rebuild_schema(),
                |kind| kind.identity_schema()
            ),
            data_sources: kinds!(
                DataSource,
                data_source_types,
                data_source,
                |kind| kind.can_rebuild_schema(),
                |_| None
            ),
            ephemeral_resources: kinds!(
                EphemeralResource,
                ephemeral_resource_types,
                ephemeral_resource
            ),
            list_resources: kinds!(ListResource, list_resource_types, list_resource),
            actions: kinds!(Action, action_types, action),
            state_stores: kinds!(StateStore, state_store_types, state_store),
            functions: Functions::new(|| provider.functions(), &mut faults),
            provider: Box::new(ProviderAdapter::new(provider, data)),
            status: SharedStatus::default(),
            configured_stores: Configured::default(),
            faults,
        }
    }

    /// An empty registry for a provider whose constructor failed. [`Self::started`] returns `why`.
    pub(crate) fn broken(why: Diagnostics) -> Self {
        let mut registry = Self::new(Arc::new(EmptyProvider));
        registry.faults = why;
        registry
    }

    /// Fails if constructing the provider or listing its types failed.
    pub(crate) fn started(&self) -> Result<(), Diagnostics> {
        if self.faults.has_errors() {
            Err(self.faults.clone())
        } else {
            Ok(())
        }
    }

    pub(crate) fn provider_schema(&self) -> Result<&Checked, Diagnostics> {
        self.provider.schema()
    }

    pub(crate) fn meta_schema(&self) -> Result<Option<&Checked>, Diagnostics> {
        self.provider.meta_schema()
    }

    pub(crate) async fn validate(&self, context: &Context, config: &Value) -> Diagnostics {
        self.provider.validate(context, config).await
    }

    pub(crate) async fn configure(
        &self,
        context: &Context,
        config: &Value,
        version: &str,
    ) -> Diagnostics {
        let (status, diagnostics) = self.provider.configure(context, config, version).await;
        self.status.set(status);
        diagnostics
    }

    pub(crate) fn status(&self) -> ProviderStatus {
        self.status.get()
    }

    pub(crate) fn need_configured(&self) -> Result<(), Diagnostics> {
        self.status().require_ready()
    }

    /// Checks that a list resource's results can have an identity.
    ///
    /// # Errors
    /// There is no managed resource type of the name, or it has no identity.
    pub(crate) fn check_list(&self, name: &str) -> Result<(), Diagnostics> {
        match self.resources.identity_schema(name) {
            Ok(Some(_)) => Ok(()),
            Ok(None) => Err(no_identity(name)),
            Err(_) if !self.resources.has(name) => Err(no_identity(name)),
            Err(faults) => Err(faults),
        }
    }
}

//! The `Provider` trait, a provider developer's entry point: the `provider` block's schema, `configure`, and the lists
//! of resource types, data sources and so on.

use crate::action::ActionType;
use crate::data_source::DataSourceType;
use crate::deferral::{Deferred, WhenUnknown};
use crate::ephemeral_resource::EphemeralResourceType;
use crate::function::Function;
use crate::list_resource::ListResourceType;
use crate::resource::ResourceType;
use crate::schema::Schema;
use crate::state_store::StateStoreType;
use crate::{Context, Diagnostics, Value};
use async_trait::async_trait;
use std::sync::Arc;

/// A provider.
#[async_trait]
pub trait Provider: Send + Sync + 'static {
    /// The data that `configure` returns and every resource and data source receives, such as an
    /// API client.
    type Data: Send + Sync + 'static;

    /// The prefix of all type names: `kiosk` for `kiosk_drink`.
    fn type_name(&self) -> &str;

    /// The provider's own version.
    fn version(&self) -> &str;

    /// The schema of the `provider` block.
    fn schema(&self) -> Schema;

    /// The schema of a module's `provider_meta` block; `None` if unsupported. Resources and data
    /// sources read it with [`Context::provider_meta`](crate::Context::provider_meta).
    fn meta_schema(&self) -> Option<Schema> {
        None
    }

    /// What happens when the attribute `name` of the `provider` block is unknown during planning.
    /// With several unknown attributes, the strictest result applies.
    fn when_unknown(&self, name: &str) -> WhenUnknown {
        let _ = name;
        WhenUnknown::Configure
    }

    /// Defers all of the provider's operations for a reason other than an unknown attribute. Called
    /// before `configure`, which is skipped if this returns a reason.
    async fn deferral(&self, request: &ConfigureRequest<'_>) -> Option<Deferred> {
        let _ = request;
        None
    }

    /// Validates the provider configuration beyond its schema. Values may be unknown.
    async fn validate(&self, request: ValidateProviderRequest<'_>) -> Diagnostics {
        let _ = request;
        Diagnostics::new()
    }

    /// Called once before any resource or data source is read, planned or applied, and again for
    /// each run in debug mode. Values may be unknown while Terraform plans, unless
    /// [`Provider::when_unknown`] says otherwise.
    ///
    /// # Errors
    /// Any error stops the run.
    async fn configure(
        &self,
        request: ConfigureRequest<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Arc<Self::Data>>;

    /// All managed resource types. Called once per provider instance; must not build schemas.
    fn resource_types(&self) -> Vec<Box<dyn ResourceType<Self::Data>>> {
        Vec::new()
    }

    /// All data source types. Called once per provider instance; must not build schemas.
    fn data_source_types(&self) -> Vec<Box<dyn DataSourceType<Self::Data>>> {
        Vec::new()
    }

    /// All functions. Called once per provider instance; must not build signatures. Terraform 1.8
    /// and later.
    fn functions(&self) -> Vec<Box<dyn Function>> {
        Vec::new()
    }

    /// All ephemeral resource types. Called once per provider instance; must not build schemas.
    /// Terraform 1.10 and later.
    fn ephemeral_resource_types(&self) -> Vec<Box<dyn EphemeralResourceType<Self::Data>>> {
        Vec::new()
    }

    /// All list resource types. Called once per provider instance; must not build schemas.
    /// Terraform 1.14 and later.
    fn list_resource_types(&self) -> Vec<Box<dyn ListResourceType<Self::Data>>> {
        Vec::new()
    }

    /// All action types. Called once per provider instance; must not build schemas. Terraform 1.14
    /// and later.
    fn action_types(&self) -> Vec<Box<dyn ActionType<Self::Data>>> {
        Vec::new()
    }

    /// All state store types. Called once per provider instance; must not build schemas.
    /// Experimental in Terraform 1.15.
    fn state_store_types(&self) -> Vec<Box<dyn StateStoreType<Self::Data>>> {
        Vec::new()
    }
}

/// A request to validate the provider's configuration.
#[derive(Debug)]
pub struct ValidateProviderRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `provider` block, with unknowns.
    pub config: &'a Value,
}

/// A request to configure the provider.
#[derive(Debug)]
pub struct ConfigureRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `provider` block, with unknowns; all null when there is none.
    pub config: &'a Value,
    /// The version of Terraform or OpenTofu, such as `1.11.4`.
    pub terraform_version: &'a str,
}

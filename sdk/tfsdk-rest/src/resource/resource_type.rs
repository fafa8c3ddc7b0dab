//! The resource type that the provider registers: it gives Terraform the schemas, and makes a [`RestResource`] for each RPC.
//!
//! ```text
//! GetProviderSchema      schema(), identity_schema()
//! PlanResourceChange     resource(client), then modify_plan on the result (see `rpc`)
//! ```

use super::{RestResource, identity};
use crate::client::Client;
use crate::declaration;
use crate::schema;
use std::sync::Arc;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{Resource, ResourceType};
use tfsdk::schema::Schema;

/// A managed resource type that is defined by a [`declaration::Resource`].
#[derive(Clone, Copy, Debug)]
pub struct RestResourceType {
    pub(crate) declaration: &'static declaration::Resource,
}

impl RestResourceType {
    /// Creates the resource type from its declaration.
    pub fn new(declaration: &'static declaration::Resource) -> Self {
        Self { declaration }
    }

    /// The resource for one RPC. `client` is `None` until the provider is configured, as in a validation.
    pub(crate) fn instance(&self, client: Option<Arc<Client>>) -> RestResource {
        RestResource::new(self.declaration, client)
    }
}

impl ResourceType<Client> for RestResourceType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    fn can_rebuild_schema(&self) -> bool {
        true
    }

    fn schema(&self) -> Schema {
        schema::of_resource(self.declaration)
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        identity::schema::schema(self.declaration)
    }

    fn resource(&self, client: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(self.instance(client))
    }
}

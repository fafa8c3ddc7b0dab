//! The resource type that the provider registers for a resource with a [`Layout`]. It gives Terraform the converted schema,
//! and wraps the resource of each RPC.
//!
//! If this provider replaces another (its *predecessor*), states have that one's resource identities. So the identity schema's
//! version 0 becomes 100, which makes Terraform ask for an upgrade of each.

use super::Translator;
use super::resource::{FOREIGN_IDENTITIES, LaidOut};
use crate::client::Client;
use crate::declaration::Layout;
use crate::resource::{RestResource, RestResourceType};
use std::sync::{Arc, OnceLock};
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{Resource, ResourceType};
use tfsdk::schema::Schema;

#[derive(Debug)]
pub(crate) struct LaidOutType {
    inner: RestResourceType,
    layout: &'static Layout,
    /// Built on first use, since a run needs few of the types.
    translator: OnceLock<Arc<Translator>>,
}

impl LaidOutType {
    pub(crate) fn new(inner: RestResourceType, layout: &'static Layout) -> Self {
        Self {
            inner,
            layout,
            translator: OnceLock::new(),
        }
    }

    fn translator(&self) -> &Arc<Translator> {
        self.translator
            .get_or_init(|| Arc::new(Translator::new(self.inner.declaration, self.layout)))
    }
}

impl ResourceType<Client> for LaidOutType {
    fn type_name(&self) -> &str {
        self.inner.type_name()
    }

    fn can_rebuild_schema(&self) -> bool {
        self.inner.can_rebuild_schema()
    }

    fn schema(&self) -> Schema {
        self.translator().schema(self.inner.schema())
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        let schema = self.inner.identity_schema()?;
        let version = schema.version + FOREIGN_IDENTITIES;
        Some(match self.layout.predecessor {
            Some(_) => schema.version(version).mutable(),
            None => schema,
        })
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(LaidOut {
            inner: RestResource {
                has_predecessor: self.layout.predecessor.is_some(),
                ..self.inner.instance(data)
            },
            translator: self.translator().clone(),
        })
    }
}

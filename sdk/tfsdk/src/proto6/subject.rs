//! Gathers what every RPC of a managed resource needs: the type's schemas, a `Resource` instance, the context and the
//! identity. Also decodes and encodes values with those schemas.

use super::service::{RpcResult, Service};
use super::{from_proto, source_lines, to_proto};
use crate::engine::Target;
use crate::engine::guard::Owned;
use crate::engine::identity::RequestIdentity;
use crate::engine::registry::Checked;
use crate::engine::secret_keys;
use crate::identity::IdentitySchema;
use crate::resource::Resource;
use crate::{Context, Diagnostics, Type, Value};
use tfplugin6::proto;

/// Owns the data that the engine's [`Target`] borrows during one RPC.
pub(super) struct Subject<'a> {
    pub(super) name: &'a str,
    pub(super) checked: &'a Checked,
    pub(super) resource: Owned<dyn Resource>,
    pub(super) context: Context,
    pub(super) identity_schema: Option<&'a IdentitySchema>,
    pub(super) identity: Value,
    identity_type: Option<Type>,
}

impl Subject<'_> {
    pub(super) fn target(&self) -> Target<'_> {
        Target {
            type_name: self.name,
            schema: &self.checked.schema,
            value_type: &self.checked.value_type,
            resource: &*self.resource,
            context: &self.context,
            identity: RequestIdentity {
                schema: self.identity_schema,
                stored: &self.identity,
            },
        }
    }

    pub(super) fn with_identity(
        mut self,
        message: Option<&proto::ResourceIdentityData>,
    ) -> RpcResult<Self> {
        self.identity = self.identity_value(message)?;
        Ok(self)
    }

    pub(super) fn identity_value(
        &self,
        message: Option<&proto::ResourceIdentityData>,
    ) -> RpcResult<Value> {
        from_proto::identity(message, self.identity_type.as_ref())
    }

    pub(super) fn identity_message(
        &self,
        identity: &Value,
        diagnostics: &mut Diagnostics,
    ) -> Option<proto::ResourceIdentityData> {
        to_proto::identity(identity, self.identity_type.as_ref(), diagnostics)
    }

    /// Decodes a config or state. `what` names it in errors.
    pub(super) fn value(
        &self,
        what: &str,
        message: Option<&proto::DynamicValue>,
    ) -> RpcResult<Value> {
        from_proto::value(what, message, &self.checked.value_type)
            .map_err(|found| self.without_secret_keys(found))
    }

    pub(super) fn without_secret_keys(&self, diagnostics: Diagnostics) -> Diagnostics {
        secret_keys::hide(&self.checked.schema.block, diagnostics)
    }

    pub(super) fn diagnostics(&self, diagnostics: Diagnostics) -> Vec<proto::Diagnostic> {
        self.diagnostics_in(None, diagnostics)
    }

    /// Like `diagnostics`, for an RPC that has the configuration.
    pub(super) fn diagnostics_in(
        &self,
        config: Option<&proto::DynamicValue>,
        diagnostics: Diagnostics,
    ) -> Vec<proto::Diagnostic> {
        source_lines::diagnostics(self.checked, config, diagnostics)
    }

    /// Encodes a config or state.
    pub(super) fn message(
        &self,
        value: &Value,
        diagnostics: &mut Diagnostics,
    ) -> Option<proto::DynamicValue> {
        to_proto::value(value, &self.checked.value_type, diagnostics)
    }
}

impl Service {
    /// Looks up a resource type. Works before the provider is configured.
    pub(super) fn subject<'a>(&'a self, name: &'a str) -> RpcResult<Subject<'a>> {
        let resources = &self.registry.resources;
        let checked = resources.schema(name)?;
        let identity_schema = resources.identity_schema(name)?;
        Ok(Subject {
            name,
            checked,
            resource: resources.instance(name)?,
            context: self.context_of("tf_resource_type", name),
            identity_schema,
            identity: Value::Null,
            identity_type: identity_schema.map(IdentitySchema::value_type),
        })
    }

    /// As [`Self::subject`], with the request's client capabilities and `provider_meta`.
    pub(super) fn subject_with_request_info<'a>(
        &'a self,
        name: &'a str,
        client: Option<&proto::ClientCapabilities>,
        meta: Option<&proto::DynamicValue>,
    ) -> RpcResult<Subject<'a>> {
        let mut subject = self.subject(name)?;
        subject.context = self.with_request_info(subject.context, client, meta)?;
        Ok(subject)
    }
}

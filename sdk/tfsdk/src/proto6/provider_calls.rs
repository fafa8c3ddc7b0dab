//! Handles the RPCs of the provider itself: metadata, schemas, validate and configure.

use super::service::{RpcResult, Service};
use super::{from_proto, schema, source_lines};
use crate::engine::registry::Kinds;
use std::collections::BTreeMap;
use tfplugin6::proto;
use tfsdk_conventions::collections::IntoMap;

fn capabilities() -> Option<proto::ServerCapabilities> {
    Some(proto::ServerCapabilities {
        plan_destroy: true,
        get_provider_schema_optional: true,
        move_resource_state: true,
        generate_resource_config: true,
    })
}

impl Service {
    pub(super) async fn get_metadata(
        &self,
        _: proto::get_metadata::Request,
    ) -> RpcResult<proto::get_metadata::Response> {
        use proto::get_metadata as metadata;
        let registry = &self.registry;
        let name = str::to_owned;
        Ok(metadata::Response {
            server_capabilities: capabilities(),
            resources: (registry.resources.names().map(name))
                .map(|type_name| metadata::ResourceMetadata { type_name })
                .collect(),
            data_sources: (registry.data_sources.names().map(name))
                .map(|type_name| metadata::DataSourceMetadata { type_name })
                .collect(),
            ephemeral_resources: (registry.ephemeral_resources.names().map(name))
                .map(|type_name| metadata::EphemeralMetadata { type_name })
                .collect(),
            list_resources: (registry.list_resources.names().map(name))
                .map(|type_name| metadata::ListResourceMetadata { type_name })
                .collect(),
            state_stores: (registry.state_stores.names().map(name))
                .map(|type_name| metadata::StateStoreMetadata { type_name })
                .collect(),
            actions: (registry.actions.names().map(name))
                .map(|type_name| metadata::ActionMetadata { type_name })
                .collect(),
            functions: (registry.functions.names().map(name))
                .map(|name| metadata::FunctionMetadata { name })
                .collect(),
            diagnostics: Vec::new(),
        })
    }

    pub(super) async fn get_provider_schema(
        &self,
        _: proto::get_provider_schema::Request,
    ) -> RpcResult<proto::get_provider_schema::Response> {
        // The first call of each run.
        self.reset_stop();
        let registry = &self.registry;
        let provider = registry.provider_schema()?;
        let meta = registry.meta_schema()?;
        for name in registry.list_resources.names() {
            registry.check_list(name)?;
        }
        Ok(proto::get_provider_schema::Response {
            provider: Some(schema::schema(&provider.schema)),
            provider_meta: meta.map(|checked| schema::schema(&checked.schema)),
            resource_schemas: schemas(&registry.resources)?,
            data_source_schemas: schemas(&registry.data_sources)?,
            ephemeral_resource_schemas: schemas(&registry.ephemeral_resources)?,
            list_resource_schemas: schemas(&registry.list_resources)?,
            state_store_schemas: schemas(&registry.state_stores)?,
            action_schemas: schemas(&registry.actions)?
                .into_iter()
                .map(|(name, schema)| {
                    let schema = Some(schema);
                    (name, proto::ActionSchema { schema })
                })
                .into_map(),
            functions: self.functions()?,
            server_capabilities: capabilities(),
            ..proto::get_provider_schema::Response::default()
        })
    }

    pub(super) async fn validate_provider_config(
        &self,
        request: proto::validate_provider_config::Request,
    ) -> RpcResult<proto::validate_provider_config::Response> {
        let checked = self.registry.provider_schema()?;
        let message = request.config.as_ref();
        let config = from_proto::value("configuration", message, &checked.value_type)?;
        let found = self.registry.validate(&self.context(), &config).await;
        Ok(proto::validate_provider_config::Response {
            diagnostics: source_lines::diagnostics(checked, message, found),
        })
    }

    pub(super) async fn configure_provider(
        &self,
        request: proto::configure_provider::Request,
    ) -> RpcResult<proto::configure_provider::Response> {
        self.reset_stop();
        let checked = self.registry.provider_schema()?;
        let message = request.config.as_ref();
        let config = from_proto::value("configuration", message, &checked.value_type)?;
        let version = &request.terraform_version;
        let context =
            self.with_request_info(self.context(), request.client_capabilities.as_ref(), None)?;
        let found = self.registry.configure(&context, &config, version).await;
        Ok(proto::configure_provider::Response {
            diagnostics: source_lines::diagnostics(checked, message, found),
        })
    }
}

/// All schemas, or the errors of every invalid one.
fn schemas<I: ?Sized + 'static>(kinds: &Kinds<I>) -> RpcResult<BTreeMap<String, proto::Schema>> {
    let mut found = BTreeMap::new();
    let mut faults = kinds.faults();
    for name in kinds.names() {
        match kinds.with_schema(name, schema::schema) {
            Ok(message) => {
                found.insert(name.to_owned(), message);
            }
            Err(diagnostics) => faults.extend(diagnostics),
        }
    }
    if faults.is_empty() {
        Ok(found)
    } else {
        Err(faults)
    }
}

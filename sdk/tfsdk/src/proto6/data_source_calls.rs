//! Handles the RPCs of data sources: validate and read. While the provider is not configured, a read is deferred, runs
//! without it, or fails.

use super::service::{RpcResult, Service};
use super::{from_proto, source_lines, to_proto};
use crate::Diagnostics;
use crate::data_source::{ValidateDataSourceRequest, WithoutProvider};
use crate::deferral::Deferred;
use crate::engine::read_data_source::{deferred_state, read_data_source, without_provider};
use crate::engine::registry::ProviderStatus;
use crate::engine::validate;
use tfplugin6::proto;

impl Service {
    pub(super) async fn validate_data_resource_config(
        &self,
        request: proto::validate_data_resource_config::Request,
    ) -> RpcResult<proto::validate_data_resource_config::Response> {
        let name = &request.type_name;
        let checked = self.registry.data_sources.schema(name)?;
        let source = self.registry.data_sources.instance(name)?;
        let config = from_proto::value(
            "configuration",
            request.config.as_ref(),
            &checked.value_type,
        )?;
        let context = self.context_of("tf_data_source_type", name);
        let work = source.validate(ValidateDataSourceRequest {
            context: &context,
            config: &config,
        });
        let found = validate::kind(name, &checked.schema, &config, work).await;
        Ok(proto::validate_data_resource_config::Response {
            diagnostics: source_lines::diagnostics(checked, request.config.as_ref(), found),
        })
    }

    pub(super) async fn read_data_source(
        &self,
        request: proto::read_data_source::Request,
    ) -> RpcResult<proto::read_data_source::Response> {
        let name = &request.type_name;
        let checked = self.registry.data_sources.schema(name)?;
        let wanted = &checked.value_type;
        let config = from_proto::value("configuration", request.config.as_ref(), wanted)?;
        let context = self.context_of("tf_data_source_type", name);
        let client = request.client_capabilities.as_ref();
        let context = self.with_request_info(context, client, request.provider_meta.as_ref())?;
        let source = self.registry.data_sources.instance(name)?;
        let status = self.registry.status();
        let readable = match status {
            ProviderStatus::Offline => without_provider(name, source.as_ref()),
            _ => WithoutProvider::Unreadable,
        };
        let (state, deferred, mut diagnostics) = match (status, readable) {
            (ProviderStatus::Deferred(reason), _) if context.allows_deferral() => {
                let state = deferred_state(&checked.schema, config);
                (state, Some(reason), Diagnostics::new())
            }
            (ProviderStatus::Offline, WithoutProvider::Unreadable) if context.allows_deferral() => {
                let reason = Deferred::ProviderConfigUnknown;
                let state = deferred_state(&checked.schema, config);
                (state, Some(reason), Diagnostics::new())
            }
            (ProviderStatus::Offline, WithoutProvider::Unreadable) => return Err(unreadable(name)),
            (status, _) => {
                if status != ProviderStatus::Offline {
                    self.registry.need_configured()?;
                }
                read_data_source(name, checked, source.as_ref(), &context, config).await
            }
        };
        Ok(proto::read_data_source::Response {
            state: to_proto::value(&state, wanted, &mut diagnostics),
            deferred: to_proto::deferred(deferred),
            diagnostics: source_lines::diagnostics(checked, request.config.as_ref(), diagnostics),
        })
    }
}

/// The error for a read that needs the API while the provider's config is unknown.
fn unreadable(name: &str) -> Diagnostics {
    Diagnostics::from_error(
        "The data source cannot be read yet",
        format!(
            "{name}: part of the provider's configuration is not known before apply, and this data source needs the API. Add depends_on to the data block, naming the resource that the provider block depends on, so that Terraform reads it during apply. Or create that resource first, with -target."
        ),
    )
}

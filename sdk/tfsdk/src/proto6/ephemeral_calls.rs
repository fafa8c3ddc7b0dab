//! Handles the RPCs of ephemeral resources: validate, open, renew and close.

use super::service::{RpcResult, Service};
use super::{from_proto, source_lines, to_proto};
use crate::engine::ephemeral::{close, deferred_response, open, renew};
use crate::engine::registry::ProviderStatus;
use crate::engine::validate;
use crate::ephemeral_resource::ValidateEphemeralRequest;
use std::time::{SystemTime, UNIX_EPOCH};
use tfplugin6::proto;

const FIELD: &str = "tf_ephemeral_resource_type";

impl Service {
    pub(super) async fn validate_ephemeral_resource_config(
        &self,
        request: proto::validate_ephemeral_resource_config::Request,
    ) -> RpcResult<proto::validate_ephemeral_resource_config::Response> {
        let name = &request.type_name;
        let kinds = &self.registry.ephemeral_resources;
        let checked = kinds.schema(name)?;
        let resource = kinds.instance(name)?;
        let message = request.config.as_ref();
        let config = from_proto::value("configuration", message, &checked.value_type)?;
        let context = self.context_of(FIELD, name);
        let work = resource.validate(ValidateEphemeralRequest {
            context: &context,
            config: &config,
        });
        let found = validate::kind(name, &checked.schema, &config, work).await;
        Ok(proto::validate_ephemeral_resource_config::Response {
            diagnostics: source_lines::diagnostics(checked, request.config.as_ref(), found),
        })
    }

    pub(super) async fn open_ephemeral_resource(
        &self,
        request: proto::open_ephemeral_resource::Request,
    ) -> RpcResult<proto::open_ephemeral_resource::Response> {
        let name = &request.type_name;
        let kinds = &self.registry.ephemeral_resources;
        let checked = kinds.schema(name)?;
        let message = request.config.as_ref();
        let config = from_proto::value("configuration", message, &checked.value_type)?;
        let context = self.context_of(FIELD, name);
        let context =
            self.with_request_info(context, request.client_capabilities.as_ref(), None)?;
        let mut response = match self.registry.status() {
            ProviderStatus::Deferred(reason) if context.allows_deferral() => {
                deferred_response(reason)
            }
            _ => {
                self.registry.need_configured()?;
                let resource = kinds.instance(name)?;
                open(name, checked, resource.as_ref(), &context, config).await
            }
        };
        let result = to_proto::value(
            &response.result,
            &checked.value_type,
            &mut response.diagnostics,
        );
        Ok(proto::open_ephemeral_resource::Response {
            result,
            renew_at: response.renew_at.map(timestamp),
            private: Some(response.private.encode().into()),
            deferred: to_proto::deferred(response.deferred),
            diagnostics: source_lines::diagnostics(
                checked,
                request.config.as_ref(),
                response.diagnostics,
            ),
        })
    }

    pub(super) async fn renew_ephemeral_resource(
        &self,
        request: proto::renew_ephemeral_resource::Request,
    ) -> RpcResult<proto::renew_ephemeral_resource::Response> {
        let name = &request.type_name;
        self.registry.need_configured()?;
        let resource = self.registry.ephemeral_resources.instance(name)?;
        let private = from_proto::private(&request.private.unwrap_or_default())?;
        let context = self.context_of(FIELD, name);
        let response = renew(name, resource.as_ref(), &context, private).await;
        Ok(proto::renew_ephemeral_resource::Response {
            renew_at: response.renew_at.map(timestamp),
            private: Some(response.private.encode().into()),
            diagnostics: to_proto::diagnostics(response.diagnostics),
        })
    }

    pub(super) async fn close_ephemeral_resource(
        &self,
        request: proto::close_ephemeral_resource::Request,
    ) -> RpcResult<proto::close_ephemeral_resource::Response> {
        let name = &request.type_name;
        self.registry.need_configured()?;
        let resource = self.registry.ephemeral_resources.instance(name)?;
        let private = from_proto::private(&request.private.unwrap_or_default())?;
        let context = self.context_of(FIELD, name);
        let found = close(name, resource.as_ref(), &context, &private).await;
        Ok(proto::close_ephemeral_resource::Response {
            diagnostics: to_proto::diagnostics(found),
        })
    }
}

/// A time before 1970 becomes 1970, which is just as expired.
fn timestamp(time: SystemTime) -> proto::Timestamp {
    let since = time.duration_since(UNIX_EPOCH).unwrap_or_default();
    proto::Timestamp {
        seconds: i64::try_from(since.as_secs()).unwrap_or(i64::MAX),
        nanos: i32::try_from(since.subsec_nanos()).unwrap_or_default(),
    }
}

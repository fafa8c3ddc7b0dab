//! Handles the lifecycle RPCs of managed resources: validate, upgrade, read, plan and apply. Each decodes its request,
//! calls the engine and encodes the result.

use super::service::{RpcResult, Service};
use super::subject::Subject;
use super::{from_proto, to_proto};
use crate::deferral::Deferred;
use crate::engine::Target;
use crate::engine::create::{Applied, CreateInput, create};
use crate::engine::delete::delete;
use crate::engine::plan::{PlanRequest, plan};
use crate::engine::read::read;
use crate::engine::registry::ProviderStatus;
use crate::engine::update::{UpdateInput, update};
use crate::engine::upgrade::{Upgraded, upgrade};
use crate::engine::validate;
use crate::schema::WriteOnlySupport;
use crate::{Diagnostics, PrivateState, Value};
use tfplugin6::proto;

impl Service {
    pub(super) async fn validate_resource_config(
        &self,
        request: proto::validate_resource_config::Request,
    ) -> RpcResult<proto::validate_resource_config::Response> {
        let subject = self.subject(&request.type_name)?;
        let config = subject.value("configuration", request.config.as_ref())?;
        let allowed = request
            .client_capabilities
            .is_some_and(|client| client.write_only_attributes_allowed);
        let write_only = if allowed {
            WriteOnlySupport::Supported
        } else {
            WriteOnlySupport::Missing
        };
        let found = validate::resource(subject.target(), write_only, &config).await;
        Ok(proto::validate_resource_config::Response {
            diagnostics: subject.diagnostics_in(request.config.as_ref(), found),
        })
    }

    pub(super) async fn upgrade_resource_state(
        &self,
        request: proto::upgrade_resource_state::Request,
    ) -> RpcResult<proto::upgrade_resource_state::Response> {
        let subject = self.subject(&request.type_name)?;
        let json = from_proto::raw_state(request.raw_state.as_ref())?;
        let Upgraded {
            state,
            added,
            former,
            ..
        } = upgrade(subject.target(), request.version, json)
            .await
            .map_err(|found| subject.without_secret_keys(found))?;
        self.additions.note(subject.name, &state, added, former);
        let mut diagnostics = Diagnostics::new();
        Ok(proto::upgrade_resource_state::Response {
            upgraded_state: subject.message(&state, &mut diagnostics),
            diagnostics: subject.diagnostics(diagnostics),
        })
    }

    pub(super) async fn read_resource(
        &self,
        request: proto::read_resource::Request,
    ) -> RpcResult<proto::read_resource::Response> {
        let client = request.client_capabilities.as_ref();
        let mut subject = self
            .subject_with_request_info(&request.type_name, client, request.provider_meta.as_ref())?
            .with_identity(request.current_identity.as_ref())?;
        let prior = subject.value("state", request.current_state.as_ref())?;
        if let Some((added, former)) = self.additions.take(subject.name, &prior) {
            subject.context.added_attributes = added;
            subject.context.former_state = Some(former.into());
        }
        let private = from_proto::private(&request.private)?;
        let mut result = match self.registry.status() {
            ProviderStatus::Deferred(reason) if subject.context.allows_deferral() => {
                skip_refresh(&subject, prior, private, Some(reason))
            }
            ProviderStatus::Offline => skip_refresh(&subject, prior, private, None),
            _ => {
                self.registry.need_configured()?;
                read(subject.target(), prior, private).await
            }
        };
        Ok(proto::read_resource::Response {
            new_state: subject.message(&result.state, &mut result.diagnostics),
            new_identity: subject.identity_message(&result.identity, &mut result.diagnostics),
            private: result.private.encode().into(),
            deferred: to_proto::deferred(result.deferred),
            diagnostics: subject.diagnostics(result.diagnostics),
        })
    }

    pub(super) async fn plan_resource_change(
        &self,
        request: proto::plan_resource_change::Request,
    ) -> RpcResult<proto::plan_resource_change::Response> {
        let client = request.client_capabilities.as_ref();
        let subject = self
            .subject_with_request_info(&request.type_name, client, request.provider_meta.as_ref())?
            .with_identity(request.prior_identity.as_ref())?;
        // The engine computes its own proposal; Terraform's only shows whether this is a destroy.
        let config = if from_proto::is_null(request.proposed_new_state.as_ref()) {
            Value::Null
        } else {
            subject.value("configuration", request.config.as_ref())?
        };
        let input = PlanRequest {
            config,
            prior: subject.value("prior state", request.prior_state.as_ref())?,
            private: from_proto::private(&request.prior_private)?,
            earlier: from_proto::private(&request.planned_private)?,
        };
        let mut result = plan(subject.target(), input).await;
        if let ProviderStatus::Deferred(reason) = self.registry.status()
            && subject.context.allows_deferral()
        {
            result.deferred = Some(reason);
        }
        Ok(proto::plan_resource_change::Response {
            planned_state: subject.message(&result.planned, &mut result.diagnostics),
            requires_replace: result.requires_replace.iter().map(to_proto::path).collect(),
            planned_private: result.private.encode().into(),
            planned_identity: subject.identity_message(&result.identity, &mut result.diagnostics),
            deferred: to_proto::deferred(result.deferred),
            diagnostics: subject.diagnostics_in(request.config.as_ref(), result.diagnostics),
            ..proto::plan_resource_change::Response::default()
        })
    }

    pub(super) async fn apply_resource_change(
        &self,
        request: proto::apply_resource_change::Request,
    ) -> RpcResult<proto::apply_resource_change::Response> {
        self.registry.need_configured()?;
        let subject = self
            .subject_with_request_info(&request.type_name, None, request.provider_meta.as_ref())?
            .with_identity(request.planned_identity.as_ref())?;
        let prior = subject.value("prior state", request.prior_state.as_ref())?;
        let planned = subject.value("planned state", request.planned_state.as_ref())?;
        let config = subject.value("configuration", request.config.as_ref())?;
        let private = from_proto::private(&request.planned_private)?;
        let target = subject.target();
        let mut result = if planned.is_null() {
            apply_delete(target, prior, private).await
        } else if prior.is_null() {
            let input = CreateInput {
                config,
                planned,
                private,
            };
            create(target, input).await
        } else {
            let input = UpdateInput {
                config,
                prior,
                planned,
                private,
            };
            update(target, input).await
        };
        Ok(proto::apply_resource_change::Response {
            new_state: subject.message(&result.state, &mut result.diagnostics),
            private: result.private.encode().into(),
            new_identity: subject.identity_message(&result.identity, &mut result.diagnostics),
            diagnostics: subject.diagnostics_in(request.config.as_ref(), result.diagnostics),
            ..proto::apply_resource_change::Response::default()
        })
    }
}

/// Deletes the object, and returns the prior state after an error.
async fn apply_delete(target: Target<'_>, prior: Value, mut private: PrivateState) -> Applied {
    let diagnostics = delete(target, &prior, &private).await;
    let (state, identity) = if diagnostics.has_errors() {
        target.resource.after_failed_delete(&mut private);
        (prior, target.identity.stored.clone())
    } else {
        (Value::Null, Value::Null)
    };
    Applied {
        state,
        private,
        identity,
        deferred: None,
        diagnostics,
    }
}

/// The result of a read without a configured provider: the prior state, with a warning unless the read is deferred.
fn skip_refresh(
    subject: &Subject<'_>,
    prior: Value,
    private: PrivateState,
    deferred: Option<Deferred>,
) -> Applied {
    let mut diagnostics = Diagnostics::new();
    if deferred.is_none() {
        diagnostics.warning(
            "Planned without refreshing from the API",
            "Part of the provider's configuration is not known before apply. The provider used \
             the stored state, so this plan does not detect changes made outside Terraform. Plan \
             again after this apply to detect them.",
        );
    }
    Applied {
        state: prior,
        private,
        identity: subject.identity.clone(),
        deferred,
        diagnostics,
    }
}

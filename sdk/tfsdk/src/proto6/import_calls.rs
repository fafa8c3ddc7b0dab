//! Handles the RPCs that adopt existing objects: `ImportResourceState`, `MoveResourceState` and
//! `GenerateResourceConfig`.

use super::service::{RpcResult, Service};
use super::subject::Subject;
use super::{from_proto, to_proto};
use crate::Diagnostics;
use crate::engine::create::Applied;
use crate::engine::generate_config::generate_config;
use crate::engine::import::{Import, check_imported, fill_missing, import};
use crate::engine::move_state::move_state;
use crate::engine::registry::ProviderStatus;
use crate::resource::{Imported, MoveStateRequest};
use tfplugin6::proto;

impl Service {
    pub(super) async fn import_resource_state(
        &self,
        request: proto::import_resource_state::Request,
    ) -> RpcResult<proto::import_resource_state::Response> {
        let client = request.client_capabilities.as_ref();
        let subject = self.subject_with_request_info(&request.type_name, client, None)?;
        if let ProviderStatus::Deferred(reason) = self.registry.status()
            && subject.context.allows_deferral()
        {
            return Ok(proto::import_resource_state::Response {
                deferred: to_proto::deferred(Some(reason)),
                ..proto::import_resource_state::Response::default()
            });
        }
        self.registry.need_configured()?;
        // The engine reports an import by identity of a resource type that has none.
        let given = request.identity.as_ref();
        let identity = given.map(|given| subject.identity_value(Some(given)));
        let identity = identity.transpose()?;
        let Import { object, further } =
            import(subject.target(), &request.id, identity.as_ref()).await;
        let deferred = object.deferred;
        let mut diagnostics = object.diagnostics.clone();
        let mut imported = Vec::new();
        if !diagnostics.has_errors() && deferred.is_none() {
            imported.extend(message(&subject, object, &mut diagnostics));
        }
        let asked = match &identity {
            Some(identity) => identity.describe(),
            None => format!("{:?}", request.id),
        };
        for object in further {
            let type_name = object.type_name.clone();
            let subject = self.subject_with_request_info(&type_name, client, None)?;
            let target = subject.target();
            let state = fill_missing(&target, object.state);
            let object = Imported { state, ..object };
            let object = check_imported(&target, object, &asked, Diagnostics::new());
            diagnostics.extend(object.diagnostics.clone());
            imported.extend(message(&subject, object, &mut diagnostics));
        }
        // Import all objects or none: nothing would import the remaining ones later.
        if diagnostics.has_errors() {
            imported.clear();
        }
        Ok(proto::import_resource_state::Response {
            imported_resources: imported,
            diagnostics: subject.diagnostics(diagnostics),
            deferred: to_proto::deferred(deferred),
        })
    }

    pub(super) async fn move_resource_state(
        &self,
        request: proto::move_resource_state::Request,
    ) -> RpcResult<proto::move_resource_state::Response> {
        let subject = self.subject(&request.target_type_name)?;
        let json = from_proto::raw_state(request.source_state.as_ref())?;
        let identity = from_proto::raw_identity(request.source_identity.as_ref());
        let source = MoveStateRequest {
            context: &subject.context,
            source_provider: &request.source_provider_address,
            source_type_name: &request.source_type_name,
            source_version: request.source_schema_version,
            source_json: std::str::from_utf8(json).unwrap_or_default(),
            source_private: &request.source_private,
            source_identity_json: identity.and_then(|json| std::str::from_utf8(json).ok()),
            source_identity_version: request.source_identity_schema_version,
        };
        let mut moved = move_state(subject.target(), source)
            .await
            .map_err(|found| subject.without_secret_keys(found))?;
        Ok(proto::move_resource_state::Response {
            target_state: subject.message(&moved.state, &mut moved.diagnostics),
            target_private: moved.private.encode().into(),
            target_identity: subject.identity_message(&moved.identity, &mut moved.diagnostics),
            diagnostics: subject.diagnostics(moved.diagnostics),
        })
    }

    pub(super) async fn generate_resource_config(
        &self,
        request: proto::generate_resource_config::Request,
    ) -> RpcResult<proto::generate_resource_config::Response> {
        let subject = self.subject(&request.type_name)?;
        let state = subject.value("state", request.state.as_ref())?;
        let (config, mut diagnostics) = generate_config(subject.target(), state).await;
        Ok(proto::generate_resource_config::Response {
            config: subject.message(&config, &mut diagnostics),
            diagnostics: subject.diagnostics(diagnostics),
        })
    }
}

/// Encodes an imported object; `None` if it has errors.
fn message(
    subject: &Subject<'_>,
    object: Applied,
    diagnostics: &mut Diagnostics,
) -> Option<proto::import_resource_state::ImportedResource> {
    if object.diagnostics.has_errors() {
        return None;
    }
    Some(proto::import_resource_state::ImportedResource {
        type_name: subject.name.to_owned(),
        state: subject.message(&object.state, diagnostics),
        private: object.private.encode().into(),
        identity: subject.identity_message(&object.identity, diagnostics),
    })
}

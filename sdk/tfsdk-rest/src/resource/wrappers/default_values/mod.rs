//! Wraps a resource so that the provider block can add entries to one of its collections, as `default_labels` does to
//! `labels`.
//!
//! The wrapped resource sees all entries in `labels` (the *declared* value). Terraform sees only the resource's own
//! entries there, and all of them in `labels_all` (the *presented* value).
//!
//! | Question | Module |
//! | --- | --- |
//! | How are the provider's entries merged with the resource's own, and separated again? | `entries` |
//! | How are configurations and states converted between the two views? | `split` |
//! | How do the defaults get into a plan? | `plan` |
//! | How do the entries of other systems stay out of the state, and on the server? | `ignored` |

mod entries;
mod ignored;
mod plan;
mod split;

pub(crate) use entries::Entries;
pub(crate) use ignored::{IgnoredEntries, differs_only_in_ignored};
pub(crate) use split::Split;

use super::forward;
use crate::client::Client;
use crate::declaration;
use async_trait::async_trait;
use std::mem::take;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, ResourceType, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::schema::{Attribute, AttributeKind, Presence, Schema};
use tfsdk::timeouts::Operation;
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::default_values::{all_description, all_name};

/// A resource type whose collection at `address`, such as `metadata.labels`, receives the provider's defaults.
pub(crate) struct WithDefaultsType {
    inner: Box<dyn ResourceType<Client>>,
    attributes: &'static [declaration::Attribute],
    address: &'static str,
}

impl WithDefaultsType {
    pub(crate) fn new(
        inner: Box<dyn ResourceType<Client>>,
        attributes: &'static [declaration::Attribute],
        address: &'static str,
    ) -> Self {
        Self {
            inner,
            attributes,
            address,
        }
    }
}

/// The computed `*_all` attribute for the collection at `address`; sensitive if that, a parent or a member is.
fn computed_copy(schema: &Schema, address: &str) -> Option<Attribute> {
    // The loop walks down the address, so afterwards `members` has those of the collection's elements.
    let mut members = Some(&schema.block.attributes);
    let mut collection = None;
    let mut sensitive = false;
    for name in address.split('.') {
        let attribute = members?.get(name)?;
        members = match &attribute.kind {
            AttributeKind::Nested(_, members) => Some(members),
            AttributeKind::Type(_) => None,
        };
        sensitive |= attribute.sensitive;
        collection = Some(attribute);
    }
    let has_sensitive_member =
        members.is_some_and(|members| members.values().any(|member| member.sensitive));
    let kind = AttributeKind::Type(collection?.value_type());
    let mut copy = Attribute::new(kind, Presence::Computed).keeps_prior_value();
    copy.sensitive = sensitive || has_sensitive_member;
    Some(copy.description(all_description(address)))
}

impl ResourceType<Client> for WithDefaultsType {
    fn type_name(&self) -> &str {
        self.inner.type_name()
    }

    fn can_rebuild_schema(&self) -> bool {
        self.inner.can_rebuild_schema()
    }

    fn schema(&self) -> Schema {
        let mut schema = self.inner.schema();
        if let Some(all) = computed_copy(&schema, self.address) {
            let name = all_name(self.address);
            schema.block.attributes.insert(name.into(), all);
        }
        schema
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        self.inner.identity_schema()
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(WithDefaults {
            split: Split::new(self.attributes, self.address, data.as_deref()),
            inner: self.inner.resource(data),
        })
    }
}

/// Each RPC converts its values to the declared view, calls `inner`, and converts the result back. Where `split` gets
/// `Value::Null`, there is no prior state.
struct WithDefaults {
    inner: Box<dyn Resource>,
    split: Split,
}

#[async_trait]
impl Resource for WithDefaults {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let config = &self.split.declared_config(request.config, &Value::Null);
        let declared = ValidateRequest { config, ..request };
        self.inner.validate(declared).await
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let split = &self.split;
        let config = &split.declared_config(request.config, request.prior);
        if !response.plan.is_null()
            && let Err(failure) = split.check_not_ignored(config)
        {
            return failure.report("Ignored key is configured", &mut response.diagnostics);
        }
        let prior = &split.declared_state(request.prior);
        let proposed = take(&mut response.plan);
        response.plan = split.declared_proposal(&proposed, request.config, request.prior);
        let declared = ModifyPlanRequest {
            config,
            prior,
            ..request
        };
        self.inner.modify_plan(declared, response).await;
        response.plan = split.presented_plan(
            take(&mut response.plan),
            &proposed,
            request.config,
            request.prior,
        );
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner.time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let split = &self.split;
        let config = split.declared_config(request.config, &Value::Null);
        let plan = split.declared_plan(request.plan);
        let declared = CreateRequest {
            config: &config,
            plan: &plan,
            ..request
        };
        let present = |state| split.as_planned(state, request.plan);
        // Both views have the same attribute paths.
        let keep_paths = |_: &mut Diagnostics| {};
        forward::create(&*self.inner, declared, response, present, keep_paths).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let prior = &self.split.declared_state(request.prior);
        response.state = Some(prior.clone());
        let declared = ReadRequest { prior, ..request };
        self.inner.read(declared, response).await;
        let presented = |state| self.split.presented(state, request.prior);
        response.state = response.state.take().map(presented);
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let split = &self.split;
        let declared = split.declared_update(&*self.inner, &request, &mut response.private);
        let [config, plan, prior] = match declared.await {
            Ok(declared) => declared,
            Err(diagnostics) => return response.diagnostics.extend(diagnostics),
        };
        let declared = UpdateRequest {
            config: &config,
            plan: &plan,
            prior: &prior,
            ..request
        };
        let state = forward::update(&*self.inner, declared, response).await;
        // After an error, the state need not match the plan.
        response.state = match response.diagnostics.has_errors() {
            true => split.presented(state, request.prior),
            false => split.as_planned(state, request.plan),
        };
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let prior = &self.split.declared_state(request.prior);
        let declared = DeleteRequest { prior, ..request };
        self.inner.delete(declared, response).await;
    }

    fn after_failed_delete(&self, private: &mut tfsdk::PrivateState) {
        self.inner.after_failed_delete(private);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        response.state = self.split.declared_state(&response.state);
        self.inner.import_state(request, response).await;
        let imported = take(&mut response.state);
        response.state = self.split.presented(imported, &Value::Null);
    }

    async fn upgrade_state(
        &self,
        request: UpgradeStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        self.inner.upgrade_state(request, response).await;
    }

    async fn reconcile_state(
        &self,
        request: ReconcileStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        self.inner.reconcile_state(request, response).await;
    }

    async fn upgrade_identity(
        &self,
        request: UpgradeIdentityRequest<'_>,
        response: &mut UpgradeIdentityResponse,
    ) {
        self.inner.upgrade_identity(request, response).await;
    }

    async fn move_state(&self, request: MoveStateRequest<'_>, response: &mut MoveStateResponse) {
        self.inner.move_state(request, response).await;
    }
}

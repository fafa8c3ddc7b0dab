//! Wraps a resource that has a [`Layout`]. Each RPC converts Terraform's values (*presented*, with blocks and derived
//! attributes) to the *declared* attributes, calls [`RestResource`], and converts the result back.

use super::Translator;
use super::zeros::{Known, restore};
use crate::client::Client;
use crate::convergence::takeover;
use crate::declaration::Layout;
use crate::hooks;
use crate::resource::wrappers::presented;
use crate::resource::{RestResource, RestResourceType, move_state};
use crate::value::is_zero;
use async_trait::async_trait;
use std::mem::take;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, ResourceType, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::schema::Schema;
use tfsdk::timeouts::Operation;
use tfsdk::{AttributePath, Diagnostic, Diagnostics, Value};

/// Identity versions below this belong to the provider that this one replaces. Terraform upgrades a stored identity
/// only if its version is lower, and otherwise fails on attributes that the new schema lacks.
const FOREIGN_IDENTITIES: i64 = 100;

#[derive(Debug)]
pub(crate) struct LaidOutType {
    inner: RestResourceType,
    layout: &'static Layout,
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

struct LaidOut {
    inner: RestResource,
    translator: Arc<Translator>,
}

impl Translator {
    /// The presented form of a result that must match `plan`.
    fn as_planned(&self, declared: Value, plan: &Value) -> Value {
        let mut presented = self.presented(declared, plan);
        restore(&self.blocks, Known::Plan, plan, &mut presented);
        presented
    }

    fn present_paths(&self, diagnostics: &mut Diagnostics) {
        let presented = |mut diagnostic: Diagnostic| {
            diagnostic.path = diagnostic.path.map(|at| self.blocks.presented_path(&at));
            diagnostic
        };
        *diagnostics = take(diagnostics).into_iter().map(presented).collect();
    }
}

/// Whether the value at `path` is empty in both objects, so that a change is only one such as `""` to null.
fn stays_empty(path: &AttributePath, objects: [&Value; 2]) -> bool {
    objects.iter().all(|object| {
        let value = object.get(path).unwrap_or(&Value::Null);
        value.as_object().is_none() && is_zero(value)
    })
}

#[async_trait]
impl Resource for LaidOut {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let translator = &self.translator;
        let config = translator.declared(request.config);
        let mut diagnostics = hooks::validate_attributes(translator.layout, &config);
        translator.present_paths(&mut diagnostics);
        diagnostics
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let translator = &self.translator;
        let [config, prior] = [request.config, request.prior].map(|one| translator.declared(one));
        let proposed = take(&mut response.plan);
        let declared_proposal = translator.declared(&proposed);
        response.plan = declared_proposal.clone();
        for path in &mut response.requires_replace {
            *path = translator.blocks.declared_path(path);
        }
        if translator.stores_zeros() {
            let objects = [&prior, &response.plan];
            let paths = &mut response.requires_replace;
            paths.retain(|path| !stays_empty(path, objects));
        }
        let declared = ModifyPlanRequest {
            config: &config,
            prior: &prior,
            ..request
        };
        self.inner.modify_plan(declared, response).await;
        hooks::plan_attributes(
            translator.layout,
            [&config, &prior],
            &declared_proposal,
            response,
        );

        let mut plan = translator.presented(take(&mut response.plan), request.prior);
        restore(&translator.blocks, Known::Proposal, &proposed, &mut plan);
        response.plan = plan;
        for path in &mut response.requires_replace {
            *path = translator.blocks.presented_path(path);
        }
        translator.present_paths(&mut response.diagnostics);
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner.time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let translator = &self.translator;
        let [config, plan] = [request.config, request.plan].map(|one| translator.declared(one));
        let declared = CreateRequest {
            config: &config,
            plan: &plan,
            ..request
        };
        let present = |state| translator.as_planned(state, request.plan);
        let paths = |all: &mut Diagnostics| translator.present_paths(all);
        presented::create(&self.inner, declared, response, present, paths).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let translator = &self.translator;
        let prior = &translator.declared(request.prior);
        if let Err(failure) = translator.check_derived(request.prior, prior) {
            let summary = format!("Cannot read {}", translator.resource.type_name);
            return failure.report(summary, &mut response.diagnostics);
        }
        response.state = Some(prior.clone());
        let declared = ReadRequest { prior, ..request };
        self.inner.read(declared, response).await;
        if let Some(state) = response.state.take() {
            let mut state = translator.presented(state, request.prior);
            if translator.stores_zeros() {
                restore(&translator.blocks, Known::State, request.prior, &mut state);
            }
            response.state = Some(state);
        }
        translator.present_paths(&mut response.diagnostics);
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let translator = &self.translator;
        let mut plan = request.plan.clone();
        restore(&translator.blocks, Known::Prior, request.prior, &mut plan);
        let [config, mut plan, mut prior] =
            [request.config, &plan, request.prior].map(|one| translator.declared(one));
        if translator.stores_zeros() {
            let attributes = translator.resource.attributes;
            takeover::drop_zeros(attributes, &config, [&mut prior, &mut plan]);
        }
        let declared = UpdateRequest {
            config: &config,
            plan: &plan,
            prior: &prior,
            ..request
        };
        let state = presented::update(&self.inner, declared, response).await;
        response.state = match response.diagnostics.has_errors() {
            true => translator.presented(state, request.prior),
            false => translator.as_planned(state, request.plan),
        };
        translator.present_paths(&mut response.diagnostics);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let prior = &self.translator.declared(request.prior);
        let declared = DeleteRequest { prior, ..request };
        self.inner.delete(declared, response).await;
        self.translator.present_paths(&mut response.diagnostics);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        let translator = &self.translator;
        response.state = translator.declared(&response.state);
        self.inner.import_state(request, response).await;
        response.state = translator.presented(take(&mut response.state), &Value::Null);
        translator.present_paths(&mut response.diagnostics);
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
        mut request: UpgradeIdentityRequest<'_>,
        response: &mut UpgradeIdentityResponse,
    ) {
        if self.translator.layout.predecessor.is_some() {
            request.version -= FOREIGN_IDENTITIES;
        }
        match request.version {
            // The next read fills it in.
            ..0 => response.json = Some("{}".to_owned()),
            _ => self.inner.upgrade_identity(request, response).await,
        }
    }

    async fn move_state(&self, request: MoveStateRequest<'_>, response: &mut MoveStateResponse) {
        let translator = &self.translator;
        let has_predecessor = translator.layout.predecessor.is_some();
        move_state(translator.resource, has_predecessor, &request, response);
    }
}

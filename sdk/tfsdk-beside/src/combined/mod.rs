//! Routes each RPC to the new provider (in this process), to the old one that it replaces (a child process), or to
//! both. Messages stay protobuf bytes, and are edited by field number.

mod new;
mod types;

use crate::old::{CallError, OldProvider};
use crate::provider_block::ProviderBlock;
use crate::rpc::{self, Entries, Kind, Route, Rpc};
use crate::{grpc, wire};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::{Request, Response};
use new::NewProvider;
use prost::Message as _;
use std::sync::Arc;
use tfplugin6::handler::Handler;
use tfplugin6::proto::{self, Diagnostic, ServerCapabilities, plan_resource_change};
use tokio::sync::OnceCell;
use tonic::body::Body;
use tonic::{Code, Status};

// Protobuf field numbers.
const TYPE_NAME: u32 = 1;
const MOVE_SOURCE: u32 = 2;
const MOVE_TARGET: u32 = 5;
const MOVE_PRIVATE: u32 = 6;
const METADATA_CAPABILITIES: u32 = 1;
const SCHEMA_PROVIDER: u32 = 1;
const SCHEMA_CAPABILITIES: u32 = 6;
const VALIDATE_CONFIG: u32 = 1;
const CONFIGURE_CONFIG: u32 = 2;
const PLAN_PROPOSED_STATE: u32 = 3;
const MESSAGEPACK_NULL: &[u8] = &[0xc0];

/// What the new provider needs in addition to the old one's capabilities. It works without the others.
const CAPABILITIES: ServerCapabilities = ServerCapabilities {
    plan_destroy: true,
    move_resource_state: true,
    get_provider_schema_optional: false,
    generate_resource_config: false,
};

pub(crate) struct Combined {
    new: NewProvider,
    old: OldProvider,
    block: ProviderBlock,
    old_plans_destroy: OnceCell<bool>,
}

enum Failure {
    Status(Status),
    Diagnostics(Vec<Diagnostic>),
}

impl From<Status> for Failure {
    fn from(status: Status) -> Self {
        Self::Status(status)
    }
}

impl From<CallError> for Failure {
    fn from(error: CallError) -> Self {
        match error {
            CallError::Status(status) => Self::Status(status),
            CallError::Fault(fault) => Self::Diagnostics(vec![fault.diagnostic()]),
        }
    }
}

impl Failure {
    /// `field` is the number of the response's diagnostics field. Terraform keeps the prior state if a failed apply
    /// returns none.
    fn into_response(self, field: Option<u32>) -> Response<Body> {
        match (self, field) {
            (Self::Status(status), _) => status.into_http(),
            (Self::Diagnostics(all), Some(field)) => {
                grpc::response(&with_diagnostics(&[], field, &all))
            }
            (Self::Diagnostics(all), None) => {
                let texts = all
                    .iter()
                    .map(|one| format!("{}: {}", one.summary, one.detail));
                Status::unknown(Vec::from_iter(texts).join("\n")).into_http()
            }
        }
    }
}

fn with_diagnostics(response: &[u8], field: u32, diagnostics: &[Diagnostic]) -> Vec<u8> {
    let mut response = response.to_vec();
    for diagnostic in diagnostics {
        wire::append(&mut response, field, diagnostic);
    }
    response
}

impl Handler for Combined {
    fn call(self: Arc<Self>, request: Request<Body>) -> BoxFuture<'static, Response<Body>> {
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let name = head.uri.path().rsplit('/').next().unwrap_or_default();
            let rpc = Rpc::named(name);
            let outcome = match rpc {
                Some(rpc) => self.respond(name, rpc, body).await,
                None => self.old.stream(name, body).await.map_err(Failure::from),
            };
            let diagnostics = rpc.and_then(|rpc| rpc.diagnostics);
            outcome.unwrap_or_else(|failure| failure.into_response(diagnostics))
        })
    }

    fn close(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.old.stop())
    }
}

impl Combined {
    pub(crate) fn new(new: Arc<dyn Handler>, old: OldProvider, block: ProviderBlock) -> Self {
        Self {
            new: NewProvider::new(new),
            old,
            block,
            old_plans_destroy: OnceCell::new(),
        }
    }

    async fn respond(&self, name: &str, rpc: Rpc, body: Body) -> Result<Response<Body>, Failure> {
        let request = &grpc::message(body).await?;
        let response = match rpc.route {
            Route::Stream(kind) => return self.stream(name, kind, request).await,
            Route::Owner(kind) if self.is_new(kind, request, TYPE_NAME).await? => {
                self.new.configured_call(name, rpc, request).await?
            }
            Route::Plan if self.is_new(Kind::Resource, request, TYPE_NAME).await? => {
                self.new.configured_call(name, rpc, request).await?
            }
            Route::Move if self.is_new(Kind::Resource, request, MOVE_TARGET).await? => {
                self.new.configured_call(name, rpc, request).await?
            }
            // HashiCorp's libraries cannot decode our private state, and would fail before they look at the types.
            Route::Move if self.is_new(Kind::Resource, request, MOVE_SOURCE).await? => {
                let request = wire::filtered(request, |field, _| field != MOVE_PRIVATE)?;
                self.old.call(name, &request).await?
            }
            Route::Owner(_) | Route::Move => self.old.call(name, request).await?,
            Route::Plan => self.old_plan(name, request).await?,
            Route::Join(entries) => {
                let old = match self.old.call(name, request).await {
                    Err(CallError::Status(status)) if status.code() == Code::Unimplemented => {
                        Bytes::new()
                    }
                    other => other?,
                };
                self.join(name, rpc, &old, entries).await?.into()
            }
            Route::Metadata => {
                let old = self.old.call(name, request).await?;
                let mut joined = self.join(name, rpc, &old, rpc::METADATA_ENTRIES).await?;
                wire::append(&mut joined, METADATA_CAPABILITIES, &CAPABILITIES);
                joined.into()
            }
            Route::Schema => self.schema(rpc).await?.into(),
            Route::Validate => {
                let request = self.block.old_request(request, VALIDATE_CONFIG)?;
                self.old.call(name, &request).await?
            }
            Route::Configure => {
                let (new, errors) = self.block.new_request(request, CONFIGURE_CONFIG)?;
                self.new.configure_later(new, errors, self.block.origins());
                let old = self.block.old_request(request, CONFIGURE_CONFIG)?;
                self.old.call(name, &old).await?
            }
            Route::Stop => {
                self.new.call(name, request).await?;
                self.old.call(name, request).await?
            }
        };
        Ok(grpc::response(&response))
    }

    async fn is_new(&self, kind: Kind, request: &[u8], field: u32) -> Result<bool, Status> {
        Ok(self
            .new
            .types()
            .await?
            .has(kind, wire::content(request, field)?))
    }

    async fn stream(
        &self,
        name: &str,
        kind: Kind,
        request: &[u8],
    ) -> Result<Response<Body>, Failure> {
        match self.is_new(kind, request, TYPE_NAME).await? {
            true => self.new.configured_stream(name, request).await,
            false => Ok(self.old.stream(name, grpc::body(request)).await?),
        }
    }

    /// The old response without the types that the new provider has, followed by those types.
    async fn join(
        &self,
        name: &str,
        rpc: Rpc,
        old: &[u8],
        entries: Entries,
    ) -> Result<Vec<u8>, Status> {
        let (new, types) = (self.new.call(name, &[]).await?, self.new.types().await?);
        let mut joined = types.removed_from(old, entries)?;
        joined.extend(wire::filtered(&new, |number, _| {
            rpc.diagnostics == Some(number) || entries.iter().any(|(field, _)| *field == number)
        })?);
        Ok(joined)
    }

    async fn schema(&self, rpc: Rpc) -> Result<Vec<u8>, Failure> {
        let old = self.old.schema().await?;
        let _ = self.old_plans_destroy.set(plans_destroy(&old)?);
        let mut joined = self
            .join(rpc::SCHEMA, rpc, &old, rpc::SCHEMA_ENTRIES)
            .await?;
        wire::append(&mut joined, SCHEMA_PROVIDER, &self.block.additions());
        wire::append(&mut joined, SCHEMA_CAPABILITIES, &CAPABILITIES);
        Ok(joined)
    }

    /// Plans with the old provider. If that lacks `plan_destroy`, a destroy is planned here, as Terraform would do.
    async fn old_plan(&self, name: &str, request: &Bytes) -> Result<Bytes, Failure> {
        let proposed = wire::content(wire::content(request, PLAN_PROPOSED_STATE)?, 1)?;
        let ask = async || Ok::<_, Failure>(plans_destroy(&self.old.schema().await?)?);
        if proposed != MESSAGEPACK_NULL || *self.old_plans_destroy.get_or_try_init(ask).await? {
            return Ok(self.old.call(name, request).await?);
        }
        let request =
            plan_resource_change::Request::decode(request.clone()).map_err(wire::malformed)?;
        let response = plan_resource_change::Response {
            planned_state: request.proposed_new_state,
            planned_private: request.prior_private,
            ..Default::default()
        };
        Ok(response.encode_to_vec().into())
    }
}

fn plans_destroy(schema: &[u8]) -> Result<bool, Status> {
    let capabilities =
        proto::ServerCapabilities::decode(wire::content(schema, SCHEMA_CAPABILITIES)?);
    Ok(capabilities.map_err(wire::malformed)?.plan_destroy)
}

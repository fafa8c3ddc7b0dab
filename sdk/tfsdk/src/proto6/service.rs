//! The gRPC service that Terraform calls. Wraps each RPC with logging, panic handling, secret masking and the optional
//! data dump, and passes it to its handler in a `*_calls` module.

use super::additions::Additions;
use super::data_dump::{CallDump, DataDump, Dumpable};
use super::to_proto::protocol_name;
use crate::engine::guard;
use crate::engine::registry::Registry;
use crate::log::{Level, Logger};
use crate::provider::Provider;
use crate::{Context, Diagnostics};
use futures_util::future::{BoxFuture, FutureExt as _};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;
use tfplugin6::log::CALL;
use tfplugin6::proto;
use tfplugin6::proto::provider_server::Provider as Calls;
use tokio_util::sync::CancellationToken;
use tonic::codegen::BoxStream;
use tonic::{Request, Response, Status, Streaming};
use tracing::field::Empty;
use tracing::{Instrument as _, Span};

/// Counts the RPCs of this process, for request IDs.
static CALLS: AtomicU64 = AtomicU64::new(0);

/// The gRPC service of one provider. Cloned for each RPC.
#[derive(Clone)]
pub(crate) struct Service {
    pub(super) registry: Arc<Registry>,
    pub(super) additions: Arc<Additions>,
    stop: Arc<Mutex<CancellationToken>>,
    logger: Logger,
    /// The SDK's own log, module `sdk.proto`.
    sdk_logger: Logger,
    /// The `tracing` span of the current RPC.
    span: Span,
    dump: Option<Arc<DataDump>>,
}

impl Service {
    pub(crate) fn new<P: Provider>(provider: P) -> Self {
        Self::of(Arc::new(provider))
    }

    /// As [`Self::new`], for a provider shared by several services that are configured separately.
    pub(crate) fn of<P: Provider>(provider: Arc<P>) -> Self {
        Self::with(Registry::new(provider))
    }

    /// The service of a provider that failed to start. Every RPC returns `why`.
    pub(crate) fn broken(why: Diagnostics) -> Self {
        Self::with(Registry::broken(why))
    }

    fn with(registry: Registry) -> Self {
        Self {
            registry: Arc::new(registry),
            additions: Arc::default(),
            stop: Arc::default(),
            logger: Logger::default(),
            sdk_logger: Logger::default(),
            span: Span::none(),
            dump: None,
        }
    }

    pub(crate) fn logging(mut self, logger: Logger) -> Self {
        self.sdk_logger = logger.with_module("sdk.proto");
        self.logger = logger;
        self
    }

    pub(super) fn dumping(mut self, dump: Option<Arc<DataDump>>) -> Self {
        self.dump = dump;
        self
    }

    /// A clone for one RPC, whose log entries carry the RPC's name and request ID.
    fn for_rpc(&self, call: &'static str) -> Self {
        let mut service = self.clone();
        let number = CALLS.fetch_add(1, Ordering::Relaxed) + 1;
        let id = || format!("{}-{number}", std::process::id());
        if !self.logger.is_silent() {
            let named = |logger: &Logger| {
                let logger = logger.with_field("tf_rpc", protocol_name(call));
                logger.with_field("tf_req_id", id())
            };
            service.logger = named(&self.logger);
            service.sdk_logger = named(&self.sdk_logger);
        }
        // The fields are evaluated only if there is a subscriber.
        service.span = tracing::error_span!(
            target: CALL,
            "call",
            tf_rpc = %protocol_name(call),
            tf_req_id = %id(),
            tf_resource_type = Empty,
            tf_data_source_type = Empty,
            tf_ephemeral_resource_type = Empty,
            tf_list_resource_type = Empty,
            tf_action_type = Empty,
            tf_state_store_type = Empty,
            tf_function = Empty,
        );
        service
    }

    /// Dumps the request, if dumping is on, and returns the writer for the response.
    fn dump<M: Dumpable>(&self, call: &str, request: &M) -> Option<CallDump<'_>> {
        let dump = self.dump.as_deref()?;
        Some(dump.call(&self.registry, call, request))
    }

    /// Dumps a response and logs its diagnostics.
    fn record_response<M: Dumpable>(
        &self,
        dump: Option<&CallDump<'_>>,
        reply: &M,
        diagnostics: &[proto::Diagnostic],
    ) {
        if let Some(dump) = dump {
            dump.message(reply);
        }
        for found in diagnostics {
            let is_error = found.severity() == proto::diagnostic::Severity::Error;
            let (level, name) = match is_error {
                true => (Level::Error, "ERROR"),
                false => (Level::Warn, "WARNING"),
            };
            self.sdk_logger
                .at(level)
                .field("diagnostic_severity", name)
                .field_with("diagnostic_summary", || found.summary.as_str().into())
                .field_with("diagnostic_detail", || found.detail.as_str().into())
                .emit("response diagnostic");
        }
    }

    /// Masks the logger's secrets in diagnostics: a panic message, for example, may contain one.
    pub(super) fn mask(&self, diagnostics: &mut [proto::Diagnostic]) {
        for found in diagnostics {
            found.summary = self.logger.masked(&found.summary);
            found.detail = self.logger.masked(&found.detail);
        }
    }

    /// Masks the logger's secrets in a string.
    pub(super) fn masked(&self, text: &str) -> String {
        self.logger.masked(text)
    }

    /// The context of one RPC, cancelled by `StopProvider`.
    pub(super) fn context(&self) -> Context {
        let stop = self.stop.lock().unwrap_or_else(PoisonError::into_inner);
        Context::new(stop.child_token()).with_logger(self.logger.clone())
    }

    /// As [`Self::context`], with the type name in the log field `kind`.
    pub(super) fn context_of(&self, kind: &str, type_name: &str) -> Context {
        let context = self.context();
        Span::current().record(kind, type_name);
        let logger = context.logger().with_field(kind, type_name);
        context.with_logger(logger)
    }

    /// Adds the request's client capabilities and `provider_meta` to a context.
    pub(super) fn with_request_info(
        &self,
        context: Context,
        client: Option<&proto::ClientCapabilities>,
        meta: Option<&proto::DynamicValue>,
    ) -> RpcResult<Context> {
        let context = match client {
            Some(client) if client.deferral_allowed => context.allowing_deferral(),
            _ => context,
        };
        let Some(checked) = self.registry.meta_schema()? else {
            return Ok(context);
        };
        let meta = super::from_proto::value("provider meta", meta, &checked.value_type)?;
        Ok(context.with_provider_meta(meta))
    }

    /// Cancels all running RPCs.
    fn stop(&self) {
        let stop = self.stop.lock().unwrap_or_else(PoisonError::into_inner);
        stop.cancel();
    }

    /// Forgets an earlier stop: in debug mode one process serves many runs.
    pub(super) fn reset_stop(&self) {
        let mut stop = self.stop.lock().unwrap_or_else(PoisonError::into_inner);
        if stop.is_cancelled() {
            *stop = CancellationToken::new();
        }
    }
}

/// Implements the gRPC trait. Each `method: message` row forwards to the inherent method of the same name; the RPCs
/// that stream or fail differently are written out.
macro_rules! calls {
    ($($method:ident: $message:ident),* $(,)?) => {
        #[allow(clippy::field_reassign_with_default, reason = "some answers have more fields")]
        #[async_trait::async_trait]
        impl Calls for Service {
            $(async fn $method(
                &self,
                request: Request<proto::$message::Request>,
            ) -> Result<Response<proto::$message::Response>, Status> {
                let service = self.for_rpc(stringify!($method));
                let request = request.into_inner();
                let dump = service.dump(stringify!($method), &request);
                let reply = service.caught(stringify!($method), service.$method(request)).await;
                let mut reply = reply.unwrap_or_else(|diagnostics| {
                    let mut response = proto::$message::Response::default();
                    response.diagnostics = super::to_proto::diagnostics(diagnostics);
                    response
                });
                service.mask(&mut reply.diagnostics);
                service.record_response(dump.as_ref(), &reply, &reply.diagnostics);
                Ok(Response::new(reply))
            })*

            async fn stop_provider(
                &self,
                _: Request<proto::stop_provider::Request>,
            ) -> Result<Response<proto::stop_provider::Response>, Status> {
                self.stop();
                Ok(Response::new(proto::stop_provider::Response::default()))
            }

            async fn list_resource(
                &self,
                request: Request<proto::list_resource::Request>,
            ) -> Result<Response<BoxStream<proto::list_resource::Event>>, Status> {
                let service = self.for_rpc("list_resource");
                let request = request.into_inner();
                service.dump("list_resource", &request);
                Ok(Response::new(service.list_stream(request).await))
            }

            async fn invoke_action(
                &self,
                request: Request<proto::invoke_action::Request>,
            ) -> Result<Response<BoxStream<proto::invoke_action::Event>>, Status> {
                let service = self.for_rpc("invoke_action");
                let request = request.into_inner();
                service.dump("invoke_action", &request);
                Ok(Response::new(service.action_stream(request).await))
            }

            async fn read_state_bytes(
                &self,
                request: Request<proto::read_state_bytes::Request>,
            ) -> Result<Response<BoxStream<proto::read_state_bytes::Response>>, Status> {
                let service = self.for_rpc("read_state_bytes");
                Ok(Response::new(service.state_stream(request.into_inner()).await))
            }

            async fn write_state_bytes(
                &self,
                request: Request<Streaming<proto::write_state_bytes::RequestChunk>>,
            ) -> Result<Response<proto::write_state_bytes::Response>, Status> {
                let service = self.for_rpc("write_state_bytes");
                let work = service.write_state_bytes(request.into_inner());
                let reply = service.caught("write_state_bytes", work).await;
                let mut reply = reply.unwrap_or_else(|diagnostics| {
                    proto::write_state_bytes::Response {
                        diagnostics: super::to_proto::diagnostics(diagnostics),
                    }
                });
                service.mask(&mut reply.diagnostics);
                Ok(Response::new(reply))
            }

            async fn call_function(
                &self,
                request: Request<proto::call_function::Request>,
            ) -> Result<Response<proto::call_function::Response>, Status> {
                let service = self.for_rpc("call_function");
                let request = request.into_inner();
                let dump = service.dump("call_function", &request);
                let reply = service.caught("call_function", service.call_function(request)).await;
                let mut reply = reply.unwrap_or_else(|diagnostics| {
                    proto::call_function::Response {
                        error: Some(super::function_calls::failure(&diagnostics)),
                        ..Default::default()
                    }
                });
                if let Some(error) = &mut reply.error {
                    error.text = service.logger.masked(&error.text);
                }
                service.record_response(dump.as_ref(), &reply, &[]);
                Ok(Response::new(reply))
            }

            async fn apply_resource_change(
                &self,
                request: Request<proto::apply_resource_change::Request>,
            ) -> Result<Response<proto::apply_resource_change::Response>, Status> {
                let request = request.into_inner();
                // Terraform must keep the prior state if the RPC fails outside the operation.
                let prior = request.prior_state.clone();
                let private = request.planned_private.clone();
                let service = self.for_rpc("apply_resource_change");
                let dump = service.dump("apply_resource_change", &request);
                let work = service.apply_resource_change(request);
                let reply = service.caught("apply_resource_change", work).await;
                let mut reply = reply.unwrap_or_else(|diagnostics| {
                    proto::apply_resource_change::Response {
                        new_state: prior,
                        private,
                        diagnostics: super::to_proto::diagnostics(diagnostics),
                        ..Default::default()
                    }
                });
                service.mask(&mut reply.diagnostics);
                service.record_response(dump.as_ref(), &reply, &reply.diagnostics);
                Ok(Response::new(reply))
            }
        }
    };
}

calls! {
    get_metadata: get_metadata,
    get_provider_schema: get_provider_schema,
    validate_provider_config: validate_provider_config,
    validate_resource_config: validate_resource_config,
    validate_data_resource_config: validate_data_resource_config,
    configure_provider: configure_provider,
    upgrade_resource_state: upgrade_resource_state,
    read_resource: read_resource,
    plan_resource_change: plan_resource_change,
    import_resource_state: import_resource_state,
    move_resource_state: move_resource_state,
    read_data_source: read_data_source,
    get_resource_identity_schemas: get_resource_identity_schemas,
    upgrade_resource_identity: upgrade_resource_identity,
    generate_resource_config: generate_resource_config,
    get_functions: get_functions,
    validate_ephemeral_resource_config: validate_ephemeral_resource_config,
    open_ephemeral_resource: open_ephemeral_resource,
    renew_ephemeral_resource: renew_ephemeral_resource,
    close_ephemeral_resource: close_ephemeral_resource,
    validate_list_resource_config: validate_list_resource_config,
    validate_action_config: validate_action_config,
    plan_action: plan_action,
    validate_state_store_config: validate_state_store,
    configure_state_store: configure_state_store,
    lock_state: lock_state,
    unlock_state: unlock_state,
    get_states: get_states,
    delete_state: delete_state,
}

impl Service {
    /// Runs a handler and catches panics in provider code that the engine does not guard, such as validators.
    pub(super) async fn caught<T: Send>(
        &self,
        call: &str,
        work: impl Future<Output = RpcResult<T>> + Send,
    ) -> RpcResult<T> {
        let mut reply = Err(Diagnostics::default());
        self.guarded(call, work.map(|done| reply = done).boxed())
            .await?;
        reply
    }

    /// The non-generic part of [`Self::caught`], compiled once for all RPCs.
    async fn guarded(&self, call: &str, work: BoxFuture<'_, ()>) -> RpcResult<()> {
        let started = Instant::now();
        self.sdk_logger.at(Level::Trace).emit("call received");
        let work = work.instrument(self.span.clone());
        let reply = match self.registry.started() {
            Ok(()) => guard::run(call, "responding to Terraform", work).await,
            Err(faults) => Err(faults),
        };
        let entry = self
            .sdk_logger
            .at(Level::Trace)
            .field_with("tf_req_duration_ms", || {
                u64::try_from(started.elapsed().as_millis())
                    .unwrap_or(u64::MAX)
                    .into()
            });
        entry.emit("call answered");
        reply
    }
}

/// A handler's response, or the diagnostics to send in an otherwise empty one.
pub(super) type RpcResult<T> = Result<T, Diagnostics>;

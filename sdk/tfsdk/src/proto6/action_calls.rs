//! Handles the RPCs of actions: validate, plan, and invoke with its stream of progress events.

use super::service::{RpcResult, Service};
use super::streams::{TaskGuard, once};
use super::{from_proto, source_lines, to_proto};
use crate::Diagnostics;
use crate::action::{Progress, ValidateActionRequest};
use crate::engine::registry::ProviderStatus;
use crate::engine::{act, validate};
use futures_util::stream;
use std::sync::Arc;
use tfplugin6::proto;
use tfplugin6::proto::invoke_action::event::{Completed, Progress as Line, Type as Kind};
use tokio::sync::{mpsc, oneshot};
use tonic::codegen::BoxStream;
use tracing::Instrument as _;

const FIELD: &str = "tf_action_type";

impl Service {
    pub(super) async fn validate_action_config(
        &self,
        request: proto::validate_action_config::Request,
    ) -> RpcResult<proto::validate_action_config::Response> {
        let name = &request.type_name;
        let kinds = &self.registry.actions;
        let checked = kinds.schema(name)?;
        let action = kinds.instance(name)?;
        let message = request.config.as_ref();
        let config = from_proto::value("configuration", message, &checked.value_type)?;
        let context = self.context_of(FIELD, name);
        let work = action.validate(ValidateActionRequest {
            context: &context,
            config: &config,
        });
        let outcome = validate::kind(name, &checked.schema, &config, work).await;
        Ok(proto::validate_action_config::Response {
            diagnostics: source_lines::diagnostics(checked, request.config.as_ref(), outcome),
        })
    }

    pub(super) async fn plan_action(
        &self,
        request: proto::plan_action::Request,
    ) -> RpcResult<proto::plan_action::Response> {
        let name = &request.action_type;
        let kinds = &self.registry.actions;
        let checked = kinds.schema(name)?;
        let message = request.config.as_ref();
        let config = from_proto::value("configuration", message, &checked.value_type)?;
        let context = self.context_of(FIELD, name);
        let context =
            self.with_request_info(context, request.client_capabilities.as_ref(), None)?;
        if let ProviderStatus::Deferred(reason) = self.registry.status()
            && context.allows_deferral()
        {
            return Ok(proto::plan_action::Response {
                deferred: to_proto::deferred(Some(reason)),
                ..proto::plan_action::Response::default()
            });
        }
        let action = kinds.instance(name)?;
        let answer = act::plan(name, action.as_ref(), &context, &config).await;
        Ok(proto::plan_action::Response {
            deferred: to_proto::deferred(answer.deferred),
            diagnostics: source_lines::diagnostics(
                checked,
                request.config.as_ref(),
                answer.diagnostics,
            ),
        })
    }

    /// Handles `InvokeAction`: progress events, then exactly one `Completed` event.
    pub(super) async fn action_stream(
        self,
        request: proto::invoke_action::Request,
    ) -> BoxStream<proto::invoke_action::Event> {
        let service = self.clone();
        let work = service.start_action(request);
        match self.caught("invoke_action", work).await {
            Ok(stream) => stream,
            Err(diagnostics) => once(self.completed(to_proto::diagnostics(diagnostics))),
        }
    }

    fn completed(&self, mut diagnostics: Vec<proto::Diagnostic>) -> proto::invoke_action::Event {
        self.mask(&mut diagnostics);
        proto::invoke_action::Event {
            r#type: Some(Kind::Completed(Completed { diagnostics })),
        }
    }

    async fn start_action(
        self,
        request: proto::invoke_action::Request,
    ) -> RpcResult<BoxStream<proto::invoke_action::Event>> {
        let name = request.action_type;
        let kinds = &self.registry.actions;
        let checked = kinds.schema(&name)?;
        self.registry.need_configured()?;
        let action = kinds.instance(&name)?;
        let message = request.config;
        let config = from_proto::value("configuration", message.as_ref(), &checked.value_type)?;
        let context = self.context_of(FIELD, &name);
        let guard = TaskGuard::cancelling(&context);
        let (progress, lines) = Progress::new();
        let (done, end) = oneshot::channel();
        // The task outlives a disconnected client, so that the action is not left half done.
        let registry = Arc::clone(&self.registry);
        tokio::spawn(
            async move {
                let Ok(checked) = registry.actions.schema(&name) else {
                    return;
                };
                let (schema, action) = (&checked.schema, action.as_ref());
                let outcome =
                    act::invoke(&name, action, &context, schema, &config, &progress).await;
                let _ = done.send(source_lines::diagnostics(
                    checked,
                    message.as_ref(),
                    outcome,
                ));
            }
            .in_current_span(),
        );
        let running = Some(Running {
            service: self,
            lines,
            end,
            outcome: None,
            _guard: guard,
        });
        Ok(Box::pin(stream::unfold(running, |running| async move {
            let mut running = running?;
            match running.next_progress().await {
                Some(message) => {
                    let message = running.service.masked(&message);
                    let event = proto::invoke_action::Event {
                        r#type: Some(Kind::Progress(Line { message })),
                    };
                    Some((Ok(event), Some(running)))
                }
                None => Some((Ok(running.last()), None)),
            }
        })))
    }
}

/// The state of the event stream of a running action.
struct Running {
    service: Service,
    lines: mpsc::Receiver<String>,
    end: oneshot::Receiver<Vec<proto::Diagnostic>>,
    /// The action's diagnostics, once it has finished.
    outcome: Option<Vec<proto::Diagnostic>>,
    _guard: TaskGuard,
}

impl Running {
    /// The next progress message. After the action has finished, only buffered ones are returned, even if a task that
    /// it spawned sends more.
    async fn next_progress(&mut self) -> Option<String> {
        if self.outcome.is_none() {
            tokio::select! {
                biased;
                end = &mut self.end => {
                    self.outcome = Some(end.unwrap_or_else(|_| ended_without_result()));
                    self.lines.close();
                }
                Some(next_progress) = self.lines.recv() => return Some(next_progress),
            }
        }
        self.lines.recv().await
    }

    fn last(self) -> proto::invoke_action::Event {
        self.service
            .completed(self.outcome.unwrap_or_else(ended_without_result))
    }
}

fn ended_without_result() -> Vec<proto::Diagnostic> {
    to_proto::diagnostics(Diagnostics::from_error(
        "The action ended unexpectedly",
        "The action ended without reporting a result. This is a bug in the provider; please report it to its developers.",
    ))
}

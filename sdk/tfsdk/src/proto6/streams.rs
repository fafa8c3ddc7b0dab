//! Helpers for the streaming RPCs (`ListResource`, `InvokeAction`), whose events come from provider code in a spawned
//! task.

use crate::Context;
use futures_util::stream;
use tokio::task::AbortHandle;
use tokio_util::sync::DropGuard;
use tonic::Status;
use tonic::codegen::BoxStream;

/// Stops that task when the response stream is dropped.
pub(super) struct TaskGuard {
    _cancel: DropGuard,
    abort: Option<AbortHandle>,
}

impl TaskGuard {
    /// Only cancels the context, for work that must not be left half done.
    pub(super) fn cancelling(context: &Context) -> Self {
        Self {
            _cancel: context.cancellation().clone().drop_guard(),
            abort: None,
        }
    }

    /// Also aborts the task, for work without side effects.
    pub(super) fn aborting(context: &Context, task: AbortHandle) -> Self {
        Self {
            abort: Some(task),
            _cancel: context.cancellation().clone().drop_guard(),
        }
    }
}

impl Drop for TaskGuard {
    fn drop(&mut self) {
        if let Some(task) = &self.abort {
            task.abort();
        }
    }
}

pub(super) fn once<E: Send + 'static>(event: E) -> BoxStream<E> {
    Box::pin(stream::iter([Ok::<_, Status>(event)]))
}

//! Passes a create or an update on to the wrapped resource, so that the response never keeps a state in the declared shape.
//! Terraform would reject that, and lose the object.
//!
//! The framework drops an RPC at its timeout, and still sends its response. If the wrapped create has saved
//! `disk = {size = 1}` by then, the response must have `disk = [{size = 1}]`, although no code after the `await` runs.

use tfsdk::resource::{CreateRequest, CreateResponse, Resource, UpdateRequest, UpdateResponse};
use tfsdk::{Diagnostics, Value};

/// Converts the response when it is dropped, and so also after a timeout or a panic.
struct PresentOnDrop<'a, F: Fn(&mut CreateResponse)> {
    response: &'a mut CreateResponse,
    present: F,
}

impl<F: Fn(&mut CreateResponse)> Drop for PresentOnDrop<'_, F> {
    fn drop(&mut self) {
        (self.present)(self.response);
    }
}

/// Converts the new state with `present_state`, and the attribute paths of diagnostics with `present_paths`.
pub(super) async fn create(
    inner: &dyn Resource,
    declared: CreateRequest<'_>,
    response: &mut CreateResponse,
    present_state: impl Fn(Value) -> Value,
    present_paths: impl Fn(&mut Diagnostics),
) {
    let present = move |response: &mut CreateResponse| {
        if let Some(state) = response.state().cloned() {
            response.created(present_state(state));
        }
        present_paths(&mut response.diagnostics);
    };
    create_with(inner, declared, response, present).await;
}

/// Converts the whole response with `present`.
pub(super) async fn create_with(
    inner: &dyn Resource,
    declared: CreateRequest<'_>,
    response: &mut CreateResponse,
    present: impl Fn(&mut CreateResponse),
) {
    let guard = PresentOnDrop { response, present };
    inner.create(declared, guard.response).await;
}

/// Returns the new state in the declared shape. The wrapped resource writes to a response of its own, so `response` keeps
/// the presented prior state, also if the update is dropped or panics.
pub(super) async fn update(
    inner: &dyn Resource,
    declared: UpdateRequest<'_>,
    response: &mut UpdateResponse,
) -> Value {
    let mut result = UpdateResponse {
        state: declared.prior.clone(),
        private: response.private.clone(),
        identity: response.identity.clone(),
        diagnostics: Diagnostics::new(),
    };
    inner.update(declared, &mut result).await;
    response.private = result.private;
    response.identity = result.identity;
    response.diagnostics = result.diagnostics;
    result.state
}

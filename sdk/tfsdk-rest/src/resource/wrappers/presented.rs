//! The writes of a wrapper that presents a resource's values to Terraform otherwise than they are declared.

use tfsdk::resource::{CreateRequest, CreateResponse, Resource, UpdateRequest, UpdateResponse};
use tfsdk::{Diagnostics, Value};

/// Presents the response also if the create is dropped after a timeout, or panics.
struct Creating<'a, F: Fn(&mut CreateResponse)>(&'a mut CreateResponse, F);

impl<F: Fn(&mut CreateResponse)> Drop for Creating<'_, F> {
    fn drop(&mut self) {
        self.1(self.0);
    }
}

pub(super) async fn create(
    inner: &dyn Resource,
    declared: CreateRequest<'_>,
    response: &mut CreateResponse,
    present: impl Fn(Value) -> Value,
    present_paths: impl Fn(&mut Diagnostics),
) {
    let creating = Creating(response, move |response: &mut CreateResponse| {
        if let Some(state) = response.state().cloned() {
            response.created(present(state));
        }
        present_paths(&mut response.diagnostics);
    });
    inner.create(declared, creating.0).await;
}

/// Returns the declared state. The presented prior state stays in `response`, also if the update is dropped or panics.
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
    std::mem::swap(response, &mut result);
    std::mem::replace(&mut response.state, result.state)
}

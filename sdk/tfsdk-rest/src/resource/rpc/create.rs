//! The steps around a create: it starts with an empty private state, calls `resource::create`, and completes the new state
//! with the `timeouts` block and the resource identity.
//!
//! | The create | Terraform gets |
//! | --- | --- |
//! | succeeds | the state |
//! | fails after the object exists, as when a wait times out | an error and the state, so the object is tainted |
//! | fails before that | only an error |

use crate::private_state::Record;
use crate::resource::concurrency::siblings;
use crate::resource::identity::{self, instances};
use crate::resource::plan::provider_defaults;
use crate::resource::state::applied;
use crate::resource::{RestResource, create, waiting};
use crate::schema::timeouts;
use tfsdk::resource::{CreateRequest, CreateResponse};

pub(super) async fn run(
    resource: &RestResource,
    request: CreateRequest<'_>,
    response: &mut CreateResponse,
) {
    let private_guard = resource
        .private
        .open(response, |response| &mut response.private);
    let response = &mut *private_guard.response;
    // The plan of a replacement may have the private state of the old object.
    *resource.private.get() = Record::default();
    // Later plans must not add a provider default, such as `project`, that the object was created without.
    provider_defaults::note_unset_scopes(resource, request.plan);
    let timeouts_block = timeouts::given(resource.declaration, request.plan);
    let config = request.config;
    // A conflict may come from a parallel write of a related object, and the error then says so.
    let writing = siblings::begin_write(resource);
    match create::create_object(resource, request, response).await {
        Ok(()) => {
            applied::note_applied(resource, config);
            resource.private.get().created = true;
        }
        Err(failure) => {
            let failure = siblings::blame_siblings(resource.declaration, writing, failure);
            let is_saved = response.state().is_some_and(|state| !state.is_null());
            let failure = if is_saved { failure.tainted() } else { failure };
            resource.report("create", failure, &mut response.diagnostics);
        }
    }
    waiting::warn_of_unknown(resource, &mut response.diagnostics);
    if let Some(timeouts_block) = timeouts_block
        && let Some(mut state) = response.state().cloned()
    {
        timeouts::keep(&mut state, timeouts_block);
        response.created(state);
    }
    if let Some(state) = response.state() {
        if !state.is_null()
            && let Some(client) = resource.client.as_deref()
        {
            // With `create_before_destroy`, the delete of the old instance must not hit this object.
            instances::note_created(resource, client, state);
        }
        response.identity = identity::schema::of_state(resource.declaration, state);
    }
}

//! Runs `Resource::update` for `ApplyResourceChange` and checks the new state. A failed update does not store the
//! planned values.

use super::create::{Applied, keep_equal_values, salvage, settle};
use super::faults::BUG;
use super::supervisor::Supervisor;
use super::{Target, identity, stored};
use crate::resource::{UpdateRequest, UpdateResponse};
use crate::timeouts::Operation;
use crate::{Diagnostics, PrivateState, Value};

pub(crate) struct UpdateInput {
    /// The configuration, with write-only values.
    pub(crate) config: Value,
    pub(crate) prior: Value,
    pub(crate) planned: Value,
    pub(crate) private: PrivateState,
}

/// Updates the object. After an error the state is the prior one, unless the provider has set another.
pub(crate) async fn update(target: Target<'_>, input: UpdateInput) -> Applied {
    let mut response = UpdateResponse {
        state: input.prior.clone(),
        private: input.private,
        identity: target.identity.planned(),
        diagnostics: Diagnostics::new(),
    };
    let limit = target.limit(Operation::Update, &input.planned);
    let context = target.context.within(limit.as_ref());
    let request = UpdateRequest {
        context: &context,
        config: &input.config,
        plan: &input.planned,
        prior: &input.prior,
        identity: target.identity.stored,
    };
    let work = target.resource.update(request, &mut response);
    let supervisor = Supervisor {
        context: &context,
        limit,
        type_name: target.type_name,
        doing: "updating the object",
        recorded: None,
    };
    let end = supervisor.wait(work).await;
    end.report(&mut response.diagnostics, || true);
    let UpdateResponse {
        state,
        private,
        identity: given,
        mut diagnostics,
    } = response;
    let prior = &input.prior;
    let state = if diagnostics.has_errors() {
        after_error(&target, prior, state, &mut diagnostics)
    } else if state.is_null() {
        diagnostics.extend(null_state_error(&target));
        prior.clone()
    } else {
        settle(&target, &input.planned, state, &[prior], &mut diagnostics)
    };
    let identity = identity::to_store(&target, given, &state, &mut diagnostics);
    Applied {
        state,
        private,
        identity,
        deferred: None,
        diagnostics,
    }
}

/// The error for an update that returned a null state.
fn null_state_error(target: &Target<'_>) -> Diagnostics {
    Diagnostics::from_error(
        "The provider returned no object",
        format!(
            "{}: update reported no error, but returned no state. {BUG}",
            target.type_name
        ),
    )
}

/// The state that the provider set, if it can be stored, or else the prior state.
fn after_error(
    target: &Target<'_>,
    prior: &Value,
    state: Value,
    diagnostics: &mut Diagnostics,
) -> Value {
    let state = stored::storable(target.members(), state);
    if state.is_null() || stored::check_object(target, &state).has_errors() {
        return prior.clone();
    }
    let state = keep_equal_values(target, prior, state, diagnostics);
    salvage(target, &state, &[prior])
}

//! Runs `Resource::create` for `ApplyResourceChange` and checks the new state. An object that was created stays in the
//! state even if the create then fails, panics or times out.

use super::faults::BUG;
use super::supervisor::{Supervisor, UNRECORDED};
use super::{Target, check_result, guard, identity, spelling, stored, tree};
use crate::deferral::Deferred;
use crate::resource::{CreateRequest, CreateResponse};
use crate::timeouts::Operation;
use crate::{Diagnostics, PrivateState, Value};

pub(crate) struct CreateInput {
    /// The configuration, with write-only values.
    pub(crate) config: Value,
    pub(crate) planned: Value,
    pub(crate) private: PrivateState,
}

/// The result of a create, update, read, import or move.
pub(crate) struct Applied {
    /// The state; null when there is no object.
    pub(crate) state: Value,
    pub(crate) private: PrivateState,
    /// The identity; null when there is none.
    pub(crate) identity: Value,
    pub(crate) deferred: Option<Deferred>,
    /// With errors, Terraform stores a new object as tainted.
    pub(crate) diagnostics: Diagnostics,
}

/// Creates the object. The state recorded with `CreateResponse::created` is returned even after an error or a panic.
pub(crate) async fn create(target: Target<'_>, input: CreateInput) -> Applied {
    let mut response = CreateResponse::default();
    response.private = input.private;
    response.identity = target.identity.planned();
    let limit = target.limit(Operation::Create, &input.planned);
    let context = target.context.within(limit.as_ref());
    let request = CreateRequest {
        context: &context,
        config: &input.config,
        plan: &input.planned,
        identity: target.identity.stored,
    };
    let recorded = response.recorded();
    let work = target.resource.create(request, &mut response);
    let supervisor = Supervisor {
        context: &context,
        limit,
        type_name: target.type_name,
        doing: "creating the object",
        recorded: Some(&recorded),
    };
    let end = supervisor.wait(work).await;
    let recorded = response.state().cloned().filter(|state| !state.is_null());
    end.report(&mut response.diagnostics, || recorded.is_some());
    let earlier = response.earlier().clone();
    let (private, mut diagnostics) = (response.private, response.diagnostics);
    let given = response.identity;
    let state = match recorded {
        Some(state) => {
            let planned = &input.planned;
            let known = [&earlier, planned];
            settle(&target, planned, state, &known, &mut diagnostics)
        }
        None => {
            if !diagnostics.has_errors() {
                diagnostics.error(
                    "The provider returned no object",
                    format!(
                        "{}: create reported no error, but did not record an object with \
                 `CreateResponse::created`. {UNRECORDED} {BUG}",
                        target.type_name
                    ),
                );
            }
            Value::Null
        }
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

/// Prepares the state of a create or update for storage: keeps planned values that are semantically equal, nulls
/// write-only values, and checks the result against the plan unless the operation failed.
///
/// An unknown or ill-typed attribute is taken from the first of `known` that has it, so that the object is not lost.
pub(super) fn settle(
    target: &Target<'_>,
    planned: &Value,
    state: Value,
    known: &[&Value],
    diagnostics: &mut Diagnostics,
) -> Value {
    let members = target.members();
    let state = stored::storable(members, state);
    let wrong = stored::check_object(target, &state);
    if wrong.has_errors() {
        diagnostics.extend(wrong);
        return salvage(target, &state, known);
    }
    let state = keep_equal_values(target, planned, state, diagnostics);
    if !diagnostics.has_errors() {
        let block = &target.schema.block;
        diagnostics.extend(check_result::check(
            target.type_name,
            block,
            planned,
            &state,
        ));
    }
    if state.is_wholly_known() {
        return state;
    }
    salvage(target, &state, known)
}

/// Restores each value of `known` that is semantically equal to the new one. Reports a panic in the comparison.
pub(super) fn keep_equal_values(
    target: &Target<'_>,
    known: &Value,
    state: Value,
    diagnostics: &mut Diagnostics,
) -> Value {
    let compare = || spelling::keep(target.members(), known, state.clone());
    match guard::run_now(target.type_name, "comparing values", compare) {
        Ok(kept) => kept,
        Err(panic) => {
            diagnostics.extend(panic);
            state
        }
    }
}

/// Builds a storable state: each attribute comes from `state` or, if it is unknown or ill-typed there, from the first
/// of `known` where it is valid.
pub(super) fn salvage(target: &Target<'_>, state: &Value, known: &[&Value]) -> Value {
    let mut left = tree::empty_object(target.members());
    let (crate::Type::Object(types), Value::Object(attributes)) = (target.value_type, &mut left)
    else {
        return left;
    };
    for (name, left) in attributes {
        let Some(wanted) = types.get(name) else {
            continue;
        };
        let candidates = std::iter::once(&state).chain(known);
        let mut given = candidates.filter_map(|value| value.attribute(name));
        let fits = |value: &&Value| !value.is_unknown() && value.conforms(wanted).is_ok();
        if let Some(value) = given.find(fits) {
            *left = tree::unknown_to_null(value.clone());
        }
    }
    stored::storable(target.members(), left)
}

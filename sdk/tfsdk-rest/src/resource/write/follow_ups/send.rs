//! Sends the follow-ups of a create or an update in turn, and waits for each. After a failure, the state has the prior
//! values of all that were not completed, so that the next plan shows them again.
//!
//! ```text
//! PUT /pets/1/owner  200   the state has the planned `owner`
//! PUT /pets/1/tags   400   the state has the prior `tags`
//! PUT /pets/1/diet         not sent: the state has the prior `diet`
//! ```
//!
//! After a create, the resource's update may be the first follow-up. It sends the arguments that were left to it.

use super::{FollowUp, completion, undo};
use crate::convergence::renew_secrets;
use crate::declaration::{Method, Resource, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::preserve::unmanaged;
use crate::resource::switches::{self, Switching};
use crate::resource::write::{Write, acceptance, attempts, renewed_secrets};
use crate::resource::{RestResource, waiting};
use crate::value::{at, declared, member, put};
use crate::wire;
use crate::wire::request::{Decision, Phase};
use tfsdk::Value;

struct States<'a> {
    /// The state once every follow-up has succeeded.
    complete: Value,
    /// The state that Terraform gets if the running follow-up fails.
    current: &'a mut Value,
}

impl States<'_> {
    /// A renewed secret goes into both, since no read may show it again.
    fn both(&mut self) -> [&mut Value; 2] {
        [&mut self.complete, self.current]
    }

    /// Copies the attributes in which the responses to a switch have made `after` differ from `before`. Those are
    /// secrets, since a switch takes nothing else from its responses.
    fn keep_renewed_secrets(&mut self, before: &Value, after: &Value) {
        for state in self.both() {
            for (name, value) in after.as_object().into_iter().flatten() {
                if value != member(before, name) {
                    put(state, name, value.clone());
                }
            }
        }
    }
}

/// Sends the `due` requests. `arguments` has the values for their parameters. The caller passes as `state` the state
/// after all of them, and a failure takes the incomplete ones out of it.
pub(crate) async fn send_follow_ups(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    (decision, arguments): (&Decision, &Value),
    due: &[FollowUp],
    state: &mut Value,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let mut states = States {
        complete: state.clone(),
        current: state,
    };
    let mut switching = Switching::new(resource, exchange, decision);
    for (index, follow_up) in due.iter().enumerate() {
        // Until this request succeeds, its attributes and those of the later ones have their prior values in the state.
        undo(
            declaration,
            &due[index..],
            decision.content().prior,
            states.current,
        );
        let arguments = with_keys_of(declaration, states.current, arguments);
        let outcome = match switches::switch_of(resource, follow_up.operation) {
            // A switch, such as `POST /pets/1/activate`, may take several requests to reach its value.
            Some(switch) => {
                let mut object = arguments.clone();
                let reached = Box::pin(switching.reach(switch, &mut object)).await;
                states.keep_renewed_secrets(&arguments, &object);
                reached.map_err(|failure| explain_incomplete(failure, decision.phase, follow_up))
            }
            None => {
                let write = Write::new(
                    resource,
                    exchange,
                    follow_up.operation,
                    &arguments,
                    decision,
                );
                Box::pin(send_follow_up(
                    write,
                    follow_up,
                    &due[index + 1..],
                    &mut states,
                ))
                .await
            }
        };
        if outcome.is_err() {
            // The state gets the values that the switches have reached so far.
            switching.keep_in(states.current);
            return outcome;
        }
        states.current.clone_from(&states.complete);
    }
    exchange.ledger().mark_follow_ups_finished();
    Ok(())
}

/// Sends `follow_up`, and waits for it.
async fn send_follow_up(
    write: Write<'_>,
    follow_up: &FollowUp,
    later: &[FollowUp],
    states: &mut States<'_>,
) -> Result<(), Failure> {
    let (resource, exchange, arguments) = (write.resource, write.exchange, write.arguments);
    let (declaration, content) = (resource.declaration, write.decision.content());
    let explain = |failure| explain_incomplete(failure, content.phase, follow_up);
    let decision = match content.phase {
        Phase::Update => write.decision.clone(),
        // The state has the planned values already, so this decision sends them as if the server had null.
        Phase::Create => completion(resource, write.decision, follow_up, &states.complete),
    };
    let write = write.with(&decision);
    // The body may replace unmanaged properties, and no read of them is current.
    if content.phase == Phase::Update && !exchange.pre_read().is_current() {
        unmanaged::read_before_write(write).await?;
    }
    let accepted = attempts::send_planned(write)
        .await?
        .accepted_write()
        .map_err(explain)?;
    for state in states.both() {
        let outdated = take_secrets(write, &accepted, state);
        exchange.ledger().add_outdated_secrets(outdated);
    }

    let mut state_after = states.complete.clone();
    undo(declaration, later, content.prior, &mut state_after);
    // The update that completes a create is a main request, and has the waits of an update.
    let waits_of = match content.phase {
        Phase::Create if !write.is_main() => Step::Create,
        _ => Step::Update,
    };
    let underway =
        waiting::underway_after_follow_up(resource, waits_of, exchange, &accepted, arguments);
    let known = with_keys_of(declaration, &state_after, arguments);
    match waiting::await_started(resource, exchange, &underway, &known).await {
        Ok(()) => Ok(()),
        Err(error @ WaitFailure::Failed(..)) => Err(explain(error.failure())),
        Err(error) => {
            // The wait has ended early, but the operation continues in the API. So the state gets this request's values:
            // after a rename, the old name would no longer find the object. The next run resumes the wait.
            *states.current = state_after;
            Err(error.failure().and(
                "The update was accepted and may still complete. The next plan shows any remaining changes.",
            ))
        }
    }
}

/// `arguments` with the keys that `state` has, since an earlier request may have renamed the object. Only a key that
/// users configure can be renamed.
fn with_keys_of(declaration: &'static Resource, state: &Value, arguments: &Value) -> Value {
    let mut arguments = arguments.clone();
    for name in wire::identity(declaration) {
        let key = at(state, name);
        let is_argument =
            declared(declaration.attributes, name).is_some_and(|key| key.is_argument());
        if is_argument && !key.is_null() && !key.is_unknown() {
            put(&mut arguments, name, key.clone());
        }
    }
    arguments
}

/// Puts the secrets in the response to a follow-up into `state`. Returns the addresses of those that may be outdated
/// there, because the response has the mask of another value.
pub(crate) fn take_secrets(
    write: Write<'_>,
    accepted: &Accepted,
    state: &mut Value,
) -> Vec<String> {
    let config = write.decision.content().config;
    let mut outdated = Vec::new();
    for object in acceptance::objects_in_response(write, accepted) {
        let before = state.clone();
        outdated.extend(renew_secrets(
            write.resource.declaration,
            config,
            &object,
            state,
        ));
        let attributes = write.resource.declaration.attributes;
        let may_rotate = write.operation.method == Method::Post && !write.is_main();
        renewed_secrets::restore_digested(attributes, may_rotate, &before, state);
    }
    outdated
}

/// Adds to `failure` which attributes the failed `follow_up` has not set.
fn explain_incomplete(failure: Failure, phase: Phase, follow_up: &FollowUp) -> Failure {
    let names = follow_up.names.as_slice();
    let verb = if names.len() == 1 { "is" } else { "are" };
    let subject = format!("`{}` {verb}", names.join("` and `"));
    failure.and(&match (phase, names) {
        (Phase::Create, []) => {
            "The object was created, but this follow-up request did not complete.".to_owned()
        }
        (Phase::Create, _) => format!("The object was created, but {subject} not set yet."),
        (Phase::Update, []) => "Any earlier requests of this update succeeded.".to_owned(),
        (Phase::Update, _) => format!(
            "Any earlier requests of this update succeeded, but {subject} not updated until a later apply succeeds."
        ),
    })
}

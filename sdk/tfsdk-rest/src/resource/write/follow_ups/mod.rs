//! The follow-up requests that the mapping declares under `then`. They set attributes that have an endpoint of their own,
//! as `PUT /pets/{id}/owner` does, or complete a step, as `POST /pets/{id}/activate` does. One with a declared effect,
//! such as `status = "active"`, is a *switch*, and is sent by `resource::switches`.
//!
//! This file lists the declared requests, and takes the pending ones out of a state.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which requests complete a new object? | `after_create` |
//! | How are those of a create or an update sent, and what does the state say if one fails? | `send` |
//! | How are those before and after a delete sent? | `around_delete` |
//! | How does the next apply repeat a failed one that sets no attribute? | `unfinished` |

mod after_create;
mod around_delete;
mod send;
pub(crate) mod unfinished;

pub(crate) use after_create::{completion, create_follow_ups};
pub(crate) use around_delete::{after_delete, before_delete};
pub(crate) use send::{send_follow_ups, take_secrets};

use crate::declaration::{Operation, Resource, When};
use crate::resource::{RestResource, switches};
use crate::value::{at, put};
use crate::wire;
use tfsdk::Value;

/// A request that a write must send after its main one.
pub(crate) struct FollowUp {
    pub operation: &'static Operation,
    /// The top-level attributes that it changes, or the address of a switched value.
    pub names: Vec<&'static str>,
}

/// The follow-ups and switches for `when`.
pub(crate) fn requests_around(
    declaration: &'static Resource,
    when: When,
) -> impl Iterator<Item = &'static Operation> {
    let declared = declaration.binding.then.iter();
    let due = declared.filter(move |then| then.accompanies(when));
    due.map(|then| then.operation())
}

/// The follow-ups for `when`, without the switches.
pub(crate) fn follow_ups(
    resource: &RestResource,
    when: When,
) -> impl Iterator<Item = &'static Operation> {
    requests_around(resource.declaration, when)
        .filter(|operation| switches::switch_of(resource, operation).is_none())
}

/// Gives the attributes of `pending` requests their `prior` values in `state`, so that the next plan shows what is
/// still to be sent. A write-only `password` is not in the state, so its `password_version` is restored too.
pub(crate) fn undo(
    declaration: &'static Resource,
    pending: &[FollowUp],
    prior: &Value,
    state: &mut Value,
) {
    let mut restore = |name: &'static str| {
        // In a create, `prior` is null. The state must keep the key, or the object could not be found again.
        let is_key_of_new_object = prior.is_null() && wire::identity(declaration).contains(&name);
        if !is_key_of_new_object {
            put(state, name, at(prior, name).clone());
        }
    };
    for name in pending.iter().flat_map(|follow_up| &follow_up.names) {
        for (secret, version) in declaration.binding.versions {
            if secret == name {
                restore(version);
            }
        }
        restore(name);
    }
}

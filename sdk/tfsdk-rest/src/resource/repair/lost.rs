//! Adds to a repair the planned values that the object lacks. A value is added unless someone else is its `Cause`, or the
//! repair would be the same request as one that has just failed to store it.
//!
//! | The value is lacking after | The repair by | Is another request |
//! | --- | --- | --- |
//! | `POST /pets` | `PATCH /pets/1` | Yes |
//! | `PATCH /pets/1` with the changes | The same with all values | Yes |
//! | `PUT /pets/1` with all values | The same | No |
//! | `PUT /pets/1`, which has erased `owner` | `PUT /pets/1/owner` | Yes, unless that was sent |
//!
//! A value that the request has omitted is `Reset` if it was intact before and is now another value,
//! and `Empty` if it looks reset but was not seen intact. `causes` has examples.

use super::Repair;
use super::causes::{Cause, Causes};
use super::goal::Goal;
use crate::client::observe::Adaptation;
use crate::convergence::findings::Mismatch;
use crate::declaration::{Body, Operation};
use crate::resource::state::settle::Written;
use crate::resource::update::decide;
use crate::resource::write;
use crate::wire::request::{Phase, View, kind};

/// Adds the values that the server has not stored or has reset, each with the adaptation under which it is logged.
pub(super) fn restore_lost(
    written: Written<'_>,
    goal: &Goal,
    causes: &Causes,
    repair: &mut Repair,
) {
    let (declaration, memory) = (written.resource.declaration, written.resource.memory());
    let operation = repair.operation;
    let derived =
        Vec::from_iter(decide::derived_attributes(declaration, &memory, written.content).names());
    let is_new_request = differs_from_sent_requests(written, operation);
    for attribute in write::in_body(declaration, operation).filter(|attribute| !attribute.replaces)
    {
        let name = attribute.name;
        let Some(&cause) = causes.get(name) else {
            continue;
        };
        // The server may also have lost a value that it once filled in itself, and that the plan does not show.
        let has_lost_servers_value = goal.has_lost_filled(name);
        let is_blank = goal.has_mismatch(name, Mismatch::Missing) || has_lost_servers_value;
        let is_lost = is_blank || goal.has_mismatch(name, Mismatch::Changed);
        // Even a full body omits a derived value such as a slug, so that the server derives it again. If the server has
        // emptied it instead, a body with the old slug can help, although it is otherwise the same request.
        let is_blank_slug = is_blank && derived.contains(&name);
        let can_help = is_new_request || is_blank_slug;
        if !is_lost || !can_help {
            continue;
        }
        // The log names the occasion of the repair, or else the cause. `RestoreReset` and `RestoreEmpty` also make the
        // later steps of `plan` expect that the server resets what a body omits.
        let adaptation = match cause {
            Cause::Others => continue,
            _ if written.content.phase == Phase::Create => Adaptation::CompleteCreate,
            _ if !written.exchange.is_main(operation) => Adaptation::RepeatFollowUp,
            _ if !is_new_request => Adaptation::ResendDerived,
            Cause::NotStored => Adaptation::ResendIgnored,
            Cause::Reset => Adaptation::RestoreReset,
            Cause::Empty => Adaptation::RestoreEmpty,
        };
        repair.adaptations.insert(adaptation);
        repair.lost.push(name);
    }
}

/// Whether `operation` with all values would be another request than those that were sent.
fn differs_from_sent_requests(written: Written<'_>, operation: &Operation) -> bool {
    let ledger = written.exchange.ledger();
    // This is the create or the main update, if one was sent. Requests for `members` do not count, so there may
    // be none.
    let first_sent = ledger
        .accepted()
        .next()
        .map_or(operation, |entry| entry.operation);
    let is_main = written.exchange.is_main(operation);
    match written.content.phase {
        // Only the update repairs a create, and not if one `PUT` both creates and updates.
        Phase::Create => {
            is_main && (first_sent.method, first_sent.path) != (operation.method, operation.path)
        }
        // A partial body had only the changes, while a full one had all values already.
        Phase::Update if is_main => kind(operation) == Body::Changed,
        // A follow-up may be an action, so one that was sent is not repeated. One that was not sent can put back what
        // the main request has erased.
        Phase::Update => {
            // Even a partial body erases the follow-up's `layout.stalls` if it replaces `layout`.
            let shares_object = write::in_body(written.resource.declaration, operation)
                .any(|attribute| ledger.accepted().any(|entry| entry.has(attribute)));
            let was_replaced = View::of(first_sent) == View::Whole || shares_object;
            was_replaced && !ledger.has_accepted(operation)
        }
    }
}

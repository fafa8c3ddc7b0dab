//! Checks the requests of a write before they are sent. It stops a change that none can carry, and one that would do
//! harm. The plan and the apply share these checks.
//!
//! | Question | Module | Example |
//! | --- | --- | --- |
//! | Does some request carry each change? | `uncarried` | `region` changes, and no update has it |
//! | Which changes need no request? | `exempt` | `force` is only a parameter of the delete |
//! | May a request erase a secret? | `lost_secrets` | A `PUT` lacks the `password` that an import could not read |
//! | Does it erase an imported one that was never configured? | `imported_secrets` | Generated configuration has null for `headers` |
//! | Can the plan know of a loss? | `planned_secrets` | The object has a mask for `api_key` |
//! | Does it have the required values that no read returns? | `required_members` | An import has left `feeder.recipe` null |
//! | Would it undo someone's change? | `overwrites` | A list has got an element since the plan |

mod exempt;
mod imported_secrets;
mod lost_secrets;
mod overwrites;
mod planned_secrets;
mod required_members;
mod uncarried;

pub(crate) use imported_secrets::check_imported_secrets;
pub(crate) use lost_secrets::{
    History, check_object, check_rewritten, dropped_secrets, note_created, note_unset, require_none,
};
pub(crate) use overwrites::{changed_outside, check_added_values, check_changes_of_others};
pub(crate) use planned_secrets::check_planned_secrets;
pub(crate) use required_members::check_required_members;
pub(crate) use uncarried::{
    can_update, check_carried, check_sendable, check_updatable_at_all, warn_of_fixed,
};

use super::{FollowUp, Write, follow_ups, in_body};
use crate::convergence::expect_new_secrets;
use crate::declaration::{Method, Operation, Plan, Presence, Resource, When};
use crate::failure::{Failure, RISKY_WRITE};
use crate::resource::plan::write_only_versions;
use crate::resource::update::{decide, unconfirmed};
use crate::resource::{RestResource, switches};
use crate::value::{member, places, put};
use crate::wire::request::{Content, Decision};
use tfsdk::Value;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// Runs in the plan of an existing object. Warns of what the update cannot do, and plans the secrets that a follow-up
/// may renew as unknown.
pub(crate) fn check_planned_update(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let (declaration, diagnostics) = (resource.declaration, &mut response.diagnostics);
    let unchanged = write_only_versions::unchanged(declaration, &response.plan, request.prior);
    let planned = Content {
        unchanged: &unchanged,
        ..Content::update(request.config, &response.plan, request.prior)
    };
    // A plan cannot see which arguments are under `ignore_changes`.
    let nothing_ignored = Default::default();
    let mut decision = decide::decide(resource, planned, nothing_ignored);
    if response.plan == *request.prior {
        let removals = unconfirmed::pending_removals(resource, &decision);
        force_update(declaration, &removals, &mut response.plan);
    }
    // A value that a failed update may have changed is reported even by a plan without changes.
    unconfirmed::warn_of_unconfirmed_values(resource, &decision, diagnostics);
    if response.plan == *request.prior {
        return;
    }
    // The update will send those values again, so the following checks include them.
    decide::add_unconfirmed(resource, &mut decision);
    uncarried::warn_of_fixed_changes(resource, &decision, diagnostics);
    if may_renew_secrets(resource, &decision, request.config) {
        expect_new_secrets(declaration, request.config, &mut response.plan);
    }
}

/// Terraform sends no update without a diff, and only a computed value can be unknown. So this makes one of the `removals`
/// that are computed, and of the values that any update may change, such as `updated_at`. An unknown id would do too, but
/// would replace the resources that refer to it.
fn force_update(declaration: &Resource, removals: &[String], plan: &mut Value) {
    if removals.is_empty() {
        return;
    }
    for address in removals {
        let chain = places::chain(declaration.attributes, address);
        if chain.last().is_some_and(|last| last.may_be_computed()) {
            places::replace(plan, address, |_| Value::unknown());
        }
    }
    for attribute in declaration.attributes {
        if attribute.presence == Presence::Computed && attribute.plan == Plan::ChangesOnUpdate {
            put(plan, attribute.name, Value::unknown());
        }
    }
}

/// The error for a `write` that the provider has stopped for this `reason`.
pub(crate) fn unsent(write: Write<'_>, reason: &str) -> Failure {
    let (method, path) = (write.operation.method.http(), write.operation.path);
    let failure = Failure::new(format!("{method} {path} was not sent, because {reason}."))
        .introduced_by(RISKY_WRITE);
    match write.exchange.ledger().has_written() {
        true => failure,
        false => failure.and("Nothing was changed."),
    }
}

/// Whether the update may send a switch, or an action such as `POST /keys/{id}/rotate`.
fn may_renew_secrets(resource: &RestResource, decision: &Decision, config: &Value) -> bool {
    let declaration = resource.declaration;
    let due = decide::update_requests(resource, decision).follow_ups;
    switches::plan::may_switch(resource, config, &due)
        || follow_ups::follow_ups(resource, When::Update).any(|operation| {
            is_action(declaration, operation) && may_be_sent(declaration, operation, &due, config)
        })
}

/// Whether `follow_up` may issue a secret: it is a `POST`, or sends nothing that reads return. Any other request merely
/// sets a value, and planning a secret as unknown for it would update every resource that uses the secret.
fn is_action(declaration: &'static Resource, follow_up: &Operation) -> bool {
    follow_up.method == Method::Post
        || in_body(declaration, follow_up).all(|attribute| !attribute.returned)
}

/// Whether `follow_up` is `due`, or may be once the unknown values of `config` are known.
fn may_be_sent(
    declaration: &'static Resource,
    follow_up: &Operation,
    due: &[FollowUp],
    config: &Value,
) -> bool {
    let is_due = due
        .iter()
        .any(|request| std::ptr::eq(request.operation, follow_up));
    if is_due {
        return true;
    }
    let attributes = Vec::from_iter(in_body(declaration, follow_up));
    // A follow-up without attributes follows every main request, which any unknown value may cause.
    if attributes.is_empty() {
        return !config.is_wholly_known();
    }
    attributes
        .iter()
        .any(|attribute| !member(config, attribute.name).is_wholly_known())
}

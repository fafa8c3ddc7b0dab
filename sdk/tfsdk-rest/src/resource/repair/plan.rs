//! Builds a repair: the values that the write has not achieved, and those that the repair itself could erase. Nothing here
//! sends a request.
//!
//! Say that `PATCH {"name": "b", "tags": {}}` has left a tag in place and emptied `note`. The steps then add:
//!
//! | Step | To the body |
//! | --- | --- |
//! | `clear_kept` | `"tags": {"old": null}` |
//! | `restore_lost` | `note`, because it was intact before the request that omitted it |
//! | `keep_servers_values` | A `region` that the server once chose |
//! | `repeat_unchanged` | The other configured arguments, which this request could reset in turn |
//! | `repeat_changed` | `name`, for the same reason |
//! | `resend_changes_of_others` | An unconfigured `owner` that someone has set since the plan |

use super::causes::{self, Cause, Causes};
use super::clear::clear_kept;
use super::goal::Goal;
use super::{Repair, Round};
use crate::client::observe::Adaptation;
use crate::convergence::findings::Mismatch;
use crate::declaration::{Body, Kind, Operation, Presence, Resource};
use crate::resource::preserve::repeat::{self, Unreturned};
use crate::resource::side_effects::resent_secrets;
use crate::resource::state::settle::{Observed, Written};
use crate::resource::update::{decide, verify};
use crate::resource::write;
use crate::value::{is_zero, member};
use crate::wire::request::{Decision, Phase, View, kind, may_be_merged};

/// The repair by `operation`; `None` if the object is as planned, or if the repair would only repeat a request.
pub(crate) fn plan_repair(
    written: Written<'_>,
    observed: &Observed,
    operation: &'static Operation,
    round: Round,
) -> Option<Repair> {
    let (resource, exchange, content) = (written.resource, written.exchange, written.content);
    if !can_repair_by(resource.declaration, operation) {
        return None;
    }
    let goal = Goal::if_missed(written, observed)?;
    resent_secrets::note_lost(resource.declaration, exchange, &goal.differences);
    let causes = causes::causes(written, observed, &goal, operation);
    let mut repair = clear_kept(written, observed, &goal, operation, round);
    if round == Round::First {
        restore_lost(written, &goal, &causes, &mut repair);
    }
    if repair.kept.is_empty() && repair.lost.is_empty() {
        return None;
    }
    keep_servers_values(written, observed, &goal, &mut repair);
    repeat_unchanged(written, &goal, &causes, &mut repair);
    repeat_changed(written, &mut repair);
    if repair.proves_resets() {
        repeat::resend_changes_of_others(resource, exchange, content, &mut repair.decision);
    }
    Some(repair)
}

/// A repair needs a read to confirm it. It is not sent for an element of a parent, or by an operation whose response
/// may assign a new id (`told` says where).
fn can_repair_by(declaration: &'static Resource, operation: &Operation) -> bool {
    let may_change_id = operation.told.is_some();
    !may_change_id && declaration.binding.element.is_none() && declaration.binding.read.is_some()
}

/// Adds the values that the server has not stored or has reset, each with the adaptation under which it is logged.
fn restore_lost(written: Written<'_>, goal: &Goal, causes: &Causes, repair: &mut Repair) {
    let (declaration, memory) = (written.resource.declaration, written.resource.memory());
    let operation = repair.operation;
    let derived =
        Vec::from_iter(decide::derived_attributes(declaration, &memory, written.content).names());
    // Sending the same request again would have the same result.
    let is_new_request = differs_from_sent_requests(written, operation);
    let has_certain_reset = causes.values().any(|cause| *cause == Cause::Reset);
    for attribute in write::in_body(declaration, operation).filter(|attribute| !attribute.replaces)
    {
        let name = attribute.name;
        let Some(&cause) = causes.get(name) else {
            continue;
        };
        let is_blank = goal.has_mismatch(name, Mismatch::Missing) || goal.has_lost_filled(name);
        let is_lost = is_blank || goal.has_mismatch(name, Mismatch::Changed);
        // The exception is a derived value such as a slug. Even a full body omits it, so that the server derives it
        // again. If the server has emptied it instead, a body with the old slug is a new request.
        let is_blank_slug = is_blank && derived.contains(&name);
        let can_help = is_new_request || is_blank_slug;
        if !is_lost || !can_help {
            continue;
        }
        let adaptation = match cause {
            Cause::Others => continue,
            _ if written.content.phase == Phase::Create => Adaptation::CompleteCreate,
            _ if !written.exchange.is_main(operation) => Adaptation::RepeatFollowUp,
            _ if !is_new_request => Adaptation::ResendDerived,
            Cause::NotStored => Adaptation::ResendIgnored,
            Cause::Reset | Cause::Replaced => Adaptation::RestoreReset,
            Cause::Empty => Adaptation::RestoreEmpty,
        };
        repair.adaptations.insert(adaptation);
        repair.lost.push(name);
        // If the server has certainly reset one value, it has probably replaced the others too.
        let may_be_change_of_others = match cause {
            Cause::Empty => true,
            Cause::Replaced => !has_certain_reset,
            _ => false,
        };
        if may_be_change_of_others {
            repair.doubtful.push(name);
        }
    }
}

/// Whether `operation` with all values would be another request than those that were sent.
fn differs_from_sent_requests(written: Written<'_>, operation: &Operation) -> bool {
    let ledger = written.exchange.ledger();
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
            let shares_object = written.resource.options.has_exact_writes
                && write::in_body(written.resource.declaration, operation)
                    .any(|attribute| ledger.accepted().any(|entry| entry.has(attribute)));
            let was_replaced = View::of(first_sent) == View::Whole || shares_object;
            was_replaced && !ledger.has_accepted(operation)
        }
    }
}

/// Gives the repair the unconfigured values that the server has chosen. The repair must not erase them, and restores
/// those that the update has reset.
fn keep_servers_values(
    written: Written<'_>,
    observed: &Observed,
    goal: &Goal,
    repair: &mut Repair,
) {
    if repair.expects_resets() {
        undo_resets(written, &mut repair.decision);
    }
    repair
        .decision
        .keep_filled(&observed.compared.learned, &goal.target);
    if goal.has_lowered_flag {
        repair.adaptations.insert(Adaptation::KeepLowered);
    }
}

/// Adds the values that the server had chosen, that the plan keeps, and that the update has omitted. Booleans are left
/// out, so that a flag such as `verified` is never set to true again.
fn undo_resets(written: Written<'_>, decision: &mut Decision) {
    let (carried, content) = (verify::carried_by(written), written.content);
    for attribute in written.resource.declaration.attributes {
        let (name, planned) = (attribute.name, member(content.plan, attribute.name));
        let is_chosen_by_server = attribute.presence == Presence::OptionalComputed
            && member(content.config, name).is_null();
        let was_omitted = planned == member(content.prior, name) && !carried.has(name);
        let is_restorable =
            !is_zero(planned) && !matches!(attribute.kind, Kind::Object(_) | Kind::Boolean);
        if is_chosen_by_server && was_omitted && is_restorable {
            decision.undo_reset(name, planned.clone());
        }
    }
}

/// Sends the lost values with all other arguments, since the server may need them or reset them again.
fn repeat_unchanged(written: Written<'_>, goal: &Goal, causes: &Causes, repair: &mut Repair) {
    let declaration = written.resource.declaration;
    let expects_resets = repair.expects_resets() || written.resource.memory().blanks_omitted();
    if repair.lost.is_empty() && !expects_resets {
        return;
    }
    // A value that no read returns, such as a password, is repeated only if the server would reset it otherwise.
    let unreturned = if expects_resets {
        Unreturned::Include
    } else {
        Unreturned::Exclude
    };
    let mut names =
        repeat::arguments_with_values(declaration, repair.decision.content(), unreturned);
    for attribute in declaration.attributes {
        if resent_secrets::can_omit_from_repair(written, attribute, expects_resets) {
            names.retain(|name| *name != attribute.name);
        }
    }
    for name in names.iter().chain(&repair.lost) {
        // A kept attribute already has the value that clears it, and someone else's change is left alone.
        if !repair.kept.contains(name) && causes.get(name) != Some(&Cause::Others) {
            repair
                .decision
                .resend_over(name, member(&goal.refreshed, name).clone());
        }
    }
}

/// Sends the planned changes again. The update had them, so it could not show whether the server resets them when a
/// body omits them. That is possible only for a partial body whose media type does not promise a merge.
fn repeat_changed(written: Written<'_>, repair: &mut Repair) {
    let (declaration, content) = (written.resource.declaration, written.content);
    if content.phase == Phase::Create || !may_be_merged(repair.operation) {
        return;
    }
    for name in
        repeat::arguments_with_values(declaration, repair.decision.content(), Unreturned::Exclude)
    {
        let is_changed = member(content.plan, name) != member(content.prior, name);
        if is_changed && !repair.kept.contains(&name) {
            repair.decision.resend(name);
        }
    }
}

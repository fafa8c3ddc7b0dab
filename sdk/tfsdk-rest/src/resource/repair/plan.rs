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
//!
//! The first two steps decide whether there is a repair. They list the attributes whose removed values the server has
//! `kept`, and those whose planned values it has `lost`.
//!
//! The others protect the remaining values. How far they go depends on the evidence that the server resets what a body
//! omits: it is *proven* if a value was intact before the write, and merely *expected* if the value is empty and no
//! read shows it intact.

use super::causes::{self, Cause, Causes};
use super::clear::clear_kept;
use super::goal::Goal;
use super::lost::restore_lost;
use super::{Repair, Round};
use crate::client::observe::Adaptation;
use crate::declaration::{Kind, Operation, Presence, Resource};
use crate::resource::preserve::repeat::{self, Unreturned};
use crate::resource::side_effects::resent_secrets;
use crate::resource::state::settle::{Observed, Written};
use crate::resource::update::verify;
use crate::value::{is_zero, member};
use crate::wire::request::{Decision, Phase, may_be_merged};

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

    let causes = causes::causes(written, observed, &goal, operation);
    let mut repair = clear_kept(written, observed, &goal, operation, round);
    // The second round only clears the removed keys that have survived the first.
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

/// Gives the repair the unconfigured values that the server has chosen. The repair must not erase them, and restores
/// those that the update has reset.
fn keep_servers_values(
    written: Written<'_>,
    observed: &Observed,
    goal: &Goal,
    repair: &mut Repair,
) {
    if repair.expects_resets() {
        resend_chosen_values(written, &mut repair.decision);
    }
    // The body also has the values that the server once filled in, and that the state does not show.
    repair
        .decision
        .keep_filled(&observed.compared.learned, &goal.target);
    // The server may have turned an unconfigured flag from true to false, as `verified` after a change of address. The
    // goal already accepts that, so this only logs it.
    if goal.has_lowered_flag {
        repair.adaptations.insert(Adaptation::KeepLowered);
    }
}

/// Adds the values that the server had chosen, that the plan keeps, and that the update has omitted. Booleans are left
/// out, so that a flag such as `verified` is never set to true again.
fn resend_chosen_values(written: Written<'_>, decision: &mut Decision) {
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
    let is_known_to_reset_omitted = written.resource.memory().blanks_omitted();
    let expects_resets = repair.expects_resets() || is_known_to_reset_omitted;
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
            // A version that is sent again would bring its write-only secret with it.
            let is_version = |name: &'static str| {
                declaration
                    .binding
                    .versions
                    .contains(&(attribute.name, name))
            };
            names.retain(|name| *name != attribute.name && !is_version(name));
        }
    }
    for name in names.iter().chain(&repair.lost) {
        // A kept attribute already has the value that clears it, and someone else's change is left alone.
        if !repair.kept.contains(name) && causes.get(name) != Some(&Cause::Others) {
            // The body has the planned value, as a change from the one that the server has now.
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

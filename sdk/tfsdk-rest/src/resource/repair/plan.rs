//! Builds a repair in four steps: find what the object should have, clear the removed values that it has kept, restore
//! those that it has lost, and repeat what the repair itself could erase. Nothing here sends a request.

use super::causes::{self, Cause, Causes};
use super::{Repair, Round};
use crate::client::observe::Adaptation;
use crate::convergence::findings::Mismatch;
use crate::convergence::plan::follow_server;
use crate::convergence::{
    Against, Difference, compare, own_part, replace_lowered, restore_blanked,
};
use crate::declaration::{Body, Kind, Operation, Presence, Resource};
use crate::resource::ownership::shared_collections;
use crate::resource::side_effects::resent_secrets;
use crate::resource::state::settle::{self, Observed, Written};
use crate::resource::update::{decide, verify};
use crate::resource::write;
use crate::value::{at, is_zero, member, put, put_into};
use crate::wire::request::kept::is_subset;
use crate::wire::request::{Decision, Phase, View, kind, may_be_merged};
use tfsdk::Value;

/// What the object should have after a write, beside what it has.
pub(crate) struct Goal {
    /// The state that a refresh would give now.
    pub refreshed: Value,
    /// The plan, with the values that it leaves to the server as they are now.
    target: Value,
    /// The target, with the values that the server once filled in and has now lost.
    restored: Value,
    /// Between the target and the refreshed state.
    pub differences: Vec<Difference>,
    /// Whether the target accepts a flag that the server has lowered.
    has_lowered: bool,
}

impl Goal {
    pub(crate) fn has_lost_filled(&self, name: &str) -> bool {
        member(&self.restored, name) != member(&self.target, name)
    }

    pub(crate) fn is_missed(&self, name: &str) -> bool {
        self.has_lost_filled(name)
            || self
                .differences
                .iter()
                .any(|difference| difference.is_in(name))
    }

    fn has(&self, name: &str, mismatch: Mismatch) -> bool {
        let mut differences = self.differences.iter();
        differences.any(|difference| difference.is_in(name) && difference.mismatch == mismatch)
    }
}

/// Builds the repair by `update`; `None` if the object is as planned, or if the repair would only repeat a request.
///
/// Say that `PATCH {"name": "b", "tags": {}}` has left a tag in place and emptied `note`. The steps then add:
///
/// | Step | To the body |
/// | --- | --- |
/// | `clear_kept` | `"tags": {"old": null}` |
/// | `restore_lost` | `note`, because it was intact before the request that omitted it |
/// | `keep_servers_values` | A `region` that the server once chose |
/// | `repeat_unchanged` | The other configured arguments, which this request could reset in turn |
/// | `repeat_changed` | `name`, for the same reason |
/// | `repeat_theirs` | An unconfigured `owner` that someone has set since the plan |
pub(crate) fn plan_repair(
    written: Written<'_>,
    observed: &Observed,
    update: &'static Operation,
    round: Round,
) -> Option<Repair> {
    let resource = written.resource;
    if !can_repair_by(resource.declaration, update) {
        return None;
    }
    let goal = missed_goal(written, observed)?;
    resent_secrets::note_lost(resource.declaration, written.exchange, &goal.differences);
    let causes = causes::causes(written, observed, &goal, update);
    let mut repair = clear_kept(written, observed, &goal, update, round);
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
        decide::repeat_theirs(
            resource,
            written.exchange,
            written.content,
            &mut repair.decision,
        );
    }
    Some(repair)
}

fn can_repair_by(declaration: &'static Resource, update: &Operation) -> bool {
    let binding = declaration.binding;
    update.told.is_none() && binding.element.is_none() && binding.read.is_some()
}

/// `None` if the object has all that it should have.
fn missed_goal(written: Written<'_>, observed: &Observed) -> Option<Goal> {
    let declaration = written.resource.declaration;
    let (attributes, content, memory) = (
        declaration.attributes,
        written.content,
        written.resource.memory(),
    );
    let followers = decide::followers(declaration, &memory, content);
    let is_as_planned = observed.compared.differences.is_empty();
    let has_servers_values = memory.has_values() || followers.names().next().is_some();
    if is_as_planned && !has_servers_values {
        return None;
    }
    let refreshed = settle::as_refreshed(declaration, content.plan, observed);
    let decided = written.decision.with_removals(content.plan);
    let planned = compare(attributes, &decided, &refreshed, Against::Plan);

    let mut target = planned.value;
    // Only a plan that shows them may remove the elements that the server has added.
    for attribute in attributes {
        if observed.compared.learned.has_additions(attribute) {
            put(
                &mut target,
                attribute.name,
                member(&refreshed, attribute.name).clone(),
            );
        }
    }
    follow_server(attributes, [content.config, &refreshed], &mut target);
    let write = (content, &observed.stored);
    let mut lowered = replace_lowered(attributes, write, &Value::Bool(false), &mut target);

    let mut restored = target.clone();
    restore_blanked(
        attributes,
        &memory,
        [content.prior, &observed.stored],
        &mut restored,
    );
    lowered.extend(replace_lowered(
        attributes,
        write,
        &Value::Null,
        &mut restored,
    ));
    followers.restore_blanked(&mut restored);

    if is_as_planned && planned.differences.is_empty() && restored == target {
        return None;
    }
    Some(Goal {
        differences: compare(attributes, &target, &refreshed, Against::Plan).differences,
        has_lowered: !lowered.is_empty(),
        refreshed,
        target,
        restored,
    })
}

/// Begins the repair with another way to clear each removed value that the server has kept.
fn clear_kept(
    written: Written<'_>,
    observed: &Observed,
    goal: &Goal,
    update: &'static Operation,
    round: Round,
) -> Repair {
    let declaration = written.resource.declaration;
    let (content, memory) = (written.content, written.resource.memory());
    let removal = decide::removal_by(declaration, update, &memory, content.prior);
    let wanted = with_emptied_shared_maps(written, goal, update);
    let second = removal.second(&wanted, &goal.refreshed);
    let tried = match round {
        Round::First => removal.first(&wanted),
        Round::Second => second.clone(),
    };
    let mut prior = content.prior.clone();
    own_part(declaration.attributes, &memory, content.plan, &mut prior);
    let mut repair = Repair::new(update, written.decision.keeping(second));
    for attribute in write::in_body(declaration, update).filter(|attribute| !attribute.replaces) {
        // A refresh hides the members of a subset that the plan lacks.
        let stored = match is_subset(attribute) || attribute.kind.has(is_subset) {
            true => &observed.stored,
            false => &goal.refreshed,
        };
        let values = [&tried, &prior, stored].map(|object| member(object, attribute.name));
        repair.clear_again(attribute, values);
    }
    repair
}

/// The goal with an empty map for each removed one that is shared, since null would also remove the keys of others.
fn with_emptied_shared_maps(written: Written<'_>, goal: &Goal, update: &Operation) -> Value {
    let declaration = written.resource.declaration;
    let mut wanted = goal.restored.clone();
    for (name, _) in shared_collections::shared_in(declaration, update, written.decision) {
        let is_listed = declaration.binding.owns_listed.contains(&name);
        let is_removed = at(&wanted, name).is_null() && !at(written.content.prior, name).is_null();
        if is_listed && is_removed && at(&goal.refreshed, name).as_map().is_some() {
            let empty = Value::Map(Default::default());
            put_into(declaration.attributes, &mut wanted, name, empty);
        }
    }
    wanted
}

/// Adds the values that the server has not stored or has reset, each with its adaptation.
fn restore_lost(written: Written<'_>, goal: &Goal, causes: &Causes, repair: &mut Repair) {
    let resource = written.resource;
    let (update, memory) = (repair.update, resource.memory());
    let derived =
        Vec::from_iter(decide::followers(resource.declaration, &memory, written.content).names());
    let can_send_more = can_send_more(written, update);
    let has_reset = causes.values().any(|cause| *cause == Cause::Reset);
    for attribute in
        write::in_body(resource.declaration, update).filter(|attribute| !attribute.replaces)
    {
        let name = attribute.name;
        let is_blank = goal.has(name, Mismatch::Missing) || goal.has_lost_filled(name);
        let is_lost = is_blank || goal.has(name, Mismatch::Changed);
        let can_help = can_send_more || is_blank && derived.contains(&name);
        let (Some(&cause), true) = (causes.get(name), is_lost && can_help) else {
            continue;
        };
        let adaptation = match cause {
            Cause::Others => continue,
            _ if written.content.phase == Phase::Create => Adaptation::CompleteCreate,
            _ if !written.exchange.is_main(update) => Adaptation::RepeatFollowUp,
            _ if !can_send_more => Adaptation::ResendDerived,
            Cause::NotStored => Adaptation::ResendIgnored,
            Cause::Reset | Cause::Replaced => Adaptation::RestoreReset,
            Cause::Empty => Adaptation::RestoreEmpty,
        };
        repair.adaptations.insert(adaptation);
        repair.lost.push(name);
        if cause == Cause::Empty || cause == Cause::Replaced && !has_reset {
            repair.doubtful.push(name);
        }
    }
}

/// Gives the repair the unconfigured values that it must not erase, or that were reset together with others.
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
    if goal.has_lowered {
        repair.adaptations.insert(Adaptation::KeepLowered);
    }
}

/// Adds to `repair` the unconfigured values that the plan keeps but the server reset because they were omitted.
/// A lowered flag stays lowered.
fn undo_resets(written: Written<'_>, repair: &mut Decision) {
    let (carried, content) = (verify::carried_by(written), written.content);
    for attribute in written.resource.declaration.attributes {
        let planned = member(content.plan, attribute.name);
        if attribute.presence == Presence::OptionalComputed
            && member(content.config, attribute.name).is_null()
            && planned == member(content.prior, attribute.name)
            && !matches!(attribute.kind, Kind::Object(_) | Kind::Boolean)
            && !is_zero(planned)
            && !carried.has(attribute.name)
        {
            repair.undo_reset(attribute.name, planned.clone());
        }
    }
}

/// Sends the lost values with all other arguments, since the server may need them or reset them again.
fn repeat_unchanged(written: Written<'_>, goal: &Goal, causes: &Causes, repair: &mut Repair) {
    let resource = written.resource;
    let expects_resets = repair.expects_resets() || resource.memory().blanks_omitted();
    if repair.lost.is_empty() && !expects_resets {
        return;
    }
    let mut names = decide::attributes_to_resend(
        resource.declaration,
        repair.decision.content(),
        expects_resets,
    );
    for attribute in resource.declaration.attributes {
        if resent_secrets::needs_no_secret(written, attribute, expects_resets) {
            names.retain(|name| *name != attribute.name);
        }
    }
    for name in names.iter().chain(&repair.lost) {
        if !repair.kept.contains(name) && causes.get(name) != Some(&Cause::Others) {
            let stored = member(&goal.refreshed, name);
            repair.decision.resend_over(name, stored.clone());
        }
    }
}

/// Sends the planned changes again: the first request could not show whether the server resets them when omitted.
fn repeat_changed(written: Written<'_>, repair: &mut Repair) {
    let content = written.content;
    if content.phase == Phase::Create || !may_be_merged(repair.update) {
        return;
    }
    for name in decide::attributes_to_resend(
        written.resource.declaration,
        repair.decision.content(),
        false,
    ) {
        let is_changed = member(content.plan, name) != member(content.prior, name);
        if is_changed && !repair.kept.contains(&name) {
            repair.decision.resend(name);
        }
    }
}

/// Whether `update` with all values differs from the requests that were sent. A follow-up request may be an action,
/// so it only puts back what a main one with a whole body has reset.
fn can_send_more(written: Written<'_>, update: &Operation) -> bool {
    let ledger = written.exchange.ledger();
    let first = ledger.accepted().next();
    let first = first.map_or(update, |entry| entry.operation);
    match (written.content.phase, written.exchange.is_main(update)) {
        (Phase::Create, true) => (first.method, first.path) != (update.method, update.path),
        (Phase::Update, true) => kind(update) == Body::Changed,
        (Phase::Update, false) => {
            // A partial request still replaces an object that has a member of the follow-up request.
            let shares_object = written.resource.options.has_exact_writes
                && write::in_body(written.resource.declaration, update)
                    .any(|attribute| ledger.accepted().any(|entry| entry.has(attribute)));
            !ledger.has_accepted(update) && (View::of(first) == View::Whole || shares_object)
        }
        (Phase::Create, false) => false,
    }
}

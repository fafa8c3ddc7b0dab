//! Turns the object on the server into the state, as the last step of a create, an update or a read. After a write, it
//! compares the object with the plan, sends one more update (a *repair*) if values are missing, and warns of the
//! remaining differences. How the server rewrote values is saved in the *memory*, a part of the private state.

use super::differences;
use crate::convergence::{
    Against, Compared, Difference, Leniency, compare, compare_read, compare_write, keep_secrets,
    observations, removal, replace_lowered, restore_filled, substitutes,
};
use crate::declaration::{Attribute, Resource, When};
use crate::exchange::Exchange;
use crate::resource::ownership::shared_collections;
use crate::resource::repair::{self, Round};
use crate::resource::side_effects::{losses, unplanned};
use crate::resource::update::{shown, unconfirmed, verify};
use crate::resource::write::follow_ups;
use crate::resource::{RestResource, identity, members, read};
use crate::value::{declared, fill, is_zero, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, Phase};
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Value};

pub(crate) const UNTIL_RESPELLED: &str = "Plans show no diff for this pair, but warn until you configure the API's \
    value or another that it keeps.";

/// An accepted create or update.
#[derive(Clone, Copy)]
pub(crate) struct Written<'a> {
    pub resource: &'a RestResource,
    pub exchange: &'a Exchange<'a>,
    /// The configuration, plan and prior state of the RPC.
    pub content: Content<'a>,
    pub decision: &'a Decision,
    /// The state so far. It has the identity, and the secrets that were returned once.
    pub known: &'a Value,
    /// Whether the read after the writes may not show them yet, and so proves nothing about unchanged values.
    pub may_be_stale: bool,
}

impl<'a> Written<'a> {
    pub(crate) fn objects(self) -> [&'a Value; 3] {
        [self.content.config, self.content.prior, self.content.plan]
    }
}

pub(crate) struct Observed {
    /// The object as the server returns it.
    pub stored: Value,
    pub compared: Compared,
}

/// An attribute and the value that the server kept, although a repair sent another.
pub(crate) type Enforced = (&'static str, Value);

/// The result of a write, after its repairs.
pub(crate) struct Settled {
    pub state: Value,
    pub enforced: Vec<Enforced>,
    /// Whether a repair has failed to remove values that no plan would show if the state lacked them.
    pub has_leftovers: bool,
}

/// The plan, with the values of `known` for the unknown attributes that no read returns.
pub(crate) fn with_known_unreturned(
    declaration: &'static Resource,
    plan: &Value,
    known: &Value,
) -> Value {
    let mut plan = plan.clone();
    for attribute in declaration.attributes.iter().filter(|a| !a.returned) {
        let is_unknown = member(&plan, attribute.name).is_unknown();
        if let Some(value) = known.attribute(attribute.name).filter(|_| is_unknown) {
            put(&mut plan, attribute.name, value.clone());
        }
    }
    plan
}

/// The state after a read.
pub(crate) fn refreshed(resource: &RestResource, prior: &Value, stored: Value) -> Value {
    let stored = managed_part(resource.declaration, prior, stored);
    compare_read(
        resource.declaration.attributes,
        &resource.memory(),
        prior,
        &stored,
    )
}

/// `stored` with the secrets that were returned only once, and without the elements that are not Terraform's.
pub(crate) fn managed_part(
    declaration: &'static Resource,
    prior: &Value,
    mut stored: Value,
) -> Value {
    keep_secrets(declaration.attributes, prior, &mut stored);
    shared_collections::take_foreign(declaration, &[prior], &mut stored);
    stored
}

/// Returns the state after a write, and the values that the server enforced. Repairs the object once if it is not
/// as planned, warns of what still differs, and saves the findings and the new memory in the private state.
pub(crate) async fn settle(
    mut written: Written<'_>,
    stored: Value,
    diagnostics: &mut Diagnostics,
) -> Settled {
    let resource = written.resource;
    let declaration = resource.declaration;
    losses::note_lost_foreign(written, &stored);
    let mut observed = observe_in_any_order(written, stored).await;
    let (mut was_blanked, mut was_refused, mut enforced) = (false, false, Vec::new());
    let mut has_leftovers = false;
    // The addresses of the values that have had a warning.
    let mut named = BTreeSet::new();
    let update = declaration.binding.update.iter();
    for operation in update.chain(follow_ups::follow_ups(resource, When::Update)) {
        if written.exchange.ledger().check_waits().is_err() {
            break;
        }
        let mut next = repair::plan::plan_repair(written, &observed, operation, Round::First);
        let mut is_second = false;
        while let Some(repair) = next.take() {
            let mut stored = match Box::pin(repair::repair(written, &repair)).await {
                Ok(stored) => stored,
                Err(failure) => {
                    if written.exchange.ledger().check_waits().is_ok() {
                        repair.report(&failure, diagnostics);
                    }
                    was_refused = true;
                    let mut kept = repair
                        .kept
                        .iter()
                        .filter_map(|name| declared(declaration.attributes, name));
                    has_leftovers |=
                        kept.any(|attribute| shared_collections::is_shared(declaration, attribute));
                    break;
                }
            };
            keep_secrets(declaration.attributes, &observed.stored, &mut stored);
            let lost = repair
                .lost
                .iter()
                .map(|name| (*name, member(&stored, name).clone()));
            enforced.extend(lost.filter(|(name, value)| value == member(&observed.stored, name)));
            observed = observe_in_any_order(written, stored).await;
            was_blanked |= repair.proves_resets();
            repair.warn_of_doubtful(diagnostics);
            named.extend(repair.doubtful.iter().map(ToString::to_string));
            if repair.may_need_nulls && !std::mem::replace(&mut is_second, true) {
                next = repair::plan::plan_repair(written, &observed, operation, Round::Second);
            }
        }
    }
    // One refused repair does not show that the server insists on a value.
    let is_unproven = was_refused
        && resource.memory().has_unknown_origins()
        && !resource.memory().has_missed_write();
    if is_unproven {
        observed.compared.learned.mark_missed_write();
    } else if resource.memory().has_unknown_origins() {
        observed = accept_survivors(written, observed, diagnostics);
    }
    if !is_unproven && shown::may_be_stale(written, &observed) {
        written.may_be_stale = true;
        observed = observe(written, observed.stored, Leniency::Survivors);
    }
    if was_blanked {
        observed.compared.learned.mark_blanks_omitted();
    }
    named.extend(warn_of_lowered(written, &observed, diagnostics));
    unplanned::warn_of_unplanned(written, &observed, named, diagnostics);
    record_substitutes(written, &mut observed);
    unconfirmed::note_omitted(written, &observed.compared.differences, &observed.stored);
    let not_reset = not_reset(written, &observed);
    let Compared {
        value,
        differences,
        similar,
        learned,
    } = observed.compared;
    let differences = differences.iter().chain(&not_reset).chain(&similar);
    let findings: Vec<_> = differences
        .map(|difference| differences::warn(written, difference, diagnostics))
        .collect();
    let mut record = resource.private.get();
    record.findings = findings;
    record.memory = learned.into();
    Settled {
        state: value,
        enforced,
        has_leftovers,
    }
}

async fn observe_in_any_order(written: Written<'_>, stored: Value) -> Observed {
    let observed = observe(written, stored, Leniency::Usual);
    let is_shuffled =
        !observed.compared.differences.is_empty() && Box::pin(shuffles(written, &observed)).await;
    match is_shuffled {
        true => observe(written, observed.stored, Leniency::Usual),
        false => observed,
    }
}

/// Whether a list differs from the plan because the server shuffles it.
async fn shuffles(written: Written<'_>, observed: &Observed) -> bool {
    let resource = written.resource;
    let (prior, stored) = (written.content.prior, &observed.stored);
    let read = compare_read(
        resource.declaration.attributes,
        &resource.memory(),
        prior,
        stored,
    );
    let search = read::finds_shuffled(
        resource,
        written.exchange,
        written.known,
        [prior, &read, stored],
    );
    !prior.is_null() && search.await
}

/// Warns of the flags that the server had filled in and has now lowered. The state hides them, so they are no
/// difference from the plan. Returns their addresses.
fn warn_of_lowered(
    written: Written<'_>,
    observed: &Observed,
    diagnostics: &mut Diagnostics,
) -> BTreeSet<String> {
    let (attributes, content) = (written.resource.declaration.attributes, written.content);
    let (write, memory) = ((content, &observed.stored), written.resource.memory());
    if !memory.has_values() {
        return BTreeSet::new();
    }
    let mut expected = content.plan.clone();
    replace_lowered(attributes, write, &Value::Bool(false), &mut expected);
    restore_filled(attributes, &memory, content.prior, &mut expected);
    let lowered = replace_lowered(attributes, write, &Value::Null, &mut expected);
    for address in &lowered {
        diagnostics.warning(
            "The API has a value that was not planned",
            format!(
                "`{address}` is not configured, and is no longer true after the update. If it must be true, \
                 configure it."
            ),
        );
    }
    lowered
}

/// Records the create-only arguments for which the server stored another value.
fn record_substitutes(written: Written<'_>, observed: &mut Observed) {
    let resource = written.resource;
    if observed.compared.differences.is_empty() {
        return;
    }
    let (state, earlier) = (&observed.compared.value, resource.memory());
    let earlier = Some(&*earlier).filter(|_| written.content.phase == Phase::Update);
    let objects = [
        state,
        &as_refreshed(resource.declaration, state, observed),
        &observed.stored,
    ];
    let learned = &mut observed.compared.learned;
    substitutes::record(resource.declaration.attributes, earlier, objects, learned);
}

/// Compares again, accepting values that the write could not remove if the server may have set them. Warns once.
fn accept_survivors(
    written: Written<'_>,
    strict: Observed,
    diagnostics: &mut Diagnostics,
) -> Observed {
    let resource = written.resource;
    let lenient = observe(written, strict.stored.clone(), Leniency::Survivors);
    let origin = match resource.memory().is_imported() {
        true => "from before the import",
        false => "from an earlier write or an import",
    };
    let [shown, accepted] = [&strict, &lenient]
        .map(|one| as_refreshed(resource.declaration, written.content.plan, one));
    let [before, after] = [&strict, &lenient].map(|one| &one.compared.similar);
    let has_own_warning = |name| (after.iter()).any(|one| one.is_in(name) && !before.contains(one));
    let attributes = resource.declaration.attributes.iter().filter(|one| {
        member(&shown, one.name) != member(&accepted, one.name)
            && !one.may_be_similar()
            && !has_own_warning(one.name)
    });
    for attribute in attributes {
        diagnostics.warning(
            "The API keeps values that are not configured",
            format!(
                "`{}` has values {origin} that the API does not remove. The \
                 provider now treats them as set by the server, and plans do not show them. \
                 No action is needed.",
                attribute.name
            ),
        );
    }
    lenient
}

/// Compares `stored` with the plan.
fn observe(written: Written<'_>, mut stored: Value, leniency: Leniency) -> Observed {
    let resource = written.resource;
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let [config, prior, plan] = written.objects();
    match declaration.binding.read {
        Some(_) => identity::keep_identity(declaration, &mut stored, written.known),
        None => fill(&mut stored, &wire::identity(declaration), written.known),
    }
    for earlier in [written.known, prior] {
        let earlier = members::list::without_removed_members(declaration, plan, earlier);
        let earlier = removal::without_removed(attributes, &resource.memory(), plan, &earlier);
        keep_secrets(attributes, &earlier, &mut stored);
    }
    // A removed element that the server has kept is not one of others.
    shared_collections::take_foreign(declaration, &[plan, prior], &mut stored);
    let values = [config, plan, prior, &stored];
    let carried = verify::carried_by(written);
    let compared = compare_write(attributes, &resource.memory(), values, &carried, leniency);
    Observed { stored, compared }
}

/// The state that a refresh would produce from `observed`, with the server's known rewrites undone.
pub(crate) fn as_refreshed(
    declaration: &'static Resource,
    plan: &Value,
    observed: &Observed,
) -> Value {
    let (attributes, learned) = (declaration.attributes, &observed.compared.learned);
    compare_read(attributes, learned, plan, &observed.stored)
}

/// The removed arguments that still have their value, although the plan expected the server to reset them.
fn not_reset(written: Written<'_>, observed: &Observed) -> Vec<Difference> {
    let declaration = written.resource.declaration;
    let content = written.content;
    let plan = written.decision.with_removals(content.plan);
    if plan == *content.plan {
        return Vec::new();
    }
    let after = as_refreshed(declaration, content.plan, observed);
    let attributes = declaration.attributes;
    let mut kept = compare(attributes, &plan, &after, Against::Plan).differences;
    let theirs = written.exchange.concurrent_changes().state().clone();
    let as_before = refreshed(written.resource, content.prior, observed.stored.clone());
    kept.retain(|difference| {
        let stored = after.get(&difference.path);
        let members = || {
            observations::chain(declaration, &difference.path)
                .pop()
                .map_or(&[][..], |attribute| attribute.kind.members())
        };
        let is_kept = |before: &Value| {
            let before = before.get(&difference.path);
            stored == before
                || as_before.get(&difference.path) == before
                || stored
                    .zip(before)
                    .is_some_and(|pair| is_half_cleared(pair) || is_completed(pair))
        };
        content
            .plan
            .get(&difference.path)
            .is_some_and(Value::is_unknown)
            && (is_kept(content.prior) || !theirs.is_null() && is_kept(&theirs))
            && !stored.is_some_and(|stored| is_zero(stored) || has_defaults(members(), stored))
    });
    kept
}

/// Whether each member of an object is empty or has its default.
fn has_defaults(members: &[Attribute], object: &Value) -> bool {
    let mut values = members.iter().map(|one| (one, member(object, one.name)));
    !members.is_empty()
        && object.as_object().is_some()
        && values.all(|(one, value)| is_zero(value) || one.server_default().as_ref() == Some(value))
}

/// Whether the server cleared an object as far as it can: only numbers, which have no empty value, are unchanged.
fn is_half_cleared((stored, prior): (&Value, &Value)) -> bool {
    stored.as_object().is_some_and(|members| {
        members.iter().all(|(name, one)| {
            is_zero(one) || matches!(one, Value::Number(_)) && one == member(prior, name)
        })
    })
}

/// Whether an object still has all its prior members. It may have more: the state hides those that the server fills in.
fn is_completed((stored, prior): (&Value, &Value)) -> bool {
    let is_kept = |(name, one): (&String, &Value)| one.is_null() || one == member(stored, name);
    !is_zero(prior) && prior.as_object().is_some_and(|all| all.iter().all(is_kept))
}

/// The plan, with prior values in place of unknown ones.
pub(crate) fn plan_or_prior(
    attributes: &'static [Attribute],
    plan: &Value,
    prior: &Value,
) -> Value {
    let mut state = plan.clone();
    fill_unknown(&mut state, prior);
    let stored = state.clone();
    compare(attributes, &state, &stored, Against::Plan).value
}

pub(crate) fn fill_unknown(object: &mut Value, known: &Value) {
    for (name, member) in object.as_object_mut().into_iter().flatten() {
        let value = known.attribute(name).unwrap_or(&Value::Null);
        if member.is_unknown() && !value.is_null() {
            *member = value.clone();
        }
    }
}

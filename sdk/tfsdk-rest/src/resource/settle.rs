//! Turns the object on the server into the state, as the last step of a create, an update or a read. After a write, it
//! compares the object with the plan, sends one more update (a *repair*) if values are missing, and warns of the
//! remaining differences. How the server rewrote values is saved in the *memory*, a part of the private state.

use super::RestResource;
use super::update::Round;
use crate::convergence::findings::{Finding, Mismatch};
use crate::convergence::{
    Against, Compared, Difference, Leniency, Memory, compare, compare_read, compare_write,
    keep_secrets, observations, removal, replace_lowered, restore_filled, substitutes,
};
use crate::declaration::{Attribute, When};
use crate::exchange::Exchange;
use crate::failure::paragraph;
use crate::value::{Resemblance, declared, fill, is_zero, member, put};
use crate::wire::request::{Content, Decision, Phase};
use std::collections::BTreeSet;
use std::sync::Arc;
use tfsdk::{Diagnostics, Value};

pub(super) const UNTIL_RESPELLED: &str = "Plans show no diff for this pair, but warn until you configure the API's \
    value or another that it keeps.";

/// An accepted create or update.
#[derive(Clone, Copy)]
pub(super) struct Written<'a> {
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
    fn objects(self) -> [&'a Value; 3] {
        [self.content.config, self.content.prior, self.content.plan]
    }
}

pub(super) struct Observed {
    /// The object as the server returns it.
    pub stored: Value,
    pub compared: Compared,
}

/// An attribute and the value that the server kept, although a repair sent another.
pub(super) type Enforced = (&'static str, Value);

/// The result of a write, after its repairs.
pub(super) struct Settled {
    pub state: Value,
    pub enforced: Vec<Enforced>,
    /// Whether a repair has failed to remove values that no plan would show if the state lacked them.
    pub has_leftovers: bool,
}

impl RestResource {
    /// The memory that the last completed write has saved.
    pub(super) fn memory(&self) -> Arc<Memory> {
        self.private.get().memory.clone()
    }

    /// The plan, with the values of `known` for the unknown attributes that no read returns.
    pub(super) fn with_known_unreturned(&self, plan: &Value, known: &Value) -> Value {
        let mut plan = plan.clone();
        for attribute in self.declaration.attributes.iter().filter(|a| !a.returned) {
            let is_unknown = member(&plan, attribute.name).is_unknown();
            if let Some(value) = known.attribute(attribute.name).filter(|_| is_unknown) {
                put(&mut plan, attribute.name, value.clone());
            }
        }
        plan
    }

    /// The state after a read.
    pub(super) fn refreshed(&self, prior: &Value, stored: Value) -> Value {
        let stored = self.managed_part(prior, stored);
        compare_read(self.declaration.attributes, &self.memory(), prior, &stored)
    }

    /// `stored` with the secrets that were returned only once, and without the elements that are not Terraform's.
    pub(super) fn managed_part(&self, prior: &Value, mut stored: Value) -> Value {
        keep_secrets(self.declaration.attributes, prior, &mut stored);
        self.take_foreign(&[prior], &mut stored);
        stored
    }

    /// Returns the state after a write, and the values that the server enforced. Repairs the object once if it is not
    /// as planned, warns of what still differs, and saves the findings and the new memory in the private state.
    pub(super) async fn settle(
        &self,
        mut written: Written<'_>,
        stored: Value,
        diagnostics: &mut Diagnostics,
    ) -> Settled {
        self.note_lost_foreign(written, &stored);
        let mut observed = self.observe_in_any_order(written, stored).await;
        let (mut was_blanked, mut was_refused, mut enforced) = (false, false, Vec::new());
        let mut has_leftovers = false;
        // The addresses of the values that have had a warning.
        let mut named = BTreeSet::new();
        let update = self.declaration.binding.update.iter();
        for operation in update.chain(self.follow_ups(When::Update)) {
            if written.exchange.ledger().check_waits().is_err() {
                break;
            }
            let mut next = self.plan_repair(written, &observed, operation, Round::First);
            let mut is_second = false;
            while let Some(repair) = next.take() {
                let mut stored = match Box::pin(self.repair(written, &repair)).await {
                    Ok(stored) => stored,
                    Err(failure) => {
                        if written.exchange.ledger().check_waits().is_ok() {
                            repair.report(&failure, diagnostics);
                        }
                        was_refused = true;
                        let mut kept = repair
                            .kept
                            .iter()
                            .filter_map(|name| declared(self.declaration.attributes, name));
                        has_leftovers |= kept.any(|attribute| self.is_shared(attribute));
                        break;
                    }
                };
                keep_secrets(self.declaration.attributes, &observed.stored, &mut stored);
                let lost = repair
                    .lost
                    .iter()
                    .map(|name| (*name, member(&stored, name).clone()));
                enforced
                    .extend(lost.filter(|(name, value)| value == member(&observed.stored, name)));
                observed = self.observe_in_any_order(written, stored).await;
                was_blanked |= repair.proves_resets();
                repair.warn_of_doubtful(diagnostics);
                named.extend(repair.doubtful.iter().map(ToString::to_string));
                if repair.may_need_nulls && !std::mem::replace(&mut is_second, true) {
                    next = self.plan_repair(written, &observed, operation, Round::Second);
                }
            }
        }
        // One refused repair does not show that the server insists on a value.
        let is_unproven =
            was_refused && self.memory().has_unknown_origins() && !self.memory().has_missed_write();
        if is_unproven {
            observed.compared.learned.mark_missed_write();
        } else if self.memory().has_unknown_origins() {
            observed = self.accept_survivors(written, observed, diagnostics);
        }
        if !is_unproven && self.may_be_stale(written, &observed) {
            written.may_be_stale = true;
            observed = self.observe(written, observed.stored, Leniency::Survivors);
        }
        if was_blanked {
            observed.compared.learned.mark_blanks_omitted();
        }
        named.extend(self.warn_of_lowered(written, &observed, diagnostics));
        self.warn_of_unplanned(written, &observed, named, diagnostics);
        self.record_substitutes(written, &mut observed);
        self.note_omitted(written, &observed.compared.differences, &observed.stored);
        let not_reset = self.not_reset(written, &observed);
        let Compared {
            value,
            differences,
            similar,
            learned,
        } = observed.compared;
        let differences = differences.iter().chain(&not_reset).chain(&similar);
        let findings: Vec<_> = differences
            .map(|difference| self.warn(written, difference, diagnostics))
            .collect();
        let mut record = self.private.get();
        record.findings = findings;
        record.memory = learned.into();
        Settled {
            state: value,
            enforced,
            has_leftovers,
        }
    }

    async fn observe_in_any_order(&self, written: Written<'_>, stored: Value) -> Observed {
        let observed = self.observe(written, stored, Leniency::Usual);
        let is_shuffled = !observed.compared.differences.is_empty()
            && Box::pin(self.shuffles(written, &observed)).await;
        match is_shuffled {
            true => self.observe(written, observed.stored, Leniency::Usual),
            false => observed,
        }
    }

    /// Whether a list differs from the plan because the server shuffles it.
    async fn shuffles(&self, written: Written<'_>, observed: &Observed) -> bool {
        let (prior, stored) = (written.content.prior, &observed.stored);
        let read = compare_read(self.declaration.attributes, &self.memory(), prior, stored);
        let search = self.finds_shuffled(written.exchange, written.known, [prior, &read, stored]);
        !prior.is_null() && search.await
    }

    /// Warns of the flags that the server had filled in and has now lowered. The state hides them, so they are no
    /// difference from the plan. Returns their addresses.
    fn warn_of_lowered(
        &self,
        written: Written<'_>,
        observed: &Observed,
        diagnostics: &mut Diagnostics,
    ) -> BTreeSet<String> {
        let (attributes, content) = (self.declaration.attributes, written.content);
        let (write, memory) = ((content, &observed.stored), self.memory());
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
    fn record_substitutes(&self, written: Written<'_>, observed: &mut Observed) {
        if observed.compared.differences.is_empty() {
            return;
        }
        let (state, earlier) = (&observed.compared.value, self.memory());
        let earlier = Some(&*earlier).filter(|_| written.content.phase == Phase::Update);
        let objects = [state, &self.as_refreshed(state, observed), &observed.stored];
        let learned = &mut observed.compared.learned;
        substitutes::record(self.declaration.attributes, earlier, objects, learned);
    }

    /// Compares again, accepting values that the write could not remove if the server may have set them. Warns once.
    fn accept_survivors(
        &self,
        written: Written<'_>,
        strict: Observed,
        diagnostics: &mut Diagnostics,
    ) -> Observed {
        let lenient = self.observe(written, strict.stored.clone(), Leniency::Survivors);
        let origin = match self.memory().is_imported() {
            true => "from before the import",
            false => "from an earlier write or an import",
        };
        let [shown, accepted] =
            [&strict, &lenient].map(|one| self.as_refreshed(written.content.plan, one));
        let [before, after] = [&strict, &lenient].map(|one| &one.compared.similar);
        let has_own_warning =
            |name| (after.iter()).any(|one| one.is_in(name) && !before.contains(one));
        let attributes = self.declaration.attributes.iter().filter(|one| {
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
    fn observe(&self, written: Written<'_>, mut stored: Value, leniency: Leniency) -> Observed {
        let attributes = self.declaration.attributes;
        let [config, prior, plan] = written.objects();
        match self.declaration.binding.read {
            Some(_) => self.keep_identity(&mut stored, written.known),
            None => fill(&mut stored, &self.identity(), written.known),
        }
        for earlier in [written.known, prior] {
            let earlier = self.without_removed_members(plan, earlier);
            let earlier = removal::without_removed(attributes, &self.memory(), plan, &earlier);
            keep_secrets(attributes, &earlier, &mut stored);
        }
        // A removed element that the server has kept is not one of others.
        self.take_foreign(&[plan, prior], &mut stored);
        let values = [config, plan, prior, &stored];
        let carried = self.carried_by(written);
        let compared = compare_write(attributes, &self.memory(), values, &carried, leniency);
        Observed { stored, compared }
    }

    /// The state that a refresh would produce from `observed`, with the server's known rewrites undone.
    pub(super) fn as_refreshed(&self, plan: &Value, observed: &Observed) -> Value {
        let (attributes, learned) = (self.declaration.attributes, &observed.compared.learned);
        compare_read(attributes, learned, plan, &observed.stored)
    }

    /// The removed arguments that still have their value, although the plan expected the server to reset them.
    fn not_reset(&self, written: Written<'_>, observed: &Observed) -> Vec<Difference> {
        let content = written.content;
        let plan = written.decision.with_removals(content.plan);
        if plan == *content.plan {
            return Vec::new();
        }
        let refreshed = self.as_refreshed(content.plan, observed);
        let attributes = self.declaration.attributes;
        let mut kept = compare(attributes, &plan, &refreshed, Against::Plan).differences;
        let theirs = written.exchange.concurrent_changes().state().clone();
        let as_before = self.refreshed(content.prior, observed.stored.clone());
        kept.retain(|difference| {
            let stored = refreshed.get(&difference.path);
            let members = || {
                observations::chain(self.declaration, &difference.path)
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

    /// Emits the warning for one difference between the plan and the stored object.
    fn warn(
        &self,
        written: Written<'_>,
        difference: &Difference,
        diagnostics: &mut Diagnostics,
    ) -> Finding {
        let (exchange, path) = (written.exchange, &difference.path);
        let objects @ [_, _, plan] = written.objects();
        let address = observations::address(self.declaration, path);
        if let Some(misfit) = exchange.unreadable(path) {
            // The API has a value, and only the provider reads it as null.
            exchange.warn_of(&misfit, plan, diagnostics);
            let observation = exchange.observation_of(&misfit, plan);
            return Finding::new(address, difference.mismatch, observation.as_ref());
        }
        let observation = exchange.case(self.declaration, path, objects, |case| {
            case.of_difference(difference)
        });
        let [planned, returned] = match &difference.values {
            Some((planned, returned)) => exchange
                .shown_pair([planned, returned])
                .map(|one| one.to_string()),
            None => ["(sensitive value)"; 2].map(str::to_owned),
        };
        let [config, prior, plan] = objects.map(|object| {
            object
                .get(path)
                .filter(|value| !value.is_null() && !value.is_unknown())
        });
        let is_similar = difference.mismatch == Mismatch::Similar;
        let is_removed = prior.is_some() && plan.is_none();
        let chain = observations::chain(self.declaration, path);
        let ledger = exchange.ledger().clone();
        let is_sent = ledger.accepted().any(|entry| self.had(entry, &chain))
            || ledger
                .edited_collections()
                .any(|name| difference.is_in(name));
        let theirs = exchange.concurrent_changes().unconfigured().cloned();
        let is_kept_for_others = !is_similar
            && prior.is_some()
            && plan == prior
            && theirs.is_some_and(|theirs| theirs.has_changed(path));
        let (summary, cause) = match (is_similar, is_removed || is_sent) {
            _ if is_kept_for_others => (
                "The API has a value that was not planned",
                " The read before the update showed that someone else has changed it since the plan.",
            ),
            (true, _) => (
                "The API stored a similar value",
                " The provider cannot prove that both mean the same.",
            ),
            (_, true) => ("The API did not store a value as planned", ""),
            (_, false) => (
                "The API has a value that was not planned",
                " The request did not include the value, so the API or someone else has set it.",
            ),
        };
        // The plan may have shown a removed value as known after apply.
        let contrast = match config.is_none() && is_removed {
            true => {
                format!("was removed from the configuration, but the API returns {returned}")
            }
            false => describe_contrast(&planned, &returned),
        };
        let action = match (config, is_removed) {
            _ if difference.resemblance == Resemblance::Similar => UNTIL_RESPELLED,
            _ if difference.resemblance == Resemblance::Extended => {
                "The next plan shows the added elements. Configure them, or apply that plan to remove them."
            }
            _ if is_similar => {
                "Plans show no diff for this pair, and this warning is not repeated. If the meaning differs, configure \
                 a value that the API keeps."
            }
            (Some(_), _) if !is_kept_for_others => {
                "If the next plan shows a diff, configure a value that the API keeps."
            }
            (Some(_), _) => "Apply again to restore the configured value.",
            (None, true) => {
                "If the next plan shows a diff, configure the API's value, or clear it \
                 outside Terraform."
            }
            _ => "Run `terraform apply -refresh-only` to record the API's value.",
        };
        let detail = format!(
            "`{}` {contrast}.{cause} {action}{}",
            exchange.shown_text(&path.to_string()),
            paragraph(self.declaration.type_name, observation.as_ref())
        );
        diagnostics.attribute_warning(path.clone(), summary, detail);
        Finding::new(address, difference.mismatch, observation.as_ref())
    }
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

/// Completes a sentence about an attribute. Responses often omit what is decoded as null.
fn describe_contrast(planned: &str, returned: &str) -> String {
    match (planned, returned) {
        (_, "null") => format!("was planned as {planned}, but the API returns no value for it"),
        _ => format!("was planned as {planned}, but the API returns {returned}"),
    }
}

/// The plan, with prior values in place of unknown ones.
pub(super) fn plan_or_prior(
    attributes: &'static [Attribute],
    plan: &Value,
    prior: &Value,
) -> Value {
    let mut state = plan.clone();
    fill_unknown(&mut state, prior);
    let stored = state.clone();
    compare(attributes, &state, &stored, Against::Plan).value
}

pub(super) fn fill_unknown(object: &mut Value, known: &Value) {
    for (name, member) in object.as_object_mut().into_iter().flatten() {
        let value = known.attribute(name).unwrap_or(&Value::Null);
        if member.is_unknown() && !value.is_null() {
            *member = value.clone();
        }
    }
}

//! Plans and sends one more request (a *repair*) when a write has dropped or reset values, or kept removed ones. The
//! *memory* is what earlier writes have recorded about the server's behaviour.

use super::send::LastResort;
use crate::convergence::findings::Mismatch;
use crate::convergence::plan::{follow_server, is_default};
use crate::convergence::removal::null_members;
use crate::convergence::{Against, Theirs, compare, own_part, replace_lowered, restore_blanked};
use crate::declaration::{Attribute, Body, Kind, Operation, Presence, Step};
use crate::exchange::{Accepted, Exchange, check_types};
use crate::failure::Failure;
use crate::resource::settle::{Observed, Written};
use crate::resource::{RestResource, write::Write};
use crate::value::{at, changed, elements, is_zero, member, put, put_into};
use crate::wire::request::kept::is_subset;
use crate::wire::request::{
    Decision, Phase, View, carries, explicit_null, is_merge_patch, kind, may_be_merged, with_nulls,
};
use crate::wire::response::Decoded;
use tfsdk::{Diagnostics, Value};

/// A further request that sends only the values that the write has not achieved.
pub(in crate::resource) struct Repair {
    update: &'static Operation,
    decision: Decision,
    /// Attributes with removed values that the server kept.
    pub kept: Vec<&'static str>,
    /// Attributes with planned values that the server does not have.
    pub lost: Vec<&'static str>,
    /// Whether the server blanked values because the update left them out.
    pub was_blanked: bool,
    /// Whether a server that merges would need yet another request, with null for the removed keys.
    pub may_need_nulls: bool,
}

impl RestResource {
    /// Builds the repair by `update`; `None` if the object is as planned, or if the repair would only repeat a request.
    /// A repair that `is_second` only clears removed keys.
    pub(in crate::resource) fn plan_repair(
        &self,
        written: Written<'_>,
        observed: &Observed,
        (update, is_second): (&'static Operation, bool),
    ) -> Option<Repair> {
        let (binding, attributes) = (self.declaration.binding, self.declaration.attributes);
        let (content, memory) = (written.content, self.memory());
        // With no differences and an empty memory, the server had no values of its own to keep or blank.
        let followers = self.followers(&memory, content);
        let left_out = Vec::from_iter(followers.names());
        let is_as_planned =
            observed.compared.differences.is_empty() && !memory.has_values() && left_out.is_empty();
        if is_as_planned
            || update.told.is_some()
            || binding.element.is_some()
            || binding.read.is_none()
        {
            return None;
        }
        let refreshed = self.as_refreshed(content.plan, observed);
        let decided = written.decision.with_removals(content.plan);
        let planned = compare(attributes, &decided, &refreshed, Against::Plan);
        let mut target = planned.value;
        // Only a plan that shows them may remove the elements that the server has added.
        for attribute in attributes
            .iter()
            .filter(|attribute| observed.compared.learned.has_additions(attribute))
        {
            put(
                &mut target,
                attribute.name,
                member(&refreshed, attribute.name).clone(),
            );
        }
        follow_server(attributes, [content.config, &refreshed], &mut target);
        let write = (content, &observed.stored);
        replace_lowered(attributes, write, &Value::Bool(false), &mut target);
        let mut restored = target.clone();
        let objects = [content.prior, &observed.stored];
        restore_blanked(attributes, &memory, objects, &mut restored);
        replace_lowered(attributes, write, &Value::Null, &mut restored);
        followers.restore_blanked(&mut restored);
        if planned.differences.is_empty()
            && observed.compared.differences.is_empty()
            && restored == target
        {
            return None;
        }
        let differences = compare(attributes, &target, &refreshed, Against::Plan).differences;
        self.note_lost(written.exchange, &differences);
        let removal = self.removal(update, &memory, content.prior);
        let mut wanted = restored.clone();
        // Null for a shared map would also remove the keys of others.
        for (name, _) in self.shared_in(update, written.decision) {
            let is_map =
                binding.owns_listed.contains(&name) && at(&refreshed, name).as_map().is_some();
            if is_map && at(&wanted, name).is_null() && !at(content.prior, name).is_null() {
                let empty = Value::Map(Default::default());
                put_into(attributes, &mut wanted, name, empty);
            }
        }
        let plan = removal.second(&wanted, &refreshed);
        let first = if is_second {
            plan.clone()
        } else {
            removal.first(&wanted)
        };
        let mut drifted =
            self.changed_by_others(written, [&target, &refreshed], restored != target);
        if View::of(update) == View::Merge && content.phase == Phase::Update {
            // A merge patch lacks the unchanged members of a changed object too.
            let unsent = differences.iter().filter(|difference| {
                difference.mismatch == Mismatch::Changed
                    && content.plan.get(&difference.path) == content.prior.get(&difference.path)
            });
            for difference in unsent {
                let names = attributes.iter().map(|attribute| attribute.name);
                drifted.extend(names.filter(|name| difference.is_in(name)));
            }
        }
        let mut repair = Repair {
            update,
            decision: written.decision.keeping(plan),
            kept: Vec::new(),
            lost: Vec::new(),
            was_blanked: false,
            may_need_nulls: false,
        };
        let mut prior = content.prior.clone();
        own_part(attributes, &memory, content.plan, &mut prior);
        for attribute in attributes
            .iter()
            .filter(|attribute| !attribute.replaces && carries(update, attribute, Phase::Update))
        {
            let name = attribute.name;
            // A refresh hides the members of a subset that the plan lacks.
            let stored = match is_subset(attribute) || attribute.kind.has(is_subset) {
                true => &observed.stored,
                false => &refreshed,
            };
            let values = [&first, &prior, stored].map(|object| member(object, name));
            repair.clear_again(attribute, values);
            let has = |mismatch| {
                differences
                    .iter()
                    .any(|difference| difference.is_in(name) && difference.mismatch == mismatch)
            };
            let is_blank =
                has(Mismatch::Missing) || member(&restored, name) != member(&target, name);
            if (is_blank || has(Mismatch::Changed))
                && !drifted.contains(&name)
                && !is_second
                && (self.can_send_more(written, update) || is_blank && left_out.contains(&name))
            {
                repair.lost.push(name);
                let [new, old] = [content.plan, content.prior].map(|object| member(object, name));
                repair.was_blanked |=
                    is_blank && written.exchange.is_main(update) && !changed(attribute, new, old);
            }
        }
        if repair.was_blanked {
            self.undo_resets(written, &mut repair.decision);
        }
        let learned = &observed.compared.learned;
        repair.decision.keep_filled(learned, &target);
        if !repair.lost.is_empty() || memory.blanks_omitted() {
            let blanks = repair.was_blanked || memory.blanks_omitted();
            let mut resent = self.attributes_to_resend(repair.decision.content(), blanks);
            let spared = attributes
                .iter()
                .filter(|attribute| self.needs_no_secret(written, attribute, blanks));
            for attribute in spared {
                resent.retain(|name| *name != attribute.name);
            }
            for name in resent
                .iter()
                .chain(&repair.lost)
                .filter(|name| !repair.kept.contains(name) && !drifted.contains(name))
            {
                repair.decision.resend(name);
            }
        }
        // The first request could not show whether the server blanks its own values when they are left out.
        if content.phase == Phase::Update && may_be_merged(update) {
            for name in self.attributes_to_resend(repair.decision.content(), false) {
                if !repair.kept.contains(&name)
                    && member(content.plan, name) != member(content.prior, name)
                {
                    repair.decision.resend(name);
                }
            }
        }
        (!repair.kept.is_empty() || !repair.lost.is_empty()).then_some(repair)
    }

    /// Adds to `repair` the unconfigured values that the plan keeps but the server reset because they were omitted.
    /// A lowered flag stays lowered.
    fn undo_resets(&self, written: Written<'_>, repair: &mut Decision) {
        let (carried, content) = (self.carried_by(written), written.content);
        for attribute in self.declaration.attributes {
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

    /// The attributes that someone else has changed since the plan, so that a repair must not overwrite them: those that a
    /// read before the update has found changed, and those that it omitted and that differ now, unless they look reset.
    fn changed_by_others(
        &self,
        written: Written<'_>,
        [target, refreshed]: [&Value; 2],
        has_lost_filled: bool,
    ) -> Vec<&'static str> {
        let (carried, memory) = (self.carried_by(written), self.memory());
        let theirs = written
            .exchange
            .concurrent_changes()
            .unconfigured()
            .cloned();
        let mut names = Vec::from_iter(theirs.iter().flat_map(Theirs::names));
        if has_lost_filled || memory.blanks_omitted() {
            return names;
        }
        let attributes = self.declaration.attributes.iter();
        let omitted = attributes.filter(|one| one.is_argument() && !carried.has(one.name));
        let (differing, unchanged): (Vec<&Attribute>, Vec<&Attribute>) = omitted
            .partition(|one| changed(one, member(refreshed, one.name), member(target, one.name)));
        let is_configured = |one: &Attribute| !member(written.content.config, one.name).is_null();
        let is_default = |one: &Attribute| is_default(one, &memory, member(refreshed, one.name));
        // A server that resets omitted values resets them all, so one that remains shows that it does not.
        let has_survivor = unchanged.iter().any(|one| {
            let is_resettable = one.presence != Presence::Required && !one.replaces && one.returned;
            is_resettable && is_configured(one) && !is_default(one)
        });
        let update = self.declaration.binding.update.iter();
        let keeps_by_standard = update.clone().any(is_merge_patch)
            || update.clone().any(|one| kind(one) == Body::JsonPatch);
        // An undocumented default looks like a change of others, until the previous update has also changed a value.
        let findings = self.private.get().findings.clone();
        let is_recurring = findings.iter().any(|one| one.mismatch == Mismatch::Changed);
        // Some servers reset just one list, to an undocumented default element or to fewer than it had.
        let has_lost_elements = |one: &Attribute| {
            let stored = elements(member(refreshed, one.name));
            let planned = elements(member(target, one.name));
            let is_short = stored.len() < planned.len().max(2);
            is_short && planned.iter().any(|element| !stored.contains(element))
        };
        let looks_reset = |one: &Attribute| {
            if keeps_by_standard {
                return is_default(one) && !has_survivor;
            }
            let is_own = is_configured(one) && !written.decision.is_ignored(one.name);
            is_default(one) || is_own && (is_recurring || has_lost_elements(one))
        };
        let resets_all = !has_survivor && differing.iter().any(|one| looks_reset(one));
        let others = differing
            .iter()
            .filter(|one| !resets_all && !looks_reset(one));
        names.extend(others.map(|one| one.name));
        names
    }

    /// Whether `update` with all values differs from the requests that were sent. A follow-up request may be an action,
    /// so it only puts back what a main one with a whole body has reset.
    fn can_send_more(&self, written: Written<'_>, update: &Operation) -> bool {
        let ledger = written.exchange.ledger();
        let first = ledger.accepted().next();
        let first = first.map_or(update, |entry| entry.operation);
        match (written.content.phase, written.exchange.is_main(update)) {
            (Phase::Create, true) => (first.method, first.path) != (update.method, update.path),
            (Phase::Update, true) => kind(update) == Body::Changed,
            (Phase::Update, false) => {
                !ledger.has_accepted(update) && View::of(first) == View::Whole
            }
            (Phase::Create, false) => false,
        }
    }

    /// Sends the repair, and returns the object after it.
    pub(in crate::resource) async fn repair(
        &self,
        written: Written<'_>,
        repair: &Repair,
    ) -> Result<Value, Failure> {
        let (attributes, exchange, known) =
            (self.declaration.attributes, written.exchange, written.known);
        let content = repair.decision.content();
        let wanted = written.decision.with_removals(written.content.plan);
        let mut thorough = content.plan.clone();
        null_members(attributes, [content.prior, &wanted], &mut thorough);
        let mut ways = Vec::new();
        if thorough != *content.plan {
            ways.push(repair.decision.clearing(thorough));
        }
        ways.push(repair.decision.clone());
        ways.extend(repair.without_nulls());
        let write = Write::new(exchange, repair.update, known, &repair.decision);
        let reply = self.send_attempts(write, &ways, LastResort::GiveUp).await?;
        let found = self
            .read_rewritten(exchange, &reply.accepted_write()?, known)
            .await?;
        Ok(found.value)
    }

    /// Waits for an accepted repeat of the update, and reads the object.
    pub(super) async fn read_rewritten(
        &self,
        exchange: &Exchange<'_>,
        accepted: &Accepted,
        known: &Value,
    ) -> Result<Decoded, Failure> {
        let underway = self.underway(Step::Update, exchange, accepted, known);
        let waited = self.wait(exchange, &underway, known, known).await;
        waited.map_err(|error| error.failure())?;
        let found = self.fetch(exchange, known).await?;
        let found =
            found.ok_or_else(|| Failure::new("The object was not found after the update."))?;
        let found = self.read_until_stable(exchange, known, found).await?;
        check_types(exchange, &found).map(|()| found)
    }
}

impl Repair {
    /// Adds `attribute` to the repair if the server kept removed values, and another way than `first` may clear them.
    fn clear_again(&mut self, attribute: &Attribute, [first, prior, stored]: [&Value; 3]) {
        let mut value = member(self.decision.content().plan, attribute.name).clone();
        let nulled = with_nulls(&attribute.kind, [&value, prior, stored]);
        // A server that replaces values would store the nulls, so it must first have kept the keys without them.
        if View::of(self.update) != View::Merge && nulled != value {
            match value == *first {
                true => value = nulled,
                false => self.may_need_nulls = true,
            }
        }
        if value != *first {
            self.decision.clear(attribute.name, value);
            self.decision.assume(attribute.name, prior.clone());
            self.kept.push(attribute.name);
        }
    }

    /// The repair without its explicit nulls, which servers often reject, if it has other values to send too.
    fn without_nulls(&self) -> Option<Decision> {
        let content = self.decision.content();
        let (nulls, others): (Vec<&str>, Vec<&str>) = self
            .kept
            .iter()
            .partition(|name| member(content.plan, name) == &explicit_null());
        let mut decision = self.decision.clone();
        for name in &nulls {
            decision.clear(name, member(content.prior, name).clone());
        }
        (!nulls.is_empty() && others.len() + self.lost.len() > 0).then_some(decision)
    }

    /// The first write has succeeded, so a failed repair is a warning.
    pub(in crate::resource) fn report(&self, failure: &Failure, diagnostics: &mut Diagnostics) {
        let failure = failure.cause();
        match self.kept.as_slice() {
            [] => diagnostics.warning(
                "The API did not store all values",
                format!("`{}` differed from the plan, and a follow-up update failed: \
                     {failure}\n\nRun `terraform plan` to see the remaining changes, and apply \
                     again.", self.lost.join("`, `")),
            ),
            kept => diagnostics.warning(
                "The API kept removed keys",
                format!(
                    "The API kept values that were removed from `{}`, and clearing them failed: {failure}\n\n\
                     Add them to the configuration, or remove them outside Terraform.",
                    kept.join("`, `")
                ),
            ),
        };
    }
}

//! Completes the state after an update that failed although a request may have been applied. The server then has the
//! planned or the prior value, and where no refresh can tell, the state must lead the next apply to the configured one.

use crate::convergence::{forget_unread, mark_configured, unite_subsets};
use crate::exchange::ledger::{Entry, Ledger, Outcome};
use crate::resource::RestResource;
use crate::resource::settle::plan_or_prior;
use crate::value::{at, collection, elements, member, put};
use crate::wire::request::{Content, Decision, address};
use std::sync::Arc;
use tfsdk::Value;

impl RestResource {
    /// Adds to `state` what the `ledger` of the failed update has done, or may have done.
    pub(super) fn record_doubts(
        &self,
        ledger: &Ledger,
        (content, decision): (Content<'_>, &Decision),
        state: &mut Value,
    ) {
        let (attributes, plan, prior) = (self.declaration.attributes, content.plan, content.prior);
        self.keep_added_elements(ledger, state);
        let mut sent = Vec::from_iter(ledger.entries().iter().flat_map(Entry::names));
        if sent.is_empty() {
            return;
        }
        let planned = plan_or_prior(attributes, plan, prior);
        for name in self.stored_by_batches(ledger) {
            put(state, name, member(&planned, name).clone());
        }
        self.note_unconfirmed(ledger, decision, [&planned, state]);
        let only_sent =
            |object| Value::object(sent.iter().map(|name| (*name, at(object, name).clone())));
        // If the argument is removed again, the next plan must return it to the server's choice.
        let memory = &mut self.memory();
        mark_configured(
            attributes,
            [&only_sent(content.config), prior],
            Arc::make_mut(memory),
        );
        self.private.get().memory = memory.clone();
        // A read takes whatever the state lacks for others'.
        for other in [prior, &only_sent(&planned)] {
            unite_subsets(attributes, other, state);
            self.unite_shared(other, state);
        }
        for (secret, version) in self.declaration.binding.versions {
            if at(prior, version) != at(plan, version) {
                self.private.get().write_only.remove(*secret);
                sent.extend(sent.contains(secret).then_some(version));
            }
        }
        sent.retain(|name| !self.identity().contains(name));
        forget_unread(attributes, &sent, plan, state);
    }

    /// Adds the elements that requests of their own may have added to a shared set. A refresh would take them for others'.
    fn keep_added_elements(&self, ledger: &Ledger, state: &mut Value) {
        for (set, element) in ledger.added_elements() {
            let mut all = elements(member(state, set.name)).to_vec();
            if self.is_shared(set) && !all.contains(element) {
                all.push(element.clone());
                put(state, set.name, collection(&set.kind, all));
            }
        }
    }

    /// The attributes that the accepted requests of an update have changed, if that needs several (`maxProperties`).
    pub(super) fn stored_by_batches(&self, ledger: &Ledger) -> Vec<&'static str> {
        let (Some(update), Some(_)) = (
            &self.declaration.binding.update,
            self.options.max_properties,
        ) else {
            return Vec::new();
        };
        let batches = ledger
            .accepted()
            .filter(|one| one.is_of(update) && one.has_more);
        let changes = batches.flat_map(|batch| {
            let changes = batch.decision.changes();
            changes.filter(|one| batch.has(one))
        });
        changes.map(|one| one.name).collect()
    }

    /// Records the changes that no read can show, unless `state` has them as `planned` and the server has accepted them.
    fn note_unconfirmed(
        &self,
        ledger: &Ledger,
        decision: &Decision,
        [planned, state]: [&Value; 2],
    ) {
        decision.walk(&mut |attribute, chain, step| {
            if !step.effect(attribute).is_change() {
                return false;
            }
            let top = chain[0].name;
            let is_open = |entry: &Entry| {
                entry.outcome == Outcome::Doubtful || member(state, top) != member(planned, top)
            };
            let mut entries = ledger.entries().iter();
            let is_hidden = !attribute.returned || attribute.sensitive || attribute.write_only;
            if is_hidden && entries.any(|entry| is_open(entry) && self.had(entry, chain)) {
                self.private.get().unconfirmed.insert(address(chain));
            }
            !is_hidden
        });
    }
}

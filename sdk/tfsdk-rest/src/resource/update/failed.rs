//! Completes the state after an update that failed although a request may have been applied. The server then has the
//! planned or the prior value, and where no refresh can tell, the state must lead the next apply to the configured one.

use crate::convergence::{forget_unread, mark_configured, unite_subsets};
use crate::declaration::Resource;
use crate::exchange::ledger::{Entry, Ledger, Outcome};
use crate::resource::ownership::shared_collections;
use crate::resource::state::settle::plan_or_prior;
use crate::resource::{RestResource, write};
use crate::value::{at, collection, elements, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, address};
use std::sync::Arc;
use tfsdk::Value;

/// Adds to `state` what the `ledger` of the failed update has done, or may have done.
pub(super) fn record_doubts(
    resource: &RestResource,
    ledger: &Ledger,
    (content, decision): (Content<'_>, &Decision),
    state: &mut Value,
) {
    let declaration = resource.declaration;
    let (attributes, plan, prior) = (declaration.attributes, content.plan, content.prior);
    keep_added_elements(declaration, ledger, state);
    let mut sent = Vec::from_iter(ledger.entries().iter().flat_map(Entry::names));
    if sent.is_empty() {
        return;
    }
    let planned = plan_or_prior(attributes, plan, prior);
    for name in stored_by_batches(resource, ledger) {
        put(state, name, member(&planned, name).clone());
    }
    note_unconfirmed(resource, ledger, decision, [&planned, state]);
    let only_sent =
        |object| Value::object(sent.iter().map(|name| (*name, at(object, name).clone())));
    // If the argument is removed again, the next plan must return it to the server's choice.
    let memory = &mut resource.memory();
    mark_configured(
        attributes,
        [&only_sent(content.config), prior],
        Arc::make_mut(memory),
    );
    resource.private.get().memory = memory.clone();
    // A read takes whatever the state lacks for others'.
    for other in [prior, &only_sent(&planned)] {
        unite_subsets(attributes, other, state);
        shared_collections::unite_shared(declaration, other, state);
    }
    for (secret, version) in declaration.binding.versions {
        if at(prior, version) != at(plan, version) {
            resource.private.get().write_only.remove(*secret);
            sent.extend(sent.contains(secret).then_some(version));
        }
    }
    sent.retain(|name| !wire::identity(declaration).contains(name));
    forget_unread(attributes, &sent, plan, state);
}

/// Adds the elements that requests of their own may have added to a shared set. A refresh would take them for others'.
fn keep_added_elements(declaration: &'static Resource, ledger: &Ledger, state: &mut Value) {
    for (set, element) in ledger.added_elements() {
        let mut all = elements(member(state, set.name)).to_vec();
        if shared_collections::is_shared(declaration, set) && !all.contains(element) {
            all.push(element.clone());
            put(state, set.name, collection(&set.kind, all));
        }
    }
}

/// The attributes that the accepted requests of an update have changed, if that needs several (`maxProperties`).
pub(super) fn stored_by_batches(resource: &RestResource, ledger: &Ledger) -> Vec<&'static str> {
    let (Some(update), Some(_)) = (
        &resource.declaration.binding.update,
        resource.options.max_properties,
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
    resource: &RestResource,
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
        if is_hidden
            && entries.any(|entry| is_open(entry) && write::had(resource.declaration, entry, chain))
        {
            resource.private.get().unconfirmed.insert(address(chain));
        }
        !is_hidden
    });
}

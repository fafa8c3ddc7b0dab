//! Warns when a repair, a retry or an expression has sent a secret that the plan did not change. Unless reads show it,
//! nothing proves that the object still had that value: its owner may have rotated it. Also warns when an expression has
//! left one out.

use crate::convergence::findings::Mismatch;
use crate::convergence::{Difference, observations};
use crate::declaration::{Attribute, Kind, Resource};
use crate::exchange::Exchange;
use crate::exchange::ledger::Entry;
use crate::resource::state::settle::Written;
use crate::resource::update::{decide, verify};
use crate::resource::{RestResource, write};
use crate::value::secrets::mask;
use crate::value::{is_empty, member, nothing, places};
use crate::wire::request::{Content, Decision, Phase, SecretValues, View, is_secret};
use crate::wire::response;
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Step, Value};

/// Compares the ledger with the requests that `decision` needs by itself.
pub(crate) fn warn_of_resent_secrets(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    if !Kind::Object(declaration.attributes).has(is_secret) {
        return;
    }
    let reset = exchange.omitted_secrets().take_reset();
    for address in reset {
        let detail = format!(
            "The API has reset values that the update of an element omitted, and no read shows whether `{address}` is \
             among them. Check it in the API."
        );
        diagnostics.warning(erased_summary(&address), detail);
    }
    let ledger = exchange.ledger().clone();
    warn_of_rewritten_secrets(resource, exchange, ledger.entries(), diagnostics);
    let entries = ledger.entries().iter();
    let sent = entries.flat_map(|one| one.decision.secrets_sent_by(one.operation));
    let mut resent = &SecretValues::from_iter(sent) & &decision.unchanged_secrets();
    for operation in decide::update_requests(resource, decision).operations() {
        resent = &resent - &decision.secrets_sent_by(operation);
    }
    if resent.is_empty() {
        return;
    }
    // A refresh would have noticed the rotation of a secret that responses have.
    let returned = last_returned(declaration, exchange);
    let shown = write::decision(declaration, Content::unchanged(&returned));
    let unseen = (&resent - &shown.unchanged_secrets()).into_iter();
    let addresses = BTreeSet::from_iter(unseen.map(|(address, _)| address));
    for address in addresses.difference(ledger.lost()) {
        diagnostics.warning(
            resent_summary(address),
            format!(
                "The plan did not change `{address}`, but the API rejects a partial update or resets what it \
                 omits, so a request had the value that Terraform knows. If someone has rotated the secret outside \
                 Terraform, set it again there."
            ),
        );
    }
}

fn warn_of_rewritten_secrets(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    entries: &[Entry],
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    let (mut added, mut omitted) = (BTreeSet::<&String>::new(), BTreeSet::<&String>::new());
    for entry in entries {
        let rewritten = &entry.decision.rewritten;
        let is_whole = View::of(entry.operation) == View::Whole
            && exchange.is_main(entry.operation)
            && !resource.options.keeps_omitted
            || declaration.binding.element.is_some();
        added.extend(&rewritten.added);
        omitted
            .extend((rewritten.omitted.iter()).filter(|address| is_whole || address.contains('.')));
    }
    let returned = last_returned(declaration, exchange);
    let shown = |address: &str| {
        let chain = places::chain(declaration.attributes, address);
        let mut values = places::values(&chain, &returned);
        values.retain(|value| !is_empty(value));
        values
    };
    let is_mask = |value: &Value| {
        value
            .as_str()
            .is_some_and(|text| mask::stands_in("secret", text))
    };
    added.retain(|address| shown(address).into_iter().all(is_mask));
    omitted.retain(|address| shown(address).is_empty());
    for address in added {
        let detail = format!(
            "The plan did not change `{address}`, but an expression in the provider's mapping put the value that \
             Terraform knows into the request. If someone has rotated the secret outside Terraform, set it again there."
        );
        diagnostics.warning(resent_summary(address), detail);
    }
    for address in omitted {
        let detail = format!(
            "The request replaced the object that has `{address}`, and an expression in the provider's mapping left \
             that value out. Check it in the API."
        );
        diagnostics.warning(erased_summary(address), detail);
    }
}

/// Whether a repair can leave out the secrets in `attribute`, because the update has done so without harm.
/// `was_blanked`: the server has blanked other values that the update omitted.
pub(crate) fn needs_no_secret(
    written: Written<'_>,
    attribute: &Attribute,
    was_blanked: bool,
) -> bool {
    if written.content.phase == Phase::Create
        || !is_secret(attribute) && !attribute.kind.has(is_secret)
        || verify::carried_by(written).has(attribute.name)
    {
        return false;
    }
    let returned = last_returned(written.resource.declaration, written.exchange);
    !was_blanked || is_secret(attribute) && !is_empty(member(&returned, attribute.name))
}

/// Records the values outside of collections that a read shows to be lost, so that a repair may send them silently.
pub(crate) fn note_lost(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    differences: &[Difference],
) {
    let lost = differences.iter().filter(|one| {
        let mut steps = one.path.steps().iter();
        one.mismatch == Mismatch::Missing && steps.all(|one| matches!(one, Step::Attribute(_)))
    });
    let addresses = lost.map(|one| observations::address(declaration, &one.path));
    exchange.ledger().add_lost(addresses);
}

/// The object as the last response has it, without the secrets that only the state has.
fn last_returned(declaration: &'static Resource, exchange: &Exchange<'_>) -> Value {
    let attributes = declaration.attributes;
    match exchange.last_json() {
        Some(json) => response::decode(attributes, &json, "").value,
        None => nothing(attributes),
    }
}

fn resent_summary(address: &str) -> String {
    format!("The update sent an unchanged secret again: `{address}`")
}

fn erased_summary(address: &str) -> String {
    format!("The update may have erased a secret: `{address}`")
}

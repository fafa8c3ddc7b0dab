//! Warns of what the requests in the ledger have done to a secret that the plan did not change. Unless reads show the
//! secret, nothing proves that the object still had Terraform's value: its owner may have rotated it.
//!
//! | The plan changes only `name`, and | Warning about `password` |
//! | --- | --- |
//! | A repair or a retry has sent all arguments | It was sent again |
//! | An expression has added it to the body | It was sent again |
//! | An expression has left it out of a `PUT` | It may be erased |
//! | The update of an element has omitted it, and has reset other values | It may be erased |
//!
//! `repair::plan` calls two functions to avoid the first warning: `can_omit_from_repair` keeps the secret out of a repair,
//! and `note_lost` records that the server had erased it, so that sending it again overwrites nothing.

use crate::convergence::findings::Mismatch;
use crate::convergence::{Difference, observations};
use crate::declaration::{Attribute, Kind, Operation, Resource};
use crate::exchange::Exchange;
use crate::exchange::ledger::Ledger;
use crate::resource::state::settle::Written;
use crate::resource::update::{decide, verify};
use crate::resource::{RestResource, write};
use crate::value::secrets::mask;
use crate::value::{is_empty, member, nothing, places};
use crate::wire::request::{Content, Decision, Phase, SecretValues, View, is_secret};
use crate::wire::response;
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Step, Value};

/// Runs at the end of an update, whether it has succeeded or not, and gives the warnings of the table above.
pub(crate) fn warn_of_resent_secrets(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    if !Kind::Object(resource.declaration.attributes).has(is_secret) {
        return;
    }
    // The update of an element has recorded these.
    let reset = exchange.omitted_secrets().take_reset();
    for address in reset {
        let detail = format!(
            "The API has reset values that the update of an element omitted, and no read shows whether `{address}` is \
             among them. Check it in the API."
        );
        diagnostics.warning(erased_summary(&address), detail);
    }
    let ledger = exchange.ledger().clone();
    warn_of_expressions(resource, exchange, &ledger, diagnostics);
    for address in resent_by_adaptations(resource, exchange, &ledger, decision) {
        let detail = format!(
            "The plan did not change `{address}`, but the API rejects a partial update or resets what it \
             omits, so a request had the value that Terraform knows. If someone has rotated the secret outside \
             Terraform, set it again there."
        );
        diagnostics.warning(resent_summary(&address), detail);
    }
}

/// The addresses of the unchanged secrets that a retry or a repair has sent, although the planned requests do not have
/// them.
fn resent_by_adaptations(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    ledger: &Ledger,
    decision: &Decision,
) -> BTreeSet<String> {
    let sent = ledger
        .entries()
        .iter()
        .flat_map(|entry| entry.decision.secrets_sent_by(entry.operation));
    // These are sets of (address, value): those that were sent and are unchanged, less those of the planned requests.
    let mut resent = &SecretValues::from_iter(sent) & &decision.unchanged_secrets();
    for operation in decide::update_requests(resource, decision).operations() {
        resent = &resent - &decision.secrets_sent_by(operation);
    }
    if resent.is_empty() {
        return BTreeSet::new();
    }
    // A refresh would have noticed the rotation of a secret that responses have.
    let returned = last_returned(resource.declaration, exchange);
    let readable =
        write::decision(resource.declaration, Content::unchanged(&returned)).unchanged_secrets();
    let addresses = resent
        .difference(&readable)
        .map(|(address, _)| address.clone());
    // Sending a secret that the server had erased overwrites nothing.
    addresses
        .filter(|address| !ledger.lost().contains(address))
        .collect()
}

/// Warns of the unchanged secrets that an expression in the mapping has added to a body, or has left out of one that
/// replaces them.
fn warn_of_expressions(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    ledger: &Ledger,
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    let (mut added, mut omitted) = (BTreeSet::new(), BTreeSet::new());
    for entry in ledger.entries() {
        added.extend(&entry.decision.rewritten.added);
        for address in &entry.decision.rewritten.omitted {
            // Even a partial body replaces the object around a nested secret.
            let is_nested = address.contains('.');
            if is_nested || replaces_object(resource, exchange, entry.operation) {
                omitted.insert(address);
            }
        }
    }
    let returned = last_returned(declaration, exchange);
    let returned_at = |address: &str| {
        let mut values = places::values(&places::chain(declaration.attributes, address), &returned);
        values.retain(|value| !is_empty(value));
        values
    };
    // An added secret is harmless if responses show its real value, since a refresh would have noticed a rotation.
    added.retain(|address: &&String| returned_at(address).into_iter().all(is_mask));
    // An omitted secret has survived if the response still has it, even as a mask.
    omitted.retain(|address| returned_at(address).is_empty());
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

/// Whether `operation` erases the top-level values that its body omits.
fn replaces_object(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
) -> bool {
    if resource.declaration.binding.element.is_some() {
        return true;
    }
    View::of(operation) == View::Whole
        && exchange.is_main(operation)
        && !resource.options.keeps_omitted
}

fn is_mask(value: &Value) -> bool {
    // Under a name like this, a hash counts as a mask too.
    let property_name = "secret";
    value
        .as_str()
        .is_some_and(|text| mask::stands_in(property_name, text))
}

/// Whether a repair can leave out `attribute`, so that it does not undo the rotation of a secret in it. That holds if
/// the update has omitted the secret too, and has not erased it. `resets_omitted` says that the server has reset other
/// values that an update omitted.
pub(crate) fn can_omit_from_repair(
    written: Written<'_>,
    attribute: &Attribute,
    resets_omitted: bool,
) -> bool {
    let has_secret = is_secret(attribute) || attribute.kind.has(is_secret);
    if written.content.phase == Phase::Create
        || !has_secret
        || verify::carried_by(written).has(attribute.name)
    {
        return false;
    }
    if !resets_omitted {
        return true;
    }
    // A mask in the response shows that the secret has survived.
    let returned = last_returned(written.resource.declaration, written.exchange);
    is_secret(attribute) && !is_empty(member(&returned, attribute.name))
}

/// Records the planned values that a read shows as missing. A repair that sends such a secret overwrites nothing, and
/// needs no warning. Values inside collections are skipped, since their address stands for all elements.
pub(crate) fn note_lost(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    differences: &[Difference],
) {
    let lost = differences.iter().filter(|difference| {
        let is_outside_collections = difference
            .path
            .steps()
            .iter()
            .all(|step| matches!(step, Step::Attribute(_)));
        difference.mismatch == Mismatch::Missing && is_outside_collections
    });
    let addresses = lost.map(|difference| observations::address(declaration, &difference.path));
    exchange.ledger().add_lost(addresses);
}

/// The object as the last response has it, without the secrets that only the state has.
fn last_returned(declaration: &'static Resource, exchange: &Exchange<'_>) -> Value {
    let attributes = declaration.attributes;
    match exchange.written_json() {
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

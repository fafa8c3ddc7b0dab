//! Handles the unchanged secrets that no read shows. Nothing proves that the object still has Terraform's value: its owner
//! may have rotated it, so a second request does not send it.
//!
//! | The plan changes only `name`, and | `password` |
//! | --- | --- |
//! | The server resets `note`, and the mask of `password` is gone too | The repair restores it |
//! | The server resets `note`, and no read shows `password` | The apply fails, and the next plan sends it |
//! | An expression builds another value of a partial body from it | Is sent, with a line in the log |

use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Resource};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation, Trait};
use crate::resource::RestResource;
use crate::resource::state::settle::Written;
use crate::resource::update::verify;
use crate::value::secrets::may_be_secret;
use crate::value::{is_empty, member, nothing, places};
use crate::wire::request::{Decision, Phase, carries_nested, is_secret};
use crate::wire::response;
use std::collections::BTreeSet;
use tfsdk::Value;

/// Logs the unchanged secrets that an expression in the mapping has added to a body. As in a full update, the request has
/// what users have configured, and nothing shows that the object had another value.
pub(crate) fn log_resent_secrets(exchange: &Exchange<'_>) {
    let entries = exchange.ledger().entries().to_vec();
    let added: BTreeSet<_> = entries
        .iter()
        .flat_map(|entry| &entry.decision.rewritten.added)
        .collect();
    for address in added {
        exchange.log(&format!(
            "an expression has sent the unchanged `{address}` again"
        ));
    }
}

/// Fails if the server has reset values that the update omitted, and no read shows that its secrets have survived. They
/// leave `state`, so that the next plan offers to send them.
pub(crate) fn check_not_reset(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    state: &mut Value,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let ledger = exchange.ledger().clone();
    let mut doubted = ledger.doubted_secrets().clone();
    if let Some(repair) = ledger
        .accepted()
        .filter(|entry| entry.adaptations.has(Adaptation::RestoreReset))
        .last()
    {
        let omitted =
            &decision.unchanged_secrets() - &repair.decision.secrets_sent_by(repair.operation);
        doubted.extend(
            omitted
                .into_iter()
                .map(|(address, _)| address)
                .filter(|address| {
                    let chain = places::chain(declaration.attributes, address);
                    let is_carried = carries_nested(repair.operation, &chain, Phase::Update);
                    is_carried
                        && chain.iter().any(|one| may_be_secret(one))
                        && returned_at(declaration, exchange, address).is_empty()
                }),
        );
    }
    doubted.retain(|address| {
        !places::chain(declaration.attributes, address)
            .iter()
            .any(|one| one.is_kept_by_omission())
    });
    let Some(first) = doubted.first() else {
        return Ok(());
    };
    for address in &doubted {
        let is_write_only = places::chain(declaration.attributes, address)
            .iter()
            .any(|one| one.write_only);
        if is_write_only {
            resource.private.get().unconfirmed.insert(address.clone());
        } else if !decision.is_ignored(address) {
            places::clear(state, address);
        }
    }
    let names = Vec::from_iter(doubted.iter().map(String::as_str)).join("`, `");
    let failure = Failure::new(format!(
        "The API has reset values that the update omitted, and no read shows whether it has also erased `{names}`. The \
         provider has not sent that secret again, since someone may have rotated it."
    ))
    .or_advise("Check it in the API. The next update sends the configured value.");
    let line = Observation::Attribute(first.clone(), Trait::KeptBy("omission"));
    let condition = "the API keeps this secret when a request omits it";
    let failure = failure.suggest_if(condition, declaration.type_name, &line);
    Err(failure.also_for_maintainer("Otherwise set the update's `body` to `full`."))
}

/// Whether a repair leaves out `attribute`, so that it does not undo the rotation of a secret in it. That holds if the
/// update has omitted the secret too, unless the reads around the update show that the server has erased it.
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
    // An object that has survived the update has done so with its secrets.
    if !is_secret(attribute) {
        return attribute.returned;
    }
    let baseline = written.exchange.pre_read().baseline();
    let was_shown = baseline.is_some_and(|read| !is_empty(member(&read.value, attribute.name)));
    let is_erased = was_shown
        && returned_at(
            written.resource.declaration,
            written.exchange,
            attribute.name,
        )
        .is_empty();
    // A string that is merely unread is no secret, and the server may have reset it too.
    !is_erased && may_be_secret(attribute)
}

/// The values that the last response has at `address`.
fn returned_at(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    address: &str,
) -> Vec<Value> {
    let attributes = declaration.attributes;
    let returned = match exchange.written_json() {
        Some(json) => response::decode(attributes, &json, "").value,
        None => nothing(attributes),
    };
    let values = places::values(&places::chain(attributes, address), &returned);
    values
        .into_iter()
        .filter(|value| !is_empty(value))
        .cloned()
        .collect()
}

//! Stops a write that adds an element to a shared list, in which someone else's has its key and other values. The plan has
//! shown a new element, and the destroy would remove theirs. No IO.
//!
//! | Prior state | Plan | Server | Result |
//! | --- | --- | --- | --- |
//! | No `web` | `web`, port 80 | `web`, port 443 | Error |
//! | No `web` | `web`, port 80 | `web`, with port 80 or none | The element is taken over |

use super::elements::partition;
use crate::convergence::is_respelled;
use crate::declaration::{Attribute, Equality, Presence, Safeguard};
use crate::failure::{Failure, Stop};
use crate::resource::write::Write;
use crate::value::{at, changed, elements, identifying, is_zero, member};
use std::collections::BTreeMap;
use tfsdk::Value;

/// `stored` is the `list` at `address` as it was just read.
pub(super) fn require_no_takeover(
    write: Write<'_>,
    (address, list): (&str, &Attribute),
    stored: &Value,
) -> Result<(), Failure> {
    let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = list.sameness() else {
        return Ok(());
    };
    let Some(kind) = list.kind.element() else {
        return Ok(());
    };
    if !write.exchange.has(Safeguard::ExistingObjects) || expects_existing_elements(write) {
        return Ok(());
    }
    let key_of = |element: &Value| identifying(list, kind, element);
    let existing: BTreeMap<Value, &Value> = elements(stored)
        .iter()
        .map(|element| (key_of(element), element))
        .collect();
    let planned = at(write.decision.content().plan, address);
    let added = partition(list, &[at(write.exchange.prior, address)], planned).foreign;
    for new in elements(&added) {
        let Some(theirs) = existing.get(&key_of(new)) else {
            continue;
        };
        let names: Vec<&str> = kind
            .members()
            .iter()
            .filter(|attribute| is_overwritten(attribute, new, theirs))
            .map(|attribute| attribute.name)
            .collect();
        if !names.is_empty() {
            return Err(existing_element(address, key, &names));
        }
    }
    Ok(())
}

/// Whether the list may have elements that are Terraform's, although the prior state lacks them: users have asked for the
/// object as it is, or this RPC has created it or has sent the list.
fn expects_existing_elements(write: Write<'_>) -> bool {
    let exchange = write.exchange;
    let is_adoption = exchange.concurrent_changes().is_adoption();
    if is_adoption || write.resource.memory().is_imported() {
        return true;
    }
    let ledger = exchange.ledger();
    if exchange.prior.is_null() {
        ledger.has_written()
    } else {
        ledger.has_doubtful() || ledger.has_accepted(write.operation)
    }
}

/// Whether the element `new` changes or erases a value that someone has set in `theirs`.
fn is_overwritten(attribute: &Attribute, new: &Value, theirs: &Value) -> bool {
    let (planned, stored) = (member(new, attribute.name), member(theirs, attribute.name));
    let is_unset = is_zero(stored) || attribute.server_default().as_ref() == Some(stored);
    if is_unset || !attribute.is_argument() || !planned.is_wholly_known() {
        return false;
    }
    if planned.is_null() {
        // `write::check` stops the loss of a secret.
        return attribute.presence == Presence::Optional
            && !attribute.sensitive
            && attribute.returned;
    }
    changed(attribute, planned, stored) && !is_respelled(planned, stored)
}

fn existing_element(address: &str, key: &str, names: &[&str]) -> Failure {
    let failure = Failure::new(format!(
        "The plan shows a new element of `{address}`, but the API already has one with its `{key}`. The provider has not \
         overwritten its `{}`.",
        names.join("`, `")
    ));
    failure
        .or_advise(
            "Choose another key. Or, to take that element over, first apply it with the values that it has, and then change it.",
        )
        .for_maintainer(
            "if the API lists every element with its default, turn off `existing_objects` under the resource's `safeguards`.",
        )
        .stopping(Stop::ExistingElement)
}

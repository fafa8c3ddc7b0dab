//! Handles the values that a request may have changed, although neither the state nor a read shows that: an update failed
//! after it was sent, or responses omit the property. If the configuration then equals the state, Terraform plans nothing.
//! So plans warn, and the next update sends the value or its removal.

use crate::convergence::findings::Mismatch;
use crate::convergence::{Difference, observations};
use crate::declaration::{Attribute, Clear, Presence};
use crate::resource::state::settle::Written;
use crate::resource::{RestResource, write};
use crate::value::secrets::mask;
use crate::value::{declared, is_empty, pointer};
use crate::wire::request::{Content, Decision, Effect, address};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::{Diagnostics, Value};

/// An unconfirmed value that the plan does not change.
pub(crate) struct Unconfirmed {
    pub address: String,
    is_configured: bool,
    /// Whether an update can bring it in line with the configuration.
    pub can_be_sent: bool,
}

/// The unconfirmed values for which `decision` has no change.
pub(super) fn unconfirmed(resource: &RestResource, decision: &Decision) -> Vec<Unconfirmed> {
    let addresses = resource.private.get().unconfirmed.clone();
    if addresses.is_empty() {
        return Vec::new();
    }
    // A value that an import could not read may be somebody else's.
    let is_imported = resource.private.get().was_imported();
    // The elements of a collection share an address, and a change of one sends all.
    let mut found: BTreeMap<String, Option<Unconfirmed>> = BTreeMap::new();
    decision.walk(&mut |attribute, chain, step| {
        let address = address(chain);
        if !addresses.contains(&address) {
            return true;
        }
        let effect = step.effect(attribute);
        let is_configured = effect == Effect::Keep;
        if effect.is_change() {
            found.insert(address, None);
        } else {
            let is_single = declared(resource.declaration.attributes, &address).is_some();
            let is_removed = !is_imported && is_cleared_on_removal(attribute);
            let can_be_sent = is_single
                && write::check::can_update(resource, chain)
                && (is_configured || is_removed);
            found.entry(address.clone()).or_insert(Some(Unconfirmed {
                address,
                is_configured,
                can_be_sent,
            }));
        }
        false
    });
    found.into_values().flatten().collect()
}

/// The unconfirmed addresses at which `stored`, from a read, has only values that are neither empty nor masked.
pub(crate) fn confirmed_by(resource: &RestResource, stored: &Value) -> BTreeSet<String> {
    let addresses = resource.private.get().unconfirmed.clone();
    if addresses.is_empty() {
        return addresses;
    }
    let (mut shown, mut hidden) = (BTreeSet::new(), BTreeSet::new());
    let read = write::decision(resource.declaration, Content::unchanged(stored));
    read.walk(&mut |attribute, chain, step| {
        let is_unread = |one: &Attribute| !one.returned || one.write_only;
        let is_hidden = is_unread(attribute)
            || attribute.kind.has(is_unread)
            || is_empty(step.prior)
            || has_stand_in(step.prior);
        match is_hidden {
            true => hidden.insert(address(chain)),
            false => shown.insert(address(chain)),
        };
        true
    });
    &(&addresses & &shown) - &hidden
}

/// Warns in a plan. `decision` has only the changes that the plan shows.
pub(crate) fn warn_of_unconfirmed_values(
    resource: &RestResource,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    for one in unconfirmed(resource, decision) {
        let problem = match one.is_configured {
            true => "may not have its configured value: a failed update may have changed it",
            false => {
                "is not configured, but the API may still have the value of an earlier request"
            }
        };
        let remedy = match (one.can_be_sent, one.is_configured) {
            (false, _) => "Check it in the API. This warning ends with the next update.",
            (true, true) => "The next update of this object sends it again.",
            (true, false) => {
                "The next update of this object clears it. Only a partial one spares a value under `ignore_changes`."
            }
        };
        diagnostics.warning(
            "The API may have another value than the state",
            format!(
                "`{}` {problem}, and no read shows it. {remedy}",
                one.address
            ),
        );
    }
}

/// Records the values that a write has sent, and of which the response has no trace.
pub(crate) fn note_omitted(written: Written<'_>, differences: &[Difference], stored: &Value) {
    let missing = differences.iter().filter(|one| {
        one.mismatch == Mismatch::Missing && stored.get(&one.path).is_none_or(Value::is_null)
    });
    for difference in missing {
        let chain = observations::chain(written.resource.declaration, &difference.path);
        let place = String::from_iter(chain.iter().map(|one| pointer::of_attribute(one)));
        // A null in the response says that the server has no value.
        let response = written.exchange.last_json();
        if response.is_none_or(|json| json.pointer(&place).is_none()) {
            written
                .resource
                .private
                .get()
                .unconfirmed
                .insert(address(&chain));
        }
    }
}

/// Whether `value` has a mask, a hash or an empty string where a secret may be.
fn has_stand_in(value: &Value) -> bool {
    match value.undynamic() {
        Value::String(text) => text.is_empty() || mask::is_stand_in(text),
        Value::List(all) | Value::Set(all) => all.iter().any(has_stand_in),
        Value::Map(all) | Value::Object(all) => all.values().any(has_stand_in),
        _ => false,
    }
}

fn is_cleared_on_removal(attribute: &Attribute) -> bool {
    let is_kept = attribute.presence == Presence::OptionalComputed && !attribute.is_reset();
    attribute.is_argument() && !is_kept && !attribute.write_only && attribute.clear != Clear::Omit
}

//! Handles the *unconfirmed* values: those that a request may have changed, although neither the state nor a read shows
//! that. The private state lists their addresses, since Terraform plans nothing while the configuration equals the state.
//!
//! ```text
//! apply  PATCH {"password": "new"} gets a 500      `password` is unconfirmed (`failed` records that)
//! plan   the configuration has "old" again         no diff, but a warning
//! apply  any update                                sends "old", which ends the doubt
//! ```
//!
//! A sent value that the response omits is unconfirmed too, and `convergence::unshown` knows the elements that have it.
//! A read that shows a value confirms it.

use crate::convergence::findings::Mismatch;
use crate::convergence::{Difference, observations};
use crate::declaration::{Attribute, Presence};
use crate::failure::Warning;
use crate::resource::state::settle::Written;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS, check};
use crate::resource::{RestResource, members};
use crate::value::secrets::mask;
use crate::value::withheld::is_unavailable;
use crate::value::{at, declared, is_empty, places, pointer};
use crate::wire::request::losses::may_keep_unshown_value;
use crate::wire::request::{Content, Decision, Effect, address};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::{Diagnostics, Value};

/// An unconfirmed value that the plan does not change.
pub(super) struct Unconfirmed {
    pub address: String,
    pub is_configured: bool,
    pub is_in_collection: bool,
    /// Whether an update can bring it in line with the configuration.
    pub can_be_sent: bool,
}

/// The unconfirmed values for which `decision` has no change. A planned change is sent anyway, and so ends the doubt.
pub(super) fn unconfirmed(resource: &RestResource, decision: &Decision) -> Vec<Unconfirmed> {
    let addresses = resource.private.get().unconfirmed.clone();
    if addresses.is_empty() {
        return Vec::new();
    }
    // After an import, a value that is not configured may be somebody else's, and must not be cleared.
    let is_imported = resource.private.get().was_imported();
    let config = decision.content().config;
    let mut changed = BTreeSet::new();
    let mut unchanged = BTreeMap::new();
    decision.walk(&mut |attribute, chain, step| {
        let address = address(chain);
        if !addresses.contains(&address) || is_left_to_server(chain, config) {
            return DESCEND;
        }
        let effect = step.effect(attribute);
        if effect.is_change() {
            changed.insert(address);
            return SKIP_MEMBERS;
        }
        // Without a change, the effect is `Keep` if the attribute has a value to send, or the mask that a refresh has found.
        let is_unset = places::values(chain, config)
            .into_iter()
            .all(Value::is_null);
        let is_mask_of_read = is_unset && has_mask(step.wanted);
        let is_configured = effect == Effect::Keep && !is_mask_of_read;
        let holder = address
            .rsplit_once('.')
            .map_or(config, |(outer, _)| at(config, outer));
        let can_be_cleared =
            !is_imported && attribute.is_cleared_on_removal() && !is_unavailable(attribute, holder);
        // An address inside a list or map does not say which element is meant, so that value can only be cleared in all.
        let is_in_collection = declared(resource.declaration.attributes, &address).is_none();
        let is_sendable = if is_in_collection {
            is_unset && can_be_cleared && !members::has_members(resource.declaration, chain[0])
        } else {
            is_configured || can_be_cleared
        };
        let can_be_sent = is_sendable && check::can_update(resource, chain);
        unchanged.entry(address.clone()).or_insert(Unconfirmed {
            address,
            is_configured,
            is_in_collection,
            can_be_sent,
        });
        SKIP_MEMBERS
    });
    // The elements of a collection share an address, and a change of one sends all. It clears only its own member, though.
    unchanged.retain(|address, value| {
        let is_removal_in_all = value.is_in_collection && value.can_be_sent;
        is_removal_in_all || !changed.contains(address)
    });
    unchanged.into_values().collect()
}

/// Whether the object is meant to keep what an earlier request has sent for the last attribute of `chain`.
fn is_left_to_server(chain: &[&Attribute], config: &Value) -> bool {
    let is_kept = chain
        .last()
        .is_some_and(|attribute| may_keep_unshown_value(attribute));
    is_kept
        && places::values(chain, config)
            .into_iter()
            .all(Value::is_null)
}

/// After an update whose requests were all accepted. A value that is left to the server stays on record, so that no later
/// request erases it.
pub(super) fn settle(resource: &RestResource, config: &Value) {
    let attributes = resource.declaration.attributes;
    let mut record = resource.private.get();
    record
        .unconfirmed
        .retain(|address| is_left_to_server(&places::chain(attributes, address), config));
}

/// The addresses of the unconfigured values that the object may still have, and that an update would clear.
pub(crate) fn pending_removals(resource: &RestResource, decision: &Decision) -> Vec<String> {
    unconfirmed(resource, decision)
        .into_iter()
        .filter(|value| value.can_be_sent && !value.is_configured)
        .map(|value| value.address)
        .collect()
}

/// Warns in a plan. `decision` has only the changes that the plan shows.
pub(crate) fn warn_of_unconfirmed_values(
    resource: &RestResource,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    for Unconfirmed {
        address,
        is_configured,
        can_be_sent,
        ..
    } in unconfirmed(resource, decision)
    {
        let problem = if is_configured {
            "may not have its configured value: a failed update may have changed it"
        } else {
            "is not configured, but the API may still have the value of an earlier request"
        };
        let remedy = if !can_be_sent {
            "Check it in the API. This warning ends with the next update."
        } else if is_configured {
            "The next update of this object sends it again."
        } else {
            "The next update of this object clears it. If this plan has none, apply an empty value for it first. Only a \
             partial update spares a value under `ignore_changes`."
        };
        Warning::Unfinished.report(
            "The API may have another value than the state",
            format!("`{address}` {problem}, and no read shows it. {remedy}"),
            diagnostics,
        );
    }
}

/// After a write, records as unconfirmed the sent values that the response lacks altogether. The server may have stored
/// them without returning them. `differences` are those between the plan and `stored`.
pub(crate) fn note_omitted(written: Written<'_>, differences: &[Difference], stored: &Value) {
    for difference in differences {
        let chain = observations::chain(written.resource.declaration, &difference.path);
        let is_computed = chain.iter().any(|one| one.presence == Presence::Computed);
        if !is_computed && is_omitted(written, difference, stored) {
            let mut record = written.resource.private.get();
            record.unconfirmed.insert(address(&chain));
        }
    }
}

/// Whether the response lacks the property altogether. A null there says that the server has no value.
pub(crate) fn is_omitted(written: Written<'_>, difference: &Difference, stored: &Value) -> bool {
    let chain = observations::chain(written.resource.declaration, &difference.path);
    let place = String::from_iter(chain.into_iter().map(pointer::of_attribute));
    let response = written.exchange.written_json();
    difference.mismatch == Mismatch::Missing
        && stored.get(&difference.path).is_none_or(Value::is_null)
        && response.is_none_or(|json| json.pointer(&place).is_none())
}

/// The unconfirmed addresses at which `stored`, from a read, has real values, in every element of a collection.
pub(crate) fn confirmed_by(resource: &RestResource, stored: &Value) -> BTreeSet<String> {
    let mut addresses = resource.private.get().unconfirmed.clone();
    if addresses.is_empty() {
        return addresses;
    }
    let (mut visible, mut hidden) = (BTreeSet::new(), BTreeSet::new());
    // This decision only serves to visit the values of `stored`.
    let visitor = write::decision(resource.declaration, Content::unchanged(stored));
    visitor.walk(&mut |attribute, chain, step| {
        if is_real_value(attribute, step.prior) {
            visible.insert(address(chain));
        } else {
            hidden.insert(address(chain));
        }
        DESCEND
    });
    addresses.retain(|address| visible.contains(address) && !hidden.contains(address));
    addresses
}

/// Whether `value` shows what the server has for `attribute`, and is neither empty nor masked, even in part.
fn is_real_value(attribute: &Attribute, value: &Value) -> bool {
    let is_unreadable = |attribute: &Attribute| write::is_unreadable(&[attribute]);
    !is_unreadable(attribute)
        && !attribute.kind.has(is_unreadable)
        && !is_empty(value)
        && !has_mask(value)
}

/// Whether `value` has a mask, a hash or an empty string where a secret may be.
fn has_mask(value: &Value) -> bool {
    match value.undynamic() {
        Value::String(text) => text.is_empty() || mask::is_stand_in(text),
        Value::List(elements) | Value::Set(elements) => elements.iter().any(has_mask),
        Value::Map(entries) | Value::Object(entries) => entries.values().any(has_mask),
        _ => false,
    }
}

//! Decides from the configuration, the plan and the prior state which switched values a write wants, and so which switches
//! are among its follow-up requests. No IO.
//!
//! | `status` | Wanted |
//! | --- | --- |
//! | is configured, or has a default | its planned value |
//! | was removed from the configuration, and a switch clears it | null |
//! | is left to the server, or unknown | nothing |

use super::declared::{is_removable, position_of, routes_in, switched_addresses};
use super::route::Values;
use crate::resource::RestResource;
use crate::resource::write::FollowUp;
use crate::value::{at, declared, places, planned_at, pointer};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Content, Decision, Phase};
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::OrderBy;

/// Adds to `due`, the follow-up requests of a write, the switch for each value that changes. Sorts `due` in the
/// declaration's order.
///
/// With `has_other_requests`, an unchanged value gets its switch too, because a `PUT` may reset `status`. That entry has no
/// `names` of changed attributes, and sends nothing if the server still has the value.
pub(crate) fn add_switches(
    resource: &RestResource,
    content: Content<'_>,
    has_other_requests: bool,
    due: &mut Vec<FollowUp>,
) {
    let routes = routes_in(resource, content.phase);
    for (address, wanted) in wanted_values(resource, content) {
        let is_change = wanted != *at(content.prior, address);
        // No switch may lead to the value that a new object starts with. Any switch of the attribute serves then,
        // because `Switching::reach` finds the route itself.
        let switch = routes.leading_to(address, &wanted);
        let switch = switch.or_else(|| routes.setting(address).next());
        if let Some(switch) = switch
            && (is_change || has_other_requests)
        {
            due.push(FollowUp {
                operation: &switch.operation,
                names: Vec::from_iter(is_change.then_some(address)),
            });
        }
    }
    due.order_by_key(|follow_up| position_of(resource.declaration, follow_up.operation));
}

/// The switched values that the configuration asks for, with null for those that the plan removes.
pub(super) fn wanted_values(resource: &RestResource, content: Content<'_>) -> Values {
    let mut wanted = Values::new();
    for address in switched_addresses(resource, content.phase) {
        let Some(attribute) = declared(resource.declaration.attributes, address) else {
            continue;
        };
        let planned = planned_at(content.plan, address);
        let is_wanted = match planned {
            Value::Unknown(_) => false,
            Value::Null => is_removable(resource, address) && !at(content.prior, address).is_null(),
            _ => !at(content.config, address).is_null() || attribute.provider_default().is_some(),
        };
        if is_wanted {
            wanted.insert(address, planned.clone());
        }
    }
    wanted
}

/// `decision` without the changes that only switches can make.
pub(crate) fn without_switched<'a>(
    resource: &RestResource,
    decision: &'a Decision,
) -> Cow<'a, Decision> {
    let addresses = switched_addresses(resource, Phase::Update).into_iter();
    addresses.fold(Cow::Borrowed(decision), |rest, address| {
        Cow::Owned(rest.without(address))
    })
}

/// The switched values that the body of the main update must include. They go back as they are in `stored`, the object as
/// it was read, so that only the switches change them.
pub(crate) fn switched_to_send_back(resource: &RestResource, stored: &Json) -> Vec<Kept> {
    let mut kept = Vec::new();
    for address in switched_addresses(resource, Phase::Update) {
        let chain = places::chain(resource.declaration.attributes, address);
        let in_response = String::from_iter(chain.iter().copied().map(pointer::of_attribute));
        let in_request = String::from_iter(chain.iter().copied().map(pointer::in_request));
        let is_sent_back = chain
            .last()
            .is_some_and(|attribute| attribute.is_sent_back());
        if is_sent_back && let Some(value) = stored.pointer(&in_response) {
            kept.push(Kept::new(in_request, value.clone(), Reason::Unset));
        }
    }
    kept
}

//! Builds a list of objects for a full update of its parent, such as `PUT /clusters/7`, which would delete the elements that
//! it omits. They go back as they were read, since their own requests make the changes. But a read hides secrets and may
//! lag, so secrets come from the plan, and so do unchanged arguments for which the read has an outdated value. No IO.
//!
//! ```text
//! read:          {"name": "web", "size": 1, "token": "****"}
//! configuration:  name = "web", size = 2, token = "s3"
//! sent:          {"name": "web", "size": 1, "token": "s3"}     the pool's own request changes `size`
//! ```
//!
//! This file finds the lists and pairs their elements, and `sent_back` picks the value of each member.

use super::list::{self, List};
use super::sent_back::Versions;
use super::snapshot::Snapshot;
use crate::declaration::{Body, Resource};
use crate::resource::RestResource;
use crate::resource::preserve::repeat;
use crate::resource::write::Write;
use crate::value::{decode_quietly, pointer};
use crate::wire::request::{Decision, Masks, View, kind};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The lists that the main update sends back: those that its body takes, or all if that body is an echo of the object.
pub(crate) fn lists_in_update(declaration: &'static Resource) -> Vec<List> {
    let body = declaration.binding.update.as_ref().map(kind);
    let mut lists = list::object_lists(declaration);
    lists.retain(|list| list.attribute.is_sent_back() || body == Some(Body::Echo));
    lists
}

/// Whether `current`, a read of the parent, lacks an element that both the prior state and the plan have. If that read
/// lags, a full body that is built from it would delete the element.
pub(crate) fn lacks_elements(write: Write<'_>, current: &Value) -> bool {
    let is_full_main_update =
        View::of(write.operation) == View::Whole && write.exchange.is_main(write.operation);
    if !is_full_main_update {
        return false;
    }
    let prior = write.exchange.concurrent_changes().prior().clone();
    lists_in_update(write.resource.declaration)
        .iter()
        .any(|list| {
            let planned = Snapshot::of(list, write.decision.content().plan);
            let read = Snapshot::of(list, current);
            let is_missing =
                |element: &Value| planned.has(list, element) && !read.has(list, element);
            Snapshot::of(list, &prior).elements.iter().any(is_missing)
        })
}

/// Whether the request of `write` has `list`, although that has requests of its own.
pub(crate) fn is_sent_back(write: Write<'_>, list: &List) -> bool {
    let may_be_reset = write.resource.memory().blanks_omitted()
        && !repeat::is_kept_if_omitted(write.resource, list.attribute.name);
    let is_replaced = View::of(write.operation) == View::Whole || may_be_reset;
    is_replaced && write.exchange.is_main(write.operation)
}

/// Whether sending `list` back would undo someone's change of a configured value. `refreshed` is the state that a refresh
/// would have made of the read before the write.
pub(crate) fn undoes_change(decision: &Decision, list: &List, refreshed: &Value) -> bool {
    let content = decision.content();
    let parents = [content.config, decision.wanted(), content.prior];
    let snapshots = parents.map(|parent| Snapshot::of(list, parent));
    Snapshot::of(list, refreshed).elements.iter().any(|stored| {
        let found = snapshots.each_ref().map(|one| one.find(list, stored));
        let [Some(config), Some(wanted), Some(prior)] = found else {
            return false;
        };
        let versions = Versions {
            config,
            wanted,
            prior,
            stored,
        };
        list.restores_configured(decision, list.members(), list.attribute.name, versions)
    })
}

/// The JSON of `list` for the body of `decision`, from the parent `object` as it was just read. `None`
/// if `object` lacks the list, so that there is nothing to send back.
pub(crate) fn list_to_send_back(
    resource: &RestResource,
    decision: &Decision,
    list: &List,
    object: &Json,
) -> Option<Json> {
    let (attribute, content) = (list.attribute, decision.content());
    let read = object.pointer(&pointer::of_attribute(attribute))?;
    // A mask that is sent back would become the secret.
    let no_decoded_read = &Value::Null;
    let masks = Masks::of(resource.declaration.attributes, content, no_decoded_read);
    let mut json = masks.strip_value(read, attribute);

    let Json::Array(json_elements) = &mut json else {
        return Some(json);
    };
    // `wanted` is the plan together with the configuration's write-only values.
    let [config_list, wanted_list, prior_list] =
        [content.config, decision.wanted(), content.prior].map(|parent| Snapshot::of(list, parent));
    for element in json_elements {
        let stored = decode_quietly(list.element, element);
        let [config, wanted, prior] =
            [&config_list, &wanted_list, &prior_list].map(|version| version.find(list, &stored));
        // An element that is to be removed stays whole, in case its removal fails.
        let wanted = wanted.or(prior);
        let versions = Versions {
            config: config.unwrap_or(&Value::Null),
            wanted: wanted.unwrap_or(&Value::Null),
            prior: prior.unwrap_or(&Value::Null),
            stored: &stored,
        };
        list.put_configured(decision, list.members(), attribute.name, versions, element);
    }

    Some(json)
}

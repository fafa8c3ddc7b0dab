//! Builds a list of objects for a full update of its parent, such as `PUT /clusters/7`, which would delete the elements that
//! it omits. They go back as they were read, since their own requests make the changes. But a read hides secrets and may
//! lag, so those values come from the plan. No IO.
//!
//! ```text
//! read:          {"name": "web", "size": 1, "token": "****"}
//! configuration:  name = "web", size = 2, token = "s3"
//! sent:          {"name": "web", "size": 1, "token": "s3"}     the pool's own request changes `size`
//! ```
//!
//! It also finds the secrets that such an update may erase, for a warning. A *fixed* member is one that no request can
//! change (see `list`). An *echo* body ([`Body::Echo`]) is the object as it was read, with the changes applied.

use super::list::{self, List};
use super::snapshot::Snapshot;
use crate::declaration::{Attribute, Body, Kind, Operation, Resource};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::write::Write;
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, decode_quietly, elements, is_empty, member, pointer};
use crate::wire::request::kept::Kept;
use crate::wire::request::{Decision, Masks, View, kind, unseen_secrets};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The versions of one element, or of one of its members. A missing one is null.
#[derive(Clone, Copy)]
struct Versions<'a> {
    config: &'a Value,
    /// The value that the write aims for.
    wanted: &'a Value,
    prior: &'a Value,
    /// The value in the read before the update.
    stored: &'a Value,
}

impl Versions<'_> {
    fn of_member(self, name: &str) -> Self {
        Self {
            config: member(self.config, name),
            wanted: member(self.wanted, name),
            prior: member(self.prior, name),
            stored: member(self.stored, name),
        }
    }
}

/// The lists that the main update sends back.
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

/// The JSON of `list` for the body of `decision`, from the parent `object` as it was just read. Records the secrets
/// that this body may erase, for a warning.
pub(crate) fn list_to_send_back(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    list: &List,
    object: &Json,
) -> Option<Json> {
    let (attribute, content) = (list.attribute, decision.content());
    let read = object.pointer(&pointer::of_attribute(attribute))?;
    let masks = Masks::of(resource.declaration.attributes, content, &Value::Null);
    let mut json = masks.strip_value(read, attribute);
    let update = resource.declaration.binding.update.as_ref();
    let erases_omitted = update.is_some_and(|update| View::of(update) == View::Whole)
        || resource.memory().blanks_omitted();
    let had_masks = json != *read;
    if erases_omitted && had_masks {
        exchange.omitted_secrets().set_masked(masks, object.clone());
    }
    let Json::Array(json_elements) = &mut json else {
        return Some(json);
    };
    let [config_list, wanted_list, prior_list] =
        [content.config, decision.wanted(), content.prior].map(|parent| Snapshot::of(list, parent));
    let mut has_foreign = false;
    for element in json_elements {
        let stored = decode_quietly(list.element, element);
        let [config, wanted, prior] =
            [&config_list, &wanted_list, &prior_list].map(|version| version.find(list, &stored));
        has_foreign |= wanted.is_none() && prior.is_none();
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
    // Terraform does not know the secrets of someone else's element, so that element goes back without them.
    if erases_omitted && has_foreign {
        let unseen = unseen_secrets(list.members(), read, attribute.name);
        exchange.omitted_secrets().add_paths(unseen);
    }
    Some(json)
}

/// The addresses of the secrets, such as `pools.token`, that an update omits from elements that it overwrites, either by
/// their own requests or by the `main` request of the parent.
pub(crate) fn secrets_left_out_of_elements(
    declaration: &'static Resource,
    decision: &Decision,
    main: Option<&Operation>,
) -> Vec<String> {
    let mut addresses = Vec::new();
    for list in list::object_lists(declaration) {
        let name = list.attribute.name;
        let is_in_main = main.is_some_and(|main| match kind(main) {
            Body::Full => list.attribute.is_sent_back(),
            body => body == Body::Echo,
        });
        let [wanted, prior] = [decision.wanted(), decision.content().prior]
            .map(|object| elements(member(object, name)));
        for (element, in_prior) in wanted.iter().zip(list.match_by_key(wanted, prior)) {
            // A new element has no secret to lose.
            let Some(before) = in_prior.map(|index| &prior[index]) else {
                continue;
            };
            let overwriting = match &list.update {
                // The parent's body has the whole element, as its addition has.
                _ if is_in_main => list.add.style(),
                Some(update) if !list.updated_members(element, before).is_empty() => update.style(),
                _ => continue,
            };
            let change = list.changes(element, before);
            let partial_body_erases = false;
            let secrets =
                change.omitted_secrets(&overwriting, View::of(&overwriting), partial_body_erases);
            addresses.extend(secrets.iter().map(|secret| format!("{name}.{secret}")));
        }
    }
    addresses
}

impl List {
    /// Writes into `json`, an element or an object inside one, the values that the read hides or has outdated. `outer`
    /// is the address of `json`, such as `pools`.
    fn put_configured(
        &self,
        decision: &Decision,
        members: &[Attribute],
        outer: &str,
        object: Versions<'_>,
        json: &mut Json,
    ) {
        for attribute in members.iter().filter(|member| member.is_argument()) {
            let versions = object.of_member(attribute.name);
            let address = format!("{outer}.{}", attribute.name);
            let place = pointer::in_request(attribute);
            if let Kind::Object(inner) = attribute.kind
                && let Some(nested @ Json::Object(_)) = json.pointer_mut(&place)
            {
                self.put_configured(decision, inner, &address, versions, nested);
                continue;
            }
            let is_configured = !versions.config.is_null() && !decision.is_ignored(&address);
            let Some(value) = self.value_for_parent(attribute, versions, is_configured) else {
                continue;
            };
            // An inline attribute has no property of its own to write.
            if value.is_null() || attribute.inline {
                continue;
            }
            if let Some(property) = Kept::encoded(attribute, place, value, decision.phase) {
                json.insert(&property.pointer, property.value);
            }
        }
    }

    /// The value of one member in the parent's body; `None` leaves it as it was read. A change that reads can show is
    /// left to the element's own request.
    fn value_for_parent<'a>(
        &self,
        attribute: &Attribute,
        versions: Versions<'a>,
        is_configured: bool,
    ) -> Option<&'a Value> {
        let Versions {
            wanted,
            prior,
            stored,
            ..
        } = versions;
        let is_fixed = self.is_fixed(attribute) || self.is_key(attribute);
        let holds_secret = may_be_secret(attribute) || attribute.kind.has(may_be_secret);
        let is_hidden = holds_secret || (!attribute.returned && !is_fixed);
        if !is_hidden {
            // The plan does not change the value, so a read that has another one lags.
            let is_outdated = wanted == prior && changed(attribute, wanted, stored);
            return (is_configured && !is_fixed && is_outdated).then_some(wanted);
        }
        // Only the replacement of the element may change a fixed value.
        let value = if is_fixed && !prior.is_null() {
            prior
        } else {
            wanted
        };
        // An unconfigured secret, such as a generated one, goes back from the state, unless that has only a mask.
        let is_only_in_state = is_empty(stored) && !value.as_str().is_some_and(mask::is_stand_in);
        (is_configured || is_only_in_state).then_some(value)
    }
}

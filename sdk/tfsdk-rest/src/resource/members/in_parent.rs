//! A list of objects in a full body of its parent. The objects go back as they were read, but a read hides their secrets
//! and may lag, so their configured values come from the plan. No IO.

use super::list::{self, List};
use super::snapshot::Snapshot;
use crate::declaration::Resource;
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::write::Write;
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, decode_quietly, elements, is_empty, member, pointer};
use crate::wire::request::kept::Kept;
use crate::wire::request::{Decision, Masks, View, kind, unseen_secrets};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The configured, the wanted, the prior and the stored value of an element, or of a member.
type Sides<'a> = [&'a Value; 4];

/// The lists that the main update sends back.
pub(crate) fn lists_in_update(declaration: &'static Resource) -> Vec<List> {
    let style = declaration.binding.update.as_ref().map(kind);
    let mut lists = list::object_lists(declaration);
    lists.retain(|list| list.attribute.is_sent_back() || style == Some(Body::Echo));
    lists
}

/// Whether `current` lacks an element that stays. If that read lags, a full body from it would delete the element.
pub(crate) fn lacks_elements(write: Write<'_>, current: &Value) -> bool {
    if View::of(write.operation) != View::Whole || !write.exchange.is_main(write.operation) {
        return false;
    }
    let planned = write.decision.content().plan;
    let state = write.exchange.concurrent_changes().prior().clone();
    lists_in_update(write.resource.declaration)
        .iter()
        .any(|list| {
            let [plan, prior, read] =
                [planned, &state, current].map(|object| Snapshot::of(list, object));
            let mut known = prior.elements.iter();
            known.any(|element| plan.has(list, element) && !read.has(list, element))
        })
}

/// The JSON of `list` for the body of `decision`, from the `object` as it was just read.
pub(crate) fn list_to_send_back(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    list: &List,
    object: &Json,
) -> Option<Json> {
    let (attribute, content) = (list.attribute, decision.content());
    let shown = object.pointer(&pointer::of_attribute(attribute))?;
    let masks = Masks::of(resource.declaration.attributes, content, &Value::Null);
    let mut json = masks.strip_value(shown, attribute);
    let update = resource.declaration.binding.update.as_ref();
    let is_replaced = update.is_some_and(|update| View::of(update) == View::Whole)
        || resource.memory().blanks_omitted();
    if is_replaced && json != *shown {
        exchange.omitted_secrets().set_masked(masks, object.clone());
    }
    let Json::Array(all) = &mut json else {
        return Some(json);
    };
    let [config, wanted, prior] =
        [content.config, decision.wanted(), content.prior].map(|object| Snapshot::of(list, object));
    let mut has_foreign = false;
    for element in all {
        let stored = decode_quietly(list.element, element);
        let [config, wanted, prior] =
            [&config, &wanted, &prior].map(|side| side.with_key(list, &stored).first().copied());
        has_foreign |= wanted.or(prior).is_none();
        // An element that is to be removed stays whole, in case its removal fails.
        let sides = [config, wanted.or(prior), prior, Some(&stored)];
        let sides = sides.map(|side| side.unwrap_or(&Value::Null));
        list.put_configured(decision, (list.members(), attribute.name), sides, element);
    }
    if is_replaced && has_foreign {
        let unseen = unseen_secrets(list.members(), shown, attribute.name);
        exchange.omitted_secrets().add_paths(unseen);
    }
    Some(json)
}

/// The addresses of the secrets that an update lacks in the elements that it replaces, by their own requests or by
/// the `main` one.
pub(crate) fn secrets_left_out_of_elements(
    declaration: &'static Resource,
    decision: &Decision,
    main: Option<&Operation>,
) -> Vec<String> {
    let mut found = Vec::new();
    for list in list::object_lists(declaration) {
        let name = list.attribute.name;
        let is_in_main = main.is_some_and(|main| match kind(main) {
            Body::Full => list.attribute.is_sent_back(),
            style => style == Body::Echo,
        });
        let [wanted, prior] = [decision.wanted(), decision.content().prior]
            .map(|object| elements(member(object, name)));
        for (element, partner) in wanted.iter().zip(list.partners(wanted, prior)) {
            let Some(before) = partner.map(|index| &prior[index]) else {
                continue;
            };
            let style = match &list.update {
                _ if is_in_main => list.add.style(),
                Some(update) if !list.updated_members(element, before).is_empty() => update.style(),
                _ => continue,
            };
            let change = list.changes(element, before);
            let secrets = change.omitted_secrets(&style, View::of(&style), false);
            found.extend(secrets.iter().map(|secret| format!("{name}.{secret}")));
        }
    }
    found
}

impl List {
    /// Puts the values of `members` that Terraform knows better than the read into `json`, the object at `outer`.
    fn put_configured(
        &self,
        decision: &Decision,
        (members, outer): (&[Attribute], &str),
        objects: Sides<'_>,
        json: &mut Json,
    ) {
        for attribute in members.iter().filter(|member| member.is_argument()) {
            let sides @ [config, ..] = objects.map(|object| member(object, attribute.name));
            let address = format!("{outer}.{}", attribute.name);
            let place = pointer::in_request(attribute);
            if let Kind::Object(inner) = attribute.kind
                && let Some(object @ Json::Object(_)) = json.pointer_mut(&place)
            {
                self.put_configured(decision, (inner, &address), sides, object);
                continue;
            }
            let is_configured = !config.is_null() && !decision.is_ignored(&address);
            let value = self.value_for_parent(attribute, sides, is_configured);
            let known = value.filter(|value| !value.is_null() && !attribute.inline);
            if let Some(property) =
                known.and_then(|value| Kept::encoded(attribute, place, value, decision.phase))
            {
                json.insert(&property.pointer, property.value);
            }
        }
    }

    /// `None` leaves the member as it was read. A change that reads show is left to the element's own request.
    fn value_for_parent<'a>(
        &self,
        attribute: &Attribute,
        [_, wanted, prior, stored]: Sides<'a>,
        is_configured: bool,
    ) -> Option<&'a Value> {
        let is_fixed = self.is_fixed(attribute) || std::ptr::eq(attribute, self.key);
        let holds_secret = may_be_secret(attribute) || attribute.kind.has(may_be_secret);
        let is_hidden = holds_secret || !attribute.returned && !is_fixed;
        if !is_hidden {
            let is_outdated = wanted == prior && changed(attribute, wanted, stored);
            return (is_configured && !is_fixed && is_outdated).then_some(wanted);
        }
        let value = if is_fixed && !prior.is_null() {
            prior
        } else {
            wanted
        };
        let is_only_in_state = is_empty(stored) && !value.as_str().is_some_and(mask::is_stand_in);
        (is_configured || is_only_in_state).then_some(value)
    }
}
